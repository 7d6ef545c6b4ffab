//go:build linux && amd64

package compose

import (
	"cmp"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"distsim/cmd/simctl/internal/compose/project"
	"distsim/faults"
	"distsim/internal/guests/guesttrace"
	"distsim/sim"
	"distsim/sim/simtest"
)

// folder writes executable files into a new folder, by default an empty Compose file.
func folder(t testing.TB, files map[string]string) string {
	t.Helper()
	dir, err := filepath.EvalSymlinks(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	if files == nil {
		files = map[string]string{"compose.yaml": ""}
	}
	for name, content := range files {
		file := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(file, []byte(content), 0o755); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

// script is a service that runs a shell command.
func script(name string, role project.Role, command string, needs ...project.Dependency) project.Service {
	return project.Service{Name: name, Role: role, Command: []string{"sh", "-c", command}, DependsOn: needs}
}

func after(service string, c project.Condition) project.Dependency {
	return project.Dependency{Service: service, Condition: c}
}

// projectOf fills in the defaults of services.
func projectOf(dir string, services ...project.Service) *project.Project {
	for i := range services {
		s := &services[i]
		s.Replicas, s.Dir, s.Role = max(s.Replicas, 1), cmp.Or(s.Dir, project.Folder), cmp.Or(s.Role, project.Server)
	}
	return &project.Project{Dir: dir, Services: services}
}

// listen is a command that opens a port, and exits with status 0 after so many seconds.
func listen(seconds string) string {
	return `perl -e 'socket S, 2, 1, 0; bind S, pack("Snx12", 2, 80); listen S, 1; sleep ` + seconds + `'`
}

// loaded reads a Compose file with these services, beside some files.
func loaded(t *testing.T, services string, files map[string]string) *project.Project {
	t.Helper()
	all := map[string]string{"compose.yaml": "services:\n" + services}
	maps.Copy(all, files)
	p, err := project.Load(project.Request{Dir: folder(t, all)})
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// runOf runs a project once, with these faults.
func runOf(t *testing.T, p *project.Project, entries ...faults.Entry) *simtest.Outcome {
	t.Helper()
	return runUnder(t, faults.Semantics, p, entries...)
}

// runUnder is runOf with some semantics.
func runUnder(t *testing.T, semantics int, p *project.Project, entries ...faults.Entry) *simtest.Outcome {
	t.Helper()
	test, err := Open(t.Context(), p, t.Logf)
	if err != nil {
		t.Fatal(err)
	}
	cfg := test.Config
	cfg.Records, cfg.Settle = true, -1
	plan := faults.Plan{Version: faults.Version, Semantics: semantics, Seed: 1, Faults: append([]faults.Entry{}, entries...)}
	cfg.Adapt, cfg.Faults = false, faults.Model{}
	o, err := simtest.Replay(cfg, plan, test.Build)
	if err != nil {
		t.Fatal(err)
	}
	return o
}

// logOf has the lines that all nodes have printed, each after the name of its node.
func logOf(o *simtest.Outcome) string {
	var log strings.Builder
	for _, r := range o.Result.Trace.Records() {
		if r.Kind == sim.KindLog && !guesttrace.IsCommandNote(&r) {
			log.WriteString(o.Result.Trace.NodeNames[r.Node] + ": " + r.Text + "\n")
		}
	}
	return log.String()
}

// requireLog fails unless a run has passed, and has printed exactly some lines.
func requireLog(t *testing.T, o *simtest.Outcome, lines ...string) {
	t.Helper()
	if want := strings.Join(lines, "\n") + "\n"; o.Failed() || logOf(o) != want {
		t.Fatalf("the log is\n%swant\n%sand a run that passes: %v", logOf(o), want, o.Findings)
	}
}

// requireFailure fails unless a run has violated a property, and its detail has some parts.
func requireFailure(t *testing.T, o *simtest.Outcome, property string, parts ...string) {
	t.Helper()
	if !o.Failed() || o.Findings[0].Property != property {
		t.Fatalf("the findings are %v, want a violation of %s; the log is\n%s", o.Findings, property, logOf(o))
	}
	for _, part := range parts {
		if !strings.Contains(o.Findings[0].Detail, part) {
			t.Errorf("%q lacks %q", o.Findings[0].Detail, part)
		}
	}
}
