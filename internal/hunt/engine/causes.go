package engine

import (
	"errors"
	"fmt"
	"slices"

	"distsim/internal/describe/story"
	"distsim/internal/hunt"
	"distsim/internal/report/cause"
	"distsim/internal/run"
)

// Cause is what failing runs of a hunt have in common: the property, and how its violation
// reads without names, numbers and values.
type Cause struct {
	Property string   `json:"property"`
	Like     string   `json:"like"`  // the detail of the first run, with … for what differs
	Seeds    []uint64 `json:"seeds"` // of the runs, in order

	Name       string `json:"name"`        // of the first run's cause, as earlier versions gave it
	NarrowName string `json:"narrow_name"` // which all the runs share, and which is for a file of known causes
	Smallest   uint64 `json:"smallest"`    // the seed with the fewest faults, and then operations
}

// Symptom is one way in which a run has failed.
type Symptom struct {
	Cause    string `json:"cause"` // its name
	Property string `json:"property"`
	Detail   string `json:"detail"`

	NarrowCause string `json:"narrow_cause,omitempty"` // see Cause.NarrowName

	// OtherPlan is set if another cell of the seed's batch has shown it, so that the seed's plan lacks it.
	OtherPlan bool `json:"other_plan,omitempty"`

	OutOfBudget bool `json:"out_of_budget,omitempty"` // it is a check that a larger budget may decide
}

func (s Symptom) names() cause.Names { return cause.Stored(s.Cause, s.NarrowCause) }

// KnownCause counts the runs of a hunt that have one of Hunt.Known.
type KnownCause struct {
	Name  string   `json:"name"`
	Count uint64   `json:"count"`
	Seeds []uint64 `json:"seeds"` // the first ten

	// simctl adds these from the file of known causes.
	Reason string `json:"reason,omitempty"`
	Gone   bool   `json:"gone,omitempty"` // its plan passes now, and no seed has it

	NarrowNames []string `json:"narrow_names,omitempty"` // of the causes that a broader name has accepted
}

// Groups has the failures by their first causes, in the order of the list.
func (r *HuntReport) Groups() *hunt.Groups {
	var groups hunt.Groups
	for i := range r.Failures {
		x := r.Failures[i].result()
		groups.Of(hunt.NarrowNames(x.Symptoms)...).AddSeed(x.Size)
	}
	return &groups
}

// ListCauses sets Causes, which are the groups as JSON has them.
func (r *HuntReport) ListCauses() {
	r.Causes = nil
	for _, g := range r.Groups().All {
		first := r.Failures[slices.IndexFunc(r.Failures, func(x Failure) bool { return x.Seed == g.Seeds[0] && x.Names().Narrow == g.Name })]
		r.Causes = append(r.Causes, Cause{Property: first.Property, Like: cause.Likeness(first.Detail), Seeds: g.Seeds,
			Name: first.Names().Released, NarrowName: g.Name, Smallest: g.Smallest.Seed})
	}
}

func namesOf(symptoms []Symptom) (names []cause.Names) {
	for _, s := range symptoms {
		names = append(names, s.names())
	}
	return names
}

// Names are those of its first cause. It is for simctl, and not part of the API.
func (x *Failure) Names() cause.Names { return x.symptoms()[0].names() }

// hangsForGood reports whether code hangs that cannot be killed, unlike a guest.
func (x *Failure) hangsForGood() bool {
	return x.Property == run.HangProperty && cause.Unknowable(x.Names().Narrow) != ""
}

// symptoms are all those of a failure. The store of an earlier build has no names of causes.
func (x *Failure) symptoms() []Symptom {
	first := Symptom{Cause: x.Cause, Property: x.Property, Detail: x.Detail, NarrowCause: x.NarrowCause}
	if first.Cause == "" {
		first.Cause = cause.OfText(x.Property, x.Detail)
	}
	return append([]Symptom{first}, x.Also...)
}

// Symptoms names the unexpected violations of a finished run, first the one that Report.Violated returns. A run with
// a stuck guest is repeated for that, with records.
func (s *Scenario) Symptoms(r *Run) ([]Symptom, error) {
	p, ok := r.Report.Violated()
	if !ok || !p.Undeclared() {
		return nil, nil
	}
	stories, diverged, err := s.storiesOf(r.Result)
	if err != nil {
		return nil, err
	}
	var all []Symptom
	for _, c := range cause.Of(r.Result, stories) {
		x := Symptom{Cause: c.Released, Property: c.Finding.Property, Detail: c.Finding.Detail, NarrowCause: c.Narrow, OutOfBudget: c.Finding.Evidence.OutOfBudget}
		reported := slices.ContainsFunc(r.Report.Properties, func(p PropertyReport) bool { return p.Name == x.Property }) // see Hunt.BlackBox
		switch {
		case x.Property == p.Name && c.Finding.Verdict.Broken() && (x.Detail == p.Detail || len(all) == 0 || all[0].Property != p.Name):
			all = slices.Insert(all, 0, x)
		case reported:
			all = append(all, x)
		}
	}
	if diverged != "" {
		all = append(all, Symptom{Cause: run.DeterministicProperty, Property: run.DeterministicProperty, Detail: "a second run of the same plan diverged: " + diverged})
	}
	return all, nil
}

// storiesOf returns the stories that the names of a run's causes need, or else how its rerun diverged.
func (s *Scenario) storiesOf(r *run.Result) (stories []*story.Story, diverged string, err error) {
	if !cause.NeedsStories(r) {
		return nil, "", nil
	}
	if s.test().Traits().Measured && len(r.Trace.Records()) > 0 { // only a seed that is reported is then checked for determinism
		return r.Stories(), "", nil
	}
	again, d, err := run.Repeat(r, func(o run.Options) (*run.Result, error) {
		o.Shortcuts.Uncached = false // this is for every failing seed; those that are reported run once more without the cache
		return s.Subject().Run(r.Plan, o)
	})
	switch {
	case err != nil:
		return nil, "", err
	case !d.Same:
		return nil, d.Message, nil
	}
	return again.Stories(), "", nil
}

// failureOf is a run with an unexpected violation, as a report keeps it.
func (s *Scenario) failureOf(o outcome, r *Run, p PropertyReport) (*Failure, error) {
	all, err := s.Symptoms(r)
	if err != nil {
		return nil, err
	}
	x := o.as(p)
	x.Faults, x.Operations = len(o.plan.Faults), r.Report.History.Ops
	if s.test().Traits().Measured {
		x.Lookahead = r.Result.Lookahead()
	}
	if len(all) > 0 {
		x.Cause, x.NarrowCause, x.Also = all[0].Cause, all[0].NarrowCause, all[1:]
	}
	return &x, nil
}

// result is the failure as a session takes it.
func (x *Failure) result() hunt.Result {
	r := hunt.Result{Size: hunt.Size{Faults: x.Faults, Operations: x.Operations, Seed: x.Seed}, Hangs: x.hangsForGood(), Further: true}
	for _, s := range x.symptoms() {
		r.Symptoms = append(r.Symptoms, hunt.Symptom{Names: s.names(), Property: s.Property, Detail: s.Detail})
	}
	return r
}

// admit adds a failing run to the report, with only those of its symptoms that are not known.
func (r *HuntReport) admit(x Failure, fresh []hunt.Symptom) {
	var left []Symptom
	all := x.symptoms()
	for _, s := range fresh {
		left = append(left, all[slices.IndexFunc(all, func(x Symptom) bool { return x.names() == s.Names && x.Detail == s.Detail })])
	}
	switch {
	case len(left) == 0:
	case !fresh[0].Violated():
		outOfBudget := !slices.ContainsFunc(left, func(s Symptom) bool { return !s.OutOfBudget })
		r.enterUndecided(x.Seed, left[0].Property+": "+left[0].Detail, outOfBudget)
	default:
		seed := x
		x.Cause, x.NarrowCause, x.Also = left[0].Cause, left[0].NarrowCause, left[1:]
		x.Property, x.Detail = left[0].Property, left[0].Detail
		if left[0].OtherPlan {
			x.takePlanOf(seed)
		}
		x.Plan = cause.Put(x.Plan, x.NarrowCause)
		r.Failures = append(r.Failures, x)
	}
}

// setKnown copies the counts of a session.
func (r *HuntReport) setKnown(tallies hunt.Known) {
	r.Known, r.known = nil, tallies
	for _, k := range tallies {
		r.Known = append(r.Known, KnownCause{Name: k.Name, Count: k.Count, Seeds: append([]uint64{}, k.Seeds...),
			Reason: k.Reason, Gone: k.Gone(r.Ran), NarrowNames: k.Narrower})
	}
}

// checkKnown says what is wrong with Hunt.Known.
func (h *Hunt) checkKnown() error {
	if len(h.Known) > 0 && h.Crew != nil && !h.Keep {
		return errors.New("workers stop at a known failure too, unless the hunt was started with --keep-going")
	}
	for _, name := range h.Known {
		if why := cause.Unknowable(name); why != "" {
			return fmt.Errorf("%q cannot be known: %s", name, why)
		}
	}
	return nil
}
