package story

import (
	"cmp"
	"slices"

	"distsim/internal/kernel/role"
	"distsim/internal/text/phrase"
	"distsim/sim"
)

// belief is what a machine shows of itself at an instant.
type belief struct {
	role   string     // as its view has it: follower; "": it shows none
	term   string     // likewise
	leader sim.NodeID // whom it takes for the leader, itself if it leads; 0: nobody
	lock   string     // in whose critical section it is; "": none
	down   bool
	paused bool
}

func (b belief) leads() bool { return role.Of(b.role) == role.Leader }

func (b belief) stands() bool { return role.Of(b.role) == role.Candidate }

// cast is what all machines of a run believed, and when.
type cast struct {
	scenes map[sim.NodeID][]scene
}

// scene is a belief from one record on.
type scene struct {
	seq uint64
	belief
}

// newCast follows the views of all machines through a trace.
func newCast(t *sim.Trace) *cast {
	c := &cast{scenes: map[sim.NodeID][]scene{}}
	views := map[sim.NodeID]map[string]sim.Field{}
	for _, r := range t.Records() {
		if r.Node == 0 {
			continue
		}
		now := c.at(r.Node, r.Seq)
		switch r.Kind {
		case sim.KindBoot:
			now = belief{}
			delete(views, r.Node)
		case sim.KindCrash, sim.KindHalt:
			now.down, now.paused, now.lock = true, false, ""
		case sim.KindPause:
			now.paused = true
		case sim.KindResume:
			now.paused = false
		}
		if len(r.Fields) > 0 {
			now = shown(views, &r, now)
		}
		c.enter(r.Node, r.Seq, now)
	}
	return c
}

// shown is a belief after a step that changed the machine's view.
func shown(views map[sim.NodeID]map[string]sim.Field, r *sim.Record, now belief) belief {
	view := views[r.Node]
	if view == nil {
		view = map[string]sim.Field{}
		views[r.Node] = view
	}
	for _, f := range r.Fields {
		if isBelief(f.Name) {
			last := phrase.LastName(f.Name)
			if first, ok := view[last]; !ok || first.Name == f.Name { // of several parts the first speaks
				view[last] = f
			}
		}
	}
	now.role, now.term, now.lock, now.leader = view["role"].Text, "", view["section"].Text, 0
	if f, ok := view["term"]; ok {
		now.term = f.Value()
	}
	if now.lock == "-" {
		now.lock = ""
	}
	for _, name := range role.Leader.Names() {
		now.leader = cmp.Or(now.leader, sim.NodeID(view[name].Int))
	}
	if now.leads() {
		now.leader = r.Node
	} else if now.leader == r.Node || now.stands() {
		now.leader = 0
	}
	return now
}

func (c *cast) enter(id sim.NodeID, seq uint64, now belief) {
	scenes := c.scenes[id]
	if n := len(scenes); n == 0 || scenes[n-1].belief != now {
		c.scenes[id] = append(scenes, scene{seq, now})
	}
}

// at is what a machine believed right after a record.
func (c *cast) at(id sim.NodeID, seq uint64) belief {
	scenes := c.scenes[id]
	i, _ := slices.BinarySearchFunc(scenes, seq+1, func(s scene, seq uint64) int { return cmp.Compare(s.seq, seq) })
	if i == 0 {
		return belief{}
	}
	return scenes[i-1].belief
}

// reign is the last time until a record that a machine led: since when, and when it stepped
// down, 0 if it still leads.
func (c *cast) reign(id sim.NodeID, seq uint64) (since, until uint64) {
	scenes := c.scenes[id]
	for i := len(scenes) - 1; i >= 0; i-- {
		switch s := &scenes[i]; {
		case s.seq > seq:
		case s.leads():
			since = s.seq
		case since != 0:
			return since, until
		default:
			until = s.seq
		}
	}
	return since, until
}

// ledBefore reports whether any machine has led before a record.
func (c *cast) ledBefore(seq uint64) bool {
	for _, scenes := range c.scenes { // any of them will do
		if slices.ContainsFunc(scenes, func(s scene) bool { return s.leads() && s.seq < seq }) {
			return true
		}
	}
	return false
}

// isBelief reports whether a field says what a node is, or whom it follows.
func isBelief(field string) bool {
	last := phrase.LastName(field)
	return last == "role" || last == "term" || last == "section" || role.Of(last) == role.Leader
}
