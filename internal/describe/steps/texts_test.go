package steps

import (
	"bytes"
	"errors"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"testing"
	"time"

	"distsim/sim"
)

func TestTextsShowPerNode(t *testing.T) {
	var node struct{ next sim.PerNode[int] }
	*node.next.Of(sim.Server(2)) = 7
	*node.next.Of(sim.Client(1)) = 8
	want := []sim.Field{{Name: "next", Text: sim.Summary(map[sim.NodeID]int{sim.Server(2): 7, sim.Client(1): 8})}}
	if got := new(spot).appendTexts(nil, reflect.ValueOf(&node), &printer{}); !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestTextsChangeWithAnyElement(t *testing.T) {
	list := make([]int, 2*maxItems)
	table := maps.Collect(slices.All(list))
	for _, v := range []reflect.Value{reflect.ValueOf(list), reflect.ValueOf(table)} {
		before := text(v)
		if again := text(v); again != before {
			t.Errorf("without a change: got %s, want %s", again, before)
		}
		list[0]++
		table[0]++
		if text(v) == before {
			t.Errorf("after a change: still %s", before)
		}
	}
}

func TestALimitedPrinterStopsReadingLargeValues(t *testing.T) {
	node := struct {
		nested [][]int
		number int
	}{[][]int{{1, 2, 3}}, 7}
	s, p := new(spot), &printer{limited: true, budget: 5}
	for _, nested := range []string{"[[1 2 3]]", notRead} {
		want := []sim.Field{{Name: "nested", Text: nested}, {Name: "number", Text: strconv.Itoa(node.number)}}
		if got := s.appendTexts(nil, reflect.ValueOf(&node), p); !slices.Equal(got, want) {
			t.Errorf("got %v, want %v", got, want)
		}
		node.number++
	}
}

// varied has a field for each way in which a value can change in place.
type varied struct {
	mode    mode
	done    bool
	log     []*entry
	data    []byte
	byKey   map[string][]entry
	payload any
	mixed   []any
	err     error
	due     time.Time
	next    sim.PerNode[int]
	buffers []*bytes.Buffer
	ring    []*store
}

func TestKeptTextsEqualFreshOnes(t *testing.T) {
	v := &varied{log: []*entry{{1}}, data: make([]byte, 2*maxItems), byKey: map[string][]entry{"x": {{1}}, "y": {{2}}},
		mixed: []any{0}, buffers: []*bytes.Buffer{{}}, ring: []*store{{}}}
	v.ring[0].next = v.ring[0]
	edits := []func(){
		func() {},
		func() { v.mode = 1 - v.mode },
		func() { v.done = !v.done },
		func() { v.log[len(v.log)-1].term++ },
		func() { v.log = append(v.log, slices.Repeat(v.log[:1], maxItems)...) },
		func() { v.log[0] = &entry{len(v.log)} },
		func() { v.data[len(v.data)-1]++ },
		func() { v.byKey["x"], v.byKey["y"] = v.byKey["y"], v.byKey["x"] },
		func() { v.payload = entry{1} },
		func() { v.payload = &ack{1} },
		func() { v.payload = nil },
		func() { v.mixed[0] = mode(0) },
		func() { v.mixed[0] = 0 },
		func() { v.err = errors.New(strconv.Itoa(len(v.log))) },
		func() { v.due = v.due.Add(time.Second) },
		func() { *v.next.Of(sim.Server(1))++ },
		func() { v.buffers[0].WriteByte('x') },
		func() { v.ring[0].limit++ },
	}
	for _, limited := range []bool{false, true} {
		kept, p := new(spot), &printer{limited: limited, budget: displayBudget}
		for i, edit := range slices.Concat(edits, edits) {
			edit()
			got, want := kept.appendTexts(nil, reflect.ValueOf(v), p), new(spot).appendTexts(nil, reflect.ValueOf(v), p)
			if !slices.Equal(got, want) {
				t.Fatalf("limited=%v, after edit %d:\n got %v\nwant %v", limited, i, got, want)
			}
		}
	}
}

func TestUnchangedFieldsAreNotPrintedAgain(t *testing.T) {
	v := reflect.ValueOf(&varied{log: []*entry{{1}, {2}}, data: []byte("data"), payload: &ack{1}})
	s, p := new(spot), &printer{}
	out := s.appendTexts(nil, v, p)
	if n := testing.AllocsPerRun(10, func() { s.appendTexts(out[:0], v, p) }); n > 0 {
		t.Errorf("allocations: got %v, want 0", n)
	}
}
