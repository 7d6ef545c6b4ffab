package sim

import (
	"slices"
	"time"
)

// LinkRule disturbs the links from some machines to others while it is in
// force. Rules combine: a link is cut when any rule cuts it, chances, delays and
// windows add up, a message waits for every hold and clog on its way and passes
// every line of limited bandwidth.
type LinkRule struct {
	From, To  []NodeID   // nil: all machines
	Groups    [][]NodeID // instead of From and To: links between different groups; machines in no group are not touched
	Type      string     // only messages of the type with this name (see Means); "": all
	Cut       bool
	Loss      uint32 // parts per million, added
	Duplicate uint32 // parts per million, added
	Delay     Dist   // drawn for each message, added

	Reorder uint32        // parts per million of the messages take up to Window longer
	Window  time.Duration // more than 0 where Reorder is

	Corrupt uint32 // parts per million, added: damaged, which the receiver notices and drops
	Altered uint32 // parts per million, added: damaged unnoticed, if the message is Corruptible
	Hold    bool   // what would arrive waits until the rule ends, and then arrives at once
	Limit   int    // with Hold: only so many messages wait, and later ones pass; 0: all wait
	Copies  bool   // messages are duplicated as they leave, and the copies, at most Limit, wait until the rule ends
	Clog    bool   // what is sent waits until the rule ends, and then sets out
	Rate    int64  // bytes per second of each direction of each link; 0: no limit
	Queue   int    // how many messages may wait for a line of limited Rate

	// Usual makes a Delay part of the network, such as the distance between two regions. It then is no fault.
	Usual bool

	// Met, if not nil, becomes true once the rule has covered a message: as it left, or
	// as it would have arrived.
	Met *bool

	// Hit, if not nil, becomes true once the rule has dropped, duplicated, damaged or held up a message.
	Hit *bool

	// Name keys the draws of Delay and Reorder, so that removing one of two rules
	// changes nothing about the other. Rules without one are told apart by number.
	Name string

	id          int
	combined    bool // into the network's effect
	key         uint64
	full        bool   // it holds Limit messages, and covers no more
	types       []int8 // by index of the name: 1 if Type means it, -1 if not, 0 if unknown
	from        []bool // by machine index; nil: all
	to          []bool
	group       []int // by machine index, 0: in no group
	next        *LinkRule
	nextReorder *LinkRule
	waiting     []parked // by Hold, Clog or Copies
	lines       []line   // by Rate
}

// linkEffect is what the rules in force make of one link, for one message.
type linkEffect struct {
	cut              bool
	loss, duplicate  uint32
	damaged, altered uint32
	delays           *LinkRule // those with a delay, linked by next
	reorders         *LinkRule // those with a window, linked by nextReorder
	hold, clog       *LinkRule // the first of each
	copies           *LinkRule // likewise
	narrow           []*LinkRule
}

// Disturb puts a rule in force and returns the function that ends it.
func (w *World) Disturb(r LinkRule) (end func()) {
	n := len(w.all)
	r.id = w.net.nextID()
	r.key = uint64(r.id)
	if r.Name != "" {
		r.key = hashName(r.Name)
	}
	r.from, r.to = w.members(r.From, n), w.members(r.To, n)
	if r.Groups != nil {
		r.group = make([]int, n)
		for g, members := range r.Groups {
			for _, id := range members {
				r.group[w.mustMachine(id).index] = g + 1
			}
		}
	}
	rule := &r
	if !r.Usual {
		w.changeFaults()
	}
	w.net.rules = append(w.net.rules, rule)
	w.net.rulesChanged(w.chooser)
	wall := w.noteWall(rule)
	return func() {
		if !slices.Contains(w.net.rules, rule) {
			return
		}
		w.changeFaults()
		w.trace.mended(wall, w.now)
		w.health.ended = append(w.health.ended, endedRule{rule, w.now})
		w.net.rules = slices.DeleteFunc(w.net.rules, func(x *LinkRule) bool { return x == rule })
		w.net.rulesChanged(w.chooser)
		w.letGo(rule)
	}
}

// rulesChanged notes what the rules now in force can do.
func (n *network) rulesChanged(c Chooser) {
	n.plain = c == nil && len(n.rules) == 0 && !n.cfg.FIFO && n.cfg.Duplicate == 0
	n.cuts, n.holds, n.tampers = false, false, false
	for _, r := range n.rules {
		n.cuts = n.cuts || r.Cut
		n.holds = n.holds || r.Hold
		n.tampers = n.tampers || r.Clog || r.Corrupt > 0 || r.Altered > 0
	}
	n.freeFlight, n.stale = c == nil && !n.cfg.FIFO && !n.cuts && !n.holds && !n.tampers && !n.connections.any(), true
}

// nextID is the least number no rule in force has: it keys the rule's extra
// delays, so it must not depend on rules long gone.
func (n *network) nextID() int {
	taken := make([]bool, len(n.rules)+1) // by number, from 1; one of them is free
	for _, r := range n.rules {
		if r.id <= len(taken) {
			taken[r.id-1] = true
		}
	}
	return 1 + slices.Index(taken, false)
}

func (w *World) members(ids []NodeID, n int) []bool {
	if ids == nil {
		return nil
	}
	in := make([]bool, n)
	for _, id := range ids {
		in[w.mustMachine(id).index] = true
	}
	return in
}

// between combines the rules in force on the link from a to b for messages of a type. The
// result is good until the next call, which mostly meets the same rules and has nothing to combine.
func (w *World) between(a, b *machine, typ int32) *linkEffect {
	n := &w.net
	for _, r := range n.rules {
		if applies := r.covers(a.index, b.index) && (r.Type == "" || w.coversType(r, typ)); applies != r.combined {
			r.combined, n.stale = applies, true
		}
		if r.combined {
			notice(r.Met)
		}
	}
	if n.stale {
		n.combine()
	}
	return &n.effect
}

// combine makes the effect that of the rules which are marked for it.
func (n *network) combine() {
	n.effect, n.stale = linkEffect{loss: n.cfg.Loss, duplicate: n.cfg.Duplicate, narrow: n.effect.narrow[:0]}, false
	for _, r := range n.rules {
		if r.combined {
			n.effect.add(r)
		}
	}
}

// isCut is between for cuts alone; 0 is a message of no particular type.
// It leaves the result of between as it is.
func (w *World) isCut(a, b *machine, typ int32) (cut bool) {
	for _, r := range w.net.rules {
		if r.covers(a.index, b.index) && (r.Type == "" || w.coversType(r, typ)) {
			cut = cut || r.Cut
			notice(r.Met)
		}
	}
	return cut
}

// notice remembers, for whoever wants to know, that a rule has met something.
func notice(met *bool) {
	if met != nil {
		*met = true
	}
}

func (e *linkEffect) add(r *LinkRule) {
	e.cut = e.cut || r.Cut
	e.loss = min(million, e.loss+r.Loss)
	e.duplicate = min(million, e.duplicate+r.Duplicate)
	e.damaged = min(million, e.damaged+r.Corrupt)
	e.altered = min(million, e.altered+r.Altered)
	if r.Delay.Max() > 0 {
		r.next, e.delays = e.delays, r
	}
	if r.Reorder > 0 && r.Window > 0 {
		r.nextReorder, e.reorders = e.reorders, r
	}
	if r.Hold && e.hold == nil {
		e.hold = r
	}
	if r.Clog && e.clog == nil {
		e.clog = r
	}
	if r.Copies && e.copies == nil {
		e.copies = r
	}
	if r.Rate > 0 {
		e.narrow = append(e.narrow, r)
	}
}

// queue is how long a message waits for and takes on lines of limited bandwidth,
// and whether it found room.
func (e *linkEffect) queue(w *World, from, to *machine, m Message) (wait uint64, fits bool) {
	bytes := defaultSize
	if s, ok := m.(Sized); ok {
		bytes = max(0, s.Size())
	}
	for _, r := range e.narrow {
		took, fits := r.transmission(w.now, from.index, to.index, bytes)
		if took > 0 || !fits {
			notice(r.Hit)
		}
		if !fits {
			return 0, false
		}
		wait += took
	}
	return wait, true
}

// coversType reports whether the Type of a rule means a message type.
func (w *World) coversType(r *LinkRule, typ int32) bool {
	if int(typ) >= len(r.types) {
		r.types = append(r.types, make([]int8, len(w.trace.Names)-len(r.types))...)
	}
	if r.types[typ] == 0 {
		r.types[typ] = int8(2*outcome(w.Means(r.Type, w.trace.Names[typ].Name)) - 1)
	}
	return r.types[typ] > 0
}

func (r *LinkRule) covers(a, b int) bool { return !r.full && r.spans(a, b) }

// spans reports whether a link is one of the rule's, even if that takes no more messages.
func (r *LinkRule) spans(a, b int) bool {
	if r.group != nil {
		return a < len(r.group) && b < len(r.group) &&
			r.group[a] != 0 && r.group[b] != 0 && r.group[a] != r.group[b]
	}
	return in(r.from, a) && in(r.to, b)
}

func in(set []bool, i int) bool { return set == nil || i < len(set) && set[i] }

// Reachable reports whether a message from a to b would now pass every rule.
func (w *World) Reachable(a, b NodeID) bool {
	return a == b || !w.isCut(w.mustMachine(a), w.mustMachine(b), 0)
}
