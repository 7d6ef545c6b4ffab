package cli_test

import (
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/pflag"

	"distsim/cmd/simctl/cli"
	"distsim/cmd/simctl/internal/export"
	"distsim/internal/dev/testlevel"
)

// This file is a law: no output flag of any command replaces an input, a foreign file or an edited plan.

// An output says how to try a flag that writes. The flag and its value are appended to args.
type output struct {
	args   string // may read p.yaml, h.jsonl and shard.json
	costly bool   // only its refusals are tried, which come before the work
}

var fileOutputs = map[string]output{
	"run --out":              {args: "run --plan p.yaml broken"},
	"run --html":             {args: "run --plan p.yaml broken"},
	"run --history":          {args: "run stale-read --set ops=4"},
	"replay --html":          {args: "replay p.yaml"},
	"replay --history":       {args: "replay stale-read --set ops=4"},
	"shrink --out":           {args: "shrink p.yaml"},
	"explain --out":          {args: "explain p.yaml"},
	"fixed --out":            {args: "fixed p.yaml"},
	"export --out":           {args: "export p.yaml --format mermaid"},
	"export --images":        {args: "export p.yaml", costly: true},
	"check --html":           {args: "check h.jsonl"},
	"hunt --junit":           {args: "hunt p.yaml --seeds 7-7"},
	"test --junit":           {args: "test", costly: true},
	"maelstrom test --junit": {args: "maelstrom test -w echo --bin none", costly: true},
	"stress --junit":         {args: "stress", costly: true},
	"stress --html":          {args: "stress", costly: true},
	"lesson --state":         {args: "lesson", costly: true},
	"zoo --build":            {args: "zoo put-then-check --root ROOT", costly: true},
}

var folderOutputs = map[string]output{
	"hunt --out":   {args: "hunt broken --seeds 7-7 --shrink"},
	"hunt --html":  {args: "hunt broken --seeds 7-7 --shrink"},
	"merge --html": {args: "merge shard.json"},
	"weaken --out": {args: "weaken raft --seeds 1-3 --only erased-disk"},
	"test --html":  {args: "test", costly: true},
}

// triedElsewhere are folders of plans that take a build to fill.
var triedElsewhere = map[string]string{
	"test --out":           "it is the flag of hunt",
	"maelstrom test --out": "it is the flag of hunt",
	"zoo --out":            "TestKeepSparesAnEditedPlan in package zoo",
}

// inputFlags only read, in every command that has them.
var inputFlags = []string{"plan", "plans", "known", "root", "lesson", "file", "env-file", "nodes-file", "mount", "schema", "bin"}

// takesPath matches the placeholder of a flag's value, or the help of a flag that has none.
var takesPath = regexp.MustCompile(`(?i)\x60[^\x60]*(file|dir|folder|path)[^\x60]*\x60|^write |^save |^$`)

func TestEveryFlagWithAPathIsClassified(t *testing.T) {
	unseen := slices.Concat(slices.Collect(maps.Keys(fileOutputs)), slices.Collect(maps.Keys(folderOutputs)), slices.Collect(maps.Keys(triedElsewhere)))
	for _, cmd := range cli.AllCommands() {
		cmd.Flags().VisitAll(func(f *pflag.Flag) {
			name := strings.TrimPrefix(cmd.CommandPath(), "simctl ") + " --" + f.Name
			if i := slices.Index(unseen, name); i >= 0 {
				unseen = slices.Delete(unseen, i, i+1)
			} else if strings.HasPrefix(f.Value.Type(), "string") && takesPath.MatchString(f.Usage) && !slices.Contains(inputFlags, f.Name) {
				t.Errorf("%s takes a path; add it to fileOutputs, folderOutputs or inputFlags", name)
			}
		})
	}
	if len(unseen) > 0 {
		t.Errorf("no command has the flags %q", unseen)
	}
}

// precious are files that no output may replace, by name.
func precious(t *testing.T) map[string]string {
	in := fixtureIn(t, t.TempDir())
	in.run("run", "broken", "--seed", "7", "--out", "p.yaml")
	plan := in.read("p.yaml")
	return map[string]string{
		"p.yaml":         plan,
		"edited.yaml":    strings.Replace(plan, "seed: 7", "seed: 8", 1),
		"commented.yaml": "# found on Monday\n" + plan,
		"by-hand.yaml":   calmPlan,
		"shard.json":     in.run("hunt", "calm", "--seeds", "1-2", "--shard", "1/1", "--json").stdout,
		"h.jsonl":        `{"process":1,"type":"invoke","f":"read","value":null}` + "\n" + `{"process":1,"type":"ok","f":"read","value":3}` + "\n",
		"main.go":        "package main\n",
		"mine.html":      "<!doctype html>\n<html lang=\"en\"><head><meta charset=\"utf-8\">\n<title>Mine</title>",
		"pom.xml":        "<?xml version=\"1.0\"?>\n<project/>\n",
	}
}

// prepare returns a folder with some files, and a function that runs the command there with a value for its flag.
func (o output) prepare(t *testing.T, flag string, files map[string]string) (*invocation, func(value string) result) {
	in := fixtureIn(t, t.TempDir())
	in.real = !strings.Contains(o.args, "p.yaml") && !strings.Contains(o.args, "broken")
	for name, text := range files {
		in.write(name, text)
	}
	args := strings.Fields(o.args)
	if i := slices.Index(args, "ROOT"); i >= 0 {
		var err error
		args[i], err = filepath.Abs("../../..")
		in.do(err)
	}
	return in, func(value string) result {
		return in.run(append(slices.Clip(args), flag[strings.Index(flag, "--"):], value)...)
	}
}

// wantKept fails unless the files are as they were.
func (i *invocation) wantKept(files map[string]string) {
	i.t.Helper()
	for name, text := range files {
		if i.read(name) != text {
			i.t.Errorf("%s was replaced", name)
		}
	}
}

func TestNoOutputReplacesAFile(t *testing.T) {
	testlevel.Costly(t)
	files := precious(t)
	for flag, o := range fileOutputs {
		t.Run(flag, func(t *testing.T) {
			in, run := o.prepare(t, flag, files)
			in.do(os.Symlink("p.yaml", filepath.Join(in.dir, "link")))
			names := append(slices.Sorted(maps.Keys(files)), "link")
			if o.costly {
				names = []string{"p.yaml", "main.go"}
			}
			for _, name := range names {
				if r := run(name); r.code != 2 || !strings.Contains(r.stderr, name) {
					t.Errorf("%s: exit %d, want 2 and an error that names it\n%s", name, r.code, r.stderr)
				}
			}
			in.wantKept(files)
			if o.costly {
				return
			}
			for range 2 {
				if r := run("own"); r.code == 2 || in.read("own") == "" {
					t.Errorf("its own output: exit %d\n%s", r.code, r.stderr)
				}
			}
		})
	}
}

func TestNoOutputReplacesAFileInAFolder(t *testing.T) {
	testlevel.Costly(t)
	files := precious(t)
	for flag, o := range folderOutputs {
		t.Run(flag, func(t *testing.T) {
			in, run := o.prepare(t, flag, files)
			if strings.HasSuffix(flag, "--html") {
				in.write("public/index.html", files["mine.html"])
				refuses(t, run("public"), "index.html exists")
				in.wantKept(map[string]string{"public/index.html": files["mine.html"]})
			}
			if o.costly {
				return
			}
			written := func() []string {
				if r := run("own"); r.code == 2 {
					t.Fatalf("exit 2\n%s", r.stderr)
				}
				names, _ := filepath.Glob(filepath.Join(in.dir, "own", "*"))
				return names
			}
			first := written()
			if again := written(); len(first) == 0 || !slices.Equal(again, first) {
				t.Fatalf("it has written %q, and then %q; want the same files", first, again)
			}
			edited := map[string]string{}
			for _, path := range first { // shrunk files sort first, so each is edited while its original is not
				if name := filepath.Join("own", filepath.Base(path)); filepath.Base(name) != "index.html" {
					edited[name] = files["edited.yaml"]
					in.write(name, edited[name])
					if before := len(first); len(written()) <= before {
						t.Errorf("beside an edited %s, nothing new was written", name)
					}
				}
			}
			in.wantKept(edited)
		})
	}
}

func TestExportReplacesOnlyItsOwnFormat(t *testing.T) {
	testlevel.Costly(t)
	in := &invocation{t: t, dir: t.TempDir(), real: true}
	for _, f := range export.Formats() {
		in.run("export", "stale-read", "--set", "ops=4", "--format", f.Name, "-o", f.Name)
		for _, other := range export.Formats() {
			if got := other.Is([]byte(in.read(f.Name))); got != (other.Name == f.Name) {
				t.Errorf("the format %s takes the output of %s for its own: %v", other.Name, f.Name, got)
			}
		}
	}
}
