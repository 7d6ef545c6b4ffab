//go:build linux

package laws

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"go.yaml.in/yaml/v4"

	"distsim/cmd/simctl/internal/compose"
	"distsim/cmd/simctl/internal/compose/project"
	"distsim/internal/advice"
	"distsim/sim"
	"distsim/sim/simtest"
	"distsim/testdata/generators/ocitest"
)

const testdata = "../../../../testdata"

// projects has a subject for each folder of testdata/laws with a laws.yaml beside a compose.yaml.
func projects(t *testing.T) (all []subject) {
	t.Helper()
	files, err := filepath.Glob(testdata + "/laws/*/laws.yaml")
	if len(files) == 0 {
		t.Fatalf("found no project: %v", err)
	}
	for _, file := range files {
		name := filepath.Base(filepath.Dir(file))
		s := subject{name: name, audience: advice.Compose, define: projectIn(name)}
		text, err := os.ReadFile(file)
		if err == nil {
			err = yaml.Load(text, &s, yaml.WithKnownFields())
		}
		if err != nil {
			t.Fatalf("%s: %v", file, err)
		}
		all = append(all, s)
	}
	return all
}

func projectIn(folder string) func(*testing.T, string) (simtest.Config, func(*sim.World)) {
	return func(t *testing.T, bugs string) (simtest.Config, func(*sim.World)) {
		t.Helper()
		dir, err := filepath.Abs(filepath.Join(testdata, "laws", folder))
		if err != nil {
			t.Fatal(err)
		}
		p, err := project.Load(project.Request{Dir: dir, Variables: map[string]string{"BUGS": bugs}})
		if err != nil {
			t.Fatal(err)
		}
		if p.Images != nil {
			p.Images[0].Path = imageOf(t, folder)
		}
		test, err := compose.Open(t.Context(), p, nil)
		if err != nil {
			t.Fatal(p.Explain(err))
		}
		return test.Config, test.Build
	}
}

// imageOf writes a layout with the one that a project names.
func imageOf(t *testing.T, project string) string {
	t.Helper()
	if project == "proxied" {
		return ocitest.Images{"example/perl": ocitest.Image(ocitest.Config{}, ocitest.Base(t, "perl", "grep"))}.Layout(t.TempDir())
	}
	system := ocitest.Base(t, strings.Fields("chown date mkdir redis-cli redis-server setpriv sync timeout tr")...)
	config := ocitest.Config{Volumes: map[string]struct{}{"/data": {}}}
	return ocitest.Images{"example/redis": ocitest.Image(config, system)}.Layout(t.TempDir())
}
