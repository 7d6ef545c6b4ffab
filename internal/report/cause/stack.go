package cause

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"distsim/internal/guests/system/wire"
	"distsim/internal/lazyregexp"
	"distsim/internal/self"
)

// innermost returns up to n of the program's own functions in the first stack of a dump, the innermost first.
func innermost(dump string, n int) (functions []string) {
	lines := framesOf(dump)
	for i := 1; i < len(lines) && len(functions) < n; i++ {
		place, isPlace := strings.CutPrefix(lines[i], "\t")
		if !isPlace {
			continue
		}
		name := goFunction(lines[i-1], place)
		if strings.HasPrefix(dump, "thread ") {
			name = nativeFunction(lines[i-1], place)
		}
		if name != "" && !onlyReports.MatchString(name) && !slices.Contains(functions, name) {
			functions = append(functions, name)
		}
	}
	return functions
}

// Source is the innermost frame of a Go stack that belongs neither to Go nor to the simulator, as in
// "register.server.Step (register_test.go:31)"; "" if there is none.
func Source(dump string) string {
	lines := framesOf(dump)
	for i := 1; i < len(lines); i++ {
		place, isPlace := strings.CutPrefix(lines[i], "\t")
		if name := goFunction(lines[i-1], place); isPlace && name != "" && !onlyReports.MatchString(name) {
			place, _, _ = strings.Cut(place, " +0x")
			return name + " (" + path.Base(place) + ")"
		}
	}
	return ""
}

// framesOf has the lines of the first stack of a dump, from its panic on.
func framesOf(dump string) []string {
	stack, _, _ := strings.Cut(dump, "\n\n")
	if i := strings.LastIndex(stack, "\npanic("); i >= 0 { // above it is the code that recovers
		stack = stack[i:]
	}
	return strings.Split(stack, "\n")
}

// parties names the innermost function of each goroutine or thread of a race or deadlock.
func parties(dump string) string {
	var functions []string
	for stack := range strings.SplitSeq(dump, "\n\n") {
		functions = append(functions, innermost(stack, 1)...)
	}
	if len(functions) == 0 {
		return ""
	}
	slices.Sort(functions)
	return "in " + strings.Join(slices.Compact(functions), " and ")
}

var (
	// Functions that report an error for their caller.
	onlyReports = lazyregexp.New(`(?i)(^|\.)_*(panic|fatal|assert|must|check|die|abort)(f|ln|w)?$|^(zap|zapcore|logrus|zerolog|klog|glog)\.`)

	// The compiler numbers closures, so an edit may change these.
	generated = lazyregexp.New(`\[\.\.\.\]|(\.(func|gowrap|deferwrap)\d+|-range\d+)(\.\d+)*|-fm$`)
	inliners  = lazyregexp.New(`^([^.]+)\.(?:.*?\.)??((?:\(\*[^.]+\)\.)?[^.]+)$`) // precede a closure's function, depending on the build
	version   = lazyregexp.New(`/v\d+\.|%2ev\d+\.`)
	simulator = lazyregexp.New("^" + regexp.QuoteMeta(self.Prefix) + `(sim|faults|checker|internal|internal/hunt/engine)[./]`)
)

// goFunction is the function of a frame with the name of its package; "" if it belongs to Go or the simulator.
func goFunction(line, place string) string {
	open := strings.LastIndex(line, "(")
	if open < 0 || strings.HasPrefix(line, "created by ") || strings.HasPrefix(line, "panic(") {
		return ""
	}
	name := generated.ReplaceAllString(line[:open], "")
	ofTest := strings.Contains(place, "_test.go:") || strings.Contains(place, "/testdata/") || strings.Contains(name, "/fixtures/")
	if wire.IsStandard(packageOf(name)) || simulator.MatchString(name) && !ofTest {
		return ""
	}
	name = path.Base(version.ReplaceAllString(name, "."))
	if strings.Contains(line, ".func") {
		name = inliners.ReplaceAllString(name, "$1.$2")
	}
	return name
}

// packageOf is the import path in the full name of a function.
func packageOf(function string) string {
	folder, last := path.Split(function)
	name, _, _ := strings.Cut(last, ".")
	return folder + name
}

// nativeFunction is the symbol of a frame; "" if it has none, or belongs to the C library or a language's runtime.
func nativeFunction(symbol, place string) string {
	for _, library := range []string{"/libc.so", "/libstdc++.so", "/libgcc_s.so"} {
		if strings.Contains(place, library) {
			return ""
		}
	}
	if symbol == "??" {
		return ""
	}
	return suffixes.ReplaceAllString(symbol, "")
}

// suffixes are what compilers add to a symbol: the hash of Rust, and the clones of gcc.
var suffixes = lazyregexp.New(`17h[0-9a-f]{16}E$|::h[0-9a-f]{16}$|\.(cold|isra|part|constprop|llvm)\b.*`)
