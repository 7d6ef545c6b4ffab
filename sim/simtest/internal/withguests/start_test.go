//go:build linux && (amd64 || arm64)

package withguests

import (
	"bufio"
	"errors"
	"fmt"
	"log"
	"net"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/run"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/simtest"
)

// backend does what its arguments say, in turn, and then answers on port 7000.
var backend = guest.Func(func() {
	var answersFrom time.Time
	for _, step := range os.Args[1:] {
		verb, arg, _ := strings.Cut(step, " ")
		d, _ := time.ParseDuration(arg)
		switch verb {
		case "sleep":
			time.Sleep(d)
		case "unready":
			answersFrom = time.Now().Add(d)
		case "needs":
			if _, err := request(arg, ""); err != nil {
				log.Fatal(err)
			}
		case "batch": // the first one fails
			time.Sleep(d)
			if os.Mkdir("/ran", 0o777) == nil {
				os.Exit(1)
			}
			os.Exit(0)
		case "relocks": // in its first life, just before it fails
			if os.Mkdir("/ran", 0o777) == nil {
				time.AfterFunc(d, func() {
					takeLockFile(0)
					log.Fatal("out of luck")
				})
			}
		case "dies":
			time.AfterFunc(d, func() { log.Fatal("out of luck") })
		case "recovers": // in each life but the first
			if os.Mkdir("/ran", 0o777) != nil {
				time.Sleep(d)
			}
		case "lock":
			takeLockFile(d)
		}
	}
	listener, _ := net.Listen("tcp", ":7000")
	for {
		conn, _ := listener.Accept()
		line, _ := bufio.NewReader(conn).ReadString('\n')
		if line == "migrate\n" {
			os.WriteFile("/schema", []byte("1"), 0o666)
		}
		if schema, _ := os.ReadFile("/schema"); !time.Now().Before(answersFrom) {
			fmt.Fprintf(conn, "schema %s\n", schema)
		}
		conn.Close()
	}
})

// takeLockFile exits if an earlier incarnation has left a lock file that is younger than stale.
func takeLockFile(stale time.Duration) {
	text, _ := os.ReadFile("/lock")
	if taken, err := time.Parse(time.RFC3339, string(text)); err == nil && time.Since(taken) < stale {
		fmt.Println("INFO starting; errors go to stdout")
		fmt.Println("ERROR the data directory is locked")
		log.Fatal("shutting down")
	}
	os.WriteFile("/lock", []byte(time.Now().Format(time.RFC3339)), 0o666)
}

// asker asks n1 ten times within a second.
var asker = guest.Func(func() {
	for range 10 {
		guest.Do("ask", func() (string, error) { return request("n1", "") })
		time.Sleep(100 * time.Millisecond)
	}
})

var migration = guest.Func(func() {
	if _, err := request(os.Args[1], "migrate"); err != nil {
		panic(errors.Join(errors.New("cannot migrate"), err))
	}
})

// backends is a world of supervised servers, each with its steps, and an asker.
func backends(steps ...[]string) func(*sim.World) {
	return func(w *sim.World) {
		supervised := backend
		supervised.Restart = time.Second
		for _, args := range steps {
			w.AddServer(supervised.Node(args...))
		}
		w.AddClient(asker.Node())
	}
}

func withoutFaults(adapt bool) simtest.Config { return simtest.Config{Adapt: adapt} }

func try(t *testing.T, cfg simtest.Config, seed uint64, build func(*sim.World)) *simtest.Outcome {
	t.Helper()
	replay(t, simtest.Config{}, backends()) // it skips the test where Node would panic
	o := simtest.Try(cfg, seed, build)
	if again, err := simtest.Replay(cfg, o.Plan, build); err != nil || again.Hash() != o.Hash() {
		t.Errorf("seed %d: its plan gives another run: %v, %v", seed, again, err)
	}
	return o
}

func TestClientsWaitForTheService(t *testing.T) {
	worker := []string{"sleep 1000h"}
	for _, c := range []struct {
		name     string
		adapt    bool
		servers  [][]string
		from, to time.Duration
	}{
		{"a slow boot", false, [][]string{{"sleep 5s"}}, 5 * time.Second, 5100 * time.Millisecond},
		{"exits until its dependency answers", true, [][]string{{"needs n2"}, {"sleep 3500ms"}}, 4 * time.Second, 4100 * time.Millisecond},
		{"a dependency that takes long", true, [][]string{{"needs n2"}, {"sleep 40s"}}, 40 * time.Second, 160 * time.Second},
		{"a worker beside it", false, [][]string{{"sleep 2s"}, worker}, 2 * time.Second, 2100 * time.Millisecond},
		{"a worker beside it, measured", true, [][]string{{"sleep 2s"}, worker}, 2 * time.Second, 2100 * time.Millisecond},
		{"listens before it answers", true, [][]string{{"unready 10s"}}, 10 * time.Second, 20 * time.Second},
	} {
		o := try(t, withoutFaults(c.adapt), 1, backends(c.servers...))
		if start := time.Duration(o.Plan.Start); o.Failed() || o.Result.History.OK != 10 || start < c.from || start > c.to {
			t.Errorf("%s: got %v with %d successes from %v, want 10 from between %v and %v", c.name, o, o.Result.History.OK, start, c.from, c.to)
		}
	}
	if o := try(t, withoutFaults(false), 1, backends(worker)); o.Plan.Start != 0 {
		t.Errorf("without a server that listens the start is at %v, want 0s", o.Plan.Start)
	}
}

func TestFaultsAtTheFirstBoot(t *testing.T) {
	cfg := simtest.Config{Chaos: time.Second, Faults: faults.Model{Kinds: []faults.Kind{"pause"}, MaxDown: 1, Most: 100 * time.Millisecond}}
	var atBoot []uint64
	for seed := uint64(1); seed <= 8; seed++ {
		p := try(t, cfg, seed, backends([]string{"sleep 2s"})).Plan
		if p.Start == 0 {
			atBoot = append(atBoot, seed)
		}
		if slices.ContainsFunc(p.Faults, func(e faults.Entry) bool { return e.At < p.Start || e.At > p.Start+sim.Time(cfg.Chaos) }) {
			t.Errorf("seed %d starts at %v, and has %v", seed, p.Start, p.Faults)
		}
	}
	if len(atBoot) != 1 {
		t.Errorf("seeds %v do not wait, want one in eight", atBoot)
	}
}

func TestSummaryTellsWhenTheServiceAnswered(t *testing.T) {
	summary := func(cfg simtest.Config) string {
		r := try(t, cfg, 1, backends([]string{"sleep 450ms"})).Result
		return strings.Join(r.Coverage.Lines(), "\n") + "\n" + remarks(r)
	}
	check(t, summary(simtest.Config{}), "waited for the service until 0.451s", "!failed before")
	check(t, summary(simtest.Config{Script: []faults.Entry{}}), "5 of 10 operations failed before the service first answered at 500ms", "!waited")
}

// remarks are the doubts of one run, a line each.
func remarks(r *run.Result) string { return strings.Join(r.Coverage.Remarks().Strings(), "\n") }

func powerLoss(model sim.CrashModel) []faults.Entry {
	return []faults.Entry{{Fault: faults.Crash{Target: faults.On(sim.Server(1)), Model: model}, At: sim.Time(3500 * time.Millisecond), For: 10 * time.Millisecond}}
}

func TestSetupOfGuests(t *testing.T) {
	build := backends([]string{"sleep 2s"})
	try(t, simtest.Config{}, 1, build)
	cfg := simtest.Config{Script: powerLoss(sim.LoseAll), Setup: migration.Node("n1")}
	cfg.Audit = visitor.Node("n1")
	o := try(t, cfg, 1, build)
	h := o.World.History()
	if last := h[len(h)-1]; o.Failed() || last.Output != "schema 1" || o.World.Incarnation(sim.Server(1)) != 2 {
		t.Errorf("got %v with %v, want the schema after one crash", o, last)
	}
	cfg.Setup = migration.Node("nowhere")
	check(t, try(t, cfg, 1, build).Report(), "The setup never succeeds", "cannot migrate", "!also:")
}

func TestServerThatCannotStart(t *testing.T) {
	cfg := simtest.Config{Script: powerLoss(sim.KeepAll)}
	afterKill := func(steps ...[]string) *simtest.Outcome {
		return try(t, cfg, 1, func(w *sim.World) {
			backends(steps...)(w)
			w.AddClient(sim.Go(func(p *sim.Proc) { p.Sleep(3505 * time.Millisecond) }))
		})
	}
	o := afterKill([]string{"lock 1000h"})
	check(t, o.Report(), "cannot start (starts)", `its first error was "ERROR the data directory is locked"`, "shutting down")
	if o.World.Now() > sim.Time(40*time.Second) {
		t.Errorf("the run ends at %v, want it to end 30s after the faults", o.World.Now())
	}
	check(t, afterKill([]string{"lock 20s"}).Report(), "PASS")
	o = afterKill([]string{"lock 5m"})
	check(t, o.Report()+strings.Join(o.Result.Coverage.Lines(), "\n"), "PASS", "all servers are up only at")
	cfg.Quiet = time.Minute
	check(t, afterKill([]string{"lock 5m"}).Report(), "cannot start (starts)", "it is late, not lost")
}

func TestWorkerThatExitsAfterEachBatchHasStarted(t *testing.T) {
	try(t, simtest.Config{}, 1, backends())
	worker := backend
	worker.Restart = time.Millisecond
	o := try(t, simtest.Config{Script: []faults.Entry{}}, 1, func(w *sim.World) {
		w.AddServer(worker.Node("batch 700ms"))
		w.AddClient(asker.Node())
	})
	if o.Failed() || o.World.Now() > sim.Time(5*time.Second) {
		t.Errorf("got %v at %v, want a pass soon after the client's end", o, o.World.Now())
	}
}

func TestLimitOnRecordsDoesNotMoveTheStart(t *testing.T) {
	want := try(t, simtest.Config{}, 1, backends([]string{"sleep 5s"})).Plan.Start
	system := run.System{Chaos: time.Minute, Build: func(s *run.Setup) { backends([]string{"sleep 5s"})(s.World) }}
	r, err := system.Run(faults.Plan{Version: faults.Version, Seed: 1}, run.Options{MaxRecords: 2})
	if err != nil || !r.Limited || r.Plan.Start != want {
		t.Errorf("got %+v and %v, want a limited run that starts at %v", r, err, want)
	}
}

func TestServerThatBeginsToFailAfterTheClients(t *testing.T) {
	try(t, simtest.Config{}, 1, backends())
	cfg := simtest.Config{Script: []faults.Entry{}, Audit: visitor.Node(), Settle: 20 * time.Second, Quiet: time.Second}
	check(t, try(t, cfg, 1, backends([]string{"dies 12s"})).Report(), "n1 cannot start", "out of luck")
}

func TestStartsNamesTheServerThatOthersWaitFor(t *testing.T) {
	cfg := simtest.Config{Script: []faults.Entry{}, Quiet: time.Second}
	check(t, try(t, cfg, 1, backends([]string{"needs n2"}, []string{"dies 1ms", "sleep 1s"})).Report(), "n2 cannot start")
	check(t, try(t, cfg, 1, backends([]string{"needs n2"}, []string{"sleep 50s"})).Report(), "n1 cannot start", "n2 is up, but has no port open")
}

func TestCoverageCountsOperationsAfterARestart(t *testing.T) {
	for boot, want := range map[time.Duration]int{time.Millisecond: 1, 3 * time.Second: 0} {
		build := backends([]string{"sleep " + boot.String()})
		plan := try(t, simtest.Config{}, 1, build).Plan
		plan.Faults = powerLoss(sim.LoseAll)
		plan.Faults[0].At = plan.Start + sim.Time(300*time.Millisecond)
		o, err := simtest.Replay(simtest.Config{}, plan, build)
		if err != nil {
			t.Fatal(err)
		}
		if c := o.Result.Coverage; c.Restarted != 1 || c.Recovered != want {
			t.Errorf("with a boot of %v: got %d restarted and %d recovered, want 1 and %d", boot, c.Restarted, c.Recovered, want)
		}
	}
}

func TestPatienceBeginsWithTheLoop(t *testing.T) {
	try(t, simtest.Config{}, 1, backends())
	cfg := simtest.Config{Script: []faults.Entry{}, Audit: visitor.Node(), Quiet: time.Second}
	o := try(t, cfg, 1, backends([]string{"lock 15s", "relocks 60s"}))
	if boots := o.World.Incarnation(sim.Server(1)); o.Failed() || boots < 10 {
		t.Errorf("got %v after %d boots, want a pass after a loop of 15s", o, boots)
	}
}
