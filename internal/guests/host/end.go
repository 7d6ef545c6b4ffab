package host

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"distsim/internal/doubt"
	"distsim/internal/evidence"
	"distsim/internal/guests"
	"distsim/internal/guests/guesttrace"
	"distsim/internal/guests/process"
	"distsim/internal/guests/suite"
	"distsim/internal/resources/hanglimit"
	"distsim/internal/semantics"
)

// sigterm is the timer that delivers the signal to stop.
type sigterm struct{}

func (sigterm) TypeName() string { return "guest.sigterm" }

// signalNames has the signals that can end a guest, by their numbers on Linux.
var signalNames = map[int64]string{
	1: "SIGHUP", 2: "SIGINT", 3: "SIGQUIT", 6: "SIGABRT", 9: "SIGKILL", 10: "SIGUSR1", 12: "SIGUSR2", 13: "SIGPIPE", 14: "SIGALRM", 15: "SIGTERM",
}

// Terminate implements guests.Process.
func (n *node) Terminate(signal int) bool {
	if !n.Running() || n.spec.Console != nil {
		return false
	}
	n.stopSignal = int64(signal)
	n.kernel.Interrupt(sigterm{})
	return true
}

func (n *node) stopping() bool { return n.stopSignal != 0 }

// exited handles os.Exit, the return of main, and a signal without a handler. failedCall is a tracer's clause about
// a recent system call, if nothing was printed after it. It is no evidence, so the names of causes do not have it.
func (n *node) exited(status, signal int64, stack, failedCall string) {
	n.logs.flush()
	exit := evidence.Exit{Program: n.spec.Name, Status: int(status)}
	if signal != 0 {
		exit.Signal = cmp.Or(signalNames[signal], fmt.Sprint("signal ", signal))
	}
	n.machine.Ended = exit
	what := exit.String()
	returned := status == 0 && signal == 0
	call := ""
	if status != 0 && failedCall != "" {
		call = "; " + failedCall
	}
	if returned && !n.endHistory() {
		return
	}
	if returned && n.spec.Returned != nil {
		n.spec.Returned(n.disk.Snapshot)
	}
	if returned && n.kernel.IsSetup() {
		n.leaveVolumes()
	}
	if n.isProbe() && !returned {
		n.failProbe(n.logs.lastWords().tell(exit))
		return
	}
	n.endCommand(returned, what)
	switch {
	case n.stopping() && signal == n.stopSignal:
		n.halt(what)
	case n.stopping():
		n.halt(what + " after " + guests.SignalName(int(n.stopSignal)))
	case returned && n.proc.ID().IsClient():
		if why := n.unfinished(stack); why != "" && n.spec.Alone == nil && n.spec.Console == nil {
			n.raise(doubt.New(doubt.EarlyExit, "have it wait for them", "returned while %s", why))
		}
		n.end()
	case returned && n.spec.MayReturn:
		n.end()
	case n.kernel.IsSetup():
		what, n.machine.Ended = n.logs.firstAndLastWords().tell(exit)
		n.halt(what + n.advice(returned))
	case n.restartsAfter(returned):
		if returned && (!n.rules().Has(semantics.CleanExitLoops) || !n.machine.Listened && !n.isAwaitedAsHealthy()) { // a job that is run again and again
			n.machine.Exits = nil
		} else {
			why, quoted := n.logs.firstAndLastWords().tell(exit)
			n.noteExit(guests.Exit{Why: why, FailedCall: call, Evidence: quoted})
		}
		if n.native() && !n.started && n.proc.Incarnation() == 1 { // as after a mistake in its settings, which no restart cures
			n.raise(doubt.New(doubt.Note, "", "did not start: %s", what+n.logs.lastWords().text+call+n.advice(returned)))
		}
		if status != 0 {
			n.noteUncaught()
		}
		n.countRetry()
		n.restart(what + call)
	case n.lostChild():
		n.restart(what + " after one of its processes was killed")
	case returned && n.mayStayDown():
		n.endForGood(exit, stack)
	default:
		what, exit = n.logs.lastWords().tell(exit)
		n.failFor(evidence.Evidence{Exits: []evidence.Exit{exit}}, "exit", what+n.whyNoRestart()+call+n.advice(returned), running(stack))
	}
}

// crashed handles the end of a process that has not announced it: a panic, a fatal error of the runtime, or
// a signal from outside.
func (n *node) crashed(end *process.End, printed []byte) {
	before, headline, stack := splitCrash(string(printed))
	n.logs.write(stderr, []byte(before))
	n.logs.flush()
	headline, stack = n.settings.Secrets.MaskString(headline), n.settings.Secrets.MaskString(stack)
	exit := evidence.Exit{Program: n.spec.Name, Panic: headline}
	n.machine.Ended = exit
	switch why := trouble(end, headline, string(printed)); {
	case why != "":
		n.abort(why)
	case headline == "":
		n.fail("exit", fmt.Sprintf("the process of %s ended unexpectedly: %s", n.spec.Name, end.Status), "")
	case strings.HasPrefix(headline, "SIGSYS") && n.spec.Alone == nil:
		n.abort("made a system call in assembly, which a Go guest cannot; use package syscall, or run it as a native program\n" + running(stack))
	case strings.HasPrefix(headline, "SIGSYS"): // the other tests of its binary go on
		n.fail("panic", n.spec.Name+" made a system call in assembly, which a guest cannot", running(stack))
	case n.kernel.IsSetup():
		n.halt(exit.String())
	case n.isProbe():
		n.failProbe(exit.String(), exit)
	case n.spec.RestartOnPanic:
		n.notePanic(headline, running(stack))
		n.noteExit(guests.Exit{Why: exit.String(), Evidence: exit})
		n.restart(exit.String())
	default:
		n.fail("panic", strings.TrimPrefix(headline, "panic: "), running(stack))
	}
}

// failProbe ends a run of the probe that has not passed.
func (n *node) failProbe(what string, exit evidence.Exit) {
	n.machine.Ended = exit
	n.command.Failed(what)
	n.end()
}

// hung handles a step that does not end. If it spins, the tracer has seen a loop that changes nothing. Otherwise only
// its limit of CPU time speaks against it.
func (n *node) hung(stack string, spins bool) {
	n.forbidSaving()
	if a := n.spec.Alone; a != nil && a.After != nil && a.After.Began {
		a.After.Busy = true
		n.exited(0, 0, "", "")
		return
	}
	if n.spec.Alone == nil {
		n.charge(uint64(n.limit / time.Microsecond))
	}
	inLoop := fmt.Sprintf("%s on %v is in a busy loop: ", n.spec.Name, n.proc.ID())
	symptom := fmt.Sprintf("%s%s%v without waiting", inLoop, hanglimit.Computed, n.limit)
	detail := symptom
	if spins {
		detail = inLoop + "it has spun for a minute of simulated time without changing anything"
	}
	n.failFor(evidence.Evidence{Symptom: symptom, Fact: n.spec.Name + " is in a busy loop", Limit: n.limit}, hanglimit.Property, detail, running(stack))
}

// malformed handles what the system layer never sends.
func (n *node) malformed(what string) {
	n.fail("panic", fmt.Sprintf("%s sent the simulator %s; it may have overwritten memory that is not its own", n.spec.Name, what), "")
}

// refused shows a system call that is not simulated in the trace, and in the coverage of a test.
func (n *node) refused(call string) {
	n.proc.Logf("distsim: %s%s", call, guesttrace.Unsupported)
	n.proc.Reached(suite.Unsupported + call)
	if !slices.Contains(n.machine.Unsupported, call) {
		n.unsupported = append(n.unsupported, refusal{call, n.kernel.Now()})
	}
	n.machine.Unsupported = append(n.machine.Unsupported, call)
}

// A refusal is the first failure of a call that is not simulated.
type refusal struct {
	call string
	at   time.Duration
}

// shortlyBefore is how long an error or a refused call may precede a failure to be quoted with it.
const shortlyBefore = time.Second

// recentRefusals leaves out the calls that the program has done without.
func (n *node) recentRefusals() (calls []string) {
	for _, r := range n.unsupported {
		if n.kernel.Now()-r.at <= shortlyBefore {
			calls = append(calls, r.call)
		}
	}
	return calls
}

// end leaves the machine running without its process.
func (n *node) end() {
	n.ended = true
	n.proc.Cancel(n.timer())
	n.net.Exit()
}

// restart does what a supervisor does. It leaves a process that it was asked to stop to the fault.
func (n *node) restart(why string) {
	if !n.stopping() {
		n.kernel.RestartAfter(n.restartDelay())
	}
	n.halt(why)
}

// restartDelay is Docker's if the policy has a limit, since it then decides which outages a server survives. So does
// the time of a start, which is almost none in a run.
func (n *node) restartDelay() time.Duration {
	const realStart = 5 * time.Second
	if r := n.machine.Retries; n.settings.Attempts > 0 && r.As == n.proc.Incarnation()+1 {
		life := n.kernel.Now() - n.machine.Booted()
		return max(r.Delay+max(realStart-life, 0), n.account.Backoff)
	}
	delay := max(cmp.Or(n.spec.Restart, defaultRestart)<<n.failedStarts(), n.account.Backoff)
	exits := n.machine.Exits
	failed := len(exits) > 0 && exits[len(exits)-1].At == n.kernel.Now()
	if failed && n.account.Supervise != nil {
		return n.account.Supervise(n.machine.ID, delay)
	}
	return delay
}

// noteExit tells the runner of a failure that a supervisor hides.
func (n *node) noteExit(exit guests.Exit) {
	if m := n.machine; !n.stopping() {
		exit.Booted, exit.At = m.Booted(), n.kernel.Now()
		m.Exits = append(m.Exits, exit)
	}
}

// halt takes the node down.
func (n *node) halt(why string) {
	if n.machine.Overstays {
		n.kernel.RestartAfter(0)
	}
	n.ended = true
	n.proc.Fatal("%s", why)
}

// loop handles a goroutine that polls without waiting. That may be what the program means to do.
func (n *node) loop(line, stack string) {
	n.proc.Logf("distsim: a %s has polled at %s for 1s without waiting", n.thread(), line)
	n.raise(doubt.New(doubt.BusyLoop, "let the loop wait or sleep between its attempts", "has a busy loop at %s: a %s polled for 1s of simulated time without waiting", line, n.thread()))
	n.machine.Loop = guests.Loop{Line: line, Stack: running(stack)}
	if n.console != nil {
		n.logStack(n.machine.Loop.Stack)
		n.console.Busy("at " + line)
	}
}

// raise enters a doubt whose text completes a sentence about the node.
func (n *node) raise(d doubt.Doubt) {
	d.Text = fmt.Sprint(n.proc.ID(), " ", d.Text)
	n.machine.Doubts.Add(d)
}

// fail ends the run with a violation whose words are those of its cause's name, so that they must stay.
func (n *node) fail(property, symptom, stack string) {
	n.failFor(evidence.Evidence{Symptom: symptom}, property, symptom, stack)
}

// failFor ends the run with a violation whose cause is named after its evidence.
func (n *node) failFor(facts evidence.Evidence, property, detail, stack string) {
	n.ended = true
	if calls := n.recentRefusals(); len(calls) > 0 {
		detail += " (unsupported calls that failed before: " + strings.Join(calls, ", ") + ")"
	}
	n.kernel.Fail(property, detail, stack, facts)
}
