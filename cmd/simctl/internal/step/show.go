package step

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"distsim/internal/describe/story"
	"distsim/internal/text/phrase"
	"distsim/sim"
)

// show is the cluster right after this step, or all that one machine shows.
func (s *Session) show(args []string) error {
	if len(args) == 0 {
		s.cluster()
		return nil
	}
	lists := map[string]func(*Session, []string) error{"messages": (*Session).messages, "operations": (*Session).operations, "why": (*Session).why, "story": (*Session).story}
	if list := lists[strings.ToLower(args[0])]; list != nil {
		return list(s, args[1:])
	}
	for _, word := range args {
		id, err := s.now.node(word)
		if err != nil {
			return err
		}
		s.machine(id)
	}
	return nil
}

// machine prints all that one shows of itself.
func (s *Session) machine(id sim.NodeID) {
	fields := s.now.view(id, s.now.end(s.at))
	if values := s.now.values(id, s.now.end(s.at)); values != "" {
		fields = append(fields, sim.Field{Name: "values", Text: values})
	}
	s.say("", "%v at %s%s%s", id, phrase.Seconds(s.now.event(s.at).At), state(s.belief(id)), s.clock(id))
	wide := 0
	for _, f := range fields {
		wide = max(wide, len(f.Name))
	}
	for _, f := range fields {
		s.say(fmt.Sprintf("  %-*s  ", wide, plain(f.Name)), "%s", cmp.Or(f.Value(), "-"))
	}
	if len(fields) == 0 {
		s.say("  ", "it has no fields to show; the variables of a Proc or a guest cannot be read")
	}
}

// clock is a remark on a node's wall clock after this step; "" in a run whose clocks are all exact.
func (s *Session) clock(id sim.NodeID) string {
	p := s.now
	if p.clocks.Exact() {
		return ""
	}
	return "; its clock reads " + p.clocks.Describe(p.clocks.Read(id, p.end(s.at), p.event(s.at).At))
}

func state(b story.Belief) string {
	switch {
	case b.Down:
		return ", down"
	case b.Paused:
		return ", paused"
	default:
		return ""
	}
}

// belief is the last of a machine until this step is over.
func (s *Session) belief(id sim.NodeID) story.Belief {
	var out story.Belief
	for _, b := range s.now.teller.Beliefs() {
		if b.Node == id && b.Record <= s.now.end(s.at) {
			out = b
		}
	}
	return out
}

// cluster prints a line for each machine: what it believes, and whom it reaches.
func (s *Session) cluster() {
	p, end := s.now, s.now.end(s.at)
	beliefs := map[sim.NodeID]story.Belief{}
	for _, b := range p.teller.Beliefs() {
		if b.Record <= end {
			beliefs[b.Node] = b
		}
	}
	all := slices.Concat(p.result.Servers, p.result.Clients)
	roles, wide := make([]string, len(all)), 0
	for i, id := range all {
		roles[i] = plain(role(beliefs[id]))
		wide = max(wide, len([]rune(roles[i])))
	}
	s.say("", "at %s, after #%d:", phrase.Seconds(p.event(s.at).At), p.event(s.at).Seq)
	for i, id := range all {
		reached := p.reached(id, all, end)
		if beliefs[id].Down {
			reached = ""
		}
		if id.IsClient() && roles[i] == "" && reached == reachesAll && p.clocks.Exact() { // nothing to say
			continue
		}
		s.say(fmt.Sprintf("  %-4v %s%s  ", id, roles[i], strings.Repeat(" ", wide-len([]rune(roles[i])))), "%s", strings.TrimPrefix(reached+s.clock(id), "; "))
	}
}

// role is what a machine believes that it is.
func role(b story.Belief) string {
	words := []string{}
	switch {
	case b.Down:
		return "down"
	case b.Role != "":
		words = append(words, b.Role)
	}
	if b.Leader != 0 && !b.Leads {
		words = append(words, "of "+b.Leader.String())
	}
	if b.Term != "" && b.Term != "0" {
		words = append(words, "in term "+b.Term)
	}
	if b.Lock != "" {
		words = append(words, "holds "+b.Lock)
	}
	if b.Paused {
		words = append(words, "(paused)")
	}
	return strings.Join(words, " ")
}

const reachesAll = "reaches all"

// reached says to whom a machine's links are open, by the shorter list.
func (p *path) reached(id sim.NodeID, all []sim.NodeID, seq uint64) string {
	var open, cut []string
	for _, other := range all {
		if other == id {
			continue
		}
		if slices.ContainsFunc(p.trace.Walls, func(w sim.Wall) bool {
			return w.Began <= seq && (w.Ended == 0 || seq < w.Ended) && w.Covers(id, other)
		}) {
			cut = append(cut, other.String())
		} else {
			open = append(open, other.String())
		}
	}
	switch {
	case len(cut) == 0:
		return reachesAll
	case len(open) == 0:
		return "reaches no node"
	case len(open) <= len(cut):
		return "reaches only " + strings.Join(open, " ")
	default:
		return "cut off from " + strings.Join(cut, " ")
	}
}
