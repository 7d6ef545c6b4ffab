package witness

import (
	"testing"

	"distsim/checker"
	"distsim/checker/spec"
	"distsim/sim/history"
)

// No cut in time gives a witness here, since the only read is at the beginning.
func TestWritesAfterARestartDoNotStandInForReads(t *testing.T) {
	var h []history.Op
	for i := range 6 {
		op := history.Op{ID: history.ID{Client: 1, N: i + 1}, Outcome: history.OK, Invoked: uint64(10*i + 1), Returned: uint64(10*i + 2)}
		op.Input, op.Output = spec.RegisterOp[int]{Access: spec.Write, Value: i + 1}, spec.RegisterResult[int]{OK: true}
		if i == 1 {
			op.Input, op.Output = spec.RegisterOp[int]{Access: spec.Read}, spec.RegisterResult[int]{Value: 1}
		}
		h = append(h, op)
	}
	judge := func(h []history.Op) ([]checker.Result, error) {
		return checker.Linearizable(h, spec.Register(0), checker.DefaultBudget)
	}
	results, err := judge(h)
	if err != nil {
		t.Fatal(err)
	}
	record := New()
	(&Search{History: h, Judge: judge, Results: results, Restarts: []uint64{15}}).Run(record)
	const want = "they no longer test what survives a restart"
	if got := record.Lost([]string{testedWitness, testedRestart}, "linearizable"); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
