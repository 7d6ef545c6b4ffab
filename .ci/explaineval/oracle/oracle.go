// Package oracle finds the steps of a run in which a bug has an effect, by rerunning it with the bug
// switched off in single steps (package bugswitch).
//
// A step is faulty if it has another result without the bug: the node's state, its timers, its files,
// its messages and whether they wait for a sync, its draws, or the history. A boot includes the node's
// constructor.
//
// Some state cannot be compared: the stack of a Proc, the variables of a closure, and the fields that only
// one version has. If a step differs only there, a later step is the first with another result. The later
// step is faulty if patched code may have run in it, and otherwise the earlier one is. So a call that spans
// many steps yields only the first of its faulty steps.
//
// A faulty step is decisive if the failure is gone or comes later when only that step is corrected. If no single step
// has that effect, all faulty steps are decisive.
package oracle

import (
	"errors"
	"slices"

	"distsim/internal/run"
	"distsim/sim"
	"distsim/testdata/bugswitch"
)

// Step is one call of a node's handler.
type Step struct {
	Record uint64 // begins it
	Last   uint64 // its last record
	At     sim.Time
	Node   string
	Server bool
	Type   string // of the message

	Faulty, Decisive bool
}

// Subject is one run with the selected bug.
type Subject struct {
	Run   func(run.Options) (*run.Result, error)
	Until uint64 // the record of the failure; later steps are left out

	// IsCured reports whether a run lacks the failure, or has it later. If it is nil, all faulty steps are decisive.
	IsCured func(*run.Result) bool

	Fields   []string // that only one version has, such as nodes/raft.Node.seen
	Closures bool     // the patch changes a function literal
}

// Steps returns the steps of the run, with the faulty and the decisive ones marked.
func Steps(s Subject) ([]Step, error) {
	base, err := s.rerun(&recorder{to: everything}, s.Until)
	if err != nil {
		return nil, err
	}
	base = slices.DeleteFunc(base, func(r result) bool { return r.Record > s.Until })
	o := &oracle{Subject: s, base: base}
	if o.firstDifference(nil, 0, len(base)-1) >= 0 {
		return nil, errors.New("two runs with the bug differ, so their steps cannot be compared")
	}
	var harmless []int
	for i := range base {
		switch {
		case !base[i].reached:
		case o.firstDifference([]int{i}, i, i) == i:
			base[i].Faulty = true
		default:
			harmless = append(harmless, i)
		}
	}
	o.findDelayed(harmless)
	o.findDecisive()
	steps := make([]Step, len(base))
	for i := range base {
		steps[i] = base[i].Step
	}
	return steps, o.err
}

const everything = 1 << 30

type oracle struct {
	Subject
	base []result
	err  error // of the first rerun that failed
}

// findDelayed bisects steps without an immediate effect for those with a later one. Usually there is
// none, which takes one rerun.
func (o *oracle) findDelayed(steps []int) {
	if len(steps) == 0 {
		return
	}
	later := o.firstDifference(steps, steps[0], len(o.base)-1)
	switch {
	case later < 0:
	case len(steps) > 1:
		o.findDelayed(steps[:len(steps)/2])
		o.findDelayed(steps[len(steps)/2:])
	case o.base[steps[0]].suspended || o.Closures || len(o.Fields) > 0:
		o.base[later].Faulty = true
	default:
		o.base[steps[0]].Faulty = true
	}
}

// findDecisive corrects each faulty step alone, in a whole run.
func (o *oracle) findDecisive() {
	found := false
	for i := range o.base {
		if o.base[i].Faulty && o.IsCured != nil && o.err == nil {
			var r *run.Result
			r, o.err = o.observe(&recorder{off: []int{i}, base: o.base, to: -1}, 0)
			o.base[i].Decisive = o.err == nil && o.IsCured(r)
			found = found || o.base[i].Decisive
		}
	}
	if found {
		return
	}
	for i := range o.base {
		o.base[i].Decisive = o.base[i].Faulty
	}
}

// firstDifference reruns with the bug off in some steps. It returns the first step between from and to,
// inclusive, that has another result, or -1.
func (o *oracle) firstDifference(off []int, from, to int) int {
	if to < from || o.err != nil {
		return -1
	}
	var other []result
	other, o.err = o.rerun(&recorder{off: off, base: o.base, from: from, to: to}, o.base[to].Last)
	for i := from; i <= to && i < len(other); i++ {
		if other[i].digest != o.base[i].digest {
			return i
		}
	}
	return -1
}

// rerun runs at least up to a record.
func (s *Subject) rerun(r *recorder, until uint64) ([]result, error) {
	const slack = 100 // for log records that only one version writes
	_, err := s.observe(r, until+slack)
	return r.results, err
}

// observe makes a run of at most so many records; 0 is no limit.
func (s *Subject) observe(r *recorder, most uint64) (*run.Result, error) {
	r.world, r.fields = sim.New(sim.Config{}), s.Fields
	r.await()
	result, err := s.Run(run.Options{World: r.world, Observer: r, MaxRecords: most})
	if r.running { // it panicked
		r.EndStep(false)
	}
	bugswitch.Off = false
	return result, err
}
