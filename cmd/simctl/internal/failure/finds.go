package failure

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"path/filepath"
	"sync"

	"distsim/cmd/simctl/internal/subject"
	"distsim/internal/files"
	"distsim/internal/hunt/engine"
	"distsim/internal/plan/planfile"
	"distsim/internal/run"
	"distsim/internal/shrink"
	"distsim/internal/shrink/reduce"
	"distsim/scenarios"
)

// Finds are the plans of a hunt: each is written when it is found, and once more at the end if that failed.
type Finds struct {
	Subject  *subject.Subject
	Hunt     *engine.Hunt
	Dir      string
	HTML     string // the folder for their reports; "": none
	Declared int    // how many runs with declared violations get a plan, too
	Announce bool   // the first failure of each cause gets a note at once, since the report takes long

	mu      sync.Mutex
	files   map[uint64]string // the plans that are written, by seed; guarded by mu
	digests map[uint64]string // of those, and of the plans from before the hunt was resumed; guarded by mu
	seen    int
	noted   []string // the causes that Announce has told
	trouble error    // why a plan could not be written
}

// Found takes the next find of the hunt.
func (f *Finds) Found(x engine.Failure, declared bool) {
	if declared {
		if f.seen++; f.seen > f.Declared {
			return
		}
	}
	if err := f.Save(&x); err != nil && f.trouble == nil {
		f.trouble = err
		f.Subject.Env.Notef("--out: %v; the hunt continues, and will retry when it ends", err)
	}
	if f.Announce {
		f.announce(x)
	}
}

// Finish names the plans in the report, and returns the first error: what a hunt found is
// reported all the same.
func (f *Finds) Finish(rep *engine.HuntReport) (first error) {
	for _, list := range [][]engine.Failure{rep.Failures, rep.Seen[:min(f.Declared, len(rep.Seen))]} {
		for i := range list {
			if err := f.Save(&list[i]); err != nil && first == nil {
				first = err
			}
		}
	}
	first = cmp.Or(first, f.saveCells(rep))
	for i := range rep.Coverage.Damage {
		first = cmp.Or(first, f.saveDamage(&rep.Coverage.Damage[i]))
	}
	return first
}

// saveDamage writes the plan that shows some damage, if that is at hand.
func (f *Finds) saveDamage(x *run.Damage) error {
	if x.Plan == nil {
		return nil
	}
	plan := x.Plan.Clone()
	plan.Scenario = f.Hunt.Scenario.Name
	text, err := planfile.Encode(plan)
	if err != nil {
		return err
	}
	file, err := f.storeExtra(x.Seed, "doubt", x.Cause, text)
	if err != nil {
		return err
	}
	x.File = file
	x.Replay = f.Subject.Env.Replay(x.File)
	return nil
}

// written returns the digests of the hunt's plans, by seed.
func (f *Finds) written() map[uint64]string {
	f.mu.Lock()
	defer f.mu.Unlock()
	return maps.Clone(f.digests)
}

// Save writes the plan of a run, unless it is there.
func (f *Finds) Save(x *engine.Failure) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	if x.Artifact = f.files[x.Seed]; x.Artifact != "" {
		return nil
	}
	file, err := f.write(x)
	if err != nil {
		return err
	}
	if f.files == nil {
		f.files = map[uint64]string{}
	}
	f.files[x.Seed], x.Artifact = file, file
	return nil
}

func (f *Finds) write(x *engine.Failure) (file string, err error) {
	if x.Plan.Version == 0 { // resumed, or from another machine
		if file = f.resumedFile(x.Seed); file != "" {
			return file, nil
		}
		if err := f.Hunt.Again(x); err != nil {
			return "", err
		}
	}
	plan, err := planfile.Encode(x.Plan)
	if err != nil {
		return "", err
	}
	if file, err = f.store(x.Seed, plan); err != nil {
		return "", err
	}
	if f.digests == nil {
		f.digests = map[uint64]string{}
	}
	f.digests[x.Seed] = digestOf(file, plan)
	return file, nil
}

// Process is [Process] for a find and a run of its plan. It shrinks only one that has a file, and saves the result beside that.
func (f *Finds) Process(ctx context.Context, x *engine.Failure, failed *scenarios.Run, o Options) (r *Report, err error) {
	o.Property, o.HTML, o.Explain, o.Rank = x.Property, f.HTML, f.HTML != "", true
	o.TextOnly = true
	var unwritable error
	if o.Shrink && x.Artifact != "" {
		o.Out, unwritable = files.OpenFree(f.Dir, filepath.Base(shrunkFile(x.Artifact)), files.Plan)
	}
	o.Shrink, failed.Report.Replay = o.Out != nil && unwritable == nil, Replay(f.Subject.Env, *x)
	if r, err = Process(ctx, &subject.Plan{Subject: f.Subject, Plan: x.Plan, Path: x.Artifact}, failed, o); r.File != "" {
		x.Small = &engine.Small{Artifact: r.File, Size: r.Search.Size(), CutShort: r.Search.CutShort}
	}
	if errors.Is(err, reduce.ErrHangs) || errors.Is(err, shrink.ErrHolds) {
		err = nil
	}
	return r, cmp.Or(unwritable, err)
}

// Replay is the command that repeats a run, from its plan if one was written.
func Replay(env *subject.Env, x engine.Failure) string {
	if x.Artifact != "" {
		return env.Replay(x.Artifact)
	}
	if len(x.Replay) == 0 { // it does not repeat
		return ""
	}
	if _, ok := scenarios.Find(env.Known, x.Replay[1]); !ok { // replay SCENARIO …
		return ""
	}
	return env.Command(x.Replay...)
}
