package run

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"distsim/checker"
	"distsim/internal/evidence"
	"distsim/internal/guests/guesttrace"
	"distsim/internal/text/english"
	"distsim/sim"
	"distsim/sim/history"
)

// SetupProperty is violated if a system's setup client does not succeed.
const SetupProperty = "setup"

const (
	firstSetupPause = sim.Time(100 * time.Millisecond) // each later one is twice as long
	setupRetries    = sim.Time(2 * time.Minute)        // no attempt begins later
)

// runSetup runs a setup client until it succeeds, and reports whether it has. most limits its attempts, unless it is 0.
func (t *attempt) runSetup(build func() sim.Node, most int) bool {
	w, world := t.world, t.world.Internals()
	lastAttempt := w.Now() + setupRetries
	var latest, earlier failedAttempt // the latest failure, and the latest that differs from it
	for attempts, pause := 1, firstSetupPause; ; attempts, pause = attempts+1, pause*2 {
		first := w.Invoked()
		world.RunSetup(build)
		t.result.SetupClient = sim.NodeID(world.State().Client)
		if !t.awaitSetup() {
			return false
		}
		failure := t.setupFailure(w.PeekHistory()[first:])
		if failure.text == "" {
			t.Find(checker.Result{Property: SetupProperty, Verdict: checker.Holds})
			return true
		}
		if numbers.ReplaceAllString(failure.text, "0") != numbers.ReplaceAllString(latest.text, "0") {
			earlier = latest
		}
		latest = failure
		if attempts == most || !w.ClientsDone() || w.Now() >= lastAttempt {
			t.reportSetup(attempts, latest, earlier)
			return false
		}
		if !w.RunUntil(min(w.Now()+pause, lastAttempt)) {
			return false
		}
	}
}

// awaitSetup gives an attempt as long as any late work gets. It reports whether the run goes on.
func (t *attempt) awaitSetup() bool {
	w := t.world
	running := func() bool { return !w.ClientsDone() }
	if !w.RunWhile(w.Now()+setupRetries, running) {
		return false
	}
	if w.ClientsDone() {
		return true
	}
	stacks := t.setupStacks()
	ended, _ := t.lookAhead(true, func(until sim.Time) bool { return w.RunWhile(until, running) && w.ClientsDone() })
	if !ended {
		t.start.stacks = stacks
	}
	return len(w.Violations()) == 0
}

func (t *attempt) setupStacks() (stacks string) {
	for _, c := range guesttrace.WaitingClients(t.world) {
		stacks = c.Stacks()
	}
	return stacks
}

// A failedAttempt is why the setup client has not succeeded.
type failedAttempt struct {
	text  string          // "": it has. Without an exit, its words are in the name of the cause
	exits []evidence.Exit // its own, if it has failed by that
}

// setupFailure says why an attempt with these operations has failed. Only its last operation counts, as it may
// repeat one until that succeeds.
func (t *attempt) setupFailure(attempt []history.Op) failedAttempt {
	w := t.world
	var operation string
	if n := len(attempt); n > 0 && attempt[n-1].Outcome != history.OK {
		operation = fmt.Sprintf("%s: %.300s", attempt[n-1].Call(), cmp.Or(attempt[n-1].Note, "it has not returned"))
	}
	switch {
	case !w.ClientsDone() && operation != "":
		return failedAttempt{text: "it is still running; " + operation}
	case !w.ClientsDone():
		return failedAttempt{text: "it is still running"}
	case w.Halted(t.result.SetupClient):
		failure := failedAttempt{text: w.Internals().State().Fatal}
		if m := w.Internals().Guest(uint32(t.result.SetupClient)); m != nil && m.Ended.Program != "" {
			failure.exits = append(failure.exits, m.Ended)
		}
		return failure
	}
	return failedAttempt{text: operation}
}

func (t *attempt) reportSetup(attempts int, failure, earlier failedAttempt) {
	w, id := t.world, t.result.SetupClient
	v := sim.Violation{Property: SetupProperty, Stalled: true, Headline: "the setup never succeeds", Nodes: []sim.NodeID{id}, Stack: t.start.stacks}
	v.Detail = fmt.Sprintf("the setup has not succeeded in %s and %v, without any fault: %s",
		english.Plural(attempts, "attempt"), time.Duration(w.Now()).Round(time.Millisecond), failure.text)
	v.Evidence = evidence.Symptomf("the setup has not succeeded in %s and …, without any fault: %s", english.Plural(attempts, "attempt"), failure.text)
	v.Evidence.Exits = slices.Concat(failure.exits, earlier.exits)
	if earlier.text != "" { // it may be the cause, if the setup cannot be repeated
		v.Detail += "; an earlier attempt failed differently: " + earlier.text
	}
	if looping := t.looping(0); len(looping) > 0 {
		v.Detail += "; " + t.describeLoops(looping, 0)
		v.Evidence.Exits = append(v.Evidence.Exits, lastExits(looping)...)
	}
	w.Report(v)
}
