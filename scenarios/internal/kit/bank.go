package kit

import (
	"fmt"
	"slices"

	"distsim/checker"
	"distsim/checker/spec"
	"distsim/internal/hunt/engine"
	"distsim/nodes/twopc"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// JudgeBank asks Porcupine whether the history is that of one bank, and whether any
// audit, or the accounts at the end, have another sum than at the start.
func JudgeBank(v engine.Values, w *sim.World) ([]checker.Result, error) {
	results, err := JudgeAccounts(v.Int("accounts"), w.History())
	want := int64(v.Int("accounts")) * InitialBalance
	sum, known := finalTotal(w)
	for i, r := range results {
		if r.Property != Conserved || r.Verdict != checker.Holds || !known {
			continue
		}
		results[i].Vacuous, results[i].Witnessed = false, true
		if sum != want {
			results[i].Verdict = checker.Violated
			results[i].Detail = fmt.Sprintf("at the end the accounts hold a total of %d instead of %d", sum, want)
		}
	}
	return results, err
}

// finalTotal adds up the balances at the participants, which follow the coordinator n1.
// It is known if all are running, tell their balances, and have no transaction under way.
func finalTotal(w *sim.World) (total int64, known bool) {
	for _, id := range w.Servers()[1:] {
		p, tells := w.Node(id).(interface{ Total() (int64, bool) })
		if !tells {
			return 0, false
		}
		sum, settled := p.Total()
		if !settled {
			return 0, false
		}
		total += sum
	}
	return total, w.ServerCount() > 1
}

// JudgeAccounts does so for the history of a bank with this many accounts.
func JudgeAccounts(accounts int, h []history.Op) ([]checker.Result, error) {
	names := twopc.AccountNames(accounts)
	results, err := checker.Linearizable(h, spec.Bank(names, InitialBalance), 0)
	if err != nil {
		return nil, err
	}
	merged := checker.Merge(results)
	merged.Property = Serializable
	return []checker.Result{merged, judgeAudits(accounts, h)}, nil
}

func judgeAudits(accounts int, h []history.Op) checker.Result {
	want := int64(accounts) * InitialBalance
	audited := false
	for _, op := range h {
		t, s := op.Input.(ops.Transaction), Settlement(op)
		if !t.ReadOnly() || len(s.Balances) < accounts {
			continue
		}
		audited = true
		var sum int64
		for _, x := range s.Balances {
			sum += x
		}
		if sum != want {
			return checker.Result{Property: Conserved, Verdict: checker.Violated, Ops: []history.Op{op},
				Detail: fmt.Sprintf("%v read a total of %d over all accounts instead of %d", op.ID, sum, want)}
		}
	}
	return checker.Result{Property: Conserved, Verdict: checker.Holds, Vacuous: !audited}
}

func Settlement(op history.Op) ops.Settlement {
	s, _ := op.Output.(ops.Settlement)
	return s
}

// AccountsExist makes sure that a listed transaction is on accounts of this bank.
func AccountsExist(v engine.Values, op ops.Operation) error {
	names := twopc.AccountNames(v.Int("accounts"))
	for _, leg := range op.(ops.Transaction).Legs {
		if !slices.Contains(names, leg.Account) {
			return &ops.FieldError{Field: leg.Account, Why: fmt.Sprintf("there is no account %q; this bank has %s … %s", leg.Account, names[0], names[len(names)-1])}
		}
	}
	return nil
}

const InitialBalance = 100

// The properties of a bank that its clients can see, and how long anybody is in doubt.
const (
	Serializable = "strictly-serializable" // its answers are those of transactions one at a time
	Conserved    = "money-conserved"       // no money is missing or in excess, in an audit or at the end
	InDoubt      = "in-doubt-bounded"      // no participant is in doubt for longer than the parameter bound
)
