package postgres

import (
	"time"

	"distsim/checker"
	"distsim/checker/service"
	"distsim/scenarios"
	"distsim/sim"
	"distsim/sim/history/ops"
)

// TwoPhase has the databases east and west, and a coordinator that moves money between them with PREPARE TRANSACTION.
// c1 asks for such transfers. c2 makes local deposits at west, which need the row that a transfer locks.
func TwoPhase() *scenarios.Scenario {
	return &scenarios.Scenario{
		Name:  "postgres-2pc",
		Shows: "two-phase commit on two PostgreSQL servers: it blocks without its coordinator, and breaks without a log",
		Params: []scenarios.Param{
			{Name: "recovery", Kind: scenarios.Choice, Default: "log", Words: []string{"log", "abort", "none"}, Keep: true,
				Help: "what a restarted coordinator does with prepared transactions: follow its log, abort them, or nothing"},
			{Name: "duration", Kind: scenarios.Duration, Default: "5s", Min: int64(2 * time.Second), Max: int64(time.Hour), Help: "when the clients stop"},
		},
		Operations: ops.Vocabulary{}, // the clients draw their own
		Declare:    declareTwoPhase,
		Config:     world,
		Build:      buildTwoPhase,
		Audit:      func(scenarios.Values) sim.Node { return client.Node("decisions")() },
		Judge: func(_ scenarios.Values, w *sim.World) ([]checker.Result, error) {
			return service.AtomicCommit(w.History())
		},
	}
}

func declareTwoPhase(v scenarios.Values) scenarios.Declaration {
	d := scenarios.Declaration{Model: model(), Chaos: v.Duration("duration"), Quiet: 15 * time.Second}
	d.Model.Kinds = append(d.Model.Kinds, "partition")
	if v.Choice("recovery") != "log" {
		d.Properties = append(d.Properties, mayFail("atomic-commit"))
	}
	return d
}

func buildTwoPhase(b *scenarios.Build) {
	w := b.World
	for _, name := range []string{"east", "west"} {
		w.AddNamedServer(name, database("--lock_timeout=300ms"))
	}
	w.AddNamedServer("tm", client.Node("-recovery", b.Values.Choice("recovery"), "coordinate"))
	w.AddClient(client.Node("-for", b.Values.Text("duration"), "transfer"))
	w.AddClient(client.Node("-for", b.Values.Text("duration"), "deposit"))
	countErrors(b, "blocked deposits", "55P03")
}
