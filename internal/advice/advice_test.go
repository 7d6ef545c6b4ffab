package advice

import (
	"go/scanner"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// adviceSources have the texts that the runs of a Compose project can print.
var adviceSources = []string{
	"sim/*.go", "internal/run/*.go", "internal/explain/counterfactual/*.go", "checker/*.go", "checker/service/result.go", "internal/describe/story/*.go",
	"sim/guest/image.go", "internal/guests/disk/*.go", "internal/guests/host/*.go", "internal/guests/mounts/*.go", "internal/guests/tracer/main.go",
	"internal/hunt/*.go", "sim/simtest/coverage.go", "sim/simtest/untested.go", "sim/simtest/message.go", "sim/simtest/outcome.go",
}

// onlyForGo are parts of the texts in them that need a Go test or a Go guest.
var onlyForGo = []string{"Config.Faults lists none", "Config.Chaos or Config.Setup is set", "Config.RestWithin", "Config.Check", "Program.Image is empty", "its Program.State", "passed guest.Do", "guest.Do is called", "sim.Config.", "simtest.Porcupine", "no checker reads them",
	"set Config.Judge, for", "the probe of Config.Live", "set Config.AtRest", "call env.Buggify", "Config.Regions", "Config.MaxOutage",
	"say in Config.Live how many", "let Config.Faults crash or isolate", "let each client retry until", "put a faults.Upgrade"}

func stringLiterals(t *testing.T, patterns []string) (all []string) {
	root := os.DirFS(filepath.FromSlash("../.."))
	for _, pattern := range patterns {
		files, _ := fs.Glob(root, pattern)
		if len(files) == 0 {
			t.Errorf("no file matches %s", pattern)
		}
		for _, file := range slices.DeleteFunc(files, func(name string) bool { return strings.HasSuffix(name, "_test.go") }) {
			source, err := fs.ReadFile(root, file)
			if err != nil {
				t.Fatal(err)
			}
			var s scanner.Scanner
			s.Init(token.NewFileSet().AddFile(file, -1, len(source)), source, nil, 0)
			for _, kind, literal := s.Scan(); kind != token.EOF; _, kind, literal = s.Scan() {
				if text, err := strconv.Unquote(literal); kind == token.STRING && err == nil {
					all = append(all, text)
				}
			}
		}
	}
	return all
}

var goTerm = regexp.MustCompile(`\b(Config|cfg|guest|Program|service|simtest)\.[A-Z]|SIM_(SEED|TIME|PLAN|SHRINK)|go test`)

func TestAllAdviceForGoIsInTheTable(t *testing.T) {
	for _, text := range stringLiterals(t, adviceSources) {
		exempt := slices.ContainsFunc(onlyForGo, func(part string) bool { return strings.Contains(text, part) })
		if strings.Contains(text, " ") && !exempt && goTerm.MatchString(text) {
			t.Errorf("%q is advice for Go; add it to the table, or to onlyForGo", text)
		}
	}
}

func TestEachAdviceHasWordsThatItsReaderCanFollow(t *testing.T) {
	for i := range wordings {
		a := Advice(i)
		if a.For(GoTest) == "" && a.For(HistoryFile) == "" {
			t.Errorf("the advice %d has no words", a)
		}
		if text := a.For(Compose); goTerm.MatchString(text) && !strings.Contains(text, "x-sim") {
			t.Errorf("%q is no advice for a Compose file", text)
		}
	}
}
