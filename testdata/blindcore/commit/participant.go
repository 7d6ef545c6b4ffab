package commit

import (
	"distsim/sim"
	"distsim/sim/history"

	"example.com/blindcore/internal/bug"
	"example.com/blindcore/internal/journal"
)

type balance struct {
	Account string
	Amount  int64
}

// branch is a participant's share of a transaction, and its log record.
type branch struct {
	ID       history.ID
	Status   status
	Balances []balance // of the locked accounts, if it commits
}

type participant struct {
	journal  journal.Journal[branch]
	balances map[string]int64
	locked   map[string]bool
	branches map[history.ID]branch
}

func newParticipant(balances map[string]int64) sim.Node {
	return &participant{balances: balances, locked: map[string]bool{}, branches: map[history.ID]branch{}}
}

func (p *participant) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case sim.Boot:
		p.journal.Open(env, func(b branch) { p.apply(env, b) })
		if bug.On("commit/locks-lost-on-restart") {
			clear(p.locked)
		}
	case prepare:
		b, seen := p.branches[m.ID]
		if !seen {
			b = p.evaluate(m)
			p.journal.Write(b)
		} else if bug.On("commit/prepare-after-commit") && b.Status == committed {
			if again := p.evaluate(m); again.Status == prepared {
				b = again
				p.journal.Write(b)
			}
		}
		env.Send(from, vote{m.ID, b.Status != aborted, b.Balances})
	case decision:
		// An abort may overtake its prepare.
		if b, seen := p.branches[m.ID]; !seen || b.Status == prepared {
			p.journal.Write(branch{m.ID, m.Status, b.Balances})
		}
	case doubtTimer:
		env.Send(sim.Server(1), inquire(m))
		env.Arm(m, inquireEvery)
	default:
		p.journal.Handle(m)
	}
}

// evaluate refuses a lock conflict or an overdraft.
func (p *participant) evaluate(m prepare) branch {
	b := branch{ID: m.ID, Status: prepared}
	for _, leg := range m.Legs {
		amount := p.balances[leg.Account] + leg.Amount
		if p.locked[leg.Account] || amount < 0 {
			return branch{ID: m.ID, Status: aborted}
		}
		b.Balances = append(b.Balances, balance{leg.Account, amount})
	}
	return b
}

// apply makes a record take effect, both live and in recovery.
func (p *participant) apply(env *sim.Env, b branch) {
	p.branches[b.ID] = b
	for _, next := range b.Balances {
		p.locked[next.Account] = b.Status == prepared
		if b.Status == committed {
			p.balances[next.Account] = next.Amount
		}
	}
	if b.Status == prepared {
		env.Arm(doubtTimer{b.ID}, inquireEvery)
	} else {
		env.Cancel(doubtTimer{b.ID})
	}
}
