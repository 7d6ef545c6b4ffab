package figures

import (
	"flag"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"distsim/internal/child"
	"distsim/internal/dev/testlevel"
)

var update = flag.Bool("update", false, "rewrite the generated parts of the pages")

const checkout = "../../.."

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// The pages agree with the records, show or link to each of them, and have no other table.
func TestPagesAreUpToDate(t *testing.T) {
	var all []string
	for _, page := range []string{"README.md", "docs/evaluation.md", "docs/real-systems.md"} {
		file := filepath.Join(checkout, page)
		old, err := os.ReadFile(file)
		must(t, err)
		text, shown, err := Fill(checkout, page, string(old))
		must(t, err)
		all = append(all, shown...)
		for _, link := range regexp.MustCompile(Dir+`/([\w-]+)\.md`).FindAllStringSubmatch(text, -1) {
			all = append(all, link[1])
		}
		if *update {
			must(t, os.WriteFile(file, []byte(text), 0o666))
		} else if text != string(old) {
			t.Errorf("%s disagrees with %s: run go test ./internal/dev/figures -update", page, Dir)
		}
		if table := firstTable.FindString(generated.ReplaceAllString(text, "")); table != "" && page != "README.md" {
			t.Errorf("%s has a table that no record has:\n%s", page, table)
		}
	}
	files, _ := filepath.Glob(fileOf(checkout, "[a-z]*"))
	for _, file := range files {
		if name := strings.TrimSuffix(filepath.Base(file), ".md"); !slices.Contains(all, name) {
			t.Errorf("no page shows %s", file)
		}
	}
}

// A build means nothing to a user, so only the records name one.
func TestTheManualNamesNoRecordedBuild(t *testing.T) {
	pages, err := filepath.Glob(filepath.Join(checkout, "docs", "*.md"))
	must(t, err)
	studies, err := filepath.Glob(filepath.Join(checkout, "docs", "*", "*.md"))
	must(t, err)
	var manual strings.Builder
	for _, page := range append(pages, studies...) {
		text, err := os.ReadFile(page)
		must(t, err)
		manual.Write(text)
	}
	files, err := filepath.Glob(fileOf(checkout, "[a-z]*"))
	must(t, err)
	for _, file := range files {
		r, err := Read(checkout, strings.TrimSuffix(filepath.Base(file), ".md"))
		must(t, err)
		if strings.Contains(manual.String(), r.Commit) {
			t.Errorf("a page in docs names the build %s", r.Commit)
		}
	}
}

const example = `---
version: 2
subject: Hunts
headline: '{{count "result" "^found"}} of {{rows}} in {{sum "seeds"}} seeds; b is {{cell "b" "result"}}.'
method: One hunt each.
basis: tuned
tests_by: language models
command: hunt
commit: "0"
machine: none
---
| bug | result | seeds |
|---|---|---|
| [a](../../a.yaml) | found \| late | 1,200 |
| b | missed | |

A note.
`

func withExample(t *testing.T, text string) (root string) {
	root = t.TempDir()
	must(t, os.MkdirAll(filepath.Join(root, Dir), 0o777))
	must(t, os.WriteFile(fileOf(root, "hunts"), []byte(text), 0o666))
	const template = `| Found? | {{answer "hunts"}} |`
	must(t, os.WriteFile(filepath.Join(root, Dir, "hunts.tmpl"), []byte(template), 0o666))
	return root
}

func TestEachFormHasTheFiguresOfTheTable(t *testing.T) {
	const result = "1 of 2 in 1200 seeds; b is missed."
	for form, want := range map[string]string{
		"table": result + "\n\n| bug | result | seeds |\n|---|---|---|\n| [a](../a.yaml) | found \\| late | 1,200 |\n| b | missed | |\n" +
			"\nRecord: [Hunts](../testdata/results/hunts.md) (tuned; tests by language models).",
		"summary":  "| [Hunts](../testdata/results/hunts.md) | " + result + " | One hunt each. | tuned; tests by language models |\n",
		"template": "| Found? | " + result + " | tuned; tests by language models | [Hunts](../testdata/results/hunts.md) |",
	} {
		page := "<!-- begin generated: " + form + " of hunts -->\nstale\n<!-- end generated -->"
		got, _, err := Fill(withExample(t, example), "docs/page.md", page)
		if err != nil || !strings.Contains(got, want) || strings.Contains(got, "stale") {
			t.Errorf("%s: got %v and\n%s\nwant\n%s", form, err, got, want)
		}
	}
}

func TestRowsOfATemplate(t *testing.T) {
	root := withExample(t, example)
	for template, want := range map[string]string{
		`{{row "hunts" "Found?"}}`:                   "| Found? | 1 of 2 in 1200 seeds",
		`{{row "hunts" "Lost?"}}`:                    `has no question "Lost?"`,
		`{{blindAndTuned "hunts" "hunts"}}`:          "b is missed. *Tuned, on other bugs:* 1 of 2",
		`{{answer "hunts" "hunts" "hunts" "hunts"}}`: "at most 3 records",
	} {
		must(t, os.WriteFile(filepath.Join(root, Dir, "page.tmpl"), []byte(template), 0o666))
		got, _, err := fillTemplate(root, "page")
		if err != nil {
			got = err.Error()
		}
		if !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q", template, got, want)
		}
	}
}

func TestVersion1NeedNotSayWhoWroteTheTests(t *testing.T) {
	old := strings.NewReplacer("version: 2", "version: 1", "tests_by: language models\n", "").Replace(example)
	got, err := render(withExample(t, old), "table", []string{"hunts"})
	must(t, err)
	if want := "[Hunts](hunts.md) (tuned).\n"; !strings.HasSuffix(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

// An older version would let a new record omit who wrote its tests.
func TestOurRecordsHaveTheNewestVersion(t *testing.T) {
	files, err := filepath.Glob(fileOf(checkout, "[a-z]*"))
	must(t, err)
	for _, file := range files {
		r, err := Read(checkout, strings.TrimSuffix(filepath.Base(file), ".md"))
		must(t, err)
		_, err = r.Result()
		must(t, err)
		if r.Version != version {
			t.Errorf("%s has version %d, want %d", file, r.Version, version)
		}
	}
}

func TestABadRecordIsAnError(t *testing.T) {
	for _, c := range []struct{ old, new, want string }{
		{"version: 2", "version: 3", "its version is 3"},
		{"version: 2\n", "", "its version is 0"},
		{"tests_by: language models\n", "", "it needs tests_by"},
		{"tests_by: language models", `tests_by: " "`, "it needs tests_by"},
		{"basis: tuned\n", "", "it needs"},
		{"method:", "methods:", "methods"},
		{`sum "seeds"`, `sum "runs"`, `no column "runs"`},
		{"| b | missed | |", "| b | missed |", "has 2 cells"},
	} {
		root := withExample(t, strings.Replace(example, c.old, c.new, 1))
		_, _, err := Fill(root, "README.md", "<!-- begin generated: table of hunts -->\n<!-- end generated -->")
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("with %q: got %v, want an error with %q", c.new, err, c.want)
		}
	}
}

func TestWriteReplacesTheTableAndItsOrigin(t *testing.T) {
	testlevel.Costly(t)
	root := withExample(t, example)
	must(t, child.Command(t.Context(), root, "git", "init", "-q").Run())
	must(t, child.Command(t.Context(), root, "git", "-c", "user.name=a", "-c", "user.email=a@b", "commit", "-q", "--allow-empty", "-m", "a").Run())
	must(t, Write(t.Context(), root, "hunts", [][]string{{"bug", "result", "seeds"}, {"b", "found", "7"}}))
	r, err := Read(root, "hunts")
	must(t, err)
	result, err := r.Result()
	must(t, err)
	if result != "1 of 1 in 7 seeds; b is found." || len(r.Commit) != 8 || r.Machine != machine() {
		t.Errorf("got %q in %+v", result, r)
	}
	if text, _ := os.ReadFile(fileOf(root, "hunts")); !strings.HasSuffix(string(text), "\nA note.\n") {
		t.Errorf("the note is gone:\n%s", text)
	}
}

func TestATableIsRefusedIfItWouldSpoilItsRecord(t *testing.T) {
	head := []string{"bug", "result", "seeds"}
	for want, c := range map[string]struct {
		record string
		table  [][]string
	}{
		"is blind":     {strings.Replace(example, "basis: tuned", "basis: blind", 1), [][]string{head, {"b", "found", "7"}}},
		"has 2 cells":  {example, [][]string{head, {"b", "found"}}},
		"is no number": {example, [][]string{head, {"b", "found", "about 7"}}},
	} {
		if err := Amend(withExample(t, c.record), "hunts", c.table); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want an error with %q", err, want)
		}
	}
}
