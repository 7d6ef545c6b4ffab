package planfile

import (
	"fmt"
	"testing"
)

func planWith(operation string) string {
	return head + "workload:\n  - {op: c2#7, " + operation + ", at: 1s}\n"
}

func TestOperationsOfModelsAreReadAndWritten(t *testing.T) {
	for spelling, want := range map[string]string{
		`txn: [r x, append y 3]`:                  `txn(r x, append y 3)`,
		`txn: ["w k1 c2#7.1", "r \"a key\""]`:     `txn(w k1 c2#7.1, r "a key")`,
		`insert: {key: k1, item: x}`:              `insert(k1,x)`,
		`members: {key: k1}`:                      `members(k1)`,
		`add: {key: k1, amount: -5}`:              `add(k1,-5)`,
		`total: {key: k1}`:                        `total(k1)`,
		`send: {key: k1, message: a}`:             `send(k1,"a")`,
		`poll: {k1: 0, k2: 3}`:                    `poll(k1@0,k2@3)`,
		`poll: {}`:                                `poll()`,
		`commit_offsets: {k1: 0}`:                 `commit_offsets(k1@0)`,
		`list_committed_offsets: [k1, k2]`:        `list_committed_offsets(k1,k2)`,
		`assign_keys: {keys: [k1], rewind: true}`: `assign_keys(k1,rewind)`,
		`assign_keys: {}`:                         `assign_keys()`,
		`subscribe: {keys: [k1]}`:                 `subscribe(k1)`,
	} {
		text := []byte(planWith(spelling))
		for _, when := range []string{"at first", "after writing"} {
			p, err := Decode("p.yaml", text)
			if err != nil {
				t.Fatalf("%s, %s: %v", spelling, when, err)
			}
			if got := fmt.Sprint(p.Workload.Calls[0].Input); got != want {
				t.Errorf("%s, %s: read as %s, want %s", spelling, when, got, want)
			}
			if text, err = Encode(p); err != nil {
				t.Fatalf("%s: %v", spelling, err)
			}
		}
	}
}

func TestMistakesInOperationsOfModels(t *testing.T) {
	wantMistakes(t, []mistake{
		{"wrong step", planWith("txn: [r x, append y]"), `5:21: "append y" is not a step of a transaction; want r KEY, w KEY VALUE or append KEY VALUE`},
		{"no steps", planWith("txn: []"), `5:21: the transaction has no steps; write txn: [r x, w x 1]`},
		{"no message", planWith("send: {key: k1}"), `send lacks message; write message: a`},
		{"negative offset", planWith("poll: {k1: -1}"), `the offset of k1 is -1; want 0 or more`},
		{"empty commit", planWith("commit_offsets: {}"), `commit_offsets names no key; write commit_offsets: {k1: 2}`},
		{"empty listing", planWith("list_committed_offsets: []"), `list_committed_offsets names no key`},
	})
}
