package raft

// A CommitRule says whether a leader may commit an entry of an earlier term as soon as a quorum
// has it on disk, given the entry's term and the leader's. Entries of the leader's own term always
// commit that way, and take all entries before them along.
type CommitRule func(entry, leader Term) bool

// OwnTerm is Raft's rule (§5.4.2): an entry of an earlier term never commits by counting copies.
func OwnTerm(entry, leader Term) bool { return entry == leader }

// AnyTerm is the naive rule that figure 8 of the paper refutes: whatever a quorum has is committed.
// A server whose log ends in a later term than the entry's can still be elected and overwrite it.
func AnyTerm(_, _ Term) bool { return true }

// allows applies the rule. It is inlined, so the nil rule costs no call.
func (r CommitRule) allows(entry, leader Term) bool {
	return entry == leader || r != nil && r(entry, leader)
}
