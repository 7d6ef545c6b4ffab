package main

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"distsim/internal/atomicfile"
)

// memoryKiB limits the data of a test.
const memoryKiB = 2 << 20

// A runner runs the test binary, and keeps the outcomes.
type runner struct {
	options
	scratch string
	saved   string // the file of the journal
	journal journal
}

// A journal has what is known of one test binary with one set of settings.
type journal struct {
	Version  int
	CPU      time.Duration // of the unmutated test
	Remarks  []string      // of the unmutated test
	Active   []string      // the ids of the mutants that change a step
	Outcomes map[int]outcome
}

const journalVersion = 1

func (r *runner) binary() string { return filepath.Join(r.scratch, "mutants.test") }

// prepare builds the test, and runs it without a mutant unless a journal has that run.
func (r *runner) prepare(sources map[string]string) error {
	if err := r.build(sources); err != nil {
		return err
	}
	binary, err := os.ReadFile(r.binary())
	if err != nil {
		return err
	}
	settings := slices.DeleteFunc(os.Environ(), func(s string) bool {
		return !strings.HasPrefix(s, "SIM_") && !strings.HasPrefix(s, "RAPID_")
	})
	slices.Sort(settings)
	key := sha256.Sum256(fmt.Append(binary, r.test, r.cpuSeconds, settings))
	r.saved = filepath.Join(r.state, fmt.Sprintf("%x.json", key[:12]))
	text, err := os.ReadFile(r.saved)
	if err == nil && json.Unmarshal(text, &r.journal) == nil && r.journal.Version == journalVersion {
		return nil
	}
	return r.runUnmutated()
}

func (r *runner) build(sources map[string]string) error {
	replace := map[string]string{}
	for path, source := range sources {
		replace[path] = filepath.Join(r.scratch, fmt.Sprintf("source%d.go", len(replace)))
		if err := os.WriteFile(replace[path], []byte(source), 0o666); err != nil {
			return err
		}
	}
	if r.added != "" {
		added, err := filepath.Abs(r.added)
		if err != nil {
			return err
		}
		replace[filepath.Join(r.folder, filepath.Base(added))] = added
	}
	overlay := filepath.Join(r.scratch, "overlay.json")
	if err := writeJSON(overlay, map[string]any{"Replace": replace}); err != nil {
		return err
	}
	out, err := exec.Command("go", "test", "-C", r.folder, "-c", "-vet=off", "-overlay", overlay, "-o", r.binary()).CombinedOutput()
	if _, missing := os.Stat(r.binary()); err != nil || missing != nil {
		return fmt.Errorf("cannot build the tests of %s with the mutants:\n%s", r.folder, out)
	}
	return nil
}

func (r *runner) runUnmutated() error {
	trace := filepath.Join(r.scratch, "trace")
	if err := os.WriteFile(trace, nil, 0o666); err != nil {
		return err
	}
	out, process, err := r.run(time.Hour, "DISTSIM_MUTANT=0", "DISTSIM_MUTANT_TRACE="+trace)
	if err != nil {
		return err
	}
	if !process.Success() || !strings.Contains(out, "--- PASS: ") {
		return fmt.Errorf("%s must run and pass without a mutant, but its output ends with:\n%s", r.test, out[max(0, len(out)-3000):])
	}
	active, err := os.ReadFile(trace)
	if err != nil {
		return err
	}
	if len(active) == 0 {
		return fmt.Errorf("%s runs none of the mutated code in its own binary; name files that it links", r.test)
	}
	r.journal = journal{journalVersion, cpuOf(process), remarks(out), strings.Fields(string(active)), map[int]outcome{}}
	return writeJSON(r.saved, r.journal)
}

func (r *runner) outcomeOf(id int) (outcome, error) {
	if known, ok := r.journal.Outcomes[id]; ok {
		return known, nil
	}
	if !slices.Contains(r.journal.Active, strconv.Itoa(id)) {
		return outcome{Kind: inactive}, nil
	}
	limit := (10*time.Second + 5*r.journal.CPU).Round(time.Second)
	if r.cpuSeconds > 0 {
		limit = time.Duration(r.cpuSeconds) * time.Second
	}
	out, process, err := r.run(limit, "DISTSIM_MUTANT="+strconv.Itoa(id))
	if err != nil {
		return outcome{}, err
	}
	var o outcome
	switch {
	case process.Success():
		o = passed(out, r.journal.Remarks)
	case process.Exited():
		o = failed(out)
	case cpuOf(process) > limit*2/3: // on a busy machine, the kernel enforces the limit early
		o = outcome{killed, "it hangs"}
	default:
		return outcome{}, fmt.Errorf("the test was stopped from outside (%v); repeat the command to resume", process)
	}
	r.journal.Outcomes[id] = o
	return o, writeJSON(r.saved, r.journal)
}

// run runs the test within limits. A test that blocks uses no CPU time, so it also has a generous limit of real time.
func (r *runner) run(cpu time.Duration, env ...string) (string, *os.ProcessState, error) {
	dir, err := r.freshFolder()
	if err != nil {
		return "", nil, err
	}
	limited := fmt.Sprintf(`ulimit -t %d && ulimit -d %d && exec "$@"`, cpu/time.Second, memoryKiB)
	cmd := exec.Command("sh", "-c", limited, "sh", r.binary(), "-test.v", "-test.run=^("+r.test+")$", "-test.timeout="+(20*cpu).String())
	cmd.Dir = dir
	cmd.Env = slices.Concat(os.Environ(), env, []string{"SIM_SHRINK=0", "SIM_WORKERS=0", "TMPDIR=" + filepath.Dir(dir)})
	out, err := cmd.CombinedOutput()
	if cmd.ProcessState == nil {
		return "", nil, err
	}
	return string(out), cmd.ProcessState, nil
}

// freshFolder mirrors the package's folder with a copy of its testdata. A failing test saves a plan there,
// which must reach neither the sources nor the next mutant.
func (r *runner) freshFolder() (string, error) {
	dir := filepath.Join(r.scratch, "run", filepath.Base(r.folder))
	entries, err := os.ReadDir(r.folder)
	err = errors.Join(err, os.RemoveAll(filepath.Dir(dir)), os.MkdirAll(dir, 0o777))
	for _, entry := range entries {
		from, to := filepath.Join(r.folder, entry.Name()), filepath.Join(dir, entry.Name())
		if entry.Name() == "testdata" {
			err = errors.Join(err, os.CopyFS(to, os.DirFS(from)))
		} else {
			err = errors.Join(err, os.Symlink(from, to))
		}
	}
	return dir, err
}

func cpuOf(p *os.ProcessState) time.Duration { return p.UserTime() + p.SystemTime() }

// writeJSON replaces a file in one step, so that a kill leaves no half of it.
func writeJSON(path string, value any) error {
	text, err := json.Marshal(value)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
		return err
	}
	return atomicfile.Write(path, text, 0o666)
}
