// Package testcache tells go test what the result of a test depends on, so that it reuses no pass that is out of date.
//
// go test reuses a pass until a file changes that the test has opened. It ignores a file unless its path begins with
// the root of the test's module, and it cannot see what a child process opens.
package testcache

import (
	"os"
	"path/filepath"
	"strings"
)

// packageDir is the folder in which go test has started this process, as go test spells it.
var packageDir = os.Getenv("PWD")

// Depend makes a file an input of the test, wherever it is. A folder stands for its entries, but not for theirs.
// The path must be absolute.
func Depend(path string) {
	const separator = string(filepath.Separator)
	real, err := filepath.EvalSymlinks(packageDir)
	if err != nil {
		return
	}
	detour := packageDir + strings.Repeat(separator+"..", strings.Count(real, separator)) + path
	if f, err := os.Open(detour); err == nil {
		f.Close()
	}
}

// Never keeps go test from reusing the result of this process. It depends on the test's executable, which go test
// removes afterwards.
func Never() {
	if self, err := os.Executable(); err == nil {
		Depend(self)
	}
}
