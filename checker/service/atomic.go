package service

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"distsim/checker"
	"distsim/internal/check/safety"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// AtomicCommit checks that each ops.Atomic commits at all its participants or at none, as in two-phase commit, where
// every decision is final. It needs an audit that reads the ops.Decisions of every participant.
//
// It is Violated if one read or answer says that a transaction committed and another that it aborted, or if a
// transaction committed that failed, was never run, or does not name that participant. It is Stalled if the latest audit finds a participant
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

	observed   bool          // an answer or a read has shown a decision
	firstAudit *history.Life // the first attempt of an audit that has run a transaction
}

type transaction struct {
	request
	participants       []string
	named              []string      // the participants of all attempts
	anywhere           bool          // an attempt names none
	ended              uint64        // the last record of its attempts
	ofAudit            bool          // an audit made one of them
	exempt             bool          // that was not its first attempt, so it need not settle: each attempt adds more
	contradicted       bool          // it has a violation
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
	found.or(unused[ops.Atomic](h))
	a.unsettled(&found, false)
	if attempted > 0 {
		found.or(a.audits.incomplete(h, readDecisions))
	}
	a.unsettled(&found, true)
	found.or(vacuousUnless(a.observed))
	return found.results(a.property, attempted+len(a.states)), nil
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
	t.named, t.anywhere = append(t.named, in.Participants...), t.anywhere || len(in.Participants) == 0
	t.ended, t.ofAudit = max(t.ended, o.Invoked, o.Returned), t.ofAudit || o.Audit
	if o.Audit {
		a.firstAudit = cmp.Or(a.firstAudit, o.Life)
		t.exempt = t.exempt || !repeatableAudit(o) || o.Life != a.firstAudit
	}
	for _, p := range in.Participants {
		a.audits.expect(p)
	}
}

// contradiction finds the answers and reads that contradict those before them.
func (a *atomicity) contradiction(h []history.Op) (found findings, err error) {
	for _, o := range byReturn[any](h) {
		switch in := o.Input.(type) {
		case ops.Atomic:
			var d ops.Decision
			if d, err = answer(o); err == nil {
				found.add(a.observeOnce(a.byID[in.ID], d, o))
			}
		case ops.Decisions:
			if a.states[o], err = decisions(o); err == nil {
				found.add(a.observeAll(o)...)
			}
		}
		if err != nil {
			return nil, err
		}
	}
	return found, nil
}

// observeAll enters a read. Its findings are in the order of their IDs, whatever that of the map.
func (a *atomicity) observeAll(read *history.Op) (found []*finding) {
	known, byID := len(a.order), map[string]*finding{}
	for id, d := range a.states[read] {
		if f := a.observeOnce(a.transaction(id), d, read); f != nil {
			byID[id] = f
		}
	}
	slices.SortFunc(a.order[known:], func(s, t *transaction) int { return cmp.Compare(s.id, t.id) })
	for _, id := range slices.Sorted(maps.Keys(byID)) {
		found = append(found, byID[id])
	}
	return found
}

// observeOnce is observe up to the first violation of a transaction, from which its others would follow.
func (a *atomicity) observeOnce(t *transaction, d ops.Decision, o *history.Op) *finding {
	if t.contradicted {
		return nil
	}
	f := a.observe(t, d, o)
	t.contradicted = f != nil
	return f
}

// observe enters what an operation says about a transaction.
func (a *atomicity) observe(t *transaction, d ops.Decision, o *history.Op) *finding {
	commits, read := d == ops.Committed, isRead(o)
	a.observed = a.observed || d != ops.Undecided
	if commits && read {
		why, attempt := t.unfounded(o)
		if why == "" && !t.anywhere && !slices.Contains(t.named, o.Input.(ops.Decisions).At) {
			why, attempt = named(t.possible)+" does not have that participant", t.possible
		}
		if why != "" {
			return violated("unexpected commit", fmt.Sprintf("%q is unexpectedly committed at %s; %s, but %s", t.id, participant(o), says(o, d), why), o, attempt)
		}
	}
	if d == ops.Undecided || commits && read && a.compensates {
		return nil
	}
	if other, ok := safety.Opponent(commits, t.committed, t.aborted); ok {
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
	text := fmt.Sprintf("%q is both committed and aborted; %s, but %s", t.id, says(other, opposite), says(o, d))
	return violated("disagreement", text, o, other, t.possible)
}

// unsettled finds the transactions of clients, or else of audits, that have not come to one outcome everywhere by the latest audit.
func (a *atomicity) unsettled(found *findings, ofAudit bool) {
	for _, t := range a.order {
		if t.ofAudit != ofAudit || t.exempt || t.contradicted {
			continue
		}
		if f := a.settle(t); f != nil {
			f.ofAudit = ofAudit
			found.add(f)
		}
	}
}

func (a *atomicity) settle(t *transaction) *finding {
	reads := a.readsAfter(t)
	shows := func(d ops.Decision) func(*history.Op) bool {
		return func(read *history.Op) bool { return a.states[read][t.id] == d }
	}
	if i := slices.IndexFunc(reads, shows(ops.Undecided)); i >= 0 {
		text := fmt.Sprintf("%q stays undecided at %s; in the last audit, %s", t.id, participant(reads[i]), says(reads[i], ops.Undecided))
		return stalled("in doubt", text, reads[i], t.first)
	}
	commit := t.committed
	if i := slices.IndexFunc(reads, shows(ops.Committed)); i >= 0 && t.committed == nil && t.aborted == nil {
		commit = reads[i : i+1] // a saga with a step that is done, and none that is aborted, must go on
	}
	read, ok := safety.Unsettled(commit != nil, reads, shows(ops.Committed))
	switch {
	case !ok:
		return nil
	case commit != nil:
		text := fmt.Sprintf("%q is committed, but missing at %s; %s, but in the last audit, %s does not list it",
			t.id, participant(read), says(commit[0], ops.Committed), named(read))
		return stalled("missing commit", text, read, commit[0], t.possible)
	}
	text := fmt.Sprintf("%q is aborted, but not compensated at %s; %s, but in the last audit, %s",
		t.id, participant(read), says(t.aborted[0], ops.Aborted), says(read, ops.Committed))
	return stalled("missing compensation", text, read, t.aborted[0], t.possible)
}

// readsAfter returns the latest audit of each participant of a transaction, if it began after all attempts.
func (a *atomicity) readsAfter(t *transaction) (reads []*history.Op) {
	participants := t.participants
	if len(participants) == 0 {
		participants = a.audits.subjects
	}
	for _, p := range participants {
		if read := a.audits.latest[p]; read != nil && t.ended < read.Invoked {
			reads = append(reads, read)
		}
	}
	return reads
}

// says tells that an operation shows a decision.
func says(o *history.Op, d ops.Decision) string {
	if isRead(o) {
		return fmt.Sprintf("%s lists it as %s", named(o), d)
	}
	return fmt.Sprintf("%s returned %s", named(o), d)
}

func participant(read *history.Op) string {
	return cmp.Or(read.Input.(ops.Decisions).At, "the participant")
}
