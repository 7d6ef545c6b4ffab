package maelstrom_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"distsim/internal/check/witness"
	"distsim/internal/doubt"
)

// listsNode is the only node of a store of lists. It refuses each transaction with a step that its argument names.
const listsNode = `#!/usr/bin/env python3
import collections, json, sys

lists = collections.defaultdict(list)

def run(kind, key, value):
    if kind == "append":
        lists[key].append(value)
        return [kind, key, value]
    return [kind, key, list(lists[key])]

def answer(body):
    if body["type"] == "init":
        return {"type": "init_ok"}
    if any(kind == sys.argv[1] for kind, _, _ in body["txn"]):
        return {"type": "error", "code": 11, "text": "refused"}
    return {"type": "txn_ok", "txn": [run(*step) for step in body["txn"]]}

for request in map(json.loads, sys.stdin):
    body = dict(answer(request["body"]), in_reply_to=request["body"]["msg_id"])
    print(json.dumps({"src": request["dest"], "dest": request["src"], "body": body}), flush=True)
`

func TestRunsWithoutAWitnessAreInconclusive(t *testing.T) {
	needs(t, "python3")
	bin := filepath.Join(t.TempDir(), "lists.py")
	if err := os.WriteFile(bin, []byte(listsNode), 0o755); err != nil {
		t.Fatal(err)
	}
	refusing := func(step string) solution {
		return solution{"txn-list-append", bin, "--node-count 1 --concurrency 2n --time-limit 2 --rate 20 --seeds 1-2", []string{step}}
	}
	if out, code := simctl(t, refusing("nothing").command(t)...); code != 0 || strings.Contains(out, "not tested") {
		t.Errorf("a correct node: exit %d\n%s", code, out)
	}
	if out, code := simctl(t, refusing("append").command(t)...); code != 3 || !strings.Contains(out, witness.CouldNotFail) {
		t.Errorf("a node that refuses appends: exit %d\n%s", code, out)
	}
	out, err := command(refusing("r").command(t, "--json", "--accept", "checker-cannot-fail")...).Output()
	if err != nil {
		t.Fatalf("a node that refuses reads: %v\n%s", err, out)
	}
	var report struct {
		Doubts    doubt.Verdict
		NotTested []string `json:"not_tested"`
	}
	if err := json.Unmarshal(out, &report); err != nil || !report.Doubts.Accepted.Has(doubt.CannotFail) || len(report.NotTested) == 0 {
		t.Errorf("a node that refuses reads: %v\n%s", err, out)
	}
}
