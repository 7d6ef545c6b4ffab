package planfile

import (
	"reflect"
	"testing"

	"distsim/faults"
)

// A calm plan whose clients ask less, in all forms that people and programs write.
func TestFormsOfQuotas(t *testing.T) {
	want := faults.Plan{Version: 1, Scenario: "raft", Seed: 1, Calm: true, Quotas: []faults.Quota{{Client: 1, Ops: 3}, {Client: 2}}}
	data, err := Encode(want)
	if text := head + "calm: true\nworkload: {c1: 3, c2: 0} # each of these clients is ended after so many operations\n"; err != nil || string(data) != text {
		t.Errorf("it is written as\n%s%v, want\n%s", data, err, text)
	}
	for _, text := range []string{
		string(data),
		head + "calm: TRUE\nworkload: {C1: 3, c2: 0}\n",
		head + "Calm: True \nWORKLOAD: { c1 : \"3\" , c 2: 0 }\n",
		head + "calm:\u00a0true\nworkload:\n  c1: 3\n  c2: 0\n",
		`{"version": 1, "scenario": "raft", "seed": 1, "calm": true, "workload": {"c1": 3, "c2": 0}}`,
	} {
		if got, err := Decode("p.yaml", []byte(text)); err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("%s\nis read as %+v, %v", text, got, err)
		}
	}
}

func TestMistakesInQuotas(t *testing.T) {
	wantMistakes(t, []mistake{
		{"no flag", head + "calm: very\n", `4:7: calm is "very"; want true or false`},
		{"a server", head + "workload: {n1: 3}\n", `4:12: "n1" is not a client; want the number`},
		{"a word", head + "workload: {ops: 3}\n", `4:12: "ops" is not a client; want the number`},
		{"negative", head + "workload: {c1: -3}\n", `4:16: the number of operations is "-3"; want a whole number of at least 0`},
		{"twice", head + "workload: {c1: 3, C1: 2}\n", `4:19: c1 is listed twice; remove one`},
		{"none", head + "workload: {c1}\n", `4:12: `},
	})
}
