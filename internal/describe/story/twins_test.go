package story

import (
	"testing"

	"distsim/sim/history"
)

func TestOperationsThatReadAlikeAreNamed(t *testing.T) {
	ops := []history.Op{{ID: history.ID{Client: 1, N: 10}, Invoked: 2, Returned: 4}, {ID: history.ID{Client: 1, N: 9}, Invoked: 1, Returned: 3}}
	for other, want := range map[string]string{"c1 next_id() = 7": "operation c1#10, concurrent with c1#9", "c2 next_id() = 7": ""} {
		moments := []moment{{text: "c1 next_id() = 7"}, {text: other}}
		if nameTwins(moments, ops); moments[0].note != want {
			t.Errorf("beside %q: got the note %q, want %q", other, moments[0].note, want)
		}
	}
}
