package recovery

import (
	"slices"
	"time"

	"distsim/internal/guests"
	"distsim/sim"
)

// A Span is a stretch of a run.
type Span struct{ From, To sim.Time }

// Learn enters the requests so far into a baseline, given when the servers were busy, with a last round, and when they were idle.
func (x *Watch) Learn(b *Baseline, busy, round, idle Span) {
	b.Requests, b.known = nil, map[string]*Request{}
	for _, k := range x.order {
		r := k.Request
		r.From, r.To = slices.Sorted(slices.Values(r.From)), slices.Sorted(slices.Values(r.To))
		r.Contains = x.selectorOf(k)
		r.Gap = longestGap(busy.From, k.within(busy))
		if r.ByServer() && !k.housekeeping {
			k.learnPeriod(&r, idle)
		}
		b.Requests = append(b.Requests, &r)
		b.known[r.Key] = &r
	}
	b.Steps = x.stepsOf(b, round)
}

func (k *kind) within(s Span) []sending {
	return slices.DeleteFunc(slices.Clone(k.sent), func(x sending) bool { return x.at < s.From || x.at > s.To })
}

func longestGap(from sim.Time, all []sending) (gap time.Duration) {
	for _, x := range all {
		gap = max(gap, time.Duration(x.at-from), 1)
		from = x.at
	}
	return gap
}

// learnPeriod requires that the requests are spread over a third of the idle time, and that the next is not overdue at its end.
func (k *kind) learnPeriod(r *Request, idle Span) {
	all := k.within(idle)
	if len(all) < 2 {
		return
	}
	first, last := all[0].at, all[len(all)-1].at
	period := longestGap(first, all)
	if last-first < (idle.To-idle.From)/3 || time.Duration(idle.To-last) > period+period/8 {
		return
	}
	r.Period = max(period.Round(time.Millisecond), time.Millisecond)
	r.Answered = k.unanswered <= len(k.From) // each sender may be waiting just now
	for _, id := range r.From {
		if own := slices.DeleteFunc(slices.Clone(all), func(x sending) bool { return x.from != id }); len(own) >= 2 {
			r.Repeats = append(r.Repeats, id)
		}
	}
}

// A Lapse is a periodic request that does not come.
type Lapse struct {
	Nodes []sim.NodeID // that are to send it
	Last  sim.Time     // when one of them did; 0: never
	Waits bool         // its only node still waits for a reply, while others send it
}

// LapseOf reports whether a periodic request has not come since an instant. Work may move, so any server may send it. It may
// also change, so another request that is new and repeats takes its place.
func (x *Watch) LapseOf(r *Request, since sim.Time) (l Lapse, lapsed bool) {
	k := x.kinds[r.Key]
	l.Nodes = r.Repeats
	if len(l.Nodes) == 0 {
		l.Nodes = r.From
	}
	if k != nil {
		l.Last = k.sent[len(k.sent)-1].at
	}
	if k == nil || !k.cameSince(since) {
		return l, !x.replaced(r, since)
	}
	senders := 0
	for _, a := range k.latest {
		if a.at >= since {
			senders++
		}
	}
	for _, id := range r.Repeats {
		if a := k.latest[id]; r.Answered && senders < len(r.Repeats) && a != nil && a.at < since && (x.awaitsReply(a) || x.awaitsNext(a, min(a.at+sim.Time(r.Period), since))) {
			return Lapse{Nodes: []sim.NodeID{id}, Last: a.at, Waits: true}, true
		}
	}
	return l, false
}

// cameSince requires a reply, or a second request: the first may be what finds its connection broken, and ends its task.
func (k *kind) cameSince(since sim.Time) bool {
	last := k.sent[len(k.sent)-1]
	return last.at >= since && (k.latest[last.from].answered || len(k.sent) > 1 && k.sent[len(k.sent)-2].at >= since)
}

func (x *Watch) replaced(r *Request, since sim.Time) bool {
	return slices.ContainsFunc(x.order, func(k *kind) bool {
		repeats := len(k.sent) >= keptSends && k.sent[len(k.sent)-keptSends].at >= since
		return repeats && !x.isLearned(k.Key) && k.Type == r.Type && k.sent[0].from.IsServer() && !k.housekeeping
	})
}

// awaitsReply reports whether a request has had none, and its connection is still open.
func (x *Watch) awaitsReply(a *ask) bool { return !a.answered && x.isOpen(a.end) }

// awaitsNext reports whether the sender of a request awaits a reply to what it has sent to the same server after it, up to an
// instant. That may be the first step of the next one, such as its BEGIN or the preparing of its statement.
func (x *Watch) awaitsNext(a *ask, until sim.Time) bool {
	for _, c := range x.conns {
		if c.node == a.end.node && c.peer == a.peer && c.replied && a.at < c.asked && c.asked <= until && x.isOpen(c.end) {
			return true
		}
	}
	return false
}

func (x *Watch) isOpen(e end) bool {
	node, up := x.w.Node(e.node).(guests.Connected)
	return up && slices.ContainsFunc(node.Connections(), func(c guests.Connection) bool {
		source, _ := c.Segment.Ends()
		return source == e.number
	})
}
