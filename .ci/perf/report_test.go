package main

import (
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

func TestTableFailsWithoutFigures(t *testing.T) {
	for _, r := range []row{
		{goal{}, count, &scripted{1}, "y", "missing metric"},
		{goal{}, count, &scripted{math.NaN()}, "x", "NaN"},
	} {
		if _, err := printTables(io.Discard, newMeter(nil, 1), sectionOf(r)); err == nil {
			t.Errorf("%s: passed, want an error", r.what)
		}
	}
}

func TestTableJudgesMediansAndSkipsWithoutCargo(t *testing.T) {
	t.Setenv("PATH", t.TempDir())
	shared := &scripted{9, 1, 2}
	var out strings.Builder
	measured, err := printTables(&out, newMeter(&workspace{t.Context(), t.TempDir()}, 3), sectionOf(
		row{atMost(2), count, shared, "x", "a"},
		row{atMost(1), count, shared, "x", "b"},
		row{atLeast(2), count, shared, "x", "c"},
		row{atLeast(3), count, shared, "x", "d"},
		row{goal{}, times, shared, "x", "e"},
		row{atLeast(10), count, peer("turmoil"), "x", "f"},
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
