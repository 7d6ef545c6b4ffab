package story_test

import (
	"reflect"
	"strings"
	"testing"
	"time"
	"unicode"

	"distsim/faults"
	"distsim/internal/describe/story"
	"distsim/internal/run"
	"distsim/sim"
)

// shop is a protocol that this package has never heard of: the server that hears from nobody
// smaller opens the shop. Its view says who leads, and it has words of its own.
type shop struct {
	open  bool
	named string // for whom it opens, in its words
}

type (
	still   struct{ Name string } // the shop is still open
	quietly struct{}              // nothing was heard for long
)

func (s still) Summary() string { return "the shop is open" + s.Name }

func (s *shop) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	switch m.(type) {
	case sim.Boot:
		env.Arm(quietly{}, time.Duration(env.ID().Ordinal())*100*time.Millisecond)
	case still:
		env.Arm(quietly{}, 100*time.Millisecond)
	case quietly:
		if !s.open {
			env.Logf("nobody greets me, so I open%s", s.named)
		}
		s.open = true
		for _, id := range env.Servers() {
			if id > env.ID() {
				env.Send(id, still{s.named})
			}
		}
		env.Arm(quietly{}, 30*time.Millisecond)
	}
}

func (s *shop) View(v *sim.View) {
	role := "follower"
	if s.open {
		role = "leader"
	}
	v.Text("role", role)
}

// oneShop is broken as soon as two are open. It has a headline of its own.
type oneShop struct{}

func (oneShop) Name() string { return "one-shop" }

func (oneShop) Check(w *sim.World, node sim.NodeID) *sim.Violation {
	var open []sim.NodeID
	for _, id := range w.Servers() {
		if s, ok := w.Node(id).(*shop); ok && s.open {
			open = append(open, id)
		}
	}
	if len(open) < 2 {
		return nil
	}
	v := &sim.Violation{Nodes: open, Detail: "more than one shop is open"}
	return v.Titled("%v opens a second shop", node)
}

// told is the first story of a run of three shops.
func told(t *testing.T, customer string, entries ...faults.Entry) *story.Story {
	t.Helper()
	system := &run.System{
		Build: func(s *run.Setup) {
			for range 3 {
				s.World.AddServer(func() sim.Node { return &shop{named: customer} })
			}
			s.World.AddInvariant(oneShop{})
		},
		MinChaos: time.Second, Chaos: time.Second,
	}
	result, err := system.Run(faults.Plan{Version: faults.Version, Seed: 1, Faults: entries}, run.Options{Records: true})
	if err != nil {
		t.Fatal(err)
	}
	if stories := result.Stories(); len(stories) > 0 {
		return stories[0]
	}
	t.Fatal("the run has no story")
	return nil
}

// split cuts n1 off.
func split() faults.Entry {
	return faults.Entry{At: sim.Time(300 * time.Millisecond), For: 500 * time.Millisecond,
		Fault: faults.Partition{Groups: [][]sim.NodeID{{sim.Server(1)}, {sim.Server(2), sim.Server(3)}}}}
}

func written(t *testing.T, s *story.Story) string {
	t.Helper()
	var text strings.Builder
	if err := s.WriteText(&text, 110); err != nil {
		t.Fatal(err)
	}
	return text.String()
}

func TestStoryOfOnesOwnProtocol(t *testing.T) {
	s := told(t, "", split())
	want := `n2 opens a second shop
  1   0.100s  n1: nobody greets me, so I open
  2   0.300s  The network splits in two (n1 | n2 n3, for 500ms)
✗ 3   0.380s  n2: nobody greets me, so I open (more than one shop is open)
`
	if got := written(t, s); got != want {
		t.Errorf("got:\n%s\nwant:\n%s", got, want)
	}
	end := s.Steps[2].Map
	if !reflect.DeepEqual(end.Sides, [][]string{{"n1"}, {"n2", "n3"}}) || !end.Nodes[0].Leads || !end.Nodes[1].Leads || end.Nodes[2].Leads {
		t.Errorf("the last map is %+v", end)
	}
}

func TestStoryWithoutFaults(t *testing.T) {
	want := `No property is violated
  1   0.000s  No fault is injected
  2   1.000s  The property holds (0 operations and 0 faults)
`
	if got := written(t, told(t, "")); got != want {
		t.Errorf("got:\n%s\nwant:\n%s", got, want)
	}
}

// What a protocol says may be long, steer a terminal, or turn the direction of writing.
func TestOddTextsInAStory(t *testing.T) {
	s := told(t, " for \x1b[31m\u202e\n"+strings.Repeat("<b>", 50_000), split())
	got := written(t, s)
	if !strings.Contains(got, "so I open for") || !strings.Contains(got, "<b>") || len(got) > 2000 {
		t.Errorf("the story has %d bytes: %.400s", len(got), got)
	}
	if strings.ContainsFunc(got, func(r rune) bool { return r != '\n' && !unicode.IsPrint(r) }) {
		t.Errorf("the story has signs that steer: %q", got)
	}
}

// No event happens when a liveness bound ends, so the last record is earlier.
func TestStallIsDatedAtItsBound(t *testing.T) {
	w := sim.New(sim.Config{Records: true})
	defer w.Close()
	w.AddClient(sim.Go(func(p *sim.Proc) { p.Invoke(p.NextOp(), "ask"); p.Sleep(time.Hour) }))
	w.RunUntil(sim.Time(5 * time.Second))
	v := sim.Violation{Property: "progress", Stalled: true, Detail: "no answer within 5s", At: w.Now(), Seq: w.Trace().Len}
	steps := story.New(w.Trace(), nil, w.Clients()).Stall(v, nil).Steps
	if last := steps[len(steps)-1]; last.AtNS != int64(5*time.Second) {
		t.Errorf("the stall is dated %v, want 5s", time.Duration(last.AtNS))
	}
}
