package failure

import (
	"distsim/cmd/simctl/internal/subject"
	"distsim/sim/run"
	"distsim/sim/run/account"
)

// Account lists the steps of a run that violates a property; see account.Of.
func Account(s *subject.Subject, r *run.Result, property string) *account.Account {
	return account.Of(s.Scenario.Subject().Run, r, property)
}

// addAccounts finds those of the failed run and of the shrunk one.
func (r *Report) addAccounts() {
	r.Before = Account(r.From.Subject, r.Failed.Result, r.Asked.Property)
	if r.Why != nil {
		r.After = r.Why.Account
	} else {
		r.After = Account(r.From.Subject, r.Small, r.Asked.Property)
	}
}
