package simtest

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/advice"
	"distsim/internal/describe/story"
	"distsim/internal/doubt"
	"distsim/internal/evidence"
	"distsim/internal/explain/account"
	"distsim/internal/guests"
	"distsim/internal/hunt"
	"distsim/internal/report/cause"
	"distsim/internal/run"
	"distsim/internal/text/phrase"
	"distsim/sim"
	"distsim/sim/history"
)

// Outcome is the result of one run.
type Outcome struct {
	Plan     faults.Plan // replays the run: lists its faults with their targets resolved
	World    *sim.World  // as the run left it; read only
	Findings []Finding   // unexpected results; empty if the run passed

	// Declared lists the violations that a Config.System expects. They do not fail the run.
	Declared []Finding

	Result *Result // the full result

	record  *run.Result    // of a failed run: the same with its records
	again   repeater       // repeats it for the HTML report; nil: that would repeat the test's own errors
	stories []*story.Story // and told

	rerun func(run.Options) (*run.Result, error) // runs its plan again; nil: it is not the result of a trial

	mistakes doubt.List       // in the nodes, which may account for the failure
	modified string           // what a rerun with FreezeCheck found
	small    *small           // nil: the run was neither shrunk nor explained
	account  *account.Account // of a replayed failure
	outline  *story.Story     // likewise, with tested faults

	since func() time.Duration // the CPU time since the run has failed; nil: it has not

	asserted bool // it has called t.Error or t.Fatal, and each further run would do so again
	numbered bool // its seed alone names it
	troubled bool // the rerun has met an error of the real machine, or has failed the test

	audience advice.Audience // of its report

	withoutRecords bool     // its report leaves out the last records of the trace
	screen         int      // its report is brief, and has so many lines before the footer; 0: it is not
	fresh          []string // the names of its causes that are not known; see runner.enter
	file           string   // of its plan, once it has been reported
}

// Result is all that is known about a run. These are its main fields:
//
//   - Operations is the history of the clients.
//   - Trace has the trace, with every record if Config.Records is set.
//   - Properties has the verdict on each property that was judged.
//   - Coverage counts the faults and coverage points of the run.
//   - Unapplied lists the parts of the plan that had no effect.
//   - OutsideModel says why the faults of the plan lie outside the fault model, or is nil.
//
// These commands list the others:
//
//	go doc distsim/internal/run.Result
//	go doc distsim/internal/run.Facts
type Result = run.Result

// Finding is a property that was violated, or whose check was inconclusive.
type Finding struct {
	Property string
	Verdict  checker.Verdict // Violated, Stalled (liveness), or Unknown when the checker's budget ran out
	Detail   string          // a description of the violation
	At       sim.Time        // when it was detected
	Seq      uint64          // the trace record at which it was detected; 0: the end of the run
	Nodes    []sim.NodeID    // the nodes involved
	Ops      []history.Op    // the operations that Detail names
	Stack    string          // of a panic, or of the guest that failed

	Cycle []checker.Dependency // between the first of Ops, as in checker.Result; nil if the violation is no cycle
}

// Failed reports whether the run has any findings.
func (o *Outcome) Failed() bool { return len(o.Findings) > 0 }

// Hash is the run's trace hash: equal hashes mean equal runs.
func (o *Outcome) Hash() uint64 { return o.World.Hash() }

// String is the outcome in one line.
func (o *Outcome) String() string {
	if !o.Failed() {
		return fmt.Sprintf("seed %d: PASS", o.Plan.Seed)
	}
	return fmt.Sprintf("seed %d: %v", o.Plan.Seed, o.Findings[0])
}

// String is the finding in one line: property, verdict, time and detail.
func (f Finding) String() string { return f.head() + ": " + f.Detail }

func (f Finding) head() string {
	switch f.Verdict {
	case checker.Unknown:
		return f.Property + " inconclusive"
	case checker.Stalled:
		return fmt.Sprintf("%s (liveness) violated at %s", f.Property, phrase.Seconds(f.At))
	}
	return fmt.Sprintf("%s violated at %s", f.Property, phrase.Seconds(f.At))
}

// outcomeOf tells findings that are declared from those that are not. A violation that is
// declared for every run and missing is one as well. A Config's own Live says
// nothing about a run that was ended early.
func outcomeOf(r *run.Result, own bool) *Outcome {
	o := &Outcome{Plan: r.Plan, World: r.World, Result: r}
	for i := range r.Findings {
		f := &r.Findings[i]
		endedEarly := f.Property == faults.ProgressProperty && f.Verdict == checker.Unknown && (r.Liveness == nil || r.Liveness.Lacking == "" && !r.Liveness.Stalled)
		if own && endedEarly {
			continue
		}
		if run.Promised(r.Declared, f.Property) == run.Holds {
			o.Findings = append(o.Findings, findingOf(f))
		} else {
			o.Declared = append(o.Declared, findingOf(f))
		}
	}
	if f := r.Headline(); f != nil {
		o.putFirst(f.Property, f.Detail)
	}
	for _, p := range r.Properties {
		if p.Promise == run.Always && p.Verdict == checker.Holds && r.OutsideModel == nil {
			o.Findings = append(o.Findings, Finding{Property: p.Name, Verdict: checker.Violated, At: r.World.Now(),
				Detail: "this property is expected to fail in every run, but it held"})
		}
	}
	return o
}

// putFirst lets the reports be about a finding, if the outcome has it.
func (o *Outcome) putFirst(property, detail string) {
	if i := slices.IndexFunc(o.Findings, func(f Finding) bool { return f.Property == property && f.Detail == detail }); i > 0 {
		o.Findings = slices.Concat(o.Findings[i:i+1], o.Findings[:i], o.Findings[i+1:])
	}
}

func findingOf(f *run.Finding) Finding {
	return Finding{Property: f.Property, Verdict: f.Verdict, Detail: f.Detail, At: f.At, Seq: f.Seq, Nodes: f.Nodes, Ops: f.Ops, Stack: f.Stack, Cycle: f.Cycle}
}

// mostRecords keeps the records of a run with guests within a few gigabytes. A loop that logs to a file can make far more.
const mostRecords = 8_000_000

func (o *Outcome) tooLong() bool {
	return !o.Result.Evidence().Messages && o.Result.Trace.Len > mostRecords
}

// endsInStorm reports whether the messages of handlers have multiplied. Each rerun takes seconds.
func (o *Outcome) endsInStorm() bool {
	isStorm := func(f run.Finding) bool { return f.Property == evidence.StormProperty }
	return o.Result.Evidence().Messages && slices.ContainsFunc(o.Result.Findings, isStorm)
}

// recorded is a failed outcome with every record of its run, for which the plan runs
// again. A run that takes another course then has found a bug by itself.
func (o *Outcome) recorded(tr *trial) *Outcome {
	if o.Failed() && tr.told && o.Result.Evidence().Packets { // the cause may lie far before the part that a transcript shows
		o.stories = o.Result.Stories()
	}
	if !o.Failed() || tr.told {
		return o
	}
	abandoned := o.hangsForGood() || o.Findings[0].Property == run.DeterministicProperty
	if abandoned && len(o.Result.Trace.Records()) > 0 { // it would be again
		o.record, o.stories = o.Result, o.Result.Stories()
		return o
	}
	if o.tooLong() {
		o.troubled = true
		o.Findings[0].Detail += fmt.Sprintf("; the run has %d trace records, too many to keep for a counterexample, so let the guests log and write less", o.Result.Trace.Len)
		return o
	}
	again, d, err := run.Repeat(o.Result, func(opt run.Options) (*run.Result, error) { return tr.again(o.Result, opt) })
	if err == nil && again.Evidence().Memory && again.Coverage != nil {
		o.mistakes = again.Coverage.Doubts.Only(func(d doubt.Doubt) bool { return d.Name.Kind().Class >= doubt.Mistake })
	}
	switch {
	case errors.As(err, new(guests.Trouble)): // the failure stands, without its records
		o.troubled = true
		return o
	case err != nil:
		return o.unsteady(err.Error())
	case !d.Same:
		return o.unsteady(d.Message)
	}
	again = cause.AsRecorded(again)
	o.World, o.record, o.stories = again.World, again, again.Stories()
	o.takeStacks(again)
	return o
}

// takeStacks prefers the stacks of a recorded run with guests, which are those of its chain of waits.
func (o *Outcome) takeStacks(recorded *run.Result) {
	for i := range o.Findings {
		for _, f := range recorded.Findings {
			if own := &o.Findings[i]; recorded.Evidence().Stacks && f.Property == own.Property && f.Stack != "" {
				own.Stack = f.Stack
			}
		}
	}
}

// unsteady says that the plan did not repeat its own run.
func (o *Outcome) unsteady(how string) *Outcome {
	suspects := hunt.UsualSuspects
	if !o.Result.Evidence().Memory {
		suspects = "a guest that acts on a memory address, and for arguments, variables or files that change between runs"
	}
	f := Finding{Property: "deterministic", Verdict: checker.Violated, At: o.World.Now(), Detail: "a second run of the same plan diverged: " + how +
		"; look for " + suspects + run.LibraryHint(o.Result)}
	o.Findings = append([]Finding{f}, o.Findings...)
	return o
}
