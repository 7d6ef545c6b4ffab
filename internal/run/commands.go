package run

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"distsim/internal/doubt"
	"distsim/internal/guests"
	"distsim/internal/guests/guesttrace"
	"distsim/internal/kernel/startup"
	"distsim/internal/plan/settings"
	"distsim/internal/text/english"
	"distsim/sim"
)

// commandEnds precedes the name of a test command in the property that it ends.
const commandEnds = "command-ends: "

// setupSignalWait is for how long test commands wait for setup_complete.
const setupSignalWait = sim.Time(time.Minute)

func (t *attempt) commands() *startup.Commands { return &t.world.Internals().State().Commands }

func (t *attempt) hasCommands() bool { return t.facts().Scheduler != nil }

// awaitsCommands is false in a run that has no recovery phase, such as one that only measures a system.
func (t *attempt) awaitsCommands() bool { return t.hasCommands() && t.system.Quiet > 0 }

func (t *attempt) enterStage(s startup.Stage) {
	if t.hasCommands() {
		t.facts().Scheduler.Enter(s)
	}
}

// runFirstCommand boots the nodes that have test commands, and prepares them. It reports whether the run goes on.
func (t *attempt) runFirstCommand() bool {
	w, c := t.world, t.commands()
	for _, id := range c.Nodes {
		w.Internals().StartServer(id)
	}
	if !w.RunWhile(w.Now()+setupSignalWait, t.facts().Scheduler.AwaitsSetup) {
		return false
	}
	t.enterStage(startup.First)
	return t.awaitCommands(setupRetries)
}

// runLastCommand follows the audit, as the command may destroy what that reads.
func (t *attempt) runLastCommand() bool {
	if !t.awaitsCommands() || len(t.world.Violations()) > 0 || t.overtime.takenBack {
		return true
	}
	t.enterStage(startup.Last)
	return t.awaitCommands(sim.Time(t.system.Quiet))
}

// awaitCommands runs until those of the stage have ended. Each has a limit of time without faults. It reports whether
// the run goes on.
func (t *attempt) awaitCommands(limit sim.Time) bool {
	w, c := t.world, t.commands()
	for c.Busy {
		command := t.facts().Scheduler.Oldest()
		running := func() bool { return c.Busy && t.facts().Scheduler.Oldest() == command }
		if !w.RunWhile(max(w.Now(), max(t.overtime.healed, sim.Time(command.Due))+limit), running) {
			return false
		}
		if !running() {
			continue
		}
		v := t.endless(command)
		resume := func(until sim.Time) bool { return w.RunWhile(until, running) && !running() }
		if !t.overdue(lateWork{violation: &v, ends: command.Name + " ends", resume: resume}) {
			return false
		}
	}
	return true
}

// endless is the violation by a command whose time is up.
func (t *attempt) endless(c settings.Command) sim.Violation {
	since := max(t.overtime.healed, sim.Time(c.Due))
	var stack string
	for _, waiting := range guesttrace.WaitingClients(t.world) {
		if uint32(waiting.Client) == c.Node {
			stack = waiting.Stacks()
		}
	}
	return sim.Violation{
		Property: commandEnds + c.Name, Stalled: true, Headline: "the command " + c.Name + " never ends",
		Nodes: []sim.NodeID{sim.NodeID(c.Node)}, Stack: stack,
		Detail: fmt.Sprintf("the command %s has not ended after %v without any fault; it began at %v",
			c.Name, time.Duration(t.world.Now()-since).Round(time.Millisecond), c.Due.Round(time.Millisecond)),
	}
}

// commandLines names the test commands that no run has begun.
func (c *Coverage) commandLines() []string {
	var names []string
	for _, m := range c.Marks {
		if name, ok := m.command(); ok && m.Times == 0 {
			names = append(names, name)
		}
	}
	if names == nil {
		return nil
	}
	return []string{"never run: " + strings.Join(names, ", ")}
}

// command is the test command that a mark stands for, such as main/first_schema.
func (m Mark) command() (name string, ok bool) {
	name, ok = strings.CutPrefix(m.Name, guests.CommandProbe)
	return name, ok && strings.Contains(name, "/")
}

// neverAsserted is the doubt about runs that have only assertions to check, and have evaluated none.
func (c *Coverage) neverAsserted() (_ doubt.Doubt, found bool) {
	reached := func(name string) bool {
		return slices.ContainsFunc(c.Marks, func(m Mark) bool { return m.Name == name && m.Times > 0 })
	}
	d := doubt.New(doubt.NoOperations, "make sure that an assertion is reached, or turn the SDK off with an empty ANTITHESIS_SDK_LOCAL_OUTPUT",
		"a service uses the Antithesis SDK, but no assertion was evaluated")
	return d.With(" in %s", english.Plural(c.Runs, "run")), reached(guests.UsesSDK) && !reached(guests.Asserted)
}
