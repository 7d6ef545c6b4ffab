package recorded

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"distsim/internal/dev/testlevel"
)

func TestPlainMapsAreReadAsAllOthers(t *testing.T) {
	const text = `{:index 0, :time 10, :type :invoke, :process 0, :f :txn, :value [[:append "x" 1] [:r 2 nil]]}
{:type :ok :process 0 :time 20 :f :txn :value [[:append "x" 1] [:r 2 []]] :key nil}\r
{:process 1, :type :invoke, :f :txn, :value [[:r "x" nil]], :f :read, :node "n1"}
{:process 1, :type :ok, :f :txn, :value [[:r "x" [1]]]}`
	const noise = `{}[]:," 01an-;#\` + "\n"
	for seed := range testlevel.Size[uint64](300, 3000) {
		draw, damaged := rand.New(rand.NewPCG(seed, 4)), []byte(strings.ReplaceAll(text, `\r`, "\r"))
		for range seed % 3 {
			damaged[draw.IntN(len(damaged))] = noise[draw.IntN(len(noise))]
		}
		want, got := eventsOf(t, damaged, false), eventsOf(t, damaged, true)
		if got != want {
			t.Fatalf("seed %d:\n%s\n got %s\nwant %s", seed, damaged, got, want)
		}
	}
}

// eventsOf lists the events of a text, and its error. With plain, the short cut is tried first.
func eventsOf(t *testing.T, text []byte, plain bool) string {
	s, err := open("h", bytes.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	read := s.generalMap
	if plain {
		read = s.ednMap
	}
	var list strings.Builder
	for r, _ := s.blank(); r != end && err == nil; r, _ = s.blank() {
		err = read(s.upcoming(), func(e *event) error { _, err := fmt.Fprintf(&list, "%+v\n", *e); return err })
	}
	return fmt.Sprint(list.String(), err)
}

func TestValuesWrittenTwiceAreFoundInAnyOrder(t *testing.T) {
	var w writtenValues
	values := []Value{"2", "10", "1", "3", "11", `"a"`}
	for i, v := range values {
		if _, again := w.add(v, i); again {
			t.Errorf("%s counts as written before", v)
		}
	}
	for i, v := range values {
		if line, again := w.add(v, 99); !again || line != i {
			t.Errorf("%s was written in line %d, %v; want line %d", v, line, again, i)
		}
	}
}
