package analysis

import (
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/sim"
)

// machine is a subject whose runs each take some work and some time on a clock of its own.
type machine struct {
	work uint64
	each time.Duration
	now  time.Time
	runs int
}

func (m *machine) subject() reduce.Subject {
	return reduce.Subject{Run: func(faults.Plan, run.Options) (*run.Result, error) {
		m.runs++
		m.now = m.now.Add(m.each)
		return &run.Result{Trace: &sim.Trace{}, Facts: run.Facts{GuestWork: m.work}}, nil
	}}
}

func TestAnnouncedTimeIsThatOfTheRunsThatTheBudgetPaysFor(t *testing.T) {
	for _, c := range []struct {
		machine machine
		want    time.Duration
	}{
		{machine{work: 100_000, each: 200 * time.Millisecond}, 40 * time.Second}, // 200 runs
		{machine{work: 2_000_000, each: 24 * time.Second}, 24 * time.Minute},     // 60 runs
	} {
		var told []time.Duration
		s := timed(c.machine.subject(), func() time.Time { return c.machine.now }, func(p Pace) { told = append(told, About(p.Search(20_000_000))) })
		for range 20 {
			if _, err := s.Run(faults.Plan{}, run.Options{}); err != nil {
				t.Fatal(err)
			}
		}
		if len(told) != 1 || told[0] != c.want {
			t.Errorf("runs of %v: announced %v, want %v once", c.machine.each, told, c.want)
		}
	}
}

func TestWholeRunOfAPlanIsNotRepeated(t *testing.T) {
	m := &machine{}
	s := remembering(m.subject(), func() bool { return true })
	for i, c := range []struct {
		seed    uint64
		options run.Options
		runs    int
	}{
		{1, run.Options{}, 1},
		{1, run.Options{Records: true}, 1},
		{1, run.Options{Brief: true}, 2},
		{1, run.Options{}, 2},
		{2, run.Options{}, 3},
	} {
		if _, err := s.Run(faults.Plan{Seed: c.seed, Faults: []faults.Entry{}}, c.options); err != nil || m.runs != c.runs {
			t.Errorf("after call %d there were %d runs, want %d; %v", i+1, m.runs, c.runs, err)
		}
	}
}

func TestLaterStepsAreAnnouncedWithTheRerunsThatFit(t *testing.T) {
	p := Pace{Runs: 2, Records: 18_000_000, Took: 20 * time.Second}
	for _, c := range []struct {
		what      string
		got, want time.Duration
	}{
		{"a budget below one run", p.Reruns(6_000_000), 0},
		{"a budget of two runs and a half", p.Reruns(22_500_000), 20 * time.Second},
		{"one fault", p.Explain(6_000_000, 1), 10 * time.Second},
		{"ten faults", p.Explain(6_000_000, 10), 20 * time.Second},
	} {
		if c.got != c.want {
			t.Errorf("%s: got %v, want %v", c.what, c.got, c.want)
		}
	}
}
