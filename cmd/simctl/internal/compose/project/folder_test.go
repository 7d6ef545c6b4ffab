package project

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
)

// references are the ways in which a file names another, which is FILE.
var references = map[string]string{
	"env_file":            "  s: {command: a, env_file: [{path: FILE, required: false}]}",
	"secret":              "  s: {command: a, secrets: [k]}\nsecrets: {k: {file: FILE}}",
	"config":              "  s: {command: a, configs: [k]}\nconfigs: {k: {file: FILE}}",
	"extends":             "  s: {extends: {file: FILE, service: a}}",
	"include":             "include: [FILE]",
	"override of include": "include: [{path: [empty.yaml, FILE]}]",
	"env_file of include": "include: [{path: empty.yaml, env_file: FILE}]",
}

func TestOnlyBindMountsLeaveTheFolder(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("symbolic links need a privilege on Windows")
	}
	dir := tree{"empty.yaml": "", "../outside/f": "", "../outside/.env": ""}.write(t)
	outside := filepath.Join(filepath.Dir(dir), "outside")
	t.Setenv("HOME", outside)
	must(t, os.Symlink("../outside/f", filepath.Join(dir, "link")))
	must(t, os.Symlink(outside, filepath.Join(dir, "linked")))
	load := func(text string) (*Project, error) {
		must(t, os.WriteFile(filepath.Join(dir, "compose.yaml"), []byte(services(text)["compose.yaml"]), 0o644))
		return Load(Request{Dir: dir})
	}
	for _, file := range []string{"../outside/f", outside + "/f", "~/f", "link", "linked/f", "$PWD/../outside/f"} {
		for name, text := range references {
			if _, err := load(strings.ReplaceAll(text, "FILE", file)); err == nil || !strings.Contains(err.Error(), "outside the working directory") {
				t.Errorf("%s %s: got %v, want it refused as outside", name, file, err)
			}
		}
		if file == "link" {
			file = "./link"
		}
		p, err := load("  s: {command: a, volumes: ['" + strings.Replace(file, "linked", "./linked", 1) + ":/f']}")
		must(t, err)
		equal(t, "binds of "+file, p.service(t, "s").Binds, []Bind{{outside + "/f", "/f"}})
	}
	for _, folder := range []string{"../outside", "linked"} {
		_, err := load("include: [{path: empty.yaml, project_directory: " + folder + "}]")
		wantError(t, err, "outside the working directory")
	}
	for _, file := range []string{"../outside/f", outside + "/f", "link"} {
		_, err := Load(Request{Dir: dir, Files: []string{file}})
		wantError(t, err, "outside the working directory")
	}
	must(t, os.Symlink("../outside/.env", filepath.Join(dir, ".env")))
	_, err := load("")
	wantError(t, err, "cannot read .env: it is outside")
}

func TestDockerfileOutsideIsNotRead(t *testing.T) {
	_, err := Load(Request{Dir: services("  s: {build: ..}").with("../Dockerfile", "FROM x\nCMD private").write(t)})
	wantError(t, err, "command: TODO")
}

// lines repeats a format, in which %[1]d counts from 1 and %[2]d from 0.
func lines(n int, format string) string {
	var text strings.Builder
	for i := range n {
		fmt.Fprintf(&text, format+"%.0[3]s\n", i+1, i, "")
	}
	return text.String()
}

func TestLimits(t *testing.T) {
	includes := services("include: [0.yaml]").with("12.yaml", "")
	for i := range 12 {
		includes[fmt.Sprint(i, ".yaml")] = fmt.Sprintf("include: [%[1]d.yaml, %[1]d.yaml, %[1]d.yaml]", i+1)
	}
	for _, c := range []struct {
		name  string
		files tree
		want  string
	}{
		{"size", services("#" + strings.Repeat("a", maxFileSize)), "larger than 1 MiB"},
		{"size of .env", services("").with(".env", strings.Repeat("a", maxFileSize+1)), "larger than 1 MiB"},
		{"nesting", services("x-a: " + strings.Repeat("[", maxNesting) + strings.Repeat("]", maxNesting)), "more than 32 deep"},
		{"anchor in itself", services("x-a: &a {<<: *a}"), "contains itself"},
		{"aliases", services("x-0: &a0 a\n" + lines(20, "x-%[1]d: &a%[1]d [*a%[2]d, *a%[2]d, *a%[2]d]")), "more than 20000 values"},
		{"aliases of a long text", services("x-a: &a " + strings.Repeat("a", 100_000) + "\n" + lines(200, "x-%[1]d: *a")), "16 MiB of text"},
		{"list", services("x-a:\n" + lines(maxEntries+1, "- %[1]d")), "more than 1000 items"},
		{"mapping", services(lines(maxEntries, "  s%[1]d: {}")), "more than 1000 keys"},
		{"tags", services(lines(maxTags+1, "  s%[1]d: !reset null")), "more than 500 values with !reset"},
		{"documents", services(lines(maxDocuments, "---\nname: a%[1]d")), "more than 100 files"},
		{"merges", services("  s:\n    environment: &a\n" + lines(900, "    - A%[1]d=1") + "  t: {environment: *a}\n" + lines(90, "---\nname: a%[1]d")), "more than 100000 values"},
		{"includes", includes, "more than 100 files"},
		{"cycle of includes", services("include: [compose.yaml]"), "in a cycle"},
		{"cycle of extends", services("  a: {extends: b}\n  b: {extends: a}"), "in a cycle"},
		{"cycle of extends across files", services("  a: {extends: {file: compose.yaml, service: a}}"), "in a cycle"},
		{"copies by extends", services("  s0:\n    environment:\n" + lines(900, "    - A%[1]d=1") + lines(100, "  s%[1]d: {extends: s0}")), "more than 20000 values"},
		{"variables that double", services("").with(".env", "T_0=aaaaaaaa\n"+lines(60, "T_%[1]d=$T_%[2]d$T_%[2]d")), "16 MiB of text"},
		{"variables in the name", services("name: '" + strings.Repeat("${T_A:-a}", 100_000) + "'"), "too many variables"},
		{"variables in a long line", services("  s: {command: '" + strings.Repeat("${T_A:-a}", 10_000) + "'}"), "too many variables"},
	} {
		t.Run(c.name, func(t *testing.T) {
			_, err := Load(Request{Dir: c.files.write(t)})
			wantError(t, err, c.want)
		})
	}
}
