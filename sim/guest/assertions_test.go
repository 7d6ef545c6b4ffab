//go:build linux && (amd64 || arm64)

package guest_test

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/antithesishq/antithesis-sdk-go/assert"
	"github.com/antithesishq/antithesis-sdk-go/lifecycle"

	"distsim/faults"
	"distsim/internal/run"
)

func init() {
	programs["assertions hold"] = func() {
		lifecycle.SetupComplete(nil)
		assert.Always(true, "true", map[string]any{"longer than a message": strings.Repeat("x", 1<<20)})
		assert.AlwaysLessThan(1, 2, "ordered", nil)
		assert.Reachable("started", nil)
		assert.Sometimes(false, "retried", nil)
		assert.Sometimes(true, "retried", nil)
		assert.Sometimes(false, "compacted", nil)
		assert.AssertRaw(false, "in the catalog", nil, "", "", "", 0, false, true, "reachability", "Reachable", "in the catalog")
		assert.AssertRaw(false, "never", nil, "", "", "", 0, false, false, "reachability", "Unreachable", "never")
		assert.AssertRaw(false, "later", nil, "", "", "", 0, false, true, "always", "Always", "later")
	}
	programs["always"] = func() { assert.Always(false, "one leader", map[string]any{"term": 7}) }
	programs["always or unreachable"] = func() { assert.AlwaysOrUnreachable(false, "one leader", nil) }
	programs["rich assertion"] = func() { assert.AlwaysLessThan(3, 2, "ordered", nil) }
	programs["unreachable"] = func() { assert.Unreachable("log truncated", nil) }
	programs["no record"] = func() { os.WriteFile(os.Getenv("ANTITHESIS_SDK_LOCAL_OUTPUT"), []byte("text\n"), 0) }
}

func TestAssertionsAreProperties(t *testing.T) {
	for program, want := range map[string]string{
		"always":                `^always: one leader; the assertion at assertions_test.go:\d+ is false, with {"term":7}$`,
		"always or unreachable": `^always: one leader; the assertion at \S+ is false$`,
		"rich assertion":        `^always: ordered; .* is false, with {"left":3,"right":2}$`,
		"unreachable":           `^unreachable: log truncated; the assertion at \S+ was reached$`,
		"no record":             `^panic; .* wrote "text\\n", which is not a record`,
	} {
		found := runAlone(t, 1, named, program).Violations()
		if len(found) != 1 || !regexp.MustCompile(want).MatchString(found[0].Property+"; "+found[0].Detail) {
			t.Errorf("%s: violations %v, want %s", program, found, want)
		}
	}
	output(t, runAlone(t, 1, withEnv(named, "ANTITHESIS_SDK_LOCAL_OUTPUT="), "always")) // turned off
}

func TestAssertionsAreCoverage(t *testing.T) {
	system := run.System{Chaos: time.Second, Build: func(s *run.Setup) { s.World.AddClient(named.Node("assertions hold")) },
		Demand: []run.Demand{{Mark: "retried"}, {Mark: "compacted"}}}
	r, err := system.Run(faults.Plan{Version: faults.Version, Seed: 1}, run.Options{})
	if err != nil || len(r.Findings) > 0 {
		t.Fatal(err, r)
	}
	var got []string
	for _, m := range r.Coverage.Marks {
		got = append(got, fmt.Sprint(m.Name, " ", m.Times))
	}
	if slices.Sort(got); !slices.Equal(got, []string{"compacted 0", "in the catalog 0", "retried 1", "started 1"}) {
		t.Errorf("probes %q", got)
	}
	if d := r.Coverage.Demands; len(d) != 2 || d[0].Met != 1 || d[1].Met != 0 {
		t.Errorf("required coverage %+v, want only the first met", d)
	}
}
