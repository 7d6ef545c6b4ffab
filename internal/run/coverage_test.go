package run

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/doubt"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// asked is an operation from one instant to another, which are their records too; until 0 it was
// never answered.
func asked(client, from, to int, input any) history.Op {
	op := history.Op{ID: history.ID{Client: client, N: 1}, Input: input, Invoked: uint64(from), InvokedAt: time.Duration(from)}
	if to > 0 {
		op.Outcome, op.Returned, op.ReturnedAt = history.OK, uint64(to), time.Duration(to)
	}
	return op
}

func put(key string) ops.Op { return ops.Op{Kind: ops.Put, Key: key} }

func TestOverlapped(t *testing.T) {
	late := asked(1, 1, 0, put("a"))
	late.ReturnedAt = 5 // when its client gave up
	pay := func(accounts ...string) (t ops.Transaction) {
		for _, a := range accounts {
			t.Legs = append(t.Legs, ops.Leg{Account: a})
		}
		return t
	}
	for what, x := range map[string]struct {
		h    []history.Op
		want int
	}{
		"one after the other":    {[]history.Op{asked(1, 1, 3, put("a")), asked(2, 4, 6, put("a"))}, 0},
		"two keys":               {[]history.Op{asked(1, 1, 9, put("a")), asked(2, 4, 6, put("b"))}, 0},
		"one key":                {[]history.Op{asked(1, 1, 9, put("a")), asked(2, 4, 6, put("a"))}, 2},
		"one that met two":       {[]history.Op{asked(1, 1, 9, put("a")), asked(2, 2, 3, put("a")), asked(2, 4, 6, put("a"))}, 3},
		"never answered":         {[]history.Op{asked(1, 1, 0, put("a")), asked(2, 400, 600, put("a"))}, 2},
		"given up before":        {[]history.Op{late, asked(2, 6, 7, put("a"))}, 0},
		"given up later":         {[]history.Op{late, asked(2, 4, 7, put("a"))}, 2},
		"an account in common":   {[]history.Op{asked(1, 1, 9, pay("x", "y")), asked(2, 4, 6, pay("y", "z"))}, 2},
		"no account in common":   {[]history.Op{asked(1, 1, 9, pay("x", "y")), asked(2, 4, 6, pay("z"))}, 0},
		"of a type without keys": {[]history.Op{asked(1, 1, 9, "read"), asked(2, 4, 6, "write")}, 2},
	} {
		if got := overlapped(x.h); got != x.want {
			t.Errorf("%s: %d overlapped, want %d", what, got, x.want)
		}
	}
}

// The register of a client that asks from 10 to 20 ms, and whose server is struck at two instants.
func TestCoverage(t *testing.T) {
	ms := func(n int) sim.Time { return sim.Time(n) * sim.Time(time.Millisecond) }
	s := &System{
		Chaos: time.Second, Marks: []string{"asked", "never asked"},
		Model: faults.Model{Kinds: []faults.Kind{"crash", "isolate"}, MaxDown: 1},
		Build: func(s *Setup) {
			s.World.AddServer(func() sim.Node { return sim.NewProc(func(*sim.Proc) {}) })
			s.World.AddClient(sim.Go(func(p *sim.Proc) {
				p.Sleep(10 * time.Millisecond)
				p.Part("store").Reached("asked")
				op := p.Invoke(history.ID{Client: 1, N: 1}, "read")
				p.Sleep(10 * time.Millisecond)
				op.OK("1")
				p.Reached("answered")
				p.Sleep(time.Second)
			}))
		},
	}
	crash := func(at int) faults.Entry {
		return faults.Entry{Fault: faults.Crash{Target: faults.On(sim.Server(1))}, At: ms(at), For: time.Millisecond}
	}
	leaderless := faults.Entry{Fault: faults.Isolate{Target: faults.Aim(faults.Leader)}, At: ms(15), For: time.Millisecond}
	r, err := s.Run(faults.Plan{Version: faults.Version, Seed: 1, Faults: []faults.Entry{crash(5), crash(15), leaderless}}, Options{})
	if err != nil {
		t.Fatal(err)
	}
	c := r.Coverage
	if want := []faults.Tally{{Kind: "isolate", Planned: 1}, {Kind: "crash", Planned: 2, Struck: 2, During: 1}}; !slices.Equal(c.Faults, want) {
		t.Errorf("faults %+v, want %+v", c.Faults, want)
	}
	if want := []Mark{{"asked", 1}, {"never asked", 0}, {"answered", 1}}; !slices.Equal(c.Marks, want) {
		t.Errorf("marks %+v, want %+v", c.Marks, want)
	}
	var all Coverage
	all.Add(&Coverage{Runs: 1, Faults: []faults.Tally{{Kind: "wipe"}}})
	all.Add(c)
	want := []string{
		"faults      2 crashes",
		"            1 more skipped: no target, or the run had ended",
		"            never took effect: wipe (never generated)",
		"            never took effect: isolate (skipped)",
		"operations  1 (1 ok), none concurrent with another on the same data",
		`coverage    never reached: "never asked"`,
	}
	if got := all.Lines(); !slices.Equal(got, want) {
		t.Errorf("in words\n%q, want\n%q", got, want)
	}
}

func TestStoredWarningsAreNotes(t *testing.T) {
	var stored, all Coverage
	if err := json.Unmarshal([]byte(`{"runs": 2, "warnings": [{"text": "n1 has a busy loop", "times": 2}]}`), &stored); err != nil {
		t.Fatal(err)
	}
	all.Add(&stored)
	if got, want := all.Remarks(), (doubt.List{{Name: doubt.Note, Text: "n1 has a busy loop"}}); !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestTheSummaryCountsDistinctBoots(t *testing.T) {
	var c Coverage
	c.Add(&Coverage{Runs: 1})
	for _, bootSeed := range []uint64{49, 1, 1, 49} {
		c.Add(&Coverage{Runs: 1, SharedBoots: 1, BootSeeds: []uint64{bootSeed}})
	}
	if got := strings.Join(c.Lines(), "\n"); !strings.Contains(got, "the 5 runs had 3 distinct first boots") {
		t.Errorf("got the summary:\n%s", got)
	}
}
