package cli

import (
	"os"
	"path/filepath"
	"regexp"
	"runtime/debug"

	"distsim/internal/self"
	"distsim/internal/sources"
	"distsim/internal/text/shell"
)

// builtToRun matches the executables that `go run` and `go tool` make: in a
// temporary folder at first, then in the build cache. Neither place keeps them.
var builtToRun = regexp.MustCompile(`/go-build\d+/b\d+/exe/[^/]+$|/[0-9a-f]{2}/[0-9a-f]{64}-d/[^/]+$`)

// invokedAs is how to call this simctl again, for commands to copy: as it was
// called, or by `go run` if the go command built it only to run it.
func invokedAs() string {
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return shell.Word(os.Args[0])
	}
	return callAgain(os.Args[0], info.Path+publishedVersion(info.Main))
}

// publishedVersion is "@" and the version of distsim if the go command has downloaded it under its own path, and otherwise "".
// With that suffix, go run works whatever the current module requires.
func publishedVersion(main debug.Module) string {
	if main.Path != self.Module || main.Replace != nil || main.Sum == "" {
		return ""
	}
	return "@" + main.Version
}

// callAgain is the command for an executable, by the path that was typed and the
// import path of its package.
func callAgain(typed, imported string) string {
	switch {
	case !builtToRun.MatchString(filepath.ToSlash(typed)):
		return shell.Word(typed)
	case imported == "command-line-arguments": // go run main.go
		return "go run " + shell.Word(sources.MainFolder())
	default:
		return "go run " + shell.Word(imported)
	}
}
