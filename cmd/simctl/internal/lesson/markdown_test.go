package lesson

import (
	"bufio"
	"fmt"
	"reflect"
	"strings"
	"testing"

	"distsim/scenarios"
)

const typeset = `# A short split

> minutes: 3 · scenario: split-brain · set: ops=40 · about: one-primary

How many lead?

- [ ] one — The old primary is never told.
- [ ] two — Each side has its own.

'leaders at 800ms'

## What helps?

- [ ] a shorter split 'fault 1 for 100ms' — The heartbeat comes in time.
- [ ] a later split 'fault 1 at 600ms' — Same again, see 'story'
`

// parsed reads a lesson in which ' stands for a backquote, and drops line numbers and source.
func parsed(t *testing.T, text string) *Lesson {
	t.Helper()
	l, err := Parse("x.md", strings.ReplaceAll(text, "'", "`"))
	if err != nil {
		t.Fatalf("%v in\n%s", err, text)
	}
	l.Source, l.line = "", 0
	for _, item := range l.Items() {
		if q, ok := item.(*Question); ok {
			q.Line = 0
		}
	}
	return l
}

func TestSpellingsOfALessonAreEqual(t *testing.T) {
	want := parsed(t, typeset)
	for _, replaced := range [][]string{
		{" — ", " - "}, {" — ", " -- "}, {" — ", " --- "}, {" — ", " – "}, {" — ", "—"},
		{"two — ", "two - "}, {"100ms' — ", "100ms' - "}, {"ms' — ", "ms': "},
		{" ·", ","}, {"·", "|"}, {"·", "•"}, {" ·", ";"}, {"·", "-"}, {" · ", "\n> "}, {"> ", ">"},
		{"- [", "* ["}, {"- [", "+ ["}, {"- [", "1. ["}, {"- [", "  - ["}, {"- [ ] ", "-\t[ ]  "}, {"[ ] two", "[X] two"}, {"[ ]", "[]"},
		{"side has", "side\n  has"}, {"side has", "side\nhas"}, {"again, ", "again,\n"}, {" — ", "\n  — "}, {" — ", " -\n      "},
		{"split 'fault", "split\n  'fault"}, {"\n\n'leaders", "\n  'leaders"}, {"\n\n", "\n"}, {"\n- ", "\n\n- "},
		{"How many", "<!-- two -->How many"}, {"own.", "own. <!-- right -->"}, {"\n- [ ] two", "\n<!--\n- [ ] six\n\n```\n-->\n- [ ] two"},
		{"# A short split", "A short split\n====="}, {"## What helps?", "What helps?\n---"}, {"## What helps?", "***\n### What helps? ###"},
	} {
		text := strings.ReplaceAll(typeset, replaced[0], replaced[1])
		if got := parsed(t, text); text == typeset || !reflect.DeepEqual(got, want) {
			t.Errorf("with %q for %q: got %+v with %+v", replaced[1], replaced[0], got, got.Items()[0])
		}
	}
}

// What only looks like a separator stays part of its text, as in files of earlier versions.
func TestDashesAndCommasWithinTexts(t *testing.T) {
	l := parsed(t, `# T
> scenario: split-brain
> teaches: leases, about: time - and more

Which?
- [ ] 1s - 2s
- [ ] 'a - b' - In code.
'holds'
Which?
- [ ] none - or one
- [ ] a - b — Why - not.
'holds'
Which?
- [ ] a - shorter - split 'fault 1 for 1ms'
- [ ] 'x' or 'y' - later 'fault 1 at 1s' — Why.
The end.`)
	var got []Choice
	for _, item := range l.Items()[:3] {
		got = append(got, item.(*Question).Choices...)
	}
	want := []Choice{
		{Text: "1s - 2s"}, {Text: "`a - b`", Why: "In code."}, {Text: "none - or one"}, {Text: "a - b", Why: "Why - not."},
		{Text: "a - shorter - split", Try: "fault 1 for 1ms"}, {Text: "`x` or `y` - later", Try: "fault 1 at 1s", Why: "Why."},
	}
	if !reflect.DeepEqual(got, want) || l.Teaches != "leases, about: time - and more" || l.Items()[3] != Text("The end.") {
		t.Errorf("got %q, teaches %q, items %v", got, l.Teaches, l.Items())
	}
}

func TestMarkdownInATerminal(t *testing.T) {
	for text, want := range map[string]string{
		"Steps:\n1. split\n1. wait until all servers\nhave noticed\n   * a\n   * b\n1) heal": "Steps:\n1. split\n2. wait until all servers have\n   noticed\n  - a\n  - b\n3. heal",
		"It was in\n2014. Then":                  "It was in 2014. Then",
		"- [Raft](raft.html) says\n- [x](a_(b))": "- Raft (raft.html) says\n- x (a_(b))",
		"> Note: the network\n> splits.":         "> Note: the network splits.",
		"a <!-- b\nc --> d '<!-- e -->'":         "a d `<!-- e -->`",
		"~~~\n<!-- a -->\n```\n~~~":              "    <!-- a -->\n    ```",
		"| a | b |\n|---|---|\nend":              "    | a | b |\n    |---|---|\n\nend",
		`**a** *b* _c_ d_e_f 2 * 3 * 4`:          "a b c d_e_f 2 * 3 * 4",
		`\*g\* '*h*'`:                            "*g* `*h*`",
	} {
		var out strings.Builder
		s := &Student{page: &pager{out: &out}, Width: 30}
		for _, item := range parsed(t, "# T\n> scenario: split-brain\n\n"+text).Items() {
			fmt.Fprintln(&out)
			if err := s.item(nil, item, nil); err != nil {
				t.Fatal(err)
			}
		}
		if got := strings.Trim(out.String(), "\n"); got != want {
			t.Errorf("%q:\ngot  %q\nwant %q", text, got, want)
		}
	}
}

// The changes behind "with" apply to every kind of question.
func TestQuestionsAboutChangedRuns(t *testing.T) {
	for question, want := range map[string]string{
		"often over 2 seeds":                                            ": always",
		"often over 2 seeds with fault 1 for 1ms":                       ": never",
		"often over 2 seeds with without faults":                        ": never",
		"often over 2 seeds with heal at 550ms":                         ": never",
		"often over 2 seeds with quiet":                                 ": never",
		"holds with crash n1,n2 at 100ms, about one-primary":            ": yes",
		"holds with quiet, request c1 put: {key: x, value: a} at 1s":    ": yes",
		"least ops=10,20 over 2 seeds":                                  ": none of them",
		"least ops=10, 20 over 2 seeds with fault 1 for 1ms":            ": 10",
		"holds with scenario split-brain-quorum, about linearizable":    ": yes",
		"least nodes=3,5 over 2 seeds with scenario split-brain-quorum": `the run has no property "one-primary"`,
		"often over 2 seeds with scenario split-brain-quorum":           `the run has no property "one-primary"`,
		"often about linearisable, over 2 seeds":                        `the run has no property "linearisable"`,
	} {
		var out strings.Builder
		l := parsed(t, "# T\n> scenario: split-brain, set: ops=20, about: one-primary\n'ask "+question+"'")
		_, err := l.Play(scenarios.All(), &Student{In: bufio.NewReader(strings.NewReader("")), Out: &out})
		if got := fmt.Sprint(out.String(), err); !strings.Contains(got, want) {
			t.Errorf("%s: got %s, want %s", question, got, want)
		}
	}
}
