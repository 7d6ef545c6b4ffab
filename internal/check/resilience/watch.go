package resilience

import (
	"bytes"
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"distsim/internal/guests"
	"distsim/internal/plan/recovery"
	"distsim/sim"
)

// A watch sees the requests of a run. The guests must decode their payloads.
type watch struct {
	w        *sim.World
	names    []string           // of the nodes
	baseline *recovery.Baseline // nil: the watch is to learn one

	compares bool // the plan has the rule BaselineComparison

	kinds map[string]*kind
	order []*kind
	conns map[end]*conn

	opened   func(c *conn)             // may be nil; see connections
	timedOut func(after time.Duration) // may be nil; see learnTimeouts
}

// A kind is what a run has had of one Request.
type kind struct {
	recovery.Request
	housekeeping bool
	pushed       bool // it stands for the data that callers get on a stream or a subscription
	sent         []*ask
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
	kind *kind
	sending
	end      end
	text     string
	number   int      // on its connection; 0: the protocol has none
	answered sim.Time // 0: not yet
	refusal  string   // the reply, if that is an error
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
	replied  sim.Time // when the peer last sent data; 0: never
	recent   []*ask   // the latest requests, which a reply may still refuse
}

const (
	mostKinds = 512
	frequent  = 3 // requests of a kind
	nameWords = 6

	longestSample, shortestWord = 4 << 10, 3

	// A request is an opening one if it always comes this early on its connection.
	openingSegments, openingTime = 3, sim.Time(100 * time.Millisecond)
)

// newWatch begins to watch a world. Without a baseline it can learn one.
func newWatch(w *sim.World, b *recovery.Baseline) *watch {
	x := &watch{w: w, baseline: b, kinds: map[string]*kind{}, conns: map[end]*conn{}}
	x.names = slices.Collect(maps.Values(w.Trace().NodeNames))
	w.AddInvariant(sim.ObserveSends(x.sent))
	return x
}

func (x *watch) sent(w *sim.World, from, to sim.NodeID, m sim.Message) {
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
			x.reply(c, segment)
		}
	case len(data) > 0:
		x.request(x.connOf(end{from, source}, to), segment)
	case segment.Opens():
		x.noteOpened(x.connOf(end{from, source}, to))
	case segment.Closes():
		x.close(end{from, source})
	}
}

func (x *watch) connOf(e end, peer sim.NodeID) *conn {
	if x.conns[e] == nil {
		x.conns[e] = &conn{end: e, peer: peer, opened: x.w.Now()}
	}
	return x.conns[e]
}

func (x *watch) noteOpened(c *conn) {
	if x.opened != nil {
		x.opened(c)
	}
}

// reply notes data from the peer.
func (x *watch) reply(c *conn, segment guests.Segment) {
	now, payload := x.w.Now(), segment.Payload()
	pushed := x.compares && !payload.Housekeeping
	for _, part := range payload.Parts {
		pushed = pushed && (part.Role == guests.Push || part.Continues)
		for _, a := range c.recent {
			if part.Failed && a.number == part.Number {
				a.refusal = cmp.Or(part.Text, "an error")
			}
		}
	}
	if x.baseline == nil { // it must not learn the rest of a reply
		pushed = pushed && now-c.replied > openingTime
	}
	if pushed && len(c.waiting) == 0 {
		x.push(c, segment.TypeName())
	}
	for _, a := range c.waiting {
		a.answered = now
		a.kind.unanswered--
	}
	c.waiting, c.asked, c.replied = c.waiting[:0], 0, now
}

// streamedData is the name of the kinds that are pushed.
const streamedData = "streamed data"

// push notes data that a server gets without a new request, as if it had asked for that.
func (x *watch) push(c *conn, typ string) {
	if !c.node.IsServer() {
		return
	}
	key, now := "pushed "+typ, x.w.Now()
	if x.kinds[key] == nil {
		request := recovery.Request{Key: key, Type: typ, Name: streamedData, From: []sim.NodeID{c.node}}
		x.kinds[key] = &kind{Request: request, pushed: true}
		x.order = append(x.order, x.kinds[key])
	}
	x.kinds[key].sent = append(x.kinds[key].sent, &ask{sending: sending{now, c.node, c.peer}, answered: now})
}

func (x *watch) close(e end) {
	if c := x.conns[e]; c != nil && len(c.waiting) > 0 && x.timedOut != nil {
		x.timedOut(time.Duration(x.w.Now() - c.waiting[0].at))
	}
	delete(x.conns, e)
}

// request notes the requests of a segment.
func (x *watch) request(c *conn, segment guests.Segment) {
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
		a := &ask{kind: k, sending: sending{now, c.node, c.peer}, end: c.end, text: s.text, number: s.number}
		k.sent = append(k.sent, a)
		if x.baseline == nil {
			k.note(c, data)
		}
		c.recent = append(c.recent[max(len(c.recent)-mostWaiting, 0):], a)
		k.latest[c.node] = a
		k.unanswered++
		c.waiting = append(c.waiting[:min(len(c.waiting), mostWaiting)], a)
	}
	x.noteOpened(c)
}

// kindOf is nil if there are too many.
func (x *watch) kindOf(s sample, c *conn, segment guests.Segment) *kind {
	sender := "client "
	if c.node.IsServer() {
		sender = "server "
	}
	key := sender + segment.TypeName() + " " + shape(s.text, x.names)
	if x.kinds[key] == nil && (x.hasRoom() || x.isLearned(key)) {
		request := recovery.Request{Key: key, Text: s.text, Type: segment.TypeName(), Contains: selector(segment.NewData()), Opening: true}
		k := &kind{Request: request, housekeeping: s.housekeeping, latest: map[sim.NodeID]*ask{}}
		if k.words = strings.Fields(shape(s.text, x.names)); s.undecoded {
			k.words = strings.Fields(request.Contains)
		}
		k.Name = cmp.Or(strings.Join(k.words[:min(len(k.words), nameWords)], " "), "data to "+k.Type)
		x.kinds[key], x.order = k, append(x.order, k)
	}
	return x.kinds[key]
}

func (x *watch) isLearned(key string) bool { return x.baseline != nil && x.baseline.Rates[key] != nil }

// hasRoom forgets the older half of the kinds that have come only once, if there are too many. Their words may be random.
func (x *watch) hasRoom() bool {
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
func (x *watch) selectorOf(k *kind) string {
	inOthers := func(word string) bool {
		return slices.ContainsFunc(x.order, func(other *kind) bool {
			return other != k && !other.pushed && other.Type == k.Type && len(other.sent) >= frequent && !other.Opening && other.has(word)
		})
	}
	if len(k.sent) < frequent || k.housekeeping || !inOthers(k.Contains) {
		return k.Contains
	}
	if i := slices.IndexFunc(k.words, func(word string) bool { return !inOthers(word) }); i >= 0 {
		return k.words[i]
	}
	return k.Contains
}

// connections counts those on which servers ask some peers from now on, or that they open to them. Those that a timer
// causes do not count. Only the latest count goes on.
func (x *watch) connections(peers []sim.NodeID) (count func() int) {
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

// learnTimeouts enters into a baseline after how long callers close a connection on which they wait, from now on.
func (x *watch) learnTimeouts(b *recovery.Baseline) {
	const most, least = 4, 50 * time.Millisecond
	x.timedOut = func(after time.Duration) {
		similar := func(known time.Duration) bool { return (known - after).Abs() < known/4 }
		if after > least && len(b.Timeouts) < most && !slices.ContainsFunc(b.Timeouts, similar) {
			b.Timeouts = append(b.Timeouts, after.Round(10*time.Millisecond))
			slices.Sort(b.Timeouts)
		}
	}
}

// awaitsReply reports whether a request has had none, and its connection is still open.
func (x *watch) awaitsReply(a *ask) bool { return a.answered == 0 && x.isOpen(a.end) }

func (x *watch) isOpen(e end) bool {
	node, up := x.w.Node(e.node).(guests.Connected)
	return up && slices.ContainsFunc(node.Connections(), func(c guests.Connection) bool {
		source, _ := c.Segment.Ends()
		return source == e.number
	})
}
