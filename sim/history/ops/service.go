package ops

import (
	"fmt"
	"strings"
)

// The operations of this file are for the checkers of package checker/service. Plans cannot list them.

// Submit hands a service work that should have an effect later, such as an order that is to be charged. Its output
// is ignored: if it succeeds, the work is acknowledged. Submitting an ID again is a retry of the same work.
type Submit struct{ ID string }

// String prints the operation as a call: submit("c2.3").
func (s Submit) String() string { return fmt.Sprintf("submit(%q)", s.ID) }

// Effects reads all effects of one kind that have happened so far. Its output is a []string that has the ID of a
// [Submit] once for each effect, in any order.
type Effects struct {
	Of string // the kind: "charge"
}

// String prints the operation as a call: effects(charge).
func (e Effects) String() string { return "effects(" + printed(e.Of) + ")" }

// Atomic runs a distributed transaction or a saga. Its output is a [Decision], or a bool that says whether it
// committed. Running an ID again is a retry of the same transaction.
type Atomic struct {
	ID           string
	Participants []string // as in Decisions.At; nil: all that are read
}

// String prints the operation as a call: atomic("c2.3",stock,payments).
func (a Atomic) String() string {
	return "atomic(" + printed(strings.Join(append([]string{fmt.Sprintf("%q", a.ID)}, a.Participants...), ",")) + ")"
}

// Decision is the state of a transaction at one participant, or as its client was told.
type Decision string

// The decisions.
const (
	Committed Decision = "committed" // of a saga's participant: its step is done
	Aborted   Decision = "aborted"   // of a saga's participant: its step is compensated, or refused for good
	Undecided Decision = "undecided" // prepared or in progress
)

// Decisions reads the state of all transactions at one participant. Its output is a map[string]Decision or a
// map[string]string, by the ID of [Atomic]. It may leave out transactions that have no effect there.
type Decisions struct {
	At string // the participant: "payments"
}

// String prints the operation as a call: decisions(payments).
func (d Decisions) String() string { return "decisions(" + printed(d.At) + ")" }

// FencedWrite is a write that carries the fencing token of a [Lock]. Its output is a bool that says whether the
// resource accepted it.
type FencedWrite struct {
	Lock     string // as in Lock.Name
	Resource string // what compares the tokens, if the lock guards several that do so on their own
	Token    uint64
	Value    string // optional; reports quote the log lines that mention it
}

// String prints the operation as a call: write(l1,token 7,"c2.3").
func (w FencedWrite) String() string {
	text := fmt.Sprintf("write(%s,token %d", guarded(w.Lock, w.Resource), w.Token)
	if w.Value != "" {
		text += fmt.Sprintf(",%q", w.Value)
	}
	return text + ")"
}

// AcceptedTokens reads the tokens of the [FencedWrite] operations that a resource has accepted. Its output is a
// []uint64, in the order in which they were accepted.
type AcceptedTokens struct{ Lock, Resource string }

// String prints the operation as a call: accepted_tokens(l1).
func (a AcceptedTokens) String() string {
	return "accepted_tokens(" + guarded(a.Lock, a.Resource) + ")"
}

func guarded(lock, resource string) string {
	if resource == "" {
		return printed(lock)
	}
	return printed(lock + "," + resource)
}

// Issued is an output of [NextID] that also says who issued the ids.
type Issued struct {
	IDs any // one id, or a slice of them

	// By names the holder of the ids' worker id, such as "n2". Where worker ids are leased, it must differ
	// from lease to lease.
	By string
}

// String prints the ids and their issuer: 1234 by n2.
func (i Issued) String() string { return fmt.Sprintf("%v by %s", i.IDs, printed(i.By)) }
