package waits

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"distsim/internal/describe/faultindex"
	"distsim/internal/evidence"
	"distsim/internal/guests"
	"distsim/internal/lazyregexp"
	"distsim/internal/text/phrase"
	"distsim/sim"
)

// throughThread tells what a thread waits for, and goes on from there. subject begins the sentence, and since is the
// earliest instant at which the wait may have begun.
func (c *chain) throughThread(id sim.NodeID, t *guests.Thread, subject string, since sim.Time, how step) {
	s, holds := c.state(id), false
	for !c.told.threads[t] {
		c.told.threads[t] = true
		since = cmp.Or(sim.Time(t.Since), since)
		text, key := c.waitOf(s, t)
		w := c.add(id, since, key+inFunction(t), "%s %s%s%s", subject, text, place(t), c.timeout(s, t))
		w.showing(t).holds = holds
		c.reached(how)
		if t.Holder == 0 {
			c.beyondThread(id, t, since, holds)
			return
		}
		holder := s.Thread(t.Holder)
		if holder == nil || c.told.threads[holder] {
			c.lastHolder(s, t, since)
			return
		}
		subject = fmt.Sprintf("%s of %v %s, and", holder.Name, id, locked(t))
		t, holds, how, c.work = holder, true, by(evidence.Holds), nil
	}
}

// about makes a line one about a thread.
func (w *Wait) about(t *guests.Thread) *Wait {
	w.Proof.Thread = t.ID
	return w.proves(evidence.ThreadWaits)
}

// showing is about, with the stack of the thread below the chain.
func (w *Wait) showing(t *guests.Thread) *Wait {
	w.thread = t
	return w.about(t)
}

// locked is what the holder of the mutex that a thread waits for has done.
func locked(t *guests.Thread) string {
	if t.LockedAt.Function == "" {
		return "holds that mutex"
	}
	return fmt.Sprintf("locked that mutex in %s (%s)", t.LockedAt.Function, t.LockedAt.Place)
}

// lastHolder ends a chain at a mutex whose holder has ended, or is in the chain already.
func (c *chain) lastHolder(s *guests.State, t *guests.Thread, since sim.Time) {
	id, key := sim.NodeID(s.ID), "has locked a mutex in "+t.LockedAt.Function
	switch holder := s.Thread(t.Holder); {
	case holder != nil:
		c.add(id, since, key, "%s of %v %s", holder.Name, id, locked(t))
	case s.Partial:
		c.add(id, since, key, "goroutine %d of %v %s", t.Holder, id, locked(t))
	default:
		const text = "goroutine %d of %v %s, and has ended without unlocking it"
		c.add(id, since, key+" and ended", text, t.Holder, id, locked(t)).blame(c.faultBefore(id, since))
		c.rooted = true
	}
	c.waits[len(c.waits)-1].proves(evidence.HoldsMutex).Proof.Thread = t.Holder
	c.reached(by(evidence.Holds))
}

// beyondThread goes on from a thread that waits for something other than a mutex.
func (c *chain) beyondThread(id sim.NodeID, t *guests.Thread, since sim.Time, holds bool) {
	if conn := c.blockedOn(id, t); conn != nil && conn.idleSince() <= c.old && c.throughConn(conn, by(evidence.Blocks, conn.Opened)) {
		return
	}
	from := since
	if holds { // it may have sent its request long before another thread wanted the mutex
		from = 0
	}
	switch {
	case !c.deadlock && c.throughRequests(id, from, true):
	case holds: // that the node is silent only follows from this
		c.told.nodes[id] = true
		c.waits[len(c.waits)-1].blame(c.faultBefore(id, since))
		c.relatives(id, t)
	default:
		c.relatives(id, t)
		c.deadEnd(id, since)
	}
}

// ends matches the functions that wait for other goroutines to end.
var ends = lazyregexp.New(`(?i)\.(close|stop|shutdown|drain|wait)\w*$`)

// relatives names other goroutines for which one may be waiting: those that cannot send to a channel, which an idle
// one seldom tries, and if it waits for goroutines to end, the others of its package.
func (c *chain) relatives(id sim.NodeID, t *guests.Thread) {
	const most = 2
	s := c.state(id)
	if s.Native || len(t.Frames) == 0 || goWaits[t.State] == "" || t.State == "IO wait" {
		return
	}
	defer c.asides(len(c.waits))
	own, _, _ := strings.Cut(t.Frames[0].Function, ".")
	joins := t.State == "sync.WaitGroup.Wait" || ends.MatchString(t.Frames[0].Function)
	var places []guests.Frame
	cannotSend := func(x *guests.Thread) bool { return x.State == "chan send" }
	awaited := func(x *guests.Thread) bool { return joins && strings.HasPrefix(outermost(x), own+".") && x.Holder == 0 }
	for _, related := range []func(*guests.Thread) bool{cannotSend, awaited} {
		for i := range s.Threads {
			if x := &s.Threads[i]; related(x) && len(places) < most && c.isNews(x, places) {
				c.told.threads[x] = true
				places = append(places, x.Frames[0])
				text, key := c.waitOf(s, x)
				since := c.waits[len(c.waits)-1].Since
				c.add(id, since, key+inFunction(x), "meanwhile %s of %v %s%s", x.Name, id, text, place(x)).showing(x)
			}
		}
	}
}

// isNews reports whether the chain has yet to tell of a thread, and that is in the program at none of some places.
func (c *chain) isNews(t *guests.Thread, places []guests.Frame) bool {
	return !c.told.threads[t] && len(t.Frames) > 0 && !slices.Contains(places, t.Frames[0])
}

// blockedOn is the one connection of its node on which a thread waits, or nil.
func (c *chain) blockedOn(id sim.NodeID, t *guests.Thread) (only *connection) {
	for _, conn := range c.openConns(id) {
		if k := c.socket(conn, conn.Client); k.Reader == t.ID || k.Writer == t.ID {
			if only != nil || eventLoop(t) {
				return nil
			}
			only = conn
		}
	}
	return only
}

// eventLoop reports whether a thread of a native program waits for whatever comes next.
func eventLoop(t *guests.Thread) bool { return strings.HasPrefix(t.State, "epoll_") }

// goWaits has what a goroutine waits for, by its state.
var goWaits = map[string]string{
	"sync.Mutex.Lock": "a mutex", "sync.RWMutex.Lock": "a mutex", "sync.RWMutex.RLock": "a read lock",
	"chan receive": "a value from a channel", "chan send": "room in a channel", "select": "a select",
	"chan receive (nil chan)": "a value from a nil channel", "chan send (nil chan)": "room in a nil channel",
	"select (no cases)": "an empty select",
	"sync.Cond.Wait":    "a sync.Cond", "sync.WaitGroup.Wait": "a WaitGroup", "semacquire": "a semaphore", "IO wait": "I/O",
}

// libraryWaits says more of some functions of the standard library.
var libraryWaits = map[string]string{
	"net/http.(*persistConn).roundTrip": "an HTTP response", "net/http.(*Transport).getConn": "a connection of its http.Transport",
	"database/sql.(*DB).conn": "a free connection of its sql.DB",
}

// waitOf is the verb of the sentence about a thread, with its object.
func (c *chain) waitOf(s *guests.State, t *guests.Thread) (text, key string) {
	what := cmp.Or(libraryWaits[t.Within], goWaits[t.State])
	polls := s.Native && (strings.Contains(t.State, "poll") || strings.Contains(t.State, "select"))
	for _, k := range s.Sockets {
		switch {
		case eventLoop(t):
		case k.Writer == t.ID:
			return fmt.Sprintf("waits to write to %v", sim.NodeID(k.Peer)), "waits to write"
		case k.Reader == t.ID && !polls:
			return fmt.Sprintf("waits to read from %v", sim.NodeID(k.Peer)), "waits to read"
		}
	}
	switch {
	case t.State == "sleep" && t.Sleep > 0:
		return fmt.Sprintf("sleeps for %v", t.Sleep), "sleeps"
	case t.State == "sleep" || strings.HasSuffix(t.State, "nanosleep"):
		return "sleeps", "sleeps"
	case s.Native && t.Holder != 0:
		what = "a mutex"
	case s.Native:
		what = "a call of " + t.State
	case what == "":
		return "is running", "is running"
	}
	key = "waits for " + what
	if what == "a select" {
		key = "waits in a select"
	} else if call, ok := strings.CutPrefix(what, "a call of "); ok {
		key = "waits in " + call
	}
	if t.Since != 0 {
		return fmt.Sprintf("has waited since %s%s", phrase.Seconds(t.Since), strings.TrimPrefix(key, "waits")), key
	}
	return key, key
}

// timeout completes the sentence about a thread with what is known of its timer.
func (c *chain) timeout(s *guests.State, t *guests.Thread) string {
	far := c.now + (c.now - c.old)
	switch {
	case t.Holder != 0 || t.State == "IO wait" || c.deadlock:
		return ""
	case sim.Time(t.Due) > far:
		return ", until " + phrase.Seconds(t.Due)
	case s.Native:
		return ""
	case s.Timer == 0:
		return "; no timer is set"
	case sim.Time(s.Timer) > far:
		return "; no timer is due before " + phrase.Seconds(s.Timer)
	}
	return ""
}

// inFunction is place for a key.
func inFunction(t *guests.Thread) string {
	if len(t.Frames) == 0 || t.Frames[0].Function == "" {
		return ""
	}
	return " in " + t.Frames[0].Function
}

// place says where in the program a thread is, and which function has called that one.
func place(t *guests.Thread) string {
	text := inFunction(t)
	if text == "" {
		return ""
	}
	text += " (" + t.Frames[0].Place + ")"
	if len(t.Frames) > 1 && t.Frames[1].Function != "" {
		text += ", called by " + t.Frames[1].Function
	}
	outer := outermost(t)
	ofLibrary := strings.Contains(outer, ".") && !strings.HasPrefix(outer, "main.")
	if len(t.Frames) > 2 && ofLibrary && packageOf(outer) != packageOf(t.Frames[1].Function) {
		text += ", for " + outer
	}
	return text
}

func packageOf(function string) string {
	name, _, _ := strings.Cut(function, ".")
	return name
}

// handler is the thread that serves the request on a connection: the one that has read it, or one which that has started.
// It is nil if there is no connection, or if an event loop has read it.
func (c *chain) handler(s *guests.State, conn *connection) *guests.Thread {
	if conn == nil {
		return nil
	}
	k := c.socket(conn, conn.Server)
	if k == nil {
		return nil
	}
	reader := s.Thread(k.LastReader)
	if reader == nil || eventLoop(reader) {
		return nil
	}
	if k.Reader != reader.ID && (s.Native || len(reader.Frames) > 0) {
		return reader
	}
	for i := range s.Threads {
		if t := &s.Threads[i]; t.Parent == reader.ID && len(t.Frames) > 0 && t.State != "IO wait" && !c.idleBefore(s, t, nil) {
			return t
		}
	}
	return nil
}

// throughMutex goes on from the thread of a node that has waited longest for a mutex, and reports whether there is one.
func (c *chain) throughMutex(id sim.NodeID, how step) bool {
	s := c.state(id)
	if s == nil {
		return false
	}
	var longest *guests.Thread
	for i := range s.Threads {
		t := &s.Threads[i]
		if t.Holder == 0 || sim.Time(t.Since) > c.old {
			continue
		}
		known := c.told.threads[t] || c.told.threads[s.Thread(t.Holder)]
		longer := longest == nil || t.Since < longest.Since
		if !known && longer {
			longest = t
		}
	}
	if longest != nil {
		c.throughThread(id, longest, fmt.Sprintf("%s of %v", longest.Name, id), 0, how)
	}
	return longest != nil
}

// baseline is the state of a node's running program as a fault was set, or nil. Without a fault it is the earliest one.
// A fault on a connection takes effect later than that.
func (c *chain) baseline(id sim.NodeID, f *faultindex.Fault) (*guests.State, sim.Time) {
	for i := range c.trace.Snapshots {
		s := &c.trace.Snapshots[i]
		state := s.Node(uint32(id))
		complete := !s.Final && state != nil && !state.Partial
		sinceFault := f == nil || s.Record >= f.Fault
		if complete && sinceFault && s.Record > c.historyOf(id).boot.Seq {
			if f != nil && sim.Time(s.At) > began(f) {
				return nil, 0
			}
			return state, sim.Time(s.At)
		}
	}
	return nil, 0
}

// idleBefore reports whether some goroutine of a node waited at the same place as t when a fault began.
func (c *chain) idleBefore(s *guests.State, t *guests.Thread, f *faultindex.Fault) bool {
	before, _ := c.baseline(sim.NodeID(s.ID), f)
	alike := func(x guests.Thread) bool { return x.State == t.State && slices.Equal(x.Frames, t.Frames) }
	return before != nil && slices.ContainsFunc(before.Threads, alike)
}

// outermost is the first function of the program on a thread's stack, or "".
func outermost(t *guests.Thread) string {
	if len(t.Frames) == 0 {
		return ""
	}
	return t.Frames[len(t.Frames)-1].Function
}

// starting is for how long after its boot the threads of a program say nothing about its usual state.
const starting = sim.Time(100 * time.Millisecond)

// changedThreads tells how the threads of a stuck node differ from before a fault.
func (c *chain) changedThreads(id sim.NodeID, f *faultindex.Fault) {
	const most = 2
	s := c.state(id)
	if s != nil && s.Native {
		c.mainThread(s, began(f))
	}
	before, then := c.baseline(id, f)
	if s == nil || s.Partial || before == nil || f == nil || then-c.historyOf(id).boot.At < starting {
		return
	}
	c.endedThreads(s, before, then, f)
	var places []guests.Frame
	for i := range s.Threads {
		t := &s.Threads[i]
		blocked := goWaits[t.State] != "" && t.State != "IO wait"
		oversleeps := t.Sleep > 0 && sim.Time(t.Sleep) > c.now-c.old
		stuck := blocked || oversleeps
		if !stuck || len(places) == most || !c.isNews(t, places) || c.idleBefore(s, t, f) {
			continue
		}
		c.told.threads[t] = true
		places = append(places, t.Frames[0])
		text, key := c.waitOf(s, t)
		const sentence = "%s of %v %s%s; none did so at %s, before the fault"
		c.add(id, began(f), key+inFunction(t), sentence, t.Name, id, text, place(t), phrase.Seconds(then)).showing(t)
	}
}

// endedThreads names the oldest goroutines from before a fault whose functions no goroutine runs any more.
func (c *chain) endedThreads(s, before *guests.State, then sim.Time, f *faultindex.Fault) {
	const most = 2
	var gone []string
	for i := range before.Threads {
		t := &before.Threads[i]
		name := outermost(t)
		runs := slices.ContainsFunc(s.Threads, func(x guests.Thread) bool {
			return slices.ContainsFunc(x.Frames, func(f guests.Frame) bool { return f.Function == name })
		})
		serves := slices.ContainsFunc(before.Sockets, func(k guests.Socket) bool { return k.LastReader == t.ID && k.Port < k.PeerPort })
		temporary := serves || len(t.Operations) > 0
		listed := slices.ContainsFunc(gone, func(g string) bool { return strings.HasPrefix(name, g) })
		if name != "" && !runs && !temporary && !listed && len(gone) < most {
			gone = append(gone, name)
		}
	}
	if id := sim.NodeID(s.ID); len(gone) > 0 {
		c.add(id, began(f), "no longer runs "+gone[0], "no goroutine of %v runs %s any more, as one did at %s, before the fault",
			id, strings.Join(gone, " or "), phrase.Seconds(then)).proves(evidence.FunctionEnded, c.trace.At(f.Fault)).blame(f)
	}
}

// mainThread tells of a native program whose first thread has not run since it got stuck, which was after an instant.
func (c *chain) mainThread(s *guests.State, after sim.Time) {
	if len(s.Threads) == 0 {
		return
	}
	t, id := &s.Threads[0], sim.NodeID(s.ID)
	if since := sim.Time(t.Since); since >= after && since <= c.old && !c.told.threads[t] {
		c.told.threads[t] = true
		text, key := c.waitOf(s, t)
		limit := ", without a timeout"
		if t.Due != 0 {
			limit = ", until " + phrase.Seconds(t.Due)
		}
		c.add(id, since, key+inFunction(t), "the main thread of %v %s%s%s", id, text, place(t), limit).showing(t)
	}
}
