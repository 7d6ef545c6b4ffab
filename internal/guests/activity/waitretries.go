package activity

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"distsim/internal/lazyregexp"
	"distsim/sim"
	"distsim/sim/transcript/phrase"
)

// A series is the attempts of a node to connect to one server, or its requests of one kind.
type series struct {
	server   endpoint
	kind     string // "": it connects
	attempts []attempt
}

// An attempt is a request, or else the opening of a link.
type attempt struct {
	link    *link
	request *transfer
}

func (a attempt) sent() *sim.Record {
	if a.request != nil {
		return a.request.sent
	}
	return a.link.opened
}

// The outcomes of an attempt, beside the shapes of replies.
const (
	connected  = "\x00connected"
	refused    = "\x00refused"
	unanswered = "\x00unanswered"
)

func (a attempt) outcome() string {
	switch x := a.request; {
	case x == nil && a.link.established:
		return connected
	case x == nil && a.link.serverEnd != nil:
		return refused
	case x == nil || !x.answered() || a.link.clientEnd != nil && a.link.clientEnd.At > x.sent.At && a.link.clientEnd.Seq < x.reply.sent.Seq:
		return unanswered
	}
	text := a.request.reply.text
	return shapeOf(text, wordsOf(text)) + errorStatus.FindString(text)
}

var (
	errorStatus = lazyregexp.New(`^(HTTP/\S+ )?[45]\d\d\b`)
	errorReply  = lazyregexp.New(`^\[?(-|\(error\)|error\b|ERR|FATAL|\{ok: 0|(NOSCRIPT|READONLY|LOADING|MOVED|CLUSTERDOWN|NOGROUP|NOAUTH|BUSY|MISCONF|MASTERDOWN)\b)`)
)

// fails reports whether an attempt has come to nothing, or to an error.
func (a attempt) fails() bool {
	switch a.outcome() {
	case connected:
		return false
	case refused, unanswered:
		return true
	}
	if x := a.request; x.housekeeping && (x != a.link.requests[len(a.link.requests)-1] || strings.Contains(x.text, "SETINFO")) {
		return false // a part of a handshake that clients can do without
	}
	text := a.request.reply.text
	return errorStatus.MatchString(text) || errorReply.MatchString(text)
}

// seriesOf lists those of a node, in the order in which they began.
func (c *chain) seriesOf(id sim.NodeID) (all []*series) {
	type key struct {
		server endpoint
		kind   string
	}
	known := map[key]*series{}
	add := func(kind string, a attempt) {
		k := key{a.link.server, kind}
		if known[k] == nil {
			known[k] = &series{server: k.server, kind: kind}
			all = append(all, known[k])
		}
		known[k].attempts = append(known[k].attempts, a)
	}
	for _, l := range c.all {
		if l.client.node != id {
			continue
		}
		add("", attempt{link: l})
		for _, x := range l.requests {
			for _, kind := range x.kinds() {
				add(kind, attempt{l, x})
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
	last, outcome := same[len(same)-1].sent().At, same[0].outcome()
	if len(same) < leastRetries || outcome == connected || same[0].sent().At > c.old || last <= c.old && c.now-last > 3*longestGap(same) {
		return nil
	}
	if outcome == unanswered && s.kind != "" && !c.answers(s.server) && same[0].link == same[len(same)-1].link {
		return nil // a one-way stream
	}
	return same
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
		if len(same) > 0 && same[0].fails() {
			return len(c.trace.Records()) + len(same)
		}
		return len(same)
	}
	for _, s := range c.seriesOf(id) {
		same := c.retries(s)
		if same == nil || c.told[same[0].sent()] || since > same[0].sent().At && c.usual(s, same[0]) {
			continue
		}
		if (same[0].fails() || polls && s.polls(same, since)) && rank(same) > rank(best) {
			best = same
		}
	}
	if best != nil {
		c.tellRetries(id, best)
	}
	return best != nil
}

// polls reports whether a node that has been held up since an instant may be waiting for the answer to some
// attempts to change: it has not asked before, once got another answer, or asks for the state of a server.
func (s *series) polls(same []attempt, since sim.Time) bool {
	x := same[0].request
	if x.housekeeping { // and no handshake
		return !x.pings() && same[len(same)-2].link == same[len(same)-1].link
	}
	return !x.reply.opaque && (x.sent.At >= since || len(same) < len(s.attempts)-1)
}

// usual reports whether the reply to an attempt is an error that its series also got before the first fault.
func (c *chain) usual(s *series, like attempt) bool {
	i := slices.IndexFunc(c.trace.Struck, Disturbs)
	return i >= 0 && like.fails() && slices.ContainsFunc(s.attempts, func(a attempt) bool {
		return a.request != nil && a.request.answered() && a.request.reply.sent.Seq < c.trace.Struck[i].Fault && a.outcome() == like.outcome()
	})
}

// likewise names the other servers from which a node keeps getting the same for the same requests.
func (c *chain) likewise(id sim.NodeID, told attempt) string {
	var others []string
	for _, s := range c.seriesOf(id) {
		same := c.retries(s)
		if same == nil || s.server.node == told.link.server.node || same[0].outcome() != told.outcome() || (s.kind == "") != (told.request == nil) {
			continue
		}
		if c.first(same[0].sent()) && !slices.Contains(others, s.server.node.String()) {
			others = append(others, s.server.node.String())
		}
	}
	if len(others) == 0 {
		return ""
	}
	slices.Sort(others)
	return "(and to " + strings.Join(others, ", ") + ") "
}

func (c *chain) tellRetries(id sim.NodeID, same []attempt) {
	const longestAnswer = 110
	first, last := same[0], same[len(same)-1]
	c.told[first.sent()] = true
	server, since, x := last.link.server, first.sent().At, last.request
	often := fmt.Sprintf("%d times since %s", len(same), phrase.Seconds(since))
	often = c.likewise(id, last) + often
	fault := c.faultBefore(id, since)
	switch outcome := last.outcome(); {
	case outcome == refused:
		c.add(id, since, "keeps being refused", "%v has tried to connect to port %s of %v %s, and is refused", id, server.port, server.node, often).blame(fault)
		c.closedPort(server, since)
	case x == nil:
		c.add(id, since, "keeps connecting in vain", "%v has tried to connect to port %s of %v %s, and gets no answer", id, server.port, server.node, often).blame(fault)
		c.intoServer(server, nil, since)
	case outcome == unanswered:
		c.add(id, since, "keeps getting no reply to "+x.verb(), "%v has sent %s to %v %s, and gets no reply%s", id, repeated(same), server.node, often, c.whyNoReply(last)).blame(fault)
		c.afterVainRequests(same)
	default:
		answer := cite(x.reply.plain(), longestAnswer)
		key := fmt.Sprintf("keeps getting %s for %s", firstWords(answer), x.verb())
		c.add(id, since, key, "%v has sent %s to %v %s, and keeps getting `%s`", id, repeated(same), server.node, often, answer).blame(fault)
		if last.fails() && !c.entered[server.node] {
			c.entered[server.node] = true
			if !c.throughRequests(server.node, since, false) {
				c.serverSymptoms(server.node)
			}
		}
	}
}

// repeated names the requests of some attempts, which may differ in their identifiers.
func repeated(same []attempt) string {
	last := same[len(same)-1].request
	if slices.ContainsFunc(same, func(a attempt) bool { return a.request != nil && a.request.text != last.text }) {
		return "requests like " + last.quoted()
	}
	return last.quoted()
}

// whyNoReply completes the sentence about a request without one.
func (c *chain) whyNoReply(a attempt) string {
	switch b := c.breach(a.link); {
	case b != nil && b.unnoticed && c.socket(a.link, a.link.client) != nil:
		return ", on a connection that " + b.text
	case a.link.serverEnd != nil && (a.link.clientEnd == nil || a.link.serverEnd.Seq < a.link.clientEnd.Seq):
		return ": the connection ends first"
	case a.request.reply != nil:
		return " in time"
	}
	return ""
}

// afterVainRequests goes on into the server with the oldest request that it still has.
func (c *chain) afterVainRequests(same []attempt) {
	for _, a := range same {
		if b := c.breach(a.link); b != nil && b.unnoticed && c.socket(a.link, a.link.client) != nil {
			c.waits[len(c.waits)-1].blame(b.fault)
			c.told[a.link], c.rooted = true, true
			return
		}
		if a.request.arrived != nil && a.request.reply == nil && c.socket(a.link, a.link.server) != nil {
			c.intoServer(a.link.server, a.link, a.request.arrived.At)
			return
		}
	}
	c.intoServer(same[0].link.server, nil, same[0].sent().At)
}

// closedPort goes on into a server that refuses connections.
func (c *chain) closedPort(server endpoint, since sim.Time) {
	id, s := server.node, c.state(server.node)
	if s == nil || len(s.Threads) == 0 || c.entered[id] {
		c.intoServer(server, nil, since)
		return
	}
	c.entered[id] = true
	if c.keepsExiting(id) { // and is up by chance
		return
	}
	boot := c.career(id).boot.At
	kind, _, _ := strings.Cut(s.Threads[0].Name, " ")
	subject := fmt.Sprintf("%v has been up since %s, but does not listen there; its main %s", id, phrase.Seconds(boot), kind)
	c.throughThread(id, &s.Threads[0], subject, boot)
}

// firstWords is the beginning of a text for a key.
func firstWords(text string) string {
	const most = 4
	words := strings.Fields(errorStatus.FindString(text))
	for _, w := range wordsOf(text) {
		if !w.identifier() && len(words) < most {
			words = append(words, w.text)
		}
	}
	return cmp.Or(strings.Join(words, " "), "the same answer")
}
