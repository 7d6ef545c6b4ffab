package faults_test

import (
	"reflect"
	"regexp"
	"strings"

	"distsim/faults"
)

var (
	// goSpelling matches what a reader of plans should not meet outside code spans.
	goSpelling = regexp.MustCompile(`\b(PPM|Scope|nil|[A-Z][a-z]+[A-Z][a-z]\w*|\d+h0m0s)\b`)
	codeSpan   = regexp.MustCompile("`[^`]*`")
	apiName    = regexp.MustCompile(`\b(sim|File|World)\.[A-Z]\w+`)
	itsScope   = regexp.MustCompile(`of\s+its\s+Scope`)
)

// inPlanTerms rewrites the comment on a fault's type with the names that a plan uses.
func inPlanTerms(f faults.Fault, doc string) string {
	doc = strings.TrimPrefix(strings.TrimSpace(doc), reflect.TypeOf(f).Name())
	var l lister
	faults.Visit(f, &l)
	for _, x := range l.fields {
		goName := `(?i:` + strings.ReplaceAll(x.name, "_", "") + `)`
		doc = regexp.MustCompile(`\b`+goName+`(: \w+|\.\w+)?\b`).ReplaceAllStringFunc(doc, func(s string) string {
			if s[0] >= 'a' || apiName.MatchString(s) { // an ordinary word, or File.Read
				return s
			}
			return "`" + x.name + strings.ToLower(s[len(strings.ReplaceAll(x.name, "_", "")):]) + "`"
		})
	}
	doc = itsScope.ReplaceAllString(doc, "that `target`, `way` and `peers` select")
	return "`" + string(f.Kind()) + "`" + apiName.ReplaceAllString(doc, "`$0`")
}

// boundsInWords turns the result of needsOf into a phrase.
func boundsInWords(needs string) string {
	needs = strings.NewReplacer(
		"CrashModels of one or more, or nil", "`CrashModels` unset or with at least one entry",
		"Most of 1ms/SlewPPM or more", "a longest duration (`Most`) that is enough to gain 1ms at that rate",
	).Replace(needs)
	needs = regexp.MustCompile(`(\w+) of one or more`).ReplaceAllString(needs, "at least one entry in `$1`")
	needs = regexp.MustCompile(`(\w+) of (\S+) or more`).ReplaceAllString(needs, "`$1` ≥ $2")
	return strings.ReplaceAll(needs, ", ", " and ")
}
