package faults

import (
	"bytes"
	"slices"
	"strings"

	"distsim/internal/guests"
	"distsim/sim"
)

// An occasion is where a dense pattern may inject a fault: a message that has just left, or a sync that has just begun.
type occasion struct {
	from, to sim.NodeID // to is 0 for a sync
	typ      string     // of the message, as the trace names it
	segment  bool       // the message is a TCP segment
	reply    bool       // it goes to the end that has opened the connection
	words    string     // with which a request begins

	broadcast bool // messages of its type have been sent to several nodes at once
}

// server is the end that serves the message's request.
func (o occasion) server() sim.NodeID {
	if o.reply {
		return o.from
	}
	return o.to
}

// connection selects the connection of a segment, at that segment.
func (o occasion) connection() Connection {
	return Connection{From: []sim.NodeID{o.from}, To: []sim.NodeID{o.to}, Type: o.typ, Contains: o.words}
}

// An occasionKind is a class of occasions. Each gets about as many faults as any other, so that pollers and
// heartbeats do not take them all.
type occasionKind struct {
	syncer sim.NodeID
	typ    string
	words  string // of the request, also for its reply
	reply  bool
}

// maxKinds bounds the kinds of a run, since the words of a binary or encrypted protocol are random.
const maxKinds = 48

// An opener is the end that has opened a connection.
type opener struct {
	node sim.NodeID
	end  uint64
}

// occasions watches a run for the dense patterns.
type occasions struct {
	messages int                  // so far; they are the clock of dense patterns
	last     map[occasionKind]int // the value of messages at the latest of each kind
	gaps     [2]int               // the sums of the messages between two occasions of a kind: of messages, and of syncs
	asked    map[opener]string    // the words of its latest request
	syncs    sim.PerNode[uint64]

	previous   occasion // the latest message
	previousAt sim.Time
	broadcasts []string // types

	// offer is told each occasion, with the number of messages since the last of its kind and the number of kinds in use.
	offer func(o occasion, since, kinds int)
}

func watchOccasions(w *sim.World, offer func(o occasion, since, kinds int)) {
	x := &occasions{last: map[occasionKind]int{}, asked: map[opener]string{}, offer: offer}
	for _, id := range w.Servers() {
		*x.syncs.Of(id) = w.Syncs(id)
	}
	w.AddInvariant(sim.ObserveSends(x.sent))
	w.AddInvariant(sim.Observe(x.stepped))
}

func (x *occasions) sent(w *sim.World, from, to sim.NodeID, m sim.Message) {
	segment, isSegment := m.(guests.Segment)
	if isSegment && len(segment.NewData()) == 0 {
		return
	}
	r := &w.Trace().Last(1)[0]
	if r.Kind != sim.KindSend || r.Node != from || r.Peer != to || r.Fate.Gone() {
		return
	}
	o := occasion{from: from, to: to, typ: w.Trace().NameOf(&r.Core), segment: isSegment}
	kind := occasionKind{typ: o.typ}
	if isSegment {
		kind.words = x.read(&o, segment)
		kind.reply = o.reply
	}
	o.broadcast = x.isBroadcast(o, w.Now())
	x.messages++
	x.meet(o, kind, &x.gaps[0])
}

// read fills in what a segment shows, and returns the words of its request.
func (x *occasions) read(o *occasion, segment guests.Segment) string {
	source, target := segment.Ends()
	o.reply = isReply(segment)
	if o.reply {
		return x.asked[opener{o.to, target}]
	}
	o.words = firstWords(segment.NewData())
	x.asked[opener{o.from, source}] = o.words
	return o.words
}

// isReply reports whether a segment goes to the end that has opened its connection.
func isReply(segment guests.Segment) bool {
	source, _ := segment.Ends()
	return source%2 == 0
}

// isBroadcast notes a message, and reports whether a node has ever sent its type to two others at one instant.
func (x *occasions) isBroadcast(o occasion, now sim.Time) bool {
	p, at := x.previous, x.previousAt
	x.previous, x.previousAt = o, now
	if slices.Contains(x.broadcasts, o.typ) {
		return true
	}
	if at != now || p.from != o.from || p.typ != o.typ || p.to == o.to {
		return false
	}
	x.broadcasts = append(x.broadcasts, o.typ)
	return true
}

func (x *occasions) stepped(w *sim.World, id sim.NodeID) {
	if !id.IsServer() || w.Syncs(id) <= *x.syncs.Of(id) {
		return
	}
	*x.syncs.Of(id) = w.Syncs(id)
	x.meet(occasion{from: id}, occasionKind{syncer: id}, &x.gaps[1])
}

// meet offers an occasion. The gaps of a kind add up to the messages of the run only while it recurs, so their sum
// counts the kinds that are in use, without those of a handshake.
func (x *occasions) meet(o occasion, kind occasionKind, gaps *int) {
	if _, known := x.last[kind]; !known && len(x.last) >= maxKinds {
		kind.words = ""
	}
	since := x.messages - x.last[kind]
	x.last[kind] = x.messages
	*gaps += since
	if commits(o.words) {
		since *= commitWeight
	}
	x.offer(o, since, max(*gaps/max(x.messages, 1), 1))
}

// commitWeight favors the request that ends a transaction. While it is late, others see a state that is about to change.
const commitWeight = 10

func commits(words string) bool {
	first, _, _ := strings.Cut(words, " ")
	return strings.EqualFold(first, "commit") || strings.EqualFold(first, "exec")
}

// firstWords returns the words with which a request begins, such as "COMMIT", "evalsha" or "POST /orders". It
// returns at most two, and "" if the first bytes have none. Plans and reports show them, so they are never a password.
func firstWords(data []byte) string {
	const header, reach, least, most = 5, 16, 3, 24
	if len(data) > header && data[1] == 0 && data[2] == 0 { // a tag and a length, whose last byte may look like a letter
		if isPassword := data[0] == 'p' && bytes.IndexByte(data[header:], 0) == len(data)-header-1; isPassword {
			return ""
		}
		data = data[header:]
	}
	start := bytes.IndexFunc(data[:min(len(data), reach)], isLetter)
	if start < 0 {
		return ""
	}
	data = data[start:min(len(data), start+most)]
	end := wordEnd(data, 0)
	if end < least {
		return ""
	}
	if bytes.EqualFold(data[:end], []byte("AUTH")) {
		return string(data[:end])
	}
	next := len(data) - len(bytes.TrimLeft(data[end:], " /"))
	if second := wordEnd(data, next); next > end && second >= next+least {
		end = second
	}
	return string(data[:end])
}

// wordEnd returns where the letters that begin at start end. If a digit follows they are part of an id, and it returns start.
func wordEnd(data []byte, start int) int {
	end := start
	for end < len(data) && isLetter(rune(data[end])) {
		end++
	}
	if end < len(data) && '0' <= data[end] && data[end] <= '9' {
		return start
	}
	return end
}

func isLetter(r rune) bool { return 'a' <= r && r <= 'z' || 'A' <= r && r <= 'Z' }
