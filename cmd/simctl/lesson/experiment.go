package lesson

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"distsim/checker/story"
	"distsim/cmd/simctl/whatif"
	"distsim/scenarios"
)

// Outcome is what an experiment came to.
type Outcome struct {
	Broken, Of int          // runs
	Headline   string       // of a single run that is broken
	Run        *whatif.Path // nil if there were many
}

// String completes "the run was repeated with this change, and …".
func (o Outcome) String() string {
	switch {
	case o.Run == nil:
		return fmt.Sprintf("%d of %d runs break the promise", o.Broken, o.Of)
	case o.Broken > 0:
		return "the promise is broken all the same: " + o.Headline
	default:
		return "the promise is kept"
	}
}

// mostSeeds is how many runs one experiment may have.
const mostSeeds = 10_000

// experiment is a changed run, or many.
type experiment struct {
	*whatif.Branch
	about string // the promise
	seeds int    // each draws its own faults; 0: the one run of the branch
}

// changed is the first run with changes, which commas separate.
func (s *Session) changed(changes string) (e experiment, err error) {
	e.Branch, e.about = s.first, s.about
	for change := range strings.SplitSeq(changes, ",") {
		switch word, rest, _ := strings.Cut(strings.TrimSpace(change), " "); word {
		case "over":
			e.seeds, err = readSeeds(rest)
		case "about":
			e.about = rest
		default:
			e.Branch, err = e.With(change)
		}
		if err != nil {
			return e, err
		}
	}
	if s.lesson.Seed > math.MaxUint64-uint64(e.seeds) {
		return e, fmt.Errorf("there are not %d seeds from %d on", e.seeds, s.lesson.Seed)
	}
	return e, nil
}

// single is changed for one run; without changes it is the first.
func (s *Session) single(changes string) (*whatif.Branch, *scenarios.Run, error) {
	b := s.first
	if changes != "" {
		e, err := s.changed(changes)
		if err != nil {
			return nil, nil, err
		}
		if e.seeds > 0 {
			return nil, nil, errors.New(`this is about one run; leave out "over"`)
		}
		b = e.Branch
	}
	run, err := b.Run()
	return b, run, err
}

// readSeeds reads 20 seeds.
func readSeeds(text string) (int, error) {
	n, err := strconv.Atoi(strings.TrimSuffix(strings.TrimSuffix(text, "s"), " seed"))
	if err != nil || n < 1 || n > mostSeeds {
		return 0, fmt.Errorf("%q: want 1 to %d seeds", text, mostSeeds)
	}
	return n, nil
}

// try repeats the first run with changes, and says whether the promise is kept then.
func (s *Session) try(changes string) (o Outcome, err error) {
	if o, ok := s.tried[changes]; ok {
		return o, nil
	}
	e, err := s.changed(changes)
	switch {
	case err != nil:
	case e.seeds == 0:
		o, err = e.tryOnce()
	default:
		o, err = s.trySeeds(e)
	}
	if err == nil {
		s.tried[changes] = o
	}
	return o, err
}

func (e experiment) tryOnce() (Outcome, error) {
	run, err := e.Run()
	if err != nil {
		return Outcome{}, err
	}
	o := Outcome{Of: 1, Run: new(e.Path)}
	if breaks(run, e.about) {
		o.Broken, o.Headline = 1, storyOf(run, e.about).Headline
	}
	return o, nil
}

func (s *Session) trySeeds(e experiment) (o Outcome, err error) {
	for ; o.Of < e.seeds; o.Of++ {
		if s.Progress != nil {
			s.Progress(o.Of, e.seeds)
		}
		plan := e.Plan()
		plan.Seed, plan.Faults = plan.Seed+uint64(o.Of), nil
		run, err := e.Scenario.Run(plan, scenarios.Options{})
		if err != nil {
			return o, err
		}
		if breaks(run, e.about) {
			o.Broken++
		}
	}
	return o, nil
}

// hunt is what the scenario measures, over all seeds.
func (e experiment) hunt() ([]scenarios.Spread, error) {
	plan := e.Plan()
	h := scenarios.Hunt{Scenario: e.Scenario, From: plan.Seed, To: plan.Seed + uint64(e.seeds) - 1, Workers: 1, Keep: true}
	for _, p := range plan.Params {
		h.Params = append(h.Params, scenarios.Value{Name: p.Name, Text: p.Value})
	}
	r, err := h.Run(context.Background())
	if err != nil {
		return nil, err
	}
	return r.Measures, nil
}

// breaks reports whether a run violates a property. Where the scenario does not have it, any other counts.
func breaks(run *scenarios.Run, property string) bool {
	all := run.Report.Properties
	if i := slices.IndexFunc(all, func(p scenarios.PropertyReport) bool { return p.Name == property }); i >= 0 {
		return all[i].IsViolated()
	}
	return slices.ContainsFunc(all, scenarios.PropertyReport.IsViolated)
}

// storyOf tells how a property was broken, or else the run's first story; nil if it is undecided.
func storyOf(run *scenarios.Run, property string) *story.Story {
	stories := run.Result.Stories()
	if len(stories) == 0 {
		return nil
	}
	return stories[max(0, slices.IndexFunc(stories, func(s *story.Story) bool { return s.Property == property }))]
}
