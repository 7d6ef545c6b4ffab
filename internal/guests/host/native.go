package host

import (
	"path"
	"strings"

	"distsim/internal/doubt"
	"distsim/internal/evidence"
	"distsim/internal/guests"
	"distsim/internal/guests/hostfile"
	"distsim/internal/guests/mounts"
	"distsim/internal/guests/process"
	"distsim/internal/guests/system/wire"
	"distsim/internal/resources/hanglimit"
	"distsim/internal/semantics"
)

// A supplier is a Process that can be sent the content of a file.
type supplier interface{ Supply(batch []byte) }

func (n *node) native() bool { return n.spec.Tree != nil }

// thread is the program's word for what its scheduler runs.
func (n *node) thread() string {
	if n.native() {
		return "thread"
	}
	return "goroutine"
}

// nativeEffect carries out what only a tracer sends, and reports whether the effect is valid.
func (n *node) nativeEffect(m *wire.Message) bool {
	switch m.Kind {
	case wire.Load:
		p, ok := n.process.(supplier)
		if ok {
			p.Supply(n.disk.Load(m.ID, m.N))
		}
		return ok
	case wire.HostFile:
		n.use(m.Name, hostfile.Digest(string(m.Data)))
		n.useSource(m.Name)
	case wire.Crashed:
		n.signaled(crashOf(m.Name), running(string(m.Data)), m.N == 1)
	case wire.Killed:
		return n.onKilled(m.ID, m.Name)
	case wire.HealthChecked:
		return n.checks.conclude(m.ID, m.Name)
	case wire.Hung:
		n.logs.flush()
		if m.N == wire.Frozen {
			n.proc.Logf("distsim: %s is in a busy loop, and does nothing more until it is killed", n.spec.Name)
			n.raise(doubt.New(doubt.SlowShutdown, hanglimit.Remedy,
				"computed for %v without waiting after %s, so the rest of its shutdown was not tested", n.limit, guests.SignalName(int(n.stopSignal))))
		} else {
			n.hung(string(m.Data), m.N == wire.Spins)
		}
	case wire.Forbidden:
		n.forbidden(m)
	case wire.Sought:
		n.sought(m)
	case wire.HandedOver:
		if len(n.machine.Boots) == 1 {
			n.machine.Installation = n.machine.Work
		}
	case wire.PreludeEnded:
		n.shares.lag = 0
	case wire.Trouble:
		n.account.Shared.Differs = m.N == wire.CacheDiffers
		n.abort(m.Name)
	default:
		return false
	}
	return true
}

// use enters something that the program has read from outside into the trace hash and the build.
func (n *node) use(name string, digest uint64) {
	n.kernel.Digest(digest)
	if n.machine.Files == nil {
		n.machine.Files = map[string]uint64{}
	}
	n.machine.Files[name] = digest
}

// noteProcessor lets a plan record what a native program runs on.
func (n *node) noteProcessor() {
	if !n.native() {
		return
	}
	p := process.Processor()
	n.machine.Processor = p.Name
	if p.Fixed && n.rules().Has(semantics.FixedCPUID) {
		n.machine.Processor += guests.FixedCPUID
	}
}

// useSource adds the source of a compiled Python module of the test. Python reads only its time and size, but an
// edit changes what runs.
func (n *node) useSource(compiled string) {
	dir, file := path.Split(compiled)
	if dir, ok := strings.CutSuffix(dir, "/__pycache__/"); ok && strings.HasPrefix(compiled, mounts.Own+"/") {
		module, _, _ := strings.Cut(file, ".")
		source := path.Join(dir, module+".py")
		n.use(source, hostfile.Digest(n.spec.Tree.Real(source)))
	}
}

// signaled handles a fatal signal. The program itself deals with the end of any process but the first.
func (n *node) signaled(exit evidence.Exit, stack string, first bool) {
	what := exit.String()
	switch {
	case !first:
		n.proc.Logf("distsim: %s", what)
		n.logStack(stack)
		n.raise(doubt.New(doubt.ChildCrash, "replay that seed, whose log has the stack", "had a child process crash: %s", what))
	case n.stopping() && exit.Signal == guests.SignalName(int(n.stopSignal)):
		n.logs.flush()
		n.halt(what)
	case n.spec.RestartOnPanic:
		n.logs.flush()
		n.machine.Ended = exit
		if n.rules().Has(semantics.SignalLoops) {
			n.noteExit(guests.Exit{Why: what, Evidence: exit})
		}
		n.restart(what)
	default:
		n.logs.flush()
		what, exit = n.logs.wordsOfCrash(n.machine.Booted()).tell(exit)
		n.failFor(evidence.Evidence{Exits: []evidence.Exit{exit}}, "panic", what, stack)
	}
}

// crashOf reads the Name of a wire.Crashed.
func crashOf(fields string) (exit evidence.Exit) {
	exit.Program, fields, _ = strings.Cut(fields, "\x00")
	exit.Signal, exit.Place, _ = strings.Cut(fields, "\x00")
	return exit
}

func (n *node) logStack(stack string) {
	for frame := range strings.Lines(stack) {
		n.proc.Logf("  %s", strings.ReplaceAll(strings.TrimRight(frame, "\n"), "\t", "    "))
	}
}

// advice completes the sentence about a native program's exit. One with status 0 has probably become a daemon; another
// may have missed a file that could be mounted.
func (n *node) advice(returned bool) string {
	switch {
	case !n.native():
		return ""
	case returned && n.console == nil:
		return "; " + guests.StayInForeground
	case n.spec.image() != nil:
		return ""
	}
	return n.spec.Tree.Advice(n.logs.complaint, n.account.Audience)
}
