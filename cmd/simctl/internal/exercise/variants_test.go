package exercise

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/bluekeyes/go-gitdiff/gitdiff"

	"distsim/cmd/simctl/internal/lab"
	"distsim/cmd/simctl/internal/lab/watch"
)

// variant is one way to solve an exercise, or not to.
type variant struct {
	name  string
	files map[string]string // source by file name
	says  string            // what the failing test must say; "" if it must pass
}

// variants are the skeleton, the right solutions and the mistakes of an exercise.
func variants(t *testing.T, e Exercise) []variant {
	t.Helper()
	root := filepath.Join("testdata", e.Name)
	handout, err := e.Handout()
	if err != nil {
		t.Fatal(err)
	}
	skeleton := map[string]string{}
	for name, text := range handout.Files {
		if strings.HasSuffix(name, ".go") {
			skeleton[name] = string(text)
		}
	}
	solution := sources(t, filepath.Join(root, "solution"), skeleton)
	all := []variant{{name: "skeleton", files: skeleton, says: " violated"}, {name: "solution", files: solution}}
	patches, _ := filepath.Glob(filepath.Join(root, "*", "*.patch"))
	for _, file := range patches {
		all = append(all, patched(t, file, solution))
	}
	for i := range all {
		all[i].name = e.Name + "-" + all[i].name
		code := map[string][]byte{}
		for name, text := range all[i].files {
			if !strings.HasSuffix(name, "_test.go") {
				code[name] = []byte(text)
			}
		}
		if reason := handout.Refusal(handout.Module, code); reason != "" {
			t.Errorf("%s is refused: %s", all[i].name, reason)
		}
	}
	return all
}

// sources are the Go files of a folder, over others.
func sources(t *testing.T, dir string, over map[string]string) map[string]string {
	t.Helper()
	all := map[string]string{}
	for name, text := range over {
		all[name] = text
	}
	names, _ := filepath.Glob(filepath.Join(dir, "*.go"))
	if len(names) == 0 {
		t.Fatalf("%s has no Go files", dir)
	}
	for _, name := range names {
		all[filepath.Base(name)] = read(t, name)
	}
	return all
}

func read(t *testing.T, file string) string {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

var head = regexp.MustCompile(`^(?:Right: .+|Wrong: .+\nSays: (.+))\n\n`)

// patched applies a patch to the solution.
func patched(t *testing.T, file string, solution map[string]string) variant {
	t.Helper()
	text := read(t, file)
	says := head.FindStringSubmatch(text)
	diffs, _, err := gitdiff.Parse(strings.NewReader(text))
	if err != nil || says == nil || len(diffs) != 1 {
		t.Fatalf("%s: want a line with Right:, or lines with Wrong: and Says:, and then a diff of one file (%v)", file, err)
	}
	v := variant{name: strings.TrimSuffix(filepath.Base(file), ".patch"), files: map[string]string{}, says: says[1]}
	for name, source := range solution {
		v.files[name] = source
	}
	var edited bytes.Buffer
	if err := gitdiff.Apply(&edited, strings.NewReader(solution[diffs[0].NewName]), diffs[0]); err != nil {
		t.Fatalf("%s no longer applies to the solution: %v", file, err)
	}
	v.files[diffs[0].NewName] = edited.String()
	return v
}

// overlayOf writes an overlay that has the variants as the packages built/v0 and so on, and their test as built.
func overlayOf(t *testing.T, all []variant) string {
	t.Helper()
	dir := t.TempDir()
	here, err := os.Getwd()
	if err != nil {
		t.Fatal(err)
	}
	replace := map[string]string{}
	add := func(pkg, name, text string) {
		file := filepath.Join(dir, fmt.Sprintf("%d.go", len(replace)))
		if err := os.WriteFile(file, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
		replace[filepath.Join(here, "built", pkg, name)] = file
	}
	testName := regexp.MustCompile(`func (Test\w+)\(`)
	var imports, calls strings.Builder
	for i, v := range all {
		for name, text := range v.files {
			add(fmt.Sprintf("v%d", i), strings.Replace(name, "_test.go", ".go", 1), text)
		}
		fmt.Fprintf(&imports, "\tv%d \"distsim/cmd/simctl/internal/exercise/built/v%d\"\n", i, i)
		for _, test := range testName.FindAllStringSubmatch(v.files["exercise_test.go"], -1) {
			fmt.Fprintf(&calls, "\tt.Run(%q, v%d.%s)\n", v.name+"."+test[1], i, test[1])
		}
	}
	add("", "built_test.go", fmt.Sprintf("package built\n\nimport (\n\t\"testing\"\n\n%s)\n\nfunc Test(t *testing.T) {\n%s}\n", &imports, &calls))
	overlay, err := json.Marshal(map[string]any{"Replace": replace})
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, "overlay.json"), overlay, 0o666); err != nil {
		t.Fatal(err)
	}
	return filepath.Join(dir, "overlay.json")
}

// build compiles all variants into one test binary.
func build(t *testing.T, all []variant) string {
	t.Helper()
	binary := filepath.Join(t.TempDir(), "variants.test.exe")
	cmd := exec.Command("go", "test", "-c", "-vet=off", "-ldflags=-w", "-overlay", overlayOf(t, all), "-o", binary, "./built")
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("the variants do not compile: %v\n%s", err, out)
	}
	return binary
}

// try runs the tests of one variant, and reads their output as exercise check does. With 0 seeds it runs those of go test.
func (v variant) try(t *testing.T, binary string, seeds int) {
	t.Helper()
	cmd := exec.Command(binary, "-test.run", "^Test$/^"+v.name+`\.`)
	cmd.Dir = t.TempDir()
	cmd.Env = append(os.Environ(), "SIM_SHRINK=0", "SIM_SEEDS=", "SIM_SEED=", "SIM_PLAN=", "SIM_TIME=", "GOGC=400")
	if seeds > 0 {
		cmd.Env = append(cmd.Env, fmt.Sprint("SIM_SEEDS=", seeds))
	}
	out, err := cmd.CombinedOutput()
	var output lab.Output
	fmt.Fprintf(&output, "%s\n%s\n", out, watch.Finished)
	result := output.Result(err == nil, seeds)
	switch {
	case v.says == "" && result.Verdict != lab.Solved:
		t.Errorf("a right solution is not solved: %s\n%s", result.Reason, out)
	case v.says == "":
	case result.Verdict != lab.NotSolved || result.Plan == "" && !strings.Contains(v.says, "non-determinism"): // such a run cannot be replayed
		t.Errorf("the verdict is %q, and the plan %q:\n%s", result.Verdict, result.Plan, out)
	case !strings.Contains(strings.ToLower(strings.Join(strings.Fields(result.Details), " ")), strings.ToLower(v.says)):
		t.Errorf("it fails, but does not say %q:\n%s", v.says, result.Details)
	case strings.Contains(result.Details, "Config."):
		t.Errorf("it advises a student to change the test:\n%s", result.Details)
	}
	t.Logf("%s after %d seeds and %v of CPU time: %s", result.Verdict, result.Seeds, cmd.ProcessState.UserTime(), result.Reason)
}
