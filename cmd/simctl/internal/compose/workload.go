package compose

import (
	_ "embed"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"slices"
	"strings"

	"distsim/cmd/simctl/internal/compose/project"
	"distsim/internal/guests/container"
	"distsim/internal/semantics"
)

var (
	//go:embed shell.sh
	shellScript string

	//go:embed stop-faults.sh
	stopFaultsScript string // for runs without the rule SuspendFaults

	//go:embed suspend-faults.sh
	suspendFaultsScript string
)

// Where a workload has those.
const shellFile, stopFaultsFile = "/run/distsim/shell", "/run/distsim/stop-faults"

// A workload is what a service mounts below project.TemplateFolder.
type workload struct {
	service  *project.Service
	files    nodeFiles
	commands []*command
	programs []string // the files that those lead to, and their interpreters
	notes    []string
	refusals []error
}

func (w *workload) all() []*command {
	if w == nil {
		return nil
	}
	return w.commands
}

// readWorkload finds the test commands of a service.
func readWorkload(p *project.Project, s *project.Service) (*workload, error) {
	w := &workload{service: s, files: nodeFiles{project: p.Dir, binds: bindsOf(s)}}
	for _, folder := range w.entries(project.TemplateFolder) {
		if !folder.IsDir() {
			w.notCommand(folder, "it is in no template; mount its folder at "+project.TemplateFolder+"/main", kindOf(path.Base(folder.name)) != "")
			continue
		}
		for _, e := range w.entries(folder.name) {
			w.add(e)
		}
	}
	if len(w.commands) == 0 && len(w.refusals) == 0 {
		w.refuse("there is no test command, such as %s/main/%srun", project.TemplateFolder, singleton)
	}
	return w, errors.Join(w.refusals...)
}

func (w *workload) refuse(format string, args ...any) {
	w.refusals = append(w.refusals, &project.Refusal{Service: w.service.Name, Key: "volumes", Why: fmt.Sprintf(format, args...)})
}

// entries lists a folder without its helpers and hidden files.
func (w *workload) entries(folder string) (all []entry) {
	names, err := w.files.list(folder)
	if err != nil {
		w.refuse("%v", err)
	}
	for _, name := range names {
		if strings.HasPrefix(name, "helper_") || strings.HasPrefix(name, ".") || name == "__pycache__" {
			continue
		}
		if e, err := w.files.find(path.Join(folder, name)); err != nil {
			w.refuse("%v", err)
		} else {
			all = append(all, e)
		}
	}
	return all
}

func (w *workload) add(e entry) {
	k := kindOf(path.Base(e.name))
	switch {
	case k == "":
		w.notCommand(e, fmt.Sprintf("its name has no known prefix; begin it with helper_, or with one of %s", kinds), !e.IsDir() && e.Perm()&0o111 != 0)
	case !e.IsRegular():
		w.notCommand(e, "it is not a file; commands must be directly in their template", true)
	case strings.Contains(e.name, "\n") || strings.TrimSpace(e.name) != e.name:
		w.refuse("%q has a line break in its name, or a space at its end; rename it", e.name)
	default:
		w.commands = append(w.commands, &command{strings.TrimPrefix(e.name, project.TemplateFolder+"/"), k, w.service})
		w.programs = append(w.programs, e.target)
		if interpreter := interpreterOf(e.source); interpreter != "" {
			w.programs = append(w.programs, interpreter)
		}
	}
}

// notCommand refuses an entry that seems to be meant as a command, and notes any other.
func (w *workload) notCommand(e entry, why string, meant bool) {
	if meant {
		w.refuse("%s cannot be run: %s", e.name, why)
	} else {
		w.notes = append(w.notes, fmt.Sprintf("services.%s.volumes: %s is not run: %s", w.service.Name, e.name, why))
	}
}

// interpreterOf is the program that a script names in its first line, also through env; "" if it names none.
func interpreterOf(source string) string {
	f, err := os.Open(source)
	if err != nil {
		return "" // the search for the script itself says so
	}
	defer f.Close()
	beginning, _ := io.ReadAll(io.LimitReader(f, 256))
	line, _, _ := strings.Cut(string(beginning), "\n")
	line, isScript := strings.CutPrefix(line, "#!")
	words := strings.Fields(line)
	switch {
	case !isScript || len(words) == 0:
		return ""
	case path.Base(words[0]) != "env":
		return words[0]
	}
	if i := slices.IndexFunc(words[1:], func(word string) bool { return word[0] != '-' && !strings.Contains(word, "=") }); i >= 0 {
		return words[1+i]
	}
	return ""
}

// asShell adds what the shell needs that starts the commands, and returns the command and the variables of the node.
func (w *workload) asShell(options *container.Options, files map[string]string) (command, env []string) {
	own := w.service.Command
	options.Binds = w.files.binds
	options.Programs = slices.Concat(w.programs, own[:min(len(own), 1)], []string{"setsid"})
	files[shellFile] = shellScript
	files[stopFaultsFile] = stopFaultsScript
	options.Settings.AddFile(semantics.SuspendFaults, stopFaultsFile, suspendFaultsScript)
	return append([]string{"/bin/sh", shellFile}, own...), withDefaults([]string{"ANTITHESIS_STOP_FAULTS=" + stopFaultsFile}, w.service.Env...)
}
