package postgres

import (
	"encoding/json"
	"errors"
	"slices"
	"time"

	"distsim/checker"
	"distsim/checker/txn"
	"distsim/faults"
	"distsim/scenarios"
	"distsim/sim"
	"distsim/sim/history/ops"
)

// Isolation runs transactions that read and append to lists on one server, and checks three levels of isolation.
// Those above the one that the transactions ask for may fail. A plan can list the transactions.
func Isolation() *scenarios.Scenario {
	return &scenarios.Scenario{
		Name:  "postgres-isolation",
		Shows: "the anomalies that each isolation level of PostgreSQL allows, and serializability under crashes",
		Params: []scenarios.Param{
			{Name: "isolation", Kind: scenarios.Choice, Default: "serializable", Words: []string{"read-committed", "repeatable-read", "serializable"}, Keep: true,
				Help: "the level of all transactions"},
			{Name: "synchronous-commit", Kind: scenarios.Bool, Default: "true", Keep: true, Help: "a commit waits for the disk; otherwise a power loss can undo it"},
			{Name: "clients", Default: "4", Min: 1, Max: 50, Help: "how many clients there are"},
			{Name: "operations", Default: "40", Min: 1, Max: 10_000, Help: "transactions of each client"},
			{Name: "think", Kind: scenarios.Duration, Default: "10ms", Max: int64(time.Second),
				Help: "the pause after each statement: exactly so long in a listed transaction, and on average in others"},
		},
		Operations:     ops.Txns(),
		CheckOperation: onlyLists,
		Declare:        declareIsolation,
		Config:         world,
		Build:          buildIsolation,
		Audit:          func(v scenarios.Values) sim.Node { return client.Node("-operations", v.Text("operations"), "lists")() },
		Judge: func(_ scenarios.Values, w *sim.World) ([]checker.Result, error) {
			return txn.Judge(txn.ReadCommitted, txn.StrongSnapshotIsolation, txn.Serializable)(w.History())
		},
	}
}

func declareIsolation(v scenarios.Values) scenarios.Declaration {
	d := scenarios.Declaration{Model: model(), Chaos: 4 * time.Second, Quiet: time.Hour}
	d.Model.MaxDown, d.Model.Most = 1, 500*time.Millisecond
	switch level := v.Choice("isolation"); {
	case !v.Bool("synchronous-commit"):
		d.Properties = []scenarios.Declared{mayFail("read-committed"), mayFail("strong-snapshot-isolation"), mayFail("serializable")}
	case level == "read-committed":
		d.Properties = []scenarios.Declared{mayFail("strong-snapshot-isolation"), mayFail("serializable")}
	case level == "repeatable-read":
		d.Properties = []scenarios.Declared{mayFail("serializable")}
	}
	return d
}

func buildIsolation(b *scenarios.Build) {
	v := b.Values
	b.World.AddNamedServer("db", database("--deadlock_timeout=50ms", "--synchronous_commit="+v.Text("synchronous-commit")))
	for n := 1; n <= v.Int("clients"); n++ {
		c, command := client, "generated"
		if b.Workload != nil {
			c.Files, command = map[string]string{"/listed.json": listed(b.Workload.Of(n))}, "listed"
		}
		b.World.AddClient(c.Node("-client={n}", "-isolation", v.Choice("isolation"), "-operations", v.Text("operations"), "-think", v.Text("think"), command))
	}
	countErrors(b, "serialization failures", "40001")
}

// listed encodes a client's transactions.
func listed(calls []faults.Call) string {
	var all []map[string]any
	for _, c := range calls {
		all = append(all, map[string]any{"At": int64(c.At), "Txn": c.Operation()})
	}
	text, _ := json.Marshal(all) // only strings and numbers
	return string(text)
}

func onlyLists(_ scenarios.Values, op ops.Operation) error {
	if slices.ContainsFunc(op.(ops.Txn).Steps, func(s ops.Step) bool { return s.Kind == ops.StepWrite }) {
		return errors.New("the keys hold lists; use append instead of w")
	}
	return nil
}
