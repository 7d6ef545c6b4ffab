package guests

import (
	"fmt"
	"slices"
	"strings"
)

// The rest of a warning after one of these may differ from run to run.
const (
	Recovered  = ", which net/http recovered: " // the value of a panic
	FirstWrite = "; it first changed "          // a path
)

// OnlyLoopback completes a sentence about a server whose port is closed to other nodes.
func OnlyLoopback(port uint16) string {
	return fmt.Sprintf("listens only on localhost:%d, which other nodes cannot reach; have it listen on :%[1]d", port)
}

// SameWarning reports whether two warnings count as one.
func SameWarning(a, b string) bool { return fixedPart(a) == fixedPart(b) }

func fixedPart(warning string) string {
	warning, _, _ = strings.Cut(warning, Recovered)
	warning, _, _ = strings.Cut(warning, FirstWrite)
	return warning
}

// WithWarning appends a warning, unless the list has the same.
func WithWarning(list []string, text string) []string {
	if slices.ContainsFunc(list, func(w string) bool { return SameWarning(w, text) }) {
		return list
	}
	return append(list, text)
}
