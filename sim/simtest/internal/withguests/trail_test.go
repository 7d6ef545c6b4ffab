//go:build linux && (amd64 || arm64)

package withguests

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/run"
	"distsim/sim/run/reduce"
	"distsim/sim/run/triage"
	"distsim/sim/simtest"
)

// impatient stores v1 to v12, one every 100 ms, and repeats a request that has taken long.
var impatient = guest.Func(func() {
	for i := 1; i <= 12; i++ {
		time.Sleep(100 * time.Millisecond)
		start, line := time.Now(), fmt.Sprint("put v", i)
		guest.Do(line, func() (tries int, err error) {
			if _, err = request("n1", line); time.Since(start) < 200*time.Millisecond {
				return 1, err
			}
			_, err = request("n1", line)
			return 2, err
		})
	}
})

func TestErrorOfACheckLeadsToItsLogLines(t *testing.T) {
	cfg := simtest.Config{Net: config().Net, Records: true, Check: func(w *sim.World) error {
		for _, op := range w.History() {
			if op.Output == 2 {
				return errors.New(strings.TrimPrefix(op.Call(), "put ") + " is stored twice")
			}
		}
		return nil
	}}
	build := func(w *sim.World) {
		w.AddServer(server.Node("well"))
		w.AddClient(impatient.Node())
	}
	failed := replay(t, cfg, build, faults.Entry{At: sim.Time(50 * time.Millisecond), For: 400 * time.Millisecond, Fault: faults.Pause{Target: faults.On(sim.Server(1))}})
	check(t, failed.Report(), "n1 logs: storing v1 (on put v1 from c1")

	subject := reduce.Subject{Run: func(plan faults.Plan, _ run.Options) (*run.Result, error) {
		o, err := simtest.Replay(cfg, plan, build)
		if err != nil {
			return nil, err
		}
		return o.Result, nil
	}}
	f, err := triage.Analyze(subject, failed.Plan, triage.Options{Property: "check", Explain: true, Rank: true, ExplainBudget: 200_000})
	if err != nil {
		t.Fatal(err)
	}
	var text strings.Builder
	if err := f.Why.WriteText(&text, 0); err != nil {
		t.Fatal(err)
	}
	events, unusual, _ := strings.Cut(text.String(), "Unusual steps")
	if strings.Count(events, "n1 logs: storing v1 (on put v1 from c1; the reply arrives: v1)") != 2 {
		t.Errorf("want both log lines of v1 in:\n%s", events)
	}
	check(t, events, "n1 is paused", "c1 put v1 = 2", "!v10", "!storing v12")
	check(t, unusual, "n1 logs: storing v1\n   it repeats the line at ", "none of ")
}
