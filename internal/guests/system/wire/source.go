package wire

import (
	"slices"

	"distsim/internal/self"
)

// standard lists the folders at the top of the standard library. With -trimpath nothing else tells its files from
// those of a module whose path has no dot.
var standard = []string{
	"0distsim", "archive", "bufio", "builtin", "bytes", "cmp", "compress", "container", "context", "crypto", "database",
	"debug", "embed", "encoding", "errors", "expvar", "flag", "fmt", "go", "hash", "html", "image", "index", "internal",
	"io", "iter", "log", "maps", "math", "mime", "net", "os", "path", "plugin", "reflect", "regexp", "runtime", "simd",
	"slices", "sort", "strconv", "strings", "structs", "sync", "syscall", "testing", "text", "time", "unicode", "unique",
	"unsafe", "uuid", "vendor", "weak",
}

// OfProgram reports whether a frame is neither in the standard library nor in distsim's own packages.
func OfProgram(function, file string) bool {
	slash := slices.Index([]byte(file), '/')
	if slash < 0 || slices.Contains(standard, file[:slash]) { // the first is generated code
		return false
	}
	in := func(folder string) bool { return len(function) > len(folder) && function[:len(folder)] == folder }
	const test = "_test.go"
	return !in(self.Prefix) || in(self.Prefix+"adapters/") || in(self.Prefix+"testdata/") || file[max(len(file)-len(test), 0):] == test
}
