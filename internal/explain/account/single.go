package account

// StepAt returns a row for the step that begins at a record, even if Rows has joined it with others.
// It returns false if there is no such step, or the account is not whole.
func (a *Account) StepAt(record uint64) (Row, bool) {
	if !a.Whole() || a.index == nil || a.index.number[record] == 0 {
		return Row{}, false
	}
	single := &Account{Rows: []Row{a.index.step(a.index.trace.At(record))}}
	a.index.polish(single)
	return single.Rows[0], true
}
