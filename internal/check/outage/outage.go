// Package outage defines an outage, finds the longest one of a run, and checks a bound on it.
//
// An outage is a stretch of time in which the faults allow service and do not change, a client asks, and no operation
// succeeds. A client asks while it has an open operation, between two that do not succeed, and while it keeps sending to
// servers after one that has not succeeded. The start of a run, before its first success and its first fault, is no outage.
//
// The faults allow service if enough servers are healthy and connected, and all others are down, paused or cut off from
// them in both directions. A client counts if it is healthy, and connected to each of those servers. Wrong clocks, a long
// queue at a disk and the usual loss of the network are no excuse.
//
// So these are no outages: a time in which only some clients or keys are served, one in which a server or a link between
// servers is slow, lossy or cut in one direction, and one in which the faults keep changing. A Watch notes long waits of the
// first two sorts, and counts some of them after all; see leftout.go and starved.go.
package outage

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"distsim/internal/evidence"
	"distsim/internal/kernel"
	"distsim/internal/kernel/startup"
	"distsim/internal/text/english"
	"distsim/internal/text/phrase"
	"distsim/sim"
	"distsim/sim/history"
)

// Property is the name of the bound.
const Property = "max-outage"

// An Outage is how long one has lasted.
type Outage struct {
	Length time.Duration `json:"ns"`
	Open   bool          `json:"open,omitempty"` // no success has ended it, so it might have lasted longer
}

// String is its length in words.
func (o Outage) String() string {
	text := Rounded(o.Length).String()
	if o.Open {
		return "at least " + text
	}
	return text
}

// A Watch follows the outages of one run. With a bound it is an invariant.
type Watch struct {
	Longest Outage

	Served     time.Duration // the longest that a success has ended
	Unfinished time.Duration // the longest in which a client has given up, or that no success has followed

	// Only an experiment has these. They are the longest while some server is out.
	Failover   time.Duration // that a success has ended
	NoFailover time.Duration // that none has ended

	// Only a watch with a bound has these.
	NoMajority, Impaired, Starved LeftOut
	Survived                      []string // the regions of Needs without which an operation has begun and succeeded

	world *sim.World
	needs Needs
	bound time.Duration // 0: none

	open      []int         // the operations that may reach into the current gap, as indexes of the history
	seen      int           // how many of the history have been added to those
	unserved  wait          // the longest outage since the last success
	begun     time.Duration // when Check last saw a run without any success or fault
	survival  int64         // the change of the faults that Survived is complete for
	next      sim.Time      // look for an outage
	nextOwn   sim.Time      // look for a starved client
	fairness  fairness
	violation *sim.Violation
}

// Start watches a world from now on. A bound of 0 is none.
func Start(w *sim.World, needs Needs, bound time.Duration) *Watch {
	x := &Watch{world: w, needs: needs, bound: bound, survival: -1}
	gap := &w.Internals().State().Gap
	gap.Watch = func(served uint32) { x.measure(sim.NodeID(served)) }
	gap.Failed, gap.Searches = map[uint32]int{}, map[int]startup.Sendings{}
	gap.Routines, gap.Silence = map[startup.Routine]bool{}, int64(x.bound)
	if bound > 0 {
		x.fairness.served = map[int]time.Duration{}
		w.AddInvariant(x)
	}
	return x
}

// Finish measures the outage in which the run ends, and stops watching.
func (x *Watch) Finish() {
	if gap := &x.world.Internals().State().Gap; gap.Watch != nil {
		x.measure(0)
		gap.Watch = nil
	}
	if !x.servedAfter(x.unserved) {
		x.Unfinished = max(x.Unfinished, x.unserved.length())
	}
	if x.violation != nil {
		x.NoMajority, x.Impaired, x.Starved = LeftOut{}, LeftOut{}, LeftOut{} // they may be the very wait that has counted
		x.world.Report(*x.violation)
	}
}

// Name implements sim.Invariant.
func (*Watch) Name() string { return Property }

// Check implements sim.Invariant. It ends a run soon after its bound is exceeded, and not only when the outage is over.
func (x *Watch) Check(w *sim.World, _ sim.NodeID) *sim.Violation {
	const looks, ownLooks = 16, 2 // within one bound
	now, gap := w.Now(), &w.Internals().State().Gap
	switch {
	case gap.Watch == nil:
	case !gap.Begun:
		x.begun = time.Duration(now)
	case now-sim.Time(gap.From) > sim.Time(x.bound) && now >= x.next:
		x.next = now + sim.Time(x.bound/looks)
		x.measure(0)
	case now >= x.nextOwn:
		x.nextOwn = now + sim.Time(x.bound/ownLooks)
		x.seekStarved()
	}
	return x.violation
}

// measure looks for an outage in the time since the last success or change of the faults. Its argument is the client whose
// success ends that time, or 0.
func (x *Watch) measure(served sim.NodeID) {
	w := x.world
	gap, h := &w.Internals().State().Gap, w.PeekHistory()
	from, now := time.Duration(max(gap.From, w.Internals().FaultsChanged())), time.Duration(w.Now())
	for ; x.seen < len(h); x.seen++ {
		x.open = append(x.open, x.seen)
	}
	x.open = slices.DeleteFunc(x.open, func(i int) bool {
		if i >= len(h) || h[i].Setup {
			return true
		}
		latest, failed := gap.Failed[uint32(sim.Client(h[i].ID.Client))] // its client may still begin a search
		return x.askedUntil(i, now) <= from && (!failed || latest != i)
	})
	if !gap.Begun || len(x.open) == 0 {
		return
	}
	if now-max(from, h[x.open[0]].InvokedAt) > x.least() {
		for _, servers := range x.needs.serving(w) {
			x.count(x.longestWait(from, servers, reaches), servers, served)
		}
		x.measureLeftOut(from, served)
	}
	if x.bound == 0 || len(x.Survived) == len(x.needs.Regions) {
		gap.Least = int64(x.least())
	} else if served != 0 {
		x.noteSurvival(served)
	}
}

// least is the length up to which an outage changes no result.
func (x *Watch) least() time.Duration {
	if x.needs.Experiment {
		return x.Failover
	}
	return x.Served
}

// count enters an outage, in which some servers should have served.
func (x *Watch) count(longest wait, servers []sim.NodeID, served sim.NodeID) {
	length := longest.length()
	switch {
	case length == 0:
		return
	case x.world.Halted(longest.client):
		x.Unfinished = max(x.Unfinished, length)
	case served != 0:
		x.Served = max(x.Served, length)
	case length > x.unserved.length() || x.servedAfter(x.unserved):
		x.unserved = longest
	}
	switch {
	case !x.needs.Experiment || len(servers) == x.world.ServerCount():
	case served != 0:
		x.Failover = max(x.Failover, length)
	default:
		x.NoFailover = max(x.NoFailover, length)
	}
	if length > x.Longest.Length {
		x.Longest = Outage{length, served == 0}
	}
	if x.bound > 0 && length > x.bound && x.violation == nil {
		x.violation = x.violationOf(longest.from, longest.client, servers)
	}
}

// servedAfter reports whether an operation has succeeded since the end of a wait.
func (x *Watch) servedAfter(earlier wait) bool {
	return slices.ContainsFunc(x.world.PeekHistory(), func(op history.Op) bool { return op.Outcome == history.OK && op.ReturnedAt >= earlier.to })
}

// noteSurvival follows the success of a client. That must have begun its operation under the present faults.
func (x *Watch) noteSurvival(client sim.NodeID) {
	w := x.world
	h, changed := w.PeekHistory(), w.Internals().FaultsChanged()
	isNew := func(i int) bool { return sim.Client(h[i].ID.Client) == client && int64(h[i].InvokedAt) >= changed }
	if x.survival == changed || !slices.ContainsFunc(x.open, isNew) {
		return
	}
	for _, servers := range x.needs.serving(w) {
		if !reaches(w, client, servers) {
			continue
		}
		x.survival = changed
		for _, name := range x.needs.Regions {
			mayServe := func(id sim.NodeID) bool {
				isUp := w.Internals().Condition(uint32(id)) != kernel.Out
				return w.Trace().Regions[id] == name && (slices.Contains(servers, id) || isUp && hasLink(w, client, []sim.NodeID{id}))
			}
			if !slices.ContainsFunc(w.Servers(), mayServe) && !slices.Contains(x.Survived, name) {
				x.Survived = append(x.Survived, name)
			}
		}
	}
}

// A wait is a time in which a client is asking.
type wait struct {
	from, to time.Duration
	client   sim.NodeID
}

func (w wait) length() time.Duration { return w.to - w.from }

// longestWait is the longest time in a gap throughout which some client that can reach the servers is asking.
func (x *Watch) longestWait(from time.Duration, servers []sim.NodeID, reaches func(*sim.World, sim.NodeID, []sim.NodeID) bool) (longest wait) {
	h, now := x.world.PeekHistory(), time.Duration(x.world.Now())
	var all []wait
	failed := map[sim.NodeID]time.Duration{} // when the last operation of a client has ended in vain
	for _, i := range x.open {
		op := &h[i]
		next := wait{max(op.InvokedAt, from), x.askedUntil(i, now), sim.Client(op.ID.Client)}
		if next.to <= from || !reaches(x.world, next.client, servers) {
			continue
		}
		if op.ReturnedAt != 0 {
			next.from, failed[next.client] = min(next.from, cmp.Or(failed[next.client], next.from)), next.to
		}
		all = append(all, next)
	}
	slices.SortStableFunc(all, func(a, b wait) int { return cmp.Compare(a.from, b.from) })
	var joined wait
	for _, next := range all {
		if joined.client == 0 || next.from > joined.to {
			joined = next
		} else if next.to > joined.to {
			joined.to, joined.client = next.to, next.client
		}
		if joined.length() > longest.length() {
			longest = joined
		}
	}
	return longest
}

// askedUntil is until when a client has waited for an operation of the history, or has then searched for a server that answers.
// Messages are such a search if they go on for longer than the client has paused before the first.
func (x *Watch) askedUntil(i int, now time.Duration) time.Duration {
	end := endOf(&x.world.PeekHistory()[i], now)
	if s, sent := x.world.Internals().State().Gap.Searches[i]; sent && s.Last-s.First >= s.First-int64(end) {
		return time.Duration(s.Last)
	}
	return end
}

// endOf is until when a client has waited for an operation.
func endOf(op *history.Op, now time.Duration) time.Duration {
	switch {
	case op.ReturnedAt != 0 || op.Returned != 0:
		return op.ReturnedAt
	case op.Life != nil && op.Life.Ended:
		return op.Life.EndedAt
	}
	return now
}

func (x *Watch) violationOf(began time.Duration, client sim.NodeID, servers []sim.NodeID) *sim.Violation {
	const headline = "the service is down for too long"
	names := phrase.Nodes(servers)
	although := english.And(names) + english.Agree(len(names), " was healthy", " were healthy and connected")
	switch isSide := func(side []sim.NodeID) bool { return slices.Equal(side, servers) && reaches(x.world, client, side) }; {
	case !slices.ContainsFunc(x.needs.serving(x.world), isSide):
		although = "one then succeeded under the same faults"
	case len(servers) == x.world.ServerCount():
		although = "all servers were healthy"
	case !x.needs.enough(servers):
		although = fmt.Sprintf("only the region %s was out (that leaves %s of %d servers)", x.needs.lostRegion(x.world, servers), english.And(names), x.world.ServerCount())
	}
	return &sim.Violation{
		Property: Property, Stalled: true, Nodes: append([]sim.NodeID{client}, servers...),
		Headline: headline, Evidence: evidence.Symptomf("%s", headline),
		Detail: fmt.Sprintf("no operation succeeded for more than %v after %s, although %s, and %v was asking",
			x.bound, phrase.Seconds(sim.Time(began)), although, client),
	}
}
