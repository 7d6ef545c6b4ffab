package host

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"

	"distsim/internal/doubt"
	"distsim/internal/guests"
	"distsim/internal/guests/note"
	"distsim/internal/guests/system/wire"
	"distsim/internal/jepsen"
	"distsim/internal/misuse"
	"distsim/sim/history"
)

const historyEnv = "SIM_HISTORY="

// maxHistoryLine is the limit that simctl check has for a line of a file.
const maxHistoryLine = 1 << 20

// withHistory adds the variables with which a program records operations. A server has them too, so that it learns of
// its mistake if it does. A file that was set for runs outside the simulator is replaced.
func withHistory(env []string, in Incarnation) []string {
	env = slices.DeleteFunc(slices.Clone(env), func(v string) bool { return strings.HasPrefix(v, historyEnv) })
	if !slices.ContainsFunc(env, func(v string) bool { return strings.HasPrefix(v, wire.NodeEnv) }) {
		env = append(env, fmt.Sprintf("%s%v.%d", wire.NodeEnv, in.ID, in.Number))
	}
	return append(append(env, historyEnv+wire.HistoryDevice), in.AuditEnv()...)
}

// A recorder pairs the lines of $SIM_HISTORY.
type recorder struct {
	records records
	callers map[string]*caller // by the process of their lines
	writes  int
	whole   int // the latest write that had both lines of an operation
	invoked uint64
}

// A caller is what the lines call a process.
type caller struct {
	number int64 // negative, unlike that of a goroutine

	// Its open operation, if op is not 0.
	op         uint64
	invocation jepsen.Event
	input      any
	write      int // that had the invocation
}

// history reads what a thread has written to the device.
func (n *node) history(thread int64, data []byte) {
	if !n.proc.ID().IsClient() {
		n.misused(data, errors.New("it is a server, and only clients have operations; "+
			"add it with AddClient in a Go test, or give its service `x-sim: {role: client}` in a Compose file"))
		return
	}
	r := &n.recorder
	r.writes++
	for piece := range bytes.Lines(data) {
		switch line := r.records.addLine(thread, piece); {
		case r.records.size+len(line) > maxHistoryLine:
			n.misused(append(line, r.records.join(anyPiece)...), errors.New("a line may have at most 1 MiB; record less in one operation"))
		default:
			n.historyLine(thread, line)
		}
		if n.ended {
			return
		}
	}
}

// endHistory takes a last line that has no line break, and reports whether the run goes on. A process that was killed
// may have left half a line.
func (n *node) endHistory() bool {
	if rest := n.recorder.records.take(anyPiece); !n.children.anyKilled() {
		n.historyLine(0, rest)
	}
	return !n.ended
}

func (n *node) historyLine(thread int64, line []byte) {
	e, ok, err := jepsen.ParseEvent(line)
	n.checkSecrets(&e)
	switch {
	case ok && e.Type == "invoke":
		err = n.invoke(thread, &e)
	case ok:
		err = n.complete(&e)
	}
	if err != nil {
		n.misused(line, err)
	} else if ok {
		n.remember(guests.Recorded{Line: slices.Clone(line)})
	}
}

// checkSecrets masks only the error. A checker needs the true keys and values, since it may compare their parts.
func (n *node) checkSecrets(e *jepsen.Event) {
	e.Error = n.settings.Secrets.MaskString(e.Error)
	for _, secret := range n.settings.Secrets {
		hasIt := func(v jepsen.JSON) bool { return strings.Contains(string(v), string(secret.Value)) }
		if !secret.IsWord && (hasIt(e.Key) || hasIt(e.Value) || hasIt(e.Saw)) {
			n.raise(doubt.New(doubt.BadRecording, "record a digest in its place or, if it is no secret, list the variable in x-sim.public", "recorded the secret %s in $SIM_HISTORY, so reports and plans may show it", secret.Name))
		}
	}
}

func (n *node) invoke(thread int64, e *jepsen.Event) error {
	r := &n.recorder
	c := r.caller(e.Process)
	if c.op != 0 && !n.children.anyKilled() {
		return fmt.Errorf("the process %s has not completed its %v; record ok, fail or info first, or give each thread and task a process of its own", e.Process, c.invocation.Call)
	}
	if c.op != 0 {
		n.ops.end(c.number, &note.Note{Op: c.op, Why: "its process was killed"})
	}
	input, err := jepsen.Input(e.Call)
	if err != nil {
		return err
	}
	if meant := jepsen.Misspelled(e.F); meant != "" {
		n.raise(doubt.New(doubt.BadRecording, "call it "+meant+" if that was meant", "recorded the operation %q, which the checkers of services do not read", e.F))
	}
	if service := n.spec.Container; service != nil && service.NeedsAssertions {
		n.raise(doubt.New(doubt.NoChecker, "name a checker in x-sim.check", "records operations, but nothing checks them"))
	}
	r.invoked++
	c.op, c.invocation, c.input, c.write = ofLines|r.invoked, *e, input, r.writes
	n.ops.begin(n.proc.Env, n.kernel, c.number, thread, &note.Note{Op: c.op, Value: input})
	return nil
}

// ofLines sets the numbers of these operations apart from those of guest.Do.
const ofLines = 1 << 63

func (n *node) complete(e *jepsen.Event) (err error) {
	c := n.recorder.caller(e.Process)
	switch {
	case c.op == 0 && e.Type == "info": // a remark, as in Jepsen
		return nil
	case c.op == 0:
		return fmt.Errorf(`the process %s has no open operation; record a line with "type":"invoke" before each request`, e.Process)
	case e.F != c.invocation.F || !e.Key.IsNull() && e.Key != c.invocation.Key:
		return fmt.Errorf("the open operation of the process %s is %v; give both lines of an operation the same f and key", e.Process, c.invocation.Call)
	}
	end := note.Note{Op: c.op, Why: e.Error}
	if end.Outcome, end.Value, err = jepsen.Output(c.invocation.Call, c.input, e); err != nil {
		return err
	}
	if r := &n.recorder; c.write == r.writes && end.Outcome == history.OK {
		name := doubt.Note // that can cause a false violation, but hides none
		if r.whole == r.writes {
			name = doubt.BadRecording // a buffer also moves an operation past others
		}
		r.whole = r.writes
		n.raise(doubt.New(name, "flush the invocation before the request",
			"wrote both lines of an operation to $SIM_HISTORY at once, so its times may be wrong, and so may a verdict"))
	}
	c.op = 0
	n.ops.end(c.number, &end)
	return nil
}

func (r *recorder) caller(process string) *caller {
	if r.callers == nil {
		r.callers = map[string]*caller{}
	}
	if r.callers[process] == nil {
		r.callers[process] = &caller{number: -1 - int64(len(r.callers))}
	}
	return r.callers[process]
}

// misused ends the run with an error of the test, which is no verdict on the system.
func (n *node) misused(line []byte, problem error) {
	const shown = 300
	quoted := fmt.Sprintf("%#.*q", shown, bytes.TrimSpace(n.settings.Secrets.Mask(line)))
	if len(line) > shown {
		quoted += "…"
	}
	who := n.kernel.Name(uint32(n.proc.ID()))
	err := fmt.Errorf("the test has a mistake: %s on %s wrote %s to $SIM_HISTORY, but %w", n.spec.Name, who, quoted, problem)
	if n.account.Trouble == nil {
		n.account.Trouble = misuse.Workload{Err: err}
	}
	n.ended = true
	n.kernel.Abort(err.Error())
}
