// These tests use packages that import outline. Next to its internal tests, they would make go test compile those a second time.
package outline_test

import (
	"fmt"

	"distsim/faults"
	"distsim/internal/explain/outline"
	"distsim/internal/run"
	"distsim/scenarios"
)

func Example() {
	scenario, _ := scenarios.Find(scenarios.All(), "split-brain")
	subject := scenario.Subject()
	result, err := subject.Run(faults.Plan{Version: faults.Version, Seed: 1}, run.Options{Records: true})
	if err != nil {
		panic(err)
	}
	told := outline.Of(subject, result, "one-primary", outline.Options{})
	for _, step := range told.Steps {
		if step.Fault {
			fmt.Println(step.Text)
		}
	}
	fmt.Println(told.Tested)
	// Output:
	// The network splits in two
	// Tested with this seed: the fault (!) is enough, and without it this does not happen. The network also loses messages by chance.
}
