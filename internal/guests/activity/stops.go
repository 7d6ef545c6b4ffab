package activity

import (
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	"distsim/internal/guests/conns"
	"distsim/internal/guests/words"
	"distsim/sim"
)

// stopsOf are the exits of processes up to a record, and the kills of those that have outlasted their grace period.
func stopsOf(t *sim.Trace, end uint64) (stops []*Event) {
	records, s := t.Records(), startupsOf(t, trafficOf(t, end))
	for i := range min(end, uint64(len(records))) {
		switch r := &records[i]; {
		case r.Kind == sim.KindHalt && !s.teething(r):
			stops = append(stops, &Event{Record: r, Content: r.Text})
		case r.Kind == sim.KindCrash && sigterm(t, r) != nil:
			note := fmt.Sprintf("%v after the signal; it loses what it has not written", between(sigterm(t, r), r))
			stops = append(stops, &Event{Record: r, Content: "is killed at the end of its grace period", note: note})
		}
	}
	for _, e := range stops {
		e.describe()
	}
	return stops
}

// sigterm is the fault that has asked a process to end, if a later record kills it; otherwise nil.
func sigterm(t *sim.Trace, kill *sim.Record) *sim.Record {
	if !strings.HasPrefix(kill.Text, "is terminated") {
		return nil
	}
	for _, f := range slices.Backward(t.Struck) {
		if f.Fault < kill.Seq && slices.Contains(f.Nodes, kill.Node) && (f.Kind == "terminate" || f.Kind == "upgrade") {
			if fault := t.At(f.Fault); fault.At < kill.At {
				return fault
			}
			break
		}
	}
	return nil
}

func stopVerb(stop *sim.Record) string {
	switch {
	case stop.Kind == sim.KindHalt:
		return "exits"
	case stop.Text != "":
		return "is killed"
	}
	return "crashes"
}

// stopAfter is the record that ends the process of another, if that comes before the violation.
func (f *follower) stopAfter(r *sim.Record) *sim.Record {
	records := f.trace.Records()
	for i := r.Seq; i < min(f.end, uint64(len(records))); i++ {
		if stop := &records[i]; stop.Node == r.Node && (stop.Kind == sim.KindCrash || stop.Kind == sim.KindHalt) {
			return stop
		}
	}
	return nil
}

// tellStop makes the end of a process evidence.
func (f *follower) tellStop(stop *sim.Record) {
	i, known := f.find(stop.Seq)
	if !known {
		f.insert(&Event{Record: stop, Content: stopVerb(stop)}, 0)
	}
	f.events[i].Decisive, f.score[i] = true, forEvidence
}

// Doing says what a node was in the middle of at a record, given the events of the whole run; "" if nothing.
func Doing(t *sim.Trace, events []*Event, node sim.NodeID, at *sim.Record) string {
	var serving, awaiting, inTransaction *Message
	latest := map[*conns.Conn]*Message{}
	born := bootBefore(t, node, at.Seq)
	for _, e := range events {
		m := e.Message
		if !e.IsMessage() || !m.Asks() || m.Opaque || m.Sent.Seq > at.Seq || m.Conn.ClosedBefore(at) {
			continue
		}
		switch {
		case probablyOneWay(m, at):
		case m.Sent.Node == node && m.Sent.Seq > born:
			latest[m.Conn] = m
			if !m.AnsweredBefore(at) && (awaiting == nil || m.Sent.Seq > awaiting.Sent.Seq) {
				awaiting = m
			}
		case m.Arrived != nil && m.Arrived.Node == node && born < m.Arrived.Seq && m.Arrived.Seq < at.Seq:
			latest[m.Conn] = m
			if m.Reply == nil || m.Reply.Sent.Seq > at.Seq {
				serving = m
			}
		}
	}
	for c, m := range latest {
		if transactionAfter(c, m.Sent.Seq) != nil && (inTransaction == nil || m.Sent.Seq > inTransaction.Sent.Seq) {
			inTransaction = m
		}
	}
	return describeWork(serving, awaiting, inTransaction, unfinishedSync(t, node, born, at.Seq))
}

// probablyOneWay reports whether a message of an unknown protocol is an old one on a connection without any replies.
func probablyOneWay(m *Message, now *sim.Record) bool {
	return m.Reply == nil && now.At-m.Sent.At > justBefore && m.Conn.Protocol == "" &&
		!slices.ContainsFunc(m.Conn.Messages, func(x *Message) bool { return !x.ToServer })
}

// describeWork names the first two of the things that a node is doing. Any may be missing.
func describeWork(serving, awaiting, inTransaction *Message, syncing string) string {
	var work []string
	if m := serving; m != nil {
		work = append(work, fmt.Sprintf("serving %s from %v", words.Quote(m.Text, longestReply), m.Sent.Node))
	}
	if m := awaiting; m != nil {
		work = append(work, fmt.Sprintf("waiting for the reply of %v to %s", m.Sent.Peer, words.Quote(m.Text, longestReply)))
	}
	switch m := inTransaction; {
	case m == nil:
	case m == serving || m == awaiting:
		work[slices.Index(slices.DeleteFunc([]*Message{serving, awaiting}, func(x *Message) bool { return x == nil }), m)] += " in an open transaction"
	default:
		work = append(work, fmt.Sprintf("a transaction of %v is open, after %s", m.Sent.Node, words.Quote(m.Text, longestReply)))
	}
	if syncing != "" {
		work = append(work, fmt.Sprintf("syncing %q", path.Base(syncing)))
	}
	if len(work) == 0 {
		return ""
	}
	return "while " + strings.Join(work[:min(len(work), 2)], " and ")
}

// bootBefore is the record with which the process of a node at another record has begun.
func bootBefore(t *sim.Trace, node sim.NodeID, seq uint64) uint64 {
	records := t.Records()
	for ; seq > 0; seq-- {
		if r := &records[seq-1]; r.Node == node && r.Kind == sim.KindBoot {
			break
		}
	}
	return seq
}

// unfinishedSync is the file of a node's last sync between two records, if that is not over.
func unfinishedSync(t *sim.Trace, node sim.NodeID, from, to uint64) (file string) {
	for _, r := range t.Records()[from:to] {
		if r.Node == node && r.Kind == sim.KindSync {
			file = t.NameOf(&r.Core)
		} else if r.Node == node && r.Kind == sim.KindSynced && t.NameOf(&r.Core) == file {
			file = ""
		}
	}
	return file
}

// justBefore is how long before a fault a line may be to say what the node was doing.
const justBefore = sim.Time(time.Second)
