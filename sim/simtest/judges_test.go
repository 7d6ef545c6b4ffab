package simtest_test

import (
	"fmt"
	"strings"
	"testing"

	"distsim/checker/replicated"
	"distsim/checker/service"
	"distsim/checker/spec"
	"distsim/checker/txn"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/sim/simtest"
)

func TestJudgesShareAMixedHistory(t *testing.T) {
	type call struct{ in, out any }
	var (
		put    = call{ops.Op{Kind: ops.Put, Key: "k", Value: "a"}, ops.Result{OK: true}}
		stale  = call{ops.Op{Kind: ops.Get, Key: "k"}, ops.Result{}}
		write  = call{ops.Txn{Steps: []ops.Step{{Kind: ops.StepWrite, Key: "x", Value: "1"}}}, ops.TxnResult{}}
		id     = call{ops.NextID{Count: 1}, 7}
		insert = call{ops.CRDT{Kind: ops.Insert, Key: "s", Item: "a"}, ops.Result{OK: true}}
		add    = call{ops.CRDT{Kind: ops.Add, Key: "c", Amount: 1}, ops.Result{OK: true}}
		other  = call{"ping", true}

		kv, isolation = simtest.Linearizable(spec.KV()), txn.Judge(txn.Serializable)
		all           = simtest.Judges(kv, isolation, service.UniqueIDs)
	)
	for _, c := range []struct {
		name  string
		judge simtest.Judge
		calls []call
		want  string
	}{
		{"all hold", all, []call{put, write, id}, "linearizable holds, serializable holds, unique-ids holds"},
		{"two are violated", all, []call{put, id, write, id, stale}, "linearizable violated, serializable holds, unique-ids violated"},
		{"nested", simtest.Judges(simtest.Judges(kv, isolation), service.UniqueIDs), []call{put, write, id}, "linearizable holds, serializable holds, unique-ids holds"},
		{"one property twice", simtest.Judges(service.UniqueIDs, service.IncreasingIDs), []call{id, id}, "unique-ids violated, ids-increase violated"},
		{"one has nothing to check", all, []call{write, id}, "history unknown, serializable holds, unique-ids holds"},
		{"a set without a final read, and a counter", simtest.Judges(replicated.Set, replicated.Counter), []call{insert, add}, "no-lost-item unknown, only-inserted-items holds, counter-in-bounds holds"},
		{"no operations", all, nil, "serializable holds, unique-ids holds"},
		{"alone", kv, []call{put, id}, "operation c1#2: input is a ops.NextID, the specification of the key-value map wants ops.Op"},
		{"nobody checks one", simtest.Judges(kv, isolation), []call{put, write, other},
			"linearizable holds, serializable holds, operation c1#3: input is a string, which no checker of simtest.Judges checks"},
		{"a wrong output", simtest.Judges(isolation, service.UniqueIDs), []call{id, {write.in, 3}}, "unique-ids holds, c1#2 returned a int; want an ops.TxnResult"},
		{"none", simtest.Judges(), nil, "simtest.Judges needs at least one checker, and none may be nil"},
		{"nil", simtest.Judges(kv, nil), nil, "simtest.Judges needs at least one checker, and none may be nil"},
	} {
		var h []history.Op
		for i, x := range c.calls {
			h = append(h, history.Op{ID: history.ID{Client: 1, N: i + 1}, Process: 1, Input: x.in, Output: x.out, Outcome: history.OK, Invoked: uint64(2*i + 1), Returned: uint64(2*i + 2)})
		}
		results, err := c.judge(h)
		var said []string
		for _, r := range results {
			said = append(said, fmt.Sprint(r.Property, " ", r.Verdict))
		}
		if err != nil {
			said = append(said, err.Error())
		}
		if got := strings.Join(said, ", "); got != c.want {
			t.Errorf("%s:\n got %s\nwant %s", c.name, got, c.want)
		}
	}
}
