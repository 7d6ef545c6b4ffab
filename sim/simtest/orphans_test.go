package simtest

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"distsim/internal/dev/testlevel"
)

// within runs a correct test in each of some subtests. That named "skipped" skips itself first.
func within(names ...string) func(*testing.T) {
	return func(t *testing.T) {
		for _, name := range names {
			t.Run(name, func(t *testing.T) {
				if name == "skipped" {
					t.Skip()
				}
				t.Parallel()
				Run(t, calm(), serve(durable))
			})
		}
	}
}

func init() {
	properties["nested"] = within("a", "b", "b", "skipped")
	properties["elsewhere"] = func(t *testing.T) {
		t.Chdir(t.TempDir())
		Run(t, bolt(), serve(forgetful))
	}
}

func TestAPlanThatItsSubtestHasLeftIsAnError(t *testing.T) {
	for _, c := range []struct{ system, file string }{
		{"nested", "TestInChild/p.yaml"},
		{"nested", "TestInChild/renamed/p.yaml"},
		{"nested", "TestInChild/a/deeper/p.yaml"},
		{"in a storm", "TestInChild/unwrapped/p.yaml"},
	} {
		m := newModule(t)
		m.save(t, c.file, planHead)
		m.fails(t, c.system, "", "testdata/sim/"+c.file+" never runs")
	}
}

func TestThePlanOfASubtestThatIsLeftOutIsNoError(t *testing.T) {
	m := newModule(t)
	m.save(t, "TestInChild/skipped/p.yaml", planHead)
	m.passes(t, "nested", "")
	m.save(t, "TestInChild/b/p.yaml", planHead)
	m.save(t, "TestInChild/b_01/p.yaml", planHead)
	m.flags = []string{"-test.skip=TestInChild/b"}
	m.passes(t, "nested", "")
}

func TestPlansStayInThePackageWhateverTheWorkingFolder(t *testing.T) {
	m := newModule(t)
	m.fails(t, "elsewhere", "SIM_SHRINK=0", "TestInChild/seed-1")
	if !exists(filepath.Join(m.dir, "testdata/sim/TestInChild/seed-1.yaml")) {
		t.Fatal("the plan is not in the package")
	}
	m.fails(t, "elsewhere", "SIM_SHRINK=0", "FAIL: TestInChild/seed-1.yaml")
	m.fails(t, "elsewhere", "SIM_PLAN=testdata/sim/TestInChild/seed-1.yaml", "exact replay")
}

func TestACommittedPlanIsMissedAfterItsTestHasMoved(t *testing.T) {
	testlevel.Costly(t)
	m := newModule(t)
	old := filepath.Join(m.root, "old")
	must(t, os.MkdirAll(filepath.Join(old, "testdata/sim/TestInChild"), 0o755))
	write(t, filepath.Join(old, "testdata/sim/TestInChild/p.yaml"), planHead)
	for _, args := range [][]string{{"init"}, {"add", "."}} {
		if out, err := exec.Command("git", append([]string{"-C", m.root}, args...)...).CombinedOutput(); err != nil {
			t.Fatalf("git %s: %v\n%s", args[0], err, out)
		}
	}
	m.fails(t, "in a storm", "", "old/testdata/sim/TestInChild/p.yaml never runs", "no longer in that package")
	write(t, filepath.Join(old, "a_test.go"), "func TestInChild(t *testing.T) {}\n")
	m.passes(t, "in a storm", "")
}
