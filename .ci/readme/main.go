// Command readme runs the commands that a Markdown page shows and compares what
// they print with what the page says.
//
//	go run ./.ci/readme [-update] PAGE.md...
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
	"strconv"
	"strings"
	"sync/atomic"

	"golang.org/x/sync/errgroup"
)

func main() {
	update := flag.Bool("update", false, "rewrite the page with what the commands print, keeping its lines …")
	flag.Parse()
	if flag.NArg() == 0 {
		fmt.Fprintln(os.Stderr, "usage: go run ./.ci/readme [-update] PAGE.md...")
		os.Exit(2)
	}
	failed, err := checkAll(flag.Args(), *update)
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
func checkAll(pages []string, update bool) (int64, error) {
	root, err := os.MkdirTemp("", "readme")
	if err != nil {
		return 0, err
	}
	defer os.RemoveAll(root)
	bin := filepath.Join(root, "bin")
	const install = "go install distsim/cmd/simctl"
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
			n, err := check(os.Stdout, shell{bin: bin, tmp: tmp}, page, update)
			failed.Add(int64(n))
			return err
		})
	}
	err = group.Wait()
	return failed.Load(), err
}

// noGo marks a page whose commands run without the go command.
const noGo = "<!-- without go -->"

// step is one command of a page.
type step struct {
	line    int // of the command, from 1
	command string
	exit    int
	want    []string
}

func check(log io.Writer, sh shell, page string, update bool) (failed int, err error) {
	text, err := os.ReadFile(page)
	if err != nil {
		return 0, err
	}
	steps := parse(string(text))
	if len(steps) == 0 {
		return 0, fmt.Errorf("%s: no console block with a command", page)
	}
	if strings.Contains(string(text), noGo) {
		if sh, err = sh.withoutGo(); err != nil {
			return 0, err
		}
	}
	shown := make([][]string, len(steps))
	for i, s := range steps {
		r := sh.run(s.command)
		shown[i] = s.want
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
	in := false
	for i, line := range strings.Split(text, "\n") {
		switch {
		case strings.HasPrefix(line, "```"):
			in = !in && strings.TrimSpace(line) == "```console"
		case !in:
		case strings.HasPrefix(line, "$ "):
			steps = append(steps, newStep(i+1, line[2:]))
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
