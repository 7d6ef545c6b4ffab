// Package calls rewords the operations in the texts of a trace for readers.
package calls

import (
	"strings"

	"distsim/internal/lazyregexp"
)

// acquire matches a call such as acquire(l1,30s), unless it is part of a word or begins a quoted value.
var acquire = lazyregexp.New(`(^| )(acquire\((?:"(?:[^"\\]|\\.)*"|[^()]*)),([\d.]+[a-zµ][\w.]*\))`)

// NameWaits rewrites acquire(l1,30s) as acquire(l1, wait 30s). The bare duration would read as the length of the lease.
func NameWaits(text string) string {
	if !strings.Contains(text, "acquire(") {
		return text
	}
	return acquire.ReplaceAllString(text, "$1$2, wait $3")
}
