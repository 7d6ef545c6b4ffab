// Package try runs a native program alone, twice, to see whether it works as a node.
package try

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"distsim/internal/doubt"
	"distsim/internal/guests"
	"distsim/internal/guests/stdio"
	"distsim/internal/guests/stdionode"
	"distsim/internal/resources/hanglimit"
	"distsim/sim"
)

// A Command is what to try.
type Command struct {
	Program  stdio.Native
	Args     []string
	Seed     uint64
	Duration time.Duration // of virtual time
	Accepted doubt.Accepted
}

// A Report is what `try --json` prints.
type Report struct {
	Passed      bool     `json:"passed"`          // it has not failed, it repeats, and no doubt stands
	End         string   `json:"end"`             // running, finished, or the violated property: exit, panic, hang, deadlock or an assertion
	Detail      string   `json:"detail"`          // the end in a sentence
	Stack       string   `json:"stack,omitempty"` // of a failure
	At          sim.Time `json:"end_ns"`
	Repeats     bool     `json:"repeats"`
	Divergence  string   `json:"divergence,omitempty"`
	Hash        string   `json:"hash"`
	Unsupported []string `json:"unsupported"` // system calls, sorted
	Log         []Line   `json:"log"`

	Doubts doubt.Verdict `json:"doubts,omitzero"`
}

// A Line is one line of output.
type Line struct {
	At   sim.Time `json:"at_ns"`
	Text string   `json:"text"`
}

// Run runs the command twice, and reports the first run.
func (c Command) Run(ctx context.Context) (*Report, error) {
	if err := hanglimit.Check(); err != nil {
		return nil, err
	}
	program, _, err := stdionode.Trace(c.Program)
	if err != nil {
		return nil, err
	}
	first, a, err := c.once(ctx, program)
	if err != nil {
		return nil, err
	}
	second, b, err := c.once(ctx, program)
	if err != nil {
		return nil, err
	}
	if first.Repeats = first.Hash == second.Hash && slices.Equal(first.Log, second.Log); !first.Repeats {
		first.Passed, first.Divergence = false, divergence(first.Log, second.Log, sim.Diverge(a, b))
	}
	return first, nil
}

// divergence prefers the log, which the trace hash does not cover.
func divergence(a, b []Line, traces sim.Divergence) string {
	for i := range min(len(a), len(b)) {
		if a[i].Text != b[i].Text {
			return fmt.Sprintf("it prints %.200q in place of %.200q", b[i].Text, a[i].Text)
		}
	}
	if traces.Same {
		return fmt.Sprintf("it prints %d lines in place of %d", len(b), len(a))
	}
	return traces.Message
}

func (c Command) once(ctx context.Context, program stdio.Program) (*Report, *sim.Trace, error) {
	w := sim.New(sim.Config{Seed: c.Seed, Records: true})
	defer w.Close()
	id := w.AddServer(program(c.Args, nil))
	running := func() bool {
		p, booted := w.Node(id).(guests.Process)
		return !booted || p.Running()
	}
	w.RunUntil(0)
	w.RunWhile(sim.Time(c.Duration), func() bool { return ctx.Err() == nil && running() })
	if p, ok := w.Node(id).(interface{ FlushLog() }); ok {
		p.FlushLog()
	}
	m := w.Internals().Guest(uint32(id))
	r := &Report{
		At: w.Now(), Hash: fmt.Sprintf("%016x", w.Hash()), Log: logOf(w.Trace()),
		Unsupported: append([]string{}, slices.Compact(slices.Sorted(slices.Values(m.Unsupported)))...),
	}
	doubts := slices.Clone(m.Doubts)
	switch v, name := w.Violations(), m.Programs[0].Name; {
	case len(v) > 0 && v[0].Property == "error":
		return nil, nil, guests.Trouble(v[0].Detail)
	case len(v) > 0:
		r.End, r.Detail, r.Stack = v[0].Property, v[0].Detail, strings.TrimSpace(v[0].Stack)
		if _, message, isAssertion := strings.Cut(r.End, ": "); isAssertion {
			r.Detail = message + ": " + r.Detail
		}
	case running():
		r.Passed, r.End, r.Detail, r.At = true, "running", name+" is still running", sim.Time(c.Duration)
	default:
		r.Passed, r.End, r.Detail = true, "finished", name+" exited with status 0"
		doubts.Add(doubt.New(doubt.Note, "", "only a client may exit: %s", guests.StayInForeground))
	}
	if r.Doubts = doubt.Judge(doubts, c.Accepted, doubt.Always); !r.Passed { // the failure comes first
		r.Doubts.Notes, r.Doubts.Standing = append(r.Doubts.Standing, r.Doubts.Notes...), nil
	}
	r.Passed = r.Passed && r.Doubts.Standing == nil
	return r, w.Trace(), ctx.Err()
}

func logOf(t *sim.Trace) []Line {
	lines := []Line{}
	for _, r := range t.Records() {
		if r.Kind == sim.KindLog {
			lines = append(lines, Line{r.At, r.Text})
		}
	}
	return lines
}
