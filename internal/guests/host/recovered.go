package host

import (
	"bytes"
	"strings"

	"distsim/internal/doubt"
	"distsim/internal/lazyregexp"
)

// servedPanic matches what net/http logs when it has recovered from a panic of a handler: the value, and the stack.
var servedPanic = lazyregexp.New(`(?s)http2?: panic serving \S*: (.*?)\n(goroutine \d+ .*)`)

// unquote undoes what a structured logger, such as slog, does to a message.
var unquote = strings.NewReplacer(`\n`, "\n", `\t`, "\t", `\"`, `"`, `\\`, `\`)

// checkRecovered raises a doubt if a write to the log reports such a panic.
func (n *node) checkRecovered(data []byte) {
	d, found := recoveredPanic(data)
	if !found {
		return
	}
	masked, _ := recoveredPanic(n.settings.Secrets.Mask(data)) // a value such as "panic" may hide it
	d.Detail = masked.Detail
	n.raise(d)
}

// recoveredPanic is the doubt about the node that has logged data, if that reports a panic.
func recoveredPanic(data []byte) (_ doubt.Doubt, found bool) {
	if !bytes.Contains(data, []byte(": panic serving ")) {
		return doubt.Doubt{}, false
	}
	m := servedPanic.FindStringSubmatch(string(data))
	if m == nil {
		m = servedPanic.FindStringSubmatch(unquote.Replace(string(data)))
	}
	if m == nil {
		return doubt.Doubt{}, false
	}
	value := strings.Join(strings.Fields(m[1]), " ")
	d := doubt.New(doubt.Exception, "replay that seed, whose log has the stack", "had a panic in an HTTP handler%s", panicPlace(m[2]))
	return d.With(", which net/http recovered: %.200s", value), true
}

// panicPlace is " at main.go:41" for the program's innermost line below the first panic of a stack, or "".
func panicPlace(stack string) string {
	for _, g := range parseStacks(stack) {
		all := g.frames
		for i, frame := range all {
			if strings.HasPrefix(frame, "panic(") { // deferred functions are above it
				g.frames = all[i+1:]
			}
		}
		if own := g.ownFrames(); len(own) > 0 {
			return " at " + own[0][strings.LastIndexAny(own[0], "/\t")+1:]
		}
	}
	return ""
}
