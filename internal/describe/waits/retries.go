package waits

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"distsim/internal/describe/conns"
	"distsim/internal/describe/faultindex"
	"distsim/internal/evidence"
	"distsim/internal/guests"
	"distsim/internal/lazyregexp"
	"distsim/internal/text/phrase"
	"distsim/internal/text/words"
	"distsim/sim"
)

// A series is the attempts of a node to connect to one server, or its requests of one kind.
type series struct {
	server   conns.Endpoint
	kind     string // "": it connects
	attempts []attempt
}

// An attempt is a request, or else the opening of a connection.
type attempt struct {
	conn    *connection
	request *request
}

func (a attempt) sent() *sim.Record {
	if a.request != nil {
		return a.request.Sent
	}
	return a.conn.Opened
}

// The outcomes of an attempt, beside the shapes of replies.
const (
	connected  = "\x00connected"
	refused    = "\x00refused"
	unanswered = "\x00unanswered"
	unknown    = "\x00unknown" // it expects no reply, or that cannot be told from others
)

func (a attempt) outcome() string {
	switch x := a.request; {
	case x == nil && a.conn.Established:
		return connected
	case x == nil && a.conn.EndArrived != nil:
		return refused
	case x != nil && !x.awaits:
		return unknown
	case x == nil || !x.answered() || x.givenUp():
		return unanswered
	case x.Unnumbered() && x.Answer == "":
		return unknown
	}
	text := a.request.Answer
	return words.Shape(text, words.Of(text)) + errorStatus.FindString(text)
}

// givenUp reports whether the client of a request had closed the connection before the reply was sent.
func (x *request) givenUp() bool {
	closed := x.conn.ClientClosed
	return closed != nil && closed.At > x.Sent.At && closed.Seq < x.reply.Sent.Seq
}

var (
	errorStatus = lazyregexp.New(`^(HTTP/\S+ )?[45]\d\d\b`)
	errorReply  = lazyregexp.New(`^\[?(-|\(error\)|error\b|ERR|FATAL|\{ok: 0|` +
		`(NOSCRIPT|READONLY|LOADING|MOVED|CLUSTERDOWN|NOGROUP|NOAUTH|BUSY|MISCONF|MASTERDOWN)\b)`)
)

// fails reports whether an attempt has come to nothing, or to an error.
func (a attempt) fails() bool {
	switch a.outcome() {
	case connected, unknown:
		return false
	case refused, unanswered:
		return true
	}
	if x := a.request; x.Housekeeping && (x != a.conn.requests[len(a.conn.requests)-1] || strings.Contains(x.Text, "SETINFO")) {
		return false // a part of a handshake that clients can do without
	}
	text := a.request.Answer
	return a.request.Failed() || errorStatus.MatchString(text) || errorReply.MatchString(text)
}

// seriesOf lists those of a node, in the order in which they began.
func (c *chain) seriesOf(id sim.NodeID) (all []*series) {
	type key struct {
		server conns.Endpoint
		kind   string
	}
	known := map[key]*series{}
	add := func(kind string, a attempt) {
		k := key{a.conn.Server, kind}
		if known[k] == nil {
			known[k] = &series{server: k.server, kind: kind}
			all = append(all, known[k])
		}
		known[k].attempts = append(known[k].attempts, a)
	}
	for _, conn := range c.all {
		if conn.Client.Node != id {
			continue
		}
		add("", attempt{conn: conn})
		for _, x := range conn.requests {
			for _, kind := range x.kinds() {
				add(kind, attempt{conn, x})
			}
		}
	}
	for _, s := range all {
		slices.SortFunc(s.attempts, func(a, b attempt) int { return cmp.Compare(a.sent().Seq, b.sent().Seq) })
	}
	return all
}

// longestGap is the longest time between two attempts of one incarnation.
func longestGap(attempts []attempt) (gap sim.Time) {
	for i := 1; i < len(attempts); i++ {
		if a, b := attempts[i-1].sent(), attempts[i].sent(); a.Inc == b.Inc || a.Node.IsClient() {
			gap = max(gap, b.At-a.At)
		}
	}
	return gap
}

// leastRetries is how many attempts with one outcome are worth telling.
const leastRetries = 3

// retries are the latest attempts of a series if they all have the same outcome, and still go on; or else nil.
func (c *chain) retries(s *series) []attempt {
	all := s.attempts
	if n := len(all); n > 1 && all[n-1].outcome() == unanswered && all[n-1].sent().At > c.old { // it may be under way
		all = all[:n-1]
	}
	same := lastAlike(all)
	if outcome := same[0].outcome(); outcome == connected || outcome == unknown {
		return nil
	}
	if len(same) < leastRetries || same[0].sent().At > c.old || c.stoppedTrying(same) || c.isOneWay(s, same) {
		return nil
	}
	return same
}

// stoppedTrying reports whether the next of some attempts is long overdue.
func (c *chain) stoppedTrying(same []attempt) bool {
	last := same[len(same)-1].sent().At
	return last <= c.old && c.now-last > 3*longestGap(same)
}

// isOneWay reports whether some attempts are messages on one connection to a server that replies to hardly any:
//
//	1.0s  n1 sends beat 1 to n2
//	2.0s  n1 sends beat 2, and so on
func (c *chain) isOneWay(s *series, same []attempt) bool {
	oneConn := same[0].conn == same[len(same)-1].conn
	return oneConn && s.kind != "" && same[0].outcome() == unanswered && !c.answers(s.server)
}

// lastAlike are the attempts at the end of a list that have the same outcome.
func lastAlike(all []attempt) []attempt {
	from, outcome := len(all)-1, all[len(all)-1].outcome()
	for from > 0 && all[from-1].outcome() == outcome {
		from--
	}
	return all[from:]
}

// retriesInVain looks for a node whose own requests keep failing.
func (c *chain) retriesInVain(id sim.NodeID) bool { return c.throughRetries(id, c.now, false) }

// throughRetries tells what a node keeps getting, and reports whether there is such a thing. With polls, that need
// not be an error.
func (c *chain) throughRetries(id sim.NodeID, since sim.Time, polls bool) bool {
	var best []attempt
	rank := func(same []attempt) int {
		if len(same) == 0 {
			return 0
		}
		many := len(c.trace.Records())
		return points(2*many, same[0].fails()) + points(many, c.stepToAny(same).link != "") + len(same)
	}
	for _, s := range c.seriesOf(id) {
		same := c.retries(s)
		if same == nil || c.told.retries[same[0].sent()] {
			continue
		}
		if since > same[0].sent().At && c.usual(s, same[0]) || c.probeAccepts(s, same[0]) {
			continue
		}
		inVain := same[0].fails() || polls && s.polls(same, since)
		if inVain && rank(same) > rank(best) {
			best = same
		}
	}
	if best != nil {
		c.tellRetries(id, best)
	}
	return best != nil
}

// stepToAny is stepTo for the latest of some attempts.
func (c *chain) stepToAny(attempts []attempt) step {
	for _, a := range slices.Backward(lastOf(attempts)) {
		if how := c.stepTo(a); how.link != "" {
			return how
		}
	}
	return step{}
}

// polls reports whether a node that has been held up since an instant may be waiting for the answer to some
// attempts to change: it has not asked before, once got another answer, or asks for the state of a server.
func (s *series) polls(same []attempt, since sim.Time) bool {
	x := same[0].request
	if x.Housekeeping { // and no handshake
		return !x.pings() && same[len(same)-2].conn == same[len(same)-1].conn
	}
	return !x.reply.Opaque && (x.Sent.At >= since || len(same) < len(s.attempts)-1)
}

// usual reports whether the reply to an attempt is an error that its series also got before the first fault.
//
//	1.0s  n2 sends GET lease, and gets ERR not found
//	4.5s  n1 crashes
//	6.0s  n2 sends GET lease, and gets ERR not found
func (c *chain) usual(s *series, like attempt) bool {
	first := c.faults.First((*faultindex.Fault).Disturbs)
	return first != nil && like.fails() && slices.ContainsFunc(s.attempts, func(a attempt) bool {
		early := a.request != nil && a.request.answered() && a.request.reply.Sent.Seq < first.Fault
		return early && a.outcome() == like.outcome()
	})
}

// probeAccepts reports whether a run of the probe has passed although the last reply of a series was the same error.
//
//	1.0s  c1 sends CREATE table, and gets ERR exists
//	1.1s  c1 run() -> ok
func (c *chain) probeAccepts(s *series, like attempt) bool {
	last := map[uint32]attempt{}
	for _, a := range s.attempts {
		last[a.sent().Inc] = a
	}
	return like.fails() && slices.ContainsFunc(c.historyOf(like.sent().Node).operations, func(r *sim.Record) bool {
		a, hasAsked := last[r.Inc]
		passed := r.Kind == sim.KindReturn && strings.Contains(r.Text, " "+guests.ProbeRun{}.String()+" -> ok")
		return passed && hasAsked && a.outcome() == like.outcome()
	})
}

// likewise names the other servers from which a node keeps getting the same for the same requests.
func (c *chain) likewise(id sim.NodeID, told attempt) string {
	var others []string
	for _, s := range c.seriesOf(id) {
		same := c.retries(s)
		if same == nil || s.server.Node == told.conn.Server.Node {
			continue
		}
		alike := same[0].outcome() == told.outcome() && s.isOfKind(told)
		if !alike || c.told.retries[same[0].sent()] {
			continue
		}
		c.told.retries[same[0].sent()] = true
		if !slices.Contains(others, s.server.Node.String()) {
			others = append(others, s.server.Node.String())
		}
	}
	if len(others) == 0 {
		return ""
	}
	slices.Sort(others)
	return " (and likewise to " + strings.Join(others, ", ") + ")"
}

// isOfKind reports whether an attempt would belong to a series if it went to the same node.
func (s *series) isOfKind(a attempt) bool {
	if a.request == nil {
		return s.kind == "" && s.server.Port == a.conn.Server.Port
	}
	return slices.Contains(a.request.kinds(), s.kind)
}

// pastTense rewords the formats of tellRetries.
var pastTense = strings.NewReplacer("has tried", "tried", "has sent", "sent", "is refused", "was refused", "gets", "got", "keeps getting", "got")

// sinceAttempt reports whether an attempt is outdated: it is from before the end of the faults, or its server has
// long since restarted, so another might succeed. If there is no other, sequel says so.
func (c *chain) sinceAttempt(a attempt) (sequel string, outdated bool) {
	sent, server := a.sent(), a.conn.Server
	boot := c.historyOf(server.Node).boot
	restarted := c.state(server.Node) != nil && boot.Seq > sent.Seq && boot.At <= c.old
	if !restarted && sent.At >= c.calm {
		return "", false
	}
	again := func(s *series) bool { return s.server == server && s.isOfKind(a) && s.last().sent().Seq > sent.Seq }
	if slices.ContainsFunc(c.seriesOf(sent.Node), again) {
		return "", true
	}
	sequel = fmt.Sprintf("; it has not retried that with %v", server.Node)
	if restarted {
		sequel += ", which has been up since " + phrase.Seconds(boot.At)
	}
	return sequel, true
}

func (c *chain) tellRetries(id sim.NodeID, same []attempt) {
	const longestAnswer = 110
	first, last := same[0], same[len(same)-1]
	c.told.retries[first.sent()] = true
	server, since, x := last.conn.Server, first.sent().At, last.request
	often := fmt.Sprintf("%d times since %s", len(same), phrase.Seconds(since))
	sequel, outdated := c.sinceAttempt(last)
	if outdated {
		often = fmt.Sprintf("%d times from %s to %s", len(same), phrase.Seconds(since), phrase.Seconds(last.sent().At))
	}
	often += c.likewise(id, last)
	var sent, arrivals []*sim.Record
	for _, a := range same {
		sent = append(sent, a.sent())
		if a.request != nil && a.request.Arrived != nil {
			arrivals = append(arrivals, a.request.Arrived)
		}
	}
	tell := func(key, format string, args ...any) {
		if outdated {
			format = pastTense.Replace(format)
		}
		c.add(id, since, key, format, args...).extend("", "%s", sequel).proves(evidence.Repeated, sent...).blame(c.faultBefore(id, since))
		c.reached(c.stepToAny(same))
	}
	switch outcome := last.outcome(); {
	case outcome == refused:
		tell("keeps being refused", "%v has tried to connect to port %d of %v %s, and is refused", id, server.Port, server.Node, often)
		c.closedPort(server, since, last.sent())
	case x == nil:
		const text = "%v has tried to connect to port %d of %v %s, and gets no answer"
		tell("keeps connecting in vain", text, id, server.Port, server.Node, often)
		c.intoServer(server, nil, since, last.sent())
	case outcome == unanswered:
		const text = "%v has sent %s to %v %s, and gets no reply%s"
		tell("keeps getting no reply to "+x.verb(), text, id, repeated(same), server.Node, often, c.whyNoReply(last))
		c.afterVainRequests(same)
	default:
		answer := x.Answer
		if refusal := x.refusal(); refusal != nil {
			answer = refusal.Answer
		}
		answer = cite(answer, longestAnswer)
		key := fmt.Sprintf("keeps getting %s for %s", firstWords(answer), x.verb())
		what := "`" + answer + "`"
		if slices.ContainsFunc(same, func(a attempt) bool { return a.request.Answer != x.Answer }) {
			what = "answers like " + what
		}
		tell(key, "%v has sent %s to %v %s, and keeps getting %s", id, repeated(same), server.Node, often, what)
		if last.fails() && !c.entered[server.Node] {
			c.entered[server.Node], c.work = true, lastOf(arrivals)
			if !c.throughRequests(server.Node, since, false) {
				c.serverSymptoms(server.Node)
			}
		}
	}
}

// repeated names the requests of some attempts, which may differ in their identifiers.
func repeated(same []attempt) string {
	last := same[len(same)-1].request
	if slices.ContainsFunc(same, func(a attempt) bool { return a.request != nil && a.request.Text != last.Text }) {
		return "requests like " + last.quoted()
	}
	return last.quoted()
}

// whyNoReply completes the sentence about a request without one.
func (c *chain) whyNoReply(a attempt) string {
	switch b := c.broken(a.conn); {
	case b != nil && b.unnoticed && c.socket(a.conn, a.conn.Client) != nil:
		return ", on a connection that " + b.text
	case a.conn.EndArrived != nil && (a.conn.ClientClosed == nil || a.conn.EndArrived.Seq < a.conn.ClientClosed.Seq):
		return ": the connection ends first"
	case a.request.reply != nil:
		return " in time"
	}
	return ""
}

// afterVainRequests goes on into the server with the oldest request that it still has.
func (c *chain) afterVainRequests(same []attempt) {
	for _, a := range same {
		if b := c.broken(a.conn); b != nil && b.unnoticed && c.socket(a.conn, a.conn.Client) != nil {
			c.waits[len(c.waits)-1].blame(b.fault)
			c.told.conns[a.conn], c.rooted = true, true
			return
		}
		if a.request.Arrived != nil && a.request.reply == nil && c.socket(a.conn, a.conn.Server) != nil {
			c.intoServer(a.conn.Server, a.conn, a.request.Arrived.At, a.sent(), a.request.Arrived)
			return
		}
	}
	c.intoServer(same[0].conn.Server, nil, same[0].sent().At, same[0].sent())
}

// closedPort goes on into a server that refuses connections.
func (c *chain) closedPort(server conns.Endpoint, since sim.Time, syn *sim.Record) {
	id, s := server.Node, c.state(server.Node)
	if s == nil || len(s.Threads) == 0 || c.entered[id] {
		c.intoServer(server, nil, since, syn)
		return
	}
	c.entered[id], c.work = true, nil
	if c.keepsExiting(id, by(evidence.Serves, syn)) { // and is up by chance
		return
	}
	boot := c.historyOf(id).boot.At
	if syn.At < boot { // it may listen by now
		return
	}
	if slices.Contains(s.Loopback, server.Port) {
		c.add(id, boot, "listens only on localhost", "%v %s", id, guests.OnlyLoopback(server.Port)).proves(evidence.OnlyLoopback)
		c.reached(by(evidence.Serves, syn))
		return
	}
	kind, _, _ := strings.Cut(s.Threads[0].Name, " ")
	subject := fmt.Sprintf("%v has been up since %s, but does not listen there; its main %s", id, phrase.Seconds(boot), kind)
	c.throughThread(id, &s.Threads[0], subject, boot, by(evidence.Serves, syn))
}

// firstWords is the beginning of a text for a key.
func firstWords(text string) string {
	const most = 4
	first := strings.Fields(errorStatus.FindString(text))
	for _, w := range words.Of(text) {
		if !w.Identifier() && len(first) < most {
			first = append(first, w.Text)
		}
	}
	return cmp.Or(strings.Join(first, " "), "the same answer")
}
