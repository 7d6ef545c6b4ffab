//go:build linux && (amd64 || arm64)

package guest_test

import (
	"fmt"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"distsim/sim/guest"
	"distsim/sim/simtest/sweep"
)

const sdk, asserting = "github.com/antithesishq/antithesis-sdk-go", "../../testdata/antithesis"

func init() {
	programs["SDK without output"] = func() { log.Print("[* antithesis-sdk-go *] Failed to open path /dev/antithesis") }
}

func checkSDK(t *testing.T, version string) {
	found := runAlone(t, 1, guest.Build(t, asserting+"@"+sdk+"@"+version)).Violations()
	if len(found) != 1 || found[0].Property != "always: arithmetic" {
		t.Errorf("%s: violations %v, want the assertion", version, found)
	}
}

func TestAssertionsOfTheOldestSDK(t *testing.T) { checkSDK(t, "v0.5.0") }

func TestSweepAssertionsOfEverySDK(t *testing.T) {
	sweep.Only(t)
	for _, version := range strings.Fields("v0.5.0 v0.6.0 v0.7.0 v0.7.2 v0.8.0 v0.9.0") {
		checkSDK(t, version)
		checkSDK(t, version+"-default-no-op")
	}
}

func TestAssertionsThatCannotWorkFailTheTest(t *testing.T) {
	if found := runAlone(t, 1, named, "SDK without output").Violations(); len(found) != 1 || found[0].Property != "assertions" {
		t.Errorf("an SDK without output: violations %v", found)
	}
	refusal := func(p guest.Program) (text string) {
		defer func() { text = fmt.Sprint(recover()) }()
		p.Node()
		return
	}
	old := guest.Build(t, asserting+"@"+sdk+"@v0.4.3")
	for want, p := range map[string]guest.Program{
		"would not be checked": withEnv(named, "ANTITHESIS_SDK_LOCAL_OUTPUT=/tmp/out"),
		"needs cgo":            old,
		"<nil>":                withEnv(old, "ANTITHESIS_SDK_LOCAL_OUTPUT="),
	} {
		if got := refusal(p); !strings.Contains(got, want) {
			t.Errorf("Node panics with %s, want %s", got, want)
		}
	}
}

// The manual's remedy for the version of the SDK that distsim's go.mod forces on a module.
func TestSweepReplaceKeepsAModulesOwnSDK(t *testing.T) {
	sweep.Only(t)
	root, _ := filepath.Abs("../..")
	source, err := os.ReadFile(asserting + "/main.go")
	if err != nil {
		t.Fatal(err)
	}
	sums, _ := os.ReadFile(filepath.Join(root, "go.sum"))
	for _, replace := range []string{"", fmt.Sprintf("replace %s => %[1]s v0.8.0\n", sdk)} {
		dir := t.TempDir()
		mod := fmt.Sprintf("module example.com/m\ngo 1.26.0\nrequire (\ndistsim v0.0.0\n%s v0.8.0\n)\nreplace distsim => %q\n%s", sdk, root, replace)
		for name, text := range map[string]string{"go.mod": mod, "go.sum": string(sums), "main.go": string(source), "m_test.go": "package main\nimport _ \"distsim/sim\"\n"} {
			if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666); err != nil {
				t.Fatal(err)
			}
		}
		records := filepath.Join(dir, "records")
		for _, args := range [][]string{{"get", "distsim/sim@v0.0.0"}, {"run", "-mod=mod", "."}} {
			cmd := exec.Command("go", args...)
			cmd.Dir, cmd.Env = dir, append(os.Environ(), "CGO_ENABLED=0", "ANTITHESIS_SDK_LOCAL_OUTPUT="+records)
			if out, err := cmd.CombinedOutput(); err != nil {
				t.Fatalf("%v\n%s", err, out)
			}
		}
		written, _ := os.ReadFile(records)
		if on := strings.Contains(string(written), "arithmetic"); on != (replace != "") {
			t.Errorf("with %q the module's own build has assertions: %t", replace, on)
		}
	}
}
