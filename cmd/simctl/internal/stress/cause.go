package stress

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// causeOf names what a run has failed for and a guest lacks, or returns "". It goes by the messages that failed the
// test, as a test may log such trouble and then go on.
func (p *Package) causeOf(o *Outcome) string {
	summary, _, _ := strings.Cut(o.Summary, " (unsupported calls that failed before")
	messages := summary + "\n" + strings.Join(o.errors, "\n")
	return p.causeIn(o, lineComment.ReplaceAllString(p.codeOf(o.culprit()), ""), messages, refusal.MatchString(messages))
}

// possibleCauseOf is causeOf for all that the run has printed and called, and for the helpers of the test.
func (p *Package) possibleCauseOf(o *Outcome) string {
	return p.causeIn(o, p.codeWithHelpers(o.culprit()), strings.Join(o.Output, "\n"), true)
}

func (p *Package) causeIn(o *Outcome, code, output string, calls bool) string {
	switch file := p.missingFile(output); {
	case calls && len(o.unsupported) > 0:
		return "it uses what a guest lacks: " + strings.Join(o.unsupported, "; ")
	case strings.Contains(output, "executable file not found"):
		return "it runs another program, which a guest cannot"
	case file != "":
		return "a file is missing, " + file + ": of the real files, a test sees only its testdata"
	case noHost.MatchString(output):
		return "it needs another host: a test can reach only its own listeners"
	case usesMemStats.MatchString(code):
		return "it reads memory statistics, which are zero in a guest"
	case usesCollector.MatchString(code) && p.observesCollector():
		return "it relies on the collector: in a guest, runtime.GC runs no finalizer or cleanup, and clears no weak pointer or pool"
	}
	return ""
}

var (
	lineComment    = regexp.MustCompile(`(?m)(^|\s)//.*`)
	noFile         = regexp.MustCompile(`([^\s"]+)"?: no such file or directory`)
	noHost         = regexp.MustCompile(`no such host|network is unreachable|no route to host`)
	refusal        = regexp.MustCompile(`not implemented|not supported|invalid argument`)
	usesMemStats   = regexp.MustCompile(`\b(runtime\.ReadMemStats|testing\.AllocsPerRun)\(`)
	usesCollector  = regexp.MustCompile(`\bruntime\.(GC|SetFinalizer|AddCleanup)\(|\bweak\.Make\b`)
	showsCollector = regexp.MustCompile(`\b(runtime\.(SetFinalizer|AddCleanup|ReadMemStats)|weak\.Make|unique\.Make|sync\.Pool)\b`)
)

// missingFile returns a file that the output reports as missing, and that only the real machine has. A file that the test
// itself should have written may be missing because of a race.
func (p *Package) missingFile(output string) string {
	for _, match := range noFile.FindAllStringSubmatch(output, -1) {
		name := match[1]
		real := name
		if rest, ok := strings.CutPrefix(strings.TrimPrefix(name, "/src/"), p.source.Module.Path+"/"); ok {
			real = filepath.Join(p.source.Module.Dir, rest) // from os.Getwd or runtime.Caller
		} else if !filepath.IsAbs(name) {
			real = filepath.Join(p.source.Dir, name)
		}
		_, copied := p.process.Files[filepath.Join(p.process.Dir, strings.TrimPrefix(real, p.source.Dir))]
		if _, err := os.Stat(real); err == nil && !copied {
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

var calledName = regexp.MustCompile(`[^.\w](\w+)\(`)

// codeWithHelpers is codeOf without comments, and with the functions of the test files that the test calls itself.
func (p *Package) codeWithHelpers(t Test) string {
	code, seen := lineComment.ReplaceAllString(p.codeOf(t), ""), map[string]bool{t.Name: true}
	for _, call := range calledName.FindAllStringSubmatch(code, -1) {
		if !seen[call[1]] {
			seen[call[1]] = true
			code += "\n" + lineComment.ReplaceAllString(p.codeOf(Test{Name: call[1]}), "")
		}
	}
	return code
}

// codeOf returns the source of a test's own function, if it is formatted as gofmt does.
func (p *Package) codeOf(t Test) string {
	for _, file := range slices.Concat(p.source.TestGoFiles, p.source.XTestGoFiles) {
		text, _ := os.ReadFile(filepath.Join(p.source.Dir, file)) // without it, the test is not excused
		lines := strings.Split(string(text), "\n")
		start := slices.IndexFunc(lines, func(line string) bool { return strings.HasPrefix(line, "func "+t.Name+"(") })
		if start < 0 {
			continue
		}
		if strings.HasSuffix(lines[start], "}") {
			return lines[start]
		}
		code, _, _ := strings.Cut(strings.Join(lines[start:], "\n"), "\n}")
		return code
	}
	return ""
}
