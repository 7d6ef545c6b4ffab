package simtest

import (
	"strings"
	"testing"
	"time"

	"distsim/checker/kafka"
	"distsim/checker/replicated"
	"distsim/checker/service"
	"distsim/checker/spec"
	"distsim/checker/txn"
	"distsim/faults"
	"distsim/sim"
	"distsim/sim/history/ops"
)

// recording is a client that records one operation without sending anything. The output nil is a timeout.
func recording(input, output any) func() sim.Node {
	return sim.Go(func(p *sim.Proc) {
		if op := p.Invoke(p.NextOp(), input); output != nil {
			op.OK(output)
		} else {
			op.Unknown("timeout")
		}
	})
}

func TestSummaryListsOnlyWhatWasChecked(t *testing.T) {
	type clients = []func() sim.Node
	var (
		try            = ops.Lock{Kind: ops.Try, Name: "l"}
		holder, waiter = recording(try, ops.LockResult{Answer: ops.Granted}), recording(try, ops.LockResult{Answer: ops.Busy})
		add, total     = recording(ops.CRDT{Kind: ops.Add, Key: "k"}, true), recording(ops.CRDT{Kind: ops.Total, Key: "k"}, ops.CRDTValue{})
		send           = recording(ops.Kafka{Kind: ops.Send, Key: "k", Message: "a"}, ops.KafkaResult{})
		write          = ops.Txn{Steps: []ops.Step{{Kind: ops.StepWrite, Key: "x", Value: "1"}}}
	)
	for _, c := range []struct {
		name             string
		cfg              Config
		runs             []clients
		checked, missing string
	}{
		{"leases", Config{Judge: service.Leases, Audit: holder}, []clients{{holder, waiter}}, "audit, lock-available;", "mutual exclusion, although"},
		{"the service", Config{Judge: service.ExclusiveFor(time.Second)}, []clients{{holder, waiter}}, "exclusive-leases;", "holders that go on"},
		{"the holders", Config{Judge: Judges(service.Leases, service.OneHolder(0)), Audit: holder}, []clients{{holder, waiter}}, "audit, lock-available, one-holder;", ""},
		{"no contention", Config{Judge: service.OneHolder(0)}, []clients{{holder}}, "only for", "no run exercised: one-holder"},
		{"a counter that is not read", Config{Judge: replicated.Counter}, []clients{{add}}, "only for", "no run exercised: counter-in-bounds"},
		{"one run reads it", Config{Judge: replicated.Counter}, []clients{{add}, {add, total}, {add}}, "counter-in-bounds;", ""},
		{"no poll", Config{Judge: kafka.Check}, []clients{{send}}, "one-message-per-offset, sends-in-order;", "committed-offsets, no-duplicate-message, no-lost-write,"},
		{"no answer", Config{Judge: Linearizable(spec.KV())}, []clients{{recording(ops.Op{Kind: ops.Put, Key: "k", Value: "a"}, nil)}}, "only for", "no run exercised: linearizable"},
		{"no commit", Config{Judge: txn.Judge(txn.Serializable)}, []clients{{recording(write, nil)}}, "only for", "no run exercised: serializable"},
	} {
		t.Run(c.name, func(t *testing.T) {
			var s sightings
			for _, all := range c.runs {
				s.enter(Try(c.cfg, 1, func(w *sim.World) {
					w.AddServer(func() sim.Node { return dependent(func(*sim.Env) {}) })
					for _, client := range all {
						w.AddClient(client)
					}
				}))
			}
			contains(t, s.covered(c.cfg.complete()), "checked     "+c.checked)
			if got := strings.Join(resolved{}.unexercised(&s.Tally), "\n"); !strings.Contains(got, c.missing) || c.missing == "" && got != "" {
				t.Errorf("not tested: got %q, want %q", got, c.missing)
			}
		})
	}
}

func TestReplacingTheFaultsKeepsFiltersOff(t *testing.T) {
	cfg := Standard().Without("filter")
	cfg.Faults = Standard().Faults
	if got := cfg.roundMode(); got != faults.RoundsWithoutOmission {
		t.Errorf("got the mode %v, want rounds without omission", got)
	}
}
