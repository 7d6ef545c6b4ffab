package weaken

import (
	"cmp"
	"slices"

	"distsim/faults"
	"distsim/internal/run"
)

// Report is what the runs showed, as `simctl weaken --json` prints it.
type Report struct {
	Scenario    string `json:"scenario,omitempty"`
	From        uint64 `json:"from"`
	To          uint64 `json:"to"`
	Seeds       string `json:"seeds,omitempty"` // the list, if it has gaps
	Ran         uint64 `json:"ran"`             // seeds, each with all weakenings
	Control     Row    `json:"control"`         // nothing was taken away
	Weakenings  []Row  `json:"weakenings"`
	Interrupted bool   `json:"interrupted,omitempty"`
}

// Row is what runs without one guarantee showed.
type Row struct {
	Name      string     `json:"name"`
	Shows     string     `json:"shows"`
	Runs      uint64     `json:"runs"`       // in which there was something to take away
	Noticed   uint64     `json:"noticed"`    // of those
	First     *uint64    `json:"first_seed"` // null: none
	By        []Property `json:"by"`         // what failed first, the most frequent first
	Undecided uint64     `json:"undecided"`  // runs that a checker could not judge
	Tolerated bool       `json:"tolerated"`  // declared: the system holds without it

	allow, idle string       // as in the Weakening
	Plan        *faults.Plan `json:"-"` // of the first run that noticed; nil: no plan has all that was changed
}

// Property is a property that failed, and in how many runs it was the first.
type Property struct {
	Name string `json:"name"`
	Runs uint64 `json:"runs"`
}

// AsWanted reports whether somebody noticed, or nobody if the guarantee is tolerated.
func (r *Row) AsWanted() bool { return r.Runs == 0 || (r.Noticed == 0) == r.Tolerated }

// Unnoticed lists the weakenings that some run should have noticed and none did.
func (r *Report) Unnoticed() []Row {
	return slices.DeleteFunc(slices.Clone(r.Weakenings), func(x Row) bool { return x.AsWanted() || x.Tolerated })
}

// Needed lists those that were noticed although the system is said to do without the guarantee.
func (r *Report) Needed() []Row {
	return slices.DeleteFunc(slices.Clone(r.Weakenings), func(x Row) bool { return x.AsWanted() || !x.Tolerated })
}

// Exit is the exit code of the command.
func (r *Report) Exit() int {
	switch {
	case r.Interrupted:
		return 130
	case r.Control.Noticed > 0 || len(r.Unnoticed())+len(r.Needed()) > 0:
		return 1
	default:
		return 0
	}
}

// enter adds a run.
func (r *Row) enter(seed uint64, o *outcome) {
	r.Runs++
	if o.undecided {
		r.Undecided++
	}
	if o.by == "" {
		return
	}
	r.Noticed++
	if r.First == nil {
		r.First, r.Plan = &seed, o.plan
	}
	at := slices.IndexFunc(r.By, func(p Property) bool { return p.Name == o.by })
	if at < 0 {
		at, r.By = len(r.By), append(r.By, Property{Name: o.by})
	}
	r.By[at].Runs++
	slices.SortStableFunc(r.By, func(a, b Property) int { return cmp.Compare(b.Runs, a.Runs) })
}

// outcome is what is kept of one run.
type outcome struct {
	by        string // the first property that failed and must hold; "": none
	undecided bool
	plan      *faults.Plan
	without   *Weakening // nil: it is the control
}

// outcomeOf judges a run by what is declared about the system as it is.
func outcomeOf(r *run.Result, declared []run.Declared) *outcome {
	o := &outcome{}
	for i := range r.Findings {
		f := &r.Findings[i]
		switch {
		case run.Promised(declared, f.Property) != run.Holds:
		case !f.Verdict.Broken():
			o.undecided = true
		case o.by == "":
			o.by = f.Property
		}
	}
	o.undecided = o.undecided && o.by == ""
	return o
}
