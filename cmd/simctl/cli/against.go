package cli

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"distsim/cmd/simctl/export"
	"distsim/faults"
	"distsim/faults/planfile"
	"distsim/scenarios"
	"distsim/sim/transcript/compare"
	"distsim/sim/transcript/portable"
)

// patience is how long another simctl may take for a small run.
const patience = time.Minute

// control is what runs the same plan without the bug: another simctl, or another scenario.
type control struct {
	name   string
	simctl string              // its path
	twin   *scenarios.Scenario // nil: it is a simctl
}

// againstFlag finds out what --against names, before any work is done; "": nil.
func (a *app) againstFlag(name string, given bool, of *planFile) (*control, error) {
	if !given {
		return nil, nil
	}
	if of.scenario.Elsewhere != nil {
		return nil, errors.New("--against compares scenarios; a go test is always built from the current sources")
	}
	if s, ok := scenarios.Find(a.scenarios, name); ok {
		if s == of.scenario {
			return nil, fmt.Errorf("--against %s: that is the scenario to explain; want the fixed scenario, or a simctl without the bug", name)
		}
		s, err := a.budgeted(s, nil)
		return &control{name: name, twin: s}, err
	}
	path, err := filepath.Abs(name)
	if err != nil {
		return nil, in("--against", err)
	}
	switch info, err := os.Stat(path); {
	case name == "":
		return nil, errors.New("--against: want a simctl without the bug, such as ./simctl-fixed, or a scenario")
	case errors.Is(err, os.ErrNotExist) && !strings.ContainsAny(name, `/\`):
		return nil, in("--against", a.unknown(name))
	case err != nil:
		return nil, in("--against", cannot("read", name, err))
	case !info.Mode().IsRegular():
		return nil, fmt.Errorf("--against: %s is not a program", name)
	}
	return &control{name: name, simctl: path}, nil
}

// against is how the small run goes without the bug.
type against struct {
	Other   string           `json:"other"`
	Verdict string           `json:"verdict,omitempty"` // on the property that is explained
	Step    *compare.Parting `json:"first_step"`        // that came out differently: A is the run explained; null: none did
	Problem string           `json:"problem,omitempty"` // why there was nothing to compare

	here string // what the run with the bug is called
}

// compare runs a small plan both ways. What goes wrong with the other one costs no explanation.
func (c *control) compare(ctx context.Context, s *scenarios.Scenario, plan faults.Plan, property string) (*against, error) {
	plan.Expect = nil
	here, err := s.Run(plan, scenarios.Options{Records: true})
	if err != nil {
		return nil, err
	}
	out := &against{Other: c.name, Verdict: "holds", here: "this build"}
	if c.twin != nil {
		out.here = s.Name
	}
	there, err := c.run(ctx, s, plan)
	if err != nil {
		out.Verdict, out.Problem = "", err.Error()
		return out, nil
	}
	for _, f := range there.Findings {
		if f.Property == property {
			out.Verdict = f.Verdict
			break
		}
	}
	out.Step = compare.Runs(export.Portable(here.Result), there).Step
	return out, nil
}

func (c *control) run(ctx context.Context, s *scenarios.Scenario, plan faults.Plan) (*portable.Run, error) {
	if c.twin == nil {
		return c.exported(ctx, plan)
	}
	plan.Scenario, plan.Params = c.twin.Name, sharedParams(s, c.twin, plan.Params)
	done, err := c.twin.Run(plan, scenarios.Options{Records: true})
	if err != nil {
		return nil, err
	}
	return export.Portable(done.Result), nil
}

// sharedParams are those that another scenario has, too. One that has its default gets the other's, as
// that may be the fix, unless it is a size.
func sharedParams(s, twin *scenarios.Scenario, params []faults.Param) (out []faults.Param) {
	for _, p := range params {
		named := func(x scenarios.Param) bool { return x.Name == p.Name }
		usual := slices.ContainsFunc(s.Params, func(x scenarios.Param) bool {
			return named(x) && x.Default == p.Value && x.Kind != scenarios.Int
		})
		if !usual && slices.ContainsFunc(twin.Params, named) {
			out = append(out, p)
		}
	}
	return out
}

// exported has another simctl run a plan.
func (c *control) exported(ctx context.Context, plan faults.Plan) (*portable.Run, error) {
	dir, err := os.MkdirTemp("", "simctl")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	data, err := planfile.Encode(plan)
	if err == nil {
		err = os.WriteFile(filepath.Join(dir, "small.yaml"), data, 0o600)
	}
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	cmd := exec.CommandContext(ctx, c.simctl, "export", "small.yaml", "--format", "jsonl")
	cmd.Dir, cmd.WaitDelay = dir, time.Second
	var problems bytes.Buffer
	cmd.Stderr = &problems
	out, err := cmd.StdoutPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		return nil, fmt.Errorf("it cannot be run: %w", err)
	}
	run, unreadable := portable.Read(out)
	if unreadable != nil {
		_, _ = io.CopyN(io.Discard, out, portable.MaxLine) // it may have more to say before it fails
		cancel()
	}
	err = cmd.Wait()
	switch said, _, _ := strings.Cut(strings.TrimSpace(problems.String()), "\n"); {
	case errors.Is(ctx.Err(), context.DeadlineExceeded):
		return nil, fmt.Errorf("it did not finish the shrunk plan in %v", patience)
	case strings.Contains(said, `no command "export"`):
		return nil, errors.New("it is a simctl that cannot export runs yet; build it from newer sources, without the bug")
	case strings.HasPrefix(said, "simctl: ") && err != nil:
		return nil, fmt.Errorf("it rejects the shrunk plan: %s", strings.TrimPrefix(said, "simctl: "))
	case unreadable != nil:
		return nil, fmt.Errorf("it is not a simctl, or an incompatible version: %w", unreadable)
	}
	return run, nil
}

// showAgainst prints where the run without the bug diverges, or says that it does not.
func (a *app) showAgainst(x *against) {
	other := oneLine(filepath.Base(x.Other))
	switch {
	case x.Problem != "": // an error says it
	case x.Verdict != "holds":
		a.out.printf("%s does not pass this plan either (%s)\n", other, x.Verdict)
	case x.Step == nil:
		a.out.printf("%s passes this plan, although every node takes the same steps\n", other)
	default:
		a.out.printf("\n%s passes this plan. First step that differs:\n", other)
		a.sideOf("<", x.Step.A, x.here)
		a.sideOf(">", x.Step.B, other)
	}
}

// sideOf prints an event and where it happened.
func (a *app) sideOf(mark string, e *compare.Event, where string) {
	where = "  (" + where + ")"
	width := a.term.width
	if width > 0 {
		width = max(width-len([]rune(where)), width/2)
	}
	if e == nil {
		a.out.printf("%s nothing more happens%s\n", mark, where)
		return
	}
	a.out.printf("%s%s\n", e.Line(mark, width), where)
}
