package work

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"runtime/debug"
	"strings"

	"distsim/internal/run"
)

// Build names the code of this program. Built from a clean checkout, that is the revision, toolchain and
// main package, on any platform; otherwise it is this very executable.
func Build() (string, error) {
	info, ok := debug.ReadBuildInfo()
	if !ok || run.BuildID() == "" {
		return "", errors.New("this program cannot read its own executable, so it cannot identify its build")
	}
	return buildName(run.BuildID(), info.Path), nil
}

// buildName is git-4f1c9ab-5d41402abc4b, or exe-5d41402abc4b.
func buildName(id, program string) string {
	code, _, stamped := strings.Cut(id, "/")
	sum := sha256.Sum256([]byte(code + " " + program))
	if !stamped {
		return fmt.Sprintf("exe-%x", sum[:6])
	}
	return fmt.Sprintf("%s-%x", strings.ReplaceAll(code[:min(len(code), len("git-4f1c9ab"))], ".", "-"), sum[:6])
}
