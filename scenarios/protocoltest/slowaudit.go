package protocoltest

import (
	"fmt"
	"time"

	"distsim/internal/plan/settings"
	"distsim/sim"
	"distsim/sim/history"
)

// The runner lets an audit take up to an hour. But all faults have healed by then, so a service must serve the audit
// within the time that its adapter promises to any client.

// watchAudit holds the audit to the bound of the liveness check, for an adapter that has no MaxStall. That is the
// adapter's own, unless the test has raised it or has turned the check off.
func watchAudit(w *sim.World, bound time.Duration) {
	facts := settings.Of(w)
	w.AddInvariant(sim.Observe(func(w *sim.World, id sim.NodeID) {
		if !id.IsClient() || facts.LiveBound == 0 {
			return
		}
		if v := slowAudit(w, max(bound, facts.LiveBound), "Config.Live.Bound"); v != nil {
			v.Property = servesClients
			w.Report(*v)
		}
	}))
}

// slowAudit finds a success of the audit that has come too late, by a limit that the user can raise with a setting.
func slowAudit(w *sim.World, limit time.Duration, setting string) *sim.Violation {
	h := w.PeekHistory()
	for end := len(h); end > 0 && h[end-1].Audit; end-- {
		served, first := &h[end-1], end-1
		if served.Outcome != history.OK {
			continue
		}
		for first > 0 && h[first-1].Audit && h[first-1].Outcome != history.OK {
			first--
		}
		waited := served.ReturnedAt - h[first].InvokedAt
		if waited <= limit {
			continue
		}
		since := max(sim.Time(h[first].InvokedAt), w.HealthySince(w.Servers()...))
		if askedBeyond(h[first:end], since, limit) {
			ending := fmt.Sprintf("it succeeded after %v; raise %s if your service may take that long", waited.Round(time.Millisecond), setting)
			return stallOf(w, sim.Client(served.ID.Client), "the audit was not served", since, limit, ending)
		}
	}
	return nil
}

// askedBeyond reports whether attempts, of which only the last has succeeded, show a stall of more than a limit.
// The limit may have passed in a pause before the last one, which proves nothing.
func askedBeyond(attempts []history.Op, since sim.Time, limit time.Duration) bool {
	isLate := func(at time.Duration) bool { return sim.Time(at)-since > sim.Time(limit) }
	last := len(attempts) - 1
	refusedLate := last > 0 && isLate(attempts[last-1].ReturnedAt)
	return refusedLate || !isLate(attempts[last].InvokedAt) && isLate(attempts[last].ReturnedAt)
}
