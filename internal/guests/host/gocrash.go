package host

import (
	"strings"

	"distsim/internal/lazyregexp"
)

// wholeStack matches that of one goroutine, without what other processes print after it.
var wholeStack = lazyregexp.New(`(?m)^goroutine \d+ .*:\n(.+\n\t.*\n?)+`)

// GoCrash reads the output of a native Go program. The kind is "race", "panic", or "" if it shows neither.
func GoCrash(output string) (kind, detail, stacks string) {
	_, report, _ := strings.Cut(output, "WARNING: DATA RACE\n")
	if accesses, stacks := readRace(report); accesses != "" {
		return "race", "data race: " + accesses, stacks
	}
	start := crashStart.FindStringIndex(output)
	if start == nil {
		return "", "", ""
	}
	_, headline, stacks := splitCrash(output[start[0]:])
	if stacks == "" {
		return "", "", ""
	}
	stacks = strings.Join(wholeStack.FindAllString(stacks, -1), "\n")
	return "panic", strings.TrimPrefix(headline, "panic: "), tidyStacks(stacks)
}
