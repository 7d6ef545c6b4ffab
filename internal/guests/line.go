package guests

import (
	"path"
	"regexp"
	"strings"
)

var (
	sourceLine    = regexp.MustCompile(`[^\s"(]*/[^\s/]+\.go:\d+`)
	moduleVersion = regexp.MustCompile(`(/v\d+)?@v[^/]*`)
)

// ShortLine names a line of Go for people. One of a dependency begins with the library: redis/internal/pool/pool.go:265.
// Any other has its package, as in kvd/store.go:41, except that of a test, which is named as go test does.
// The line may be that of a stall, with its function, or a call of a native program.
func ShortLine(line string) string {
	if _, place, ok := strings.Cut(line, " at "); ok {
		line = place
	}
	if at := moduleVersion.FindStringIndex(line); at != nil {
		return path.Base(line[:at[0]]) + line[at[1]:]
	}
	dir, file := path.Split(line)
	if dir == "" || strings.Contains(file, "_test.go:") {
		return file
	}
	return path.Base(dir) + "/" + file
}

// ShortLines applies ShortLine to those in a text.
func ShortLines(text string) string { return sourceLine.ReplaceAllStringFunc(text, ShortLine) }
