package main

import (
	"errors"
	"fmt"
	"io"
	"math"
	"strings"
	"testing"
)

// scripted is a source that reports its figures as metric x, one a round.
type scripted []float64

func (s *scripted) measure(*workspace) (metrics, error) {
	x := (*s)[0]
	*s = (*s)[1:]
	return metrics{"x": x}, nil
}

func sectionOf(rows ...row) []section { return []section{{"name", "title", rows}} }

func TestCheckTakesBestOfUpToThree(t *testing.T) {
	for _, c := range []struct {
		figures scripted
		unused  int
		line    string
		err     error
	}{
		{scripted{2, 1, 1}, 2, "ok 2 limit 2 row", nil},
		{scripted{3, 3, 1}, 0, "ok 1 limit 2 row", nil},
		{scripted{5, 3, 4, 1}, 1, "FAIL 3 limit 2 row", errExceeded},
	} {
		var out strings.Builder
		err := check(&out, newMeter(nil, 3), sectionOf(row{what: "no limit"}, row{2, goal{}, count, &c.figures, "x", "row"}))
		line := strings.Join(strings.Fields(out.String()), " ")
		if line != c.line || !errors.Is(err, c.err) || len(c.figures) != c.unused {
			t.Errorf("got %q, %v, %d rounds unused; want %q, %v, %d", line, err, len(c.figures), c.line, c.err, c.unused)
		}
	}
}

func TestCheckFailsWithoutFigures(t *testing.T) {
	for _, r := range []row{
		{what: "no limit"},
		{2, goal{}, count, &scripted{1}, "y", "missing metric"},
		{2, goal{}, count, &scripted{math.NaN()}, "x", "NaN"},
	} {
		if check(io.Discard, newMeter(nil, 3), sectionOf(r)) == nil {
			t.Errorf("%s: passed, want an error", r.what)
		}
	}
}

func TestTableJudgesMediansAndSkipsWithoutCargo(t *testing.T) {
	t.Setenv("PATH", t.TempDir())
	shared := &scripted{9, 1, 2}
	var out strings.Builder
	measured, err := printTables(&out, newMeter(&workspace{t.Context(), t.TempDir()}, 3), sectionOf(
		row{0, atMost(2), count, shared, "x", "a"},
		row{0, atMost(1), count, shared, "x", "b"},
		row{0, atLeast(2), count, shared, "x", "c"},
		row{0, atLeast(3), count, shared, "x", "d"},
		row{0, goal{}, times, shared, "x", "e"},
		row{0, atLeast(10), count, peer("turmoil"), "x", "f"},
	))
	const want = `| title | goal | measured | |
|---|---|---|---|
| a | ≤ 2 | 2 | met |
| b | ≤ 1 | 2 | missed |
| c | ≥ 2 | 2 | met |
| d | ≥ 3 | 2 | missed |
| e |  | 2.00× |  |
| f | ≥ 10 |  | skipped: no cargo |

`
	if err != nil || out.String() != want {
		t.Errorf("got %v and\n%swant\n%s", err, &out, want)
	}
	if got := fmt.Sprint(measured[5:]); got != "[[title e 2.00×] [title f ]]" {
		t.Errorf("the record gets %s", got)
	}
}

func TestPick(t *testing.T) {
	if got, err := pick(sections(), []string{"peers", "kernel"}); err != nil || names(got) != "peers, kernel" {
		t.Errorf("got %s, %v; want peers, kernel", names(got), err)
	}
	if _, err := pick(sections(), []string{"pears"}); err == nil {
		t.Error("an unknown section was accepted")
	}
}
