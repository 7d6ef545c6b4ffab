package follow

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"distsim/internal/describe/conns"
	"distsim/internal/guests"
	"distsim/internal/lazyregexp"
	"distsim/sim"
)

var (
	// changing begins a request that asks its server to store something.
	changing = lazyregexp.New(`(?i)^(insert|update|delete|merge|commit|prepare transaction|with .*\b(insert|update|delete)|` +
		`post|put|patch|exec|eval|evalsha|fcall|[mh]?set(nx|ex)?|hmset|del|append|h?incr\w*|decr\w*|[lr]push|[szx]add|` +
		`write|store|save|add|cas)\b|^gRPC \S+/(Put|Txn|Set|Write|Create|Update|Delete|Append)`)
	// ambiguous begins those of them that may only read, and idle is the reply to one that has changed nothing.
	ambiguous = lazyregexp.New(`(?i)^(post|eval|evalsha|fcall|commit|exec)\b|^gRPC \S+/Txn`)
	idle      = lazyregexp.New(`^(\(nil\)|\(empty\)|0|(UPDATE|DELETE|INSERT 0) 0)$`)
	reading   = lazyregexp.New(`(?i)^(get|read|list|scan|range|query|fetch|effects|decisions)`) // an operation

	setting     = lazyregexp.New(`(?i)^set (session |local )?\w+ (=|to) `)
	syncSetting = lazyregexp.New(`(?i)\b(set|pragma)\b[^;]{0,20}(sync|durab|appendonly)`)
)

func changes(m *conns.Message) bool {
	return slices.ContainsFunc(m.Commands(), func(part string) bool { return changing.MatchString(part) && !setting.MatchString(part) })
}

// commit is the request that makes a change final: itself, or the end of its transaction. It is nil if there is none.
func commit(m *conns.Message) *conns.Message {
	if m.Conn.TransactionAfter(m.Sent.Seq) == nil {
		return m
	}
	for _, later := range m.Conn.Messages {
		if later.ToServer && later.Sent.Seq > m.Sent.Seq && later.EndsTransaction() {
			if changes(later) {
				return later
			}
			break
		}
	}
	return nil
}

// byDurability finds the changes that the violation is about, and that a server has confirmed before they were on its
// disk, if it was stopped before they got there.
//
//	1.000s  n2 receives from n1: INSERT c1.3
//	1.001s  n2 writes to "wal", and replies INSERT 0 1
//	1.004s  n2 crashes, and loses that write
func (f *follower) byDurability() {
	const most = 2
	var told []*sim.Record
	for _, e := range slices.Backward(slices.Clone(f.events)) {
		if e.Kind != sim.KindDeliver || !e.Message.ToServer || !f.relevant(e.Message) || !changes(e.Message) || len(told) == most {
			continue
		}
		m := commit(e.Message)
		confirmed := m != nil && m.Arrived != nil && m.Reply != nil
		if !confirmed || m.Failed() || idle.MatchString(e.Message.Answer) {
			continue
		}
		stop := f.stopAfter(m.Reply.Sent)
		if stop == nil || slices.Contains(told, stop) {
			continue
		}
		if lack := f.unsaved(m, stop, f.storing[e.Message] || !ambiguous.MatchString(e.Message.Text)); lack != "" {
			told = append(told, stop)
			f.remark(m, fmt.Sprintf("%v replied %s, and %s %v later", stop.Node, lack, stopVerb(stop), between(m.Reply.Sent, stop)), true)
			f.tellStop(stop)
			e.Forgotten, e.Decisive = f.storing[e.Message], e.Decisive || f.storing[e.Message]
			f.favor(e.Message, points(forEvidence/2, e.Forgotten))
			f.favorSettings(m)
		}
	}
}

// favorSettings favors the requests on the connection of another that say when its server syncs.
func (f *follower) favorSettings(m *conns.Message) {
	for _, earlier := range m.Conn.Messages {
		if earlier.ToServer && earlier.Sent.Seq < m.Sent.Seq && syncSetting.MatchString(earlier.Text) {
			f.favor(earlier, forEvidence/2)
		}
	}
}

// A diskUse is what a server has done between a request and its own end.
type diskUse struct {
	before, after []string // the files that it has written before its reply, and after it
	synced        bool     // one of them since
	passedOn      bool     // it has sent data to a third node
}

func (u diskUse) wrote(file string) bool {
	return slices.Contains(u.before, file) || slices.Contains(u.after, file)
}

func (f *follower) diskUse(m *conns.Message, stop *sim.Record) (use diskUse) {
	var firstWrite uint64
	for _, r := range f.trace.Records()[m.Arrived.Seq:stop.Seq] {
		if r.Node != stop.Node {
			continue
		}
		switch name := f.trace.NameOf(&r.Core); {
		case r.Kind == sim.KindWrite && r.Seq < m.Reply.Sent.Seq:
			use.before, firstWrite = append(use.before, name), cmp.Or(firstWrite, r.Seq)
		case r.Kind == sim.KindWrite:
			use.after, firstWrite = append(use.after, name), cmp.Or(firstWrite, r.Seq)
		case r.Kind == sim.KindSynced && r.Cause > firstWrite && use.wrote(name):
			use.synced = true
			return use
		case r.Kind == sim.KindSend && r.Peer != m.Sent.Node && strings.Contains(name, ":"):
			use.passedOn = true
		}
	}
	return use
}

// unsaved says what the disk of a server lacked when it replied to a request and still when it stopped; "" if nothing,
// or if that is not known. That nothing was written counts only for a request that certainly stores something.
func (f *follower) unsaved(m *conns.Message, stop *sim.Record, stores bool) string {
	erased := func(file string) bool {
		return slices.ContainsFunc(f.trace.Erased, func(e sim.Erased) bool {
			return e.Crash == stop.Seq && strings.Contains(e.Words, fmt.Sprintf("%q", file))
		})
	}
	use := f.diskUse(m, stop)
	syncs := slices.ContainsFunc(f.trace.Records(), func(r sim.Record) bool { return r.Kind == sim.KindSync && r.Node == stop.Node })
	kept := len(use.before) > 0 || len(use.after) > 0 && !slices.ContainsFunc(use.after, erased)
	switch lost := slices.IndexFunc(use.before, erased); {
	case use.synced:
	case lost >= 0:
		return fmt.Sprintf("before its write to %q was synced", use.before[lost])
	case !stores || kept:
	case syncs || m.Conn.Protocol == guests.Redis || len(use.after) > 0:
		return "before any write to its disk"
	case !use.passedOn:
		return "before it had stored or passed on anything"
	}
	return ""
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
