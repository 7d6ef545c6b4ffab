package activity

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"distsim/internal/evidence"
	"distsim/internal/guests"
	"distsim/internal/guests/guesttrace"
	"distsim/internal/guests/words"
	"distsim/internal/lazyregexp"
	"distsim/sim"
	"distsim/sim/transcript/phrase"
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

	thread *guests.Thread // may be nil
	holds  bool           // it holds a mutex
}

// mostWaits is the length of a chain.
const mostWaits = 8

// A chain is the search for who waits for whom.
type chain struct {
	*links
	final   *guests.Snapshot
	now     sim.Time
	old     sim.Time // a wait that began before it is not just slow
	careers map[sim.NodeID]*career
	healed  map[uint64]sim.Time // by the record of the fault

	deadlock bool // so no node but its own matters

	subject []words.Word  // of the violation
	work    []*sim.Record // the invocations, arrivals or exits by which the chain has come to its latest node

	waits   []Wait
	rooted  bool                // it has reached something that will never come
	entered map[sim.NodeID]bool // servers
	told    map[any]bool        // links, threads and series of requests
}

// A career is what the trace has of a node beside its packets.
type career struct {
	boot       *sim.Record   // the latest
	ends       []*sim.Record // crashes and exits
	operations []*sim.Record // their beginnings and ends
	log        []*entry
}

func (l *career) printed(line *sim.Record) {
	if len(l.log) == 0 || !l.log[len(l.log)-1].takes(line) {
		l.log = append(l.log, new(entry))
	}
	l.log[len(l.log)-1].add(line)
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

// HasWaits reports whether a violation is one of liveness, or a deadlock.
func HasWaits(v sim.Violation) bool { return v.Stalled || v.Property == guests.Deadlock }

// Waits follows the waits of the nodes that a violation names, through requests and mutexes. Unless that leads to
// something that will never come, it adds the nodes that are stuck although nothing visibly waits for them, such as workers.
func Waits(t *sim.Trace, v sim.Violation) []Wait {
	final := FinalSnapshot(t)
	if final == nil || !HasWaits(v) || !guesttrace.HasGuests(t) || uint64(len(t.Records())) < final.Record {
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
	for i := len(c.waits) - 1; i >= 0 && len(c.waits) > mostWaits; i-- {
		if c.waits[i].Aside {
			c.waits = slices.Delete(c.waits, i, i+1)
		}
	}
	if len(c.waits) > mostWaits { // the root matters more than the middle
		c.waits = slices.Delete(c.waits, mostWaits/2, len(c.waits)-mostWaits/2)
	}
	return c.waits
}

// Stacks returns those of the threads in the chain of a violation, the holders of mutexes first; without any, the
// violation's own. A deadlock keeps all of its stacks, in that order. name spells a node.
func Stacks(t *sim.Trace, v sim.Violation, name func(string) string) string {
	var holders, others []Wait
	waits := Waits(t, v)
	for _, w := range waits {
		switch {
		case w.thread == nil || w.thread.Stack == "":
		case w.holds:
			holders = slices.Insert(holders, 0, w)
		default:
			others = append(others, w)
		}
	}
	beyond := func(w Wait) bool { return !slices.Contains(v.Nodes, w.Node) || w.Fault != 0 }
	if v.Stalled && v.Stack != "" && len(holders) == 0 && !slices.ContainsFunc(waits, beyond) { // it may have those of servers
		return v.Stack
	}
	var first []string
	rest := strings.Split(strings.TrimRight(v.Stack, "\n"), "\n\n")
	for _, w := range append(holders, others...) {
		own := slices.IndexFunc(rest, func(stack string) bool { return strings.HasPrefix(stack, w.thread.Name+" [") })
		if v.Stalled {
			first = append(first, name(w.Node.String())+", "+w.thread.Stack)
		} else if own >= 0 {
			first = append(first, rest[own])
			rest = slices.Delete(rest, own, own+1)
		}
	}
	if v.Stalled || len(first) == 0 {
		return cmp.Or(strings.Join(first, "\n"), v.Stack)
	}
	return strings.Join(append(first, rest...), "\n\n") + "\n"
}

func newChain(t *sim.Trace, final *guests.Snapshot) *chain {
	const longestPatience = sim.Time(10 * time.Second)
	c := &chain{links: linksOf(t, final.Record), final: final, now: sim.Time(final.At),
		careers: map[sim.NodeID]*career{}, healed: map[uint64]sim.Time{}, entered: map[sim.NodeID]bool{}, told: map[any]bool{}}
	var calm sim.Time
	for i := range final.Record {
		r := &t.Records()[i]
		switch l := c.career(r.Node); {
		case r.Kind == sim.KindBoot:
			l.boot = r
		case r.Kind == sim.KindCrash || r.Kind == sim.KindHalt:
			l.ends = append(l.ends, r)
		case r.Kind == sim.KindInvoke || r.Kind == sim.KindReturn:
			l.operations = append(l.operations, r)
		case r.Kind == sim.KindFault:
			calm = r.At
		case r.Kind == sim.KindHeal:
			calm = r.At
			c.healed[r.Cause] = r.At
		case Printed(r) && strings.TrimSpace(r.Text) != "" && !strings.HasPrefix(r.Text, "distsim: "):
			l.printed(r)
		}
	}
	c.old = c.now - min((c.now-calm)/4, longestPatience)
	return c
}

func (c *chain) career(id sim.NodeID) *career {
	if c.careers[id] == nil {
		c.careers[id] = new(career)
	}
	return c.careers[id]
}

// state is nil unless the node's program is running.
func (c *chain) state(id sim.NodeID) *guests.State { return c.final.Node(uint32(id)) }

// first reports whether something is told for the first time, and notes that it is.
func (c *chain) first(thing any) bool {
	defer func() { c.told[thing] = true }()
	return !c.told[thing]
}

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

// fromClient begins with the operations of a client that keep failing, or with its oldest open one.
func (c *chain) fromClient(id sim.NodeID, how step) {
	open, failed := c.operationsOf(id)
	which := "operations"
	if len(failed) == 0 {
		failed, which = c.failuresOfOneKind(id), "operations of one kind"
	}
	s := c.state(id)
	switch {
	case s != nil && open != nil && open.At <= c.old:
		c.fromOperation(open, s, how)
	case len(failed) > 0 && (s != nil || failed[0].At > c.old):
		c.fromFailures(failed, which, how)
	case s != nil && len(s.Threads) > 0:
		since := c.career(id).boot.At
		if operations := c.career(id).operations; len(operations) > 0 {
			since = operations[len(operations)-1].At
		}
		c.work = nil
		c.throughThread(id, &s.Threads[0], id.String(), since, how)
	}
}

// fromLastClient is for a violation that names only servers, as one of progress does, whose probe is the last client.
func (c *chain) fromLastClient() {
	for _, s := range slices.Backward(c.final.Nodes) {
		if id := sim.NodeID(s.ID); id.IsClient() {
			if open, failed := c.operationsOf(id); open != nil && open.At <= c.old || len(failed) > 0 {
				c.fromClient(id, by(evidence.Probe))
				return
			}
		}
	}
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
		c.throughThread(id, &s.Threads[0], id.String(), c.career(id).boot.At, by(evidence.Named))
	}
}

// operationsOf returns the beginning of a client's oldest open operation, and the ends of those that have failed since
// its last success, the latest first.
func (c *chain) operationsOf(id sim.NodeID) (open *sim.Record, failed []*sim.Record) {
	l, ended, succeeded := c.career(id), map[uint64]bool{}, false
	for _, r := range slices.Backward(l.operations) {
		if r.Kind == sim.KindInvoke {
			if !ended[r.K] && r.Inc == l.boot.Inc {
				open = r
			}
			continue
		}
		ended[r.K] = true
		_, why := guesttrace.CutError(r.Text)
		succeeded = succeeded || why == ""
		if !succeeded {
			failed = append(failed, r)
		}
	}
	return open, failed
}

// failuresOfOneKind is for a client whose other operations succeed. It returns the ends of the latest operations of
// one name, if those have all failed for some time.
func (c *chain) failuresOfOneKind(id sim.NodeID) (failed []*sim.Record) {
	nameOf := func(r *sim.Record) string {
		name, _, _ := strings.Cut(callOf(r), "(")
		return name
	}
	succeeded := map[string]bool{}
	for _, r := range slices.Backward(c.career(id).operations) {
		if r.Kind != sim.KindReturn {
			continue
		}
		_, why := guesttrace.CutError(r.Text)
		name := nameOf(r)
		succeeded[name] = succeeded[name] || why == ""
		if !succeeded[name] && (failed == nil || name == nameOf(failed[0])) {
			failed = append(failed, r)
		}
	}
	if len(failed) < leastRetries || failed[0].At <= c.old {
		return nil
	}
	return failed
}

// callOf is the operation of a record, without its result.
func callOf(r *sim.Record) string {
	const longest = 40
	_, call, _ := strings.Cut(r.Text, " ")
	call, _, _ = strings.Cut(call, " -> ")
	return cite(call, longest)
}

func (c *chain) fromOperation(invoke *sim.Record, s *guests.State, how step) {
	c.work = []*sim.Record{invoke}
	subject := fmt.Sprintf("%v's %s, begun at %s,", invoke.Node, callOf(invoke), phrase.Seconds(invoke.At))
	for i := range s.Threads {
		if t := &s.Threads[i]; slices.Contains(t.Operations, int(invoke.K)) {
			c.throughThread(invoke.Node, t, subject, invoke.At, how)
			return
		}
	}
	c.add(invoke.Node, invoke.At, "has an operation that does not return", "%s has not returned", subject).proves(evidence.OperationOpen, invoke)
	c.reached(how)
	c.deadEnd(invoke.Node, invoke.At)
}

func (c *chain) fromFailures(failed []*sim.Record, which string, how step) {
	const longest = 110
	last, since := failed[0], failed[len(failed)-1].At
	_, why := guesttrace.CutError(last.Text)
	text := fmt.Sprintf("%v's %s failed at %s", last.Node, callOf(last), phrase.Seconds(since))
	if len(failed) > 1 {
		text = fmt.Sprintf("%v's last %d %s have failed, since %s; the latest is %s", last.Node, len(failed), which, phrase.Seconds(since), callOf(last))
	}
	c.add(last.Node, since, "has operations that keep failing", "%s: %s", text, words.Quote(why, longest)).proves(evidence.OperationsFailed, failed...)
	c.reached(how)
	c.work = c.invocationsOf(failed)
	if running := c.state(last.Node) != nil; !c.throughRequests(last.Node, since, running) && running {
		c.deadEnd(last.Node, since)
	}
}

// throughRequests goes on from a node that has been held up since an instant to the server that it waits for, and
// reports whether there is one. With polls, it may also be waiting for an answer to change that is no error.
func (c *chain) throughRequests(id sim.NodeID, since sim.Time, polls bool) bool {
	var best *link
	most := 0
	for _, l := range c.openLinks(id) {
		x := l.awaited()
		if x == nil || x.Sent.At > c.old || !c.answers(l.Server) {
			continue
		}
		broken, linked := c.breach(l) != nil, c.stepTo(attempt{l, x}).link != ""
		rank := points(4, linked) + points(2, broken) + points(1, x.Sent.At >= since)
		if rank > most {
			best, most = l, rank
		}
	}
	if best != nil {
		return c.throughLink(best, c.stepTo(attempt{best, best.awaited()}))
	}
	return c.throughRetries(id, since, polls)
}

// deadEnd tells what else is known of a node that has been held up since an instant, and that no request explains.
func (c *chain) deadEnd(id sim.NodeID, since sim.Time) {
	if !c.first(id) {
		return
	}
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
	ends := c.career(id).ends
	from := len(ends)
	for from > 0 && ends[from-1].Kind == sim.KindHalt {
		from--
	}
	exits := ends[from:]
	if n := len(exits); n < leastRetries || exits[n-1].At <= c.old && c.now-exits[n-1].At > 2*(exits[n-1].At-exits[n-2].At) || !c.first(id) {
		return false
	}
	since, why := exits[0].At, exits[len(exits)-1].Text
	w := c.add(id, since, "keeps exiting", "%v has exited %d times since %s; the last time, %s", id, len(exits), phrase.Seconds(since), words.Quote(why, longestQuote))
	w.proves(evidence.KeepsExiting, exits...).blame(c.faultBefore(id, since))
	c.reached(how)
	c.work = lastOf(exits)
	c.entered[id] = true
	c.retriesInVain(id)
	return true
}

// suspects adds the nodes that are stuck by themselves.
func (c *chain) suspects() {
	c.work = nil
	locked := func(id sim.NodeID) bool { return c.throughMutex(id, step{}) }
	silent := func(id sim.NodeID) bool { return c.symptoms(id, false) }
	retries := func(id sim.NodeID) bool { return !c.rooted && c.retriesInVain(id) }
	for _, find := range []func(sim.NodeID) bool{locked, c.lostReply, c.halfOpenSubscription, silent, c.lostThread, retries} {
		for _, s := range c.final.Nodes {
			if id := sim.NodeID(s.ID); len(c.waits) < mostWaits-1 && !c.told[id] && find(id) {
				c.told[id] = true
			}
		}
	}
	for _, id := range slices.Sorted(maps.Keys(c.careers)) {
		if id.IsServer() && !c.told[id] && !c.entered[id] && !c.keepsExiting(id, step{}) {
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

// faultBefore is the latest fault up to an instant that may have reached a node: one on it, on one of its peers, or on the network.
func (c *chain) faultBefore(id sim.NodeID, at sim.Time) *sim.Struck {
	reached := map[sim.NodeID]bool{id: true}
	for _, l := range c.all {
		if l.Client.Node == id {
			reached[l.Server.Node] = true
		}
	}
	for i := range slices.Backward(c.trace.Struck) {
		f := &c.trace.Struck[i]
		near := len(f.Nodes) == 0 && !strings.HasSuffix(f.Kind, "_connection") || slices.ContainsFunc(f.Nodes, func(n sim.NodeID) bool { return reached[n] })
		if near && c.began(f) <= at && Disturbs(*f) {
			return f
		}
	}
	return nil
}

// began is when a fault took effect; 0 for none.
func (c *chain) began(f *sim.Struck) sim.Time {
	if f == nil {
		return 0
	}
	return c.trace.At(cmp.Or(f.Send, f.Fault)).At
}

// blame notes the fault of a line; it may be nil.
func (w *Wait) blame(f *sim.Struck) {
	if f != nil {
		w.Fault = f.Fault
	}
}
