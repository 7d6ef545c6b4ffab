package zoo

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"distsim/internal/child"
	"distsim/internal/describe/story"
	"distsim/internal/files"
	"distsim/internal/text/english"
)

// Visit is which bugs to hunt, and how.
type Visit struct {
	Root    string        // of the module
	Main    string        // the simctl in it, such as ./cmd/simctl
	Patches []*Patch      // in this order
	Bases   int           // hunts of each bug; the seeds of one start a million after those before
	CPU     time.Duration // that each may take
	Out     string        // a folder for the plans that found them; "": they are not kept
	Shrink  bool          // look for the smallest run that fails like each that found one

	// BlackBox hunts as simctl hunt --black-box does, and measures each bug's Median. It skips the
	// patches that are InvariantOnly.
	BlackBox bool
	Within   uint64 // with BlackBox: only check that each median is at most so many seeds; 0: measure it

	Progress func(format string, args ...any) // may be nil

	prebuilt func(*Patch) string // for tests, in place of building
}

const (
	stride    = 1_000_000 // from base to base
	leastSure = 500       // seeds of a control, in all
	patience  = 20        // by the clock, for one of processor time
)

// Report is what came of a visit, as `simctl zoo --json` prints it.
type Report struct {
	Bases       []uint64 `json:"bases"`
	CPULimitNS  int64    `json:"cpu_limit_ns"`
	BlackBox    bool     `json:"black_box,omitempty"`
	Within      uint64   `json:"within,omitempty"`
	Bugs        []Bug    `json:"bugs"`
	Interrupted bool     `json:"interrupted,omitempty"`
}

// Bug is what came of one patch.
type Bug struct {
	Facts
	OK      bool           `json:"ok"`
	Hunts   []Hunt         `json:"hunts"`
	Median  *Median        `json:"median,omitempty"`  // of black-box hunts, if most of them found it
	Stories []*story.Story `json:"stories,omitempty"` // of the first run that showed it, unless black-box
	Control *Control       `json:"control"`           // null: interrupted before it ended, or not hunted
}

// Facts is what a patch file says.
type Facts struct {
	Zoo      int      `json:"zoo"`
	Name     string   `json:"name"`
	File     string   `json:"file"`
	Shows    string   `json:"shows"`
	Source   string   `json:"source"`
	Scenario string   `json:"scenario"`
	Set      []string `json:"set"`
	Breaks   []string `json:"breaks"`

	InvariantOnly string `json:"invariant_only,omitempty"`
}

// Facts is what the file says.
func (p *Patch) Facts() Facts {
	return Facts{Zoo: p.Zoo, Name: p.Name, File: p.File, Shows: p.Shows, Source: p.Source,
		Scenario: p.Scenario, Set: p.Settings(), Breaks: p.Breaks, InvariantOnly: p.InvariantOnly}
}

// Control is the unpatched code under the seeds of a bug's hunts, and more.
type Control struct {
	Seeds   uint64   `json:"seeds"`
	CPUNS   int64    `json:"cpu_ns"`
	Clean   bool     `json:"clean"`
	Failure *Failure `json:"failure"`
	Problem string   `json:"problem,omitempty"`
}

// Exit is the exit code that a visit deserves.
func (r *Report) Exit() int {
	if r.Interrupted {
		return 130
	}
	for i := range r.Bugs {
		if !r.Bugs[i].OK {
			return 1
		}
	}
	return 0
}

// tour is a visit at work.
type tour struct {
	*Visit
	dir      string // temporary
	healthy  string // the unpatched simctl
	overlays []*overlay
	rep      *Report
	passed   map[string]uint64 // seeds without a bug, by hunt and base seed
}

// Run applies all patches, then hunts each. The error is of the patches or of the
// surroundings: what a hunt did not find, the report tells. When ctx ends, it says what
// it has.
func (v *Visit) Run(ctx context.Context) (*Report, error) {
	dir, err := child.TempDir()
	if err != nil {
		return nil, err
	}
	defer child.Remove(dir)
	if v.Progress == nil {
		quiet := *v
		quiet.Progress, v = func(string, ...any) {}, &quiet
	}
	t := &tour{Visit: v, dir: dir, passed: map[string]uint64{},
		rep: &Report{CPULimitNS: int64(v.CPU), BlackBox: v.BlackBox, Within: v.Within, Bases: make([]uint64, v.Bases), Bugs: []Bug{}}}
	for i := range t.rep.Bases {
		t.rep.Bases[i] = 1 + uint64(i)*stride
	}
	err = t.run(ctx)
	if ctx.Err() != nil {
		t.rep.Interrupted = true
		return t.rep, nil
	}
	return t.rep, err
}

func (t *tour) run(ctx context.Context) error {
	for _, p := range t.Patches {
		o, err := p.apply(t.Root, t.mkdir(p.Name))
		if err != nil {
			return err
		}
		t.overlays = append(t.overlays, o)
	}
	t.Progress("building %s without a bug", t.Main)
	var err error
	if t.healthy, err = t.build(ctx, nil, nil, t.dir); err != nil {
		return err
	}
	for i := range t.Patches {
		b, err := t.bug(ctx, i)
		if b != nil {
			t.rep.Bugs = append(t.rep.Bugs, *b)
		}
		if err != nil || ctx.Err() != nil {
			return err
		}
	}
	return nil
}

// build makes a simctl in dir, with a patch unless that is nil.
func (t *tour) build(ctx context.Context, p *Patch, over *overlay, dir string) (string, error) {
	if t.prebuilt != nil {
		return t.prebuilt(p), nil
	}
	simctl := filepath.Join(dir, "simctl"+exe)
	return simctl, build(ctx, t.Root, t.Main, over, simctl)
}

// mkdir makes a folder for one patch; a failure shows when it is used.
func (t *tour) mkdir(name string) string {
	dir := filepath.Join(t.dir, "patch-"+name)
	os.Mkdir(dir, 0o777)
	return dir
}

// bug builds one, and hunts it.
func (t *tour) bug(ctx context.Context, i int) (*Bug, error) {
	p := t.Patches[i]
	b := &Bug{Facts: p.Facts(), Hunts: []Hunt{}}
	if t.BlackBox && p.InvariantOnly != "" {
		b.OK = true
		return b, nil
	}
	dir := filepath.Dir(t.overlays[i].file)
	t.Progress("%s: building", p.Name)
	simctl, err := t.build(ctx, p, t.overlays[i], dir)
	if err != nil {
		return nil, fmt.Errorf("%s does not compile: %w", p.File, err)
	}
	defer os.Remove(filepath.Join(dir, "simctl"+exe))
	for _, base := range t.rep.Bases {
		s := &search{simctl: simctl, patch: p, base: base, most: t.worthTrying(b.Hunts), limit: t.CPU, dir: dir, shrink: t.Shrink,
			blackBox: t.BlackBox, patience: max(patience*t.CPU, time.Minute)}
		if s.most == 0 {
			break
		}
		if err := t.hunt(ctx, s, b); err != nil || ctx.Err() != nil {
			return b, err
		}
	}
	return b, t.check(ctx, p, b)
}

// hunt searches from one base seed, and keeps what it finds. The first find is told.
func (t *tour) hunt(ctx context.Context, s *search, b *Bug) error {
	t.Progress("%s: hunting from seed %d", s.patch.Name, s.base)
	h, err := s.run(ctx)
	if err != nil {
		return err
	}
	if ctx.Err() != nil && h.Failure == nil {
		h.Problem = "interrupted after " + english.Plural(h.Seeds, "seed")
	}
	err = t.keep(s.patch, &h)
	b.Hunts = append(b.Hunts, h)
	if err == nil && h.Found && b.Stories == nil && !t.BlackBox {
		b.Stories, err = s.tell(ctx, &h)
	}
	return err
}

// keep writes the plan of what was found.
func (t *tour) keep(p *Patch, h *Hunt) error {
	if t.Out == "" || h.Failure == nil {
		return nil
	}
	out, err := files.OpenFree(t.Out, fmt.Sprintf("%s-%d.yaml", p.Name, h.Failure.Seed), files.Plan)
	if err != nil {
		return err
	}
	h.Failure.Artifact = out.Path
	return out.Write(h.plan)
}

// check runs the control, and judges the bug.
func (t *tour) check(ctx context.Context, p *Patch, b *Bug) error {
	t.Progress("%s: running the same seeds without the bug", p.Name)
	c, err := t.control(ctx, p, b.Hunts)
	if err != nil || ctx.Err() != nil {
		return err
	}
	found := misses(b.Hunts) == 0
	if t.BlackBox {
		b.Median = medianOf(b.Hunts, t.Bases)
		found = b.Median != nil
	}
	b.Control, b.OK = &c, c.Clean && found
	return nil
}

// control runs every seed that a hunt has run, and at least so many in all. A black-box hunt that
// missed the bug needs no more than that. Seeds that have passed for an earlier bug do not run again.
func (t *tour) control(ctx context.Context, p *Patch, hunts []Hunt) (Control, error) {
	each := uint64((leastSure + len(hunts) - 1) / len(hunts))
	c := Control{Clean: true}
	for _, h := range hunts {
		want := each
		if h.Found || !t.BlackBox {
			want = max(each, h.Seeds)
		}
		key := fmt.Sprintf("%q %d", p.hunt(t.BlackBox), h.Base)
		known := min(t.passed[key], want)
		s := &search{simctl: t.healthy, patch: p, base: h.Base + known, most: want - known, dir: t.dir, blackBox: t.BlackBox}
		got, err := s.run(ctx)
		if err != nil || ctx.Err() != nil {
			return c, err
		}
		got.Seeds += known
		if c.add(&got, want); c.Clean {
			t.passed[key] = max(t.passed[key], want)
		}
	}
	return c, nil
}

// add adds the part from one base seed, of so many seeds.
func (c *Control) add(h *Hunt, want uint64) {
	c.Seeds += h.Seeds
	c.CPUNS += h.CPUNS
	switch {
	case !c.Clean:
	case h.Failure != nil:
		c.Clean, c.Failure = false, h.Failure
		c.Problem = fmt.Sprintf("without the bug, seed %d violates %s: %s", h.Failure.Seed, h.Failure.Property, h.Failure.Detail)
	case h.Seeds < want:
		c.Clean, c.Problem = false, "without the bug, "+h.Problem
	}
}
