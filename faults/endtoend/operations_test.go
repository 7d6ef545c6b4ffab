package faults_test

import (
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/plan/planerr"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

func call(n int, op ops.Operation) faults.Call {
	return faults.CallOf(history.ID{Client: 1, N: n}, op, sim.Time(time.Duration(n)*time.Millisecond))
}

func transferred(amount int64) ops.Transaction {
	return ops.Transaction{Legs: []ops.Leg{{Account: "a1", Amount: -amount}, {Account: "a2", Amount: amount}}}
}

func TestStoreOperationsArriveInOp(t *testing.T) {
	get := ops.Op{Kind: ops.Get, Key: "k"}
	if c := call(1, get); c.Op != get || c.Input != nil || c.Operation() != ops.Operation(get) {
		t.Errorf("a get is %+v, want it in Op alone", c)
	}
	if c := call(1, ops.LogRead{}); c.Op != (ops.Op{}) || c.Operation() != ops.Operation(ops.LogRead{}) {
		t.Errorf("a read of a log is %+v, want it in Input alone", c)
	}
}

func TestACloneOfAPlanSharesNoOperation(t *testing.T) {
	p := faults.Plan{Workload: &faults.Workload{Calls: []faults.Call{call(1, transferred(5))}}}
	p.Clone().Workload.Calls[0].Input.(ops.Transaction).Legs[0].Account = "changed"
	if got := p.Workload.Calls[0].Input.(ops.Transaction).Legs[0].Account; got != "a1" {
		t.Errorf("the plan has account %s after its clone was changed", got)
	}
}

func TestACallAsksOneThing(t *testing.T) {
	both := call(1, transferred(5))
	both.Op = ops.Op{Kind: ops.Get, Key: "k"}
	for want, c := range map[string]faults.Call{
		"it has two operations: get(k) and transfer(a1-5,a2+5)": both,
		"the operation is missing":                              {ID: history.ID{Client: 1, N: 1}},
		"try lacks lock":                                        call(1, ops.Lock{Kind: ops.Try}),
		"c0#1 is not an operation id":                           {ID: history.ID{N: 1}},
	} {
		if err := c.Check(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%+v: %v, want %s", c, err, want)
		}
	}
}

func TestOperationsThatClientsCannotReadHaveAPlace(t *testing.T) {
	plan := faults.Plan{Workload: &faults.Workload{Calls: []faults.Call{call(1, ops.Op{Kind: ops.Get, Key: "k"}), call(2, transferred(5))}}}
	for _, c := range []struct {
		asks        ops.Vocabulary
		place, want string
	}{
		{nil, "workload 1 transfer", "c1#2: the clients of this scenario cannot transfer; want one of get, put, append, delete, cas"},
		{ops.KV(), "workload 1 transfer", "cannot transfer"},
		{ops.Bank(), "workload 0 get", "cannot get; want one of transfer, audit"},
		{ops.Vocabulary{}, "workload", "cannot take a list of operations"},
		{append(ops.KV(), ops.Bank()...), "", ""},
	} {
		err := plan.CheckOperations(c.asks)
		place, _ := err.(*planerr.PlaceError)
		if c.want == "" && err == nil {
			continue
		}
		if place == nil || strings.Join(place.Path, " ") != c.place || !strings.Contains(err.Error(), c.want) {
			t.Errorf("clients that ask %v: %v, want %s at %s", c.asks.Verbs(), err, c.want, c.place)
		}
	}
	if err := (&faults.Plan{}).CheckOperations(ops.Vocabulary{}); err != nil {
		t.Errorf("a drawn workload: %v", err)
	}
}

// order is how the client of a shop records what a plan lists as a next_id.
type order struct{}

// A drawn operation of the same name does not hide that the listed one was never asked.
func TestOperationsThatRanOtherwiseAreListed(t *testing.T) {
	w := sim.New(sim.Config{})
	defer w.Close()
	inputs := []any{ops.Op{Kind: ops.Put, Key: "k", Value: "c1#1"}, ops.Lock{Kind: ops.Try, Name: "l1"}, order{}, order{}, transferred(5)}
	w.AddClient(sim.Go(func(p *sim.Proc) {
		for _, input := range inputs {
			p.Invoke(p.NextOp(), input).OK(nil)
		}
	}))
	w.RunClients(sim.Time(time.Second))
	get := ops.Op{Kind: ops.Get, Key: "k"}
	load := &faults.Workload{Calls: []faults.Call{
		call(1, ops.Op{Kind: ops.Put, Key: "k"}), call(2, get), call(3, get), call(4, ops.NextID{Count: 1}), call(5, transferred(6)), call(6, get),
	}}
	wantUnapplied(t, load.Unapplied(w),
		`operation 2 (c1#2 get(k) at 2ms): its client invoked a different operation with this id: try(l1)`,
		`operation 3 (c1#3 get(k) at 3ms): its client invoked a different operation with this id: {}`,
		`operation 5 (c1#5 transfer(a1-6,a2+6) at 5ms): its client invoked a different operation with this id: transfer(a1-5,a2+5)`,
		`operation 6 (c1#6 get(k) at 6ms): the run ended at 0s`)
}
