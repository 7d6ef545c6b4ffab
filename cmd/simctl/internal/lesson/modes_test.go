package lesson

import (
	"reflect"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"

	"distsim/internal/dev/sweep"
)

// A test gives one try. Before the course it does not tell what is right.
func TestModes(t *testing.T) {
	for mode, tells := range map[Mode]bool{Pretest: false, Posttest: true} {
		l, err := Parse("short.md", short+"> mode: "+string(mode))
		if err != nil {
			t.Fatal(err)
		}
		var out strings.Builder
		if done := play(t, l, strings.NewReader("a\na\n"), &out); done.Right != 1 {
			t.Errorf("%s: %+v, want one right answer", mode, done)
		}
		for _, text := range []string{"Wrong: the answer is b.", "Right."} {
			if strings.Contains(out.String(), text) != tells {
				t.Errorf("%s: says %q: want %v:\n%s", mode, text, tells, &out)
			}
		}
	}
}

// The runs choose the answers that the test has an explanation for.
func TestSweepTests(t *testing.T) {
	sweep.Only(t)
	before, after, err := Tests()
	if err != nil || before.Mode != Pretest || after.Mode != Posttest {
		t.Fatalf("%+v, %+v, %v", before, after, err)
	}
	var answers, out strings.Builder
	for _, item := range before.Items() {
		if q, ok := item.(*Question); ok {
			for i, c := range q.Choices {
				if c.Why != "" {
					answers.WriteString(letter(i) + "\n")
				}
			}
		}
	}
	if done := play(t, after, strings.NewReader(answers.String()), &out); done.Right != done.Questions {
		t.Errorf("%+v:\n%s", done, &out)
	}
}

func TestLessonsAsEditorsSaveThem(t *testing.T) {
	want, err := Parse("short.md", short)
	if err != nil {
		t.Fatal(err)
	}
	utf16, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(short)
	if err != nil {
		t.Fatal(err)
	}
	for name, text := range map[string]string{"UTF-16": utf16, "BOM": "\ufeff" + short,
		"CRLF": strings.ReplaceAll(short, "\n", "\r\n"), "no-break spaces": strings.ReplaceAll(short, " ", "\u00a0")} {
		if got, err := Parse("short.md", text); err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("%s: got %+v, %v", name, got, err)
		}
	}
}
