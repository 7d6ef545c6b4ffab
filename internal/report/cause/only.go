package cause

import (
	"slices"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/evidence"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
)

// First is the narrower name of a run's first violation of a property; "" if it has none.
func First(r *run.Result, property string) string {
	for i := range r.Findings {
		if f := &r.Findings[i]; f.Property == property && f.Verdict.Broken() {
			return narrowIn(r, f)
		}
	}
	return ""
}

// WithoutGuess is First without the guess about a Porcupine model's answer. That may change with the operations of a run,
// so it would hinder shrinking.
func WithoutGuess(r *run.Result, property string) string {
	for _, f := range r.Findings {
		if f.Property == property && f.Verdict.Broken() {
			return narrowIn(r, withoutGuess(f))
		}
	}
	return ""
}

func withoutGuess(f run.Finding) *run.Finding {
	if f.Evidence.Anomaly == evidence.Unexplainable {
		f.Evidence.Fact = ""
	}
	return &f
}

// hasCause reports whether a name is that of a finding, with or without the guess.
func hasCause(f run.Finding, nodes []string, name string) bool {
	return Narrow(&f, nodes) == name || f.Evidence.Anomaly == evidence.Unexplainable && Narrow(withoutGuess(f), nodes) == name
}

// Lead returns a result in which a cause comes first, and stands for its property. Reports then tell that one.
// It returns r itself if nothing has to change.
func Lead(r *run.Result, name string) *run.Result {
	if len(r.Findings) < 2 {
		return r
	}
	at := slices.IndexFunc(r.Findings, func(f run.Finding) bool { return hasCause(f, nodeNames(r), name) })
	if at < 0 {
		return r
	}
	first := r.Findings[at]
	stands := func(p run.Property) bool { return p.Finding == &r.Findings[at] }
	if at == 0 && slices.ContainsFunc(r.Properties, stands) {
		return r
	}
	out := *r
	out.Findings = slices.Concat([]run.Finding{first}, r.Findings[:at], r.Findings[at+1:])
	out.Properties = slices.Clone(r.Properties)
	for i := range out.Properties {
		if p := &out.Properties[i]; p.Name == first.Property {
			p.Finding = &out.Findings[0]
		}
	}
	return &out
}

// Leading is a subject whose results are those of Lead.
func Leading(s reduce.Subject, name string) reduce.Subject {
	return edited(s, func(r *run.Result) *run.Result { return Lead(r, name) })
}

// Only prepares a search that keeps one cause of a failed run. In a run that lacks the cause, any other violation of the
// property is inconclusive. Otherwise a failure could shrink to another one, which may even be known.
func Only(s reduce.Subject, failed *run.Result, property, name string) (reduce.Subject, *run.Result) {
	only := func(r *run.Result) *run.Result {
		if slices.ContainsFunc(r.Findings, func(f run.Finding) bool { return f.Property == property && hasCause(f, nodeNames(r), name) }) {
			return Lead(r, name)
		}
		out := *r
		out.Findings = slices.Clone(r.Findings)
		for i := range out.Findings {
			if f := &out.Findings[i]; f.Property == property {
				f.Verdict = checker.Unknown
			}
		}
		return &out
	}
	nodes, whole := nodeNames(failed), s.Run
	s.Run = func(plan faults.Plan, o run.Options) (*run.Result, error) {
		if ask := o.Shortcuts.Minimize; ask != nil {
			ask.Keeps = func(f *run.Finding) bool { return hasCause(*f, nodes, name) }
		}
		return whole(plan, o)
	}
	return edited(s, only), only(failed)
}

func edited(s reduce.Subject, edit func(*run.Result) *run.Result) reduce.Subject {
	whole := s.Run
	s.Run = func(plan faults.Plan, o run.Options) (*run.Result, error) {
		r, err := whole(plan, o)
		if err != nil {
			return nil, err
		}
		return edit(r), nil
	}
	return s
}
