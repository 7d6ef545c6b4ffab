package arrows

import (
	"io/fs"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"distsim/internal/dev/testlevel"
)

// asksForGuests matches a test of whether a run has guests, or of which kind they are.
var asksForGuests = regexp.MustCompile(`\.Guests\.(Any|Go|Native|Console)\b|\.Console\b|\b(c|Coverage)\.Guests\b|len\(\S*\.Guests\(\)\)|HasConsoles\(|hasGuests :=`)

// forPrograms are the folders and files of the code for programs, and those that are no part of the product.
var forPrograms = []string{
	"internal/guests/", "sim/guest/", "sim/simtest/internal/timescale/guests.go", "cmd/internal/guestbuild/",
	"cmd/simctl/internal/compose/", "cmd/simctl/internal/maelstrom/", "cmd/simctl/internal/stress/",
	".", "adapters/", "internal/dev/",
}

// An excuse says why so many lines of a file cannot ask package traits instead.
type excuse struct {
	lines int
	why   string
}

var excuses = map[string]excuse{
	"cmd/simctl/internal/failure/against.go":      {1, "another version must compile its own guests"},
	"cmd/simctl/internal/failure/failure.go":      {1, "another simctl cannot compile the guests of its version"},
	"cmd/simctl/internal/whatif/hands.go":         {1, "only tests of handlers have a final check that expects a full recovery"},
	"internal/describe/story/story.go":            {1, "the libraries of Maelstrom's programs log every message"},
	"internal/hunt/doubts.go":                     {1, "stored totals say only whether a hunt had guests, and not what its runs cost"},
	"internal/hunt/engine/doubts.go":              {1, "it announces the sample of those totals"},
	"internal/report/page/items.go":               {1, "an exported run has no facts, only its trace"},
	"internal/run/coverage.go":                    {4, "it fills in those totals; guests have their own checks of recovery, and so other doubts about it"},
	"sim/simtest/adapt.go":                        {1, "only guests have the run without faults from which their checks are learned"},
	"sim/simtest/internal/timescale/timescale.go": {2, "it hands a world with guests to the code that measures programs"},
}

// questions counts the lines that ask for guests in each file outside the code for programs.
func questions(t *testing.T, tree fs.FS) map[string]int {
	t.Helper()
	found := map[string]int{}
	err := fs.WalkDir(tree, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || name == "." {
			return err
		}
		isExempt := slices.ContainsFunc(forPrograms, func(prefix string) bool { return strings.HasPrefix(name+"/", prefix) })
		if d.IsDir() && (isExempt || d.Name() == "testdata") {
			return fs.SkipDir
		}
		if isExempt || !strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go") {
			return nil
		}
		text, err := fs.ReadFile(tree, name)
		for line := range strings.Lines(string(text)) {
			if asksForGuests.MatchString(line) {
				found[name]++
			}
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return found
}

func TestTheStagesDoNotAskForGuests(t *testing.T) {
	testlevel.Costly(t)
	found := questions(t, os.DirFS("../../.."))
	for _, file := range slices.Sorted(maps.Keys(found)) {
		if found[file] > excuses[file].lines {
			t.Errorf("%s asks whether a run has guests; ask for its Cost, Evidence or Takes, or add a question to internal/traits", file)
		}
	}
	for file, e := range excuses {
		if found[file] < e.lines {
			t.Errorf("%s no longer needs the excuse that %s", file, e.why)
		}
	}
}

func TestAQuestionForGuestsIsReported(t *testing.T) {
	const code = "if r.Guests.Any() {\nif len(w.Internals().Guests()) > 0 {\nif r.Cost().Costly {\n"
	tree := fstest.MapFS{"internal/run/a.go": {Data: []byte(code)}, "internal/guests/a.go": {Data: []byte(code)}}
	if got := questions(t, tree); !maps.Equal(got, map[string]int{"internal/run/a.go": 2}) {
		t.Errorf("got %v, want two lines of internal/run/a.go", got)
	}
}
