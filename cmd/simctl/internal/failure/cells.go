package failure

import (
	"slices"

	"distsim/internal/hunt/engine"
	"distsim/internal/plan/matrix"
	"distsim/internal/plan/planfile"
	"distsim/internal/text/escape"
)

// saveCells writes the plans of the further failures in the batches of a fault matrix, and names its plan in each cell that has failed.
func (f *Finds) saveCells(rep *engine.HuntReport) error {
	m := rep.Coverage.Matrix
	if m == nil {
		return nil
	}
	for i := range rep.Failures {
		x := &rep.Failures[i]
		lacksFurther := x.Further == nil && slices.ContainsFunc(x.Also, func(s engine.Symptom) bool { return s.OtherPlan })
		if lacksFurther && !f.Hunt.OtherBuild { // it is from before the hunt was resumed, or from another machine
			if err := f.Hunt.Again(x); err != nil {
				return err
			}
		}
		if err := f.saveFurther(x); err != nil {
			return err
		}
		namePlan(m, x)
		for k := range x.Further {
			namePlan(m, &x.Further[k])
		}
	}
	return nil
}

// saveFurther writes the plans of the further failures of a seed.
func (f *Finds) saveFurther(x *engine.Failure) error {
	x.Further = slices.Clone(x.Further) // the hunt may be reading its own
	for i := range x.Further {
		further := &x.Further[i]
		text, err := planfile.Encode(further.Plan)
		if err != nil {
			return err
		}
		file, err := f.storeExtra(x.Seed, "cause", further.NarrowCause, text)
		if err != nil {
			return err
		}
		further.Artifact = file
	}
	return nil
}

// announce saves the further plans of a failure that has just been found, and tells of each cause once.
func (f *Finds) announce(x engine.Failure) {
	_ = f.saveFurther(&x) // Finish tries again, and reports the error
	for _, failure := range append([]engine.Failure{x}, x.Further...) {
		name := failure.Names().Narrow
		if failure.Artifact != "" && !slices.Contains(f.noted, name) && f.Hunt.Simctl.Known.Find(failure.Names()) == nil {
			f.noted = append(f.noted, name)
			f.Subject.Env.Notef("seed %d fails (%s); its plan is %s", x.Seed, escape.Line(name), escape.Line(failure.Artifact))
		}
	}
}

// shows reports whether the plan of a failure has the cause of a cell.
func shows(x *engine.Failure, e *matrix.Entry) bool {
	inPlan := func(also engine.Symptom) bool { return e.Cause == also.NarrowCause && !also.OtherPlan }
	return e.Cause != "" && (e.Cause == x.NarrowCause || slices.ContainsFunc(x.Also, inPlan))
}

// namePlan enters the plan of a failure into the cells of its seed that have failed with a cause of that plan.
func namePlan(m *matrix.Report, x *engine.Failure) {
	for i := range m.Cells {
		if e := &m.Cells[i]; shows(x, e) && e.Seed == x.Seed && e.Result == matrix.Failed {
			e.Plan = x.Artifact
		}
	}
}

// linkCells enters the HTML report of a failure into all cells with a cause of its plan. The matrix may be nil.
func linkCells(m *matrix.Report, x *engine.Failure, page string) {
	for i := 0; m != nil && i < len(m.Cells); i++ {
		if e := &m.Cells[i]; shows(x, e) && e.Page == "" {
			e.Page = page
		}
	}
}

// knownNames has the accepted causes, with the narrow names that they have covered.
func knownNames(rep *engine.HuntReport) map[string]bool {
	names := map[string]bool{}
	for _, k := range rep.Known {
		names[k.Name] = true
		for _, narrow := range k.NarrowNames {
			names[narrow] = true
		}
	}
	return names
}

// FurtherCauses has a failure for each cause that only the later cells of batches have shown.
func FurtherCauses(rep *engine.HuntReport) (all []*engine.Failure) {
	seen := knownNames(rep)
	for _, c := range rep.Causes {
		seen[c.NarrowName] = true
	}
	for _, x := range rep.Failures {
		for i, further := range x.Further {
			if !seen[further.NarrowCause] && len(rep.Causes)+len(all) < maxCauses {
				seen[further.NarrowCause] = true
				all = append(all, &x.Further[i])
			}
		}
	}
	return all
}
