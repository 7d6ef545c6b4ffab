package invariant

import (
	"distsim/internal/check/safety"
	"distsim/nodes/twopc/bank"
	"distsim/sim"
)

// judge judges one change by every rule, then takes it for known.
func (k *knowledge) judge(m *member, c *Change) {
	f := k.fates.of(c.Tx)
	own := f.at(m.id)
	if !own.touched {
		own.touched, m.touched = true, append(m.touched, f)
	}
	if len(c.Of) > 0 {
		f.participants = c.Of
	}
	k.panel.Report(noReversal, m.reverses(c, own.state))
	switch c.State {
	case Voted:
		f.votes = with(f.votes, vote{by: c.By, heard: m.id})
		return // of somebody else
	case Prepared:
		f.at(m.id).promised = true
	case Committed:
		k.panel.Report(agreement, disagrees(c, m.id, f, "commits", "aborted"))
		if len(f.committed) == 0 || len(f.committed) == 1 && f.committed[0] == m.id { // it may have said so
			k.panel.Report(allVotedYes, k.unpromised(m.id, c.Tx, f))
		}
		f.committed = with(f.committed, m.id)
	case Aborted:
		k.panel.Report(agreement, disagrees(c, m.id, f, "aborts", "committed"))
		k.panel.Report(noNeedlessAbort, m.needless(c.Tx, f))
		f.aborted = with(f.aborted, m.id)
	}
	f.at(m.id).state = c.State
}

// AC1: no two machines decide a transaction differently.
func disagrees(c *Change, id sim.NodeID, f *fate, does, did string) *sim.Violation {
	other, found := safety.Opponent(c.State == Committed, f.committed, f.aborted)
	if !found {
		return nil
	}
	return violation([]sim.NodeID{id, other}, c.Tx, "%v %s %v, which %v has %s", id, does, c.Tx, other, did)
}

// AC2: a machine does not go back on a decision, nor on its word.
func (m *member) reverses(c *Change, was State) *sim.Violation {
	gone := was == Committed && c.State != Committed && c.State != Ended ||
		was == Aborted && c.State != Aborted ||
		was == Ended && c.State != Ended && c.State != Committed
	if !gone {
		return nil
	}
	return violation([]sim.NodeID{m.id}, c.Tx, "%v had %v %v, but has changed it to %v", m.id, was, c.Tx, c.State)
}

// AC3: whoever commits first, every participant has promised to, and has it on its
// disk.
func (k *knowledge) unpromised(id sim.NodeID, tx bank.Tx, f *fate) *sim.Violation {
	for _, p := range f.participants {
		if !f.at(p).promised {
			return violation([]sim.NodeID{id, p}, tx, "%v commits %v, although %v has not voted yes", id, tx, p)
		}
		if !k.members.Of(p).saved(f, Prepared) {
			return violation([]sim.NodeID{id, p}, tx, "%v commits %v, although the yes vote of %v is not on disk", id, tx, p).
				Titled("%v commits %v before %v persists its yes vote", id, tx, p)
		}
	}
	return nil
}

// AC4: a coordinator that has heard yes from all commits.
func (m *member) needless(tx bank.Tx, f *fate) *sim.Violation {
	n := 0
	for _, v := range f.votes {
		if v.heard == m.id {
			n++
		}
	}
	if n == 0 || n < len(f.participants) {
		return nil
	}
	return violation([]sim.NodeID{m.id}, tx, "%v aborts %v, although all %d participants have voted yes", m.id, tx, len(f.participants))
}

// strayLock: a lock is held by a promise that has not been kept yet.
func (m *member) strayLock() *sim.Violation {
	if m.locker == nil {
		return nil
	}
	for _, lock := range m.locker.Held() {
		if s := m.fates.of(lock.Tx).at(m.id).state; s != Prepared && s != PreCommitted {
			return violation([]sim.NodeID{m.id}, lock.Tx, "%v keeps %s locked for %v, which is %v on that node", m.id, lock.Account, lock.Tx, s.orUnknown())
		}
	}
	return nil
}

func (s State) orUnknown() string {
	if s == 0 {
		return "unknown"
	}
	return s.String()
}
