package build

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"distsim/internal/child"
	"distsim/internal/guests/overlay"
)

// ArchEnv names the variable that builds guests for an architecture, and runs them under qemu.
const ArchEnv = "SIM_GUEST_ARCH"

// unsupported is an error for which a test is skipped. It is errors.ErrUnsupported.
type unsupported string

func (u unsupported) Error() string      { return string(u) }
func (unsupported) Is(target error) bool { return target == errors.ErrUnsupported }

// checkPlatform says what to do where guests cannot run.
func checkPlatform(system, arch string) error {
	if system == "linux" && (arch == "amd64" || arch == "arm64") {
		return nil
	}
	return unsupported(fmt.Sprintf(`guests run on linux/amd64 and linux/arm64, not on %s/%s; run the test in a container, from the folder `+
		`that holds your module and distsim: docker run --rm -v "$PWD":/src -w /src/YOUR-MODULE golang:1.27 go test ./...`, system, arch))
}

// A toolchain is the go command that a folder selects, prepared for building guests.
type toolchain struct {
	goroot  string
	arch    string
	overlay string // the file for -overlay
	tags    string // of GOFLAGS

	moduleCache string
	moduleFiles []string // the go.mod and go.work that select the versions of modules
}

func findToolchain(dir, arch string) (*toolchain, error) {
	out, _, err := output(dir, nil, "go", "env", "-json", "GOROOT", "GOVERSION", "GOMODCACHE", "GOFLAGS", "GOMOD", "GOWORK")
	if err != nil {
		return nil, fmt.Errorf("building a guest needs the go command: %w", err)
	}
	var env struct{ GOROOT, GOVERSION, GOMODCACHE, GOFLAGS, GOMOD, GOWORK string }
	if err := json.Unmarshal(out, &env); err != nil {
		return nil, fmt.Errorf("go env: %w", err)
	}
	version, _, _ := strings.Cut(env.GOVERSION, " ") // experiments follow
	if err := overlay.Supported(version); err != nil {
		return nil, err
	}
	folder, unlock, err := lockFolder("overlay", env.GOROOT, env.GOVERSION, overlay.ID())
	if err != nil {
		return nil, err
	}
	defer unlock()
	t := &toolchain{goroot: env.GOROOT, arch: arch, overlay: filepath.Join(folder, "overlay.json"), tags: tagsIn(env.GOFLAGS)}
	t.moduleCache, t.moduleFiles = env.GOMODCACHE, []string{env.GOMOD, env.GOWORK}
	if t.inModuleCache(env.GOROOT) { // downloaded; Go allows no overlay there
		t.goroot = filepath.Join(folder, "goroot")
		if err := os.Symlink(env.GOROOT, t.goroot); err != nil && !errors.Is(err, os.ErrExist) {
			return nil, err
		}
	}
	if _, err := os.Stat(t.overlay); err == nil {
		return t, nil
	}
	return t, overlay.Write(t.goroot, t.overlay)
}

func (t *toolchain) inModuleCache(dir string) bool {
	return strings.HasPrefix(dir, t.moduleCache+string(filepath.Separator))
}

// tagsIn returns the value of the last -tags in GOFLAGS.
func tagsIn(flags string) (tags string) {
	for flag := range strings.FieldsSeq(flags) {
		if value, ok := strings.CutPrefix(strings.TrimLeft(flag, `-'"`), "tags="); ok {
			tags = strings.Trim(value, `'"`)
		}
	}
	return tags
}

// run runs the go command for a guest; env overrides its environment.
func (t *toolchain) run(dir string, env []string, args ...string) ([]byte, error) {
	out, _, err := t.runWithNotes(dir, env, args...)
	return out, err
}

// runWithNotes also returns the standard error.
func (t *toolchain) runWithNotes(dir string, env []string, args ...string) (out, notes []byte, err error) {
	env = append([]string{"GOROOT=" + t.goroot, "GOTOOLCHAIN=local", "GOOS=linux", "GOARCH=" + t.arch, "CGO_ENABLED=0"}, env...)
	if os.Getenv("GOGC") == "" { // the go command and its compilers are short-lived, and would spend much of their time collecting
		env = append(env, "GOGC=200")
	}
	return output(dir, env, filepath.Join(t.goroot, "bin", "go"), args...)
}

// emulator is the command that runs guests if ArchEnv is set.
func (t *toolchain) emulator() []string {
	if os.Getenv(ArchEnv) == "" {
		return nil
	}
	return []string{map[string]string{"amd64": "qemu-x86_64", "arm64": "qemu-aarch64"}[t.arch]}
}

// output returns what a command prints. Its error is the command's own message, if there is one.
func output(dir string, env []string, name string, args ...string) (out, notes []byte, err error) {
	cmd := child.Command(context.Background(), dir, name, args...)
	cmd.Env = child.WithoutJSON(append(cmd.Environ(), env...))
	cmd.OwnTemp = !slices.ContainsFunc(env, func(v string) bool { return strings.HasPrefix(v, "GOTMPDIR=") })
	var problems bytes.Buffer
	cmd.Stderr = &problems
	out, err = cmd.Output()
	if err != nil && problems.Len() > 0 {
		return nil, nil, errors.New(strings.TrimSpace(problems.String()))
	}
	return out, problems.Bytes(), err
}
