package events

import (
	"slices"
	"strings"
	"time"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/hunt/engine"
	"distsim/nodes/events/saga"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// Orders that are charged and take items from stock, on the event store. The process that manages them
// crashes.

// allOrNothing is the promise that an order has all of its steps, or none in the end.
const allOrNothing = "all-or-nothing"

// esSaga resumes all orders after a crash.
func esSaga() *engine.Scenario {
	s := orders("es-saga", "a saga completes or compensates after a crash", false)
	s.Twin = "es-saga-naive"
	s.Declare = func(v engine.Values) engine.Declaration { return declareSaga(v, engine.Holds) }
	return s
}

// esSagaNaive forgets the orders that it was working on.
func esSagaNaive() *engine.Scenario {
	s := orders("es-saga-naive", "a crash leaves orders charged, not delivered", true)
	s.Twin = "es-saga"
	s.Declare = func(v engine.Values) engine.Declaration { return declareSaga(v, engine.SometimesFails) }
	return s
}

func orders(name, shows string, forgetful bool) *engine.Scenario {
	s := business(name, shows,
		engine.Param{Name: "clients", Default: "3", Min: 1, Max: 99, Help: "customers"},
		engine.Param{Name: "orders", Default: "6", Min: 1, Max: 100, Help: "orders per customer"},
		engine.Param{Name: "items", Default: "10", Min: 0, Max: 10_000, Help: "items in stock; later orders are refunded"},
		crashesParam())
	s.Script = crashProcess(faults.Moment{})
	s.Build = func(b *engine.Build) {
		addEventServers(b)
		for range b.Values.Int("clients") {
			b.World.AddClient(saga.Customer{Orders: b.Values.Int("orders"), Think: sim.Uniform(0, 1500*time.Millisecond)}.Node)
		}
		b.World.AddClient(saga.Manager{Steps: sagaSteps(b.Values), Until: projectsUntil, Forgetful: forgetful}.Node)
		processEnds(b)
	}
	s.Judge = func(v engine.Values, w *sim.World) ([]checker.Result, error) {
		store, err := judgeStore(w)
		return []checker.Result{judgeOrders(v, w.History()), store}, err
	}
	return s
}

// sagaSteps are those of an order. The account covers more orders than there are items.
func sagaSteps(v engine.Values) []saga.Step {
	return []saga.Step{saga.Payment(v.Int("items") + 10), saga.Stock(v.Int("items"))}
}

func declareSaga(v engine.Values, settled engine.Promise) engine.Declaration {
	d := declareReadModel(v, engine.Holds)
	d.Properties = []engine.Declared{{Property: allOrNothing, Promise: settled}, {Property: kit.Linearizable, Promise: engine.Holds}}
	return d
}

// judgeOrders audits the events that the manager read before it ended.
func judgeOrders(v engine.Values, h []history.Op) checker.Result {
	result := checker.Result{Property: allOrNothing}
	last := lastRead(h, besides(v))
	if last == nil {
		result.Detail = "undecided: the saga manager did not finish"
		return result
	}
	r := saga.Audit(answerOf(last).Events, sagaSteps(v))
	result.Verdict, result.Checked = checker.Holds, r.Orders
	result.Witnessed = r.Orders > 0
	if r.Open != "" {
		result.Verdict, result.Anomaly, result.Detail = checker.Violated, "half done", "half done: "+r.Detail
		result.Ops = append([]history.Op{*last}, appendsAbout(h, r.Open)...)
	}
	return result
}

// lastRead is the last operation of a client if it reads all events without waiting for one, nil
// if it does not.
func lastRead(h []history.Op, client sim.NodeID) (last *history.Op) {
	for i := range h {
		if o := &h[i]; sim.Client(o.ID.Client) == client {
			last = o
		}
	}
	if last == nil || last.Outcome != history.OK || last.Input.(ops.EventOp).Kind != ops.ReadAll || last.Input.(ops.EventOp).Wait > 0 {
		return nil
	}
	return last
}

// appendsAbout are the appends to an order's stream or with its name, the latest first.
func appendsAbout(h []history.Op, order string) (about []history.Op) {
	for _, o := range slices.Backward(h) {
		in := o.Input.(ops.EventOp)
		if in.Kind == ops.AppendEvents && (in.Stream == order || strings.HasSuffix(in.Data[0], " "+order)) {
			about = append(about, o)
		}
	}
	return about
}
