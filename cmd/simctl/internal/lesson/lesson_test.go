package lesson

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"testing"

	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
	"distsim/internal/recording"
	"distsim/scenarios"
)

func TestMain(m *testing.M) { sweep.Main(m) }

// eager is a student who tries all answers in turn, and remembers the right ones.
type eager struct {
	bytes.Buffer // what was said
	next         int
	right        []string
}

// Read answers, one letter at a time.
func (e *eager) Read(p []byte) (int, error) {
	e.next++
	return copy(p, letter(e.next-1)+"\n"), nil
}

// Write listens.
func (e *eager) Write(p []byte) (int, error) {
	if bytes.HasPrefix(p, []byte("Right.")) || string(p) == "Right." {
		e.right = append(e.right, letter(e.next-1))
		e.next = 0
	}
	return e.Buffer.Write(p)
}

func letter(i int) string { return string(rune('a' + i)) }

func play(t *testing.T, l *Lesson, in io.Reader, out io.Writer) Result {
	t.Helper()
	done, err := l.Play(scenarios.All(), &Student{In: bufio.NewReader(in), Out: out, Width: 80})
	if err != nil || !done.Done || done.Questions < 2 {
		t.Fatalf("%+v, %v", done, err)
	}
	return done
}

// complete plays a lesson with a student who tries everything, and again with one who knows it.
func complete(t *testing.T, l *Lesson) {
	e := &eager{}
	play(t, l, e, e)
	for line := range strings.Lines(e.String()) {
		if n := len([]rune(strings.TrimSuffix(line, "\n"))); n > 80 {
			t.Errorf("a line of %d characters does not fit into a terminal:\n%s", n, line)
		}
	}
	if done := play(t, l, strings.NewReader(strings.Join(e.right, "\n")+"\n"), io.Discard); done.Right != done.Questions || done.Questions != len(e.right) {
		t.Errorf("with the right answers %v: %+v", e.right, done)
	}
}

func TestLessons(t *testing.T) {
	testlevel.Costly(t)
	for _, l := range lessons(t) {
		if slices.Contains([]string{"quorum", "unique-ids", "backup-coordinator"}, l.Name) {
			t.Run(l.Name, func(t *testing.T) { complete(t, l) })
		}
	}
}

func TestSweepLessons(t *testing.T) {
	sweep.Only(t)
	for _, l := range lessons(t) {
		t.Run(l.Name, func(t *testing.T) {
			t.Parallel()
			complete(t, l)
		})
	}
}

func lessons(t *testing.T) []*Lesson {
	t.Helper()
	all, err := All()
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// The list has every file once, with all that the catalogue says about it, and the manual
// has a row for it.
func TestCatalogue(t *testing.T) {
	entries, err := files.ReadDir("lessons")
	if err != nil {
		t.Fatal(err)
	}
	page, err := os.ReadFile("../../../../docs/reference/course.md")
	if err != nil {
		t.Fatal(err)
	}
	if len(entries) != len(order) {
		t.Errorf("%d files, and %d lessons in the list", len(entries), len(order))
	}
	for _, l := range lessons(t) {
		if l.Teaches == "" || l.Minutes < 5 || l.Minutes > 15 {
			t.Errorf("%s: %d minutes, teaches %q", l.Name, l.Minutes, l.Teaches)
		}
		if !strings.Contains(string(page), fmt.Sprintf("\n| `%s` | %d |", l.Name, l.Minutes)) {
			t.Errorf("docs/reference/course.md has no row for %s and its %d minutes", l.Name, l.Minutes)
		}
	}
}

func TestRecordingsEndTheirLessons(t *testing.T) {
	var shown []string
	for _, l := range lessons(t) {
		for _, item := range l.lastItems() {
			show, _ := item.(Show)
			name, ok := strings.CutPrefix(show.What, "recording ")
			if !ok {
				continue
			}
			shown = append(shown, name)
			x, err := recorded(name)
			if err != nil {
				t.Fatal(err)
			}
			var text strings.Builder
			if err := x.WriteText(&text, 80); err != nil || !strings.HasPrefix(text.String(), "Recording of Redis ") || !strings.Contains(text.String(), "\n✗ ") {
				t.Errorf("%s ends with\n%s%v", l.Name, &text, err)
			}
		}
	}
	slices.Sort(shown)
	if want := recording.Names(); !slices.Equal(shown, want) {
		t.Errorf("the lessons show %q, want %q", shown, want)
	}
	if _, err := recorded("../redis"); err == nil || !strings.Contains(err.Error(), "want one of redis-sentinel, ") {
		t.Errorf("an unknown name gives the error %v", err)
	}
}

// The lesson that the manual shows can be played.
func TestExample(t *testing.T) {
	page, err := os.ReadFile("../../../../docs/reference/course.md")
	if err != nil {
		t.Fatal(err)
	}
	_, text, _ := strings.Cut(string(page), "````markdown\n")
	text, _, _ = strings.Cut(text, "````")
	l, err := Parse("example.md", text)
	if err != nil {
		t.Fatal(err)
	}
	complete(t, l)
}

func TestSettingsScriptTheFirstRun(t *testing.T) {
	const head = "# T\n> scenario: split-brain\n> change: quiet, request c1 put: {key: x, value: red} at 1s\n"
	for rest, want := range map[string]string{
		"> Change: request c2 get: {key: x} at 2s\n\n`ask answer c2#1`": `c2#1: "red"`,
		"\n`try over 2 seeds`":     "2 of 2 runs violate",
		"> change: crash n9 at 1s": `t.md:4: "crash n9 at 1s": there is no node n9`,
		"> seed: 2, change: quiet": "t.md:4: change: put this setting on a line of its own",
	} {
		var out bytes.Buffer
		l, err := Parse("t.md", head+rest)
		if err == nil {
			_, err = l.Play(scenarios.All(), &Student{Out: &out})
		}
		if got := fmt.Sprint(&out, err); !strings.Contains(got, want) {
			t.Errorf("%q gives %q, want %q", rest, got, want)
		}
	}
}

// What was answered before is not asked again.
func TestResume(t *testing.T) {
	l, err := Parse("short.md", short)
	if err != nil {
		t.Fatal(err)
	}
	var out bytes.Buffer
	var reports []Result
	s := &Student{In: bufio.NewReader(strings.NewReader("b\n")), Out: &out,
		Progress: func(r Result) error { reports = append(reports, r); return nil }}
	if done, err := l.Play(scenarios.All(), s); err != nil || done != (Result{Questions: 1, Right: 1}) {
		t.Fatalf("the first half: %+v, %v\n%s", done, err, out.String())
	}
	s.Before, s.In = reports[0], bufio.NewReader(strings.NewReader("x\nb\na\n"))
	if done, err := l.Play(scenarios.All(), s); err != nil || done != (Result{Questions: 2, Right: 1, Done: true}) {
		t.Fatalf("the second half: %+v, %v\n%s", done, err, out.String())
	}
	for _, want := range []string{"the right answer is b.", "Type a letter from a to b,", "Wrong.", "the property holds"} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("%q was not said:\n%s", want, out.String())
		}
	}
}

const short = `# Short
> scenario: split-brain · about: one-primary
## How many lead?
- [ ] one
- [ ] two
` + "`leaders at 800ms`" + `
## What helps?
- [ ] a short split ` + "`fault 1 for 100ms`" + `
- [ ] a late one ` + "`fault 1 at 1s`" + `
`
