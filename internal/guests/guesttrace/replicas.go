package guesttrace

import (
	"slices"
	"strconv"
	"strings"

	"distsim/internal/guests"
	"distsim/internal/kernel/role"
	"distsim/sim"
)

// A Replica is the view of a guest that has the fields of Raft. What it lacks is "".
type Replica struct {
	Role, Term, Vote, Commit, Log, Last, LastTerm, Snapshot string

	VotedFor sim.NodeID // 0: no server has been seen to stand with this term and vote
}

// A ReplicaChange is a step that changes one. After a restart, Was is the last view before the crash.
type ReplicaChange struct {
	*sim.Record
	Was, Now Replica
	First    bool // of its incarnation
}

// ReplicaChanges lists those of the guests that show a role, a term, and a vote, commit index or log.
func ReplicaChanges(t *sim.Trace) (all []ReplicaChange) {
	if !hasDraw(t, guests.SeedDraw) {
		return nil
	}
	views, latest := map[sim.NodeID]Replica{}, map[sim.NodeID]ReplicaChange{}
	records, replicas := t.Records(), replicasIn(t)
	for i := range records {
		r := &records[i]
		if r.Kind == sim.KindBoot {
			delete(views, r.Node)
		}
		if len(r.Fields) == 0 {
			continue
		}
		now, before := views[r.Node].with(r.Fields), latest[r.Node]
		views[r.Node] = now
		first := before.Record == nil || before.Inc != r.Inc
		if now.Role != "" && now.Term != "" && replicas[r.Node] && (first || now != before.Now) {
			latest[r.Node] = ReplicaChange{r, before.Now, now, first}
			all = append(all, latest[r.Node])
		}
	}
	resolveVotes(all)
	return all
}

// replicasIn has the nodes that show a vote, a commit index or a log at some time. A restart may leave all of those empty.
func replicasIn(t *sim.Trace) map[sim.NodeID]bool {
	replicas, records := map[sim.NodeID]bool{}, t.Records()
	for i := range records {
		r := &records[i]
		if len(r.Fields) == 0 || replicas[r.Node] {
			continue
		}
		shown := Replica{}.with(r.Fields)
		replicas[r.Node] = shown.Vote+shown.Commit+shown.Log+shown.Last != ""
	}
	return replicas
}

// resolveVotes sets VotedFor. A candidate's own vote shows how the program names that server.
func resolveVotes(all []ReplicaChange) {
	type ballot struct{ term, vote string }
	candidates := map[ballot]sim.NodeID{}
	for _, c := range all {
		kind := role.Of(c.Now.Role)
		stands := (kind == role.Candidate || kind == role.Leader) && c.Was.Term != c.Now.Term
		if stands && !c.First && !slices.Contains([]string{"", "-", "-1"}, c.Now.Vote) {
			candidates[ballot{c.Now.Term, c.Now.Vote}] = c.Node
		}
	}
	for i, c := range all {
		all[i].Was.VotedFor = candidates[ballot{c.Was.Term, c.Was.Vote}]
		all[i].Now.VotedFor = candidates[ballot{c.Now.Term, c.Now.Vote}]
	}
}

func (r Replica) with(fields []sim.Field) Replica {
	places := map[string]*string{
		"role": &r.Role, "term": &r.Term, "vote": &r.Vote, "commit": &r.Commit,
		"log": &r.Log, "last": &r.Last, "lastTerm": &r.LastTerm, "snapshot": &r.Snapshot,
	}
	for _, f := range fields {
		if place := places[f.Name]; place != nil {
			*place = f.Value()
		}
	}
	return r
}

// A Span is consecutive entries of one term.
type Span struct{ First, Last, Term int }

// Spans are the entries that a replica shows. Its log reads [0 1×3 2], where a leading 0 is a placeholder.
func (r Replica) Spans() (all []Span) {
	if last := number(r.Last); r.Log == "" && last > 0 {
		return []Span{{last, last, number(r.LastTerm)}}
	}
	last := number(r.Snapshot)
	for run := range strings.FieldsSeq(strings.Trim(r.Log, "[]")) {
		term, times, _ := strings.Cut(run, "×")
		if n := max(number(times), 1); number(term) > 0 {
			all = append(all, Span{last + 1, last + n, number(term)})
			last += n
		}
	}
	return all
}

// TermAt is 0 for an entry that the replica does not show.
func (r Replica) TermAt(index int) int {
	spans := r.Spans()
	if i := slices.IndexFunc(spans, func(s Span) bool { return s.First <= index && index <= s.Last }); i >= 0 {
		return spans[i].Term
	}
	return 0
}

// LastIndex includes the snapshot.
func (r Replica) LastIndex() int {
	last := number(r.Snapshot)
	for _, s := range r.Spans() {
		last = max(last, s.Last)
	}
	return last
}

// CommitIndex is 0 if the replica shows none.
func (r Replica) CommitIndex() int { return number(r.Commit) }

// TermNumber is 0 if the term is no number.
func (r Replica) TermNumber() int { return number(r.Term) }

func number(text string) int {
	n, _ := strconv.Atoi(text)
	return n
}
