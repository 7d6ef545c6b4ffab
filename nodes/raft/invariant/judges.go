package invariant

import "distsim/sim"

// The rules that judge events, in the order in which they see one.
const (
	oneLeaderPerTerm = iota
	leaderAppendOnly
	logMatching
	leaderCompleteness
	stateMachineSafety
	durableTermAndVote
	appliedCommitLast
	commitOnDisk
	matchIsTrue
	readIsCurrent
	commitsOwnTerm
	membersInForce
)

var judges = [...]struct {
	name  string
	judge func(*knowledge, *member) *sim.Violation
}{
	oneLeaderPerTerm:   {"one-leader-per-term", (*knowledge).oneLeaderPerTerm},
	leaderAppendOnly:   {"leader-append-only", (*knowledge).leaderAppendOnly},
	logMatching:        {"log-matching", (*knowledge).logMatching},
	leaderCompleteness: {"leader-completeness", (*knowledge).leaderCompleteness},
	stateMachineSafety: {"state-machine-safety", (*knowledge).stateMachineSafety},
	durableTermAndVote: {"durable-term-and-vote", (*knowledge).durableTermAndVote},
	appliedCommitLast:  {"applied-commit-last", (*knowledge).appliedCommitLast},
	commitOnDisk:       {"commit-on-disk", (*knowledge).commitOnDisk},
	matchIsTrue:        {"match-is-true", (*knowledge).matchIsTrue},
	readIsCurrent:      {"read-is-current", (*knowledge).readIsCurrent},
	commitsOwnTerm:     {"commits-own-term", (*knowledge).commitsOwnTerm},
	membersInForce:     {"members-in-force", (*knowledge).membersInForce},
}

// rules is a set of them.
type rules uint32

// What the three frequent changes of a node can break. Any other is judged by all rules.
const (
	allRules rules = 1<<len(judges) - 1
	onAppend rules = 1<<durableTermAndVote | 1<<logMatching | 1<<membersInForce
	onMatch  rules = 1<<durableTermAndVote | 1<<matchIsTrue
	onCommit rules = 1<<durableTermAndVote | 1<<leaderCompleteness | 1<<stateMachineSafety | 1<<appliedCommitLast | 1<<commitOnDisk | 1<<commitsOwnTerm
)

// atRisk are the rules that a change from one state to another can break; none if they are equal.
func atRisk(a, b *State) (r rules) {
	role := a.Term != b.Term || a.Vote != b.Vote || a.Leads != b.Leads
	removed := a.Last > b.Last || a.Cuts != b.Cuts || a.CutAt != b.CutAt || a.Kept != b.Kept || a.Compacted != b.Compacted
	read := a.Asked != b.Asked || a.Served != b.Served || a.ReadIndex != b.ReadIndex
	if role || removed || read || a.Configured != b.Configured {
		return allRules
	}
	if a.Last != b.Last {
		r |= onAppend
	}
	if a.Matched != b.Matched {
		r |= onMatch
	}
	if a.Commit != b.Commit || a.Applied != b.Applied {
		r |= onCommit
	}
	return r
}
