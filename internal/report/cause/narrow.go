package cause

import (
	"cmp"
	"slices"
	"strings"

	"distsim/checker"
	"distsim/internal/lazyregexp"
	"distsim/internal/run"
)

// narrowIn is the narrower name of a finding of a run. It is the same with and without records.
func narrowIn(r *run.Result, f *run.Finding) string { return Narrow(f, nodeNames(r)) }

// isNamed reports whether a finding of a run has a narrower name. The plans of earlier releases have names without the
// anomaly of a user's checker, and without the fact of a Porcupine model.
func isNamed(r *run.Result, f *run.Finding, name string) bool {
	if now := narrowIn(r, f); now == name || hasMoreMasks(now, name) {
		return true
	}
	plain := withoutGuess(*f)
	plain.Evidence.OwnAnomaly = ""
	return narrowIn(r, plain) == name
}

// Current gives the names that a plan has recorded as a run has them now. One that the run lacks stays as it is.
func Current(r *run.Result, recorded []string) (names []string) {
	for _, name := range recorded {
		had := len(names)
		for i := range r.Findings {
			if f := &r.Findings[i]; isNamed(r, f, name) && !slices.Contains(names[had:], narrowIn(r, f)) {
				names = append(names, narrowIn(r, f))
			}
		}
		if len(names) == had {
			names = append(names, name)
		}
	}
	return names
}

// Narrow is the narrower name of one finding. It never guesses who is waiting. nodes are as for Name.
func Narrow(f *run.Finding, nodes []string) string {
	e, bare := f.Evidence, *f
	bare.Stack = withoutInterpreter(cmp.Or(e.Stack, f.Stack))
	e.Fact = lineNumber.ReplaceAllString(e.Fact, "$1")
	var what string
	switch {
	case f.Verdict == checker.Unknown:
	case e.Limit > 0: // a real timer has stopped it anywhere in its loop
		what = join(", in ", e.Fact, outermost(bare.Stack))
	case allBlocked(f):
		what = "all goroutines are blocked"
	case e.Fact != "":
		what = join(": ", e.Fact, shape(firstClause(e.Error), append(slices.Clip(nodes), f.Subject)))
	}
	if what == "" && e.OwnAnomaly != "" && f.Verdict.Broken() {
		what = withAnomaly(e.OwnAnomaly, distinction(&bare, append(slices.Clip(nodes), f.Subject), ""))
	}
	if what == "" {
		return Name(&bare, nodes, "")
	}
	return canonical(f.Property + ": " + what)
}

// withAnomaly puts the anomaly of a user's checker before the words of its detail, unless those begin with it.
func withAnomaly(anomaly, words string) string {
	if strings.HasPrefix(words, anomaly) {
		return words
	}
	return join(": ", anomaly, words)
}

// lineNumber is in the name of a program that is a function of a test. Edits change it.
var lineNumber = lazyregexp.New(`(\.go):\d+`)

// outermost is the function with which the first goroutine of a dump began; "" for a native program.
func outermost(dump string) string {
	const deepest = 100
	all := slices.DeleteFunc(innermost(dump, deepest), inInit.MatchString)
	if len(all) == 0 || strings.HasPrefix(dump, "thread ") {
		return ""
	}
	return all[len(all)-1]
}

// inInit matches a closure of an init function, which has only a number.
var inInit = lazyregexp.New(`\.(init|\d+)$`)

// interpreter matches the place of a native frame that says nothing about the program that is interpreted.
var interpreter = lazyregexp.New(`/(lib)?(node|nodejs|python[\d.]*|ruby[\d.-]*|php[\d.]*|perl[\d.]*|jvm|java|beam\.smp)(\.so[\d.]*)?([^\w./-]|$)`)

// withoutInterpreter removes such frames from a dump.
func withoutInterpreter(dump string) string {
	if !strings.HasPrefix(dump, "thread ") {
		return dump
	}
	var kept []string
	for line := range strings.Lines(dump) {
		if strings.HasPrefix(line, "\t") && interpreter.MatchString(strings.TrimSpace(line)) {
			kept = kept[:len(kept)-1]
		} else {
			kept = append(kept, line)
		}
	}
	return strings.Join(kept, "")
}
