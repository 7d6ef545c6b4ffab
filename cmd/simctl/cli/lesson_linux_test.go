package cli_test

import (
	"bufio"
	"fmt"
	"strings"
	"testing"
)

// studyOnTerminal types a line at each prompt of mine.md, and returns what was shown before each and after the last.
func (i *invocation) studyOnTerminal(t *testing.T, lines ...string) (screens []string) {
	t.Helper()
	near, far := openPTY(t)
	cmd := i.command("lesson", "./mine.md", "--state", "me.json")
	cmd.Stdin, cmd.Stdout, cmd.Stderr = far, far, far
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	far.Close()
	output, screen := bufio.NewScanner(near), ""
	output.Split(bufio.ScanBytes)
	for output.Scan() {
		screen += output.Text()
		if !strings.HasSuffix(screen, "q: quit -- ") && !strings.HasSuffix(screen, "your answer: ") {
			continue
		}
		if len(screens) == len(lines) {
			t.Fatalf("one prompt too many:\n%s", screen)
		}
		fmt.Fprintln(near, lines[len(screens)])
		screens = append(screens, screen)
		screen = ""
	}
	if code := exitCode(t, cmd.Wait()); code != 0 || len(screens) != len(lines) {
		t.Fatalf("exit %d after %d of %d prompts:\n%s", code, len(screens), len(lines), screen)
	}
	return append(screens, screen)
}

func TestLessonShowsAScreenAtATime(t *testing.T) {
	in := &invocation{t: t, dir: t.TempDir(), real: true}
	in.write("mine.md", strings.ReplaceAll(ownLesson, "## ", strings.Repeat("\nText.\n", 15)+"## "))
	for _, screen := range in.studyOnTerminal(t, "", "b", "q") {
		if strings.Count(screen, "\n") > 24 {
			t.Errorf("more than a screen:\n%s", screen)
		}
	}
	in.studyOnTerminal(t, "", "q") // at a question
	const done = "Done. 2 of 2"
	if screens := in.studyOnTerminal(t, "", "a"); !strings.Contains(screens[0], "Already answered") || !strings.Contains(screens[2], done) {
		t.Errorf("the lesson does not resume after its first question: %q", screens)
	}

	piped := in.command("lesson", "./mine.md")
	piped.Stdin = strings.NewReader("q\nb\na\n")
	if got := terminalOutput(t, piped); !strings.Contains(got, done) || strings.Contains(got, "Enter") {
		t.Errorf("with piped input:\n%s", got)
	}
	near, far := openPTY(t)
	defer far.Close()
	fmt.Fprint(near, "b\na\n\x04")
	piped = in.command("lesson", "./mine.md")
	piped.Stdin = far
	if got, err := piped.Output(); err != nil || !strings.Contains(string(got), done) {
		t.Errorf("with piped output: %v\n%s", err, got)
	}
}
