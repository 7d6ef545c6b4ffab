//go:build linux && (amd64 || arm64)

package guest_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/sweep"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/sim"
	"distsim/sim/guest"
)

// meter runs testdata/meter under stalls.
func meter(t *testing.T, how string, race, atomics bool) *run.System {
	sweep.Only(t)
	p := guest.Package("./testdata/meter")
	p.Race = race
	node := p.Node(how)
	return &run.System{
		Model:    faults.Model{Kinds: []faults.Kind{"stall"}, ClientKinds: []faults.Kind{"stall"}, Stall: 5 * time.Millisecond, StallAtomics: atomics},
		MinChaos: time.Second, Chaos: time.Second, Build: func(s *run.Setup) { s.World.AddClient(node) },
	}
}

func meterLine(t *testing.T, mark string) string {
	return strings.TrimPrefix(withMarkedLines(t, "testdata/meter/main.go", mark), "testdata/meter/")
}

// firstShrunk finds a failure, checks that it replays, and returns the run of its shrunk plan.
func firstShrunk(t *testing.T, s *run.System, property string) *run.Result {
	t.Helper()
	found := failures(t, s, 1, 100, 1)
	if len(found) == 0 {
		t.Fatal("no seed fails")
	}
	if again := runPlan(t, s, found[0].Plan, run.Options{}); again.Hash != found[0].Hash {
		t.Errorf("the recorded plan gives another run: %#v", found[0].Plan)
	}
	small, err := reduce.Reduce(reduce.Subject{Run: s.Run}, found[0], property, reduce.Options{})
	if err != nil || len(small.Plan.Faults) != 1 {
		t.Fatalf("%v shrinks to %+v: %v", found[0].Findings, small, err)
	}
	return runPlan(t, s, small.Plan, run.Options{Records: true})
}

func TestSweepStallsBetweenAtomics(t *testing.T) {
	r := firstShrunk(t, meter(t, "store", false, true), "panic")
	want := "[main.store.func1+2@atomic at distsim/sim/guest/testdata/meter/" + meterLine(t, "@store") + "]"
	if got := fmt.Sprint(r.Plan.Faults[0].Fault.(faults.Stall).Lines); got != want {
		t.Errorf("shrinks to %s, want %s", got, want)
	}
	for _, s := range []*run.System{meter(t, "add", false, true), meter(t, "store", false, false)} {
		for _, failed := range failures(t, s, 1, 100, 1) {
			t.Errorf("%v under %#v", failed.Findings, failed.Plan)
		}
	}
}

func TestSweepSuffixesSelectAtomicsAndGoStatements(t *testing.T) {
	s, store := meter(t, "store", false, false), meterLine(t, "@store")
	for line, want := range map[string]int{
		store: 0, store + "@go": 0, store + "@atomic": 1, "main.go:*": 0, "main.go:*@go": 2, "main.store+*@atomic": 3, "main.twice+*@atomic": 3,
	} {
		stall := faults.Stall{Target: faults.On(sim.Client(1)), Lines: []string{line}, Always: true}
		r := runPlan(t, s, faults.Plan{Version: faults.Version, Seed: 1, Faults: []faults.Entry{{Fault: stall}}}, run.Options{Records: true})
		got := 0
		for _, record := range r.Trace.Records() {
			got += strings.Count(record.Text, " stalls at meter/main.go:")
		}
		if got != want || (len(r.Unapplied) > 0) != (want == 0) {
			t.Errorf("%s stalls %d lines, want %d; not applied: %v", line, got, want, r.Unapplied)
		}
	}
}

func TestSweepDataRaceInAGuest(t *testing.T) {
	r := firstShrunk(t, meter(t, "plain", true, false), "race")
	var summary strings.Builder
	orPanic(0, r.Stories()[0].WriteText(&summary, 200))
	t.Log(&summary)
	for _, text := range []string{r.Findings[0].Detail, r.Findings[0].Stack, summary.String()} {
		if !strings.Contains(text, meterLine(t, "@worker")) || !strings.Contains(text, meterLine(t, "@caller")) || strings.Contains(text, "0x") {
			t.Errorf("want both accesses, and no address:\n%s", text)
		}
	}
	for _, s := range []*run.System{meter(t, "add", true, true), meter(t, "plain", false, false)} {
		for _, failed := range failures(t, s, 1, 30, 1) {
			t.Errorf("%v under %#v", failed.Findings, failed.Plan)
		}
	}
}
