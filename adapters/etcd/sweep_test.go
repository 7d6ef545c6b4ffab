package etcd

import (
	"os"
	"os/exec"
	"regexp"
	"testing"

	"distsim/internal/dev/adaptertest"
	"distsim/internal/dev/golden"
	"distsim/internal/dev/testlevel"
)

func TestSweepRepeats(t *testing.T) { adaptertest.RepeatsSeeds(t, Scenario(), 1000, 2) }

func TestSweepKnownBugs(t *testing.T) {
	const revisions = "always: revisions increase"
	for _, bug := range []adaptertest.Bug{
		// https://github.com/etcd-io/etcd/issues/14370: a single member answers before it has synced its log.
		{Plan: "testdata/lost-write.yaml", Property: "linearizable", Fixed: "v3.5.5", Seeds: 100, Set: []string{"members=1", "maintain=false"}},

		// https://github.com/etcd-io/etcd/issues/13766: a periodic commit saves the index of an entry, but not its write.
		{Plan: "testdata/skipped-entry.yaml", Property: revisions, Fixed: "v3.5.3", Seeds: 100, Set: []string{"members=3", "maintain=false"}},

		// https://github.com/etcd-io/etcd/pull/14685: defragmenting saves writes, but not the index of their entries.
		{Plan: "testdata/repeated-entry.yaml", Property: revisions, Fixed: "v3.5.6", Seeds: 100, Set: []string{"members=3", "maintain=true"}},
	} {
		t.Run(bug.Plan, func(t *testing.T) { bug.Check(t, Scenario()) })
	}
}

func TestSweepExcerptInTheREADME(t *testing.T) {
	testlevel.ReleaseOnly(t, "builds an old release, and shrinks for minutes")
	readme, err := os.ReadFile("README.md")
	if err != nil {
		t.Fatal(err)
	}
	excerpt := regexp.MustCompile("(?s)lost-write.yaml.*?```text\n(.+?)```").FindSubmatch(readme)
	if excerpt == nil {
		t.Fatal("the README has no excerpt after the name of the plan")
	}
	out, err := exec.CommandContext(t.Context(), "go", "run", "./simctl", "explain", "testdata/lost-write.yaml").CombinedOutput()
	if err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	golden.InOrder(t, string(out), regexp.MustCompile("[…\n]").Split(string(excerpt[1]), -1)...)
}
