package host

import (
	"distsim/internal/guests"
	"distsim/internal/guests/build"
	"distsim/internal/guests/process"
)

// A GoProgram is one that can be compiled again, for a run that needs counters, stalls at atomic operations or a debugger.
type GoProgram struct {
	Target  build.Target
	Built   *build.Executable
	Command func(in Incarnation) process.Command // without its files
}

// Compile builds a target, without letting a run that waits for it count as hung.
func Compile(t build.Target) (*build.Executable, error) {
	guests.Compiling.Add(1)
	defer guests.Compiling.Add(-1)
	return build.Build(t)
}

// start prepares the process, of the build that the run needs.
func (n *node) start(in Incarnation) (err error) {
	g := n.spec.Go
	if g == nil {
		n.process = n.spec.Start(in)
		return nil
	}
	exe, target, c := g.Built, g.Target, g.Command(in)
	target.Atomics = n.machine.Atomics && !target.Race
	if d := n.account.Debugger; d != nil {
		if id, unoptimized := d.Guest(); id == uint32(in.ID) {
			target.DWARF, target.Unoptimized = true, unoptimized
			c.Attach = func(pid int) { // within the first step
				n.debugged = &debugged{d, pid, exe.Packages}
				n.offerStep()
			}
		}
	}
	if target != g.Target {
		if exe, err = Compile(target); err != nil {
			return err
		}
	}
	if exe.Coverage != nil {
		if n.counters, err = exe.Coverage.Open(); err != nil {
			return err
		}
		c.Counters = n.counters.File
	}
	c.Executable, c.Emulator = exe.File, exe.Emulator
	n.process = process.New(c)
	return nil
}

// debugged is a process that the run's Debugger follows.
type debugged struct {
	guests.Debugger
	pid      int
	packages []guests.Package
}

// offerStep lets a debugger attach before a step.
func (n *node) offerStep() {
	if d := n.debugged; d != nil && d.Step(d.pid, d.packages) {
		n.process.(limiter).SetLimit(-1)
	}
}

// stop ends the process.
func (n *node) stop() {
	n.process.Kill()
	if n.killed = true; n.counters != nil {
		n.checkCounters(n.counters.Close())
	}
}

// checkCounters cannot use abort, since the incarnation may be over.
func (n *node) checkCounters(err error) {
	if err != nil && n.account.Trouble == nil {
		n.account.Trouble = guests.Trouble("the coverage of " + n.spec.Name + " is lost: " + err.Error())
	}
}
