package service

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"distsim/checker"
	"distsim/internal/rules"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// AtomicCommit checks that each ops.Atomic commits at all its participants or at none, as in two-phase commit, where
// every decision is final. It needs an audit that reads the ops.Decisions of every participant.
//
// It is Violated if one read or answer says that a transaction committed and another that it aborted, or if a
// transaction committed that failed or was never run. It is Stalled if the latest audit finds a participant
// undecided, or without a transaction that committed.
func AtomicCommit(h []history.Op) ([]checker.Result, error) {
	return (&atomicity{property: "atomic-commit"}).check(h)
}

// Saga is [AtomicCommit] for participants that commit their steps on their own, and compensate them if the saga
// aborts. So a participant's ops.Committed is not final, but its ops.Aborted and the client's answer are. A step
// that the latest audit finds uncompensated is Stalled.
func Saga(h []history.Op) ([]checker.Result, error) {
	return (&atomicity{property: "atomic-saga", compensates: true}).check(h)
}

// atomicity is the state of one check.
type atomicity struct {
	property    string
	compensates bool

	byID   map[string]*transaction
	order  []*transaction
	states map[*history.Op]map[string]ops.Decision // the outputs of reads
	audits audits
}

type transaction struct {
	request
	participants       []string
	ended              uint64        // the last record of its attempts
	ofAudit            bool          // an audit made one of them
	committed, aborted []*history.Op // the first operation that shows this final decision, if any
}

func (a *atomicity) check(h []history.Op) ([]checker.Result, error) {
	a.byID, a.states = map[string]*transaction{}, map[*history.Op]map[string]ops.Decision{}
	a.audits = auditsOf(h, func(d ops.Decisions) string { return d.At })
	for i := range h {
		if in, ok := h[i].Input.(ops.Atomic); ok {
			a.attempt(&h[i], in)
		}
	}
	attempted := len(a.order)
	found, err := a.contradiction(h)
	if err != nil {
		return nil, err
	}
	if found = cmp.Or(found, unused[ops.Atomic](h)); found == nil {
		found = a.unsettled()
	}
	if found == nil && attempted > 0 {
		found = a.audits.incomplete(h, "ops.Decisions{At: %q}")
	}
	return []checker.Result{result(a.property, attempted+len(a.states), found)}, nil
}

func (a *atomicity) transaction(id string) *transaction {
	t := a.byID[id]
	if t == nil {
		t = &transaction{request: request{id: id}}
		a.byID[id], a.order = t, append(a.order, t)
	}
	return t
}

func (a *atomicity) attempt(o *history.Op, in ops.Atomic) {
	t := a.transaction(in.ID)
	if t.add(o); t.participants == nil {
		t.participants = in.Participants
	}
	t.ended, t.ofAudit = max(t.ended, o.Invoked, o.Returned), t.ofAudit || o.Audit
	for _, p := range in.Participants {
		a.audits.expect(p)
	}
}

// contradiction finds the first answer or read that contradicts those before it.
func (a *atomicity) contradiction(h []history.Op) (found *finding, err error) {
	for _, o := range byReturn[any](h) {
		states, err := decisions(o)
		if err != nil {
			return nil, err
		}
		if _, ok := o.Input.(ops.Decisions); ok {
			a.states[o] = states
		}
		for _, id := range slices.Sorted(maps.Keys(states)) {
			if found == nil {
				found = a.observe(a.transaction(id), states[id], o)
			}
		}
	}
	return found, nil
}

// observe enters what an operation says about a transaction.
func (a *atomicity) observe(t *transaction, d ops.Decision, o *history.Op) *finding {
	commits, read := d == ops.Committed, isRead(o)
	if commits && read {
		if why, attempt := t.unfounded(o); why != "" {
			return violated("unexpected commit", fmt.Sprintf("%q is unexpectedly %s; %s shows it, but %s", t.id, state(d, o), named(o), why), o, attempt)
		}
	}
	if d == ops.Undecided || commits && read && a.compensates {
		return nil
	}
	if other, ok := rules.Opponent(commits, t.committed, t.aborted); ok {
		return t.disagreement(d, o, other)
	}
	if commits && t.committed == nil {
		t.committed = []*history.Op{o}
	} else if !commits && t.aborted == nil {
		t.aborted = []*history.Op{o}
	}
	return nil
}

func (t *transaction) disagreement(d ops.Decision, o, other *history.Op) *finding {
	opposite := ops.Committed
	if d == ops.Committed {
		opposite = ops.Aborted
	}
	text := fmt.Sprintf("%q is %s, but was %s; %s contradicts %s", t.id, state(d, o), state(opposite, other), named(o), named(other))
	return violated("disagreement", text, o, other, t.possible)
}

// unsettled finds a transaction that has not come to one outcome everywhere by the latest audit.
func (a *atomicity) unsettled() *finding {
	for _, t := range a.order {
		if f := a.settle(t); f != nil {
			return f
		}
	}
	return nil
}

func (a *atomicity) settle(t *transaction) *finding {
	reads := a.readsAfter(t)
	shows := func(d ops.Decision) func(*history.Op) bool {
		return func(read *history.Op) bool { return a.states[read][t.id] == d }
	}
	if i := slices.IndexFunc(reads, shows(ops.Undecided)); i >= 0 {
		text := fmt.Sprintf("%q is still %s; the last audit, %s, shows it", t.id, state(ops.Undecided, reads[i]), named(reads[i]))
		return stalled("in doubt", text, reads[i], t.first)
	}
	commit := t.committed
	if i := slices.IndexFunc(reads, shows(ops.Committed)); i >= 0 && t.committed == nil && t.aborted == nil {
		commit = reads[i : i+1] // a saga with a step that is done, and none that is aborted, must go on
	}
	read, ok := rules.Unsettled(commit != nil, reads, shows(ops.Committed))
	switch {
	case !ok:
		return nil
	case commit != nil:
		text := fmt.Sprintf("%q is %s, but missing at %s; %s shows the commit, and the last audit, %s, does not",
			t.id, state(ops.Committed, commit[0]), participant(read), named(commit[0]), named(read))
		return stalled("missing commit", text, read, commit[0], t.possible)
	}
	text := fmt.Sprintf("%q is %s, but not compensated at %s; %s shows the abort, and the last audit, %s, still shows the step",
		t.id, state(ops.Aborted, t.aborted[0]), participant(read), named(t.aborted[0]), named(read))
	return stalled("missing compensation", text, read, t.aborted[0], t.possible)
}

// readsAfter returns the latest audit of each participant of a transaction, if it began after all attempts.
func (a *atomicity) readsAfter(t *transaction) (reads []*history.Op) {
	participants := t.participants
	if len(participants) == 0 {
		participants = a.audits.subjects
	}
	for _, p := range participants {
		if read := a.audits.latest[p]; read != nil && !t.ofAudit && t.ended < read.Invoked {
			reads = append(reads, read)
		}
	}
	return reads
}

// state says who holds a decision: "aborted at stock", "reported to c2 as committed".
func state(d ops.Decision, o *history.Op) string {
	if isRead(o) {
		return fmt.Sprintf("%s at %s", d, participant(o))
	}
	return fmt.Sprintf("reported to c%d as %s", o.ID.Client, d)
}

func participant(read *history.Op) string {
	return cmp.Or(read.Input.(ops.Decisions).At, "the participant")
}
