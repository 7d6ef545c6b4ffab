package main

import (
	"cmp"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"time"
)

// shell runs the commands of one page.
type shell struct {
	bin string // GOBIN, and the first folder of PATH
	tmp string // what /tmp stands for, in commands and in their output

	path string // the rest of PATH
	gate bool   // it runs no release checks
}

// result is what a command did.
type result struct {
	lines     []string // of standard output, without trailing spaces
	stderr    string
	exit      int
	wall, cpu time.Duration
}

// progress matches the lines that a test prints only if the machine is slow. Pages leave them out.
var progress = regexp.MustCompile(`(?m)^(simtest: .* so far \(.*\)|guest: still compiling .*)\n`)

func (sh shell) run(command string) result {
	// The folder goes through a variable, so that bash does not split or expand its name.
	cmd := exec.Command("bash", "-c", "CHECKOUT=$PWD\n"+strings.ReplaceAll(" "+command, " /tmp/", ` "$PAGE_TMP"/`))
	cmd.Env = append(os.Environ(), "PAGE_TMP="+sh.tmp, "DISTSIM_UNTIMED=1", "GOBIN="+sh.bin, "PATH="+sh.bin+string(os.PathListSeparator)+cmp.Or(sh.path, os.Getenv("PATH")))
	var stderr strings.Builder
	cmd.Stderr = &stderr
	start := time.Now()
	out, err := cmd.Output()
	state := cmd.ProcessState
	if state == nil {
		return result{stderr: err.Error(), exit: -1}
	}
	r := result{stderr: stderr.String(), exit: state.ExitCode(), wall: time.Since(start), cpu: state.UserTime() + state.SystemTime()}
	out = progress.ReplaceAll(out, nil)
	if text := strings.TrimRight(string(out), "\n"); text != "" {
		r.lines = strings.Split(strings.ReplaceAll(text, sh.tmp+"/", "/tmp/"), "\n")
	}
	for i, line := range r.lines {
		r.lines[i] = strings.TrimRight(line, " ")
	}
	return r
}

func (r result) times() string {
	return fmt.Sprintf("%5.1f s %5.1f CPU-s", r.wall.Seconds(), r.cpu.Seconds())
}

// withoutGo returns a shell whose PATH has everything but the go command. A folder that has it is replaced by
// one with links to its other programs.
func (sh shell) withoutGo() (shell, error) {
	folders := filepath.SplitList(os.Getenv("PATH"))
	for i, folder := range folders {
		if _, err := os.Stat(filepath.Join(folder, "go")); err != nil {
			continue
		}
		links, err := os.MkdirTemp(sh.tmp, "path")
		if err != nil {
			return sh, err
		}
		entries, err := os.ReadDir(folder)
		if err != nil {
			return sh, err
		}
		for _, e := range entries {
			if e.Name() == "go" {
				continue
			}
			if err := os.Symlink(filepath.Join(folder, e.Name()), filepath.Join(links, e.Name())); err != nil {
				return sh, err
			}
		}
		folders[i] = links
	}
	sh.path = strings.Join(folders, string(os.PathListSeparator))
	return sh, nil
}
