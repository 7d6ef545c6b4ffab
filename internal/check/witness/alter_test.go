package witness

import (
	"encoding/json"
	"reflect"
	"slices"
	"testing"
)

type nested struct {
	hidden  int
	List    []string
	ByName  map[string][]int
	Pointer *nested
	Any     any
}

// answers are made anew at each call, so that a test has a copy that nothing else has seen.
func answers() []any {
	return []any{
		true, int8(127), uint(0), 1.5, "", "k19",
		[]int{1, 2, 3}, [2]bool{}, map[int]string{2: "b", 1: "a"}, &[]byte{1},
		nested{hidden: 1}, nested{List: []string{"a"}}, nested{ByName: map[string][]int{"a": {1}}},
		&nested{Pointer: &nested{hidden: 2, Any: []any{map[string]*nested{"a": {}}}}},
	}
}

func TestAlteredAnswersAreCopiesThatDiffer(t *testing.T) {
	for i, answer := range answers() {
		all := altered(answer)
		if want := answers()[i]; !reflect.DeepEqual(answer, want) {
			t.Errorf("the answer %#v has become %#v", want, answer)
		}
		if len(all) == 0 || len(all) > mostAlterations {
			t.Errorf("%#v has %d alterations", answer, len(all))
		}
		for _, other := range all {
			if reflect.TypeOf(other) != reflect.TypeOf(answer) || reflect.DeepEqual(other, answer) {
				t.Errorf("%#v is no alteration of %#v", other, answer)
			}
		}
		if again := altered(answer); !reflect.DeepEqual(again, all) {
			t.Errorf("%#v has the alterations %v, and then %v", answer, all, again)
		}
	}
}

func TestAlteredLeavesSpareCapacityAlone(t *testing.T) {
	log := []int{1, 2, 3}
	if altered(log[:2]); !slices.Equal(log, []int{1, 2, 3}) {
		t.Errorf("the array behind an answer has become %v", log)
	}
}

func TestAlteredEndsAtACycle(t *testing.T) {
	ring := &nested{}
	ring.Pointer = ring
	if all := altered(ring); len(all) == 0 || ring.Pointer != ring || ring.hidden != 0 {
		t.Errorf("got %d alterations, and the answer has become %+v", len(all), ring)
	}
}

func TestSomeAnswersHaveNoAlteration(t *testing.T) {
	for _, answer := range []any{nil, struct{}{}, (*int)(nil), []int(nil), map[int]int(nil), func() {}, make(chan int)} {
		if all := altered(answer); len(all) > 0 {
			t.Errorf("%#v has the alterations %v", answer, all)
		}
	}
}

func TestAlteredJSONMayStayReadable(t *testing.T) {
	for _, text := range []string{`{"a":90,"b":110}`, `[0]`, `[1]`, `[-19]`} {
		if all := altered(text); !slices.ContainsFunc(all, func(other any) bool { return json.Valid([]byte(other.(string))) }) {
			t.Errorf("none of %q is JSON", all)
		}
	}
}
