package cause

import (
	"slices"
	"strconv"
	"strings"

	"distsim/checker"
	"distsim/internal/evidence"
	"distsim/internal/lazyregexp"
	"distsim/internal/run"
	"distsim/sim"
)

// A finding has no evidence if a user's own code reports it, or if an earlier version has stored only its text. The
// patterns here are for those texts, and need not follow the wording of today's messages.

// OfText is the name of a violation of which only the text is left.
func OfText(property, detail string) string {
	detail, _, _ = strings.Cut(detail, " (unsupported calls that failed before: ")
	f := &run.Finding{Violation: sim.Violation{Property: property, Detail: detail}, Verdict: checker.Violated}
	if m := title.FindStringSubmatch(detail); m != nil && calls.MatchString(detail) { // a checker's verdict
		f.Detail = m[1]
	}
	return Name(f, nil, "")
}

var (
	title      = lazyregexp.New(`^(` + anomalies + `): `)
	openCall   = lazyregexp.New(`^\S+ ([\pL_-]+).* has not returned `)
	lastError  = lazyregexp.New(`; its last error was: ([^;]*)`)
	programEnd = lazyregexp.New(`(\S+) (?:exited with status \d+|was (?:ended|killed) by \w+|crashed: )`)
	killedBy   = lazyregexp.New(`^(\S+) was killed by (\w+)`)
	firstError = lazyregexp.New(`error was (` + quoted + `)`)
	lastWords  = lazyregexp.New(`after printing (?:` + quoted + ` and )?(` + quoted + `)`)
)

// evidenceIn is what a text tells, apart from exits.
func evidenceIn(text string) evidence.Evidence {
	return evidence.Evidence{Symptom: text, Anomaly: submatch(title, text), OpenCall: submatch(openCall, text), LastError: submatch(lastError, text)}
}

// endingIn is ending for a text, such as the message of a panic.
func endingIn(text string, varying []string) string {
	if m := killedBy.FindStringSubmatch(text); m != nil && slices.Contains(badAccess, m[2]) {
		return m[1] + ": " + m[2]
	}
	at := firstError.FindStringSubmatchIndex(text)
	if at == nil {
		at = lastWords.FindStringSubmatchIndex(text)
	}
	if at == nil {
		if end := programEnd.FindStringIndex(text); end != nil {
			return shape(mainClause(text[end[0]:]), nil)
		}
		return shape(text, varying)
	}
	line := text[at[2]:at[3]]
	if plain, err := strconv.Unquote(line); err == nil {
		line = plain
	}
	return join(": ", submatch(programEnd, text[:at[0]]), logShape(line, varying))
}

func submatch(pattern lazyregexp.Regexp, text string) string {
	if m := pattern.FindStringSubmatch(text); m != nil {
		return m[1]
	}
	return ""
}
