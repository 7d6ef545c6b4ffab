package invariant_test

import (
	"strings"
	"testing"
	"time"

	"distsim/nodes/raft/invariant"
	"distsim/nodes/raft/members"
	"distsim/sim"
)

// Configuration is that of a command such as "voters 12".
func (f *fake) Configuration(i uint64) (c members.Config, ok bool) {
	if i == 0 {
		return members.Config{Voters: voters}, true
	}
	digits, ok := strings.CutPrefix(string(f.log[i-1].Command), "voters ")
	for _, d := range digits {
		c.Voters = append(c.Voters, sim.Server(int(d-'0')))
	}
	return c, ok
}

func (f *fake) InUse() members.Config {
	if f.inUse == nil {
		return members.Config{Voters: voters}
	}
	return members.Config{Voters: f.inUse}
}

func (f *fake) use(voters []sim.NodeID) {
	f.inUse = voters
	f.state.Configured++
}

// shrinks lets a server append and use a configuration without n3.
func (g *group) shrinks(server int) *fake {
	f := g.nodes[server-1]
	f.append(1, "voters 12")
	f.write()
	f.use(voters[:2])
	g.looks(server)
	return f
}

// commitsShrinking commits that configuration as entry 4, which n3 gets in a snapshot.
func (g *group) commitsShrinking() {
	g.shrinks(2)
	g.shrinks(1).commit(4)
	g.looks(1)
	g.nodes[2].compact(4, 1)
}

var configurationMutants = []mutant{
	{"members-in-force", "a configuration that is ignored", func(g *group) {
		g.nodes[1].append(1, "voters 12")
		g.looks(2)
	}},
	{"members-in-force", "a configuration that is in no log", func(g *group) {
		g.nodes[1].use(voters[:2])
		g.looks(2)
	}},
	{"members-in-force", "a configuration that outlives its entry", func(g *group) {
		g.shrinks(2).cut(4)
		g.looks(2)
	}},
	{"members-in-force", "a configuration that outlives its log", func(g *group) {
		g.shrinks(2).compact(3, 1)
		g.looks(2)
	}},
	{"members-in-force", "a snapshot's configuration that is ignored", func(g *group) {
		g.commitsShrinking()
		g.looks(3)
	}},
}

func TestConfigurationOfASnapshotIsAccepted(t *testing.T) {
	g := newGroup(t)
	g.commitsShrinking()
	g.nodes[2].use(voters[:2])
	if g.looks(3); len(g.found) > 0 {
		t.Errorf("rejected: %v", g.found)
	}
}

func TestCatchUp(t *testing.T) {
	for _, stuck := range []bool{false, true} {
		g := newGroup(t)
		g.all = []sim.Invariant{invariant.CatchUp(time.Second, "")}
		if g.nodes[1].commit(3); !stuck {
			g.nodes[2].commit(3)
		}
		for range 10 {
			g.w.RunUntil(g.w.Now() + sim.Time(200*time.Millisecond))
			g.looks(3)
		}
		if _, found := g.found["raft.replicas-catch-up"]; found != stuck {
			t.Errorf("n3 is stuck: %t; found %v", stuck, g.found)
		}
	}
}
