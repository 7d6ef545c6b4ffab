package outline_test

import (
	"fmt"
	"testing"

	"distsim/internal/dev/golden"
	"distsim/internal/run"
	"distsim/sim"
)

// replacer renames a file without waiting for its sync.
type replacer struct{ empty bool }

func (r *replacer) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	if m == (sim.Boot{}) {
		r.empty = env.File("state").Exists() && env.File("state").Size() == 0
		env.Arm(timeout{}, 20*ms)
		return
	}
	tmp := env.File("tmp")
	tmp.Truncate(0)
	tmp.Append([]byte("da"))
	tmp.Append([]byte("ta"))
	tmp.Sync()
	env.Rename("tmp", "state")
}

func TestARenameAheadOfItsSyncIsNamed(t *testing.T) {
	plan := `faults:
  - {crash: {target: n1, model: keep-subset}, at: 21ms, for: 1ms}
overrides:
  - {sync: {node: n1, file: tmp, k: 1}, latency: 5ms}
`
	for i, kept := range []bool{true, false, false, false, true} { // only the name and the rename
		plan += fmt.Sprintf("  - {crash: {node: n1, k: 1, change: %d}, kept: %v}\n", i+1, kept)
	}
	rows, steps := outlineAndSteps(t, func(s *run.Setup) {
		s.World.AddServer(func() sim.Node { return &replacer{} })
		never(s, "the file is empty", func(r *replacer) bool { return r.empty })
	}, plan)
	const rename = `renames "tmp" to "state" before its sync has finished`
	golden.InOrder(t, rows, "n1 "+rename, "n1 crashes")
	golden.InOrder(t, steps, `truncates "tmp" to size 0; writes "tmp" (4 bytes at offset 0); syncs "tmp" (slow: takes 5ms); `+rename)
}
