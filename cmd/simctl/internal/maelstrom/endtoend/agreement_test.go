package maelstrom_test

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"distsim/checker"
	"distsim/cmd/simctl/internal/maelstrom"
	"distsim/faults"
	"distsim/scenarios"
)

const serverPath = "testdata/maelstrom/quirks/server.py"

// server is one node of a workload, with a quirk.
func server(workload, flags string, args ...string) solution {
	return solution{bin: serverPath, flags: "-w " + workload + " --node-count 1 --time-limit 1 --rate 30 " + flags, args: args}
}

// run runs one seed in this process.
func (s solution) run(t *testing.T, seed uint64, params ...faults.Param) *scenarios.Run {
	t.Helper()
	plan := s.plan()
	plan.Seed, plan.Params = seed, append(plan.Params, params...)
	run, err := maelstrom.Scenario().Run(plan, scenarios.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return run
}

// findings has a line for each property that does not hold.
func findings(run *scenarios.Run) string {
	var lines []string
	for _, f := range run.Result.Findings {
		if f.Verdict == checker.Unknown {
			f.Property += " undecided"
		}
		lines = append(lines, f.Property+": "+f.Detail)
	}
	return strings.Join(lines, "\n")
}

// finds requires the findings of seed 1 to match a pattern; "": there must be none.
func (s solution) finds(t *testing.T, pattern string) *scenarios.Run {
	t.Helper()
	run := s.run(t, 1)
	if got := findings(run); pattern == "" && got != "" || !regexp.MustCompile(pattern).MatchString(got) {
		t.Errorf("%s %q: got %q, want %q", s.flags, s.args, got, pattern)
	}
	return run
}

func TestEachResponseIsHeldAgainstItsSchema(t *testing.T) {
	needs(t, "python3")
	const never = `^each-operation-succeeds: .*`
	for _, c := range []struct{ workload, kind, patch, want string }{
		{"echo", "envelope", `{"id": 18446744073709551616}`, ""},
		{"echo", "envelope", `{"id": 1.5}`, `^protocol: .* 1.5 as its "id"; want an integer`},
		{"echo", "envelope", `{"hops": 1}`, `^protocol: .*the key "hops"; want only src, dest, body and id`},
		{"echo", "init", `{"node_id": "n0", "msg_id": null}`, ""},
		{"echo", "echo", `{"msg_id": 18446744073709551616}`, ""},
		{"echo", "echo", `{"msg_id": null}`, never + `"msg_id" is null; want an integer`},
		{"unique-ids", "generate", `{"msg_id": "7"}`, never + `"msg_id" is "7"`},
		{"broadcast", "topology", `{"topology": {}}`, `^protocol: .*the key "topology"`},
		{"broadcast", "topology", `{"msg_id": null}`, `^protocol: .*"msg_id" is null`},
		{"broadcast", "broadcast", `{"message": 1}`, never + `the key "message"`},
		{"broadcast", "read", `{"messages": {}}`, never + `"messages" is \{\}; want an array`},
		{"g-set", "add", `{"element": 1}`, never + `the key "element"`},
		{"g-set", "read", `{"value": "[]"}`, never + `want an array`},
		{"g-counter", "add", `{"value": 1}`, never + `the key "value"`},
		{"pn-counter", "read", `{"value": 1.0}`, never + `"value" is 1.0; want an integer`},
		{"lin-kv", "read", `{"key": 0}`, never + `the key "key"`},
		{"lin-kv", "write", `{"value": 0}`, never + `the key "value"`},
		{"lin-kv", "cas", `{"type": "write_ok"}`, never + `not "cas_ok"`},
		{"txn-list-append", "txn", `{"txn": [["w", 1, 1]]}`, never + `is named "w"; want "r" or "append"`},
		{"txn-list-append", "txn", `{"txn": [["r", 1, 1]]}`, never + `has the value 1; want an array`},
		{"txn-rw-register", "txn", `{"txn": [["R", 1, 1]]}`, never + `is named "R"; want "r" or "w"`},
		{"txn-rw-register", "txn", `{"txn": [["r", 1]]}`, never + `each of three values`},
		{"kafka", "send", `{"offset": null}`, never + `"offset" is null`},
		{"kafka", "poll", `{"msgs": null}`, never + `"msgs" is null`},
		{"kafka", "poll", `{"msgs": {"0": [[null, 1]]}}`, never + `want pairs of offset and message`},
		{"kafka --rate 300", "commit_offsets", `{"offsets": {}}`, never + `the key "offsets"`},
		{"kafka --rate 300", "list_committed_offsets", `{"offsets": {"0": null}}`, `^extra/well-formed-responses: .*want integers by key`},
	} {
		workload, flags, _ := strings.Cut(c.workload, " ")
		server(workload, flags, c.kind, c.patch).finds(t, c.want)
	}
}

func TestKafkaClientsNameNoSeveralAndAllKeys(t *testing.T) {
	needs(t, "python3")
	const flags = "--concurrency 2n --time-limit 10 --rate 100"
	for quirk, want := range map[string]string{
		"":                "",
		"needs-a-key":     "^exit",
		"one-offset":      "^polls-in-order",
		"last-keys":       "^all-sends-polled",
		"commits-one-key": "^all-sends-polled: .*a final commit_offsets at n0 got error 10",
		"lists-one-key":   "^exit",
		"no-listing":      "^extra/each-operation-succeeds",
	} {
		server("kafka", flags, quirk).finds(t, want)
	}
	run := server("kafka", "--concurrency 2n --time-limit 200 --rate 1", "knows-two-clients").finds(t, "^exit")
	if end := run.Report.VirtualNS / 1e9; end > 100 {
		t.Errorf("the first client with a new name came after %d s; want one that crashes before the final polls", end)
	}
}

// The hash is that of commit 7279cc0b, whose plans have no clients-version.
func TestKafkaClientsOfVersionOneKeepTheirRuns(t *testing.T) {
	needs(t, "python3")
	run := server("kafka", "--concurrency 2n --rate 200").run(t, 1, faults.Param{Name: "clients-version", Value: "1"})
	if got, want := run.Report.TraceHash, "951d7abc72c316da"; got != want {
		t.Errorf("the trace hash is %s, want %s", got, want)
	}
}

func TestNoFailureByTheLuckOfTheWorkload(t *testing.T) {
	needs(t, "python3")
	unlucky := 0
	for seed := range uint64(4) {
		s := server("lin-kv", "--rate 8")
		if strings.HasPrefix(findings(s.run(t, seed, faults.Param{Name: "clients-version", Value: "1"})), "each-operation-succeeds") {
			unlucky++
		}
		if got := findings(s.run(t, seed)); got != "" {
			t.Errorf("seed %d: %s", seed, got)
		}
	}
	if unlucky == 0 {
		t.Error("no seed was unlucky")
	}
	server("lin-kv", "", "no-cas").finds(t, "^each-operation-succeeds: no cas succeeded .* nor when it was tried again")
}

func TestErrorsOfAddsAreUnknownOutcomes(t *testing.T) {
	needs(t, "python3")
	server("g-counter", "", "refuses-but-adds").finds(t, `^extra/definite-errors: .* got error 11`)
	server("g-set", "", "refuses-but-adds").finds(t, `^extra/only-inserted-items`)
}

func TestAnExtraFindingIsShrunkOnlyWithStrict(t *testing.T) {
	needs(t, "python3")
	s := server("broadcast", "--seeds 1", "debug-key")
	out, status := simctl(t, s.command(t)...)
	if status != 0 || !strings.Contains(out, "extra/well-formed-responses") || !strings.Contains(out, "\nexplain: ") || strings.Contains(out, "shrunk") {
		t.Errorf("exit status %d:\n%s", status, out)
	}
}

func TestThePlanOfTheManualRuns(t *testing.T) {
	needs(t, "python3")
	page, err := os.ReadFile(root + "/docs/programs/maelstrom.md")
	if err != nil {
		t.Fatal(err)
	}
	blocks := regexp.MustCompile("(?s)```yaml\n(.*?)```").FindAllSubmatch(page, -1)
	if len(blocks) == 0 {
		t.Fatal("the page has no plan")
	}
	for block := range slices.Values(blocks) {
		path := filepath.Join(t.TempDir(), "plan.yaml")
		write(t, path, string(block[1]))
		if out, status := simctl(t, "replay", path, "--trace"); status != 0 || !strings.Contains(out, "read(final) -> [2]") {
			t.Errorf("exit status %d:\n%s", status, out)
		}
	}
}

func write(t *testing.T, path, content string) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, []byte(content), 0o777); err != nil {
		t.Fatal(err)
	}
}
