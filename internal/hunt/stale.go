package hunt

import (
	"fmt"
	"slices"
	"strings"

	"distsim/faults"
	"distsim/internal/report/cause"
	"distsim/internal/run"
	"distsim/internal/text/escape"
	"distsim/sim"
)

// RecordAgain is the remedy for a saved plan that no longer fits the code.
const RecordAgain = "to record the plan again, delete it, and run the test with the bug put back until it saves a new one"

// The limits of the runs that look for a name. They do not depend on the machine.
const (
	mostLookups = 1000
	lookupWork  = 2_000_000
)

// Stale returns an error if a saved plan has passed only because it no longer fits the code.
//
// A name that its own run lacks proves nothing, since a fix may spare that run a message. The code has lost the name only
// if the program has no such Go type, and no other run uses it either.
func Stale(saved faults.Plan, passed *run.Result, try func(faults.Plan, run.Options) (*run.Result, error)) error {
	missing := unused(namesIn(saved, passed), passed)
	if unpinned, ok := cause.Unpinned(saved); ok {
		r, err := try(unpinned, run.Options{})
		if err != nil {
			return fmt.Errorf("its unpinned plan cannot run, so it no longer guards its bug: %v; %s", err, RecordAgain)
		}
		missing = unused(missing, r)
	}
	if len(missing) == 0 {
		return nil
	}
	var types []string
	for _, n := range missing {
		types = append(types, withoutPart(n.text))
	}
	asked, _ := try(saved, run.Options{Names: types})
	if asked == nil {
		return nil
	}
	missing = slices.DeleteFunc(missing, func(n name) bool { return n.isHarmless(saved, asked) })
	runs := 1
	for i, work := uint64(0), uint64(0); len(missing) > 0 && i < mostLookups && work < lookupWork; i++ {
		if r, _ := try(lookup(saved, i), run.Options{}); r != nil {
			missing, runs, work = unused(missing, r), runs+1, work+r.Work()
			if slices.ContainsFunc(r.Findings, func(f run.Finding) bool { return f.Property == run.HangProperty }) {
				return nil // each further one would keep a processor busy, and the seeds report it
			}
		}
	}
	if len(missing) == 0 {
		return nil
	}
	return fmt.Errorf("the plan is stale, and no longer guards its bug: it names %s, which none of %d runs of this code has; restore what was renamed or, %s",
		listed(missing), runs, RecordAgain)
}

// lookup is in turn a seed of the test, and the saved plan with another seed.
func lookup(saved faults.Plan, i uint64) faults.Plan {
	if i%2 == 0 {
		return faults.Plan{Version: saved.Version, Scenario: saved.Scenario, Seed: 1 + i/2}
	}
	plan, _ := cause.Unpinned(saved)
	plan.Seed += 1 + i/2
	return plan
}

// A name is what a plan calls a message, a timer or a draw.
type name struct {
	noun, text string
	anyPart    bool // it matches in every part of a node
	recorded   bool // only Expect.Draws has it
}

// namesIn lists each once. The messages and timers of guests are the simulator's, and so do not count.
func namesIn(saved faults.Plan, passed *run.Result) (all []name) {
	add := func(n name) {
		if n.text != "" && !slices.ContainsFunc(all, func(old name) bool { return old.text == n.text }) {
			all = append(all, n)
		}
	}
	event := func(id sim.Identity) {
		if noun := map[sim.Subject]string{sim.OfMessage: "message", sim.OfTimer: "timer", sim.OfNode: "draw"}[id.Subject]; noun != "" {
			add(name{noun: noun, text: id.Name})
		}
	}
	plans := []faults.Plan{saved}
	if unpinned, ok := cause.Unpinned(saved); ok {
		plans = append(plans, unpinned)
	}
	if !passed.Evidence().Messages {
		plans = nil
	}
	for _, p := range plans {
		for _, o := range p.Overrides {
			event(o.ID)
		}
		if p.Reseed != nil {
			event(p.Reseed.After)
		}
		for _, e := range p.Faults {
			event(e.After)
			add(name{noun: "type", text: e.Moment.Name, anyPart: true})
			switch f := e.Fault.(type) {
			case faults.Filter:
				add(name{noun: "message", text: f.Type, anyPart: true})
			case faults.Straggler:
				add(name{noun: "message", text: f.Type, anyPart: true})
			case faults.FireTimer:
				add(name{noun: "timer", text: f.Type, anyPart: true})
			}
		}
	}
	if saved.Expect != nil {
		for _, kind := range saved.Expect.Draws {
			add(name{noun: "draw", text: kind, recorded: true})
		}
	}
	return all
}

// unused removes the names that a run has, if there is one.
func unused(names []name, r *run.Result) []name {
	return slices.DeleteFunc(names, func(n name) bool {
		return r != nil && slices.ContainsFunc(r.Trace.Names, func(used sim.Name) bool {
			return used.Name == n.text || n.anyPart && strings.HasSuffix(used.Name, "/"+n.text)
		})
	})
}

// isHarmless reports whether the plan can do without a name that its run lacks. That run was asked for the names.
func (n name) isHarmless(saved faults.Plan, r *run.Result) bool {
	if n.recorded { // to remove a draw changes no other, so only one that has a successor counts
		return !slices.ContainsFunc(r.Draws, func(kind string) bool { return !slices.Contains(saved.Expect.Draws, kind) })
	}
	typ := withoutPart(n.text)
	moved := slices.ContainsFunc(r.Trace.Names, func(used sim.Name) bool { return withoutPart(used.Name) == typ })
	return !moved && slices.Contains(r.Linked, typ)
}

// withoutPart turns g1/raft.Append into raft.Append. The arguments of a generic type keep their import paths.
func withoutPart(name string) string {
	plain, _, _ := strings.Cut(name, "[")
	return name[strings.LastIndex(plain, "/")+1:]
}

func listed(names []name) string {
	const most = 3
	var texts []string
	for _, n := range names[:min(len(names), most)] {
		texts = append(texts, fmt.Sprintf("the %s \"%s\"", n.noun, escape.Line(n.text)))
	}
	if len(names) > most {
		return fmt.Sprintf("%s and %d more", strings.Join(texts, ", "), len(names)-most)
	}
	return strings.Join(texts, " and ")
}
