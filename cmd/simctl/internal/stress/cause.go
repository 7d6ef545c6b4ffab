package stress

import (
	"cmp"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"distsim/internal/lazyregexp"
)

// causeOf names what a run has failed for and a guest lacks, or returns "". It goes by the messages that failed the
// test, as a test may log such trouble and then go on.
func (p *Package) causeOf(o *Outcome) string {
	return p.causeInMessages(o, lineComment.ReplaceAllString(p.codeOfFailed(o), ""))
}

// shownCauseOf is causeOf without the signs in the test's code, which may have nothing to do with the failure.
func (p *Package) shownCauseOf(o *Outcome) string { return p.causeInMessages(o, "") }

func (p *Package) causeInMessages(o *Outcome, code string) string {
	summary, _, _ := strings.Cut(o.Summary, " (unsupported calls that failed before")
	messages := summary + "\n" + strings.Join(o.errors, "\n")
	return p.causeIn(o, code, messages, refusal.MatchString(messages))
}

// possibleCauseOf is causeOf for all that the run has printed and called, and for the helpers of the test.
func (p *Package) possibleCauseOf(o *Outcome) string {
	output := o.Output
	if o.Subtest != "" {
		output = o.printedLines
	}
	return p.causeIn(o, p.withHelpers(p.codeOfFailed(o)), strings.Join(output, "\n"), true)
}

func (p *Package) causeIn(o *Outcome, code, output string, calls bool) string {
	if o.Test.traced {
		return p.tracedCause(o, output, calls)
	}
	switch file := p.missingFile(output); {
	case calls && len(o.unsupported) > 0:
		return "it uses what a guest lacks: " + strings.Join(o.unsupported, "; ") + p.tierAdvice(o)
	case strings.Contains(output, "executable file not found"):
		return "it runs another program, which a guest cannot" + p.tierAdvice(o)
	case file != "":
		return "a file is missing, " + file + ": of the real files, a test sees only those of its modules"
	case noHost.MatchString(output):
		return "it needs another host: a test can reach only its own listeners"
	case usesCollector.MatchString(code) && p.observesCollector():
		return "it relies on the collector: in a guest, runtime.GC runs no finalizer or cleanup, and clears no weak pointer or pool"
	}
	return cmp.Or(firstLimit(limitsInMessages, output), firstLimit(limitsInCode, code))
}

var (
	lineComment    = lazyregexp.New(`(?m)(^|\s)//.*`)
	noFile         = lazyregexp.New(`([^\s"]+)"?: no such file or directory`)
	noHost         = lazyregexp.New(`no such host|network is unreachable|no route to host`)
	refusal        = lazyregexp.New(`not implemented|not supported|invalid argument|not permitted|protocol not available|is unreachable`)
	usesCollector  = lazyregexp.New(`\bruntime\.(GC|SetFinalizer|AddCleanup)\(|\bweak\.Make\b`)
	showsCollector = lazyregexp.New(`\b(runtime\.(SetFinalizer|AddCleanup|ReadMemStats)|weak\.Make|unique\.Make|sync\.Pool)\b`)
)

// missingFile returns a file that the output reports as missing, and that only the real machine has. A file that the test
// itself should have written may be missing because of a race.
func (p *Package) missingFile(output string) string {
	for _, match := range noFile.FindAllStringSubmatch(output, -1) {
		if name := match[1]; p.onlyReal(name) {
			return name
		}
	}
	return ""
}

// observesCollector reports whether the package has something on which a collection has an effect.
func (p *Package) observesCollector() bool {
	return slices.ContainsFunc(slices.Concat(p.source.GoFiles, p.source.TestGoFiles, p.source.XTestGoFiles), func(file string) bool {
		text, _ := os.ReadFile(filepath.Join(p.source.Dir, file)) // without it, the test is not excused
		return showsCollector.Match(lineComment.ReplaceAll(text, nil))
	})
}

var calledName = lazyregexp.New(`[^.\w](\w+)\(`)

// withHelpers is code without comments, and with the functions of the test files that it calls itself.
func (p *Package) withHelpers(code string) string {
	code, seen := lineComment.ReplaceAllString(code, ""), map[string]bool{}
	for _, call := range calledName.FindAllStringSubmatch(code, -1) {
		if !seen[call[1]] {
			seen[call[1]] = true
			code += "\n" + lineComment.ReplaceAllString(p.codeOf(Test{Name: call[1]}), "")
		}
	}
	return code
}

// codeOfFailed returns the source of the test or subtest that has failed. A subtest is a call of Run with its name, or
// a method as in testify's suites. One from a table shares the code of its test.
func (p *Package) codeOfFailed(o *Outcome) string {
	code := p.codeOf(o.culprit())
	if o.Subtest == "" {
		return code
	}
	name := regexp.QuoteMeta(path.Base(o.Subtest))
	call := regexp.MustCompile(`\.Run\("` + strings.ReplaceAll(name, "_", "[_ ]") + `", func`)
	return cmp.Or(block(code, call), p.findCode(regexp.MustCompile(`^func \(.*\) `+name+`\(`)), code)
}

// codeOf returns the source of a test's own function.
func (p *Package) codeOf(t Test) string {
	return p.findCode(regexp.MustCompile(`^func ` + t.Name + `\(`))
}

func (p *Package) findCode(start *regexp.Regexp) string {
	for _, file := range slices.Concat(p.source.TestGoFiles, p.source.XTestGoFiles) {
		text, _ := os.ReadFile(filepath.Join(p.source.Dir, file)) // without it, the test is not excused
		if code := block(string(text), start); code != "" {
			return code
		}
	}
	return ""
}

// block returns the function that begins in the first matching line, if the text is formatted as gofmt does.
func block(text string, start *regexp.Regexp) string {
	lines := strings.Split(text, "\n")
	i := slices.IndexFunc(lines, start.MatchString)
	if i < 0 {
		return ""
	}
	if strings.HasSuffix(strings.TrimSuffix(lines[i], ")"), "}") {
		return lines[i]
	}
	indent := strings.TrimSuffix(lines[i], strings.TrimLeft(lines[i], "\t"))
	code, _, _ := strings.Cut(strings.Join(lines[i:], "\n"), "\n"+indent+"}")
	return code
}

// listensOn reports whether the package has a call such as net.Listen with a port, or with a name for its address.
func (p *Package) listensOn(port string) bool {
	if known, ok := p.listens.Load(port); ok {
		return known.(bool)
	}
	text, address := p.sourceText(), `"[^"\n]*:`+port+`"`
	arguments := []string{address}
	for _, m := range regexp.MustCompile(`(\w+) *(:?=|:) *`+address).FindAllStringSubmatch(text, -1) {
		arguments = append(arguments, `\b`+m[1]+`\b`)
	}
	listens := regexp.MustCompile(`\bListen\w*\(.*(` + strings.Join(arguments, "|") + `)`).MatchString(text)
	p.listens.Store(port, listens)
	return listens
}

// sourceText is that of the package and its tests.
func (p *Package) sourceText() string {
	var text strings.Builder
	for _, file := range slices.Concat(p.source.GoFiles, p.source.TestGoFiles, p.source.XTestGoFiles) {
		code, _ := os.ReadFile(filepath.Join(p.source.Dir, file)) // go test could not compile it either
		text.Write(code)
	}
	return text.String()
}
