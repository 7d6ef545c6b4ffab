//go:build linux && (amd64 || arm64)

package withguests

import (
	"bufio"
	"fmt"
	"net"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/explain/counterfactual"
	"distsim/internal/report/analysis"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/sim/simtest"
)

// till takes numbered payments, and panics at one that it has had. With the argument "ordered" it also panics at one that is
// overtaken, and with "punctual" after a second without any.
var till = guest.Func(func() {
	var mu sync.Mutex
	var paid []string
	last := time.Now()
	pay := func(line string) {
		mu.Lock()
		defer mu.Unlock()
		switch {
		case slices.Contains(paid, line):
			panic(line + " comes twice")
		case os.Args[1] == "ordered" && len(paid) > 0 && line < paid[len(paid)-1]:
			panic(line + " is overtaken")
		case os.Args[1] == "punctual" && time.Since(last) > time.Second:
			panic(line + " is late")
		}
		paid, last = append(paid, line), time.Now()
	}
	listener, _ := net.Listen("tcp", ":7000")
	for {
		conn, _ := listener.Accept()
		go func() {
			defer conn.Close()
			for lines := bufio.NewScanner(conn); lines.Scan(); {
				pay(lines.Text())
				fmt.Fprintln(conn, strings.Replace(lines.Text(), "PAY", "done", 1))
			}
		}()
	}
})

// payer keeps a connection, and has no timeouts. If the connection breaks, it sends its payment again on a new one.
// Its argument is how many milliseconds it waits at first, which also numbers the payments.
var payer = guest.Func(func() {
	var at int
	fmt.Sscan(os.Args[1], &at)
	time.Sleep(time.Duration(at) * time.Millisecond)
	var conn net.Conn
	attempt := func(id string) (err error) {
		if conn == nil {
			if conn, err = net.Dial("tcp", "n1:7000"); err != nil {
				return err
			}
		}
		fmt.Fprintln(conn, "PAY", id)
		if _, err = bufio.NewReader(conn).ReadString('\n'); err != nil {
			conn = nil
		}
		return err
	}
	for ; at < 1000; at += 200 {
		id := fmt.Sprint("p", at)
		guest.Do(ops.Op{Kind: ops.Put, Key: id, Value: "5"}, func() (ops.Result, error) {
			for attempt(id) != nil {
				time.Sleep(10 * time.Millisecond)
			}
			return ops.Result{OK: true}, nil
		})
		time.Sleep(200 * time.Millisecond)
	}
})

func payments(rule string) func(*sim.World) {
	return func(w *sim.World) {
		w.AddServer(till.Node(rule))
		w.AddClient(payer.Node("100"))
		w.AddClient(payer.Node("200"))
	}
}

func paymentsConfig() simtest.Config {
	cfg := simtest.Standard().Protect(sim.Server(1))
	cfg.Judge, cfg.Records = config().Judge, true
	return cfg
}

func midway(f faults.Fault) faults.Entry {
	return faults.Entry{At: sim.Time(250 * time.Millisecond), For: 2 * time.Second, Fault: f}
}

func TestReportsNameTheConnection(t *testing.T) {
	request, reply := faults.Connection{Contains: "pay p5"}, faults.Connection{Contains: "done p5"}
	for _, c := range []struct {
		name, rule string
		fault      faults.Fault
		told       string
		more       []string
	}{
		{"hold", "ordered", faults.HoldConnection{Connection: request},
			`"PAY p500" from c1 to n1 is held, while other connections pass`, []string{"(until 2.250s)", "PAY p500 is overtaken"}},
		{"reset", "", faults.ResetConnection{Connection: reply},
			`"done p500" from n1 to c1 is lost, and its connection is reset`, []string{"the reply is lost", "PAY p500 comes twice"}},
		{"drop", "", faults.DropConnection{Connection: reply},
			`"done p500" from n1 to c1 is lost, and its connection is silently dropped for good`, []string{"PAY p500 comes twice"}}, // when TCP has given up
		{"hang", "", faults.DropConnection{Connection: request, Acknowledged: true},
			`"PAY p500" from c1 to n1 is lost, and its connection hangs for good, although TCP acknowledges`,
			[]string{"operations-return", "a connection between c1 and n1 was dropped for good at 0.5"}},
		{"freeze", "punctual", faults.Freeze{Target: faults.On(sim.Server(1))}, "he process of n1 is frozen", []string{" is late"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			idle := midway(faults.HoldConnection{Connection: faults.Connection{Contains: "refund"}})
			o := replay(t, paymentsConfig(), payments(c.rule), midway(c.fault), idle)
			if !o.Failed() {
				t.Fatal("the run passes")
			}
			check(t, o.Report(), append(c.more, c.told, "!connection waits for")...)
			if report := o.Report(); strings.Count(report, "no packet matched: ") != 1 {
				t.Errorf("want only the hold of a refund marked as idle in\n%s", report)
			}
			check(t, pageOf(t, o.Result), strings.ReplaceAll(c.told, `"`, `\"`))
		})
	}
}

func TestExplanationNeedsTheReset(t *testing.T) {
	system := run.System{World: sim.Config{Net: config().Net}, Chaos: 3 * time.Second, Build: func(s *run.Setup) { payments("")(s.World) }}
	failed, err := system.Run(faults.Plan{Version: faults.Version, Seed: 1, Faults: []faults.Entry{
		midway(faults.HoldConnection{Connection: faults.Connection{Contains: "pay p4"}}),
		midway(faults.ResetConnection{Connection: faults.Connection{Contains: "done p5"}}),
	}}, run.Options{Records: true})
	if err != nil {
		t.Fatal(err)
	}
	check(t, fmt.Sprint(failed.Stories()[0].Steps), `"PAY p400" from c2 to n1 is held`, "!it is lost")
	f, err := analysis.Run(reduce.Subject{Run: system.Run}, failed, analysis.Options{Property: "panic",
		Explain: true, Shrink: analysis.FewFaults, Budget: analysis.Budget{Search: 1_500_000, Later: 300_000}})
	if err != nil {
		t.Fatal(err)
	}
	var resets []counterfactual.Step
	for _, s := range f.Why.Steps {
		if strings.Contains(s.Text, "its connection is reset") {
			resets = append(resets, s)
		}
	}
	if size := f.Search.Size(); size.Faults != 1 || len(resets) != 1 || resets[0].Without != counterfactual.Needed {
		t.Errorf("got %v and the steps %+v, want only the reset, told once and needed", size, f.Why.Steps)
	}
}

// TCP finds out about a drop by itself, so a client that then tries again is late and not stuck.
func TestDroppedRequestIsOnlyLate(t *testing.T) {
	drop := midway(faults.DropConnection{Connection: faults.Connection{Contains: "pay p5"}})
	plan := faults.Plan{Version: faults.Version, Semantics: faults.Semantics, Seed: 1, Faults: []faults.Entry{drop}}
	o, err := simtest.Replay(paymentsConfig(), plan, payments(""))
	if err != nil {
		t.Fatal(err)
	}
	if o.Failed() {
		t.Fatal(o.Report())
	}
	if late := o.Result.Coverage.Late; late == nil || time.Duration(late.AtNS) < 15*time.Minute {
		t.Errorf("got %+v, want work that ends after 15 minutes", late)
	}
}

func TestFreezesOverlapAndEndWithACrash(t *testing.T) {
	freeze := func(from, to time.Duration) faults.Entry {
		return faults.Entry{At: sim.Time(from), For: to - from, Fault: faults.Freeze{Target: faults.On(sim.Server(1))}}
	}
	const ms = time.Millisecond
	pause := faults.Entry{At: sim.Time(260 * ms), For: time.Second, Fault: faults.Pause{Target: faults.On(sim.Server(1))}}
	crash := faults.Entry{At: sim.Time(time.Second), For: ms, Fault: faults.Crash{Target: faults.On(sim.Server(1)), Model: sim.KeepAll}}
	for _, c := range []struct {
		faults []faults.Entry
		served time.Duration
	}{
		{[]faults.Entry{freeze(250*ms, time.Second), freeze(500*ms, 3*time.Second)}, 3 * time.Second},
		{[]faults.Entry{freeze(250*ms, 3*time.Second), pause}, 3 * time.Second},
		{[]faults.Entry{freeze(250*ms, 500*ms), pause}, 1260 * ms},
		{[]faults.Entry{freeze(250*ms, 3*time.Second), crash}, time.Second},
	} {
		o := replay(t, paymentsConfig(), payments(""), c.faults...)
		i := slices.IndexFunc(o.Result.Operations, func(op history.Op) bool { return strings.Contains(op.Call(), "p300") })
		if got := o.Result.Operations[i].ReturnedAt; o.Failed() || got < c.served || got > c.served+50*ms {
			t.Errorf("%v: the first request during the freeze is served at %v, want soon after %v\n%s", c.faults, got, c.served, o.Report())
		}
	}
}

// Only a reset makes the payer repeat a payment, and only a drop makes it wait for ever.
func TestSeedsBreakConnections(t *testing.T) {
	failure := func(cfg simtest.Config, kind faults.Kind) string {
		cfg.Faults.Kinds = slices.DeleteFunc(slices.Clone(cfg.Faults.Kinds), func(k faults.Kind) bool { return k != kind })
		cfg.Faults.Scenes, cfg.Faults.Patterns = false, false
		for seed := range uint64(60) {
			if o := simtest.Try(cfg, seed+1, payments("")); o.Failed() {
				return o.Findings[0].String()
			}
		}
		return "no failure"
	}
	check(t, failure(paymentsConfig(), "reset_connection"), "comes twice")
	check(t, failure(paymentsConfig().WithDroppedConnections(), "drop_connection"), "was dropped for good")
}
