package simtest

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"distsim/checker"
	"distsim/faults"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/sim/run"
	"distsim/sim/simtest/internal/timescale"
)

// Config says how many seeds to run, in what world, and what must hold. The
// zero Config runs 100 seeds on a perfect network without faults.
type Config struct {
	Seeds    int  // how many, from seed 1; 0 means 100
	Parallel bool // run seeds in parallel; the callback must share nothing between them

	Net  sim.NetConfig  // the network when no fault disturbs it
	Disk sim.DiskConfig // the disk when no fault disturbs it

	// Adapt derives the durations that are zero from the protocol's own timers: Net.Latency,
	// Disk.Sync, Chaos, Quiet, and Most, Delay, Window and Slow of Faults. Two runs without
	// faults measure them first, so the callback is called twice more. Plans store the result
	// as the parameters latency, timeout and fault_phase. [Standard] sets it.
	Adapt bool

	// Faults is what may go wrong: each seed draws its own faults within it. The
	// zero Model means none; a kind that the model leaves no room for, or a world
	// without enough servers for any, is an error. Script lists the faults of every
	// run instead.
	Faults faults.Model
	Script []faults.Entry

	// Chaos is how long faults may strike, in virtual time; they are drawn over
	// all of it, so it should be about as long as the clients are busy. Quiet is
	// how long the healed system has to finish. Zero means 10 seconds each.
	Chaos, Quiet time.Duration

	// Live, if set, asks for progress before the quiet phase: some servers are well,
	// the others have failed for good, and a fresh client must be answered. Probe is
	// that client's life; it records one operation.
	Live *Live

	// Judge decides over the history of the clients' operations; see Linearizable.
	Judge Judge

	// Check looks at the world when all is over. An error violates the property
	// "check"; w.Report names others.
	Check func(w *sim.World) error

	// Marks are the situations that the code under test has a name for (env.Reached). The test
	// says which of them no run has come to. MarksIn reads them from the sources.
	Marks []string

	// Demand is what the runs of the test must have exercised, all together; it fails if none
	// has. Fewer runs than Seeds cannot tell, and only say so.
	Demand []Demand

	// Buggify is the probability, in parts per million, that [sim.Env.Buggify] returns true
	// during the fault phase.
	Buggify uint32

	// Sometimes is the old name of Buggify. Setting both is an error.
	//
	// Deprecated: Use Buggify.
	Sometimes uint32

	// FreezeCheck reports messages that are changed after they were sent. It is
	// slow, so without it only a run that fails is checked, in a rerun.
	FreezeCheck bool

	// System is a system that is defined elsewhere, such as a *scenarios.Scenario, with
	// parameters, which Params may set. It brings its own network, faults, phases and
	// judges, so the fields that say so here must be empty. What it declares as violated
	// is no failure. The callback adds to its world, and may be nil.
	System run.Definition
	Params []faults.Param

	// Budget is how many steps of a specification a checker may search before it leaves a run
	// undecided, if more than checker.DefaultBudget; 0: no more.
	Budget checker.Budget

	// Repeat is how many of the first seeds run again, in reverse order: a run that takes another course
	// then is not deterministic, which fails the test. 0 means 3 of 50 seeds or more, and none of fewer;
	// negative: none.
	Repeat int

	// Hang is for how long a run may stand still, in wall time, until it is the violated property hang;
	// 0 means run.DefaultHang, negative for ever.
	Hang time.Duration

	// Records keeps every record of every run, which is slow. Failing seeds are
	// recorded without it, by running them again; a Check that uses Trace needs it.
	Records bool

	measured *measured // shared by the runs of one test; see complete
}

// Demand is required coverage: something that at least one run of a test must reach.
type Demand = run.Demand

// Judge is a checker for the history of a finished run. It returns an error if the history is
// malformed, which is a bug in the clients.
type Judge func(h []history.Op) ([]checker.Result, error)

// Linearizable checks histories against a sequential specification, such as those of package
// checker/spec.
func Linearizable[S, I, O any](spec checker.Spec[S, I, O]) Judge {
	return func(h []history.Op) ([]checker.Result, error) {
		return checker.Linearizable(h, spec, checker.DefaultBudget)
	}
}

// ClientsDone is a Config.Check that fails if a client has not returned by the end of the run. That is
// a liveness bug, or Config.Quiet is too short.
func ClientsDone(w *sim.World) error {
	if w.ClientsDone() {
		return nil
	}
	return fmt.Errorf("a client is still waiting at %v, after the recovery phase", w.Now())
}

const (
	defaultSeeds  = 100
	defaultRepeat = 3
	repeatedFrom  = 50 // seeds: shorter tests repeat none unless they say so
	defaultPhase  = 10 * time.Second
)

// complete fills in the defaults.
func (c Config) complete() Config {
	if c.Seeds == 0 {
		c.Seeds = defaultSeeds
	}
	if c.Repeat == 0 && c.Seeds >= repeatedFrom {
		c.Repeat = defaultRepeat
	}
	if c.Adapt {
		c.measured = cmp.Or(c.measured, &measured{})
		return c
	}
	if c.Chaos == 0 {
		c.Chaos = defaultPhase
	}
	if c.Quiet == 0 {
		c.Quiet = defaultPhase
	}
	return c
}

// check says what is wrong with the configuration.
func (c Config) check() error {
	for _, d := range c.Demand {
		if err := d.Check(); err != nil {
			return fmt.Errorf("Config.Demand: %w", err)
		}
	}
	if c.System != nil {
		return c.checkDefined()
	}
	switch {
	case len(c.Params) > 0:
		return errors.New("Config.Params needs Config.System")
	case c.Buggify != 0 && c.Sometimes != 0:
		return errors.New("Config.Buggify and its old name Config.Sometimes are both set: remove Sometimes")
	case c.Seeds < 0:
		return fmt.Errorf("Config.Seeds is %d; it must be positive", c.Seeds)
	case c.Live != nil && (c.Live.Servers < 1 || c.Live.Bound <= 0 || c.Live.Probe == nil):
		return fmt.Errorf("Config.Live needs servers, a bound and a probe; it has %d, %v and %t", c.Live.Servers, c.Live.Bound, c.Live.Probe != nil)
	case c.Chaos < 0 || c.Quiet < 0:
		return fmt.Errorf("Config.Chaos is %v and Config.Quiet %v: durations must not be negative", c.Chaos, c.Quiet)
	}
	if c.Adapt {
		c = c.scaled(timescale.Default)
	}
	return inFaults(c.Faults.CheckKinds())
}

// checkDefined says what a Config says twice, of itself and by its System.
func (c Config) checkDefined() error {
	own := map[string]bool{"Net": c.Net != (sim.NetConfig{}), "Disk": c.Disk != (sim.DiskConfig{}), "Faults": len(c.Faults.Kinds) > 0,
		"Script": c.Script != nil, "Live": c.Live != nil, "Judge": c.Judge != nil, "Check": c.Check != nil,
		"Buggify": c.Buggify != 0, "Sometimes": c.Sometimes != 0, "Marks": c.Marks != nil, "Adapt": c.Adapt}
	for _, name := range slices.Sorted(maps.Keys(own)) {
		if own[name] {
			return fmt.Errorf("Config.%s and Config.System are both set, but the system brings its own: leave one out", name)
		}
	}
	_, _, err := c.System.System(c.Params)
	return err
}

// vocabulary is what plans can list for the clients of the Config's System.
func (c Config) vocabulary() ops.Vocabulary {
	if c.System == nil {
		return nil
	}
	system, _, err := c.System.System(c.Params)
	if err != nil {
		return nil
	}
	return system.Operations
}

// demands are those of the Config, to be judged once so many runs are over as it has seeds.
func (c Config) demands() []run.Demand {
	all := slices.Clone(c.Demand)
	for i := range all {
		all[i].Runs = cmp.Or(all[i].Runs, c.Seeds)
	}
	return all
}

// inFaults says that an error is about Config.Faults.
func inFaults(err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("Config.Faults: %w", err)
}
