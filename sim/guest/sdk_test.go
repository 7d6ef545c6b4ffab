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

	"distsim/internal/dev/sweep"
	"distsim/sim/guest"
)

const sdk, asserting = "github.com/antithesishq/antithesis-sdk-go", "../../testdata/antithesis"

func init() {
	programs["SDK without output"] = func() { log.Print("[* antithesis-sdk-go *] Failed to open path /dev/antithesis") }
}

// withSDK is a program with a false assertion. It has a module of its own, so that it can take any version.
func withSDK(version string) guest.Program {
	return guest.Package("example.com/antithesis@" + sdk + "@" + version).From(asserting)
}

func checkSDK(t *testing.T, version string) {
	found := runAlone(t, 1, withSDK(version)).Violations()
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
	old := withSDK("v0.4.3")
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

// Some modules, such as nats-server, require a version of the SDK whose assertions are off by default. None may reach a user's module.
func TestSweepAddingDistsimKeepsAModulesSDK(t *testing.T) {
	sweep.Only(t)
	root, err := filepath.Abs("../..")
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS(asserting)); err != nil {
		t.Fatal(err)
	}
	test := "package main\n\nimport _ \"distsim/sim/guest\"\nimport _ \"distsim/sim/simtest\"\n"
	if err := os.WriteFile(filepath.Join(dir, "main_test.go"), []byte(test), 0o666); err != nil {
		t.Fatal(err)
	}
	records := filepath.Join(dir, "records")
	goCommand := func(args ...string) string {
		cmd := exec.Command("go", args...)
		cmd.Dir = dir
		cmd.Env = append(os.Environ(), "CGO_ENABLED=0", "GOWORK=off", "ANTITHESIS_SDK_LOCAL_OUTPUT="+records)
		out, err := cmd.CombinedOutput()
		if err != nil {
			t.Fatalf("go %s: %v\n%s", strings.Join(args, " "), err, out)
		}
		return strings.TrimSpace(string(out))
	}
	goCommand("mod", "edit", "-replace=distsim="+root)
	for _, add := range [][]string{{"get", "-t", "."}, {"mod", "tidy"}} {
		goCommand(add...)
		if got, want := goCommand("list", "-m", sdk), sdk+" v0.7.2"; got != want {
			t.Fatalf("after go %s the module has %s, want %s", strings.Join(add, " "), got, want)
		}
	}
	goCommand("run", ".")
	if written, _ := os.ReadFile(records); !strings.Contains(string(written), "arithmetic") {
		t.Errorf("the module's ordinary build recorded no assertion: %q", written)
	}
}
