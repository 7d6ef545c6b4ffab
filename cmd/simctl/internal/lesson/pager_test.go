package lesson

import (
	"bufio"
	"strings"
	"testing"

	"distsim/scenarios"
)

// reader keeps what was shown before each line that it types. It goes on at a pause, and answers a and b in turn.
type reader struct {
	strings.Builder
	screens []string
	answers int
}

func (r *reader) Read(p []byte) (int, error) {
	screen := r.String()
	r.Reset()
	r.screens = append(r.screens, screen)
	if strings.HasSuffix(screen, morePrompt) {
		return copy(p, "\n"), nil
	}
	r.answers++
	return copy(p, letter(r.answers%2)+"\n"), nil
}

func TestPagesFitTheScreenAndLoseNothing(t *testing.T) {
	long := "```\n" + strings.Repeat(strings.Repeat("界", 50)+"\n", 7) + "```\n"
	l, err := Parse("x.md", strings.Replace(short, "## What", long+"## What", 1)+"\n`story`\n`beside without faults`\n")
	if err != nil {
		t.Fatal(err)
	}
	screens := func(size func() (int, int)) []string {
		r := &reader{}
		done, err := l.Play(scenarios.All(), &Student{In: bufio.NewReader(r), Out: r, Width: 40, Ask: true, Screen: size})
		if err != nil || done != (Result{Questions: 2, Right: 2, Done: true}) {
			t.Fatalf("%+v, %v", done, err)
		}
		return append(r.screens, r.String())
	}
	whole := screens(nil)
	if len(whole) != 3 || !strings.Contains(whole[2], "The same seed with `without faults`:\nNo property is violated") {
		t.Fatalf("without a screen, want two questions and then both runs: %q", whole)
	}
	for _, rows := range []int{7, 12, 26} {
		pages := screens(func() (int, int) { return 40, rows })
		for _, page := range pages {
			if rowsOf(page, 40) > rows || strings.Contains(page, "──") != strings.HasSuffix(page, "your answer: ") {
				t.Errorf("this exceeds %d rows, or splits a question:\n%s", rows, page)
			}
		}
		if got := strings.ReplaceAll(strings.Join(pages, ""), morePrompt, ""); got != strings.Join(whole, "") {
			t.Errorf("%d rows change the text to\n%s", rows, got)
		}
	}
}

func TestRowsOf(t *testing.T) {
	for text, want := range map[string]int{"\n": 1, "abc\n": 1, "abcd\n\n": 3, "界界界": 3, "abe\u0301": 1} {
		if got := rowsOf(text, 3); got != want {
			t.Errorf("%q takes %d rows of 3 columns, want %d", text, got, want)
		}
	}
}
