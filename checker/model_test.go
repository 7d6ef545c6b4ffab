package checker_test

import (
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/anishathalye/porcupine"

	"distsim/checker"
	"distsim/internal/check/visualize"
	"distsim/internal/misuse"
	"distsim/sim/history"
	"distsim/testdata/generators/histories"
)

// cell sets a key to a positive value, or reads it.
type cell struct{ key, set int }

// cells is a model that panics on a nil output, and returns its partitions in the order of a map.
func cells() porcupine.Model {
	m := fromZero(func(state, in, out any) (bool, any) {
		read := out.(int)
		if set := in.(cell).set; set > 0 {
			return true, set
		}
		return read == state, state
	})
	m.Partition = func(all []porcupine.Operation) [][]porcupine.Operation {
		return grouped(all, func(o porcupine.Operation) int { return o.Input.(cell).key })
	}
	m.DescribeOperation = func(in, out any) string { return fmt.Sprintf("cell%v -> #%d", in, out.(int)) }
	m.DescribeState = func(state any) string { return fmt.Sprint("<holds ", state) }
	return m
}

func cellsByEvent() porcupine.Model {
	m := cells()
	m.Partition = nil
	m.PartitionEvent = func(all []porcupine.Event) [][]porcupine.Event {
		return grouped(all, func(e porcupine.Event) int {
			call := slices.IndexFunc(all, func(c porcupine.Event) bool { return c.Id == e.Id })
			return all[call].Value.(cell).key
		})
	}
	return m
}

func grouped[T any](all []T, key func(T) int) [][]T {
	groups := map[int][]T{}
	for _, x := range all {
		groups[key(x)] = append(groups[key(x)], x)
	}
	return slices.Collect(maps.Values(groups))
}

func fromZero(step func(state, in, out any) (bool, any)) porcupine.Model {
	return porcupine.Model{Init: func() any { return 0 }, Step: step}
}

// inTurn makes a sequential history of pairs of input and output. An outcome can stand for the output.
func inTurn(pairs ...any) (h []history.Op) {
	for pair := range slices.Chunk(pairs, 2) {
		n, at := len(h)+1, uint64(2*len(h)+1)
		switch pair[1] {
		case history.Unknown:
			h = append(h, histories.Doubt(1, n, at, pair[0]))
		case history.Failed:
			h = append(h, histories.Refused(1, n, at, at+1, pair[0]))
		default:
			h = append(h, histories.Done(1, n, at, at+1, pair[0], pair[1]))
		}
	}
	return h
}

func drawing(r checker.Result) (string, error) {
	var page visualize.Page
	var text strings.Builder
	page.Add(visualize.Attached(r.Ops))
	err := page.Write(&text)
	return text.String(), err
}

// The operations overlap, touch, share clients and have negative times.
func TestModelAgreesWithPorcupine(t *testing.T) {
	random, legal := rand.New(rand.NewPCG(1, 2)), 0
	for range 500 {
		list := make([]porcupine.Operation, 8)
		for i := range list {
			at := random.Int64N(10) - 5
			list[i] = porcupine.Operation{ClientId: random.IntN(2), Call: at, Return: at + random.Int64N(4),
				Input: cell{random.IntN(2), random.IntN(3)}, Output: random.IntN(3)}
		}
		h, want := checker.FromPorcupine(list), checker.Violated
		if porcupine.CheckOperations(cells(), list) {
			want = checker.Holds
			legal++
		}
		a, errA := checker.Porcupine(h, cells(), 0)
		b, errB := checker.Porcupine(h, cellsByEvent(), 0)
		if got := checker.Merge(a); errA != nil || errB != nil || got.Verdict != want || got.Detail != checker.Merge(b).Detail {
			t.Fatalf("%v: got %v, %v, and by events %v, %v; want %v", h, a, errA, b, errB, want)
		}
		if back := porcupine.CheckOperations(cells(), checker.ToPorcupine(h)); back != (want == checker.Holds) {
			t.Fatalf("%v: legal after the round trip: %t, want %v", h, back, want)
		}
	}
	if legal < 50 || legal > 450 {
		t.Errorf("%d of 500 histories are legal, want a mix", legal)
	}
}

func TestModelRoundTripKeepsOutcomes(t *testing.T) {
	h := inTurn("a", nil, "b", history.Failed, "c", history.Unknown, "d", 4)
	got := fmt.Sprint(checker.FromPorcupine(checker.ToPorcupine(h)))
	if want := "[c1#1 a -> <nil> c1#3 c -> unknown c1#4 d -> 4]"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestModelOutcomes(t *testing.T) {
	const lost = history.Unknown
	counter := fromZero(func(s, _, out any) (bool, any) { return out == nil || out == s.(int)+1, s.(int) + 1 })
	strict := fromZero(func(s, _, out any) (bool, any) { return out == s.(int)+1, s.(int) + 1 })
	quiet := fromZero(func(s, _, out any) (bool, any) {
		if out != s.(int)+1 {
			return false, s
		}
		return true, out
	})
	flag := fromZero(func(s, in, out any) (bool, any) { // it takes nil for a failed swap
		if in == "swap" && out == true {
			return s == 0, 1
		}
		return in == "swap" || out == s, s
	})
	lossy := porcupine.NondeterministicModel{
		Init: func() []any { return []any{0} },
		Step: func(s, in, out any) []any {
			if in != "read" {
				return []any{s, in}
			}
			return slices.DeleteFunc([]any{s}, func(s any) bool { return out != nil && out != s })
		},
	}
	set, get, zero := cell{set: 1}, cell{}, []any{0}
	for name, c := range map[string]struct {
		model   porcupine.Model
		unknown []any
		h       []history.Op
		want    string
	}{
		"unknown with effect":    {counter, nil, inTurn("inc", lost, "inc", 2), "holds"},
		"unknown without effect": {counter, nil, inTurn("inc", lost, "inc", 1), "holds"},
		"unknown counts once":    {counter, nil, inTurn("inc", lost, "inc", 3), "violated"},
		"failed":                 {counter, nil, inTurn("inc", history.Failed, "inc", 2), "violated"},
		"nil rejected":           {strict, nil, inTurn("inc", lost, "inc", 2), "Step rejected c1#1 inc (unknown outcome"},
		"write rejected":         {strict, zero, inTurn("inc", lost, "inc", 2), "Step rejected c1#1"},
		"write rejected quietly": {quiet, zero, inTurn("inc", lost, "inc", 2), "this assumes that c1#1 inc (unknown outcome, output 0) changes no state"},
		"nil misread":            {flag, nil, inTurn("swap", lost, "read", 1), "holds"},
		"nil panics":             {cells(), nil, inTurn(set, lost, get, 1), "simtest.Porcupine(model, history.Unknown)"},
		"declared output":        {cells(), zero, inTurn(set, lost, get, 1, get, lost), "holds"},
		"read rejected":          {cells(), zero, inTurn(set, 0, get, lost, get, 0), "violated"},
		"two outputs":            {cells(), []any{0, 1}, nil, "at most one"},
		"no Step":                {porcupine.Model{}, nil, nil, "needs Init"},
		"nondeterministic":       {lossy.ToModel(), nil, inTurn(1, lost, 2, nil, "read", 1), "holds"},
		"impossible choice":      {lossy.ToModel(), nil, inTurn(1, nil, "read", lost, "read", 0, "read", 1), "violated"},
	} {
		results, err := checker.Porcupine(c.h, c.model, 0, c.unknown...)
		merged := checker.Merge(results)
		got := fmt.Sprint(merged.Verdict, ": ", merged.Detail)
		if err != nil {
			got = err.Error()
		}
		if !strings.Contains(got, c.want) {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

// contended has concurrent writes, and then a read of the initial value.
func contended(writes int) (h []history.Op) {
	for c := 1; c <= writes; c++ {
		h = append(h, histories.Done(c, 1, uint64(c), uint64(50+c), cell{set: c}, 0))
	}
	return append(h, histories.Done(1, 2, 100, 101, cell{}, 0))
}

func TestModelIsRetriedAndDrawn(t *testing.T) {
	results, err := checker.Porcupine(contended(4), cells(), 3)
	if err != nil || results[0].Verdict != checker.Unknown {
		t.Fatalf("with 3 steps: got %v, %v; want unknown", results, err)
	}
	r := results[0].Retry(0)
	if !strings.Contains(r.Detail, "cell{0 0} -> #0") || r.Ops[0].String() != "c1#2 cell{0 0} -> #0" {
		t.Errorf("got %q about %v, want the model's description of c1#2", r.Detail, r.Ops)
	}
	if page, err := drawing(r); !strings.Contains(page, "c4#1 cell{0 4}") || !strings.Contains(page, "lt;holds 4") {
		t.Errorf("the page lacks the model's descriptions, escaped; error: %v", err)
	}
}

func TestModelDrawingIsDeterministic(t *testing.T) {
	once := fromZero(func(s, _, _ any) (bool, any) { return s == 0, 1 }) // so there are many longest orders
	results, err := checker.Porcupine(contended(8), once, 0)
	if err != nil {
		t.Fatal(err)
	}
	first, _ := drawing(results[0])
	for range 10 {
		if again, err := drawing(results[0]); err != nil || again != first {
			t.Fatalf("two pages of one history differ; error: %v", err)
		}
	}
}

// Each call of each function panics in turn: in both searches, in the explanation and in the visualization.
func TestModelPanicsAreErrors(t *testing.T) {
	for _, name := range []string{"Init", "Step", "Equal", "Hash", "Partition", "PartitionEvent", "DescribeOperation", "DescribeState"} {
		for _, budget := range []checker.Budget{0, 10} {
			for n := 1; ; n++ {
				model, calls := panicking(name, n)
				results, err := checker.Porcupine(contended(3), model, budget)
				if err == nil {
					_, err = drawing(results[0])
				} else if results != nil || !errors.As(err, new(misuse.Workload)) {
					t.Fatalf("call %d of %s: got a verdict: %v, %v", n, name, results, err)
				}
				if n > 1 && *calls < n {
					break
				}
				if got := fmt.Sprint(err); !strings.Contains(got, name+" panicked") || !strings.Contains(got, "boom (model_test.go:") {
					t.Fatalf("call %d of %s: got %v, want its panic", n, name, err)
				}
			}
		}
	}
}

// panicking is a model whose function of that name panics in its n-th call.
func panicking(name string, n int) (m porcupine.Model, calls *int) {
	m, calls = cells(), new(int)
	if name == "PartitionEvent" {
		m = cellsByEvent()
	}
	m.Equal = reflect.DeepEqual
	m.Hash = func(any) uint64 { return 0 }
	field := reflect.ValueOf(&m).Elem().FieldByName(name)
	original := reflect.ValueOf(field.Interface())
	field.Set(reflect.MakeFunc(field.Type(), func(args []reflect.Value) []reflect.Value {
		*calls++
		if *calls == n {
			panic("boom")
		}
		return original.Call(args)
	}))
	return m, calls
}

func TestModelMayRenumberEvents(t *testing.T) {
	h := checker.FromPorcupine([]porcupine.Operation{
		{ClientId: 0, Input: cell{0, 1}, Output: 0, Call: 1, Return: 4},
		{ClientId: 1, Input: cell{0, 0}, Output: 0, Call: 2, Return: 3},
		{ClientId: 0, Input: cell{1, 1}, Output: 0, Call: 5, Return: 6},
		{ClientId: 1, Input: cell{1, 0}, Output: 0, Call: 7, Return: 8},
	})
	for keepsMetadata, want := range map[bool]string{true: "violated", false: "with their Metadata"} {
		m := cellsByEvent()
		m.PartitionEvent = func(all []porcupine.Event) [][]porcupine.Event {
			for i := range all {
				all[i].Id %= 2
				if !keepsMetadata {
					all[i].Metadata = nil
				}
			}
			return [][]porcupine.Event{all[:4], all[4:]}
		}
		results, err := checker.Porcupine(h, m, 0)
		if got := fmt.Sprint(checker.Merge(results).Verdict, err); !strings.Contains(got, want) {
			t.Errorf("Metadata kept: %t: got %q, want %q", keepsMetadata, got, want)
		}
	}
}
