package engine

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"distsim/checker/story"
	"distsim/internal/cause"
	"distsim/sim/run"
)

// Cause is what failing runs of a hunt have in common: the property, and how its violation
// reads without names, numbers and values.
type Cause struct {
	Property string   `json:"property"`
	Like     string   `json:"like"`  // the detail of the first run, with … for what differs
	Seeds    []uint64 `json:"seeds"` // of the runs, in order

	Name     string `json:"name"`     // as a file of known causes has it
	Smallest uint64 `json:"smallest"` // the seed with the fewest faults, and then operations
}

// Symptom is one way in which a run has failed.
type Symptom struct {
	Cause    string `json:"cause"` // its name
	Property string `json:"property"`
	Detail   string `json:"detail"`
}

// KnownCause counts the runs of a hunt that have one of Hunt.Known.
type KnownCause struct {
	Name  string   `json:"name"`
	Count uint64   `json:"count"`
	Seeds []uint64 `json:"seeds"` // the first ten

	// simctl adds these from the file of known causes.
	Reason string `json:"reason,omitempty"`
	Gone   bool   `json:"gone,omitempty"` // its plan passes now, and no seed has it
}

// causesOf groups failures by their first causes, in the order of their first seeds.
func causesOf(failures []Failure) []Cause {
	var all []Cause
	var smallest []*Failure
	at := map[string]int{}
	for i := range failures {
		x := &failures[i]
		name := x.symptoms()[0].Cause
		k, ok := at[name]
		if !ok {
			k = len(all)
			at[name] = k
			all = append(all, Cause{Property: x.Property, Like: cause.Likeness(x.Detail), Name: name})
			smallest = append(smallest, x)
		}
		if cmp.Or(x.Faults-smallest[k].Faults, x.Operations-smallest[k].Operations) < 0 {
			smallest[k] = x
		}
		all[k].Seeds, all[k].Smallest = append(all[k].Seeds, x.Seed), smallest[k].Seed
	}
	return all
}

// symptoms are all those of a failure. The store of an earlier build has no names of causes.
func (x *Failure) symptoms() []Symptom {
	first := Symptom{x.Cause, x.Property, x.Detail}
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
		x := Symptom{c.Name, c.Finding.Property, c.Finding.Detail}
		reported := slices.ContainsFunc(r.Report.Properties, func(p PropertyReport) bool { return p.Name == x.Property }) // see Hunt.BlackBox
		switch {
		case x.Property == p.Name && c.Finding.Verdict.Broken() && (x.Detail == p.Detail || len(all) == 0 || all[0].Property != p.Name):
			all = slices.Insert(all, 0, x)
		case reported:
			all = append(all, x)
		}
	}
	if diverged != "" {
		all = append(all, Symptom{run.DeterministicProperty, run.DeterministicProperty, "a second run of the same plan diverged: " + diverged})
	}
	return all, nil
}

// storiesOf returns the stories that the names of a run's causes need, or else how its rerun diverged.
func (s *Scenario) storiesOf(r *run.Result) (stories []*story.Story, diverged string, err error) {
	if !cause.NeedsStories(r) {
		return nil, "", nil
	}
	again, d, err := run.Repeat(r, func(o run.Options) (*run.Result, error) { return s.Subject().Run(r.Plan, o) })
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
	if len(all) > 0 {
		x.Cause, x.Also = all[0].Cause, all[1:]
	}
	return &x, nil
}

// unknown returns the symptoms of a failure whose causes are not known.
func unknown(x *Failure, known []string) []Symptom {
	return slices.DeleteFunc(x.symptoms(), func(s Symptom) bool { return slices.Contains(known, s.Cause) })
}

func (s Symptom) violated() bool { return s.Cause != s.Property+": "+cause.Inconclusive }

// isNew reports whether a run has an unexpected violation whose cause is not known.
func (h *Hunt) isNew(o outcome) bool {
	return o.failure != nil && slices.ContainsFunc(unknown(o.failure, h.Known), Symptom.violated)
}

// admit counts the known causes of the next failing run, and lists it if it has a new one.
func (r *HuntReport) admit(x Failure) {
	left := x.symptoms()
	for i := range r.Known {
		k := &r.Known[i]
		at := slices.IndexFunc(left, func(s Symptom) bool { return s.Cause == k.Name })
		if at < 0 {
			continue
		}
		left = slices.Delete(left, at, at+1)
		k.Count++
		if len(k.Seeds) < seenFirst {
			k.Seeds = append(k.Seeds, x.Seed)
		}
	}
	switch i := slices.IndexFunc(left, Symptom.violated); {
	case i >= 0:
		x.Cause, x.Property, x.Detail = left[i].Cause, left[i].Property, left[i].Detail
		x.Also = slices.Delete(left, i, i+1)
		r.Failures = append(r.Failures, x)
	case len(left) > 0:
		r.Undecided++
		r.Doubtful, r.Reason = first(r.Doubtful, x.Seed), cmp.Or(r.Reason, left[0].Property+": "+left[0].Detail)
	}
}

// knownCauses checks Hunt.Known, and returns its empty counts.
func (h *Hunt) knownCauses() (all []KnownCause, err error) {
	if len(h.Known) > 0 && h.Crew != nil && !h.Keep {
		return nil, errors.New("workers stop at a known failure too, unless the hunt was started with --keep-going")
	}
	for _, name := range h.Known {
		if why := cause.Unknowable(name); why != "" {
			return nil, fmt.Errorf("%q cannot be known: %s", name, why)
		}
		all = append(all, KnownCause{Name: name, Seeds: []uint64{}})
	}
	return all, nil
}

// sameCauses reports whether two reports count the same known causes.
func sameCauses(a, b []KnownCause) bool {
	return slices.EqualFunc(a, b, func(x, y KnownCause) bool { return x.Name == y.Name })
}
