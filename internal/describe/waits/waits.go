package waits

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"distsim/internal/describe/activity"
	"distsim/internal/describe/faultindex"
	"distsim/internal/evidence"
	"distsim/internal/guests"
	"distsim/internal/guests/guesttrace"
	"distsim/internal/lazyregexp"
	"distsim/internal/text/phrase"
	"distsim/internal/text/words"
	"distsim/sim"
)

// A Wait is one line of the chain of waits behind a liveness violation.
type Wait struct {
	Node   sim.NodeID
	Since  sim.Time
	Record uint64 // the latest up to then
	Text   string
	Key    string // Text without times, identifiers, nodes and line numbers
	Fault  uint64 // the record of the fault that it goes back to, or that came just before it; 0: none
	Aside  bool   // it only adds to the line before it
	Proof  *evidence.Proof

	HalfOpen bool // it is on a connection whose loss the node has not noticed

	thread *guests.Thread // may be nil
	holds  bool           // it holds a mutex
}

// mostWaits is the length of a chain, without the lines of halfOpenWaits.
const mostWaits = 8

// A chain is the search for who waits for whom.
type chain struct {
	*network
	final     *guests.Snapshot
	now       sim.Time
	old       sim.Time // a wait that began before it is not just slow
	calm      sim.Time // when the last fault began or healed
	begun     sim.Time // of the operation that beyondOperation follows; a series without an attempt since then has ended
	histories map[sim.NodeID]*history
	faults    faultindex.Index

	deadlock bool // so no node but its own matters

	subject []words.Word  // of the violation
	work    []*sim.Record // the invocations, arrivals or exits by which the chain has come to its latest node

	waits   []Wait
	rooted  bool                // it has reached something that will never come
	entered map[sim.NodeID]bool // servers
	told    told
}

// told is what a chain has dealt with, so that it has no second line about it.
type told struct {
	nodes   map[sim.NodeID]bool
	conns   map[*connection]bool
	threads map[*guests.Thread]bool
	retries map[*sim.Record]bool // by their first attempt
	errors  map[string]bool      // that nodes keep logging, by their keys
}

// A history is what the trace has of a node beside its packets.
type history struct {
	boot       *sim.Record   // the latest
	ends       []*sim.Record // crashes and exits
	operations []*sim.Record // their beginnings and ends
	log        []*activity.Entry
}

func (h *history) printed(line *sim.Record) {
	if len(h.log) == 0 || !h.log[len(h.log)-1].Takes(line) {
		h.log = append(h.log, new(activity.Entry))
	}
	h.log[len(h.log)-1].Add(line)
}

// FinalSnapshot is the one of a run's liveness violation, or nil.
func FinalSnapshot(t *sim.Trace) *guests.Snapshot {
	for i := range slices.Backward(t.Snapshots) {
		if t.Snapshots[i].Final {
			return &t.Snapshots[i]
		}
	}
	return nil
}

// Explains reports whether a chain of waits can explain a violation: it is one of liveness, or a deadlock.
func Explains(v sim.Violation) bool { return v.Stalled || v.Property == guests.Deadlock }

// Of follows the waits of the nodes that a violation names, through requests and mutexes. Unless that leads to
// something that will never come, it adds the nodes that are stuck although nothing visibly waits for them, such as workers.
func Of(t *sim.Trace, v sim.Violation) []Wait {
	final := FinalSnapshot(t)
	if final == nil || !Explains(v) || !guesttrace.EvidenceOf(t).Packets || uint64(len(t.Records())) < final.Record {
		return nil
	}
	c := newChain(t, final)
	c.subject = words.Of(v.Subject)
	for _, id := range v.Nodes {
		switch {
		case !v.Stalled:
			c.fromDeadlock(id)
		case id.IsClient():
			c.fromClient(id, by(evidence.Named))
		default:
			c.keepsExiting(id, by(evidence.Named))
		}
	}
	if v.Stalled && len(c.waits) == 0 && !slices.ContainsFunc(v.Nodes, sim.NodeID.IsClient) {
		c.fromLastClient()
	}
	if v.Stalled && !c.rooted {
		c.suspects()
	}
	c.waits = shortened(c.waits)
	if v.Stalled {
		c.beyondOperation()
		c.halfOpenWaits(v)
	}
	return c.waits
}

// shortened cuts a chain to mostWaits lines: first its asides from the end, and then its middle, as the root matters more.
func shortened(waits []Wait) []Wait {
	for i := len(waits) - 1; i >= 0 && len(waits) > mostWaits; i-- {
		if waits[i].Aside {
			waits = slices.Delete(waits, i, i+1)
		}
	}
	if len(waits) > mostWaits {
		waits = slices.Delete(waits, mostWaits/2, len(waits)-mostWaits/2)
	}
	return waits
}

func newChain(t *sim.Trace, final *guests.Snapshot) *chain {
	const longestPatience = sim.Time(10 * time.Second)
	c := &chain{network: networkOf(t, final.Record), final: final, now: sim.Time(final.At),
		histories: map[sim.NodeID]*history{}, faults: faultindex.Of(t), entered: map[sim.NodeID]bool{}}
	c.told = told{nodes: map[sim.NodeID]bool{}, conns: map[*connection]bool{}, threads: map[*guests.Thread]bool{},
		retries: map[*sim.Record]bool{}, errors: map[string]bool{}}
	for i := range final.Record {
		r := &t.Records()[i]
		switch h := c.historyOf(r.Node); {
		case r.Kind == sim.KindBoot:
			h.boot = r
		case r.Kind == sim.KindCrash || r.Kind == sim.KindHalt:
			h.ends = append(h.ends, r)
		case r.Kind == sim.KindInvoke || r.Kind == sim.KindReturn:
			h.operations = append(h.operations, r)
		case r.Kind == sim.KindFault || r.Kind == sim.KindHeal:
			c.calm = r.At
		case activity.Printed(r) && strings.TrimSpace(r.Text) != "" && !strings.HasPrefix(r.Text, "distsim: "):
			h.printed(r)
		}
	}
	c.old = c.now - min((c.now-c.calm)/4, longestPatience)
	return c
}

func (c *chain) historyOf(id sim.NodeID) *history {
	if c.histories[id] == nil {
		c.histories[id] = new(history)
	}
	return c.histories[id]
}

// state is nil unless the node's program is running.
func (c *chain) state(id sim.NodeID) *guests.State { return c.final.Node(uint32(id)) }

// closureNumber changes with edits elsewhere in a function.
var closureNumber = lazyregexp.New(`\.(func|gowrap)\d+(\.\d+)*`)

// add appends a line as a hint, and returns it until the next is added.
func (c *chain) add(node sim.NodeID, since sim.Time, key, format string, args ...any) *Wait {
	records := c.trace.Records()
	after, _ := slices.BinarySearchFunc(records, since+1, func(r sim.Record, at sim.Time) int { return cmp.Compare(r.At, at) })
	c.waits = append(c.waits, Wait{
		Node: node, Since: since, Record: uint64(max(after, 1)), Proof: &evidence.Proof{Node: uint32(node)},
		Text: fmt.Sprintf(format, args...), Key: closureNumber.ReplaceAllString(key, ""),
	})
	return &c.waits[len(c.waits)-1]
}

// fromDeadlock begins with the open operation of a node, or else with a mutex, or with its main thread.
func (c *chain) fromDeadlock(id sim.NodeID) {
	s := c.state(id)
	if s == nil || len(s.Threads) == 0 {
		return
	}
	c.old, c.deadlock = c.now, true
	if open, _ := c.operationsOf(id); open != nil {
		c.fromOperation(open, s, by(evidence.Named))
	} else if !c.throughMutex(id, by(evidence.Named)) {
		c.throughThread(id, &s.Threads[0], id.String(), c.historyOf(id).boot.At, by(evidence.Named))
	}
}

// throughRequests goes on from a node that has been held up since an instant to the server that it waits for, and
// reports whether there is one. With polls, it may also be waiting for an answer to change that is no error.
func (c *chain) throughRequests(id sim.NodeID, since sim.Time, polls bool) bool {
	var best *connection
	most := 0
	for _, conn := range c.openConns(id) {
		x := conn.awaited()
		if x == nil || x.Sent.At > c.old || !c.answers(conn.Server) {
			continue
		}
		broken, linked := c.broken(conn) != nil, c.stepTo(attempt{conn, x}).link != ""
		rank := points(4, linked) + points(2, broken) + points(1, x.Sent.At >= since)
		if rank > most {
			best, most = conn, rank
		}
	}
	if best != nil {
		return c.throughConn(best, c.stepTo(attempt{best, best.awaited()}))
	}
	return c.throughRetries(id, since, polls)
}

// deadEnd tells what else is known of a node that has been held up since an instant, and that no request explains.
func (c *chain) deadEnd(id sim.NodeID, since sim.Time) {
	if c.told.nodes[id] {
		return
	}
	c.told.nodes[id] = true
	if c.throughMutex(id, step{}) || c.halfOpenSubscription(id) {
		return
	}
	defer c.asides(len(c.waits))
	if !c.symptoms(id, true) {
		fault := c.faultBefore(id, since)
		c.lastError(id, fault)
		c.changedThreads(id, fault)
	}
}

// asides marks the lines from an index on.
func (c *chain) asides(from int) {
	for i := max(from, 1); i < len(c.waits); i++ {
		c.waits[i].Aside = true
	}
}

// keepsExiting tells of a server whose latest lives have all ended by themselves, and goes on with what it retries.
func (c *chain) keepsExiting(id sim.NodeID, how step) bool {
	ends := c.historyOf(id).ends
	from := len(ends)
	for from > 0 && ends[from-1].Kind == sim.KindHalt {
		from--
	}
	exits := ends[from:]
	if n := len(exits); n < leastRetries || c.stoppedExiting(exits[n-2].At, exits[n-1].At) || c.told.nodes[id] {
		return false
	}
	c.told.nodes[id] = true
	since, why := exits[0].At, words.Quote(exits[len(exits)-1].Text, activity.LongestQuote)
	w := c.add(id, since, "keeps exiting", "%v has exited %d times since %s; the last time, %s", id, len(exits), phrase.Seconds(since), why)
	w.proves(evidence.KeepsExiting, exits...).blame(c.faultBefore(id, since))
	c.reached(how)
	c.work = lastOf(exits)
	c.entered[id] = true
	c.retriesInVain(id)
	return true
}

// stoppedExiting reports whether the next exit of a node is long overdue, given the times of its last two.
func (c *chain) stoppedExiting(previous, last sim.Time) bool {
	return last <= c.old && c.now-last > 2*(last-previous)
}

// suspects adds the nodes that are stuck by themselves.
func (c *chain) suspects() {
	c.work = nil
	locked := func(id sim.NodeID) bool { return c.throughMutex(id, step{}) }
	silent := func(id sim.NodeID) bool { return c.symptoms(id, false) }
	retries := func(id sim.NodeID) bool { return !c.rooted && c.retriesInVain(id) }
	for _, find := range []func(sim.NodeID) bool{locked, c.lostReply, c.halfOpenSubscription, silent, c.lostThread, retries} {
		for _, s := range c.final.Nodes {
			if id := sim.NodeID(s.ID); len(c.waits) < mostWaits-1 && !c.told.nodes[id] && find(id) {
				c.told.nodes[id] = true
			}
		}
	}
	for _, id := range slices.Sorted(maps.Keys(c.histories)) {
		if id.IsServer() && !c.told.nodes[id] && !c.entered[id] && !c.keepsExiting(id, step{}) {
			c.down(id, step{})
		}
	}
	defer c.asides(len(c.waits))
	for _, s := range c.final.Nodes {
		if len(c.waits) < mostWaits && !c.rooted {
			c.repeatedError(sim.NodeID(s.ID))
		}
	}
}

// points is n if a condition applies, and otherwise 0.
func points(n int, applies bool) int {
	if applies {
		return n
	}
	return 0
}
