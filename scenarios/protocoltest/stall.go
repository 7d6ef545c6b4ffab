package protocoltest

import (
	"fmt"
	"slices"
	"time"

	"distsim/internal/evidence"
	"distsim/internal/semantics"
	"distsim/sim"
	"distsim/sim/history"
)

// stallWatch is the invariant "serves-clients". It finds a service that stalls for as long as its clients keep asking,
// which the audit cannot see, since that begins when they have ended.
//
// A client keeps asking until it or another is served, so the service need not be fair. After a long stall without
// faults, all clients end. That is a violation if the audit then succeeds promptly. Otherwise the clients were not
// the cause: the service is slow to recover, or the audit fails.
type stallWatch struct {
	world   *sim.World
	limit   time.Duration // 0: the rules of the run lack this check
	symptom string        // such as "no client got the lock"

	abandoned bool // the clients begin no further operation
	stall     *sim.Violation
}

func watchStalls(w *sim.World, limit time.Duration, symptom string) *stallWatch {
	state := w.Internals().State()
	state.Protocol = true
	if !applies(w, semantics.KeepsServing) {
		return &stallWatch{}
	}
	s := &stallWatch{world: w, limit: limit, symptom: symptom}
	state.Patience = s.patience()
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
	if s.limit == 0 {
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
		since := max(began, w.HealthySince(slices.Concat(w.Servers(), w.Clients())...))
		if w.Now()-since >= sim.Time(s.limit) {
			s.stall = s.violation(client, symptom, since)
		}
		s.abandoned = s.stall != nil || w.Now()-began >= sim.Time(s.patience())
		return !s.abandoned
	}
}

func never() bool { return false }

func (s *stallWatch) violation(client sim.NodeID, symptom string, since sim.Time) *sim.Violation {
	headline := symptom + " while all nodes were healthy"
	return &sim.Violation{
		Stalled: true, Nodes: append([]sim.NodeID{client}, s.world.Servers()...), At: s.world.Now(), Seq: s.world.Trace().Len,
		Headline: headline, Evidence: evidence.Symptomf("%s", headline),
		Detail: fmt.Sprintf("%s for %v after %v, although all nodes were healthy and %v kept asking; the audit succeeded once the clients had ended",
			symptom, s.limit, time.Duration(since).Round(time.Millisecond), client),
	}
}

func (*stallWatch) Name() string { return "serves-clients" }

func (s *stallWatch) Check(w *sim.World, id sim.NodeID) *sim.Violation {
	if s.stall == nil || !id.IsClient() {
		return nil
	}
	h := w.PeekHistory()
	last := &h[len(h)-1]
	if !last.Audit || last.Outcome != history.OK {
		return nil
	}
	first := slices.IndexFunc(h, func(op history.Op) bool { return op.Audit })
	if last.ReturnedAt-h[first].InvokedAt > s.limit/4 {
		return nil
	}
	return s.stall
}
