package step

import (
	"fmt"
	"slices"

	"distsim/internal/text/phrase"
	"distsim/sim"
)

// inFlight are the messages between machines that are under way right after a step, and then those that the
// step has lost: by the records of their sending.
func (p *path) inFlight(at int) (flying, lost []uint64) {
	end := p.end(at)
	for i := range p.records[:end] {
		r := &p.records[i]
		if arrival := p.arrived[r.Seq]; r.Kind == sim.KindSend && r.Peer != r.Node && !r.Fate.Gone() && (arrival == 0 || arrival > end) {
			flying = append(flying, r.Seq)
		}
	}
	return flying, p.lost(at)
}

// lost are the messages that a step has lost at once, or one that did not arrive in it.
func (p *path) lost(at int) []uint64 {
	if r := p.event(at); r.Kind == sim.KindMiss {
		return []uint64{r.Cause}
	}
	return slices.DeleteFunc(p.sent(at), func(seq uint64) bool { return !p.at(seq).Fate.Gone() })
}

// sent are the messages that a step has sent to other machines.
func (p *path) sent(at int) []uint64 {
	var out []uint64
	for _, seq := range append([]uint64{p.steps[at].seq}, p.steps[at].rest...) {
		if r := p.at(seq); r.Kind == sim.KindSend && r.Peer != r.Node {
			out = append(out, seq)
		}
	}
	return out
}

func (s *Session) messages(args []string) error {
	if err := none(args); err != nil {
		return err
	}
	flying, lost := s.now.inFlight(s.at)
	if len(flying)+len(lost) == 0 {
		s.say("", "no message is in flight at %s", phrase.Seconds(s.now.event(s.at).At))
		return nil
	}
	for i, seq := range slices.Concat(flying, lost) {
		r := s.now.at(seq)
		s.say(fmt.Sprintf("%3d  %-8s ", i+1, fmt.Sprintf("#%d", seq)), "%v → %v %s: %s", r.Node, r.Peer, phrase.Of(r, phrase.Bare(s.now.trace.NameOf(&r.Core))).Message(), s.now.fortune(seq))
	}
	return nil
}

// fortune says what becomes of a message.
func (p *path) fortune(send uint64) string {
	r := p.at(send)
	if r.Fate.Gone() {
		return "✗ " + fate(r)
	}
	seq := p.arrived[send]
	if seq == 0 {
		return "still in flight when the run ends"
	}
	if end := p.at(seq); end.Kind == sim.KindMiss {
		return fmt.Sprintf("✗ at %s: %s", phrase.Seconds(end.At), fate(end))
	}
	return "arrives at " + phrase.Seconds(p.at(seq).At)
}

// operations lists what clients have asked and not heard the end of.
func (s *Session) operations(args []string) error {
	if err := none(args); err != nil {
		return err
	}
	open := map[sim.NodeID]*sim.Record{}
	for i := range s.now.records[:s.now.end(s.at)] {
		switch r := &s.now.records[i]; r.Kind {
		case sim.KindInvoke:
			open[r.Node] = r
		case sim.KindReturn:
			delete(open, r.Node)
		}
	}
	for _, id := range s.now.result.Clients {
		if r := open[id]; r != nil {
			s.say(fmt.Sprintf("  %-4v ", id), "%s, since %s", r.Text, phrase.Seconds(r.At))
		}
	}
	if len(open) == 0 {
		s.say("", "no client is waiting for a response at %s", phrase.Seconds(s.now.event(s.at).At))
	}
	return nil
}
