package compose

import (
	"path"
	"reflect"
	"slices"
	"strings"
	"testing"
)

func templateOf(name string, files ...string) (t template) {
	for _, file := range files {
		t = append(t, &command{name: name + "/" + file, kind: kindOf(file)})
	}
	return t
}

func commandsIn(steps ...[]step) (all template) {
	for _, s := range slices.Concat(steps...) {
		for _, start := range s {
			all = append(all, start.command)
		}
	}
	return all
}

func TestTimelinesKeepTheRulesOfAntithesis(t *testing.T) {
	templates := []template{
		templateOf("all", strings.Fields(`first_a first_b parallel_driver_a parallel_driver_b serial_driver_a serial_driver_b
			singleton_driver_a singleton_driver_b anytime_a eventually_a finally_a finally_b`)...),
		templateOf("checks", "anytime_a", "finally_a"),
	}
	const fewSeeds = 6 // two templates, and at most three alternatives
	early, copies := map[*command]bool{}, false
	for seed := uint64(1); seed <= 200; seed++ {
		line := timelineOf(templates, seed)
		if !reflect.DeepEqual(line, timelineOf(templates, seed)) {
			t.Fatalf("seed %d has two timelines", seed)
		}
		all := commandsIn(line.first, line.drivers, line.last, line.afterCrash)
		chosen := templates[slices.IndexFunc(templates, func(x template) bool { return slices.Contains(x, all[0]) })]
		for _, c := range all {
			if !slices.Contains(chosen, c) {
				t.Fatalf("seed %d has %s beside the template %s", seed, c.name, path.Dir(all[0].name))
			}
		}
		for _, c := range commandsIn(line.first, line.drivers, line.last) {
			early[c] = early[c] || seed <= fewSeeds
		}
		drivers := commandsIn(line.drivers)
		switch singletons, others := len(drivers.of(singleton)), len(drivers.of(parallel, serial)); {
		case len(commandsIn(line.first)) != min(len(chosen.of(first)), 1), len(commandsIn(line.last)) != 1:
			t.Fatalf("seed %d has not exactly one first and one last command", seed)
		case len(drivers.of(first, eventually, finally)) > 0, len(commandsIn(line.afterCrash).of(finally)) > 0:
			t.Fatalf("seed %d has a command in the wrong stage", seed)
		case len(commandsIn(line.afterCrash)) != len(chosen.of(eventually)):
			t.Fatalf("seed %d has no eventually_ for a run with a crash", seed)
		case singletons > 1, singletons == 1 && others > 0:
			t.Fatalf("seed %d has a singleton driver and another driver", seed)
		case len(drivers.of(anytime)) == 0:
			t.Fatalf("seed %d has no anytime command", seed)
		case singletons == 0 && slices.ContainsFunc(chosen.of(parallel, serial), func(c *command) bool { return !slices.Contains(drivers, c) }):
			t.Fatalf("seed %d leaves out a driver", seed)
		}
		for _, s := range line.drivers {
			together := commandsIn([]step{s})
			if len(together.of(serial)) > 0 && len(together.of(serial, parallel)) > 1 {
				t.Fatalf("seed %d has a serial driver beside another", seed)
			}
			copies = copies || len(slices.Compact(together.of(parallel))) < len(together.of(parallel))
		}
	}
	for _, c := range slices.Concat(templates...) {
		if !early[c] {
			t.Errorf("%s does not run in the first %d seeds", c.name, fewSeeds)
		}
	}
	if !copies {
		t.Error("no seed runs two copies of a parallel driver at once")
	}
}

func TestEachFirstCommandMeetsEachLastOne(t *testing.T) {
	templates := []template{templateOf("main", "first_a", "first_b", "anytime_a", "finally_a", "finally_b")}
	pairs := map[[2]*command]bool{}
	for seed := range uint64(20) {
		line := timelineOf(templates, seed)
		pairs[[2]*command(commandsIn(line.first, line.last))] = true
	}
	if len(pairs) != 4 {
		t.Errorf("20 seeds have %d of the 4 pairs", len(pairs))
	}
}
