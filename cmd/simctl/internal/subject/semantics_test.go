//go:build !js

package subject

import (
	"io"
	"os"
	"testing"

	"distsim/cmd/simctl/internal/compose/project"
	"distsim/faults"
	"distsim/internal/dev/semanticstest"
	"distsim/internal/run"
	"distsim/internal/semantics"
	"distsim/sim"
)

// recordedDigest is the digest that a run records for a project with a stop signal.
func recordedDigest(t *testing.T, version int, signal string) string {
	t.Helper()
	t.Chdir(t.TempDir())
	text := "name: shop\nservices:\n  user: {command: 'true', x-sim: {role: client}}\n  web: {command: sleep infinity, stop_signal: " + signal + "}\n"
	if err := os.WriteFile("compose.yaml", []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	env := Env{Notes: io.Discard}
	k := env.composeOf(source{})
	if _, err := k.load(func(*project.Project) bool { return true }); err != nil {
		t.Fatal(err)
	}
	idle := run.System{Build: func(s *run.Setup) { s.World.AddClient(sim.Go(func(*sim.Proc) {})) }}
	r, err := k.run(idle.Run, faults.Plan{Version: faults.Version, Semantics: version, Seed: 1}, run.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return r.Recorded().Expect.Files[projectFile]
}

func TestRuleFullProjectDigest(t *testing.T) {
	semanticstest.Sides(t, semantics.FullProjectDigest, false, true, func(version int) bool {
		return recordedDigest(t, version, "SIGINT") != recordedDigest(t, version, "SIGQUIT")
	})
}
