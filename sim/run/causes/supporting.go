package causes

import (
	"slices"

	"distsim/sim"
)

// mostSupporting keeps a short explanation short.
const mostSupporting = 3

// withSupporting gives spare rows, up to n in all, to steps that are too light for a row of their own but lead to
// the violation. Each is of a shape that is not told yet. Restarts come first, then the heaviest.
func (e *explainer) withSupporting(chosen []fact, n int) []fact {
	n = min(n, len(chosen)+mostSupporting)
	var restarts, steps []fact
	for _, f := range e.facts {
		switch r := e.trace.At(f.Record); {
		case f.source != aStep || f.weight >= worthARow || e.isSetup(&f):
		case r.Kind == sim.KindBoot:
			if e.endsFault(r, Needed) && f.viewed && e.told(&f).Note != "" {
				restarts = append(restarts, f)
			}
		case e.supports(&f, r):
			steps = append(steps, f)
		}
	}
	chosen = append(chosen, restarts[:min(len(restarts), n-len(chosen))]...)
	for _, f := range steps {
		if len(chosen) < n && !slices.ContainsFunc(chosen, func(g fact) bool { return g.shape == f.shape }) {
			chosen = append(chosen, f)
		}
	}
	return chosen
}

// supports reports whether a step leads to the violation and has an effect to show.
func (e *explainer) supports(f *fact, r *sim.Record) bool {
	switch {
	case !f.inPast || f.Without == Irrelevant:
		return false
	case r.Node.IsClient(): // the slice does not follow a client's state, and its operations stand for its messages
		return f.changes
	case r.Peer.IsClient() && !f.changes && !e.sendsToServer(r): // "via n1" says as much
		return false
	}
	return e.slice.Contains(f.Record) && (f.changes || f.sends && f.Without != Untried)
}

// sendsToServer reports whether a step sends a message to another server.
func (e *explainer) sendsToServer(step *sim.Record) bool {
	return slices.ContainsFunc(e.trace.Records()[step.Seq:], func(r sim.Record) bool {
		return r.Cause == step.Seq && r.Kind == sim.KindSend && r.Peer.IsServer() && r.Peer != r.Node
	})
}
