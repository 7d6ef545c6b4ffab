//go:build linux && (amd64 || arm64)

package guest_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/simtest"
)

// applier prints each line after a second.
var applier = guest.FuncWith(func(lines []string) {
	for _, line := range lines {
		time.Sleep(time.Second)
		fmt.Println(line)
	}
	time.Sleep(time.Second) // a state is read when the server is at rest
})

func TestReplicasOfGuestsAreCompared(t *testing.T) {
	runAlone(t, 1, applier(nil)) // it skips the test where guests cannot run
	ways := map[string]func(p *guest.Program){
		"a pattern": func(p *guest.Program) {
			p.Views = []guest.Pattern{{Match: regexp.MustCompile(`"value": "(?P<applied_value>\w*)", "at": "?(?P<applied>[\w-]+)`)}}
		},
		"a state": func(p *guest.Program) {
			p.State = guest.State{Prefix: "state", Fields: map[string]string{"applied": "at", "applied_value": "value"}}
		},
	}
	entry := func(at, value string) string { return fmt.Sprintf(`state {"value": %q, "at": %s}`, value, at) }
	first := []string{entry("1", "a"), entry("2", "b"), entry("3", "c")}
	for way, show := range ways {
		for want, second := range map[string][]string{
			"": {entry("-1", "none"), entry("1", ""), entry("2", "b"), entry("3", "c"), entry("3", "c")},
			`applied "x" at position 2, where n1 had applied "b"`: {entry("1", "a"), "idle", entry("2", "x")},
			`as a whole number, but that has "two"`:               {entry(`"two"`, "b")},
		} {
			o, err := simtest.Replay(simtest.Config{Chaos: 5 * time.Second}, faults.Plan{Version: faults.Version, Seed: 1}, func(w *sim.World) {
				for _, lines := range [][]string{first, second} {
					p := applier(lines)
					show(&p)
					w.AddServer(p.Node())
				}
				w.AddInvariant(sim.ReplicasAgree())
			})
			var got string
			if err != nil {
				got = err.Error()
			} else if o.Failed() {
				got = o.Findings[0].Detail
			}
			if !strings.Contains(got, want) || want == "" && got != "" {
				t.Errorf("with %s: got %q, want %q", way, got, want)
			}
		}
	}
}
