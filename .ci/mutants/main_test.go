package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"distsim/internal/dev/testlevel"
)

const sampleOutcomes = `building 14 mutants, and running TestSample without any
1/14 sample.go:9 clamp: force 'x > most && bug != "no limit"' to true => killed
2/14 sample.go:9 clamp: force 'x > most && bug != "no limit"' to false => killed
3/14 sample.go:9 clamp: use >= in 'x > most' => survived
4/14 sample.go:18 isDigit: force 'c >= '0' && c <= '9'' to true => killed
5/14 sample.go:18 isDigit: force 'c >= '0' && c <= '9'' to false => killed
6/14 sample.go:18 isDigit: force 'c >= '0'' to true => inactive
7/14 sample.go:18 isDigit: use > in 'c >= '0'' => killed
8/14 sample.go:18 isDigit: force 'c <= '9'' to true => killed
9/14 sample.go:18 isDigit: use < in 'c <= '9'' => inactive
10/14 sample.go:23 work: delete 'calls++' => survived
11/14 sample.go:24 work: delete 'renewals++' => named: renewals
12/14 sample.go:26 work: delete 'steps++' => survived
13/14 sample.go:27 work: delete 'break' => killed: it hangs
14/14 sample.go:31 unused: delete 'calls--' => inactive
`

func write(t *testing.T, path, text string) string {
	t.Helper()
	if err := os.WriteFile(path, []byte(text), 0o666); err != nil {
		t.Fatal(err)
	}
	return path
}

func TestMutantsOfAnotherModule(t *testing.T) {
	testlevel.Costly(t)
	folder := t.TempDir()
	if err := os.CopyFS(folder, os.DirFS("testdata/sample")); err != nil {
		t.Fatal(err)
	}
	write(t, filepath.Join(folder, "go.mod"), "module sample\n\ngo 1.27\n")
	o := options{folder: folder, test: "TestSample", files: []string{"sample.go"}, switches: "bug", state: t.TempDir(), cpuSeconds: 1}
	check := func(want string) {
		t.Helper()
		var out strings.Builder
		explained, err := measure(o, &out)
		if got := strings.ReplaceAll(out.String(), "`", "'"); err != nil || explained || !strings.Contains(got, want) {
			t.Fatalf("got %t, %v and:\n%s\nwant unexplained survivors, and:\n%s", explained, err, got, want)
		}
	}
	check(sampleOutcomes)

	journals, _ := filepath.Glob(filepath.Join(o.state, "*"))
	saved, err := os.ReadFile(journals[0])
	if err != nil {
		t.Fatal(err)
	}
	write(t, journals[0], strings.Replace(string(saved), "it hangs", "from the journal", 1))
	check("killed: from the journal")

	o.strict = true
	check("delete 'renewals++' => survived: renewals")

	o.test = "TestMisspelled"
	if _, err := measure(o, new(strings.Builder)); err == nil || !strings.Contains(err.Error(), "must run and pass") {
		t.Errorf("for a test that does not exist: got %v, want an error", err)
	}
}

func TestTheListMustHaveExactlyTheSurvivors(t *testing.T) {
	mutants := []*mutant{
		{name: "f: a", outcome: outcome{Kind: killed}},
		{name: "f: b", outcome: outcome{Kind: survived}},
		{name: "g: c", outcome: outcome{Kind: inactive}},
	}
	const g = "g: *\n\tunreachable: nothing calls it\n"
	for _, c := range []struct {
		list, want string
		right      bool
	}{
		{g + "f: b\n\tharmless: it is equivalent", "2 mutants: 1 killed, 0 named, 1 harmless, 0 harmful and 0 unexplained", true},
		{g + "f: b\n\tharmful: it loses data", "0 harmless, 1 harmful", false},
		{g, "unexplained survivor (survived) at : f: b", false},
		{g + "f: *\n\tharmless: all are", "unexplained survivor (survived) at : f: b", false},
		{g + "f: b\n\tunreachable: nothing calls it", "unexplained survivor (survived) at : f: b", false},
		{g + "f: a\nf: b\n\tharmless: both are", "there is no such survivor: f: a", false},
	} {
		listed, err := readSurvivors(write(t, filepath.Join(t.TempDir(), "list"), c.list))
		var out strings.Builder
		if right := listed.report(&out, "Test", mutants, true); err != nil || right != c.right || !strings.Contains(out.String(), c.want) {
			t.Errorf("%q: got %t, %v and %q; want %t and %q", c.list, right, err, &out, c.right, c.want)
		}
	}
	for _, list := range []string{"f: b\n", "f: b\n\tharmless: \n", "f: b\n\tfine: it is\n"} {
		if _, err := readSurvivors(write(t, filepath.Join(t.TempDir(), "list"), list)); err == nil {
			t.Errorf("%q: got no error, although it lacks a label or a reason", list)
		}
	}
}
