package rank

import (
	"slices"
	"testing"

	"distsim/internal/describe/steps"
	"distsim/sim"
)

// script builds the steps of a run by hand. Each node has one field.
type script struct {
	state, message *steps.Schema
	all            []*steps.Step
}

func newScript() *script {
	return &script{state: &steps.Schema{Fields: []*steps.Field{{Name: "term"}}}, message: &steps.Schema{Fields: []*steps.Field{{Name: "Vote.Term"}}}}
}

func (s *script) add(c sim.Core, origin *steps.Step, payload, before, after int64) *steps.Step {
	step := &steps.Step{Core: c, Record: uint64(len(s.all) + 1), Origin: origin, State: s.state, Before: steps.Values{before}, After: steps.Values{after},
		Got: steps.Message{Schema: s.message, Values: steps.Values{payload}}}
	s.all = append(s.all, step)
	return step
}

func TestArrivalsAndCrashes(t *testing.T) {
	n1, n2, s := sim.Server(1), sim.Server(2), newScript()
	at := func(kind sim.Kind, node, peer sim.NodeID, inc uint32, t sim.Time) sim.Core {
		return sim.Core{Kind: kind, Node: node, Peer: peer, Inc: inc, At: t}
	}
	s.add(at(sim.KindBoot, n1, 0, 1, 0), nil, 0, 0, 0)
	s.add(at(sim.KindBoot, n2, 0, 1, 0), nil, 0, 0, 0)
	first := s.add(at(sim.KindTimer, n1, 0, 1, 10), nil, 0, 0, 1)
	second := s.add(at(sim.KindTimer, n1, 0, 1, 20), nil, 0, 1, 2)
	s.add(at(sim.KindDeliver, n2, n1, 1, 21), second, 2, 0, 2)
	twice := at(sim.KindDeliver, n2, n1, 1, 21)
	twice.Copy = 1
	s.add(twice, second, 2, 2, 2)
	s.add(at(sim.KindBoot, n2, 0, 2, 30), nil, 0, 0, 0)
	s.add(at(sim.KindDeliver, n2, n1, 2, 90), first, 1, 0, 1)

	all := inContext(s.all, nil)
	for i, want := range map[int]uint8{4: 0, 5: 1<<duplicate | 1<<repeated, 7: 1<<overtaken | 1<<late | 1<<afterRestart} {
		if all[i].arrivals != want {
			t.Errorf("step %d: arrivals %07b, want %07b", i, all[i].arrivals, want)
		}
	}
	if !slices.Equal(all[4].erased, []int{0}) || all[3].erased != nil {
		t.Errorf("the crash of n2 erased %v of its step and %v of n1's", all[4].erased, all[3].erased)
	}

	term, vote := s.state.Fields[0], s.message.Fields[0]
	for _, c := range []struct {
		step int
		q    question
		want string
	}{
		{4, question{topic: erased, fa: term}, "made a change of term (0 → 2) that a crash undid"},
		{6, question{topic: restored, fa: term}, "restarted with term decreased (2 → 0)"},
		{7, question{topic: change, fa: term}, "increased term (0 → 1)"},
		{7, question{topic: newToMessage, fa: term, fb: vote}, "set term to Vote.Term (1)"},
		{7, question{topic: messageToState, fa: vote, fb: term}, "Vote.Term > term (1 > 0)"},
		{7, question{topic: sinceSent, fa: term, sent: s.state}, "the sender's term had increased (1 → 2) since it sent the message"},
	} {
		step := &candidate{step: &all[c.step]}
		f, words := &fact{question: &c.q, answer: c.q.ask(step.step)}, step.condition
		if f.isEffect() {
			words = step.effect
		}
		if got := words(f); got != c.want {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
}
