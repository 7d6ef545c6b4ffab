//go:build linux && amd64

package compose

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"distsim/cmd/simctl/internal/compose/project"
)

const shebang = "#!/bin/sh\n"

// mounting is a workload with pairs of a path in the project and a path below the folder of templates.
func mounting(dir, name string, pairs ...string) project.Service {
	s := project.Service{Name: name, Role: project.Workload}
	for pair := range slices.Chunk(pairs, 2) {
		s.Binds = append(s.Binds, project.Bind{Source: filepath.Join(dir, pair[0]), Target: filepath.Join(project.TemplateFolder, pair[1])})
	}
	return s
}

func link(t *testing.T, dir, name, to string) {
	t.Helper()
	if err := os.Symlink(to, filepath.Join(dir, name)); err != nil {
		t.Fatal(err)
	}
}

func TestTheWaysToMountCommands(t *testing.T) {
	dir := folder(t, map[string]string{
		"test/v1/main/singleton_driver_a":          shebang + "echo a",
		"test/v1/main/helper_lib":                  "",
		"test/v1/main/helper_dir/anytime_never":    "",
		"test/v1/main/__pycache__/anytime_a.pyc":   "",
		"test/v1/helper_shared/parallel_driver_no": "",
		"scripts/b.sh":                             shebang + "echo b",
	})
	for name, pairs := range map[string][]string{
		"a template": {"test/v1/main", "main"},
		"v1":         {"test/v1", "."},
		"above v1":   {"test", ".."},
		"a file":     {"test/v1/main/singleton_driver_a", "main/singleton_driver_a"},
	} {
		t.Run(name, func(t *testing.T) {
			pairs = append(pairs, "scripts/b.sh", "main/finally_b")
			requireLog(t, runOf(t, projectOf(dir, mounting(dir, "w", pairs...))), "w: a", "w: b")
		})
	}
}

func TestCommandsCanBeLinks(t *testing.T) {
	dir := folder(t, map[string]string{"main/helper_any": shebang + `echo "${0##*/} in $PWD"`, "scripts/any.sh": shebang + `echo "${0##*/}"`})
	link(t, dir, "main/first_beside", "helper_any")
	link(t, dir, "main/singleton_driver_in the project", "../scripts/any.sh")
	link(t, dir, "main/finally_in_the_node", "/opt/guest/scripts/any.sh")
	w := mounting(dir, "w", "main", "main")
	w.Dir = "/opt/guest/scripts"
	requireLog(t, runOf(t, projectOf(dir, w)), "w: first_beside in /opt/guest/scripts", "w: singleton_driver_in the project", "w: finally_in_the_node")
}

func TestTemplatesThatAreRefused(t *testing.T) {
	outside := filepath.Join(folder(t, map[string]string{"script": shebang}), "script")
	for _, c := range []struct {
		file, content, linkTo string
		plain                 bool // it has no x bit
		want                  string
	}{
		{file: "main/paralel_driver_a", content: shebang, want: "main/paralel_driver_a cannot be run: its name has no known prefix"},
		{file: "main/finally_a", content: shebang, plain: true, want: "finally_a is not executable"},
		{file: "main/finally_a", content: "echo", want: "neither an executable nor a script"},
		{file: "main/finally_a", content: "#!/bin/sh\r\n", want: "carriage return"},
		{file: "main/finally_a", content: "#!/usr/bin/env -S no-such-language -x\n", want: "no-such-language is not in"},
		{file: "main/finally_a", content: "#!/no/such/language\n", want: "no file /no/such/language"},
		{file: "main/finally_a/file", want: "it is not a file"},
		{file: "main/finally_a", linkTo: "missing", want: "which the node does not have"},
		{file: "main/finally_a", linkTo: "finally_a", want: "which the node does not have"},
		{file: "main/finally_a", linkTo: outside, want: "which the node does not have"},
		{file: "anytime_a", content: shebang, want: "it is in no template"},
		{file: "other/first_a", content: shebang, want: "the test template other has no driver"},
	} {
		files := map[string]string{"main/anytime_a": shebang}
		if c.linkTo == "" {
			files[c.file] = c.content
		}
		dir := folder(t, files)
		if c.linkTo != "" {
			link(t, dir, c.file, c.linkTo)
		}
		if c.plain {
			removeXBit(t, dir, c.file)
		}
		if _, err := Open(t.Context(), projectOf(dir, mounting(dir, "w", ".", ".")), t.Logf); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%+v: the error is %v", c, err)
		}
	}
	dir := folder(t, map[string]string{"main/helper_a": ""})
	if _, err := Open(t.Context(), projectOf(dir, mounting(dir, "w", ".", ".")), t.Logf); err == nil || !strings.Contains(err.Error(), "there is no test command") {
		t.Errorf("without commands, the error is %v", err)
	}
}

func removeXBit(t *testing.T, dir, name string) {
	t.Helper()
	if err := os.Chmod(filepath.Join(dir, name), 0o644); err != nil {
		t.Fatal(err)
	}
}

func TestOtherFilesOfATemplateAreNoted(t *testing.T) {
	dir := folder(t, map[string]string{"main/anytime_a": shebang, "main/data.json": "", "main/lib/util.py": ""})
	removeXBit(t, dir, "main/data.json")
	test, err := Open(t.Context(), projectOf(dir, mounting(dir, "w", ".", ".")), t.Logf)
	if err != nil {
		t.Fatal(err)
	}
	if len(test.Notes) != 2 || !strings.Contains(test.Notes[0], "main/data.json is not run") || !strings.Contains(test.Notes[1], "main/lib is not run") {
		t.Errorf("the notes are %q", test.Notes)
	}
}
