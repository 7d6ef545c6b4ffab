package simtest

import (
	"time"

	"distsim/internal/advice"
	"distsim/internal/doubt"
	"distsim/sim"
)

// resolved is a Config with its defaults filled in, and with what its test adds at run time.
type resolved struct {
	Config

	patience *patience // nil unless the runs are for the page of simctl serve

	guessesQuiet     bool // Quiet was zero
	hasDefaultBudget bool // see Config.StopEarly

	setsMost bool // the user, and not Adapt, has limited the length of faults

	accepted doubt.Accepted // Accept, with the names of AllowNoSuccess and AllowWaiting
	unused   doubt.List     // the settings that cannot take effect

	audience advice.Audience // of messages
	input    *input          // nil: its world has none
	measured *measured       // shared by the runs of one test; nil without Adapt

	noFaults    bool // SIM_NO_FAULTS or --no-faults is set
	listsFaults bool // its runs only measure the space of listed plans
	summarized  bool // its runs are those of a test, which has a summary
	varies      bool // it is one value of Vary

	// Of a state machine.
	drain    time.Duration // in place of Quiet, for the clients alone
	minChaos time.Duration

	// Of the plans that rapid generates.
	start     sim.Time
	semantics int
}

const (
	defaultSeeds = 100
	defaultPhase = 10 * time.Second
)

// complete resolves the Config for one test.
func (c Config) complete() resolved {
	r := resolved{Config: c, guessesQuiet: c.Quiet == 0, setsMost: c.Faults.Most > 0, accepted: c.acceptedDoubts(), unused: c.ignored()}
	r.AllowNoSuccess, r.AllowWaiting = r.accepted.Has(doubt.NoSuccess), r.accepted.Has(doubt.UnfinishedClients)
	r.hasDefaultBudget = c.StopEarly && c.Seeds == 0
	if r.Seeds == 0 && (c.StopEarly || c.varySeeds) {
		r.Seeds = standardSeeds
	} else if r.Seeds == 0 {
		r.Seeds = defaultSeeds
	}
	if r.Adapt {
		r.measured = &measured{}
		return r
	}
	if r.Chaos == 0 {
		r.Chaos = defaultPhase
	}
	if r.Quiet == 0 {
		r.Quiet = defaultPhase
	}
	return r
}

func (c Config) acceptedDoubts() (all doubt.Accepted) {
	if c.AllowNoSuccess {
		all = doubt.OfAllowNoSuccess()
	}
	if c.AllowWaiting {
		all = all.With(string(doubt.UnfinishedClients))
	}
	return all.With(c.Accept...)
}
