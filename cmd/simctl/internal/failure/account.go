package failure

import (
	"distsim/cmd/simctl/internal/subject"
	"distsim/internal/explain/account"
	"distsim/internal/explain/outline"
	"distsim/internal/run"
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

// Outline is the text of the shrunk run's; "" with guests.
func (r *Report) Outline(width int) string {
	if r.After == nil {
		return ""
	}
	s := r.From.Scenario.Subject()
	small, err := s.Run(r.Plan, run.Options{Records: true}) // the plan names the property
	if err != nil || small.Headline() == nil {
		return ""
	}
	f := small.Headline()
	told := outline.Of(s, small, f.Property, outline.Options{})
	if told == nil {
		return ""
	}
	return outline.Text(told, f, width)
}
