package shard

import (
	"testing"

	"distsim/internal/dev/scenariotest"
	"distsim/internal/hunt/engine"
	"distsim/internal/run"
)

// The old owner never drops a shard that has moved.
func TestSweepShardThatIsNeverDropped(t *testing.T) {
	scenariotest.Mutant{
		File: "nodes/shard/transfer.go",
		Old:  "g.alter(about(drop, h.Shard))",
		New:  "_ = h",

		Hunt:     engine.Hunt{Scenario: shardMove(), To: 20, Params: unreplicated},
		Property: run.RestProperty,
		Names:    []string{"sealed for g"},
	}.MustBeFound(t)
}

// A group acknowledges only the first copy of a commit.
func TestSweepCommitThatIsRepeatedForever(t *testing.T) {
	scenariotest.Mutant{
		File: "nodes/shard/transactions.go",
		Old:  "\tif !commit {\n",
		New:  "\tif !commit || promise == nil {\n",

		Hunt:     engine.Hunt{Scenario: shardTxn(), To: 20, Params: unreplicated},
		Property: run.RestProperty,
		Names:    []string{"transactions: c", "keeps sending shard.ToGroup"},
	}.MustBeFound(t)
}

// unreplicated keeps a run that goes on to its bound cheap.
var unreplicated = []engine.Value{{Name: "replicas", Text: "1"}, {Name: "groups", Text: "2"}}
