package run

import "fmt"

// frozenProperty is what Options.FreezeCheck reports.
const frozenProperty = "frozen"

// freezeCheckRecords bounds the rerun of ModifiedMessage: the check hashes hundreds of messages at every step.
const freezeCheckRecords = 20_000

// ModifiedMessage runs the plan of a failed run again with FreezeCheck, and describes the first message
// that was modified after it was sent. Messages travel by reference, so that can cause failures which
// no real network could. It returns "" if it finds none in the first 20,000 records, or if the run has
// reported one itself.
func ModifiedMessage(failed *Result, again func(Options) (*Result, error)) string {
	if !failed.Evidence().Memory { // guests share no memory
		return ""
	}
	for i := range failed.Findings {
		if p := failed.Findings[i].Property; p == frozenProperty || p == HangProperty {
			return ""
		}
	}
	r, err := again(Options{FreezeCheck: true, MaxRecords: freezeCheckRecords})
	if err != nil {
		return ""
	}
	for i := range r.Findings {
		if f := &r.Findings[i]; f.Property == frozenProperty {
			return fmt.Sprintf("a rerun with FreezeCheck found a message that was modified after it was sent; fix that first. At %v: %s", f.At, f.Detail)
		}
	}
	return ""
}
