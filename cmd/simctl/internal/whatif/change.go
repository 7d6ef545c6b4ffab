package whatif

import (
	"errors"
	"fmt"
	"slices"
	"sort"
	"strconv"
	"strings"
	"time"

	"distsim/cmd/simctl/internal/moves"
	"distsim/faults"
	"distsim/internal/hunt/engine"
	"distsim/scenarios"
	"distsim/sim"
)

var errNoChange = errors.New("unknown change; use without, fault, set, turn, scenario, drop (or lose), deliver, delay, reseed, " +
	"quiet, extend, against, crash, restart, pause, resume, split, heal, skew, fire or request")

// change edits the plan, which is a copy of its parent's.
func (b *Branch) change(parent *Branch, words []string) error {
	if len(words) == 0 {
		return errNoChange
	}
	if moves.Is(strings.Join(words, " ")) {
		return b.play(parent, strings.Join(words, " "))
	}
	switch verb, rest := words[0], words[1:]; verb {
	case "without":
		return b.without(parent, rest)
	case "fault":
		return b.retime(parent, rest)
	case "set":
		return b.set(strings.Join(rest, " "))
	case "turn":
		return b.turn(strings.Join(rest, " "))
	case "scenario":
		return b.switchTo(strings.Join(rest, " "))
	case "drop", "lose", "deliver", "delay":
		return b.message(parent, verb, rest)
	case "quiet":
		return b.quiet(rest)
	case "extend":
		return b.extend(parent, rest)
	case "against":
		return b.against(parent, rest)
	case "reseed":
		return b.reseed(parent, rest)
	}
	return errNoChange
}

// switchTo keeps only the seed: another scenario has its own parameters and faults.
func (b *Branch) switchTo(name string) error {
	s, ok := scenarios.Find(b.all, name)
	if !ok {
		return fmt.Errorf("there is no scenario %q%s", name, engine.Suggest(name, engine.Names(b.all)))
	}
	b.Scenario, b.edited = s, false
	b.plan = faults.Plan{Version: faults.Version, Scenario: name, Seed: b.plan.Seed}
	return nil
}

// set changes a parameter. The faults stay, and look for their targets again.
func (b *Branch) set(setting string) error {
	name, value, ok := strings.Cut(setting, "=")
	if !ok {
		return errors.New("want NAME=VALUE")
	}
	b.plan.Params = slices.DeleteFunc(b.plan.Params, func(p faults.Param) bool { return p.Name == name })
	b.plan.Params = append(b.plan.Params, faults.Param{Name: name, Value: value})
	for i := range b.plan.Faults {
		b.plan.Faults[i].Fault = faults.Forget(b.plan.Faults[i].Fault)
	}
	return nil
}

// turn changes a parameter and lets the scenario make faults that fit it, unless they were edited.
func (b *Branch) turn(setting string) error {
	if !b.edited {
		b.plan.Faults = nil
	}
	return b.set(setting)
}

func (b *Branch) without(parent *Branch, words []string) error {
	if slices.Equal(words, []string{"faults"}) {
		b.plan.Faults, b.edited = []faults.Entry{}, true
		return nil
	}
	if len(words) != 2 || words[0] != "fault" {
		return errors.New("want without fault 1, or without faults")
	}
	i, err := b.editFault(parent, words[1])
	if err == nil {
		b.plan.Faults = slices.Delete(b.plan.Faults, i, i+1)
	}
	return err
}

// retime changes when a fault begins (at) or how long it lasts (for).
func (b *Branch) retime(parent *Branch, words []string) error {
	if len(words) != 3 || words[1] != "at" && words[1] != "for" {
		return errors.New("want fault 1 for 100ms, or fault 1 at 2s")
	}
	d, err := duration(words[2])
	switch lasts := words[1] == "for"; {
	case lasts && words[2] == "ever": // which a plan writes as 0
	case err != nil:
		return err
	case lasts && d == 0:
		return errors.New(`a fault cannot last 0s; remove it, or write "ever"`)
	}
	i, err := b.editFault(parent, words[0])
	if err != nil {
		return err
	}
	entry := &b.plan.Faults[i]
	if words[1] == "at" {
		entry.At, entry.After = sim.Time(d), sim.Identity{}
	} else {
		entry.For = d
	}
	return entry.Check()
}

// editFault lists the faults in the plan, and finds the index of one that is counted from 1.
func (b *Branch) editFault(parent *Branch, number string) (int, error) {
	if b.plan.Faults == nil {
		run, err := parent.Run()
		if err != nil {
			return 0, err
		}
		b.plan.Faults = run.Plan.Clone().Faults
	}
	n, err := strconv.Atoi(number)
	if err != nil || n < 1 || n > len(b.plan.Faults) {
		return 0, fmt.Errorf("there is no fault %q; the run has %d", number, len(b.plan.Faults))
	}
	b.edited = true
	return n - 1, nil
}

// reseed draws everything after an instant anew. A plan has one such point, so it replaces an earlier one.
func (b *Branch) reseed(parent *Branch, words []string) error {
	if len(words) != 4 || words[0] != "at" || words[2] != "salt" {
		return errors.New("want reseed at 700ms salt 1")
	}
	at, err := duration(words[1])
	if err != nil {
		return err
	}
	salt, err := strconv.ParseUint(words[3], 10, 64)
	if err != nil {
		return fmt.Errorf("the salt %q is not a whole number", words[3])
	}
	past := *parent
	if past.plan.Reseed != nil {
		past.plan.Reseed, past.run = nil, nil
	}
	run, err := past.Run()
	if err != nil {
		return err
	}
	records := run.Result.Trace.Records()
	n := sort.Search(len(records), func(i int) bool { return records[i].At > sim.Time(at) })
	if n == len(records) {
		return fmt.Errorf("the run ends at %v; choose an earlier time", run.Result.End)
	}
	b.plan.Reseed = &faults.Reseed{After: sim.Identity{Subject: sim.OfRecord, K: uint64(max(n, 1))}, Salt: salt}
	return nil
}

func duration(text string) (time.Duration, error) {
	d, err := time.ParseDuration(text)
	if err != nil || d < 0 || d > faults.MaxDuration {
		return 0, fmt.Errorf("%q is not a duration; want a number with a unit, such as 150ms or 2s", text)
	}
	return d, nil
}
