package activity

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"distsim/sim"
)

var (
	// changing begins a request that asks its server to store something.
	changing = regexp.MustCompile(`(?i)^(insert|update|delete|merge|commit|prepare transaction|with .*\b(insert|update|delete)|post|put|patch|` +
		`exec|eval|evalsha|fcall|[mh]?set(nx|ex)?|hmset|del|append|h?incr\w*|decr\w*|[lr]push|[szx]add|write|store|save|add|cas)\b|^gRPC \S+/(Put|Txn|Set|Write|Create|Update|Delete|Append)`)
	setting     = regexp.MustCompile(`(?i)^set (session |local )?\w+ (=|to) `)
	syncSetting = regexp.MustCompile(`(?i)\b(set|pragma)\b[^;]{0,20}(sync|durab|appendonly)`)

	opening = regexp.MustCompile(`(?i)^(begin|start transaction|multi)\b`)
	closing = regexp.MustCompile(`(?i)^(commit|end|rollback$|abort|prepare transaction|exec|discard)($| )`)
)

func (m *Message) changes() bool {
	return slices.ContainsFunc(m.parts(), func(part string) bool { return changing.MatchString(part) && !setting.MatchString(part) })
}

// transactionAfter is the request that began the transaction which is open after the requests that were sent before a record, or nil.
func (c *connection) transactionAfter(seq uint64) (begin *Message) {
	for _, m := range c.messages {
		if !m.toServer || m.Sent.Seq > seq {
			continue
		}
		for _, part := range m.parts() {
			if opening.MatchString(part) {
				begin = m
			} else if closing.MatchString(part) {
				begin = nil
			}
		}
	}
	return begin
}

// commit is the request that makes a change final: itself, or the end of its transaction. It is nil if there is none.
func (m *Message) commit() *Message {
	if m.conn.transactionAfter(m.Sent.Seq) == nil {
		return m
	}
	for _, later := range m.conn.messages {
		if later.toServer && later.Sent.Seq > m.Sent.Seq && slices.ContainsFunc(later.parts(), closing.MatchString) {
			if later.changes() {
				return later
			}
			break
		}
	}
	return nil
}

// byDurability finds the changes that the violation is about, and that a server has confirmed before they were on its
// disk, if it was stopped before they got there.
func (f *follower) byDurability() {
	const most = 2
	var told []*sim.Record
	for _, e := range slices.Backward(slices.Clone(f.events)) {
		if e.Kind != sim.KindDeliver || !e.Message.toServer || !f.relevant(e.Message) || !e.Message.changes() || len(told) == most {
			continue
		}
		m := e.Message.commit()
		if m == nil || m.Reply == nil || m.failed() {
			continue
		}
		stop := f.stopAfter(m.Reply.Sent)
		if stop == nil || slices.Contains(told, stop) {
			continue
		}
		if lack := f.unsaved(m, stop); lack != "" {
			told = append(told, stop)
			f.remark(m, fmt.Sprintf("%v replied %s, and %s %v later", stop.Node, lack, stopVerb(stop), between(m.Reply.Sent, stop)), true)
			f.tellStop(stop)
			f.favorSettings(m)
		}
	}
}

// favorSettings favors the requests on the connection of another that say when its server syncs.
func (f *follower) favorSettings(m *Message) {
	for _, earlier := range m.conn.messages {
		if earlier.toServer && earlier.Sent.Seq < m.Sent.Seq && syncSetting.MatchString(earlier.Text) {
			f.favor(earlier, forEvidence/2)
		}
	}
}

// unsaved says what the disk of a server lacked when it replied to a request and still when it stopped; "" if nothing, or if that is not known.
func (f *follower) unsaved(m *Message, stop *sim.Record) string {
	var before, after []string // files that are written, and not synced
	asked := false             // it has passed the request on
	for i, records := m.Arrived.Seq, f.trace.Records(); i < stop.Seq; i++ {
		r := &records[i]
		if r.Node != stop.Node {
			continue
		}
		switch file := f.trace.NameOf(&r.Core); {
		case r.Kind == sim.KindWrite && r.Seq < m.Reply.Sent.Seq:
			before = append(before, file)
		case r.Kind == sim.KindWrite:
			after = append(after, file)
		case r.Kind == sim.KindSynced && (slices.Contains(before, file) || slices.Contains(after, file)):
			return ""
		case r.Kind == sim.KindSend && r.Seq < m.Reply.Sent.Seq && r.Peer != m.Sent.Node && strings.HasPrefix(file, "tcp:"):
			asked = true
		}
	}
	erased := func(file string) bool {
		return slices.ContainsFunc(f.trace.Erased, func(e sim.Erased) bool {
			return e.Crash == stop.Seq && strings.Contains(e.Words, fmt.Sprintf("%q", file))
		})
	}
	if i := slices.IndexFunc(before, erased); i >= 0 {
		return fmt.Sprintf("before its write to %q was synced", before[i])
	}
	if len(before) > 0 || !f.usesDisk(stop.Node) || asked && len(after) == 0 && !f.syncs(stop.Node) || len(after) > 0 && !slices.ContainsFunc(after, erased) {
		return ""
	}
	return "before any write to its disk"
}

// usesDisk reports whether a node writes to its disk at any time.
func (f *follower) usesDisk(node sim.NodeID) bool { return f.does(node, sim.KindWrite) }

func (f *follower) syncs(node sim.NodeID) bool { return f.does(node, sim.KindSync) }

func (f *follower) does(node sim.NodeID, kind sim.Kind) bool {
	return slices.ContainsFunc(f.trace.Records(), func(r sim.Record) bool { return r.Kind == kind && r.Node == node })
}

// between is the time from one record to another, to three digits or so.
func between(a, b *sim.Record) time.Duration {
	d := time.Duration(b.At - a.At)
	for _, unit := range []time.Duration{time.Second, time.Millisecond, time.Microsecond} {
		if d >= unit {
			return d.Round(unit / 100)
		}
	}
	return d
}
