package engine

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"distsim/internal/kernel/display"
	"distsim/internal/run"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// This file reads the task of each challenge as a student would: from the moves, and from what the player shows until the
// simulator ends the faults. It uses neither the properties of the scenarios nor package challenge.

// played is a sequence of moves, and its run.
type played struct {
	moves []handMove
	*run.Result
}

type handMove struct {
	text string
	at   sim.Time
}

// A task says whether the last of the runs that a student has made, move by move, does what it asks.
type task func(history []played) bool

func lastRun(does func(played) bool) task {
	return func(history []played) bool { return does(history[len(history)-1]) }
}

// picture is what the player shows at a record.
type picture struct {
	sim.Record
	fields  map[sim.NodeID]map[string]sim.Field
	items   map[sim.NodeID]map[display.Key]display.Item
	stopped map[sim.NodeID]bool
}

func (p played) end() sim.Time { return p.Phases[0].To }

func (p played) pictures(yield func(*picture) bool) {
	x := &picture{fields: map[sim.NodeID]map[string]sim.Field{}, items: map[sim.NodeID]map[display.Key]display.Item{}, stopped: map[sim.NodeID]bool{}}
	for _, x.Record = range p.Trace.Records() {
		if x.At > p.end() || x.At == p.end() && x.Kind == sim.KindHeal {
			return
		}
		switch x.Kind {
		case sim.KindBoot, sim.KindCrash:
			x.fields[x.Node], x.items[x.Node] = map[string]sim.Field{}, map[display.Key]display.Item{}
			x.stopped[x.Node] = x.Kind == sim.KindCrash
		case sim.KindPause, sim.KindResume:
			x.stopped[x.Node] = x.Kind == sim.KindPause
		}
		for _, f := range x.Fields {
			x.fields[x.Node][f.Name] = f
		}
		for _, item := range p.Displayed[x.Seq] {
			x.items[x.Node][item.Key] = item
			if item.Removed {
				delete(x.items[x.Node], item.Key)
			}
		}
		if !yield(x) {
			return
		}
	}
}

// sideAt has the nodes that the moves have split off at an instant.
func (p played) sideAt(at sim.Time) (side []string) {
	for _, m := range p.moves {
		switch words := strings.Fields(m.text); {
		case m.at > at:
		case words[0] == "split":
			side = strings.Split(words[1], ",")
		case words[0] == "heal":
			side = nil
		}
	}
	return side
}

func (p played) uses(word string) bool {
	return slices.ContainsFunc(p.moves, func(m handMove) bool { return slices.Contains(strings.Fields(m.text), word) })
}

// "Split and heal the network so that the store acknowledges a write, and then discards it."
func losesWrite(p played) bool {
	return slices.ContainsFunc(p.Operations, func(o history.Op) bool {
		put, _ := o.Input.(ops.Op)
		if put.Kind != ops.Put || o.Outcome != history.OK {
			return false
		}
		server := p.Trace.At(p.Trace.At(o.Returned).Cause).Peer
		other := discardsFor(p, server, put.Value)
		return other != 0 && splitDuring(p, o, server, other)
	})
}

// discardsFor is the server whose store replaces a value of x on another without ever having had it; 0: none does.
func discardsFor(p played, server sim.NodeID, value string) sim.NodeID {
	var since []string // the value, and those that have overwritten it on the server
	had := map[sim.NodeID][]string{}
	for x := range p.pictures {
		now := x.items[x.Node][display.Key{Kind: display.Value, Name: "x"}].Text
		if !slices.Contains(had[x.Node], now) {
			had[x.Node] = append(had[x.Node], now)
		}
		copies := x.Kind == sim.KindDeliver && p.Trace.NameOf(&x.Core) == "primary.Copy"
		switch {
		case x.Node != server:
		case x.Kind == sim.KindCrash:
			since = nil
		case copies && since != nil:
			if slices.ContainsFunc(since, func(v string) bool { return slices.Contains(had[x.Peer], v) }) {
				return 0
			}
			return x.Peer
		case now == value && since == nil, since != nil && x.Peer.IsClient() && p.Displayed[x.Seq] != nil:
			since = append(since, now)
		}
	}
	return 0
}

// splitDuring reports whether a split has hidden a running server from the one that acknowledged a write.
func splitDuring(p played, o history.Op, server, other sim.NodeID) (hidden bool) {
	for x := range p.pictures {
		side := p.sideAt(x.At)
		apart := slices.Contains(side, server.String()) != slices.Contains(side, other.String())
		switch {
		case x.Seq > o.Returned:
			return hidden
		case apart && x.Node == other && x.Kind == sim.KindTimer:
			hidden = true
		case x.Node == server && x.Peer == other && x.Kind == sim.KindDeliver && x.Seq < o.Invoked:
			hidden = false
		}
	}
	return hidden
}

// "Keep a running participant in doubt, with its account locked, for more than 2 seconds."
func blocksCommit(p played) bool {
	type doubt struct {
		node        sim.NodeID
		transaction string
	}
	waited := map[doubt]sim.Time{}
	var waiting []doubt
	var last sim.Time
	for x := range p.pictures {
		for _, d := range waiting {
			waited[d] += x.At - last
			if waited[d] > sim.Time(2*time.Second) {
				return true
			}
		}
		waiting, last = nil, x.At
		for _, node := range []sim.NodeID{sim.Server(2), sim.Server(3)} {
			for _, item := range x.items[node] {
				if item.Kind == display.Transaction && item.N == 1 && !x.stopped[node] {
					waiting = append(waiting, doubt{node, item.Name})
				}
			}
		}
	}
	return false
}

// "Make a clock more than 5% fast or slow, and then get c1 and c2 into the critical section together, without a pause or an early timer."
func hasTwoHolders(p played) bool {
	for x := range p.pictures {
		if x.fields[sim.Client(1)]["section"].Text != "" && x.fields[sim.Client(2)]["section"].Text != "" {
			return p.skewsBefore(x.At) && !p.uses("pause") && !p.uses("fire")
		}
	}
	return false
}

// skewsBefore reports whether a move before an instant sets a clock's rate below 0.95 or above 1.05.
func (p played) skewsBefore(at sim.Time) bool {
	return slices.ContainsFunc(p.moves, func(m handMove) bool {
		_, number, _ := strings.Cut(m.text, " rate ")
		rate, err := strconv.ParseFloat(number, 64)
		return err == nil && m.at < at && (rate < 0.95 || rate > 1.05)
	})
}

// "Get a committed entry overwritten."
func overwritesCommitted(p played) bool {
	committed := map[int64]int64{} // terms, by index
	type place struct {
		node  sim.NodeID
		index int64
	}
	stored := map[place]int64{}
	for x := range p.pictures {
		if p.Displayed[x.Seq] == nil {
			continue
		}
		for _, e := range x.items[x.Node] {
			if e.Kind != display.Entry {
				continue
			}
			was := stored[place{x.Node, e.Index}]
			if was != 0 && was != e.N && was == committed[e.Index] {
				return true
			}
			stored[place{x.Node, e.Index}] = e.N
			if commit := x.items[x.Node][display.Key{Kind: display.Log, Name: e.Name}].N; e.Index <= commit && committed[e.Index] == 0 {
				committed[e.Index] = e.N
			}
		}
	}
	return false
}

// "Leave all servers running, but unable to elect a leader. Now cure it, with a move at least two terms later."
func curesLivelock(history []played) bool {
	var caused *sim.Time
	for _, p := range history {
		at := p.moves[len(p.moves)-1].at
		if caused != nil && highestTerm(p, at) < highestTerm(p, *caused)+2 {
			caused = nil
		}
		if caused == nil && allRun(p) && !electsLeader(p) {
			caused = &at
		}
	}
	now := history[len(history)-1]
	return caused != nil && allRun(now) && electsLeader(now)
}

func highestTerm(p played, at sim.Time) (term int64) {
	for x := range p.pictures {
		if x.At <= at {
			term = max(term, x.fields[x.Node]["raft.term"].Int)
		}
	}
	return term
}

func allRun(p played) bool {
	var last *picture
	for last = range p.pictures {
	}
	return p.sideAt(p.end()) == nil && !slices.ContainsFunc(p.Servers, func(id sim.NodeID) bool { return last.stopped[id] })
}

// electsLeader reports whether a server leads when the run is over.
func electsLeader(p played) bool {
	leads := map[sim.NodeID]bool{}
	for _, r := range p.Trace.Records() {
		leads[r.Node] = leads[r.Node] && r.Kind != sim.KindCrash
		for _, f := range r.Fields {
			if f.Name == "raft.role" {
				leads[r.Node] = f.Text == "leader"
			}
		}
	}
	return slices.ContainsFunc(p.Servers, func(id sim.NodeID) bool { return leads[id] })
}
