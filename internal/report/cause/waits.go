package cause

import (
	"slices"

	"distsim/checker"
	"distsim/internal/describe/story"
	"distsim/internal/lazyregexp"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
)

var namesFunction = lazyregexp.New(` (in|runs) [\w-]+\.[\w(]`)

// rootWait is the key of the root of a chain of waits; "" if there is none. A root outside the code, such as
// a request that is no longer sent, gets the first function that is told with it.
//
// After a dead end in the code, a chain goes on with other nodes that look stuck. Clients among those have often just
// finished, and differ from seed to seed, so they do not count.
func rootWait(waits []story.Wait, clients []string) (key string) {
	var root story.Wait
	for _, w := range waits {
		switch {
		case w.Node != root.Node && namesFunction.MatchString(root.Key) && slices.Contains(clients, w.Node):
		case !w.Aside:
			root, key = w, w.Key
		case w.Node == root.Node && !namesFunction.MatchString(key) && namesFunction.MatchString(w.Key):
			key += ", and " + w.Key
		}
	}
	return key
}

// clientNames are those of a run's clients, as stories spell them.
func clientNames(r *run.Result) (names []string) {
	for _, id := range r.Clients {
		names = append(names, id.String())
		if r.Trace != nil && r.Trace.NodeNames[id] != "" {
			names = append(names, r.Trace.NodeNames[id])
		}
	}
	return names
}

// StallsOtherwise reports whether two runs with guests both stall a property, but with other causes or roots of their chains
// of waits. A finding that names its anomaly does not count, since shrinking keeps that. It repeats a run that lacks its records.
func StallsOtherwise(s reduce.Subject, first, second *run.Result, property string) bool {
	stalls := func(f run.Finding) bool {
		return f.Property == property && f.Verdict == checker.Stalled && f.Evidence.Anomaly == ""
	}
	var names []Names
	for _, r := range []*run.Result{first, second} {
		if !r.Evidence().Stacks || !slices.ContainsFunc(r.Findings, stalls) {
			return false
		}
		if r.Trace == nil || uint64(len(r.Trace.Records())) < r.Trace.Len {
			o := run.Options{Records: true}
			if !r.WentOn { // or else the failure needs the extra time
				o.Property = property
			}
			var err error
			if r, err = s.Run(r.Plan, o); err != nil {
				return false
			}
		}
		if i := slices.IndexFunc(r.Findings, stalls); i >= 0 {
			names = append(names, Names{narrowIn(r, &r.Findings[i]), nameIn(r, &r.Findings[i], r.Stories())})
		}
	}
	return len(names) == 2 && names[0] != names[1]
}
