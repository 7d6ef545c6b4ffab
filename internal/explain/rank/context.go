package rank

import (
	"slices"

	"distsim/internal/describe/steps"
	"distsim/sim"
)

// step is a recorded step with what the rest of its run shows about it.
type step struct {
	*steps.Step
	arrivals  uint8       // a bit for each of arrivals
	asked     *steps.Step // the node's own step that led to this one: by a request, a message to itself or a timer
	senderNow *steps.Step // the sender's latest step
	crashed   *steps.Step // of a boot: the last step before the crash
	erased    []int       // the fields whose change in this step a crash undid
}

// The ways in which a message can be out of the ordinary, as bits of step.arrivals.
const (
	duplicate = iota
	repeated
	overtaken
	late
	restartedSince
	senderRestarted
	afterRestart
)

// arrivals describes them.
var arrivals = [...]string{
	duplicate:       "the network had duplicated the message",
	repeated:        "the message looked like a repeat of an earlier one",
	overtaken:       "a later message from the sender had already arrived",
	late:            "the message was late",
	restartedSince:  "it had restarted since its own step that led to this one",
	senderRestarted: "the sender had restarted since it sent the message",
	afterRestart:    "this was the first such step after a restart",
}

// lateFactor is how many times the median latency of its run a late message takes.
const lateFactor = 8

// sent returns the message of a type that the step sent, or nil.
func (s *step) sent(schema *steps.Schema) steps.Values {
	for i := range s.Sent {
		if s.Sent[i].Schema == schema {
			return s.Sent[i].Values
		}
	}
	return nil
}

func (s *step) acts() bool { return s.Wrote || len(s.Sent) > 0 || !slices.Equal(s.Before, s.After) }

// changed lists the fields that a step changed to a value that can be shown.
func changed(s *step) (fields []int) {
	for i, f := range s.State.Fields {
		if f.Kind != steps.Text && s.Kind != sim.KindBoot && s.Before.At(i) != s.After.At(i) && s.After.At(i) != steps.Absent {
			fields = append(fields, i)
		}
	}
	return fields
}

func (s *step) mark(arrival int, condition bool) {
	if condition {
		s.arrivals |= 1 << arrival
	}
}

// history follows a run step by step.
type history struct {
	nodes    map[sim.NodeID]*nodeHistory
	newest   map[[2]sim.NodeID]uint64 // by link: the latest step whose message has arrived
	payloads map[uint64]bool          // hashes of link and message
	latency  sim.Time                 // the median
}

type nodeHistory struct {
	last    *steps.Step
	root    *steps.Step // the latest one that read the machine's own node
	changer []*step     // by field of that node: who changed it last
	handled []*steps.Schema
}

// inContext relates the steps of a run to each other. It reuses the memory of a previous result.
func inContext(recorded []*steps.Step, reuse []step) []step {
	all := slices.Grow(reuse[:0], len(recorded))[:len(recorded)]
	h := history{nodes: map[sim.NodeID]*nodeHistory{}, newest: map[[2]sim.NodeID]uint64{}, payloads: map[uint64]bool{}, latency: medianLatency(recorded)}
	for i, r := range recorded {
		s, n := &all[i], h.nodes[r.Node]
		*s = step{Step: r}
		if n == nil {
			n = &nodeHistory{}
			h.nodes[r.Node] = n
		}
		h.trace(s)
		n.enter(s)
	}
	return all
}

func overNetwork(s *steps.Step) bool {
	return s.Kind == sim.KindDeliver && s.Origin != nil && s.Peer != s.Node
}

func medianLatency(all []*steps.Step) sim.Time {
	const samples = 101
	var ages []sim.Time
	for _, s := range all {
		if overNetwork(s) && len(ages) < samples {
			ages = append(ages, s.At-s.Origin.At)
		}
	}
	if len(ages) == 0 {
		return 0
	}
	slices.Sort(ages)
	return ages[len(ages)/2]
}

// trace finds where the message of a step comes from, and what has happened since.
func (h *history) trace(s *step) {
	asked := s.Origin
	if overNetwork(s.Step) {
		link, sender := [2]sim.NodeID{s.Peer, s.Node}, h.nodes[s.Origin.Node].last
		s.mark(duplicate, s.Copy > 0)
		s.mark(overtaken, h.newest[link] > s.Origin.Record)
		s.mark(late, s.At-s.Origin.At > lateFactor*h.latency)
		s.mark(senderRestarted, sender.Inc != s.Origin.Inc)
		h.newest[link] = max(h.newest[link], s.Origin.Record)
		if len(s.Got.Values) > 0 {
			key := payloadHash(s.Step)
			s.mark(repeated, h.payloads[key])
			h.payloads[key] = true
		}
		if sameState(sender, s.Origin) {
			s.senderNow = sender
		}
		asked = s.Origin.Origin
		if asked != nil && asked.Node == s.Peer && s.Origin.Kind == sim.KindDeliver { // a response after a sync
			asked = asked.Origin
		}
	}
	if asked != nil && asked.Node == s.Node {
		s.mark(restartedSince, asked.Inc != s.Inc)
		if sameState(asked, s.Step) {
			s.asked = asked
		}
	}
}

func sameState(a, b *steps.Step) bool { return a.State == b.State && a.Owner == b.Owner }

func payloadHash(s *steps.Step) uint64 {
	mix := func(h, x uint64) uint64 { h = (h ^ x) * 0x9e3779b97f4a7c15; return h ^ h>>29 }
	h := mix(mix(uint64(s.Node), uint64(s.Peer)<<32), uint64(s.Type))
	for _, x := range s.Got.Values {
		h = mix(h, uint64(x))
	}
	return h
}

// enter notes what a step changed. At a boot it finds the changes that the crash undid.
func (n *nodeHistory) enter(s *step) {
	n.last = s.Step
	if s.Kind == sim.KindBoot {
		if n.root != nil && n.root.State == s.State {
			s.crashed = n.root
			for i, by := range n.changer {
				if by != nil && s.After.At(i) != n.root.After.At(i) {
					by.erased = append(by.erased, i)
				}
			}
		}
		n.root, n.changer, n.handled = s.Step, make([]*step, len(s.State.Fields)), nil
		return
	}
	if s.Inc > 1 && !slices.Contains(n.handled, s.Got.Schema) {
		s.mark(afterRestart, true)
		n.handled = append(n.handled, s.Got.Schema)
	}
	if s.Owner == 0 {
		n.root = s.Step
		for i := range n.changer {
			if s.Before.At(i) != s.After.At(i) {
				n.changer[i] = s
			}
		}
	}
}
