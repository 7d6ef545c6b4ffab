package cli

import (
	"bytes"

	"distsim/internal/files"
	"distsim/internal/lazyregexp"
)

// The kinds of files that only the commands write. Each is recognized by how it starts.
var (
	junitKind   = kindStarting("a JUnit report of simctl", `^<\?xml [^\n]*\n<testsuites>(\n  <testsuite name=|</testsuites>)`)
	imagesKind  = kindStarting("an archive of simctl export --images", `^sha256:[0-9a-f]{64}\x00`)
	historyKind = files.Kind{Name: "a history that simctl has written", Is: isOwnHistory}
)

func kindStarting(name, start string) files.Kind {
	pattern := lazyregexp.New(start)
	return files.Kind{Name: name, Is: func(data []byte) bool { return pattern.Match(data) }}
}

// historyMark ends the first line of --history. A recording of a real system can have the same layout otherwise.
const historyMark = `,"writer":"simctl"}`

func isOwnHistory(start []byte) bool {
	line, _, _ := bytes.Cut(start, []byte("\n"))
	return bytes.HasSuffix(line, []byte(historyMark))
}
