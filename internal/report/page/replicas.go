package page

import (
	"maps"

	"distsim/internal/describe/nodenames"
	"distsim/internal/guests/guesttrace"
	"distsim/internal/kernel/display"
	"distsim/internal/run"
	"distsim/sim"
)

// withReplicas lets the player draw the logs that guests have in their views, as it does those of a sim.Displayer.
// It also replaces their votes, which are in the terms of the program, with the names of nodes.
func withReplicas(r *run.Result) *run.Result {
	changes := guesttrace.ReplicaChanges(r.Trace)
	if r.Displayed != nil || changes == nil {
		return r
	}
	full := *r
	full.Displayed = display.Changes{}
	full.Fields = map[uint64][]sim.Field{}
	maps.Copy(full.Fields, r.Fields)
	names, noVotes := nodenames.Of(r.Trace), map[string]bool{"-1": true}
	for _, c := range changes {
		if c.First {
			c.Was = guesttrace.Replica{}
		}
		full.Displayed[c.Seq] = display.Diff(logItems(c.Was), logItems(c.Now))
		noVotes[c.Now.Vote] = noVotes[c.Now.Vote] || c.Now.Term == "0"
		var v sim.View
		switch {
		case c.Now.Vote == c.Was.Vote && c.Now.VotedFor == c.Was.VotedFor:
		case c.Now.VotedFor != 0:
			v.Text("vote", names.In(c.Now.VotedFor.String()))
		case noVotes[c.Now.Vote]:
			v.Node("vote", 0)
		}
		full.Fields[c.Seq] = v.Fields
	}
	return &full
}

func logItems(r guesttrace.Replica) []display.Item {
	const shown = 12 // entries at the end
	if r.Log == "" && r.Last == "" {
		return nil
	}
	last := r.LastIndex()
	items := []display.Item{{Key: display.Key{Kind: display.Log}, N: int64(r.CommitIndex()), M: int64(last)}}
	for _, s := range r.Spans() {
		for i := max(s.First, last+1-shown); i <= s.Last; i++ {
			items = append(items, display.Item{Key: display.Key{Kind: display.Entry, Index: int64(i)}, N: int64(s.Term)})
		}
	}
	return items
}
