package activity

import (
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	"distsim/internal/describe/conns"
	"distsim/internal/text/words"
	"distsim/sim"
)

// Doing says what a node was in the middle of at a record, given the events of the whole run; "" if nothing.
func Doing(t *sim.Trace, events []*Event, node sim.NodeID, at *sim.Record) string {
	var serving, awaiting, inTransaction *conns.Message
	latest := map[*conns.Conn]*conns.Message{}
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
			waits := !m.AnsweredBefore(at) && !m.WithdrawnBefore(at)
			if waits && (awaiting == nil || m.Sent.Seq > awaiting.Sent.Seq) {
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
		begin := c.TransactionAfter(m.Sent.Seq)
		open := begin != nil && begin != awaiting && begin != serving
		if open && (inTransaction == nil || m.Sent.Seq > inTransaction.Sent.Seq) {
			inTransaction = m
		}
	}
	return describeWork(serving, awaiting, inTransaction, unfinishedSync(t, node, born, at.Seq))
}

// probablyOneWay reports whether a message of an unknown protocol is an old one on a connection without any replies.
//
//	1.0s  n2 receives from n1: gossip a
//	9.0s  n2 crashes, and has never sent anything on that connection
func probablyOneWay(m *conns.Message, now *sim.Record) bool {
	return m.Reply == nil && now.At-m.Sent.At > JustBefore && m.Conn.Protocol == "" &&
		!slices.ContainsFunc(m.Conn.Messages, func(x *conns.Message) bool { return !x.ToServer })
}

// describeWork names the first two of the things that a node is doing. Any may be missing.
func describeWork(serving, awaiting, inTransaction *conns.Message, syncing string) string {
	var work []string
	if m := serving; m != nil {
		work = append(work, fmt.Sprintf("serving %s from %v", words.Quote(m.Text, LongestReply), m.Sent.Node))
	}
	if m := awaiting; m != nil {
		work = append(work, fmt.Sprintf("waiting for the reply of %v to %s", m.Sent.Peer, words.Quote(m.Text, LongestReply)))
	}
	switch m := inTransaction; {
	case m == nil:
	case m == serving:
		work[0] += " in an open transaction"
	case m == awaiting:
		work[len(work)-1] += " in an open transaction"
	default:
		work = append(work, fmt.Sprintf("a transaction of %v is open, after %s", m.Sent.Node, words.Quote(m.Text, LongestReply)))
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

// JustBefore is how long before a fault a line may be to say what the node was doing.
const JustBefore = sim.Time(time.Second)
