package protocoltest

import (
	"fmt"
	"slices"
	"time"

	"distsim/internal/check/outage"
	"distsim/internal/evidence"
	"distsim/internal/plan/settings"
	"distsim/internal/semantics"
	"distsim/sim"
	"distsim/sim/history"
)

// stallWatch is the invariant "serves-clients". It finds a service that stalls for as long as its clients keep asking,
// which the audit cannot see, since that begins when they have ended.
//
// A client keeps asking until it or another is served, so the service need not be fair. After a long stall without
// faults, all clients end. That is a violation, unless the service is only slow to start or to recover: it has served
// nobody since the faults, and keeps the audit waiting too. The audit must not wait for longer than the limit either.
//
// The verdict comes when the audit succeeds. One that never does violates a property of its own.
type stallWatch struct {
	world   *sim.World
	limit   time.Duration
	symptom string // such as "no client got the lock"

	abandoned bool // the clients begin no further operation
	stall     *sim.Violation
	recovered bool // the service had worked between the last fault and the stall
}

func watchStalls(w *sim.World, limit time.Duration, symptom string) *stallWatch {
	facts := settings.Of(w)
	facts.Protocol = true
	s := &stallWatch{world: w, limit: limit, symptom: symptom}
	if applies(w, semantics.KeepsServing) {
		facts.Patience = s.patience()
	}
	facts.WatchesStalls = true
	w.AddInvariant(s)
	return s
}

// patience ends the clients even if some node never becomes healthy.
func (s *stallWatch) patience() time.Duration { return 2 * s.limit }

// begin starts a client's wait. The result reports whether the client must ask again.
func (s *stallWatch) begin(client sim.NodeID) (again func() bool) {
	return s.beginWith(client, s.symptom)
}

// beginWith is begin for a request whose stall has a symptom of its own.
func (s *stallWatch) beginWith(client sim.NodeID, symptom string) (again func() bool) {
	if !applies(s.world, semantics.KeepsServing) {
		return never
	}
	w, began := s.world, s.world.Now()
	servesAnother := func(op history.Op) bool {
		return op.Outcome == history.OK && op.ID.Client != client.Ordinal() && sim.Time(op.ReturnedAt) > began
	}
	return s.ask(client, symptom, func() bool { return slices.ContainsFunc(w.PeekHistory(), servesAnother) })
}

// ask starts a wait that goes on until there is an excuse for it.
func (s *stallWatch) ask(client sim.NodeID, symptom string, excused func() bool) (again func() bool) {
	w, began := s.world, s.world.Now()
	return func() bool {
		if s.abandoned || excused() {
			return false
		}
		healthy := outage.Since(w)
		if !applies(w, semantics.StallsAreOutages) {
			healthy = w.HealthySince(slices.Concat(w.Servers(), w.Clients())...)
		}
		if since := max(began, healthy); w.Now()-since >= sim.Time(s.limit) {
			s.stall = stallOf(w, client, symptom, since, s.limit, "the audit succeeded once the clients had ended")
			s.recovered = slices.ContainsFunc(w.PeekHistory(), func(op history.Op) bool {
				return op.Outcome == history.OK && sim.Time(op.InvokedAt) >= healthy
			})
		}
		s.abandoned = s.stall != nil || w.Now()-began >= sim.Time(s.patience())
		return !s.abandoned
	}
}

func never() bool { return false }

// stallOf is the violation of a client that has asked in vain for some time. The ending says what happened afterwards.
func stallOf(w *sim.World, client sim.NodeID, symptom string, since sim.Time, limit time.Duration, ending string) *sim.Violation {
	headline := symptom + " while all nodes were healthy"
	return &sim.Violation{
		Stalled: true, Nodes: append([]sim.NodeID{client}, w.Servers()...), At: w.Now(), Seq: w.Trace().Len,
		Headline: headline, Evidence: evidence.Symptomf("%s", headline),
		Detail: fmt.Sprintf("%s for %v after %v, although all nodes were healthy and %v kept asking; %s",
			symptom, limit, time.Duration(since).Round(time.Millisecond), client, ending),
	}
}

const servesClients = "serves-clients"

func (*stallWatch) Name() string { return servesClients }

func (s *stallWatch) Check(w *sim.World, id sim.NodeID) *sim.Violation {
	switch {
	case !id.IsClient():
		return nil
	case s.stall != nil && s.isConfirmed(w.PeekHistory()):
		return s.stall
	}
	return slowAudit(w, s.limit, "MaxStall")
}

// isConfirmed reports whether the audit has just succeeded, and its wait is no excuse for the stall.
func (s *stallWatch) isConfirmed(h []history.Op) bool {
	last := &h[len(h)-1]
	if !last.Audit || last.Outcome != history.OK {
		return false
	}
	first := slices.IndexFunc(h, func(op history.Op) bool { return op.Audit })
	return s.recovered || last.ReturnedAt-h[first].InvokedAt <= s.limit/4
}
