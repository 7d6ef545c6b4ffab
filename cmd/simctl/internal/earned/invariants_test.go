package earned

import (
	"errors"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/sim"
)

// A cluster is replicas that follow n1, and a client that only waits. Its zero value is correct.
type cluster struct {
	name string

	alone    bool // there is only one server
	idle     bool // no position ever leaves 0
	deaf     bool // the followers never advance
	leaders  int  // how many of the servers never lead
	brief    bool // the run ends before a bound
	everBusy bool // an operation is open from the beginning to the end
}

const (
	tickEvery = 50 * time.Millisecond
	runLength = 2 * time.Second
)

var (
	healthy     = cluster{name: string(correct)}
	oneServer   = cluster{name: "one-server", alone: true}
	noWork      = cluster{name: "no-work", idle: true}
	fixedLeader = cluster{name: "fixed-leader", leaders: 2}
	noLeader    = cluster{name: "no-leader", leaders: 3}
	longBound   = cluster{name: "long-bound", deaf: true, brief: true}
	neverQuiet  = cluster{name: "never-quiet", deaf: true, everBusy: true}
)

// briefPause keeps a summary from saying that no fault was tested.
var briefPause = []faults.Entry{{Fault: faults.Pause{Target: faults.On(sim.Server(1))}, At: sim.Time(tickEvery - time.Millisecond), For: 2 * time.Millisecond}}

type (
	tick     struct{}
	position uint64
)

type replica struct {
	cluster
	position position
	ticks    int
}

func (r *replica) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case sim.Boot:
		env.Arm(tick{}, tickEvery)
	case tick:
		r.ticks++
		env.Arm(m, tickEvery)
		if env.ID() == sim.Server(1) && r.position < 5 && !r.idle {
			r.advance(env, r.position+1)
		}
		if env.ID() == sim.Server(1) {
			for _, id := range env.Servers()[1:] {
				env.Send(id, r.position)
			}
		}
	case position:
		if m > r.position && !r.deaf {
			r.advance(env, m)
		}
	}
}

func (r *replica) advance(env *sim.Env, to position) {
	r.position = to
	env.Applied(uint64(to), "a command")
}

// member is a replica that leads every third term.
type member struct {
	replica
	turn int
}

func (m *member) View(v *sim.View) {
	term, role := m.ticks/10, "follower"
	if term%3 == m.turn && m.turn < 3-m.leaders {
		role = "leader"
	}
	v.Text("role", role)
	v.Epoch("term", uint64(term))
	v.Int("position", int64(m.position))
	v.Int("lost", 0)
}

func (c cluster) build(invariant func(bound time.Duration) sim.Invariant) func(*sim.World) {
	return func(w *sim.World) {
		for turn := range 3 {
			if turn == 0 || !c.alone {
				w.AddServer(func() sim.Node { return &member{replica{cluster: c}, turn} })
			}
		}
		w.AddClient(sim.Go(func(p *sim.Proc) {
			if c.everBusy {
				defer p.Invoke(p.NextOp(), "wait").OK("done")
			}
			p.Sleep(runLength)
		}))
		bound := runLength / 4
		if c.brief {
			bound = 10 * runLength
		}
		w.AddInvariant(invariant(bound))
	}
}

// An invariantRow has the systems that leave an invariant nothing to judge, and the healthy one.
type invariantRow struct {
	property string
	make     func(bound time.Duration) sim.Invariant
	systems  []cluster
}

func positionOf(w *sim.World, id sim.NodeID) uint64 { return uint64(w.PeekAt(id, "position").Int) }

func invariants() map[string]invariantRow {
	group := sim.ReplicaGroup{Field: "position", Read: func(w *sim.World, id sim.NodeID) (sim.Replica, bool) {
		return sim.Replica{Position: positionOf(w, id), Leads: w.PeekAt(id, "role").Text == "leader"}, true
	}}
	settled := func(w *sim.World) error {
		if positionOf(w, sim.Server(1)) != positionOf(w, sim.Server(2)) {
			return errors.New("n2 is behind")
		}
		return nil
	}
	hasWork := func(w *sim.World, _ sim.NodeID) bool { return w.Up(sim.Server(1)) && positionOf(w, sim.Server(1)) > 0 }
	always := func(*sim.World, sim.NodeID) error { return nil }
	anyMessage := func(*sim.World, sim.NodeID, sim.NodeID, sim.Message) *sim.Violation { return nil }
	behind := []cluster{healthy, oneServer, noWork, noLeader, longBound}
	return map[string]invariantRow{
		"sim.OneLeaderPerTerm": {"one-leader-per-term", func(time.Duration) sim.Invariant { return sim.OneLeaderPerTerm("term") },
			[]cluster{healthy, oneServer, fixedLeader, noLeader}},
		"sim.ReplicasAgree": {"replicas-agree", func(time.Duration) sim.Invariant { return sim.ReplicasAgree() },
			[]cluster{healthy, oneServer, noWork, longBound}},
		"sim.ReplicasConverge": {"replicas-converge", func(d time.Duration) sim.Invariant { return sim.ReplicasConverge("position", d) },
			[]cluster{healthy, oneServer, noWork, longBound, neverQuiet}},
		"sim.ReplicasCatchUp": {"replicas-catch-up", func(d time.Duration) sim.Invariant { return sim.ReplicasCatchUp("position", "term", d) }, behind},
		"sim.AssertCatchUp":   {"own", func(d time.Duration) sim.Invariant { return sim.AssertCatchUp("own", d, group) }, behind},
		"sim.AssertQuiet": {"own", func(d time.Duration) sim.Invariant { return sim.AssertQuiet("own", d, settled) },
			[]cluster{healthy, longBound, neverQuiet}},
		"sim.AssertHealthy": {"own", func(d time.Duration) sim.Invariant { return sim.AssertHealthy("own", d, always) },
			[]cluster{healthy, longBound}},
		"sim.ClientsKeepSessions": {"clients-keep-sessions", func(d time.Duration) sim.Invariant { return sim.ClientsKeepSessions("lost", d, sim.Server(1)) },
			[]cluster{healthy, longBound}},
		"sim.CheckedWhen": {"own", func(time.Duration) sim.Invariant { return sim.CheckedWhen(sim.Assert("own", always), hasWork) },
			[]cluster{healthy, noWork}},
		"sim.CheckedWhen:sends": {"own", func(time.Duration) sim.Invariant { return sim.CheckedWhen(sim.AssertSends("own", anyMessage), hasWork) },
			[]cluster{healthy, noWork}},
		"sim.CheckedWhen:agree": {"replicas-agree", func(time.Duration) sim.Invariant {
			secondLeads := func(w *sim.World, id sim.NodeID) bool {
				return id == sim.Server(2) && w.Up(id) && w.PeekAt(id, "role").Text == "leader"
			}
			return sim.CheckedWhen(sim.ReplicasAgree(), secondLeads)
		}, []cluster{healthy, noWork, fixedLeader}},
	}
}

// notInvariants are the functions that return an invariant, and need no row.
var notInvariants = map[string]string{
	"sim.Assert":         "only its author knows when it has something to judge, and says so with CheckedWhen",
	"sim.AssertSends":    "only its author knows when it has something to judge, and says so with CheckedWhen",
	"sim.Observe":        "it is no property",
	"sim.ObserveFocused": "it is no property",
	"sim.ObserveSends":   "it is no property",
}

func TestNoUselessSystemPassesAnInvariant(t *testing.T) {
	all := invariants()
	for _, name := range slices.Sorted(maps.Keys(all)) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			said, property := summaries(t, name), all[name].property
			for _, s := range all[name].systems {
				t.Run(s.name, func(t *testing.T) {
					summary := said[s.name]
					checked := isClean(summary) && strings.Contains(summary, "checked     "+property+";")
					idle := strings.Contains(summary, "the invariant "+property+" never had anything to check") && strings.Contains(summary, failedLine)
					violated := s.deaf && strings.Contains(summary, "("+property+")\n") && strings.Contains(summary, ": FAIL") // the run went on until the bound
					if s == healthy && !checked || s != healthy && !idle && !violated {
						t.Errorf("the summary does not fit the system:\n%s", summary)
					}
				})
			}
		})
	}
}

// The kernel treats these invariants by their types, which CheckedWhen must not hide.
func TestConditionDoesNotTurnAnInvariantOff(t *testing.T) {
	never := func(*sim.World, sim.NodeID) bool { return false }
	for _, inv := range []sim.Invariant{
		sim.ReplicasAgree(),
		sim.Assert("asserted", func(*sim.World, sim.NodeID) error { return errors.New("it is wrong") }),
		sim.AssertSends("sent", func(*sim.World, sim.NodeID, sim.NodeID, sim.Message) *sim.Violation {
			return &sim.Violation{Detail: "it is wrong"}
		}),
	} {
		w := sim.New(sim.Config{})
		defer w.Close()
		for range 2 {
			w.AddServer(sim.Go(func(p *sim.Proc) {
				p.Applied(1, p.ID().String())
				p.Send(sim.Server(1), tick{})
			}))
		}
		w.AddInvariant(sim.CheckedWhen(sim.CheckedWhen(inv, never), never))
		w.RunUntil(sim.Time(time.Second))
		if found := w.Violations(); len(found) != 1 || found[0].Property != inv.Name() {
			t.Errorf("got %v, want a violation of %s", found, inv.Name())
		}
	}
}
