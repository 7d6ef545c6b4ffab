package faults_test

import (
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"sort"
	"strings"
	"sync"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/testlevel"
	"distsim/internal/guests"
	"distsim/sim"
)

// barely is a model in which every bound is the least that lets its kinds be drawn.
var barely = sync.OnceValue(func() faults.Model {
	return enough(faults.Model{
		Types: []string{"a.B"}, Builds: []string{"v2"}, SlewPPM: 1000, Least: time.Millisecond, Most: time.Second,
		CrashModels: []sim.CrashModel{sim.LoseAll},
	})
})

// enough raises the bounds that some kind needs and m lacks to the least that will do.
func enough(m faults.Model) faults.Model {
	kinds := m.Kinds
	for _, k := range faults.Kinds() {
		m.Kinds = []faults.Kind{k}
		for _, field := range needed(k) {
			bound := reflect.ValueOf(&m).Elem().FieldByName(field)
			meets := func(v int64) bool {
				bound.SetInt(v)
				err := m.CheckKinds()
				return err == nil || !strings.Contains(err.Error(), fmt.Sprintf("%s needs %s of ", k, field))
			}
			if bound.CanInt() && !meets(bound.Int()) {
				meets(int64(sort.Search(1<<30, func(v int) bool { return meets(int64(v)) })))
			}
		}
	}
	m.Kinds = kinds
	return m
}

// needsOf says in words which fields of a Model a kind needs, such as "MaxDown of 1 or more". It asks a model that has none.
func needsOf(k faults.Kind) string {
	err := faults.Model{Kinds: []faults.Kind{k}, CrashModels: []sim.CrashModel{}}.CheckKinds()
	var needs []string
	for _, match := range regexp.MustCompile(` needs (.*), which is `).FindAllStringSubmatch(fmt.Sprint(err), -1) {
		needs = append(needs, match[1])
	}
	return strings.Join(needs, ", ")
}

// needed lists the fields of a Model that a kind needs.
func needed(k faults.Kind) []string {
	var fields []string
	for _, need := range strings.Split(needsOf(k), ", ") {
		if field, _, ok := strings.Cut(need, " of "); ok {
			fields = append(fields, field)
		}
	}
	return fields
}

// without is m with a little less than it has of a bound.
func without(m faults.Model, field string) faults.Model {
	bound := reflect.ValueOf(&m).Elem().FieldByName(field)
	if bound.CanInt() {
		bound.SetInt(bound.Int() - 1)
	} else {
		bound.Set(reflect.MakeSlice(bound.Type(), 0, 0))
	}
	return m
}

// everDrawn reports whether one of many seeds, or of many answers, draws a fault.
func everDrawn(m faults.Model) bool {
	for seed := range uint64(100) {
		if len(drawn(m, 5, seed)) > 0 {
			return true
		}
	}
	for seed := range uint64(200) {
		answer := func(what string, n int64) int64 {
			x := sim.Draw(seed, sim.Identity{Name: what})
			return []int64{0, n - 1, int64(x % uint64(n))}[x>>8%3] // bounds are met at the ends
		}
		if len(m.Fit([]faults.Entry{faults.DrawBy(answer, m, 5, time.Second)})) > 0 {
			return true
		}
	}
	return false
}

// What CheckKinds asks for is what the planners ask for: with it a kind is drawn,
// without it never, and nothing else is needed.
func TestCheckKindsAsksForWhatPlannersNeed(t *testing.T) {
	testlevel.Costly(t)
	var bounds []string
	for _, k := range faults.Kinds() {
		bounds = append(bounds, needed(k)...)
	}
	slices.Sort(bounds)
	bounds = slices.Compact(bounds)
	for _, k := range faults.Kinds() {
		m := barely()
		m.Kinds = []faults.Kind{k}
		if err := m.CheckKinds(); err != nil || !everDrawn(m) {
			t.Errorf("%s with the bounds that its method needs lists: %v, ever drawn: %t", k, err, everDrawn(m))
		}
		for _, field := range bounds {
			m := without(m, field)
			err := m.CheckKinds()
			if needs := slices.Contains(needed(k), field); needs != (err != nil) || everDrawn(m) == needs {
				t.Errorf("%s without %s: %v, ever drawn: %t; its method needs lists %q", k, field, err, everDrawn(m), needsOf(k))
			}
		}
	}
}

func TestCheckKindsSaysWhatToDo(t *testing.T) {
	for want, m := range map[string]faults.Model{
		"":                                      {MaxDown: 3},
		`no fault "crsh"; did you mean crash?`:  {Kinds: []faults.Kind{"pause", "crsh"}, MaxDown: 1},
		`no fault "Crash"; did you mean crash?`: {Kinds: []faults.Kind{"Crash"}, MaxDown: 1},
		`no fault "xyz"; there are partition, pa`:                                                    {Kinds: []faults.Kind{"xyz"}},
		`no fault ""; there are partition, parti`:                                                    {Kinds: []faults.Kind{""}},
		"crash needs MaxDown of 1 or more, which is 0: it would never be generated":                  {Kinds: []faults.Kind{"crash"}},
		"loss needs LossPPM of 1 or more, which is 0":                                                {Kinds: []faults.Kind{"isolate", "loss"}},
		"clock_step needs Step of 1ms or more, which is 1µs":                                         {Kinds: []faults.Kind{"clock_step"}, Step: time.Microsecond},
		"crash needs CrashModels of one or more, or nil, which is []":                                {Kinds: []faults.Kind{"crash"}, MaxDown: 1, CrashModels: []sim.CrashModel{}},
		"ClientKinds has crash, but Kinds does not, so it would never be generated; add it to Kinds": {Kinds: []faults.Kind{"pause"}, MaxDown: 1, ClientKinds: []faults.Kind{"crash"}},
		"ClientKinds has bridge, which cannot be generated for clients":                              {Kinds: []faults.Kind{"bridge"}, ClientKinds: []faults.Kind{"bridge"}},
		"Holders is set, but ClientKinds is empty":                                                   {Kinds: []faults.Kind{"bridge"}, Holders: true},
		"ClientMoments needs a kind in ClientKinds that has a duration":                              {Kinds: []faults.Kind{"clock_step", "pause"}, MaxDown: 1, Step: time.Second, ClientKinds: []faults.Kind{"clock_step"}, ClientMoments: []faults.Moment{{Of: sim.Timeout}}},
		"clock_drift needs DriftPPM of 1 or more":                                                    {Kinds: []faults.Kind{"clock_drift"}, ClientKinds: []faults.Kind{"clock_drift"}},
		"Least is 2s and Most 1s: no fault lasts that long":                                          {Kinds: []faults.Kind{"isolate"}, Least: 2 * time.Second, Most: time.Second},
		"Most is 1µs, less than the 100µs":                                                           {Kinds: []faults.Kind{"isolate"}, Most: time.Microsecond},
		"Least is -1ns and Most 0s: durations must not be negative":                                  {Kinds: []faults.Kind{"isolate"}, Least: -1},
	} {
		if err := m.CheckKinds(); (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

// In a world that is large enough some run has a fault that strikes, in a smaller one
// none has.
func TestCheckKindsListsAllMissingBounds(t *testing.T) {
	err := faults.Model{Kinds: []faults.Kind{"crash", "isolate", "loss", "dely"}, Least: -1}.CheckKinds()
	for _, want := range []string{"4 problems", "crash needs MaxDown", "loss needs LossPPM", "did you mean delay?", "Least is -1ns"} {
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q in it", err, want)
		}
	}
}

func TestCheckWorldCountsServers(t *testing.T) {
	for _, k := range faults.Kinds() {
		m := barely()
		m.Kinds, m.SlewPPM = []faults.Kind{k}, 100_000
		for servers := range 5 {
			struck := false
			for seed := range uint64(60) {
				struck = struck || strikes(t, m, servers, seed)
			}
			if err := m.CheckWorld(servers); (err == nil) != struck {
				t.Errorf("%s in a world of %d servers: %v, ever struck: %t; its method servers says how many it needs, without one 1", k, servers, err, struck)
			}
		}
	}
	both := faults.Model{Kinds: []faults.Kind{"majorities_ring", "crash"}}
	if err := both.CheckWorld(3); err != nil {
		t.Errorf("a crash has all it needs: %v", err)
	}
	want := "the world has 0 servers, and a fault among majorities_ring, crash needs 1: no run would have one"
	if err := both.CheckWorld(0); err == nil || err.Error() != want {
		t.Errorf("got %v, want %s", err, want)
	}
}

// still saves a byte, and does nothing more.
type still struct{}

func (still) Step(env *sim.Env, _ sim.NodeID, _ sim.Message) {
	env.File("data").Append([]byte{1})
	env.File("data").Sync()
	env.SyncDir()
}

// strikes reports whether a drawn fault of a seed strikes.
func strikes(t *testing.T, m faults.Model, servers int, seed uint64) bool {
	w := sim.New(sim.Config{Seed: seed})
	defer w.Close()
	for range servers {
		build := func() sim.Node { return still{} }
		if m.Allows("kill_child") {
			build = guests.Mark(newParent)
		}
		if m.Allows("recreate") {
			build = guests.Mark(newContainer)
		}
		id := w.AddServer(build)
		w.AddBuild(id, "v2", func() sim.Node { return still{} })
		w.AddBuild(id, "guest", guestIn(w))
	}
	w.AddClient(func() sim.Node { return still{} })
	plan := faults.Draw(m, w, time.Second)
	installed, err := faults.Install(w, plan)
	if err != nil {
		t.Fatal(err)
	}
	w.RunUntil(sim.Time(5 * time.Second))
	return len(plan) > len(installed.Skips())
}
