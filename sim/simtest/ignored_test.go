package simtest

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"distsim/checker/spec"
	"distsim/faults"
	"distsim/internal/doubt"
	"distsim/scenarios"
	"distsim/sim"
)

// withAnySystem are the fields that take effect beside Config.System.
var withAnySystem = strings.Fields("Seeds StopEarly Parallel KeepGoing Accept AllowNoSuccess Date FileSystem Demand FreezeCheck System Params Repeat Hang Records MaxOutage Regions")

// setAny gives a field some value that is not zero.
func setAny(v reflect.Value) {
	switch kind := v.Kind(); {
	case v.Type() == reflect.TypeFor[sim.Dist]():
		v.Set(reflect.ValueOf(sim.Fixed(time.Millisecond)))
	case kind == reflect.Bool:
		v.SetBool(true)
	case v.CanInt():
		v.SetInt(1)
	case v.CanUint():
		v.SetUint(1)
	case kind == reflect.Func:
		v.Set(reflect.MakeFunc(v.Type(), nil))
	case kind == reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
	case kind == reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
	case kind == reflect.Struct:
		for _, field := range v.Fields() {
			if field.CanSet() {
				setAny(field)
			}
		}
	}
}

// A new field fails this test until it takes effect beside a System, is refused, or is named by Config.ignored.
func TestEachFieldTakesEffectOrIsNamed(t *testing.T) {
	for field := range reflect.TypeFor[Config]().Fields() {
		if !field.IsExported() || field.Name == "Kit" || slices.Contains(withAnySystem, field.Name) {
			continue
		}
		cfg := Config{System: scenarios.Protocol{Name: "raft"}}
		setAny(reflect.ValueOf(&cfg).Elem().FieldByIndex(field.Index))
		if said := fmt.Sprint(cfg.check(), cfg.ignored()); !strings.Contains(said, "Config."+field.Name+" ") {
			t.Errorf("Config.%s is ignored in silence beside a System; got %s", field.Name, said)
		}
	}
	if err := (Config{System: scenarios.Protocol{Name: "raft"}, Seeds: -1}).check(); err == nil {
		t.Error("a negative number of seeds is accepted beside a System")
	}
}

func TestFieldsThatCannotTakeEffect(t *testing.T) {
	drifting, isolated := Standard(), Standard().WithClientCrashes()
	drifting.Faults.DriftPPM = 1000
	isolated.Faults.ClientKinds = append(isolated.Faults.ClientKinds, "slow")
	for field, cfg := range map[string]Config{
		"Faults.DriftPPM":    drifting,
		"Faults.ClientKinds": isolated,
		"Faults":             {Faults: faults.Model{MaxDown: 1}},
		"StopEarly":          {StopEarly: true, Seeds: 5},
		"Budget":             {Budget: 10},
	} {
		if got := cfg.ignored(); len(got) != 1 || !strings.HasPrefix(got[0].Text, "Config."+field+" ") {
			t.Errorf("%s: got %q, want one line about that field", field, got)
		}
	}
	fewer := Standard()
	fewer.Seeds = 10
	for i, cfg := range []Config{{}, storm, bolt(), fewer, Standard().WithClockSkew(1000, time.Second).WithClientCrashes().Without("loss")} {
		if got := cfg.ignored(); got != nil {
			t.Errorf("correct Config %d: got %q", i, got)
		}
	}
}

func shortRaft(params scenarios.Choices) scenarios.Protocol {
	params["ops"], params["nodes"] = []any{8}, []any{3}
	return scenarios.Protocol{Name: "raft", Params: params, Faults: []faults.Kind{"partition"}}
}

func init() {
	properties["phases beside a system"] = func(t *testing.T) {
		Run(t, Config{System: shortRaft(scenarios.Choices{}), Seeds: 2, Chaos: time.Second, Quiet: time.Second}, nil)
	}
	properties["excluded value"] = func(t *testing.T) {
		Run(t, Config{System: shortRaft(scenarios.Choices{"reads": {"index", "lease"}}), Seeds: 2}, nil)
	}
	idle := calm()
	idle.Seeds, idle.Parallel = 200, true
	properties["idle settings"] = func(t *testing.T) {
		Check(t, idle, func(w *sim.World) { serve(durable)(t, w) })
	}
	used := calm()
	used.Seeds, used.Parallel, used.Buggify = 2, true, 1000
	systems["unasked Buggify"] = system{cfg: used, build: serve(durable)}
	systems["used settings"] = system{cfg: used, build: func(t *testing.T, w *sim.World) {
		serve(durable)(t, w)
		w.AddClient(sim.Go(func(p *sim.Proc) { p.Buggify("rare") }))
	}}
	parallel := bolt()
	parallel.Parallel = true
	properties["failing with Parallel"] = func(t *testing.T) {
		parallel.Script = nil
		Check(t, parallel, func(w *sim.World) { serve(forgetful)(t, w) })
	}
	properties["skipped actions"] = skippedActions
}

func TestSummaryNamesSettingsWithoutEffect(t *testing.T) {
	m := newModule(t)
	m.fails(t, "phases beside a system", "", "Remove Config.Chaos.", "Config.Quiet has no effect", "ERROR (see above) after seed 1")
	out := m.fails(t, "excluded value", "", "no run had reads=lease of Protocol.Params (", "checkquorum", "INCONCLUSIVE")
	if strings.Contains(out, "reads=index") {
		t.Errorf("a value that has run is named:\n%s", out)
	}
	m.passes(t, "idle settings", "RAPID_CHECKS=5", "Config.Parallel has no effect", "Config.Seeds has no effect")
	m.fails(t, "unasked Buggify", "", "no node has called env.Buggify", "INCONCLUSIVE")
	if out := m.passes(t, "used settings", ""); strings.Contains(out, "has no effect") {
		t.Errorf("a setting that takes effect is named:\n%s", out)
	}
}

func TestABugThatReplacesAListedValueIsNamed(t *testing.T) {
	p := scenarios.Protocol{Name: "raft-lease", Params: scenarios.Choices{"ppm": {0}}, Bug: "drift"}
	got := p.Unused(map[faults.Param]bool{{Name: "ppm", Value: "0"}: true})
	contains(t, fmt.Sprint(got), "no run had ppm=0 of Protocol.Params, since Protocol.Bug sets ppm=")
}

func TestAParameterThatTheConfigOverridesIsAnError(t *testing.T) {
	for chaos, want := range map[time.Duration]bool{0: false, time.Second: true} {
		plan := withParam(seedPlan(1), "fault_phase", "5s")
		o, err := Replay(Config{Adapt: true, Chaos: chaos}, plan, func(w *sim.World) { serve(durable)(t, w) })
		if err != nil {
			t.Fatal(err)
		}
		got := o.Result.Coverage.Doubts
		if strings.Contains(fmt.Sprint(got), "fault_phase=5s does not replace Config.Chaos") != want || got.Has(doubt.UnusedSetting) != want {
			t.Errorf("with the Chaos %v: got %v", chaos, got)
		}
	}
}

func TestCheckHasTheWholeBudgetWithParallel(t *testing.T) {
	m := newModule(t)
	m.flags = []string{"-rapid.seed=1"}
	m.fails(t, "failing with Parallel", "SIM_SHRINK=16us", "its budget of 16 records ran out")
}

func skippedActions(t *testing.T) {
	m := StateMachine[ask]{Clients: 1, Build: func(w *sim.World) { w.AddServer(durable) }, Perform: func(p *sim.Proc, op ask) { request(p, op) }}
	CheckStateMachine(t, storm, m, func(t *rapid.T, c *Cluster[ask]) {
		t.Repeat(map[string]func(*rapid.T){
			"read":     func(*rapid.T) { c.Start(sim.Client(1), ask{Access: spec.Read}) },
			"nothing":  func(*rapid.T) {},
			"at once":  func(t *rapid.T) { t.Skip() },
			"silently": func(t *rapid.T) { t.SkipNow() },
			"after a draw": func(t *rapid.T) {
				rapid.Bool().Draw(t, "action")
				t.Skip()
			},
			"sometimes": func(t *rapid.T) {
				if rapid.Bool().Draw(t, "skips") {
					t.Skip()
				}
			},
		})
	})
}

func TestSummaryNamesActionsThatWereAlwaysSkipped(t *testing.T) {
	m := newModule(t)
	m.flags = []string{"-rapid.seed=1"}
	for _, env := range []string{"RAPID_CHECKS=20", "SIM_SEEDS=20"} {
		out := m.fails(t, "skipped actions", env, `the action "at once" was always skipped`, `"silently"`, `"after a draw"`, "INCONCLUSIVE")
		if got := strings.Count(out, "always skipped"); got != 3 {
			t.Errorf("%s: %d actions are named, want 3:\n%s", env, got, out)
		}
	}
}
