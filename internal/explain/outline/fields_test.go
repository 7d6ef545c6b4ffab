package outline_test

import (
	"errors"
	"strings"
	"testing"

	"distsim/internal/dev/golden"
	"distsim/internal/run"
	"distsim/sim"
)

// hardState imitates a generated protobuf message.
type hardState struct {
	state     struct{ info *[]int }
	Term      *uint64 `protobuf:"varint,1,opt,name=term"`
	Vote      *uint64 `protobuf:"varint,2,opt,name=vote"`
	sizeCache int32
}

func (*hardState) ProtoMessage()  {}
func (*hardState) String() string { return "term:  1" }

type lease struct {
	Client sim.NodeID
	N      int
}

type keeper struct {
	hs     *hardState
	holder lease
	epoch  int
	calls  int `sim:"-"`
}

func (k *keeper) View(v *sim.View) {
	v.Node("holder", k.holder.Client)
	v.Int("round", int64(k.epoch))
}

func (k *keeper) Step(_ *sim.Env, from sim.NodeID, m sim.Message) {
	k.calls++
	if m, ok := m.(*hardState); ok {
		k.hs = &hardState{Term: m.Term, sizeCache: 3}
		k.hs.state.info = &[]int{1}
		k.holder, k.epoch = lease{from, 5}, k.epoch+1
	}
}

// never requires that n1 is never in some state.
func never[N sim.Node](s *run.Setup, text string, wrong func(N) bool) {
	s.World.AddInvariant(sim.Assert("right", func(w *sim.World, id sim.NodeID) error {
		if n, is := w.Node(id).(N); is && wrong(n) {
			return errors.New(text)
		}
		return nil
	}))
}

func TestStepsShowEachFieldOfTheUserOnce(t *testing.T) {
	rows, steps := outlineAndSteps(t, func(s *run.Setup) {
		s.World.AddServer(func() sim.Node { return &keeper{hs: &hardState{}} })
		s.World.AddServer(sim.Go(func(p *sim.Proc) {
			for term := range uint64(2) {
				p.Sleep(10 * ms)
				p.Send(sim.Server(1), &hardState{Term: new(7 + term)})
			}
		}))
		never(s, "too late", func(k *keeper) bool { return k.epoch == 2 })
	}, "faults: []\n")
	golden.InOrder(t, steps, "n1 gets hardState{Term:7} from n2: holder -→n2, round 0→1, hs.Term nil→7, holder.N 0→5\n", "round 1→2, hs.Term 7→8\n")
	if strings.Contains(rows+steps, "sizeCache") {
		t.Errorf("the report shows protobuf's internals:\n%s%s", rows, steps)
	}
	if got := sim.Summary(keeper{}); strings.Contains(got, "calls") {
		t.Errorf("the summary has a hidden field: %s", got)
	}
}

// unviewed has no View.
type unviewed struct{ hs *hardState }

func (u *unviewed) Step(_ *sim.Env, _ sim.NodeID, m sim.Message) {
	if _, ok := m.(beat); ok {
		u.hs = &hardState{Term: new(uint64(7)), sizeCache: 3}
	}
}

func TestTheViolationOfANodeWithoutAViewShowsItsChange(t *testing.T) {
	rows, _ := outlineAndSteps(t, func(s *run.Setup) {
		s.World.AddServer(func() sim.Node { return &unviewed{hs: &hardState{}} })
		s.World.AddServer(sim.Go(beats))
		never(s, "the term is not zero", func(u *unviewed) bool { return u.hs.Term != nil })
	}, "faults: []\n")
	golden.InOrder(t, rows, "✗", "the term is not zero (n1: hs.Term nil→7)\n")
}
