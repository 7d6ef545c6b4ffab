package run

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"distsim/internal/describe/values"
	"distsim/internal/evidence"
	"distsim/internal/text/phrase"
	"distsim/sim"
)

// A queue of up to ordinaryQueue events is not examined. A storm begins when the queue is twice as large as anything
// that explains it. It is certain at stormGrowth times that size, which is more than a million events.
const (
	ordinaryQueue = 1 << 14
	stormGrowth   = 64
)

// stormWatch ends a run of handlers whose messages multiply, before they use up the memory.
//
// A correct system can have millions of messages in flight too: timers and clients may feed them in, or each of many
// nodes may forward a message to all others once. So the watch allows for all growth that deliveries have not caused,
// and for the steepest growth between two looks, which rises with the number of nodes.
type stormWatch struct {
	enabled bool
	from    uint64 // the step from which the beginning of a storm ends the run; 0: only a certain storm does

	steps     uint64 // so far; unlike events, they are the same whether faults are listed or generated
	pending   int    // events, at the latest look
	explained int    // events that the watch allows for
	began     uint64 // the step at which the present storm began; 0: there is none

	grows             bool // the latest look has seen a storm grow
	reported, certain bool

	loops loopWatch
}

func (s *stormWatch) afterStep(w *sim.World) {
	s.steps++
	if s.enabled && s.steps%lookAgain == 0 {
		s.look(w)
		s.loops.look(w, s.steps)
	}
}

func (s *stormWatch) look(w *sim.World) {
	pending := w.Internals().Pending()
	growth := pending - s.pending
	s.pending, s.grows = pending, false
	if pending <= ordinaryQueue {
		s.explained, s.began = 0, 0
		return
	}
	if growth <= 0 || !w.Internals().Evidence().Messages {
		return
	}
	step, sends := mostProlific(w.Trace().Last(lookAgain))
	if step.Kind != sim.KindDeliver {
		s.explained += growth
		return
	}
	s.explained = max(s.explained, growth, ordinaryQueue)
	if pending <= 2*s.explained {
		s.began = 0
		return
	}
	s.began = cmp.Or(s.began, s.steps)
	s.grows, s.certain = true, pending > stormGrowth*s.explained
	if s.certain || s.from != 0 && s.began >= s.from {
		s.reported = true
		w.Report(stormOf(w.Trace(), step, sends))
		w.Stop()
	}
}

// suspectStorms lets an attempt that keeps its records end at the beginning of a storm, since those of a whole storm take
// gigabytes. That needs an attempt that can be repeated, or one that only reads the fields of a known run.
func (t *Trial) suspectStorms() {
	_, reads := t.opt.Observer.(*values.Reader)
	repeatable := t.opt.Observer == nil && t.opt.Break == nil && t.opt.Chooser == nil
	if reads || repeatable && (t.opt.Records || t.settings.KeepsRecords) {
		t.stormFrom = 1
	}
}

// locateStorm follows an attempt that has reported a storm. An attempt without records decides whether there is one.
// If so, the next attempt ends where it begins, so that the run is the same with and without records.
func (t *Trial) locateStorm() bool {
	s := &t.last.guard.storm
	if !s.reported || t.stormLocated || t.opt.Chooser != nil {
		return false
	}
	t.stormLocated, t.stormFrom = true, 0
	if !s.certain {
		plain := t.request
		plain.opt.Records, plain.opt.Fields, plain.opt.Display, plain.opt.World, plain.settings.KeepsRecords = false, false, false, nil, false
		a, end := t.attempt(&plain, "to see whether messages go on multiplying")
		if end.hung { // it does so again
			return true
		}
		s = &a.guard.storm
	}
	if s.certain {
		t.stormFrom = s.began
	}
	return true
}

// mostProlific finds the kind of step that has added most messages to the queue in some records. It returns the
// latest such step that sends several, with its sends. The step is zero if there is none.
func mostProlific(records []sim.Record) (step sim.Record, sends []sim.Record) {
	type kind struct {
		sim.Kind
		name int32
	}
	sent := map[uint64][]sim.Record{} // by step
	for _, r := range records {
		if r.Kind == sim.KindSend && r.Copy == 0 {
			sent[r.Cause] = append(sent[r.Cause], r)
		}
	}
	added, most := map[kind]int{}, 0
	for _, r := range records {
		own, k := sent[r.Seq], kind{r.Kind, r.Type}
		added[k] += len(own)
		if r.Kind == sim.KindDeliver {
			added[k]--
		}
		if added[k] > most {
			step, sends, most = r, own, added[k]
		}
	}
	return step, sends
}

const stormNote = "if the run goes on, more than a million messages pile up; check whether a node forwards or answers a message that it has seen before"

// stormOf describes a storm by one of the steps that feed it.
func stormOf(t *sim.Trace, step sim.Record, sends []sim.Record) sim.Violation {
	var types []string
	for _, r := range sends {
		if name := phrase.Bare(t.NameOf(&r.Core)); !slices.Contains(types, name) {
			types = append(types, name)
		}
	}
	got := phrase.Bare(t.NameOf(&step.Core))
	headline := "messages multiply: each " + got + " causes several others"
	return sim.Violation{
		Property: evidence.StormProperty, Headline: headline, Nodes: []sim.NodeID{step.Node},
		Evidence: evidence.Evidence{Symptom: headline, Note: stormNote},
		Detail: fmt.Sprintf("messages multiply: when %v gets %s from %v, it sends %d messages (%s); %s",
			step.Node, got, step.Peer, len(sends), strings.Join(types, ", "), stormNote),
	}
}
