package hunt

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/internal/run"
	"distsim/sim"
)

func tallyOfRun(events uint64, end time.Duration) *Tally {
	return new(TallyOf(&run.Result{Events: events, End: sim.Time(end), Coverage: &run.Coverage{Runs: 1}}))
}

func TestTheRowsOfASummary(t *testing.T) {
	sweep := Sweep{Replay: true}
	sweep.Add(tallyOfRun(1000, time.Second))
	sweep.Add(tallyOfRun(500, 250*time.Millisecond))
	sweep.Test = &Totals{Checked: []string{"linearizable", "panic"}, NotTested: []string{"this", "that"}, Facts: &TestFacts{HasCheck: true}}
	s := sweep.Summary()
	s.Notes = []string{"few seeds"}
	s.Own.Add("parameters", "nodes=3")
	statistics := []string{
		"faults      none",
		"simulated   1.25s, 1,500 events",
		"checked     linearizable, Config.Check; and for panics and hangs",
	}
	rest := []string{
		"not tested  this",
		"            that",
		"note        few seeds",
		"parameters  nodes=3",
	}
	if got, want := s.Lines(), slices.Concat(statistics, rest); !slices.Equal(got, want) {
		t.Errorf("got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
	s.Brief = true
	if got := s.Lines(); !slices.Equal(got, rest) {
		t.Errorf("in brief: got %q, want %q", got, rest)
	}
}

// A resumed hunt and merged shards add up stored tallies, and must print what one hunt of all their seeds prints.
func TestAStoredTallyKeepsItsSummary(t *testing.T) {
	var whole, resumed Sweep
	for _, part := range []*Tally{tallyOfRun(7, time.Second), tallyOfRun(9, time.Minute)} {
		whole.Add(part)
		data, err := json.Marshal(part)
		if err != nil {
			t.Fatal(err)
		}
		var stored Tally
		if err := json.Unmarshal(data, &stored); err != nil {
			t.Fatal(err)
		}
		resumed.Add(&stored)
	}
	if got, want := resumed.Summary().Lines(), whole.Summary().Lines(); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
