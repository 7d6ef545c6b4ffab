package faults_test

import (
	"reflect"
	"slices"
	"testing"
	"time"

	"distsim/faults"
	"distsim/sim"
	"distsim/sim/simtest"
)

// crashModelsOf lists the models of the crashes that the first seeds generate, with either planner.
func crashModelsOf(t *testing.T, m faults.Model, world func(seed uint64) *sim.World) (models []sim.CrashModel) {
	for seed := range uint64(40) {
		w := world(seed)
		in, err := faults.Generate(m, w, time.Second)
		if err != nil {
			t.Fatal(err)
		}
		w.RunUntil(sim.Time(time.Second))
		for _, e := range in.Resolved() {
			if crash, ok := e.Fault.(faults.Crash); ok {
				models = append(models, crash.Model)
			}
		}
	}
	return models
}

func TestOnlyWorldsWithGuestsGetKeepSectors(t *testing.T) {
	m := simtest.Standard().Faults
	m.Kinds = []faults.Kind{"crash"}
	if got := crashModelsOf(t, m, func(seed uint64) *sim.World { return mixedWorld(t, seed) }); !slices.Contains(got, sim.KeepSectors) {
		t.Errorf("with guests the crashes are %v, want keep-sectors among them", got)
	}
	handlers := func(seed uint64) *sim.World {
		w, _ := diaries(t, sim.Config{Seed: seed})
		return w
	}
	got := crashModelsOf(t, m, handlers)
	m.CrashModels = []sim.CrashModel{sim.LoseAll, sim.KeepPrefix, sim.TornTail, sim.KeepSubset, sim.KeepAll}
	if want := crashModelsOf(t, m, handlers); len(want) == 0 || !reflect.DeepEqual(got, want) {
		t.Errorf("without guests the crashes are %v, want %v", got, want)
	}
}
