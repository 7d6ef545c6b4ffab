package lesson

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"distsim/cmd/simctl/internal/moves"
	"distsim/cmd/simctl/internal/whatif"
	"distsim/internal/describe/story"
	"distsim/internal/hunt/engine"
	"distsim/internal/run"
	"distsim/scenarios"
)

// Outcome is what an experiment came to.
type Outcome struct {
	Broken, Of int    // runs
	Headline   string // of a single run that is broken
	Still      bool   // the lesson's first run violates the same property
	Evidence
}

// String completes "With this change, …".
func (o Outcome) String() string {
	switch {
	case o.Run == nil:
		return fmt.Sprintf("%d of %d runs violate the property", o.Broken, o.Of)
	case o.Broken > 0 && o.Still:
		return "the property is still violated: " + o.Headline
	case o.Broken > 0:
		return "the property is violated: " + o.Headline
	default:
		return "the property holds"
	}
}

// mostSeeds is how many runs one experiment may have.
const mostSeeds = 10_000

// experiment is a changed run, or many.
type experiment struct {
	*whatif.Branch
	about string // the promise
	seeds int    // 0: the one run of the branch

	named       bool // about was named in the changes, so each run must have it
	fixedFaults bool // they were changed, so seeds do not generate their own
}

// changed is the first run with changes, which commas separate. Many runs leave out the changes in the settings.
func (s *Session) changed(changes string) (e experiment, err error) {
	e.Branch, e.about = s.first, s.about
	list := splitChanges(changes)
	if slices.ContainsFunc(list, func(c string) bool { return strings.HasPrefix(strings.TrimSpace(c), "over ") }) {
		e.Branch = s.seeded
	}
	for _, change := range list {
		switch word, rest, _ := strings.Cut(strings.TrimSpace(change), " "); word {
		case "over":
			e.seeds, err = readSeeds(rest)
		case "about":
			e.about, e.named = rest, true
		default:
			e.fixedFaults = editsFaults(word) || e.fixedFaults && word != "scenario"
			e.Branch, err = e.With(change)
		}
		if err != nil {
			return e, err
		}
	}
	if s.lesson.Seed > math.MaxUint64-uint64(e.seeds) {
		return e, fmt.Errorf("%d seeds starting at %d exceed the largest seed", e.seeds, s.lesson.Seed)
	}
	return e, nil
}

// splitChanges splits at commas, except at those within a move, as in "crash n1,n2 at 2s".
func splitChanges(text string) (changes []string) {
	for piece := range strings.SplitSeq(text, ",") {
		if last := len(changes) - 1; last >= 0 && moves.IsUnfinished(changes[last]) {
			changes[last] += "," + piece
		} else {
			changes = append(changes, piece)
		}
	}
	return changes
}

// editsFaults reports whether a change with this verb decides the faults of the run.
func editsFaults(verb string) bool {
	return moves.Is(verb) || slices.Contains([]string{"fault", "without", "quiet", "against"}, verb)
}

// single is changed for one run; without changes it is the first.
func (s *Session) single(changes string) (e experiment, run *scenarios.Run, err error) {
	e = experiment{Branch: s.first, about: s.about}
	if changes != "" {
		if e, err = s.changed(changes); err != nil {
			return e, nil, err
		}
	}
	if e.seeds > 0 {
		return e, nil, errors.New(`this needs a single run; remove "over"`)
	}
	run, err = e.Run()
	return e, run, err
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
		o.Still = s.violatesFirst(e.about)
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
	o := Outcome{Of: 1, Evidence: e.evidence(run.Result)}
	broken, err := e.breaks(run)
	if broken {
		o.Broken, o.Headline = 1, storyOf(run.Result, e.about).Headline
	}
	return o, err
}

func (s *Session) trySeeds(e experiment) (o Outcome, err error) {
	for ; o.Of < e.seeds; o.Of++ {
		if s.Progress != nil {
			s.Progress(o.Of, e.seeds)
		}
		plan := e.Plan()
		plan.Seed += uint64(o.Of)
		if !e.fixedFaults {
			plan.Faults = nil
		}
		run, err := e.Scenario.Run(plan, scenarios.Options{})
		if err != nil {
			return o, err
		}
		broken, err := e.breaks(run)
		if err != nil {
			return o, err
		}
		if broken {
			o.Broken++
		}
	}
	return o, nil
}

// hunt is what the scenario measures, over all seeds.
func (e experiment) hunt() ([]engine.Spread, error) {
	plan := e.Plan()
	h := engine.Hunt{Scenario: e.Scenario, From: plan.Seed, To: plan.Seed + uint64(e.seeds) - 1, Workers: 1, Keep: true}
	for _, p := range plan.Params {
		h.Params = append(h.Params, scenarios.Value{Name: p.Name, Text: p.Value})
	}
	r, err := h.Run(context.Background())
	if err != nil {
		return nil, err
	}
	return r.Measures, nil
}

// breaks reports whether a run violates the property. If another scenario does not have that of the
// lesson, any other counts.
func (e experiment) breaks(run *scenarios.Run) (bool, error) {
	all := run.Report.Properties
	if i := slices.IndexFunc(all, func(p scenarios.PropertyReport) bool { return p.Name == e.about }); i >= 0 {
		return all[i].IsViolated(), nil
	}
	if e.named {
		return false, fmt.Errorf("the run has no property %q", e.about)
	}
	return slices.ContainsFunc(all, scenarios.PropertyReport.IsViolated), nil
}

// storyOf tells how a property was broken, or else the run's first story; nil if it is undecided.
func storyOf(r *run.Result, property string) *story.Story {
	stories := r.Stories()
	if len(stories) == 0 {
		return nil
	}
	return stories[max(0, slices.IndexFunc(stories, func(s *story.Story) bool { return s.Property == property }))]
}
