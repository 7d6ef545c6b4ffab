package main

import (
	"strings"
	"testing"
)

// gateClone has the scripts of the gate, and a section "probe" in place of all others.
func gateClone(t *testing.T, probe string) clone {
	c := newClone(t, map[string]string{"README.md": "a page", "kept": "committed", "deleted": ""})
	c.run(`mkdir .ci && cp "$CI"/{run,copy,paths,sections} .ci`)
	c.append(".ci/sections", "need_history() { :; }; gate=(probe); costs() { :; }; check_probe() { "+probe+"; }\n")
	c.run("git add .ci")
	return c
}

func TestTheGateRunsOnTrackedFilesInOneFolder(t *testing.T) {
	const probe = `echo "in $PWD:" * $(cat kept); touch litter`
	cache := "XDG_CACHE_HOME=" + t.TempDir()
	first, second := gateClone(t, probe), gateClone(t, probe)
	first.run("echo edited >kept && rm deleted && touch untracked staged && git add staged")
	status := first.run("git status --short")
	folder := strings.TrimPrefix(cache, "XDG_CACHE_HOME=") + "/distsim-gate/distsim"
	for c, want := range map[clone]string{first: "README.md kept staged edited", second: "README.md deleted kept committed"} {
		if out := c.run("bash .ci/run", cache); !strings.Contains(out, "in "+folder+": "+want+"\n") {
			t.Errorf("want %s in %s:\n%s", want, folder, out)
		}
	}
	if after := first.run("git status --short"); after != status {
		t.Errorf("the gate changed the clone from\n%sto\n%s", status, after)
	}
}

func TestAShallowCloneDoesNotCutTheHistoryOfLaterRuns(t *testing.T) {
	c := gateClone(t, "echo commits: $(git rev-list --count HEAD)")
	c.run("git -c user.name=test -c user.email=test commit -q --no-gpg-sign -m second")
	out := c.run(`git clone -q --depth 1 "file://$PWD" shallow; bash shallow/.ci/run; bash .ci/run`, "XDG_CACHE_HOME="+t.TempDir())
	for _, want := range []string{"commits: 1", "commits: 2", "left out, since it is not tracked: shallow/"} {
		if !strings.Contains(out, want) {
			t.Errorf("the output lacks %q:\n%s", want, out)
		}
	}
}

func TestEveryCommitGetsTheSameSample(t *testing.T) {
	c := gateClone(t, ":")
	cache := "XDG_CACHE_HOME=" + t.TempDir()
	sample := func(chosen string) string {
		return c.run("bash .ci/run 2>&1 | grep DISTSIM_SAMPLE=", cache, "DISTSIM_SAMPLE="+chosen)
	}
	before := sample("")
	c.append("kept", "changed")
	if got := sample(""); got != before {
		t.Errorf("an edit of a source changed %s to %s", before, got)
	}
	if got := sample("77"); !strings.Contains(got, "=77") {
		t.Errorf("got %s, want the chosen sample", got)
	}
}

func TestOnlyAPassOfACommitIsRecorded(t *testing.T) {
	c := newClone(t, map[string]string{"passed.txt": "good -\nbad -\n", "source": ""})
	const record = `cd "$CI"/.. && source .ci/sections && cd "$OLDPWD" && echo >"$state/good.passed" && record_passes passed.txt "$(clean_commit passed.txt)" good bad && cat passed.txt`
	c.append("source", "edited")
	if got := c.run(record); got != "good -\nbad -\n" {
		t.Errorf("with an uncommitted change: got %q", got)
	}
	c.run("git checkout source")
	if got, commit := c.run(record), c.run("git rev-parse HEAD")[:8]; !strings.HasPrefix(got, "good "+commit) || !strings.HasSuffix(got, "\nbad -\n") {
		t.Errorf("got %q, want only a pass of good at %s", got, commit)
	}
}

func TestTheRecordHasEveryReleaseCheck(t *testing.T) {
	if out, err := gate(`diff <(printf '%s\n' "${release_checks[@]}") <(awk '!/^#/ { print $1 }' .ci/passed.txt)`); err != nil {
		t.Errorf("the release checks and .ci/passed.txt differ:\n%s", out)
	}
}

func TestRenameLeavesAUsersScriptsAlone(t *testing.T) {
	const script = "cd distsim/cmd/simctl\n"
	c := newClone(t, map[string]string{
		"build.sh": script, "ci.yaml": "run: " + script,
		"main.go":   "package main\n\nimport _ \"distsim/sim\"\n",
		"plan.yaml": "scenario: go-test/distsim/sim/examples.TestRegister\n",
	})
	listed := c.run(`bash "$CI"/rename --user github.com/team/simulator .`)
	if strings.Count(listed, "not changed") != 2 {
		t.Errorf("got %q, want the two files that are left alone", listed)
	}
	if changed := c.run("grep -l github.com/team/simulator/sim *"); strings.Join(strings.Fields(changed), " ") != "main.go plan.yaml" {
		t.Errorf("got changes in %q, want them in the Go file and the plan", changed)
	}
}
