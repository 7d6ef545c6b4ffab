// Package cause names what failing runs have in common, and reads the list of causes that a team has accepted.
//
// A name is the violated property and the most specific evidence that other seeds share: "linearizable: stale read".
// It describes a symptom, so two bugs can have one name, and one bug several. Users store names in files, so a
// change to how they are made turns their tests red.
//
// name.go chooses the evidence · waits.go finds the root of a chain of waits · shape.go removes values from a text
// stack.go finds functions · known.go reads the list · tally.go reports on it · only.go keeps a cause while a run is shrunk
package cause

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"distsim/checker"
	"distsim/checker/story"
	"distsim/internal/latenote"
	"distsim/internal/lazyregexp"
	"distsim/sim"
	"distsim/sim/run"
)

// A Cause is one way in which a run has failed.
type Cause struct {
	Name    string
	Finding *run.Finding
}

// Of names the unexpected findings of a run, in their order and each name once. stories are those of the run
// with its records, if NeedsStories.
func Of(r *run.Result, stories []*story.Story) (all []Cause) {
	for i := range r.Findings {
		f := &r.Findings[i]
		if !unexpected(r, f) || f.Verdict == checker.Unknown && followsViolation(r, f) {
			continue
		}
		name := nameIn(r, f, stories)
		if !slices.ContainsFunc(all, func(c Cause) bool { return c.Name == name }) {
			all = append(all, Cause{name, f})
		}
	}
	return all
}

func nameIn(r *run.Result, f *run.Finding, stories []*story.Story) string {
	wait := ""
	if at := slices.IndexFunc(stories, func(s *story.Story) bool { return s.Property == f.Property }); at >= 0 {
		wait = rootWait(stories[at].Waits, clientNames(r))
	}
	return Name(f, nodeNames(r), wait)
}

// NeedsStories reports whether a name depends on the chain of waits, which only a run with records has.
func NeedsStories(r *run.Result) bool {
	waits := func(f run.Finding) bool { return (f.Verdict == checker.Stalled || allBlocked(&f)) && unexpected(r, &f) }
	return r.Guests.Any() && slices.ContainsFunc(r.Findings, waits)
}

// allBlocked reports a deadlock that is no cycle of mutexes. Its stacks include those of idle bystanders.
func allBlocked(f *run.Finding) bool {
	return f.Property == "deadlock" && strings.Contains(f.Detail, " are blocked")
}

func unexpected(r *run.Result, f *run.Finding) bool {
	return run.Promised(r.Declared, f.Property) == run.Holds
}

// followsViolation reports whether a violation accounts for an inconclusive check: it is of the same property, or of
// a kind that ends a run before its audit.
func followsViolation(r *run.Result, open *run.Finding) bool {
	return slices.ContainsFunc(r.Findings, func(f run.Finding) bool {
		afterwards := f.Property == "check" || f.Verdict == checker.Violated && len(f.Ops) > 0
		return f.Verdict.Broken() && unexpected(r, &f) && (f.Property == open.Property || !afterwards)
	})
}

// nodeNames are the names that a test has given its servers and its clients.
func nodeNames(r *run.Result) (names []string) {
	if r.Trace == nil {
		return nil
	}
	for _, id := range slices.Concat(r.Servers, r.Clients) {
		if name := r.Trace.NodeNames[id]; name != "" && id != r.Auditor && id != r.SetupClient {
			names = append(names, name)
		}
	}
	return names
}

// Inconclusive is the evidence in the name of a check without a verdict.
const Inconclusive = "inconclusive"

// Name is that of one finding. nodes are the names of nodes that its text may mention, and wait is the root of
// its chain of waits, if any.
func Name(f *run.Finding, nodes []string, wait string) string {
	name := f.Property
	if what := evidence(f, append(slices.Clip(nodes), f.Subject), wait); what != "" {
		name += ": " + what
	}
	return canonical(name)
}

// canonical spells a name in one way, however it was typed, and without characters that reports would escape.
func canonical(name string) string {
	parts := strings.FieldsFunc(strings.ToValidUTF8(name, " "), func(r rune) bool { return r == ' ' || !unicode.IsPrint(r) })
	return strings.ReplaceAll(strings.Join(parts, " "), "...", gap)
}

// evidence is what tells a finding from others of its property. varying are words that differ between seeds.
func evidence(f *run.Finding, varying []string, wait string) string {
	detail, _ := latenote.Cut(f.Detail)
	detail, _, _ = strings.Cut(detail, " (unsupported calls that failed before: ")
	switch p := f.Property; {
	case f.Verdict == checker.Unknown:
		return Inconclusive
	case p == run.DeterministicProperty, p == testProperty, strings.HasPrefix(p, "always: "), strings.HasPrefix(p, "unreachable: "),
		strings.HasPrefix(p, "command: "), strings.HasPrefix(p, "command-ends: "):
		return "" // the property says it all
	case p == "panic", p == "exit", p == run.HangProperty:
		return join(", in ", ending(detail, varying), strings.Join(innermost(f.Stack, 2), ", called by "))
	case allBlocked(f) && wait != "":
		return wait
	case (p == "race" || p == "deadlock") && f.Stack != "":
		return cmp.Or(parties(f.Stack), shape(firstClause(detail), varying))
	case (p == run.StartsProperty || p == run.SetupProperty) && programEnd.MatchString(detail):
		return ending(detail, varying)
	case f.Verdict == checker.Stalled && wait != "":
		return join(": ", anomaly(f, detail), wait)
	case f.Verdict == checker.Stalled:
		return cmp.Or(anomaly(f, detail), stall(detail, varying))
	}
	return cmp.Or(anomaly(f, detail), shape(cmp.Or(f.Headline, firstClause(detail)), varying))
}

// join leaves out the separator beside an empty text.
func join(separator, a, b string) string {
	if a == "" || b == "" {
		return a + b
	}
	return a + separator + b
}

var title = lazyregexp.New(`^([\pL -]+|G[012][\w-]*): `) // stale read, G1c

// anomaly is the title of a checker's verdict; "" for other findings. What follows it tells of particular operations.
func anomaly(f *run.Finding, detail string) string {
	m := title.FindStringSubmatch(detail)
	if m == nil || len(f.Ops) == 0 {
		return ""
	}
	return m[1]
}

var (
	openCall  = lazyregexp.New(`^\S+ ([\pL_-]+).* has not returned `)
	lastError = lazyregexp.New(`; its last error was: ([^;]*)`)
)

// stall describes a liveness violation without a chain of waits.
func stall(detail string, varying []string) string {
	if m := openCall.FindStringSubmatch(detail); m != nil {
		return m[1] + " does not return"
	}
	if m := lastError.FindStringSubmatch(detail); m != nil {
		return shape(m[1], varying)
	}
	return shape(asides.ReplaceAllString(firstClause(detail), ""), varying)
}

// firstClause leaves out notes, and further instances of the same violation.
func firstClause(detail string) string {
	clause, _, _ := strings.Cut(detail, "; ")
	return clause
}

var (
	asides     = lazyregexp.New(` \([^()]*\)`)
	programEnd = lazyregexp.New(`(\S+) (?:exited with status \d+|was (?:ended|killed) by \w+|crashed: )`)
	firstError = lazyregexp.New(`error was (` + quoted + `)`)
	lastWords  = lazyregexp.New(`after printing (?:` + quoted + ` and )?(` + quoted + `)`)
	badAccess  = lazyregexp.New(`^(\S+) was killed by (SIGSEGV|SIGBUS|SIGFPE|SIGILL)\b`)
)

// ending is the message of a panic, or a program with the error that it printed before its end.
func ending(detail string, varying []string) string {
	if m := badAccess.FindStringSubmatch(detail); m != nil { // it comes without warning, after any line
		return m[1] + ": " + m[2]
	}
	at := firstError.FindStringSubmatchIndex(detail)
	if at == nil {
		at = lastWords.FindStringSubmatchIndex(detail)
	}
	if at == nil {
		if end := programEnd.FindStringIndex(detail); end != nil {
			return shape(asides.ReplaceAllString(firstClause(detail[end[0]:]), ""), nil)
		}
		return shape(detail, varying)
	}
	program := ""
	if m := programEnd.FindStringSubmatch(detail[:at[0]]); m != nil {
		program = m[1]
	}
	line := detail[at[2]:at[3]]
	if plain, err := strconv.Unquote(line); err == nil {
		line = plain
	}
	return join(": ", program, logShape(line, varying))
}

// testProperty is violated by a test that calls t.Error or t.Fatal.
const testProperty = "test"

// Unknowable says why failures of a cause cannot be accepted as known; "" if they can.
func Unknowable(name string) string {
	switch property, rest, _ := strings.Cut(name, ": "); {
	case property == run.DeterministicProperty:
		return "runs that do not repeat prove nothing"
	case property == run.HangProperty:
		return "a hang is detected by the real clock, and may keep a processor busy"
	case property == testProperty:
		return "t.Error and t.Fatal fail a test by themselves"
	case rest == Inconclusive:
		return "an inconclusive check may hide any violation"
	case rest == UnexpectedPass:
		return "the scenario's declaration is wrong"
	}
	return ""
}

// UnexpectedPass is the evidence in the name of a property that holds although it is expected to fail in every run.
const UnexpectedPass = "unexpected pass"

// OfText is the name of a violation of which only the text is left.
func OfText(property, detail string) string {
	f := &run.Finding{Violation: sim.Violation{Property: property, Detail: detail}, Verdict: checker.Violated}
	if m := title.FindStringSubmatch(detail); m != nil && calls.MatchString(detail) { // a checker's verdict
		f.Detail = m[1]
	}
	return Name(f, nil, "")
}
