package maelstrom

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"distsim/checker"
	"distsim/internal/text/english"
	"distsim/sim"
	"distsim/sim/history"
)

// Handling a message takes no virtual time, so work that never ends would make a run very slow. Maelstrom accepts
// such work unless it grows. All limits count messages, so a seed always gives the same run.
//
//	messages that cause each other without end    are slowed down, and are a storm if ever more of them are in flight
//	messages that multiply                        are a storm
//	other floods, as from a timer of 1 ms         cut the run short, undecided
//	a thread that polls                           is a hang if requests go unanswered

// LoopMark begins the names of the coverage points that describe a loop.
const LoopMark = "loop: "

const (
	deep          = 20     // the length from which a chain of messages may be a loop
	freePerSecond = 1000   // messages of a loop that cost too little to matter
	mostIdle      = 4000   // messages of long chains, beyond the free ones, while no client waits
	mostServing   = 10_000 // the same while a client waits,
	perAnswer     = 200    // and this many for each response
	mostRapid     = 8000   // messages that timers send in rapid succession, beyond the free ones
	slowedTotal   = 5000   // messages that a slowed loop may send in a whole run

	rapid = 5 * time.Millisecond
)

// loops watches the messages of one run.
type loops struct {
	waiting map[sim.NodeID]bool // clients whose request a node has read, and not answered

	second      meter
	generations []int // how many messages had each depth

	idle, timed bucket
	serving     int
	types       tally                      // of deep messages
	lastTimed   map[[2]sim.NodeID]sim.Time // by link
	timedTypes  tally

	slowed                string             // describes the loop, once it is slowed down
	held                  map[sim.NodeID]int // how many messages each node holds back
	quarter, half         sim.Time           // of the operations after that; growth is measured against the time between them
	heldThen, deepestThen int                // the most in that time

	cut  string                // why the run was cut short
	busy map[sim.NodeID]string // a thread of the node that polls, as a clause
}

func newLoops() loops {
	return loops{generations: make([]int, 50*deep), waiting: map[sim.NodeID]bool{}, types: tally{}, timedTypes: tally{},
		lastTimed: map[[2]sim.NodeID]sim.Time{}, held: map[sim.NodeID]int{}, busy: map[sim.NodeID]string{}}
}

func (l *loops) restarted(node sim.NodeID) {
	delete(l.held, node)
	delete(l.busy, node)
}

// A bucket counts messages, and leaks the free ones.
type bucket struct {
	level int
	at    sim.Time
}

func (b *bucket) add(now sim.Time) int {
	const each = sim.Time(time.Second / freePerSecond)
	leaked := (now - b.at) / each
	b.level, b.at = max(0, b.level-int(leaked))+1, b.at+leaked*each
	return b.level
}

// tally counts messages by type.
type tally map[string]int

// String names the commonest types.
func (t tally) String() string {
	types := slices.SortedFunc(maps.Keys(t), func(a, b string) int { return cmp.Or(t[b]-t[a], cmp.Compare(a, b)) })
	most := t[types[0]]
	types = slices.DeleteFunc(types[:min(len(types), 4)], func(name string) bool { return t[name]*10 < most })
	slices.Sort(types)
	if len(types) == 1 {
		return "the type " + types[0]
	}
	return "the types " + strings.Join(types, ", ")
}

// meter counts what programs send in one virtual second.
type meter struct {
	since           sim.Time
	messages, bytes int
	types           tally
}

// admit counts a message that the program has printed, and reports whether the run goes on.
func (n *node) admit(to sim.NodeID, m *message) bool {
	const mostMessages, perOperationAndNode, mostBytes = 20_000, 20, 256 << 20
	c, l, s := n.cluster, &n.cluster.loops, &n.cluster.loops.second
	if now := c.world.Now(); s.types == nil || now-s.since >= sim.Time(time.Second) {
		*s = meter{since: now, types: tally{}}
	}
	s.bytes += len(m.body)
	s.types[m.TypeName()]++
	if l.waiting[to] {
		delete(l.waiting, to)
		l.serving, l.idle.level, l.timed.level = l.serving-perAnswer, l.idle.level-2*c.nodes, l.timed.level-2*c.nodes
	}
	if m.depth < deep {
		s.messages++
	}
	if m.depth < len(l.generations) {
		l.generations[m.depth]++
	}
	if s.messages <= mostMessages+perOperationAndNode*int(c.rate+1)*c.nodes && s.bytes <= mostBytes {
		return true
	}
	flood := fmt.Sprintf("the nodes sent %s messages with %s bytes within a second, most of %v", english.Thousands(s.messages), english.Thousands(s.bytes), s.types)
	if n.checkMultiplying(flood); !n.failed {
		n.cutShort(flood)
	}
	return false
}

// manyInFlight is more than a loop on each link explains.
func (c *cluster) manyInFlight() int { return 2*c.nodes*c.nodes + 8 }

// checkMultiplying reports a storm if chains of messages branch ever further. Otherwise later generations are no larger
// than earlier ones.
func (n *node) checkMultiplying(what string) {
	sizes := n.cluster.loops.generations
	if peak := slices.Index(sizes, slices.Max(sizes)); peak >= 4 && sizes[peak] >= 2*sizes[peak/2] && sizes[peak] > n.cluster.manyInFlight() {
		n.fail(stormProperty, "is in a message storm that grows: %s; does each message cause several others?", what)
	}
}

func (n *node) cutShort(why string) {
	c := n.cluster
	n.failed = true
	c.loops.cut = cmp.Or(c.loops.cut, fmt.Sprintf("the run was cut short at %.3fs, as it would take too long: %s. Send less often", time.Duration(c.world.Now()).Seconds(), why))
	c.world.Stop()
}

// arrive delivers a message, or holds it back if it belongs to a loop.
func (n *node) arrive(from sim.NodeID, m *message) {
	l := &n.cluster.loops
	switch {
	case from.IsClient() && !isService(from):
		l.waiting[from] = true
	case m.depth >= deep:
		n.countDeep(m)
	case m.depth == 0 && !m.response:
		n.countTimed(from, m)
	}
	if l.slowed == "" || m.depth < deep {
		n.deliver(m)
		return
	}
	if n.held = append(n.held, m); len(n.held) == 1 {
		n.armRelease()
	}
	l.held[n.Proc().ID()] = len(n.held)
}

func (n *node) countTimed(from sim.NodeID, m *message) {
	l, now, link := &n.cluster.loops, n.cluster.world.Now(), [2]sim.NodeID{from, n.Proc().ID()}
	gap := time.Duration(now - l.lastTimed[link])
	if l.lastTimed[link] = now; gap == 0 || gap > rapid {
		return
	}
	if l.timedTypes[m.TypeName()]++; l.timed.add(now) > mostRapid {
		n.cutShort(fmt.Sprintf("timers send messages of %v in a loop, less than %v apart", l.timedTypes, rapid))
	}
}

func (n *node) countDeep(m *message) {
	c, l, now := n.cluster, &n.cluster.loops, n.cluster.world.Now()
	l.types[m.TypeName()]++
	if l.slowed != "" {
		return
	}
	if len(l.waiting) > 0 {
		l.serving++
	} else {
		l.idle.add(now)
	}
	if l.idle.level > mostIdle || l.serving > mostServing+int(now/sim.Time(time.Second))*freePerSecond {
		l.slowed = fmt.Sprintf("messages of %v cause each other without a pause", l.types)
		rest := max(0, sim.Time(c.end())-now)
		l.quarter, l.half = now+rest/4, now+rest/2
		if n.checkMultiplying(l.slowed); !n.failed {
			n.Proc().Reached(LoopMark + l.slowed + "; the simulator has slowed them down")
		}
	}
}

// releaseDue is when a node reads the next message that it holds back.
type releaseDue struct{}

func (releaseDue) TypeName() string { return "slowed-loop" }

func (n *node) armRelease() {
	n.Proc().Arm(releaseDue{}, (n.cluster.end()+recovery)*time.Duration(n.cluster.nodes)/slowedTotal)
}

// release delivers the oldest and the deepest message in turn, so that a chain that has an end reaches it.
func (n *node) release() {
	i := 0
	if n.turns++; n.turns%2 == 0 {
		i = slices.Index(n.held, slices.MaxFunc(n.held, func(a, b *message) int { return a.depth - b.depth }))
	}
	m := n.held[i]
	if n.held = slices.Delete(n.held, i, i+1); len(n.held) > 0 {
		n.armRelease()
	}
	n.cluster.loops.held[n.Proc().ID()] = len(n.held)
	if n.checkGrowth(m.depth); !n.failed {
		n.deliver(m)
	}
}

// checkGrowth reports a storm if a chain has outlasted all earlier ones, and the messages in flight have grown by half.
func (n *node) checkGrowth(depth int) {
	c, l := n.cluster, &n.cluster.loops
	held := 0
	for i := range c.nodes {
		held += l.held[sim.Server(i+1)]
	}
	switch now := c.world.Now(); {
	case now < l.quarter:
	case now <= l.half || l.heldThen == 0:
		l.heldThen, l.deepestThen = max(l.heldThen, held), max(l.deepestThen, depth)
	case held > c.manyInFlight() && 2*held > 3*l.heldThen && depth > l.deepestThen+deep:
		n.fail(stormProperty, "is in a message storm that grows: %s, and the number in flight has risen from %s to %s; does each message cause another?",
			l.slowed, english.Thousands(l.heldThen), english.Thousands(held))
	}
}

// Busy implements stdio.Console.
func (n *node) Busy(where string) {
	if l, id := &n.cluster.loops, n.Proc().ID(); l.busy[id] == "" {
		l.busy[id] = strings.TrimSpace("is in a busy loop that never waits " + brief(where))
		n.Proc().Reached(LoopMark + "a thread " + l.busy[id])
	}
}

// timely are the properties that a correct program can violate if its messages are slow.
var timely = []string{succeedsProperty, "availability", "echoed", "no-lost-item", "counter-exact", "all-sends-polled",
	"on-every-node", "replicas-converge", "final-reads-answered", "definite-errors"}

// qualify withdraws the violations that slowing a loop may have caused, and blames a busy thread for a lack of responses.
func (l *loops) qualify(results []checker.Result) []checker.Result {
	var hang []checker.Result
	for i, r := range results {
		switch {
		case r.Verdict != checker.Violated:
		case l.slowed != "" && slices.Contains(timely, strings.TrimPrefix(r.Property, extra)):
			results[i] = checker.Result{Property: r.Property, Verdict: checker.Unknown,
				Detail: fmt.Sprintf("%s, so the simulator has slowed them down, which may be why this happened: %s", l.slowed, r.Detail)}
		case hang == nil && (r.Property == succeedsProperty || r.Property == "echoed"):
			hang = l.hang(&r.Ops[0])
		}
	}
	return append(hang, results...)
}

func (l *loops) hang(op *history.Op) []checker.Result {
	node := requestOf(op).target()
	if l.busy[node] == "" || !strings.HasPrefix(op.Note, timedOut) {
		return nil
	}
	return []checker.Result{violated(hangProperty, fmt.Sprintf("%s got %s, and a thread of %v %s", call(op), op.Note, node, l.busy[node]), op)}
}
