package stress

import (
	"math"
	"slices"
	"sync"
	"time"

	"distsim/faults"
	"distsim/internal/guests/suite"
	"distsim/sim"
	"distsim/sim/run"
)

// An Attempt is all that a run of a package depends on.
type Attempt struct {
	Test  Test
	Seed  uint64
	Stall faults.Stall // without a target; it lasts for the whole run. Zero: none

	sample int // if positive, Stall has no lines yet, and is to get about so many
}

// Stalls says how the goroutines of each seed stall.
type Stalls struct {
	Longest time.Duration
	Lines   []string // nil: each seed has a sample of its own; empty: none
}

// samples trade lines for length, so that the delays of a run do not add up to a test's own timeouts.
var samples = []struct {
	lines   int           // about how many
	divisor time.Duration // of the longest delay; 0: a delay only lets other goroutines run
}{{allLines, 0}, {0, 0}, {allLines, 256}, {4, 64}, {16, 16}, {8, 4}, {4, 1}, {2, 1}}

const allLines = math.MaxInt

// Attempt returns the run of a test with a seed.
func (s Stalls) Attempt(t Test, seed uint64) Attempt {
	if s.Lines != nil {
		return Attempt{Test: t, Seed: seed, Stall: faults.Stall{Lines: s.Lines, By: s.Longest}}
	}
	sample := samples[seed%uint64(len(samples))]
	a := Attempt{Test: t, Seed: seed, sample: sample.lines}
	if sample.divisor > 0 {
		a.Stall.By = (s.Longest / sample.divisor).Truncate(time.Microsecond)
	}
	return a
}

// Check says what is wrong with the lines, or nil.
func (s Stalls) Check() error {
	if entries := s.Attempt(Test{}, 0).faults(); len(entries) > 0 {
		return entries[0].Check()
	}
	return nil
}

func (a Attempt) faults() []faults.Entry {
	if a.Stall.OneIn == 0 && len(a.Stall.Lines) == 0 {
		return []faults.Entry{}
	}
	a.Stall.Target = faults.On(sim.Client(1))
	return []faults.Entry{{Fault: a.Stall}}
}

// Run runs one test once.
func (p *Package) Run(a Attempt) (*Outcome, error) {
	if a.sample > 0 {
		lines, err := p.countLines(a.Test)
		if err != nil {
			return nil, err
		}
		a.Stall.OneIn, a.sample = int64(max(1, lines/a.sample)), 0
	}
	return p.execute(p.binary, p.processOf(a), a, run.Options{})
}

// countLines estimates at how many lines a test can stall, from one run.
func (p *Package) countLines(t Test) (int, error) {
	once, _ := p.counts.LoadOrStore(t, sync.OnceValues(func() (int, error) {
		o, err := p.Run(Attempt{Test: t, Stall: faults.Stall{OneIn: 1, Always: true}})
		if err != nil {
			return 0, err
		}
		return len(o.stalled), nil
	}))
	return once.(func() (int, error))()
}

// processOf leaves out -test.timeout, whose timer would hide a deadlock. With -test.v the log is not held back until the
// test ends, which it may never do.
func (p *Package) processOf(a Attempt) suite.Process {
	process := p.process
	process.Args = slices.Concat([]string{"-test.run=" + a.Test.Pattern(), "-test.v", "-test.paniconexit0"}, p.testFlags(a.Seed), p.Args)
	return process
}

func (p *Package) execute(binary suite.Binary, process suite.Process, a Attempt, opt run.Options) (*Outcome, error) {
	system := run.System{
		Build: func(s *run.Setup) { s.World.AddClient(binary(process)) },
		Chaos: process.Timeout + time.Minute, // the guest ends the run itself, with its stacks
	}
	opt.Records = true
	r, err := system.Run(faults.Plan{Version: faults.Version, Seed: a.Seed, Faults: a.faults()}, opt)
	if err != nil {
		return nil, err
	}
	if i := slices.IndexFunc(r.Plan.Faults, isStall); i >= 0 {
		a.Stall = r.Plan.Faults[i].Fault.(faults.Stall) // a sample has become the lines at which it delayed a goroutine
		a.Stall.Target = faults.Target{}
	}
	o := p.outcome(a, r)
	if a.Test.members != "" {
		o.readMembers()
	}
	return o, nil
}

func isStall(e faults.Entry) bool {
	_, ok := e.Fault.(faults.Stall)
	return ok
}
