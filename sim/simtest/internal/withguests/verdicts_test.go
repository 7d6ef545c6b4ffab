//go:build linux && (amd64 || arm64)

package withguests

import (
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/describe/transcript"
	"distsim/internal/plan/planfile"
	"distsim/internal/run"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/history/ops"
	"distsim/sim/simtest"
)

// leaky takes a token for each connection, and never returns one. Its argument is how many it has.
var leaky = guest.Func(func() {
	tokens := make(chan bool, len(os.Args[1]))
	listener, _ := net.Listen("tcp", ":7000")
	for {
		conn, _ := listener.Accept()
		go takeToken(tokens, conn)
	}
})

func takeToken(tokens chan bool, conn net.Conn) {
	tokens <- true
	conn.Close()
}

// user does what its arguments say, in turn.
var user = guest.Func(func() {
	for _, action := range os.Args[1:] {
		time.Sleep(100 * time.Millisecond)
		act(action)
	}
})

func act(action string) {
	switch action {
	case "ok", "refused", "certificate", "call":
		guest.Do(ops.Op{Kind: ops.Get, Key: "k"}, func() (ops.Result, error) { return ops.Result{}, outcomeOf(action) })
	case "leave":
		go act("ok")
	case "nap":
		go act("wait")
		time.Sleep(time.Millisecond)
	case "wait":
		time.Sleep(3 * time.Second)
	default:
		for again := strings.TrimPrefix(action, "always "); ; time.Sleep(time.Second) {
			if again != "idle" {
				act(again)
			}
		}
	}
}

func outcomeOf(action string) error {
	switch now := time.Now(); {
	case action == "refused":
		return guest.Refused(fmt.Errorf("dial 10.0.0.1:%d: refused", 30000+now.UnixMilli()%1000))
	case action == "certificate" && now.Year() < 2025:
		return errors.New("x509: certificate has expired or is not yet valid")
	case action == "call":
		conn, err := net.Dial("tcp", "n1:7000")
		if err == nil {
			_, err = io.ReadAll(conn)
		}
		return err
	}
	return nil
}

// standard has short phases, and no measuring run.
func standard() simtest.Config {
	cfg := simtest.Standard()
	cfg.Adapt, cfg.Faults, cfg.Chaos, cfg.Quiet = false, faults.Model{}, time.Second, 20*time.Second
	return cfg
}

// users has a server with one token, and a client for each list of actions.
func users(actions ...string) func(*sim.World) {
	return func(w *sim.World) {
		w.AddServer(leaky.Node("1"))
		for _, list := range actions {
			w.AddClient(user.Node(strings.Split(list, ",")...))
		}
	}
}

func TestClientsMustFinish(t *testing.T) {
	for actions, want := range map[string][]string{
		"call,call": {"operations-return", "c1 get(k) has not returned 20s after the last fault healed", "c1, goroutine", "withguests.outcomeOf",
			"n1, goroutine", "[chan send]", "withguests.takeToken", "c1 invokes get(k)", "!panics"},
		"call,wait,call":                             {"operations-return", "has not returned 22.3"},      // it begins within the phase
		"call,wait,wait,wait,wait,ok,call":           {"operations-return", "c1 get(k) has not returned"}, // it begins in the second half of the phase
		"wait,wait,wait,wait,ok,wait,wait,wait,wait": {"PASS"},                                            // its last wait ends after the run
		"ok,always idle":                             {"clients-finish", "c1 has not ended 20s after", "withguests.act", "!panics"},
		"ok,always refused":                          {"clients-finish", "its last error was: dial 10.0.0.1"},
		"always ok":                                  {"PASS"},
		"call,wait,ok":                               {"PASS"},
	} {
		check(t, replay(t, standard(), users(actions)).Report(), want...)
		for _, cfg := range []simtest.Config{{Quiet: 20 * time.Second}, func() simtest.Config { c := standard(); c.AllowWaiting = true; return c }()} {
			check(t, replay(t, cfg, users(actions)).Report(), "PASS")
		}
	}
}

func TestClientsDoneNamesTheClient(t *testing.T) {
	cfg := simtest.Config{Check: simtest.ClientsDone}
	check(t, replay(t, cfg, users("ok", "call,call")).Report(), "c2 has not ended at 20s", "its get(k) is open since 0.200s", "withguests.takeToken", "!panics")
}

// summed is the coverage of two runs.
func summed(t *testing.T, cfg simtest.Config, actions ...string) *run.Coverage {
	var sum run.Coverage
	for range 2 {
		sum.Add(replay(t, cfg, users(actions...)).Result.Coverage)
	}
	return &sum
}

// doubted is all that a summary says of some coverage, with the names of its doubts.
func doubted(c *run.Coverage) string {
	lines := c.Lines()
	for _, d := range c.AllDoubts(run.Suspects) {
		lines = append(lines, fmt.Sprint("doubt ", d.Name, ": ", d))
	}
	return strings.Join(lines, "\n")
}

func TestRunsThatCheckNothingAreVacuous(t *testing.T) {
	cfg := standard()
	check(t, doubted(summed(t, cfg, "certificate")), "no-success: no operation succeeded in 2 runs", "x509", "Config.Date")
	check(t, doubted(summed(t, cfg, "ok", "refused,refused")), "no-success: no operation of c2 succeeded (4 operations in 2 runs)", "dial 10.0.0.1:")
	check(t, doubted(summed(t, cfg, "ok,refused", "wait")), "!no-success")
	cfg.AllowNoSuccess = true
	check(t, doubted(summed(t, cfg, "refused")), "!no-success")
}

func TestSummaryHasErrorsAndDoubts(t *testing.T) {
	lines := func(actions ...string) string { return doubted(summed(t, standard(), actions...)) }
	check(t, lines("ok,refused,refused,refused,certificate"), "errors      6 × dial 10.0.0.1:30", "2 × x509", "failing-operations: ", "(8 of 10 did not succeed)")
	check(t, lines("ok,leave"), "early-exit: c1 returned while its goroutines could still run, such as one at verdicts_test.go:")
	check(t, lines("ok,nap"), "c1 returned while its goroutines could still run")
	check(t, lines("ok,ok,refused,leave,wait,nap"), "!doubt ")
	check(t, lines("ok", "wait"), "note: c2 recorded no operation")
	check(t, fmt.Sprint(replay(t, standard(), users("refused")).Result.Coverage.Cautions()), "note: no operation succeeded in 1 run")
}

func TestRunsWithoutSuccessDuringTheFaultsAreDoubted(t *testing.T) {
	crash := faults.Entry{Fault: faults.Crash{Target: faults.On(sim.Server(1))}, For: 500 * time.Millisecond}
	coverage := func(actions string, list ...faults.Entry) *run.Coverage {
		return replay(t, standard(), users(actions), list...).Result.Coverage
	}
	starved, served := coverage("refused,wait,ok", crash), coverage("ok,wait,ok", crash)
	lines := func(nStarved, nServed int) string {
		var sum run.Coverage
		for _, c := range slices.Concat(slices.Repeat([]*run.Coverage{starved}, nStarved), slices.Repeat([]*run.Coverage{served}, nServed)) {
			sum.Add(c)
		}
		return doubted(&sum)
	}
	check(t, lines(3, 6), "no operation succeeded until the faults had ended, so those runs tested little (3 of 9 runs)")
	check(t, lines(3, 7), "!until the faults had ended")
	if late, calm := coverage("wait,ok", crash), coverage("refused,wait,ok"); late.Starved != 0 || calm.Starved != 0 {
		t.Errorf("starved: %d without an operation during the faults, %d without a fault", late.Starved, calm.Starved)
	}
}

func TestErrorsAreShownWithTheirOperations(t *testing.T) {
	cfg := standard()
	cfg.Records = true
	o := replay(t, cfg, users("certificate,refused,ok"))
	var text strings.Builder
	if err := transcript.Write(&text, o.World.Trace(), transcript.Options{}); err != nil {
		t.Fatal(err)
	}
	check(t, text.String(), "get(k) -> unknown\n", "c1's error: x509: certificate has", "c1's error: dial 10.0.0.1:")
	check(t, pageOf(t, o.Result), "x509: certificate has")
}

func TestPlansStoreTheDate(t *testing.T) {
	cfg := standard()
	cfg.Date = time.Date(2026, 6, 1, 0, 0, 0, 0, time.UTC)
	first := replay(t, cfg, users("certificate"))
	plan := first.Plan
	plan.Scenario = "test"
	text, err := planfile.Encode(plan)
	if err != nil || first.Result.History.OK != 1 {
		t.Fatalf("%v; the operations are %+v", err, first.Result.History)
	}
	check(t, string(text), "date: 2026-06-01T00:00:00Z\n")
	if plan, err = planfile.Decode("plan", text); err != nil {
		t.Fatal(err)
	}
	if again, err := simtest.Replay(standard(), plan, users("certificate")); err != nil || again.Hash() != first.Hash() {
		t.Errorf("without Config.Date the plan gives another run; error %v", err)
	}
	cfg.Date = time.Date(1900, 1, 1, 0, 0, 0, 0, time.UTC)
	_, err = simtest.Replay(cfg, plan, users("ok"))
	check(t, fmt.Sprint(err), "Config.Date: the date is 1900-01-01")
}
