package words

import (
	"strings"
	"testing"
)

func TestCutsLeaveNoQuotationOpen(t *testing.T) {
	filler := strings.Repeat("word ", 20)
	for text, want := range map[string]string{
		`eval "` + filler + `" 1 ` + filler:           `eval "word word …" word word`,
		filler + `"` + filler + `" end`:               `word word word "… word " end`,
		`set a '{"b": "c…' nx`:                        `set a '{"b": "c…"' nx`,
		`Parse (INSERT INTO sessions ` + filler + `)`: `Parse (INSERT INTO sessions … word word )`,
		`a 5" disk`: `a 5" disk`,
	} {
		if got := Quote(text, 30); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func FuzzQuoteKeepsItsEnds(f *testing.F) {
	f.Add(strings.Repeat("é1 \"x\" ", 40), "x", 30)
	f.Add(strings.Repeat("a-b.c", 9)+" k1) "+strings.Repeat("é", 50), "k1", 20)
	f.Fuzz(func(t *testing.T, text, keep string, most int) {
		got := Quote(text, 20+most&127, keep)
		if whole := Quote(text, 1<<20); got != whole && !strings.Contains(got, "…") {
			t.Errorf("%q is cut to %q without a mark", whole, got)
		}
	})
}

func TestShapeMasksNumbers(t *testing.T) {
	for text, want := range map[string]string{
		"charged c1.3 for 12.50.":          "charged # for #.",
		`200 OK ["c1.1","c2.10"]`:          `200 OK ["#"]`,
		`SELECT v WHERE k = $1 [$1="k-7"]`: `SELECT v WHERE k = $1 [$1="#"]`,
	} {
		if got := Shape(text, Of(text)); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestQuoteKeepsTheValueOfAKey(t *testing.T) {
	others := strings.Repeat("c2.1:aborted ", 10)
	if got := Quote("map["+others+"c1.3:committed "+others+"]", 60, "c1.3"); !strings.Contains(got, "c1.3:committed") {
		t.Errorf("got %q, want c1.3 with its value", got)
	}
}
