package step

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"distsim/sim"
)

// picked are the messages that a command means, by the records of their sending. of are those of this step
// that it can mean.
func (s *Session) picked(args []string, of []uint64) ([]uint64, error) {
	if len(args) == 0 {
		return s.only(of)
	}
	var out []uint64
	for _, word := range args {
		found, err := s.pick(word, of)
		if err != nil {
			return nil, err
		}
		out = append(out, found...)
	}
	slices.Sort(out)
	return slices.Compact(out), nil
}

// only is the one message of this step.
func (s *Session) only(of []uint64) ([]uint64, error) {
	switch len(of) {
	case 0:
		return nil, fmt.Errorf("there is no such message at this step; 'messages' lists those in flight")
	case 1:
		return of, nil
	}
	words := make([]string, 0, len(of))
	for _, seq := range of {
		words = append(words, s.now.at(seq).Peer.String())
	}
	return nil, fmt.Errorf("this step sent %d messages: name a receiver (%s), or all", len(of), strings.Join(words, " "))
}

func (s *Session) pick(word string, of []uint64) ([]uint64, error) {
	p := s.now
	if strings.EqualFold(word, "all") {
		if len(of) == 0 {
			return s.only(of)
		}
		return of, nil
	}
	if seq, ok := strings.CutPrefix(word, "#"); ok {
		return p.sentIn(seq)
	}
	if n, err := strconv.Atoi(word); err == nil {
		flying, lost := p.inFlight(s.at)
		list := slices.Concat(flying, lost)
		if n < 1 || n > len(list) {
			return nil, fmt.Errorf("there is no message %d here: 'messages' lists %d", n, len(list))
		}
		return list[n-1 : n], nil
	}
	id, err := p.node(word)
	if err != nil {
		return nil, fmt.Errorf("%q is not a message: want its number in 'messages', #RECORD, its receiver, or all", word)
	}
	found := slices.DeleteFunc(slices.Clone(of), func(seq uint64) bool { return p.at(seq).Peer != id })
	if len(found) == 0 {
		return nil, fmt.Errorf("this step has no such message to %v", id)
	}
	return found, nil
}

// sentIn is the message of a record: of its sending or of its arrival.
func (p *path) sentIn(text string) ([]uint64, error) {
	seq, err := strconv.ParseUint(text, 10, 64)
	if err != nil || seq < 1 || seq > uint64(len(p.records)) {
		return nil, fmt.Errorf("there is no record #%s: the records are 1 to %d", text, len(p.records))
	}
	if m := p.at(seq).Message(); m != 0 && p.at(m).Peer != p.at(m).Node {
		return []uint64{m}, nil
	}
	if sent := p.sent(p.of[seq-1]); p.steps[p.of[seq-1]].seq == seq && len(sent) > 0 {
		return sent, nil
	}
	return nil, fmt.Errorf("record #%d is not a message between nodes", seq)
}

// atHand are the messages of this step: the one that began it, or else those that it sent.
func (s *Session) atHand() []uint64 {
	if r := s.now.event(s.at); (r.Kind == sim.KindDeliver || r.Kind == sim.KindMiss) && r.Peer != r.Node {
		return []uint64{r.Cause}
	}
	return s.now.sent(s.at)
}
