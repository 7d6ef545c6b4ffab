package waits

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"distsim/internal/describe/activity"
	"distsim/internal/describe/conns"
	"distsim/internal/describe/faultindex"
	"distsim/internal/evidence"
	"distsim/internal/text/phrase"
	"distsim/sim"
)

// symptoms tells what a live node no longer sends or reads, with its last error and its threads, and reports whether
// there is any such thing.
func (c *chain) symptoms(id sim.NodeID, stuck bool) bool {
	all, before := c.seriesOf(id), len(c.waits)
	fault := c.silence(id, all, stuck)
	if f, found := c.endedSubscription(id); found {
		fault = cmp.Or(fault, f)
	}
	fault = cmp.Or(fault, c.unreadData(id))
	if len(c.waits) == before {
		return false
	}
	defer c.asides(before + 1)
	c.tellRest(id, all)
	c.lastError(id, fault)
	c.changedThreads(id, fault)
	return true
}

// silence tells which requests a node has stopped sending, and returns the fault before that. Unless the node is
// known to be stuck, its silence must be more than a lack of work.
func (c *chain) silence(id sim.NodeID, all []*series, stuck bool) (fault *faultindex.Fault) {
	last, stopped := latest(all, telling), c.stopped(id, all)
	quiet := last.conn != nil && !slices.ContainsFunc(all, c.goesOn)
	gaveUp := quiet && c.gaveUp(id, last)
	switch {
	case stopped != nil && !(quiet && stuck):
		fault = c.tellStopped(id, stopped)
		if quiet && last.sent() != stopped.last().sent() {
			c.tellLast(id, all)
		}
	case quiet && (stuck || gaveUp):
		fault = c.tellLast(id, all)
	}
	return fault
}

// gaveUp reports whether the last attempt of a quiet node has failed, and was of its own accord:
//
//	4.5s  n1 crashes
//	4.6s  n2, which serves no requests, tries to connect to n1, and is refused
func (c *chain) gaveUp(id sim.NodeID, last attempt) bool {
	if !last.fails() || c.listens(last) {
		return false
	}
	if last.request == nil {
		return !c.servesRequests(id)
	}
	return !last.request.serving
}

func (s *series) last() attempt { return s.attempts[len(s.attempts)-1] }

// telling leaves out heartbeats, and the handshakes that have succeeded.
func telling(a attempt) bool {
	if x := a.request; x != nil && (!x.Housekeeping || x.pings()) {
		return !x.pings()
	}
	return a.fails()
}

// latest is the last of a node's attempts of some sort; zero if there is none.
func latest(all []*series, sort func(attempt) bool) (last attempt) {
	for _, s := range all {
		if a := s.last(); sort(a) && (last.conn == nil || a.sent().Seq > last.sent().Seq) {
			last = a
		}
	}
	return last
}

// goesOn reports whether a node still sends the requests of a series, other than heartbeats.
func (c *chain) goesOn(s *series) bool {
	at, gap := s.last().sent().At, longestGap(s.attempts[max(0, len(s.attempts)-3):])
	recent := at > c.old || c.now-at < gap+gap/2
	return recent && at >= c.begun && telling(s.last()) && !c.deadlock
}

// listens reports whether an attempt is a request that a live server may still answer, such as a blocking read of a queue.
func (c *chain) listens(a attempt) bool {
	waits := a.request != nil && a.request.pending()
	return waits && c.socket(a.conn, a.conn.Client) != nil && c.broken(a.conn) == nil
}

func (c *chain) servesRequests(id sim.NodeID) bool { return len(c.inbound[id]) > 0 }

// stopped picks the series that a node has most clearly given up: one of polls whose last was cut off, or one that was
// periodic until a fault. It returns nil if there is none. Other requests also end when there is no more work.
func (c *chain) stopped(id sim.NodeID, all []*series) (best *series) {
	most, quiet := 0, !slices.ContainsFunc(all, c.goesOn)
	for _, s := range all {
		if !c.isOverdue(s) {
			continue
		}
		score := points(2, c.wasCutOff(s, quiet)) + points(1, c.wasPeriodic(id, s, quiet))
		longer := best != nil && score == most && len(s.attempts) > len(best.attempts)
		if (score > most || longer) && !c.continued(all, s) { // asked last, as it reads all series
			best, most = s, score
		}
	}
	return best
}

// isOverdue reports whether a node has sent the requests of a series of its own accord, and should long have sent another.
func (c *chain) isOverdue(s *series) bool {
	last := s.last()
	if x := last.request; x == nil || x.Housekeeping || x.serving || s.mostlyServes() {
		return false
	}
	at := last.sent().At
	return at <= c.old && c.now-at >= 3*longestGap(s.attempts) && !c.listens(last)
}

// mostlyServes reports whether a node has sent most requests of a series for its own clients.
func (s *series) mostlyServes() bool {
	n := 0
	for _, a := range s.attempts {
		n += points(1, a.request.serving)
	}
	return 2*n > len(s.attempts)
}

// wasCutOff reports whether the last request of a series has got no reply, and that was a poll or the node's last work:
//
//	4.0s  n2 sends POP jobs, as it does every second
//	4.5s  n1 crashes, and the connection is reset
func (c *chain) wasCutOff(s *series, quiet bool) bool {
	if x := s.last().request; !x.awaits || x.answered() || !c.answers(s.server) {
		return false
	}
	return quiet || beat(s.attempts) > 0 || c.blocks(s)
}

// wasPeriodic reports whether a timer has sent a series until a fault, or until its node fell quiet:
//
//	3.0s  n2 sends RENEW a, and gets OK
//	4.0s  n2 sends RENEW a, and gets OK
//	4.5s  n1 crashes
func (c *chain) wasPeriodic(id sim.NodeID, s *series, quiet bool) bool {
	const burst = sim.Time(500 * time.Millisecond) // as when a pool opens its connections in turn
	every, at := beat(s.attempts), s.last().sent().At
	if every == 0 || s.lasted() < burst && every < burst {
		return false
	}
	return quiet && !c.endedWithStartup(s) || c.faultBetween(id, at-2*every, at+2*every)
}

// endedWithStartup reports whether a series was over before any operation or fault, or soon after it began in its life:
//
//	0.659s  n1 sends BEGIN, for a migration
//	0.679s  n1 sends BEGIN, for the next
//	0.699s  n1 sends BEGIN, for the last
func (c *chain) endedWithStartup(s *series) bool {
	const brief = sim.Time(2 * time.Second)
	last := s.last().sent()
	begins := func(r sim.Record) bool { return r.Kind == sim.KindInvoke || r.Kind == sim.KindFault }
	begun := slices.ContainsFunc(c.trace.Records()[:last.Seq], begins)
	return !begun || s.lasted() < brief
}

// lasted is for how long a node has sent a series in the life of its last attempt.
func (s *series) lasted() sim.Time {
	last := s.last().sent()
	first := s.attempts[slices.IndexFunc(s.attempts, func(a attempt) bool { return a.sent().Inc == last.Inc })].sent()
	return last.At - first.At
}

// blocks reports whether the server has held a request of a series for long, as it does with a read of an empty queue.
func (c *chain) blocks(s *series) bool {
	const long = sim.Time(100 * time.Millisecond)
	return slices.ContainsFunc(s.attempts, func(a attempt) bool {
		x := a.request
		if x.Arrived != nil && x.reply != nil {
			return x.reply.Sent.At-x.Arrived.At > long
		}
		b := c.broken(a.conn)
		return x.Arrived != nil && b != nil && b.at-x.Arrived.At > long
	})
}

// continued reports whether a node has sent the requests of a series to another server since, as after a failover.
func (c *chain) continued(all []*series, s *series) bool {
	last := s.last().sent().Seq
	return slices.ContainsFunc(all, func(other *series) bool { return other.kind == s.kind && other.last().sent().Seq > last })
}

// recentGaps are the times between the latest attempts of a series that have followed one without a failure, the last first.
func recentGaps(attempts []attempt) (gaps []sim.Time, idle bool) {
	const most = 10
	idle = true
	for i := len(attempts) - 1; i >= max(1, len(attempts)-most); i-- {
		if a, b := attempts[i-1], attempts[i]; !a.fails() {
			gaps = append(gaps, b.sent().At-a.sent().At)
			idle = idle && a.request.Text == b.request.Text && (b.fails() || a.request.Answer == b.request.Answer)
		}
	}
	return gaps, idle
}

func near(a, b, tolerance sim.Time) bool { return max(a-b, b-a) < tolerance }

// period is the time between the attempts of a series, if that is true of two thirds of the latest; otherwise 0.
// An idle poll may have jitter.
func period(attempts []attempt) sim.Time {
	gaps, idle := recentGaps(attempts)
	if len(gaps) < 2 {
		return 0
	}
	median := slices.Sorted(slices.Values(gaps))[len(gaps)/2]
	tolerance, regular := median/100, 0
	if idle && len(gaps) > 2 {
		tolerance = median / 2
	}
	for _, gap := range gaps {
		regular += points(1, near(gap, median, tolerance))
	}
	if median <= conns.LateFloor || 3*regular < 2*len(gaps) {
		return 0
	}
	return median
}

// beat is that of a timer which sends some of the attempts of a series: its period, or two equal gaps in a row; or else 0.
func beat(attempts []attempt) sim.Time {
	gaps, _ := recentGaps(attempts)
	for i := 1; i < len(gaps); i++ {
		if gaps[i] > conns.LateFloor && near(gaps[i-1], gaps[i], gaps[i]/100) {
			return gaps[i]
		}
	}
	return period(attempts)
}

func (c *chain) tellStopped(id sim.NodeID, s *series) *faultindex.Fault {
	last := s.last()
	x, at := last.request, last.sent().At
	text := fmt.Sprintf("%v has not sent %s to %v since %s", id, repeated(s.attempts), s.server.Node, phrase.Seconds(at))
	if every := period(s.attempts); every > 0 {
		text += fmt.Sprintf(", as it did about every %s", phrase.Seconds(every))
	} else if n := len(s.attempts); n > 1 {
		text += fmt.Sprintf(", after %d such requests", n)
	}
	if boot := c.historyOf(id).boot; boot.Seq > x.Sent.Seq {
		text += ", before its restart at " + phrase.Seconds(boot.At)
	}
	if other := c.successor(x); other != 0 {
		text += fmt.Sprintf("; %v has sent it since", other)
	}
	fate, fault := c.fate(id, last)
	if last.fails() {
		text += "; the last " + fate
	} else if next := c.faultBefore(id, at+2*longestGap(s.attempts)); next != nil {
		fault = next
	}
	c.add(id, at, "no longer sends "+x.verb(), "%s", text).proves(evidence.NotSentAgain, x.Sent).blame(fault)
	return fault
}

// successor is another node that has sent a request for the first time after its last, as a new leader does; 0 if there is none.
func (c *chain) successor(last *request) sim.NodeID {
	before := map[sim.NodeID]bool{}
	for _, m := range c.traffic.Messages {
		switch sender := m.Sent.Node; {
		case !m.ToServer || m.Text != last.Text:
		case m.Sent.Seq <= last.Sent.Seq:
			before[sender] = true
		case !before[sender]:
			return sender
		}
	}
	return 0
}

// tellRest says what a node that is not silent altogether still sends.
func (c *chain) tellRest(id sim.NodeID, all []*series) {
	going := slices.DeleteFunc(slices.Clone(all), func(s *series) bool { return !c.goesOn(s) })
	a := latest(going, func(a attempt) bool { return a.request != nil })
	if len(going) == 0 || c.retriesInVain(id) || a.conn == nil {
		return
	}
	if other := latest(slices.DeleteFunc(slices.Clone(all), c.goesOn), telling); len(going) == 1 && other.conn != nil {
		since := other.sent().At
		later := slices.DeleteFunc(slices.Clone(going[0].attempts), func(x attempt) bool { return x.sent().At <= since })
		what := repeated(append(later, a))
		if ping := latest(all, func(x attempt) bool { return x.request != nil && x.request.pings() }); ping.conn != nil && ping.sent().At > since {
			what += " and heartbeats"
		}
		const text = "%v is alive, but since %s it has sent only %s"
		w := c.add(id, since, "sends only "+a.request.verb(), text, id, phrase.Seconds(since), what)
		w.proves(evidence.StillSends, a.sent())
		return
	}
	const text = "%v still sends other requests, such as %s at %s"
	w := c.add(id, a.sent().At, "still sends other requests", text, id, a.request.quoted(), phrase.Seconds(a.sent().At))
	w.proves(evidence.StillSends, a.sent())
}

// tellLast tells the last request of a silent node, its last vain attempt to connect, and whether it has a connection.
func (c *chain) tellLast(id sim.NodeID, all []*series) (fault *faultindex.Fault) {
	asked := latest(all, func(a attempt) bool { return a.request != nil && telling(a) })
	last, text := latest(all, telling), ""
	if asked.conn != nil {
		text, fault = c.fate(id, asked)
		const sentence = "%v sent its last request at %s, %s to %v: it %s"
		x, at := asked.request, asked.sent().At
		w := c.add(id, at, "has gone silent after "+x.verb(), sentence, id, phrase.Seconds(at), x.quoted(), asked.conn.Server.Node, text)
		w.proves(evidence.LastRequest, x.Sent).blame(fault)
	}
	if last.request == nil {
		text, fault = c.fate(id, last)
		if same := sameAsLast(all, last); len(same) > 1 {
			text += fmt.Sprintf(", like its %d earlier attempts since %s", len(same)-1, phrase.Seconds(same[0].sent().At))
			fault = c.faultBefore(id, same[0].sent().At)
		}
		const sentence = "%v last tried to connect to %v at %s, and %s"
		at := last.sent().At
		w := c.add(id, at, "has stopped connecting", sentence, id, last.conn.Server.Node, phrase.Seconds(at), text)
		w.proves(evidence.LastRequest, last.sent()).blame(fault)
	}
	w, ping := &c.waits[len(c.waits)-1], latest(all, func(attempt) bool { return true })
	switch s := c.state(id); {
	case len(s.Sockets) == 0 && !s.Partial:
		w.Text += "; it has no connection now"
	case ping.request != nil && ping.sent().At > w.Since:
		w.Text += "; since then it has sent only housekeeping, such as " + ping.request.quoted()
	default:
		w.Text += "; it has sent no request since"
	}
	return fault
}

// sameAsLast are the latest attempts of the series that ends with one, as far as they have its outcome.
func sameAsLast(all []*series, last attempt) []attempt {
	i := slices.IndexFunc(all, func(s *series) bool { return s.last() == last })
	return lastAlike(all[i].attempts)
}

// fate says what became of an attempt, and which fault is behind that or came before it.
func (c *chain) fate(id sim.NodeID, a attempt) (text string, fault *faultindex.Fault) {
	fault = c.faultBefore(id, a.sent().At)
	b, conn := c.broken(a.conn), a.conn
	switch outcome := a.outcome(); {
	case outcome == connected:
		text = "succeeded"
	case outcome == refused:
		return "was refused", fault
	case a.request == nil:
		return "got no answer", fault
	case outcome == unknown && a.request.Arrived != nil:
		text = "arrived"
	case outcome == unknown:
		text = "did not arrive"
	case outcome != unanswered:
		text = "got `" + cite(a.request.Answer, activity.LongestReply) + "`"
	case conn.ClientClosed != nil && (b == nil || conn.ClientClosed.At < b.at):
		at := conn.ClientClosed.At
		return fmt.Sprintf("got no reply before %v closed the connection at %s", id, phrase.Seconds(at)), c.faultBefore(id, at)
	default:
		text = "got no reply"
	}
	if b != nil && (conn.ClientClosed == nil || conn.ClientClosed.At >= b.at) {
		return text + ", on a connection that " + b.text, b.fault
	}
	return text, fault
}

// unreadData tells of a reply that has long been waiting for a node, with no thread that would read it. It returns the fault before that.
func (c *chain) unreadData(id sim.NodeID) *faultindex.Fault {
	for _, conn := range c.openConns(id) {
		k := c.socket(conn, conn.Client)
		if k.Unread == 0 || k.Reader != 0 || len(conn.requests) == 0 || c.deadlock {
			continue
		}
		x := conn.requests[len(conn.requests)-1]
		isLast := x.answered() && x.reply == conn.Messages[len(conn.Messages)-1] // or the data may be a later message
		if isLast && !x.serving && x.reply.Arrived.At <= c.old {
			at := x.reply.Arrived.At
			fault := c.faultBefore(id, at)
			const text = "%v has not read the reply to %s, which arrived at %s; no thread waits for that connection"
			w := c.add(id, at, "does not read the reply to "+x.verb(), text, id, x.quoted(), phrase.Seconds(at))
			w.proves(evidence.Unread, x.Sent, x.reply.Arrived).blame(fault)
			return fault
		}
	}
	return nil
}
