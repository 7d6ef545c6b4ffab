package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"runtime/debug"
	"strings"

	"distsim/sim/input/escape"
)

// builtToRun matches the executables that `go run` and `go tool` make: in a
// temporary folder at first, then in the build cache. Neither place keeps them.
var builtToRun = regexp.MustCompile(`/go-build\d+/b\d+/exe/[^/]+$|/[0-9a-f]{2}/[0-9a-f]{64}-d/[^/]+$`)

// invokedAs is how to call this simctl again, for commands to copy: as it was
// called, or by `go run` if the go command built it only to run it.
func invokedAs() string {
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return quoted(os.Args[0])
	}
	return callAgain(os.Args[0], info.Path)
}

// callAgain is the command for an executable, by the path that was typed and the
// import path of its package.
func callAgain(typed, imported string) string {
	switch {
	case !builtToRun.MatchString(filepath.ToSlash(typed)):
		return quoted(typed)
	case imported == "command-line-arguments": // go run main.go
		return "go run " + quoted(mainFolder())
	default:
		return "go run " + quoted(imported)
	}
}

// mainFolder is where the source of the running program's main function is.
func mainFolder() string {
	var callers [64]uintptr
	frames := runtime.CallersFrames(callers[:runtime.Callers(1, callers[:])])
	for {
		f, more := frames.Next()
		if f.Function == "main.main" {
			return filepath.Dir(f.File)
		}
		if !more {
			return "."
		}
	}
}

// quoted is a word as this system's shell must be given it.
func quoted(word string) string {
	if runtime.GOOS == "windows" {
		return quotedForWindows(word)
	}
	return quotedForPOSIX(word)
}

func quotedForPOSIX(word string) string {
	if isPlain(word, "-_./=:,+@%#") && word[0] != '#' {
		return word
	}
	if escape.Text(word) != word || strings.Contains(word, "\n") {
		return dollarQuoted(word)
	}
	return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
}

// dollarQuoted spells out all but printable ASCII, in a form that bash and zsh read back.
func dollarQuoted(word string) string {
	var b strings.Builder
	for _, c := range []byte(word) {
		switch {
		case c == '\n':
			b.WriteString(`\n`)
		case c < ' ' || c > '~' || c == '\'' || c == '\\':
			fmt.Fprintf(&b, `\x%02x`, c)
		default:
			b.WriteByte(c)
		}
	}
	return "$'" + b.String() + "'"
}

// beforeQuote matches the backslashes that a Windows program would read as escapes.
var beforeQuote = regexp.MustCompile(`(\\+)("|$)`)

// quotedForWindows uses double quotes, as cmd.exe passes single quotes on to the program.
func quotedForWindows(word string) string {
	if isPlain(word, `-_./=:+\`) {
		return word
	}
	return `"` + strings.ReplaceAll(beforeQuote.ReplaceAllString(word, "$1$1$2"), `"`, `\"`) + `"`
}

// isPlain reports whether a word is not empty and has only ASCII letters, digits and the given punctuation.
func isPlain(word, punctuation string) bool {
	return word != "" && !strings.ContainsFunc(word, func(r rune) bool {
		return !(r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z' || r >= '0' && r <= '9' || strings.ContainsRune(punctuation, r))
	})
}

// command is a command line of this simctl.
func (a *app) command(words ...string) string {
	line := a.name
	for _, w := range words {
		line += " " + quoted(w)
	}
	if a.budget > 0 && words[0] == "replay" {
		line += " --budget " + a.budget.String()
	}
	return line
}
