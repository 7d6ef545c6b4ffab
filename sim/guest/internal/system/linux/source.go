//go:build linux && (amd64 || arm64)

package linux

import (
	"runtime"
	"slices"
)

// source finds the lines of the program for return addresses. Its maps are made at boot and never emptied: making
// or emptying one draws from the stream that orders the program's maps.
type source struct {
	byPC   map[uintptr]*line // nil: no line of the program
	byName map[string]*line
	recent [256]resolved // a cache of byPC
}

type resolved struct {
	pc   uintptr
	line *line
}

// A line is one of the program's own source, or of its dependencies.
type line struct {
	name string // example.com/kvd/store.go:41
	hash uint64 // of the name

	epoch  int // the value of stalls.epoch for which the next field holds
	stalls []*stalledLine
}

// first returns the innermost line on a stack, or nil if it has only frames of the standard library and of distsim.
func (s *source) first(pcs []uintptr) *line {
	for _, pc := range pcs {
		r := &s.recent[pc%uintptr(len(s.recent))]
		if r.pc != pc {
			l, known := s.byPC[pc]
			if !known {
				l = s.resolve(pc)
				s.byPC[pc] = l
			}
			*r = resolved{pc, l}
		}
		if r.line != nil {
			return r.line
		}
	}
	return nil
}

func (s *source) resolve(pc uintptr) *line {
	frames := runtime.CallersFrames([]uintptr{pc, 0}) // it expands inlined calls only if another address follows
	for more := true; more; {
		var f runtime.Frame
		if f, more = frames.Next(); ofProgram(f.Function, f.File) {
			return s.named(f.File + ":" + itoa(f.Line))
		}
	}
	return nil
}

func (s *source) named(name string) *line {
	l := s.byName[name]
	if l == nil {
		l = &line{name: name}
		for i := range len(name) {
			l.hash = scramble(l.hash, uint64(name[i]))
		}
		s.byName[name] = l
	}
	return l
}

// standard lists the folders at the top of the standard library. With -trimpath nothing else tells its files from
// those of a module whose path has no dot.
var standard = []string{
	"0distsim", "archive", "bufio", "builtin", "bytes", "cmp", "compress", "container", "context", "crypto", "database",
	"debug", "embed", "encoding", "errors", "expvar", "flag", "fmt", "go", "hash", "html", "image", "index", "internal",
	"io", "iter", "log", "maps", "math", "mime", "net", "os", "path", "plugin", "reflect", "regexp", "runtime", "simd",
	"slices", "sort", "strconv", "strings", "structs", "sync", "syscall", "testing", "text", "time", "unicode", "unique",
	"unsafe", "uuid", "vendor", "weak",
}

// ofProgram reports whether a frame is neither in the standard library nor in distsim's own packages.
func ofProgram(function, file string) bool {
	slash := slices.Index([]byte(file), '/')
	if slash < 0 || slices.Contains(standard, file[:slash]) { // the first is generated code
		return false
	}
	own := startsWith(function, "distsim/") && !startsWith(function, "distsim/adapters/") && !startsWith(function, "distsim/testdata/")
	return !own || endsWith(file, "_test.go")
}

func startsWith(s, prefix string) bool { return len(s) >= len(prefix) && s[:len(prefix)] == prefix }
func endsWith(s, suffix string) bool {
	return len(s) >= len(suffix) && s[len(s)-len(suffix):] == suffix
}

// scramble hashes two numbers, with the finalizer of SplitMix64.
func scramble(a, b uint64) uint64 {
	z := a*0xff51afd7ed558ccd + b + 0x9e3779b97f4a7c15
	z = (z ^ z>>30) * 0xbf58476d1ce4e5b9
	z = (z ^ z>>27) * 0x94d049bb133111eb
	return z ^ z>>31
}
