package cli_test

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"
)

func TestDiffReadsExportedRunsInAnyEncoding(t *testing.T) {
	in := fixtureIn(t, t.TempDir())
	in.run("run", "calm", "--out", "plan.yaml")
	run := strings.ReplaceAll(in.run("export", "plan.yaml", "--format", "jsonl").stdout, "\n", "\r\n") + "\r\n"
	for _, e := range []encoding.Encoding{
		unicode.UTF8BOM,
		unicode.UTF16(unicode.LittleEndian, unicode.UseBOM),
		unicode.UTF16(unicode.BigEndian, unicode.UseBOM),
	} {
		data, _ := e.NewEncoder().Bytes([]byte(run))
		if err := os.WriteFile(filepath.Join(in.dir, "run.jsonl"), data, 0o666); err != nil {
			t.Fatal(err)
		}
		if r := in.run("diff", "plan.yaml", "run.jsonl"); r.code != 0 {
			t.Errorf("%v: exit code %d, want equal runs\n%s%s", e, r.code, r.stdout, r.stderr)
		}
	}
}

// Tools such as jq -S reorder the keys of JSON objects.
func TestDiffIgnoresTheOrderOfKeys(t *testing.T) {
	in := &invocation{t: t, dir: t.TempDir(), real: true}
	in.run("export", "split-brain", "--set", "ops=4", "--format", "jsonl", "-o", "run.jsonl")
	var sorted []byte
	for line := range strings.Lines(in.read("run.jsonl")) {
		var object map[string]any
		if err := json.Unmarshal([]byte(line), &object); err != nil {
			t.Fatal(err)
		}
		data, _ := json.Marshal(object)
		sorted = append(append(sorted, data...), '\n')
	}
	if err := os.WriteFile(filepath.Join(in.dir, "sorted.jsonl"), sorted, 0o666); err != nil {
		t.Fatal(err)
	}
	if r := in.run("diff", "run.jsonl", "sorted.jsonl"); r.code != 0 {
		t.Errorf("exit code %d, want equal runs\n%s%s", r.code, r.stdout, r.stderr)
	}
}

func TestManyUnappliedOperationsAreCounted(t *testing.T) {
	in := &invocation{t: t, dir: t.TempDir(), real: true}
	var plan strings.Builder
	plan.WriteString("version: 1\nscenario: raft\nseed: 1\nfaults: []\nworkload:\n")
	for i := range 50 {
		fmt.Fprintf(&plan, "- {op: c1#%d, get: {key: k}, at: 1h}\n", i+1)
	}
	if err := os.WriteFile(filepath.Join(in.dir, "plan.yaml"), []byte(plan.String()), 0o666); err != nil {
		t.Fatal(err)
	}
	r := in.run("run", "plan.yaml")
	if strings.Count(r.stdout, "not applied: operation") != 10 || !strings.Contains(r.stdout, "not applied: 40 more (50 in all)\n") {
		t.Errorf("got\n%s%s", r.stdout, r.stderr)
	}
}

func TestWeakenExplainsAMissingPlan(t *testing.T) {
	r := simctl(t, "weaken", "raft", "--seeds", "1", "--only", "smaller-quorum", "--out", "plans")
	if want := "no plan for smaller-quorum: it changes the protocol, which a plan cannot express; repeat it with --only smaller-quorum --seed 1"; !strings.Contains(r.stderr, want) {
		t.Errorf("got %s, want %s", r.stderr, want)
	}
}
