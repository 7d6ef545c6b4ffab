//go:build amd64 || arm64

package cli_test

import (
	"path/filepath"
	"slices"
	"testing"

	"distsim/internal/dev/reporttest"
	"distsim/internal/dev/sweep"
)

func TestSweepStressDrawsTheServers(t *testing.T) {
	sweep.Only(t)
	in := &invocation{t: t, dir: "../internal/stress/testdata/lab", real: true}
	for args, code := range map[string]int{"--run Faults --seeds 1-2": 1, "--run Correct$ --seed 1": 0} {
		file := filepath.Join(t.TempDir(), "run.html")
		in.prints("stress ./raft "+args+" --html "+file, code, "leaders:", "last calls and changes:")
		r := reporttest.Read(t, file)
		if !slices.Equal(r.Nodes, []string{"s0", "s1", "s2"}) || !slices.Contains(r.Types, "RequestVoteReply") || !slices.Contains(r.Fields, "vote") {
			t.Errorf("%s: the report has %+v", args, r)
		}
	}
	in.prints("stress ./raft --server none --html "+filepath.Join(t.TempDir(), "run.html"), 2, "none are watched")
	in.prints("stress ./raft --rpc call", 2, "needs --server")
}
