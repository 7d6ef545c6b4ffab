package steps

import (
	"maps"
	"reflect"
	"slices"
	"testing"

	"distsim/sim"
)

func TestTextsShowPerNode(t *testing.T) {
	var node struct{ next sim.PerNode[int] }
	*node.next.Of(sim.Server(2)) = 7
	*node.next.Of(sim.Client(1)) = 8
	want := []sim.Field{{Name: "next", Text: sim.Summary(map[sim.NodeID]int{sim.Server(2): 7, sim.Client(1): 8})}}
	if got := texts(reflect.ValueOf(&node), path{}, text); !slices.Equal(got, want) {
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
	text, nested := limited(5), reflect.ValueOf([][]int{{1, 2, 3}})
	first, second, number := text(nested), text(nested), text(reflect.ValueOf(7))
	if first != "[[1 2 3]]" || second == first || number != "7" {
		t.Errorf("got %q, then %q and %q", first, second, number)
	}
}
