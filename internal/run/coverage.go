package run

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"distsim/faults"
	"distsim/internal/advice"
	"distsim/internal/check/outage"
	"distsim/internal/check/witness"
	"distsim/internal/doubt"
	"distsim/internal/evidence"
	"distsim/internal/guests"
	"distsim/internal/plan/matrix"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// Coverage is what a run has exercised or, added up, what many have: one in which nothing
// went wrong shows little about what happens when something does.
type Coverage struct {
	Runs       int            `json:"runs"`
	Faults     []faults.Tally `json:"faults"`     // of each kind that was listed or may be drawn
	Operations int            `json:"operations"` // of clients
	Overlapped int            `json:"overlapped"` // those under way while another client asked about the same key
	Marks      []Mark         `json:"marks"`      // those of System.Marks, then others by name
	Demands    []Demanded     `json:"demands,omitempty"`

	Outcomes     *Outcomes `json:"outcomes,omitempty"`      // of the operations; nil: some were stored by a version that did not count them
	NeedsSuccess bool      `json:"needs_success,omitempty"` // some operation must succeed; see Vacuous

	NeedsOperations bool `json:"needs_operations,omitempty"` // a test has a checker of its history, or is about its outages
	Guests          bool `json:"guests,omitempty"`           // some run has had any

	// NeverServedAgain counts the runs of handlers that pass, but end with an outage: after a generated fault no operation
	// has succeeded, not even one that met no fault.
	NeverServedAgain int `json:"never_served_again,omitempty"`

	// Service has the latencies and the longest outage of a test. Its JSON is stable, but its type is not part of the API.
	Service *outage.Service `json:"service,omitempty"`

	// Doubts are those that single runs have raised, and Accepted the names that the test accepts. Their JSON is stable,
	// but their types are not part of the API.
	Doubts   doubt.List     `json:"doubts,omitempty"`
	Accepted doubt.Accepted `json:"accepted,omitempty"`

	// Unnamed are the doubts in the stored results of releases up to 0.10.0, with the number of runs.
	Unnamed []Counted `json:"warnings,omitempty"`

	// Only runs with guests have these.
	Errors   []Counted  `json:"errors,omitempty"`   // of the operations of guest.Do
	Unserved []Unserved `json:"unserved,omitempty"` // by client
	Caveats  []Counted  `json:"caveats,omitempty"`  // how the runs differ from those under Docker, with the number of runs
	Starved  int        `json:"starved,omitempty"`  // runs in which operations began during the fault phase, and none succeeded before its end

	Unchecked []Counted `json:"unchecked,omitempty"` // what invariants could not see of guests, with the number of runs

	// Lacking names the checks that the semantics of a single run's plan lack. Sums of runs do not have it.
	Lacking string `json:"lacking_checks,omitempty"`

	Recipes []Counted `json:"recipes,omitempty"` // the rows of the schedule that the seeds have taken, with the number of runs

	Episodes  int      `json:"episodes,omitempty"`   // in which the probe or the clients have run again
	ProbeRuns int      `json:"probe_runs,omitempty"` // the operations that are whole runs of the probe
	Damage    []Damage `json:"tolerated,omitempty"`  // each is a doubt; stored results have this key

	Matrix  *matrix.Report `json:"matrix,omitempty"`        // of a test with only a probe; its JSON is stable, but its type is not part of the API
	Partial []uint64       `json:"partial_seeds,omitempty"` // that a limit of time has ended between two episodes

	// Of the runs in which a server that is a guest has restarted, those in which an operation succeeded afterwards.
	Restarted int `json:"restarted,omitempty"`
	Recovered int `json:"recovered,omitempty"`

	SharedBoots int      `json:"shared_boots,omitempty"` // the runs whose first boot is that of a boot seed
	BootSeeds   []uint64 `json:"boot_seeds,omitempty"`   // of those runs, each once

	Started *Started `json:"started,omitempty"` // nil: no run has had a setup phase
	Settled *Settled `json:"settled,omitempty"` // nil: no run has come to wait for late effects
	Watched *Settled `json:"watched,omitempty"` // likewise for the restarted servers of runs without an audit
	Late    *Late    `json:"late,omitempty"`    // nil: no work has ended after the recovery phase

	// Witnesses is what the runs that a hunt has examined could have found; nil: it has examined none. Its JSON is
	// stable, but its type is not part of the API.
	Witnesses *witness.Record `json:"witnesses,omitempty"`

	Audience advice.Audience   `json:"-"` // of the advice in its lines; it is not part of the API
	Attempts evidence.Attempts `json:"-"` // not part of the API

	Explained bool `json:"-"` // a run has a violation, which may be why nothing has succeeded
	Abandoned bool `json:"-"` // a run has ended at a limit of the simulation, so it is inconclusive even if nothing has succeeded
}

// Mark is a situation that the code under test has a name for: env.Reached.
type Mark struct {
	Name  string `json:"name"`
	Times int    `json:"times"` // 0: it never came to that
}

// coverage sums up the finished run.
func (t *attempt) coverage(h []history.Op) *Coverage {
	n := history.Count(h)
	c := &Coverage{Runs: 1, Operations: len(h), Outcomes: &Outcomes{n.OK, n.Failed, n.Unknown}, Audience: t.settings.Audience}
	c.NeedsSuccess = !t.accepts(doubt.NoSuccess) && (t.setup.Judge != nil || len(h) > 0)
	c.NeedsOperations, c.Guests = t.system.Own && t.setup.Judge != nil || t.system.Service.isDemanded(), len(t.world.Internals().Guests()) > 0
	c.ofGuests(t.world, h, t.result.Auditor, t.result.SetupClient)
	c.Episodes = len(t.checks.Episodes)
	if name := t.facts().RecipeName; name != "" {
		c.Recipes = []Counted{{name, 1}}
	}
	t.coverStart(c, h)
	c.ofRestarts(t.world, t.plan.Start)
	c.Settled, c.Late = t.audit.settled, t.overtime.late
	c.Watched, c.Explained = t.restarts, t.broken || len(t.world.Violations()) > 0
	c.Abandoned = endedAtSharedVolume(t.world)
	drawn := faults.Model{}
	if t.drawn {
		drawn = t.system.Model
	}
	c.Faults = t.installed.Tally(drawn, func(at sim.Time) bool { return clientWaits(h, time.Duration(at)) })
	c.ProbeRuns = probeRuns(h)
	if c.Guests && sum(c.Faults, anyKind).Struck > 0 && c.ProbeRuns < len(h) && starved(h, t.result.Phases) {
		c.Starved = 1
	}
	disturbedHandlers := t.drawn && !c.Guests && sum(c.Faults, anyKind).Struck > 0
	if disturbedHandlers && t.complete && c.NeedsSuccess && !c.Explained && t.neverServedAgain() {
		c.NeverServedAgain = 1
	}
	if t.outages != nil && len(h) > 0 {
		c.Service = outage.ServiceOf(h, t.outages.Longest, t.plan.Seed)
		if t.system.Service.isDemanded() && t.complete {
			c.Service.Served, c.Service.Unfinished, c.Service.UnfinishedSeed = t.outages.Served, t.outages.Unfinished, t.plan.Seed
			c.Service.Failover, c.Service.NoFailover = t.outages.Failover, t.outages.NoFailover
		}
	}
	c.Overlapped = overlapped(h)
	c.marks(t.world, t.system.Marks)
	if t.system.Quiet == 0 { // a run that only measures the system ends before the last assertions
		c.Marks = slices.DeleteFunc(c.Marks, func(m Mark) bool { return m.Name == guests.UsesSDK })
	}
	c.Marks = append(c.Marks, t.result.probes...)
	c.demands(t.system.Demand)
	return c
}

// clientWaits reports whether a client was waiting for an answer at an instant.
func clientWaits(h []history.Op, at time.Duration) bool {
	later, _ := slices.BinarySearchFunc(h, at, func(op history.Op, at time.Duration) int {
		if op.InvokedAt <= at {
			return -1
		}
		return 1
	})
	for i := later - 1; i >= 0; i-- {
		if h[i].ReturnedAt >= at || h[i].ReturnedAt == 0 {
			return true
		}
	}
	return false
}

// overlapped counts the operations that were under way while another about the same key was.
func overlapped(h []history.Op) int {
	met := 0
	var open []pending // at most one for each client
	for i := range h {
		op := &h[i]
		sharing, parts := op.Input.(ops.Sharing)
		open = slices.DeleteFunc(open, func(p pending) bool { return p.op.before(op) })
		keyed, isKeyed := op.Input.(ops.Op)
		now := pending{op: (*call)(op), key: keyed.Key}
		for k := range open {
			if p := &open[k]; !parts || (!isKeyed || p.key == now.key) && sharing.Shares(p.op.Input) {
				met += p.meets() + now.meets()
			}
		}
		open = append(open, now)
	}
	return met
}

// call is an operation with a beginning and an end.
type call history.Op

// before reports whether the call was over when another operation began.
func (c *call) before(next *history.Op) bool {
	if c.Returned != 0 {
		return c.Returned < next.Invoked
	}
	wentOn := c.ReturnedAt == next.InvokedAt && c.ID.Client == next.ID.Client // after it had given up
	return c.ReturnedAt != 0 && (c.ReturnedAt < next.InvokedAt || wentOn)
}

// pending is a call that is not over yet.
type pending struct {
	op  *call
	key string // of an ops.Op: with many clients, comparing it first saves most calls of Shares
	met bool   // another on the same key
}

// meets counts the call if it is the first time.
func (p *pending) meets() int {
	if p.met {
		return 0
	}
	p.met = true
	return 1
}

// marks counts those that the system lists, in whatever part, and the others.
func (c *Coverage) marks(w *sim.World, listed []string) {
	for _, name := range listed {
		c.Marks = append(c.Marks, Mark{Name: name})
	}
	reached := w.Reached()
	names := make([]string, 0, len(reached))
	for name := range reached {
		names = append(names, name)
	}
	slices.Sort(names)
	for _, name := range names {
		times := reached[name]
		if announced, ok := strings.CutPrefix(name, guests.NotYet); ok {
			if name, times = announced, 0; reached[name] > 0 {
				continue
			}
		}
		i := slices.IndexFunc(c.Marks[:len(listed)], func(m Mark) bool { return w.Means(m.Name, name) })
		if i < 0 {
			i = len(c.Marks)
			c.Marks = append(c.Marks, Mark{Name: name})
		}
		c.Marks[i].Times += times
	}
}

// Add adds what other runs have exercised.
func (c *Coverage) Add(other *Coverage) {
	if other == nil {
		return
	}
	c.Outcomes, c.NeedsSuccess = sumOutcomes(c, other), c.NeedsSuccess || other.NeedsSuccess
	c.NeedsOperations, c.Guests = c.NeedsOperations || other.NeedsOperations, c.Guests || other.Guests
	c.Audience = cmp.Or(c.Audience, other.Audience)
	c.Runs += other.Runs
	c.Attempts.Add(other.Attempts...)
	c.SharedBoots += other.SharedBoots
	for _, seed := range other.BootSeeds {
		if i, known := slices.BinarySearch(c.BootSeeds, seed); !known {
			c.BootSeeds = slices.Insert(slices.Clip(c.BootSeeds), i, seed)
		}
	}
	c.Operations += other.Operations
	c.Overlapped += other.Overlapped
	c.Service = c.Service.Add(other.Service)
	c.NeverServedAgain += other.NeverServedAgain
	c.Starved += other.Starved
	c.Episodes += other.Episodes
	c.Matrix = c.Matrix.Plus(other.Matrix)
	c.Witnesses = c.Witnesses.Plus(other.Witnesses)
	c.Partial = append(slices.Clip(c.Partial), other.Partial...)
	c.ProbeRuns += other.ProbeRuns
	c.Restarted += other.Restarted
	c.Recovered += other.Recovered
	c.Started = c.Started.plus(other.Started)
	c.Settled, c.Late = c.Settled.plus(other.Settled), c.Late.plus(other.Late)
	c.Watched = c.Watched.plus(other.Watched)
	c.Explained = c.Explained || other.Explained
	c.Abandoned = c.Abandoned || other.Abandoned
	count(&c.Errors, other.Errors...)
	count(&c.Recipes, other.Recipes...)
	c.unserved(other.Unserved...)
	c.Doubts.Add(other.Doubts...)
	c.Accepted = c.Accepted.With(other.Accepted...)
	countTexts(&c.Unnamed, other.Unnamed...)
	c.addDamage(other.Damage...)
	countTexts(&c.Unchecked, other.Unchecked...)
	countTexts(&c.Caveats, other.Caveats...)
	c.addFaults(other.Faults)
	for i := range other.Marks {
		x := &other.Marks[i]
		entry(&c.Marks, i, func(m *Mark) bool { return m.Name == x.Name }, Mark{Name: x.Name}).Times += x.Times
	}
	for i := range other.Demands {
		x := &other.Demands[i]
		d := entry(&c.Demands, i, func(d *Demanded) bool { return d.What == x.What }, Demanded{What: x.What})
		d.Enough, d.Runs, d.Met = max(d.Enough, x.Enough), d.Runs+x.Runs, d.Met+x.Met
	}
}

func (c *Coverage) addFaults(all []faults.Tally) {
	for i, x := range all {
		entry(&c.Faults, i, func(t *faults.Tally) bool { return t.Kind == x.Kind }, faults.Tally{Kind: x.Kind}).Add(x)
	}
}

// addWithinSeed adds the faults, the doubts and the damage of another run of the same seed.
func (c *Coverage) addWithinSeed(other *Coverage) {
	c.addFaults(other.Faults)
	c.Episodes += other.Episodes
	for _, d := range other.Doubts {
		if _, known := c.Doubts.Find(d); !known && d.Name.Kind().Basis != doubt.Absence {
			c.Doubts.Add(d)
		}
	}
	for _, x := range other.Damage {
		if !slices.ContainsFunc(c.Damage, func(known Damage) bool { return known.Cause == x.Cause }) {
			c.addDamage(x)
		}
	}
}

// entry finds an entry, most likely at i, or appends it.
func entry[T any](list *[]T, i int, is func(*T) bool, missing T) *T {
	if i < len(*list) && is(&(*list)[i]) {
		return &(*list)[i]
	}
	for k := range *list {
		if is(&(*list)[k]) {
			return &(*list)[k]
		}
	}
	*list = append(*list, missing)
	return &(*list)[len(*list)-1]
}
