package scenarios

import (
	"bytes"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"testing"

	"distsim/faults"
	"distsim/internal/dev/scenariotest"
	"distsim/internal/dev/testlevel"
	"distsim/sim"
)

var (
	update  = flag.Bool("update", false, "rewrite the golden files")
	records = flag.String("records", "", "write the records of the golden runs into this `directory`, to find where two builds part")
)

const goldenSeeds = 3

// TestGoldenHashes pins the trace hash of a few seeds of every scenario. CI runs
// it with one processor and with all, under -race and GOAMD64 v1 and v3, and with -short, which
// means the first seed only, on other processors: a run is the same everywhere.
// See CONTRIBUTING.md.
func TestGoldenHashes(t *testing.T) {
	seeds := uint64(goldenSeeds)
	if testlevel.Quick() || testing.Short() && !*update {
		seeds = 1
	}
	for _, s := range All() {
		t.Run(s.Name, func(t *testing.T) {
			golden(t, filepath.Join("..", "testdata", "hashes", s.Name+".txt"), hashes(t, s, seeds), seeds < goldenSeeds)
		})
	}
}

// hashes runs the seeds from 1 on.
func hashes(t *testing.T, s *Scenario, seeds uint64) string {
	var out strings.Builder
	for seed := uint64(1); seed <= seeds; seed++ {
		run := scenariotest.MustRun(t, s, faults.Plan{Version: faults.Version, Seed: seed}, Options{Records: *records != ""})
		fmt.Fprintf(&out, "%d %s %s\n", seed, run.Report.TraceHash, run.Report.Verdict)
		if *records != "" {
			writeRecords(t, fmt.Sprintf("%s-%d.txt", s.Name, seed), run.World.Trace())
		}
	}
	return out.String()
}

// writeRecords writes a trace for diff: a line for each record, with what the hash
// covers, and the hash after every 1,024.
func writeRecords(t *testing.T, name string, tr *sim.Trace) {
	t.Helper()
	var out strings.Builder
	for _, r := range tr.Records() {
		fmt.Fprintf(&out, "%d %s | incarnation %d due %d effect %d copy %d cause %d, clock %d\n",
			r.Seq, tr.Describe(&r), r.Inc, r.Due, r.Effect, r.Copy, r.Cause, r.Local)
		if n := int(r.Seq / 1024); r.Seq%1024 == 0 && n <= len(tr.Checkpoints) {
			fmt.Fprintf(&out, "hash %016x\n", tr.Checkpoints[n-1])
		}
	}
	fmt.Fprintf(&out, "hash %016x\n", tr.Hash)
	if err := os.WriteFile(filepath.Join(*records, name), []byte(out.String()), 0o644); err != nil {
		t.Fatal(err)
	}
}

// golden compares with a file, or with its beginning, or rewrites it.
func golden(t *testing.T, path, got string, partly bool) {
	t.Helper()
	if *update {
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(got), 0o644); err != nil {
			t.Fatal(err)
		}
		return
	}
	want, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		t.Fatalf("%s does not exist yet: go test ./scenarios -run %s -update writes it", path, t.Name())
	}
	if err != nil {
		t.Fatal(err)
	}
	if got != string(want) && !(partly && bytes.HasPrefix(want, []byte(got))) {
		t.Errorf("%s:\ngot\n%swant\n%s(rewrite with -update, and say in the commit which contract changed)", path, got, want)
	}
}

// In another process the golden runs have the same hashes.
func TestHashesInAnotherProcess(t *testing.T) {
	testlevel.Costly(t)
	const child = "DISTSIM_PRINT_HASHES"
	if os.Getenv(child) != "" {
		fmt.Print("<<")
		for _, s := range All() {
			fmt.Print(s.Name + " " + hashes(t, s, 1))
		}
		fmt.Print(">>")
		return
	}
	cmd := exec.Command(os.Args[0], "-test.run", "^TestHashesInAnotherProcess$")
	cmd.Env = append(os.Environ(), child+"=1", "GOMAXPROCS=1", "GOGC=50")
	out, err := cmd.CombinedOutput()
	if errors.Is(err, syscall.ENOEXEC) {
		t.Skipf("this kernel cannot start a program for %s by itself", runtime.GOARCH)
	}
	if err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	_, theirs, _ := strings.Cut(string(out), "<<")
	theirs, _, _ = strings.Cut(theirs, ">>")
	ours := ""
	for _, s := range All() {
		first, _, _ := strings.Cut(read(t, "testdata/hashes/"+s.Name+".txt"), "\n")
		ours += s.Name + " " + first + "\n"
	}
	if ours != theirs {
		t.Errorf("as TestGoldenHashes compares them\n%sin another process\n%s", ours, theirs)
	}
}

// Written out as a plan, the faults that a seed drew make the same run: whom they
// meant, and when, included.
func TestSweepRecordedPlansRepeatTheirRuns(t *testing.T) {
	s, h := named("raft"), scenariotest.Few(t, 10, 1000, 20)
	for seed := h.From; seed <= h.To; seed++ {
		first := scenariotest.MustRun(t, s, scenariotest.Seeded(seed), Options{})
		again := scenariotest.MustRun(t, s, first.Plan, Options{})
		if d := sim.Diverge(first.World.Trace(), again.World.Trace()); !d.Same {
			t.Errorf("seed %d: the recorded plan makes another run: %s", seed, d.Message)
		}
	}
}

// What a run records beside the hash must not change it, and neither must
// writing its drawn faults out as a plan.
func TestSweepModesAndPlansKeepTheHash(t *testing.T) {
	for _, s := range testlevel.Cases(t, 5, withoutLarge(t)) {
		t.Run(s.Name, func(t *testing.T) {
			keepTheHash(t, s)
		})
	}
}

// withoutLarge leaves three scenarios to the further runs. They are long runs of the code of shard and twopc.
func withoutLarge(t *testing.T) []*Scenario {
	return slices.DeleteFunc(All(), func(s *Scenario) bool {
		return slices.Contains([]string{"single-writer", "shard-scaling", "twopc-batch"}, s.Name) && !testlevel.Further(t)
	})
}

// The checks of determinism keep it too. They hash every payload and view, and those repeat.
func TestSweepChecksKeepTheHash(t *testing.T) {
	for _, s := range testlevel.Cases(t, testlevel.Size(1, 3), withoutLarge(t)) {
		t.Run(s.Name, func(t *testing.T) {
			plan, checks := faults.Plan{Version: faults.Version, Seed: 7}, Options{Fingerprint: true, FreezeCheck: true}
			bare := scenariotest.MustRun(t, s, plan, Options{}).Report
			first := scenariotest.MustRun(t, s, plan, checks).Report
			second := scenariotest.MustRun(t, s, plan, Options{Fingerprint: true}).Report
			if first.TraceHash != bare.TraceHash || second.TraceHash != bare.TraceHash {
				t.Errorf("with the checks the hashes are %s and %s, without %s", first.TraceHash, second.TraceHash, bare.TraceHash)
			}
			if first.Fingerprint == 0 || first.Fingerprint != second.Fingerprint {
				t.Errorf("the fingerprints of two runs are %x and %x", first.Fingerprint, second.Fingerprint)
			}
		})
	}
}

func keepTheHash(t *testing.T, s *Scenario) {
	t.Helper()
	plan := faults.Plan{Version: faults.Version, Seed: 7}
	bare := scenariotest.MustRun(t, s, plan, Options{})
	if r := scenariotest.MustRun(t, s, plan, Options{Records: true}).Report; r.TraceHash != bare.Report.TraceHash {
		t.Errorf("with records the hash is %s, without %s", r.TraceHash, bare.Report.TraceHash)
	}
	if r := scenariotest.MustRun(t, s, bare.Plan, Options{}).Report; r.TraceHash != bare.Report.TraceHash {
		t.Errorf("the recorded plan runs to %s, the seed to %s", r.TraceHash, bare.Report.TraceHash)
	}
}
