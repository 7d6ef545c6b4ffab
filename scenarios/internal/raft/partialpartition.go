package raft

import (
	"fmt"
	"time"

	"distsim/faults"
	"distsim/internal/hunt/engine"
	"distsim/nodes/kv"
	"distsim/nodes/raft"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
	"distsim/sim/history/ops"
)

// Half of the links between servers fail, and each server still reaches a majority. One that no longer
// hears the leader campaigns in a higher term, others follow it there, and the leader steps down. Any
// next leader has servers that do not hear it either, so there is an election after the other for as long
// as the links are down. (Cloudflare 2020, "A Byzantine failure in the real world"; there it was one link
// of three servers. Here that ends as soon as the server with both links is elected.)

// lastingLeader is the property that a group which can elect a leader keeps it.
const lastingLeader = "lasting-leader"

// partialPartition is Raft as in the paper.
func partialPartition() *engine.Scenario {
	s := someLinksDown("raft-partial-partition", "a partial partition: leaders keep changing")
	s.Twin = "raft-partial-prevote"
	declare := s.Declare
	s.Declare = func(v engine.Values) engine.Declaration {
		d := declare(v)
		d.Properties = append(d.Properties, engine.Declared{Property: lastingLeader, Promise: engine.AlwaysFails})
		return d
	}
	upgradable(s, kv.Config{})
	return s
}

// partialPartitionPreVote is its fix: a server asks first, and those who hear a leader refuse.
func partialPartitionPreVote() *engine.Scenario {
	s := someLinksDown("raft-partial-prevote", "PreVote and CheckQuorum keep the leader")
	s.Twin = "raft-partial-partition"
	s.Params = append(s.Params, partialParam("at most 7 nodes"))
	declare := s.Declare
	s.Declare = func(v engine.Values) engine.Declaration {
		d := declare(v)
		partly(d.Live, v)
		return d
	}
	features{ // transfers and membership changes replace leaders on purpose
		fixed: map[string]string{"prevote": "true", "checkquorum": "true", "handover": "0s", "changes": "none", "every": "0s", "scale": "1"},
		draws: kit.Draws{"nodes": kit.Counts(5, 5, 6, 7), "clients": kit.Counts(1, 3, 6), "keys": kit.Counts(1, 4), "partial": {"false", "true"}},
		think: ringThink,
	}.addTo(s)
	build := s.Build
	s.Build = func(b *engine.Build) {
		build(b)
		addLastingLeader(b)
	}
	return s
}

const (
	linksFail = 500 * time.Millisecond
	linksDown = 8 * time.Second
)

// ringThink spreads the operations over the time in which links are down.
var ringThink = sim.Uniform(0, 200*time.Millisecond)

func someLinksDown(name, shows string) *engine.Scenario {
	return &engine.Scenario{
		Name:     name,
		Shows:    shows,
		Problems: []string{"livelock"},
		Params:   kit.KVParams("5", 5),
		Declare: func(v engine.Values) engine.Declaration {
			d := declareRaft(v)
			d.Chaos = linksFail + linksDown
			d.Least, d.Model.Most = d.Chaos, linksDown
			return d
		},
		Config: func(engine.Values) sim.Config { return sim.Config{Net: kit.LAN(), Disk: kit.Disks()} },
		Script: func(engine.Values, uint64) []faults.Entry {
			return []faults.Entry{{Fault: faults.MajoritiesRing{}, At: sim.Time(linksFail), For: linksDown}}
		},
		Build: func(b *engine.Build) {
			kit.AddServers(b, kv.Config{})
			kit.AddKVClients(b, ringThink)
			addLastingLeader(b)
		},
		Judge:      kit.JudgeKV,
		Operations: ops.KV(),
		Tolerates:  []string{kit.AllDown, kit.ClockRates},
	}
}

// leaderships counts the leaders while links are down.
type leaderships struct {
	count  int64
	latest raft.Term

	elections int64     // as count, but without a leader from before
	earlier   raft.Term // the latest that had a leader before the links failed
}

// addLastingLeader allows five elections while links are down, for what the network loses besides.
func addLastingLeader(b *engine.Build) {
	e := &leaderships{}
	b.World.AddInvariant(sim.Observe(e.look), sim.Assert(lastingLeader, func(w *sim.World, node sim.NodeID) error {
		if e.count <= 5 {
			return nil
		}
		return fmt.Errorf("%v leads term %d, the sixth leader since the links failed, although every server reaches a majority", node, e.latest)
	}))
	b.Count("elections while links are down", func() (int64, bool) { return e.elections, true })
}

func (e *leaderships) look(w *sim.World, node sim.NodeID) {
	now := time.Duration(w.Now())
	if now > linksFail+linksDown || !kit.Leads(w, node) {
		return
	}
	switch term := w.Node(node).(*kv.Server).Raft().Term(); {
	case now < linksFail:
		e.earlier = max(e.earlier, term)
	case term > e.latest:
		e.latest = term
		e.count++
		if term > e.earlier {
			e.elections++
		}
	}
}
