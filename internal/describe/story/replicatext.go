package story

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"distsim/internal/describe/activity"
	"distsim/internal/guests/guesttrace"
	"distsim/internal/kernel/role"
	"distsim/internal/text/english"
	"distsim/internal/text/phrase"
	"distsim/internal/text/words"
	"distsim/sim"
	"distsim/sim/history"
)

// raftReasons say why a rule matters, where its violation need not have done any damage yet.
var raftReasons = map[string]string{
	"commits-own-term":      "; in general a later leader can replace such an entry, as in Figure 8 of the Raft paper",
	"durable-term-and-vote": "; servers that forget votes can elect two leaders in a term",
}

// replicaEvent tells a change in the terms of Raft, with the call that has caused it.
func (t *Teller) replicaEvent(c replicaChange) moment {
	m := moment{seq: c.Seq, own: true}
	if c.First && c.Inc > 1 {
		m.text = fmt.Sprintf("%v restarts as %s", c.Node, replicaState(c.Now))
		m.note = lostByRestart(c)
		return m
	}
	actions := slices.DeleteFunc([]string{roleAction(c), logAction(c), commitAction(c)}, func(s string) bool { return s == "" })
	if len(actions) == 0 {
		actions = []string{"is " + replicaState(c.Now)}
	}
	m.text = c.Node.String() + " " + english.And(actions)
	m.from, m.note = t.guestCalls().Of(c.Record)
	if m.from != 0 {
		m.to = c.Node
	}
	if isElection(c) {
		m.note = words.Join("; ", t.rivals(c.Node, t.cast.at(c.Node, c.Seq), c.Seq), m.note)
	}
	return m
}

func (t *Teller) guestCalls() *activity.Causes {
	if t.calls == nil {
		t.calls = activity.CausesIn(t.trace)
	}
	return t.calls
}

// voteReplies are the last answer of each server to the winner of an election. They stand in for the field vote,
// unless the election itself quotes the call.
func (t *Teller) voteReplies(won replicaChange) (moments []moment) {
	stood := where(t.replicasUntil(won.Seq), func(c replicaChange) bool { return c.Node == won.Node && c.Now.Term == won.Now.Term })[0]
	quoted, _ := t.guestCalls().Of(won.Record)
	told := []sim.NodeID{quoted}
	for _, a := range slices.Backward(t.guestCalls().Answers(won.Node, stood.Seq, won.Seq)) {
		voter := a.Sent.Node
		if slices.Contains(told, voter) || !strings.Contains(strings.ToLower(a.Call), "vote") {
			continue
		}
		told = append(told, voter)
		text := fmt.Sprintf("%v answers the vote request of %v", voter, won.Node)
		moments = append(moments, moment{seq: a.Sent.Seq, text: text, note: a.Call, from: voter, to: won.Node, own: true})
	}
	return moments
}

// roleAction tells a new role, term or vote; "" if there is none.
func roleAction(c replicaChange) string {
	was, now := c.Was, c.Now
	newTerm, vote := was.Term != now.Term, now.VotedFor
	switch {
	case isElection(c):
		return "becomes " + now.Role + " in term " + now.Term
	case role.Of(now.Role) == role.Candidate && (newTerm || was.Role != now.Role):
		return "starts an election in term " + now.Term
	case vote != 0 && (newTerm || was.Vote != now.Vote):
		return fmt.Sprintf("votes for %v in term %s", vote, now.Term)
	case !newTerm && was.Vote != now.Vote && was.VotedFor != 0:
		return fmt.Sprintf("drops its vote for %v in term %s", was.VotedFor, now.Term)
	case was.Role != now.Role:
		return "becomes " + plain(now.Role) + " in term " + now.Term
	case newTerm:
		return "enters term " + now.Term
	}
	return ""
}

func logAction(c replicaChange) string {
	was, now := c.Was.LastIndex(), c.Now.LastIndex()
	from := min(was, now) + 1
	for replaces(c, from-1) {
		from--
	}
	switch {
	case from <= was && from <= now:
		return "replaces " + entries(c.Was, from, was) + " with " + entries(c.Now, from, now)
	case from <= was:
		return "removes " + entries(c.Was, from, was)
	case from <= now && c.Was.Snapshot != c.Now.Snapshot && !c.First:
		return "has a new snapshot up to entry " + c.Now.Snapshot
	case from <= now:
		return "appends " + entries(c.Now, from, now)
	}
	return ""
}

func commitAction(c replicaChange) string {
	was, now := c.Was.CommitIndex(), c.Now.CommitIndex()
	switch {
	case now > was:
		return "commits " + entries(c.Now, was+1, now)
	case now < was:
		return fmt.Sprintf("lowers its commit index from %d to %d", was, now)
	}
	return ""
}

// entries reads "entry 3 of term 1" or "entries 3-5 of terms 1-2". It leaves out terms that the replica does not show.
func entries(r guesttrace.Replica, first, last int) string {
	numbered := func(one, many string, from, to int) string {
		if from == to {
			return fmt.Sprint(one, " ", from)
		}
		return fmt.Sprintf("%s %d-%d", many, from, to)
	}
	text := numbered("entry", "entries", first, last)
	if r.TermAt(first) != 0 && r.TermAt(last) != 0 {
		text += " of " + numbered("term", "terms", r.TermAt(first), r.TermAt(last))
	}
	return text
}

// lostByRestart names the persistent state that a server had before its crash, and now lacks.
func lostByRestart(c replicaChange) string {
	var lost []string
	if c.Now.TermNumber() < c.Was.TermNumber() {
		lost = append(lost, "term "+c.Was.Term)
	}
	if vote := c.Was.VotedFor; vote != 0 && c.Now.TermNumber() <= c.Was.TermNumber() && c.Now.Vote != c.Was.Vote {
		lost = append(lost, fmt.Sprint("its vote for ", vote))
	}
	if c.Now.LastIndex() < c.Was.LastIndex() {
		lost = append(lost, entries(c.Was, c.Now.LastIndex()+1, c.Was.LastIndex()))
	}
	if lost == nil {
		return ""
	}
	return "it has lost " + english.And(lost)
}

// replicaState reads "leader in term 2, last entry 5 of term 2, commit 4".
func replicaState(r guesttrace.Replica) string {
	log, commit := "", ""
	if last := r.LastIndex(); last > 0 {
		log = "last " + entries(r, last, last)
	}
	if r.CommitIndex() > 0 {
		commit = "commit " + r.Commit
	}
	return words.Join(", ", plain(r.Role)+" in term "+r.Term, log, commit)
}

// deposedLeader says so if the server that has answered the first operation still led a term that was over; or else "".
func (t *Teller) deposedLeader(ops []history.Op) string {
	if len(t.replicas) == 0 || len(ops) == 0 || t.answeredBy(ops[0]) == 0 {
		return ""
	}
	server, seq := t.answeredBy(ops[0]), t.sentAt(ops[0])
	own := t.cast.at(server, seq)
	term, _ := strconv.Atoi(own.term)
	for _, c := range latest(where(t.replicasUntil(seq), isElection), 1) {
		if own.leads() && term < c.Now.TermNumber() {
			return fmt.Sprintf("%v answers as the leader of term %d, although %v has won term %s", server, term, c.Node, c.Now.Term)
		}
	}
	return ""
}

// replicaStates lists the latest that each server has shown at a record.
func (t *Teller) replicaStates(seq uint64) string {
	states := map[sim.NodeID]replicaChange{}
	for _, c := range t.replicasUntil(seq) {
		states[c.Node] = c
	}
	var all []string
	alike := map[string][]sim.NodeID{}
	for _, id := range t.servers {
		text := replicaState(states[id].Now)
		switch now := t.cast.at(id, seq); {
		case states[id].Record == nil:
			continue
		case now.down:
			text = "down"
		case now.role == "":
			text = "starting"
		}
		all, alike[text] = appendNew(all, text), append(alike[text], id)
	}
	for i, text := range all {
		all[i] = phrase.AndNodes(alike[text]) + ": " + text
	}
	return strings.Join(all, "; ")
}
