// Command readme runs the commands that a Markdown page shows and compares what
// they print with what the page says.
//
//	go run ./.ci/readme [-update] [-gate] PAGE.md...
//
// It looks at fenced blocks marked console. A line "$ command" is run by bash
// in the current directory; the lines up to the next command are its expected
// output. A line "…" stands for any number of lines, and … inside a line for
// any text. A trailing "# exit N" on the command says which exit code is
// expected; the default is 0.
//
// With -update it rewrites the output that differs, and keeps the lines "…". A
// command with another exit code still fails, and its output stays as it is.
//
// With -gate it lists, but does not run, the commands of a block that directly
// follows the line <!-- release check -->.
//
// It installs simctl in a temporary GOBIN, which comes first in PATH. Two pages
// run at a time. Each has a folder of its own in place of /tmp/, and must write
// nowhere else. A page with the comment <!-- without go --> has no go in PATH.
package main

import (
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"

	"golang.org/x/sync/errgroup"

	"distsim/internal/self"
)

func main() {
	update := flag.Bool("update", false, "rewrite the page with what the commands print, keeping its lines …")
	gate := flag.Bool("gate", false, "leave out the blocks that are release checks")
	flag.Parse()
	if flag.NArg() == 0 {
		fmt.Fprintln(os.Stderr, "usage: go run ./.ci/readme [-update] [-gate] PAGE.md...")
		os.Exit(2)
	}
	failed, err := checkAll(flag.Args(), *update, *gate)
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(2)
	}
	if failed > 0 {
		fmt.Printf("FAIL: %d of the commands\n", failed)
		os.Exit(1)
	}
}

// checkAll returns the number of commands that differ from their pages.
func checkAll(pages []string, update, gate bool) (int64, error) {
	root, err := os.MkdirTemp("", "readme")
	if err != nil {
		return 0, err
	}
	defer os.RemoveAll(root)
	bin := filepath.Join(root, "bin")
	if err := copyShared(bin); err != nil {
		return 0, err
	}
	const install = "go install " + self.Simctl
	r := shell{bin: bin, tmp: root}.run(install)
	if r.exit != 0 {
		return 0, fmt.Errorf("%s: %s", install, r.stderr)
	}
	fmt.Println(r.times(), install)

	var failed atomic.Int64
	var group errgroup.Group
	group.SetLimit(2)
	for _, page := range pages {
		group.Go(func() error {
			tmp, err := os.MkdirTemp(root, "")
			if err != nil {
				return err
			}
			n, err := check(os.Stdout, shell{bin: bin, tmp: tmp, gate: gate}, page, update)
			failed.Add(int64(n))
			return err
		})
	}
	err = group.Wait()
	return failed.Load(), err
}

// copyShared puts the simctl that DISTSIM_SIMCTL names, if any, into bin. go install links no other if it is up to date.
func copyShared(bin string) error {
	shared := os.Getenv("DISTSIM_SIMCTL")
	if shared == "" {
		return nil
	}
	program, err := os.ReadFile(shared)
	if err != nil {
		return err
	}
	if err := os.Mkdir(bin, 0o755); err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(bin, "simctl"), program, 0o755)
}

// noGo marks a page whose commands run without the go command.
const noGo = "<!-- without go -->"

// releaseCheck marks the next block as one that the gate leaves out.
const releaseCheck = "<!-- release check -->"

// step is one command of a page.
type step struct {
	line    int // of the command, from 1
	command string
	exit    int
	want    []string
	release bool // its block is a release check
}

func check(log io.Writer, sh shell, page string, update bool) (failed int, err error) {
	text, err := os.ReadFile(page)
	if err != nil {
		return 0, err
	}
	steps := parse(string(text))
	if !slices.ContainsFunc(steps, func(s step) bool { return !s.release }) {
		return 0, fmt.Errorf("%s: no console block with a command for the gate", page)
	}
	if strings.Contains(string(text), noGo) {
		if sh, err = sh.withoutGo(); err != nil {
			return 0, err
		}
	}
	shown := make([][]string, len(steps))
	for i, s := range steps {
		shown[i] = s.want
		if s.release && sh.gate {
			fmt.Fprintf(log, "left to the release checks: %s:%d: $ %s\n", page, s.line, s.command)
			continue
		}
		r := sh.run(s.command)
		if update && r.exit == s.exit {
			shown[i] = refresh(r.lines, s.want)
		}
		report := fmt.Sprintf("%s %s:%d: $ %s\n", r.times(), page, s.line, s.command)
		if r.exit != s.exit || !matches(r.lines, shown[i]) {
			failed++
			report += fmt.Sprintf("FAIL: exit %d, want %d; printed:\n%s\n--- the page says:\n%s\n--- standard error:\n%s\n",
				r.exit, s.exit, strings.Join(r.lines, "\n"), strings.Join(s.want, "\n"), r.stderr)
		}
		fmt.Fprint(log, report) // in one write, because another page prints too
	}
	if update {
		err = os.WriteFile(page, []byte(rewrite(string(text), steps, shown)), 0o644)
	}
	return failed, err
}

func parse(text string) []step {
	var steps []step
	var in, release bool
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		switch {
		case strings.HasPrefix(line, "```"):
			in = !in && strings.TrimSpace(line) == "```console"
			release = i > 0 && lines[i-1] == releaseCheck
		case !in:
		case strings.HasPrefix(line, "$ "):
			s := newStep(i+1, line[2:])
			s.release = release
			steps = append(steps, s)
		case len(steps) > 0:
			s := &steps[len(steps)-1]
			s.want = append(s.want, line)
		}
	}
	return steps
}

var exitNote = regexp.MustCompile(`\s+# exit (\d+)$`)

func newStep(line int, command string) step {
	s := step{line: line, command: command}
	if m := exitNote.FindStringSubmatch(command); m != nil {
		s.exit, _ = strconv.Atoi(m[1])
		s.command = strings.TrimSuffix(command, m[0])
	}
	return s
}

// matches compares output with a page's lines and their wildcards.
func matches(got, want []string) bool {
	for len(want) > 0 && want[len(want)-1] == "" {
		want = want[:len(want)-1]
	}
	pattern := "^"
	for i, line := range want {
		if i > 0 && want[i-1] != gap {
			pattern += "\n"
		}
		if line == gap {
			pattern += "(?:.*\n?)*?"
			continue
		}
		parts := strings.Split(line, "…")
		for j := range parts {
			parts[j] = regexp.QuoteMeta(strings.TrimRight(parts[j], " "))
		}
		pattern += strings.Join(parts, ".*")
	}
	return regexp.MustCompile(pattern + "$").MatchString(strings.Join(got, "\n"))
}
