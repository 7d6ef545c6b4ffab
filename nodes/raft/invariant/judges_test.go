package invariant

import (
	"reflect"
	"testing"
)

// A field that atRisk left out would change without being judged.
func TestEveryChangeIsJudged(t *testing.T) {
	var zero State
	if r := atRisk(&zero, &zero); r != 0 {
		t.Errorf("without a change the rules %b are at risk", r)
	}
	for field := range reflect.TypeFor[State]().Fields() {
		var s State
		if v := reflect.ValueOf(&s).Elem().FieldByIndex(field.Index); v.CanUint() {
			v.SetUint(1)
		} else {
			v.SetBool(true)
		}
		if atRisk(&zero, &s) == 0 || atRisk(&s, &zero) == 0 {
			t.Errorf("no rule judges a change of %s", field.Name)
		}
	}
}

func TestEveryByteOfACommandCounts(t *testing.T) {
	seen := map[place]bool{(place{}).then(1, nil): true}
	for size := range 26 {
		for at := range size + 1 {
			command := make([]byte, size+1)
			command[at] = 1
			p := place{}.then(1, command[:size])
			if seen[p] {
				t.Errorf("%x has the hash of another command", command[:size])
			}
			seen[p] = true
		}
	}
}
