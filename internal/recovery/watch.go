package recovery

import (
	"bytes"
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"distsim/internal/guests"
	"distsim/sim"
)

// A Watch sees the requests of a run. The guests must decode their payloads.
type Watch struct {
	w        *sim.World
	names    []string  // of the nodes
	baseline *Baseline // nil: the watch keeps the time of each request, to learn one

	kinds map[string]*kind
	order []*kind
	conns map[end]*conn

	opened   func(c *conn)             // may be nil; see Connections
	timedOut func(after time.Duration) // may be nil; see Timeouts
}

// A kind is what a run has had of one Request.
type kind struct {
	Request
	housekeeping bool
	sent         []sending           // all of them if the watch keeps those, or else the latest few
	latest       map[sim.NodeID]*ask // by sender
	unanswered   int

	// While learning.
	sample []byte   // the beginning of its latest segment, in lower case
	words  []string // that are no password, and were in each segment
}

type sending struct {
	at       sim.Time
	from, to sim.NodeID
}

// An ask is one request.
type ask struct {
	kind     *kind
	at       sim.Time
	end      end
	peer     sim.NodeID
	answered bool
}

// An end is the one that has opened a connection.
type end struct {
	node   sim.NodeID
	number uint64
}

type conn struct {
	end
	peer     sim.NodeID
	opened   sim.Time
	segments int
	waiting  []*ask   // since the latest data from the peer
	asked    sim.Time // when it first sent anything since then; 0: it has not
	replied  bool     // the peer has sent data
}

const (
	mostKinds = 512
	keptSends = 3
	nameWords = 6

	longestSample, shortestWord = 4 << 10, 3

	// A request is an opening one if it always comes this early on its connection.
	openingSegments, openingTime = 3, sim.Time(100 * time.Millisecond)
)

// NewWatch begins to watch a world. Without a baseline it can learn one.
func NewWatch(w *sim.World, b *Baseline) *Watch {
	x := &Watch{w: w, baseline: b, kinds: map[string]*kind{}, conns: map[end]*conn{}}
	x.names = slices.Collect(maps.Values(w.Trace().NodeNames))
	w.AddInvariant(sim.ObserveSends(x.sent))
	return x
}

func (x *Watch) sent(w *sim.World, from, to sim.NodeID, m sim.Message) {
	segment, ok := m.(guests.Segment)
	if !ok || from == to {
		return
	}
	source, target := segment.Ends()
	data := segment.NewData()
	switch {
	case source == 0:
	case source%2 == 0:
		if c := x.conns[end{to, target}]; c != nil && len(data) > 0 {
			c.answer()
		}
	case len(data) > 0:
		x.request(x.connOf(end{from, source}, to), segment)
	case segment.Opens():
		x.noteOpened(x.connOf(end{from, source}, to))
	case segment.Closes():
		x.close(end{from, source})
	}
}

func (x *Watch) connOf(e end, peer sim.NodeID) *conn {
	if x.conns[e] == nil {
		x.conns[e] = &conn{end: e, peer: peer, opened: x.w.Now()}
	}
	return x.conns[e]
}

func (x *Watch) noteOpened(c *conn) {
	if x.opened != nil {
		x.opened(c)
	}
}

func (c *conn) answer() {
	for _, a := range c.waiting {
		a.answered = true
		a.kind.unanswered--
	}
	c.waiting, c.asked, c.replied = c.waiting[:0], 0, true
}

func (x *Watch) close(e end) {
	if c := x.conns[e]; c != nil && len(c.waiting) > 0 && x.timedOut != nil {
		x.timedOut(time.Duration(x.w.Now() - c.waiting[0].at))
	}
	delete(x.conns, e)
}

// request notes the requests of a segment.
func (x *Watch) request(c *conn, segment guests.Segment) {
	const mostWaiting = 64 // a protocol may have no replies
	now, data := x.w.Now(), segment.NewData()
	c.segments++
	c.asked = cmp.Or(c.asked, now)
	for _, s := range samplesOf(segment.Payload(), data) {
		k := x.kindOf(s, c, segment)
		if k == nil {
			continue
		}
		k.Opening = k.Opening && c.segments <= openingSegments && now-c.opened < openingTime
		k.sent = append(k.sent, sending{now, c.node, c.peer})
		if x.baseline == nil {
			k.note(c, data)
		} else if len(k.sent) > keptSends {
			k.sent = k.sent[1:]
		}
		a := &ask{kind: k, at: now, end: c.end, peer: c.peer}
		k.latest[c.node] = a
		k.unanswered++
		c.waiting = append(c.waiting[:min(len(c.waiting), mostWaiting)], a)
	}
	x.noteOpened(c)
}

// kindOf is nil if there are too many.
func (x *Watch) kindOf(s sample, c *conn, segment guests.Segment) *kind {
	sender := "client "
	if c.node.IsServer() {
		sender = "server "
	}
	key := sender + segment.TypeName() + " " + shape(s.text, x.names)
	if x.kinds[key] == nil && (x.hasRoom() || x.isLearned(key)) {
		request := Request{Key: key, Text: s.text, Type: segment.TypeName(), Contains: selector(segment.NewData()), Opening: true}
		k := &kind{Request: request, housekeeping: s.housekeeping, latest: map[sim.NodeID]*ask{}}
		if k.words = strings.Fields(shape(s.text, x.names)); s.undecoded {
			k.words = strings.Fields(request.Contains)
		}
		k.Name = cmp.Or(strings.Join(k.words[:min(len(k.words), nameWords)], " "), "data to "+k.Type)
		x.kinds[key], x.order = k, append(x.order, k)
	}
	return x.kinds[key]
}

func (x *Watch) isLearned(key string) bool { return x.baseline != nil && x.baseline.known[key] != nil }

// hasRoom forgets the older half of the kinds that have come only once, if there are too many. Their words may be random.
func (x *Watch) hasRoom() bool {
	if len(x.order) < mostKinds {
		return true
	}
	spared := x.order[mostKinds/2:]
	older := slices.DeleteFunc(slices.Clone(x.order[:mostKinds/2]), func(k *kind) bool {
		forgets := len(k.sent) == 1 && !x.isLearned(k.Key)
		if forgets {
			delete(x.kinds, k.Key)
		}
		return forgets
	})
	x.order = append(older, spared...)
	return len(x.order) < mostKinds
}

// note learns from one more request of the kind.
func (k *kind) note(c *conn, data []byte) {
	if !slices.Contains(k.From, c.node) {
		k.From = append(k.From, c.node)
	}
	if !slices.Contains(k.To, c.peer) {
		k.To = append(k.To, c.peer)
	}
	k.sample = bytes.ToLower(data[:min(len(data), longestSample)])
	k.words = slices.DeleteFunc(k.words, func(word string) bool { return len(word) < shortestWord || !k.has(word) })
	if len(k.sent) <= 2 { // a statement may have to be prepared first
		k.Contains = selector(data)
	} else if k.Contains != selector(data) {
		k.Contains = ""
	}
}

func (k *kind) has(word string) bool { return bytes.Contains(k.sample, []byte(strings.ToLower(word))) }

// selectorOf prefers a word that no other frequent kind has, if one has the same first words.
func (x *Watch) selectorOf(k *kind) string {
	inOthers := func(word string) bool {
		return slices.ContainsFunc(x.order, func(other *kind) bool {
			return other != k && other.Type == k.Type && len(other.sent) >= keptSends && !other.Opening && other.has(word)
		})
	}
	if len(k.sent) < keptSends || k.housekeeping || !inOthers(k.Contains) {
		return k.Contains
	}
	if i := slices.IndexFunc(k.words, func(word string) bool { return !inOthers(word) }); i >= 0 {
		return k.words[i]
	}
	return k.Contains
}

// Connections counts those on which servers ask some peers from now on, or that they open to them. Those that a timer
// causes do not count. Only the latest count goes on.
func (x *Watch) Connections(peers []sim.NodeID) (count func() int) {
	counted := map[end]bool{}
	n := 0
	x.opened = func(c *conn) {
		if !c.node.IsServer() || !slices.Contains(peers, c.peer) || counted[c.end] {
			return
		}
		counted[c.end] = true
		if trigger, _ := x.w.Trigger(); trigger.Kind == sim.KindDeliver {
			n++
		}
	}
	return func() int { return n }
}

// LearnTimeouts enters into a baseline after how long callers close a connection on which they wait, from now on.
func (x *Watch) LearnTimeouts(b *Baseline) {
	const most, least = 4, 50 * time.Millisecond
	x.timedOut = func(after time.Duration) {
		similar := func(known time.Duration) bool { return (known - after).Abs() < known/4 }
		if after > least && len(b.Timeouts) < most && !slices.ContainsFunc(b.Timeouts, similar) {
			b.Timeouts = append(b.Timeouts, after.Round(10*time.Millisecond))
			slices.Sort(b.Timeouts)
		}
	}
}
