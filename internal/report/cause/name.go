// Package cause names what failing runs have in common, and reads the list of causes that a team has accepted.
//
// A name is the violated property and the most specific evidence that other seeds share: "linearizable: stale read".
// It describes a symptom, so two bugs can have one name, and one bug several. Users store names in files, so a
// change to how they are made turns their tests red. A cause therefore has two: the released name, and a narrower one
// that is made only of the facts that prove the violation.
//
// name.go chooses the evidence · narrow.go likewise for the narrower name · text.go reads it from a bare text · waits.go finds the root of a chain of waits
// shape.go removes values from a text · stack.go finds functions · known.go reads the list · accept.go matches it · tally.go reports on it
// only.go keeps a cause while a run is shrunk · plan.go records causes in plans
//
// # Older names
//
// An entry of known.txt that ends with a chain of waits accepts the causes that its plan shows or, without a plan, all that
// share its part before the chain.
package cause

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"distsim/checker"
	"distsim/internal/describe/story"
	"distsim/internal/evidence"
	"distsim/internal/lazyregexp"
	"distsim/internal/run"
)

// A Cause is one way in which a run has failed.
type Cause struct {
	Names
	Finding *run.Finding
}

// Names are those of one cause.
type Names struct {
	Narrow   string // which reports print
	Released string // which JSON has, and older lists of known causes
}

// Stored returns the names that a report has kept. That of an earlier release has no narrow one.
func Stored(released, narrow string) Names {
	return Names{Narrow: cmp.Or(narrow, released), Released: released}
}

// Named returns the names of a cause that has only one.
func Named(name string) Names { return Names{name, name} }

// Of names the unexpected findings of a run, in their order and each narrower name once. stories are those of the run
// with its records, if NeedsStories. Only the released names depend on them.
func Of(r *run.Result, stories []*story.Story) (all []Cause) {
	for i := range r.Findings {
		f := &r.Findings[i]
		if !unexpected(r, f) || f.Verdict == checker.Unknown && followsViolation(r, f) {
			continue
		}
		name := narrowIn(r, f)
		if !slices.ContainsFunc(all, func(c Cause) bool { return c.Narrow == name }) {
			all = append(all, Cause{Names{name, nameIn(r, f, stories)}, f})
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

// NeedsStories reports whether a released name depends on the chain of waits, which only a run with records has.
func NeedsStories(r *run.Result) bool {
	waits := func(f run.Finding) bool { return (f.Verdict == checker.Stalled || allBlocked(&f)) && unexpected(r, &f) }
	return r.Evidence().Stacks && slices.ContainsFunc(r.Findings, waits)
}

// allBlocked reports a deadlock that is no cycle of mutexes. Its stacks include those of idle bystanders.
func allBlocked(f *run.Finding) bool {
	return f.Property == "deadlock" && f.Evidence.AllBlocked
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

// Name is the released name of one finding. nodes are the names of nodes that its text may mention, and wait is the root of
// its chain of waits, if any.
func Name(f *run.Finding, nodes []string, wait string) string {
	name := f.Property
	if what := distinction(f, append(slices.Clip(nodes), f.Subject), wait); what != "" {
		name += ": " + what
	}
	return canonical(name)
}

// canonical spells a name in one way, however it was typed, and without characters that reports would escape.
func canonical(name string) string {
	parts := strings.FieldsFunc(strings.ToValidUTF8(name, " "), func(r rune) bool { return r == ' ' || !unicode.IsPrint(r) })
	return strings.ReplaceAll(strings.Join(parts, " "), "...", gap)
}

// distinction is what tells a finding from others of its property. varying are words that differ between seeds.
func distinction(f *run.Finding, varying []string, wait string) string {
	e := evidenceOf(f)
	switch p := f.Property; {
	case f.Verdict == checker.Unknown:
		return Inconclusive
	case p == run.DeterministicProperty, p == testProperty, strings.HasPrefix(p, "always: "), strings.HasPrefix(p, "unreachable: "),
		strings.HasPrefix(p, "command: "), strings.HasPrefix(p, "command-ends: "):
		return "" // the property says it all
	case p == "panic", p == "exit", p == run.HangProperty:
		return join(", in ", ending(e, varying), strings.Join(innermost(f.Stack, 2), ", called by "))
	case allBlocked(f) && wait != "":
		return wait
	case (p == "race" || p == "deadlock") && f.Stack != "":
		return cmp.Or(parties(f.Stack), shape(firstClause(e.Symptom), varying))
	case len(e.Exits) > 0, (p == run.StartsProperty || p == run.SetupProperty) && programEnd.MatchString(e.Symptom):
		return ending(e, varying)
	case f.Verdict == checker.Stalled && wait != "":
		return join(": ", e.Anomaly, wait)
	case f.Verdict == checker.Stalled:
		return cmp.Or(e.Anomaly, stall(e, varying))
	}
	return cmp.Or(e.Anomaly, shape(cmp.Or(f.Headline, firstClause(e.Symptom)), varying))
}

// evidenceOf is that of a finding. A user's invariant or checker records none, so its own words stand for that.
func evidenceOf(f *run.Finding) evidence.Evidence {
	e := f.Evidence
	claim := e.Claim(f.Detail)
	if e.Symptom == "" && e.Anomaly == "" && e.OpenCall == "" && len(e.Exits) == 0 {
		e = evidenceIn(claim)
	}
	e.Symptom = cmp.Or(e.Symptom, claim)
	if len(f.Ops) == 0 || !anomalyName.MatchString(e.Anomaly) {
		e.Anomaly = ""
	}
	return e
}

// join leaves out the separator beside an empty text.
func join(separator, a, b string) string {
	if a == "" || b == "" {
		return a + b
	}
	return a + separator + b
}

const anomalies = `[\pL -]+|G[012][\w-]*` // stale read, G1c

var (
	anomalyName = lazyregexp.New(`^(?:` + anomalies + `)$`)
	callName    = lazyregexp.New(`^[\pL_-]+`)
	asides      = lazyregexp.New(` \([^()]*\)`)
)

// stall describes a liveness violation without a chain of waits.
func stall(e evidence.Evidence, varying []string) string {
	if e.OpenCall == "" && e.LastError == "" { // the symptom may quote a user's error
		e = evidenceIn(e.Symptom)
	}
	if name := callName.FindString(e.OpenCall); name != "" {
		return name + " does not return"
	}
	if e.OpenCall != "" {
		return "… has not returned … after the last fault healed"
	}
	if e.LastError != "" {
		first, _, _ := strings.Cut(e.LastError, ";")
		return shape(first, varying)
	}
	return shape(mainClause(e.Symptom), varying)
}

// mainClause is the first clause without its remarks in parentheses.
func mainClause(text string) string { return asides.ReplaceAllString(firstClause(text), "") }

// firstClause leaves out notes, and further instances of the same violation.
func firstClause(detail string) string {
	clause, _, _ := strings.Cut(detail, "; ")
	return clause
}

// badAccess are the signals that come without warning, after any line.
var badAccess = []string{"SIGSEGV", "SIGBUS", "SIGFPE", "SIGILL"}

// ending is the message of a panic, or a program with the error that it printed before its end.
func ending(e evidence.Evidence, varying []string) string {
	if len(e.Exits) == 0 {
		return endingIn(e.Symptom, varying)
	}
	x := e.Exits[0]
	x.Program = x.Program[strings.LastIndexByte(x.Program, ' ')+1:]
	switch line := tellingLine(e.Exits); {
	case x.Place != "" && slices.Contains(badAccess, x.Signal):
		return x.Program + ": " + x.Signal
	case line != "":
		return join(": ", x.Program, logShape(line, varying))
	case x.Panic != "":
		return shape(mainClause(x.Program+" crashed: "+x.Panic), nil)
	case x.Place != "":
		return shape(mainClause(x.Program+" was killed by "+x.Signal+" at "+x.Place), nil)
	case x.Signal != "":
		return shape(x.Program+" was ended by "+x.Signal, nil)
	}
	return shape(x.Program+" exited with status "+gap, nil)
}

// tellingLine prefers a first error to the last line of a program.
func tellingLine(exits []evidence.Exit) (line string) {
	for _, x := range exits {
		if x.FirstError {
			return x.Line
		}
		line = cmp.Or(line, x.Line)
	}
	return line
}

// testProperty is violated by a test that calls t.Error or t.Fatal.
const testProperty = "test"

// busyLoop is in both names of the hang of a guest, which can be killed.
const busyLoop = " is in a busy loop"

// Unknowable says why failures of a cause cannot be accepted as known; "" if they can.
func Unknowable(name string) string {
	switch property, rest, _ := strings.Cut(name, ": "); {
	case property == run.DeterministicProperty:
		return "runs that do not repeat prove nothing"
	case property == run.HangProperty && !strings.Contains(rest, busyLoop):
		return "a handler or a checker that hangs cannot be stopped, and keeps a processor busy"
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
