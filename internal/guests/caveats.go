package guests

import (
	"fmt"
	"slices"
	"strings"

	"distsim/internal/doubt"
)

// FirstWrite precedes the path at the end of a caveat, which may differ from run to run.
const FirstWrite = "; it first changed "

// OnlyLoopback is the doubt about a server whose port is closed to other nodes. Its text completes a sentence about that server.
func OnlyLoopback(port uint16) doubt.Doubt {
	return doubt.New(doubt.LoopbackOnly, fmt.Sprintf("have it listen on :%d", port), "listens only on localhost:%d, which other nodes cannot reach", port)
}

// SameCaveat reports whether two caveats count as one.
func SameCaveat(a, b string) bool {
	a, _, _ = strings.Cut(a, FirstWrite)
	b, _, _ = strings.Cut(b, FirstWrite)
	return a == b
}

// WithCaveat appends a caveat, unless the list has the same.
func WithCaveat(list []string, text string) []string {
	if slices.ContainsFunc(list, func(c string) bool { return SameCaveat(c, text) }) {
		return list
	}
	return append(list, text)
}
