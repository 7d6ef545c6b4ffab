package events

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/hunt/engine"
	"distsim/internal/text/english"
	"distsim/nodes/events"
	"distsim/nodes/events/projection"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// Read models of the event store. A process counts the events of each stream, and crashes. Halfway
// through it builds a second model from the first event, which then replaces the running one.

// exactlyOnce is the promise that a read model counts each event once.
const exactlyOnce = "exactly-once"

const (
	rebuildAt     = 3 * time.Second
	projectsUntil = 8 * time.Second // chaos is over by then
)

// esProjection stores the totals and the checkpoint as one record.
func esProjection() *engine.Scenario {
	s := readModel("es-projection", "redelivered events count once", func(engine.Values) func() projection.Model {
		return projection.New(byStream)
	})
	s.Twin = "es-projection-naive"
	s.Params = kit.Drawing(s.Params, eventDraws())
	s.Declare = func(v engine.Values) engine.Declaration { return declareReadModel(v, engine.Holds) }
	return kit.Marked(s, "read model replaced", "subscription waits")
}

// esProjectionNaive stores one of the two only now and then.
func esProjectionNaive() *engine.Scenario {
	s := readModel("es-projection-naive", "a crash before the checkpoint: double counts", func(v engine.Values) func() projection.Model {
		late := projection.Checkpoint
		if v.Choice("late") == projection.Effect.String() {
			late = projection.Effect
		}
		return projection.NewApart(byStream, late, 500*time.Millisecond)
	})
	s.Twin = "es-projection"
	s.Params = append(s.Params, engine.Param{Name: "late", Kind: engine.Choice, Default: projection.Checkpoint.String(),
		Words: []string{projection.Checkpoint.String(), projection.Effect.String()},
		Help:  "which is persisted only every 500ms: the checkpoint (events count twice) or the effect (events are lost)"})
	s.Declare = func(v engine.Values) engine.Declaration { return declareReadModel(v, engine.SometimesFails) }
	return kit.Marked(s, "read model replaced", "subscription waits")
}

// byStream counts the events of each stream.
func byStream(e ops.Event) (key string, amount int64) { return e.Stream, 1 }

func readModel(name, shows string, model func(engine.Values) func() projection.Model) *engine.Scenario {
	return &engine.Scenario{
		Name:     name,
		Shows:    shows,
		Problems: []string{"data-inconsistency"},
		Params:   append(eventParams(), crashesParam()),
		Config:   func(engine.Values) sim.Config { return sim.Config{Net: kit.LAN(), Disk: kit.Disks()} },
		Script:   crashProcess(faults.Moment{Of: sim.Syncing}),
		Build: func(b *engine.Build) {
			addEventServers(b)
			addEventClients(b, events.Checked)
			models := map[string]projection.Model{}
			b.World.AddClient(projection.Process{Model: model(b.Values), Until: projectsUntil, Rebuild: rebuildAt,
				Opened: func(name string, m projection.Model) { models[name] = m }}.Node)
			processEnds(b)
			b.JudgeBy(func() ([]checker.Result, error) {
				store, err := judgeStore(b.World)
				return []checker.Result{judgeReadModels(b.World.History(), models), store}, err
			})
		},
		Operations: ops.Events(),
		Tolerates:  []string{kit.AllDown, kit.ClockRates},
	}
}

func declareReadModel(v engine.Values, once engine.Promise) engine.Declaration {
	d := declareEvents(v)
	d.Model.ClientKinds, d.Model.Clients = []faults.Kind{"crash"}, v.Int("clients")+1
	d.Properties = []engine.Declared{{Property: exactlyOnce, Promise: once}, {Property: kit.Linearizable, Promise: engine.Holds}}
	return d
}

// scripted isolates a leader of the store, and adds the faults that a scenario is about. Three of ten
// runs are left to the planner.
func scripted(about func(engine.Values, uint64) []faults.Entry) func(engine.Values, uint64) []faults.Entry {
	return func(v engine.Values, seed uint64) []faults.Entry {
		if seed%10 < 3 {
			return nil
		}
		isolated := faults.Entry{Fault: faults.Isolate{Target: faults.Aim(faults.Leader)},
			At: sim.Time(kit.DrawnTime(seed, "isolate at", 1, time.Second, 4*time.Second)), For: 800 * time.Millisecond}
		return append([]faults.Entry{isolated}, about(v, seed)...)
	}
}

// crashProcess crashes the process that works beside the clients, every other time at a moment if there
// is one.
func crashProcess(moment faults.Moment) func(engine.Values, uint64) []faults.Entry {
	return scripted(func(v engine.Values, seed uint64) (plan []faults.Entry) {
		n := v.Int("crashes")
		each := 5 * time.Second / time.Duration(n)
		for k := range n {
			at := 500*time.Millisecond + time.Duration(k)*each + kit.DrawnTime(seed, "crash at", k+1, 0, each/2)
			e := faults.Entry{Fault: faults.Crash{Target: faults.On(besides(v))}, At: sim.Time(at), For: each / 4}
			if k%2 == 1 {
				e.Moment = moment
			}
			plan = append(plan, e)
		}
		return plan
	})
}

// besides is the process that works beside the clients.
func besides(v engine.Values) sim.NodeID { return sim.Client(v.Int("clients") + 1) }

// crashesParam is how often that process crashes.
func crashesParam() engine.Param {
	return engine.Param{Name: "crashes", Default: "4", Min: 1, Max: 20, Help: "number of crashes of the background process"}
}

// judgeReadModels compares each read model with the distinct events that clients have read, up to
// its checkpoint.
func judgeReadModels(h []history.Op, models map[string]projection.Model) checker.Result {
	result := checker.Result{Property: exactlyOnce, Verdict: checker.Holds}
	all := distinctEvents(h)
	for _, name := range slices.Sorted(maps.Keys(models)) {
		next, got := models[name].Next(), models[name].Totals()
		want := perStream(all, next)
		result.Checked += int(next - 1)
		for _, stream := range slices.Sorted(maps.Keys(want)) {
			if got[stream] == want[stream] {
				continue
			}
			result.Verdict, result.Anomaly = checker.Violated, "event lost"
			if got[stream] > want[stream] {
				result.Anomaly, result.Ops = "event counted twice", redelivery(h, stream)
			}
			result.Detail = fmt.Sprintf("%s: for %s the read model %s counts %s, but there are %d up to position %d",
				result.Anomaly, stream, name, english.Plural(uint64(got[stream]), "event"), want[stream], next-1)
			return result
		}
	}
	return result
}

// perStream counts the events before a position.
func perStream(all map[int64]ops.Event, next int64) map[string]int64 {
	count := map[string]int64{}
	for at := int64(1); at < next; at++ {
		count[all[at].Stream]++
	}
	return count
}

// distinctEvents are all events that were read, by position.
func distinctEvents(h []history.Op) map[int64]ops.Event {
	all := map[int64]ops.Event{}
	for i := range h {
		for _, e := range answerOf(&h[i]).Events {
			all[e.Position] = e
		}
	}
	return all
}

// redelivery is the first pair of reads for the running model that returned the same event of a
// stream, the later one first. Those for a model that is being rebuilt do not wait for events.
func redelivery(h []history.Op, stream string) []history.Op {
	first := map[int64]int{}
	for i := range h {
		if h[i].Input.(ops.EventOp).Wait == 0 {
			continue
		}
		for _, e := range answerOf(&h[i]).Events {
			if before, again := first[e.Position]; again && e.Stream == stream {
				return []history.Op{h[i], h[before]}
			}
			first[e.Position] = i
		}
	}
	return nil
}
