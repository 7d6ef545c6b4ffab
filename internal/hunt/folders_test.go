package hunt

import (
	"os"
	"testing"
	"testing/fstest"
)

const planOfA = "version: 1\nscenario: go-test/example.com/app.TestA\nseed: 1\n"

func folderWith(t *testing.T, files map[string]string) string {
	t.Helper()
	dir, all := t.TempDir(), fstest.MapFS{}
	for name, text := range files {
		all[name] = &fstest.MapFile{Data: []byte(text)}
	}
	if err := os.CopyFS(dir, all); err != nil {
		t.Fatal(err)
	}
	return dir
}

func TestMisnamed(t *testing.T) {
	for _, c := range []struct {
		name, text string
		refused    bool
	}{
		{"b.yml", "damaged", true},
		{"b.YAML", planOfA, true},
		{".b.yaml", planOfA, true},
		{"b", planOfA, true},
		{"b.json", `{"version": 1, "scenario": "raft", "seed": 1}`, true},
		{"a.yaml~", planOfA, false},
		{".b.yaml.123", planOfA, false},
		{"._a.yaml", "\x00", false},
		{"known.txt", "version: 1\n", false},
		{"subtest/b.yaml", planOfA, false},
	} {
		dir := folderWith(t, map[string]string{"a.yaml": planOfA, c.name: c.text})
		running, _ := PlansIn(dir)
		if err := Misnamed(dir, running); (err != nil) != c.refused {
			t.Errorf("%s: got the error %v, want one: %t", c.name, err, c.refused)
		}
	}
}

func TestTestIsGone(t *testing.T) {
	const ownOperations = planOfA + "workload: [{op: c1#1, frob: {}, at: 1s}]\n"
	for _, c := range []struct {
		running, file, text string
		gone                bool
	}{
		{"TestA", "TestOld/p.yaml", planOfA, true},
		{"TestA/sub", "TestOld/sub/p.yaml", ownOperations, true},
		{"TestA", "p.yaml", planOfA, true},
		{"TestA", "TestA/sub/p.yaml", planOfA, false},
		{"TestA", "TestTagged/p.yaml", planOfA, false},
		{"TestA", "FuzzTwin/p.yaml", planOfA, false},
		{"TestA", "Test_/p.yaml", planOfA, false},
		{"TestA", "TestOld/p.html", "", false},
		{"TestA", "compose/p.yaml", "version: 1\nscenario: compose\nseed: 1\n", false},
		{"TestOfOtherSources", "TestOld/p.yaml", planOfA, false},
	} {
		dir := folderWith(t, map[string]string{
			"a_test.go":             "package app\nfunc TestA(t *testing.T) {}\nfunc TestÄ(t *testing.T) {}\n",
			"tagged_test.go":        "//go:build slow\n\npackage app\nfunc TestTagged(t *testing.T) {}\n",
			"twin_test.go":          "package app_test\nfunc FuzzTwin(f *testing.F) {}\n",
			PlanRoot + "/" + c.file: c.text,
		})
		if err := TestIsGone(dir, c.running); (err != nil) != c.gone {
			t.Errorf("%s: got the error %v, want one: %t", c.file, err, c.gone)
		}
	}
}
