package scenarios

import (
	"fmt"
	"path/filepath"
	"testing"

	"distsim/faults"
	"distsim/internal/dev/scenariotest"
	"distsim/internal/dev/storytest"
)

// Every scenario that may break a promise has its stories in testdata/stories: a story for
// each property that the first such seed breaks.
func TestStories(t *testing.T) {
	for _, s := range All() {
		values, err := s.Resolve(nil)
		if err != nil {
			t.Fatal(err)
		}
		if !expectsViolation(s.Declare(values)) {
			continue
		}
		t.Run(s.Name, func(t *testing.T) {
			t.Parallel()
			run := firstBroken(t, s)
			text := fmt.Sprintf("seed %d\n", run.Plan.Seed) + storytest.Text(t, run.Result.Stories())
			golden(t, filepath.Join("..", "testdata", "stories", s.Name+".txt"), text, false)
		})
	}
}

// firstBroken is the recorded run of the first seed that breaks a promise.
func firstBroken(t *testing.T, s *Scenario) *Run {
	t.Helper()
	const enough = 200
	for seed := uint64(1); seed <= enough; seed++ {
		run := scenariotest.MustRun(t, s, faults.Plan{Version: faults.Version, Seed: seed}, Options{})
		if _, broken := run.Report.Violated(); broken {
			return scenariotest.MustRun(t, s, run.Plan, Options{Records: true})
		}
	}
	t.Fatalf("%s breaks no promise in %d seeds", s.Name, enough)
	return nil
}
