package follow

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"distsim/internal/describe/activity"
	"distsim/internal/describe/conns"
	"distsim/internal/lazyregexp"
	"distsim/internal/text/english"
	"distsim/internal/text/words"
	"distsim/sim"
)

// A Remark is a row of an outline about one record.
type Remark struct {
	Record     uint64
	Text, Note string
}

// FailedCalls tells what may have made some servers act by themselves. For each, that is its first call that fails after
// it has received a message about an item, and then its first write after the failure, if no message has reached it in between.
//
//	1.0s  n2 receives from n1: Prepare c1.3
//	2.0s  n2 cannot connect to n1:7001
//	2.2s  n2 writes 16 bytes to "log"
func FailedCalls(t *sim.Trace, servers []sim.NodeID, about func(text string) bool, end uint64) (all []Remark) {
	net := conns.Of(t, t.Len)
	for _, server := range slices.Compact(slices.Sorted(slices.Values(servers))) {
		heard := slices.IndexFunc(net.Messages, func(m *conns.Message) bool {
			return m.Readable != nil && m.Readable.Node == server && about(m.Text)
		})
		if heard < 0 || !server.IsServer() {
			continue
		}
		since := net.Messages[heard].Readable
		began, failed, call := firstFailedCall(t, net, since, about)
		if began == nil || began.Seq > end || began.At-since.At > longestWork {
			continue
		}
		all = append(all, call)
		if w := nextWrite(t, net, began, failed, end); w != nil {
			text := fmt.Sprintf("%v writes %s to %q", server, english.Plural(int(w.K), "byte"), t.NameOf(&w.Core))
			all = append(all, Remark{w.Seq, text, "it has received no data since the failed call began"})
		}
	}
	return all
}

// firstFailedCall finds a connection that a node cannot open after one of its records, or a request about an item whose
// reply it never reads. began is nil if there is neither. failed is the earliest time at which the call can have failed.
func firstFailedCall(t *sim.Trace, net *conns.Traffic, since *sim.Record, about func(string) bool) (began *sim.Record, failed sim.Time, call Remark) {
	isFirst := func(r *sim.Record) bool {
		return r != nil && r.Node == since.Node && r.Seq > since.Seq && (began == nil || r.Seq < began.Seq) && !isCutShort(t, r)
	}
	for _, c := range net.Conns {
		if !c.Established && isFirst(c.Opened) {
			text := fmt.Sprintf("%v cannot connect to %v:%d", c.Client.Node, c.Server.Node, c.Server.Port)
			began, failed, call = c.Opened, connectFails(c), Remark{c.Opened.Seq, text, whyNotOpened(t, c)}
		}
	}
	for _, m := range net.Messages {
		if m.ToServer && m.Asks() && isFirst(m.Sent) && about(m.Text) && !isRead(m.Reply) {
			began, failed, call = m.Sent, requestFails(m), requestRemark(m)
		}
	}
	return began, failed, call
}

// connectFails is when a connection is refused. A timeout sends no packet, but it cannot precede the last SYN.
func connectFails(c *conns.Conn) sim.Time {
	if c.EndArrived != nil {
		return c.EndArrived.At
	}
	return max(cmp.Or(c.LastSyn, c.Opened).At, c.Opened.At+conns.LateFloor)
}

// requestFails is when the connection of a request ends for its client, or else when a reply would be late.
func requestFails(m *conns.Message) sim.Time {
	var ends []sim.Time
	for _, r := range []*sim.Record{m.Conn.ClientClosed, m.Conn.EndArrived} {
		if r != nil && r.At > m.Sent.At {
			ends = append(ends, r.At)
		}
	}
	if len(ends) == 0 {
		return m.Sent.At + conns.LateFloor
	}
	return slices.Min(ends)
}

// isCutShort reports whether the process that begins a call at a record crashes before an answer would be late, or the run ends by then.
func isCutShort(t *sim.Trace, call *sim.Record) bool {
	r := call
	for ; r != nil && r.At-call.At <= conns.LateFloor; r = t.At(r.Seq + 1) {
		if r.Node == call.Node && r.Kind == sim.KindCrash {
			return true
		}
	}
	return r == nil
}

// isRead reports whether a reply has reached a client that still had the connection open. The reply may be nil.
func isRead(reply *conns.Message) bool {
	return reply != nil && reply.Readable != nil && !reply.Abandoned()
}

// requestRemark tells a request at its arrival, or else at its sending.
func requestRemark(m *conns.Message) Remark {
	e := &activity.Event{Record: m.Sent, Message: m}
	if m.Arrived != nil {
		e.Record = m.Arrived
	}
	text, note := e.Sentence()
	return Remark{e.Seq, text, note}
}

// whyNotOpened says what has become of an attempt to connect. It blames the server only if that is down for all of it.
func whyNotOpened(t *sim.Trace, c *conns.Conn) string {
	why := "it gets no answer"
	if c.EndArrived != nil {
		why = "the connection is refused"
	}
	for r := c.Opened; r != nil && r.At <= connectFails(c)+conns.LateFloor; r = t.At(r.Seq + 1) {
		if r.Node == c.Server.Node && r.Kind == sim.KindBoot {
			return why
		}
	}
	for _, r := range slices.Backward(t.Records()[:c.Opened.Seq]) {
		if r.Node == c.Server.Node && r.Kind == sim.KindBoot {
			break
		}
		if r.Node == c.Server.Node && (r.Kind == sim.KindCrash || r.Kind == sim.KindHalt) {
			return fmt.Sprintf("%v is down, so %s", c.Server.Node, why)
		}
	}
	return why
}

// nextWrite is the first write of data by the process that begins a call at a record, once that has failed. It is nil if
// there is none, or if the process can read a message before it.
func nextWrite(t *sim.Trace, net *conns.Traffic, after *sim.Record, failed sim.Time, end uint64) *sim.Record {
	for _, m := range net.Messages {
		if r := m.Readable; r != nil && r.Node == after.Node && r.Seq > after.Seq {
			end = min(end, r.Seq)
		}
	}
	for r := after; r != nil && r.Seq < end && r.At-after.At <= longestWork; r = t.At(r.Seq + 1) {
		if r.Kind == sim.KindWrite && r.Node == after.Node && r.Inc == after.Inc && r.K > 0 && r.At >= failed {
			return r
		}
	}
	return nil
}

// UnreadGrant tells why some clients may wait for a lock in vain. It finds the last request for that lock that a server
// has not refused before it refuses theirs, if its sender has never read the answer.
//
//	1.0s  c1 sends POST /acquire, and closes the connection at 1.5s
//	1.6s  n1 receives it, and replies 200 OK
//	9.0s  c2 sends POST /acquire, and gets 409 Conflict
func UnreadGrant(t *sim.Trace, waiting []sim.NodeID, end uint64) []Remark {
	const most = 8 // requests; an attempt may ask several servers
	messages, tried := conns.Of(t, t.Len).Messages, 0
	for _, refused := range slices.Backward(messages) {
		isTheirs := slices.Contains(waiting, refused.Sent.Node) && refused.Sent.Seq <= end
		if tried == most || !isTheirs || !isRead(refused.Reply) || !isRefused(refused) || !strings.Contains(latestCall(t, refused.Sent), " acquire(") {
			continue
		}
		tried++
		_, lock := words.Call(latestCall(t, refused.Sent))
		grant := lastGrant(t, messages, refused, lock, end)
		if grant == nil || isRead(grant.Reply) || grant.Reply.Sent.Seq > refused.Reply.Sent.Seq || isGrantedBetween(t, lock, grant.Arrived.Seq, end) {
			continue
		}
		row, client := requestRemark(grant), grant.Sent.Node
		row.Note += fmt.Sprintf("; probably the last grant, since %v later gets %s; %v never learns of it",
			refused.Sent.Node, words.Quote(refused.Answer, activity.LongestReply), client)
		if !releasesAfter(t, client, grant.Arrived.Seq) {
			row.Note += ", and calls no release"
		}
		return []Remark{row}
	}
	return nil
}

// denial matches an answer that says no, although it is no error of its protocol.
var denial = lazyregexp.New(`(?i)\b(false|no|not|denied|refused|rejected|busy|held|taken|conflict)\b|^\W*(nil|null|(integer\W+)?0)\W*$`)

// outcomeField matches a field of an answer that says whether the request has succeeded.
var outcomeField = lazyregexp.New(`(?i)\b(?:ok|granted|acquired|success)\W{1,3}(true|false)\b`)

func isRefused(m *conns.Message) bool { return m.Failed() || saysNo(m.Answer) }

// saysNo goes by the outcome fields of an answer, or by its words if it has none.
func saysNo(answer string) bool {
	fields := outcomeField.FindAllStringSubmatch(answer, -1)
	if fields == nil {
		return denial.MatchString(answer)
	}
	return slices.ContainsFunc(fields, func(m []string) bool { return strings.EqualFold(m[1], "false") })
}

// lastGrant is the latest request for a lock that is like a refused one, and that the same server has answered otherwise
// up to a record; nil if there is none.
func lastGrant(t *sim.Trace, messages []*conns.Message, refused *conns.Message, lock string, end uint64) (last *conns.Message) {
	shape := func(text string) string { return words.Shape(text, words.Of(text)) }
	for _, m := range slices.Backward(messages) {
		answered := m.Reply != nil && m.Arrived != nil && m.Conn.Server == refused.Conn.Server && m.Reply.Sent.Seq <= end
		if !answered || last != nil && m.Reply.Sent.Seq < last.Reply.Sent.Seq || shape(m.Text) != shape(refused.Text) || isRefused(m) {
			continue
		}
		if _, its := words.Call(latestCall(t, m.Sent)); its == lock {
			last = m
		}
	}
	return last
}

// latestCall is the text of the latest operation that a client has begun before one of its records, or "".
func latestCall(t *sim.Trace, at *sim.Record) string {
	for _, r := range slices.Backward(t.Records()[:at.Seq]) {
		if r.Kind == sim.KindInvoke && r.Node == at.Node {
			return r.Text
		}
	}
	return ""
}

// isGrantedBetween reports whether a client acquires a lock between two records, from any server.
func isGrantedBetween(t *sim.Trace, lock string, from, to uint64) bool {
	return slices.ContainsFunc(t.Records()[from:max(from, to)], func(r sim.Record) bool {
		_, its := words.Call(r.Text)
		return r.Kind == sim.KindReturn && its == lock && strings.Contains(r.Text, ") -> granted")
	})
}

// releasesAfter reports whether a client begins a release after a record.
func releasesAfter(t *sim.Trace, client sim.NodeID, seq uint64) bool {
	return slices.ContainsFunc(t.Records()[seq:], func(r sim.Record) bool {
		return r.Kind == sim.KindInvoke && r.Node == client && strings.Contains(r.Text, " release(")
	})
}
