package cli_test

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestHuntWithKnownCauses(t *testing.T) {
	in := fixtureIn(t, t.TempDir())
	want := func(r result, code int, texts ...string) {
		t.Helper()
		for _, text := range texts {
			if r.code != code || !strings.Contains(r.stdout+r.stderr, text) {
				t.Errorf("exit %d, want %d and %q:\n%s%s", r.code, code, text, r.stdout, r.stderr)
			}
		}
	}
	hunt := func(scenario string, flags ...string) result {
		return in.run(append([]string{"hunt", scenario, "--seeds", "1-30", "--known", "known.txt"}, flags...)...)
	}
	_, lines, _ := strings.Cut(in.run("hunt", "broken", "--seeds", "1-30", "--keep-going").stdout, "with a reason:\n")
	in.write("known.txt", lines)
	want(hunt("broken"), 2, "--known: known.txt:2: this cause needs a reason")

	lines = strings.Replace(lines, "reason:", "reason: later", 1)
	in.write("known.txt", lines+"plan: failures/broken-7.yaml\ncause: panic: other\nreason: rare\n")
	want(hunt("broken"), 0, "broken: PASS, only known failures in seeds 1-30", "in 4 of 30 seeds: 7, 14, 21, 28; broken-7.yaml still fails this way",
		"reason: later", "not seen in 30 seeds\n")
	doc := decode[huntDocument](t, hunt("broken", "--json").stdout)
	if k := doc.Known; len(doc.Failures) > 0 || len(k) != 2 || !slices.Equal(k[0].Seeds, []uint64{7, 14, 21, 28}) || k[0].Gone || k[1].Gone || k[1].Reason != "rare" {
		t.Errorf("got the failures %v and the known causes %+v", doc.Failures, k)
	}
	want(hunt("panicky"), 2, filepath.FromSlash("known.txt:2: failures/broken-7.yaml belongs to broken"))

	in.write("fixed.yaml", "version: 1\nscenario: broken\nseed: 6\nfaults: []\nexpect:\n  verdict: violated\n  properties: {answered: violated}\n")
	in.write("known.txt", lines+"plan: fixed.yaml\n")
	want(hunt("broken", "--seeds", "1-6"), 0, "probably gone: fixed.yaml passes now")

	in.write("known.txt", lines)
	want(hunt("panicky"), 1, "add it to known.txt, with a reason:\n  cause: panic: three is too many")
	want(hunt("broken", "--known", "missing.txt"), 2, "--known: cannot read missing.txt")
}
