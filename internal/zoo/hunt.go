package zoo

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"

	"distsim/faults"
	"distsim/internal/child"
	"distsim/internal/plan/planfile"
	"distsim/internal/shrink"
	"distsim/internal/text/english"
)

// Hunt is what became of one search for a bug, from one base seed.
type Hunt struct {
	Base  uint64 `json:"base"`
	Seeds uint64 `json:"seeds"`  // tried, the failing one included
	CPUNS int64  `json:"cpu_ns"` // of the patched simctl, user and system
	Found bool   `json:"found"`  // a property that the patch breaks, in time

	Failure *Failure `json:"failure"`           // the violation that ended it; null: there was none
	Problem string   `json:"problem,omitempty"` // why nothing was found

	plan []byte // of the failing run
}

// Failure is an undeclared violation.
type Failure struct {
	Seed     uint64 `json:"seed"`
	Property string `json:"property"`
	Detail   string `json:"detail"`
	Artifact string `json:"artifact"` // the plan that repeats it with the bug; empty: it was not kept

	Small *shrink.Size `json:"small,omitempty"` // of the smallest run found that fails in the same way; nil: not asked for
}

// search is seeds to try, one after the other, until one fails.
type search struct {
	simctl string // the executable
	patch  *Patch
	base   uint64
	most   uint64        // seeds
	limit  time.Duration // of processor time; 0: none
	dir    string        // for plans
	shrink bool          // what is found

	blackBox bool // hunt with --black-box, and count any violation

	// patience is how long a slice may take by the clock, as a run that never ends must
	// not hold up the others; 0: for ever.
	patience time.Duration
}

// Seeds are run in slices, as the processor time of a process is known when it ends.
// A slice takes a fraction of the limit if the seeds before it tell anything.
const (
	firstSlice = 16
	fraction   = 8
	mostSlice  = 4096
)

// run tries the seeds. The error is of the surroundings; of the bug Hunt tells.
func (s *search) run(ctx context.Context) (Hunt, error) {
	h := Hunt{Base: s.base}
	for h.Seeds < s.most && h.Failure == nil && h.Problem == "" && ctx.Err() == nil {
		from := s.base + h.Seeds
		if err := s.slice(ctx, from, from+s.size(&h)-1, &h); err != nil {
			return h, err
		}
		shrunk := s.shrink && h.Failure != nil // which takes time as well
		if h.Problem == "" && s.limit > 0 && h.CPUNS > int64(s.limit) && !shrunk {
			h.Problem = fmt.Sprintf("no violation in %v of CPU time", s.limit)
		}
	}
	h.judge(s.patch, s.blackBox)
	return h, nil
}

// violates reports whether the run of the failure violates a property, be it that of its headline or another.
func (h *Hunt) violates(property string) bool {
	plan, err := planfile.Decode("", h.plan)
	listed := func(p faults.Property) bool { return p.Name == property && p.Verdict != "unknown" }
	return h.Failure.Property == property || err == nil && plan.Expect != nil && slices.ContainsFunc(plan.Expect.Properties, listed)
}

// judge decides whether the bug was found. Breaks lists what a bug violates first, not all that
// may follow from it, so it does not bind a black-box hunt.
func (h *Hunt) judge(p *Patch, blackBox bool) {
	switch f := h.Failure; {
	case f == nil && h.Problem == "":
		h.Problem = "no violation in " + english.Plural(h.Seeds, "seed")
	case f == nil || h.Problem != "":
	case !blackBox && !slices.ContainsFunc(p.Breaks, h.violates):
		h.Problem = fmt.Sprintf("seed %d violates %s, which the patch does not list under Breaks: %s", f.Seed, f.Property, f.Detail)
	default:
		h.Found = true
	}
}

// size is how many seeds the next slice has.
func (s *search) size(h *Hunt) uint64 {
	left := s.most - h.Seeds
	if h.Seeds == 0 {
		return min(firstSlice, left)
	}
	n := uint64(mostSlice)
	if s.limit > 0 {
		each := max(h.CPUNS/int64(h.Seeds), 1)
		n = min(n, uint64(min(int64(s.limit)/fraction, int64(s.limit)-h.CPUNS)/each))
	}
	return min(max(n, 1), left)
}

// document is what of a hunt's report counts here.
type document struct {
	Ran      uint64    `json:"ran"`
	Failures []Failure `json:"failures"`
	Missing  uint64    `json:"missing"`
}

// slice runs some of the seeds, and adds what came of it.
func (s *search) slice(ctx context.Context, from, to uint64, h *Hunt) error {
	limited, cancel := ctx, context.CancelFunc(func() {})
	if s.patience > 0 {
		limited, cancel = context.WithTimeout(ctx, s.patience)
	}
	defer cancel()
	cmd := s.command(limited, s.arguments(from, to)...)
	var out, problems bytes.Buffer
	cmd.Stdout, cmd.Stderr = &out, &problems
	err := cmd.Run()
	var exit *exec.ExitError
	if err != nil && !errors.As(err, &exit) && cmd.ProcessState == nil {
		return err
	}
	h.CPUNS += int64(cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime())
	var doc document
	unreadable := json.Unmarshal(out.Bytes(), &doc)
	switch {
	case ctx.Err() != nil && unreadable != nil: // stopped before it could say anything
		return nil
	case limited.Err() != nil && ctx.Err() == nil:
		h.Problem = fmt.Sprintf("a run among the seeds %d-%d did not end in %v", from, to, s.patience)
		return nil
	case unreadable != nil:
		h.Problem = fmt.Sprintf("the hunt of seeds %d-%d died: %s", from, to, lastLine(problems.String(), err))
		return nil
	}
	return s.enter(&doc, h)
}

// arguments are those of a hunt through some seeds.
func (s *search) arguments(from, to uint64) []string {
	args := []string{"hunt", "--seeds", fmt.Sprintf("%d-%d", from, to), "-j", "1", "--json", "--out", s.dir}
	if s.shrink {
		args = append(args, "--shrink")
	}
	return append(args, s.patch.hunt(s.blackBox)...)
}

// Hunt is what simctl hunt is asked for to find the bug: its scenario and parameters.
func (p *Patch) Hunt() []string { return p.hunt(false) }

// hunt is Hunt. A black-box hunt randomizes the configuration whatever the patch says, as a user's would.
func (p *Patch) hunt(blackBox bool) []string {
	args := []string{p.Scenario, "--shape", cmp.Or(p.Shape, "default")}
	if blackBox {
		args = []string{p.Scenario, "--black-box"}
	}
	for _, set := range p.Settings() {
		args = append(args, "--set", set)
	}
	return args
}

// command runs the simctl, which an interrupt ends.
func (s *search) command(ctx context.Context, args ...string) *child.Cmd {
	cmd := child.Command(ctx, s.dir, s.simctl, args...)
	cmd.Cancel, cmd.OwnTemp, cmd.WaitDelay = cmd.Interrupt, true, 5*time.Second
	return cmd
}

// enter adds the report of a slice.
func (s *search) enter(doc *document, h *Hunt) error {
	h.Seeds += doc.Ran
	switch {
	case len(doc.Failures) > 0:
		f := doc.Failures[0]
		plan, err := os.ReadFile(f.Artifact)
		if err != nil {
			return fmt.Errorf("the hunt left no plan of seed %d: %w", f.Seed, err)
		}
		f.Artifact = ""
		h.Failure, h.plan = &f, plan
	case doc.Missing > 0:
		h.Problem = "a violation that the scenario expects did not occur"
	}
	return nil
}

// lastLine is what a process said when it died; of a crash of Go the first line, as the
// others are its stacks.
func lastLine(stderr string, err error) string {
	lines := strings.Split(strings.TrimSpace(stderr), "\n")
	for _, line := range lines {
		if strings.HasPrefix(line, "fatal error: ") || strings.HasPrefix(line, "panic: ") {
			return line
		}
	}
	if last := lines[len(lines)-1]; last != "" {
		return last
	}
	return fmt.Sprint(err)
}
