package cli_test

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"distsim/cmd/simctl/internal/compose"
	composefiles "distsim/cmd/simctl/internal/compose/project"
	"distsim/internal/hunt"
	"distsim/internal/hunt/engine"
	"distsim/sim"
	"distsim/sim/simtest"
)

func TestTheLinesOfAServiceAreQuotedAsTheyWerePrinted(t *testing.T) {
	const line = "thumbnail failed - cannot prepare an image; see Config.Quiet"
	in := inProject(t, fixedStore)
	in.write("compose.yaml", `services:
  server: {command: sleep 1000}
  client:
    command: sh -c 'echo "`+line+`" >&2; exit 1'
    x-sim: {role: client}
`)
	out, plan := in.failingPlan()
	if strings.Count(out, line) != 2 {
		t.Errorf("want %q in the finding and in the log:\n%s", line, out)
	}
	in.prints("replay --trace "+plan, 0, line)
}

const (
	sharedSeeds = "1-6"
	projectEnv  = "DISTSIM_TEST_PROJECT"
)

// A result is what go test and simctl test must agree on.
type sharedResult struct {
	passes  bool
	causes  []string // each with its count
	vacuous bool
}

func TestGoTestAndSimctlTestAgree(t *testing.T) {
	if dir := os.Getenv(projectEnv); dir != "" {
		runAsGoTest(t, dir)
		return
	}
	const known = "version: 1\ncause: exit: store: mkdir: cannot create directory …: File exists\nreason: tracked\n"
	for _, c := range []struct {
		name, store, writer, known string
		passes, vacuous            bool
		causes                     int
	}{
		{name: "a new cause", store: lockingStore, writer: writer, causes: 1},
		{name: "a known cause", store: lockingStore, writer: writer, known: known, passes: true, causes: 1},
		{name: "no success", store: fixedStore, writer: strings.ReplaceAll(writer, `"ok"`, `"fail"`), vacuous: true},
	} {
		in := inProject(t, c.store)
		in.write("compose.yaml", strings.Replace(lockingProject, "[crash]", "[crash, pause, slow]", 1)) // so that some seeds have no crash
		in.write("writer.sh", c.writer)
		for _, name := range []string{"compose", t.Name()} {
			in.do(os.MkdirAll(filepath.Join(in.dir, "testdata/sim", name), 0o755))
			in.write(filepath.Join("testdata/sim", name, "known.txt"), c.known)
		}
		bySimctl, byGo := in.bySimctl(), in.byGoTest()
		if fmt.Sprint(bySimctl) != fmt.Sprint(byGo) || byGo.passes != c.passes || byGo.vacuous != c.vacuous || len(byGo.causes) != c.causes {
			t.Errorf("%s: simctl test has %+v, and go test %+v", c.name, bySimctl, byGo)
		}
	}
}

func runAsGoTest(t *testing.T, dir string) {
	t.Chdir(dir)
	hunt.StartDir = dir // which has the plans and known causes
	p, err := composefiles.Load(composefiles.Request{Dir: dir})
	if err != nil {
		t.Fatal(err)
	}
	test, err := compose.Open(t.Context(), p, nil)
	if err != nil {
		t.Fatal(err)
	}
	simtest.Run(t, test.Config, func(_ *testing.T, w *sim.World) { test.Build(w) })
}

func (i *invocation) bySimctl() sharedResult {
	r := i.run("test", "--seeds", sharedSeeds, "--keep-going", "--json")
	var rep engine.HuntReport
	if err := json.Unmarshal([]byte(r.stdout), &rep); err != nil || rep.Version != 1 {
		i.t.Fatalf("got %v, want a document of version 1:\n%s%s", err, r.stdout, r.stderr)
	}
	out := sharedResult{passes: r.code == 0, vacuous: strings.HasPrefix(rep.Test.Vacuous, "no operation succeeded")}
	for _, c := range rep.Causes {
		out.causes = append(out.causes, fmt.Sprint(c.Name, " ", len(c.Seeds)))
	}
	for _, k := range rep.Known {
		out.causes = append(out.causes, fmt.Sprint(k.Name, " ", k.Count))
	}
	slices.Sort(out.causes)
	return out
}

// byGoTest runs the calling test again in a process of its own, where it may fail.
func (i *invocation) byGoTest() sharedResult {
	self, err := os.Executable()
	i.do(err)
	cmd := exec.Command(self, "-test.run=^"+i.t.Name()+"$")
	cmd.Env = slices.Concat(os.Environ(), i.env, []string{asSimctl + "=", projectEnv + "=" + i.dir, "SIM_SEEDS=" + sharedSeeds, "SIM_KEEP_GOING=1", "SIM_SHRINK=0"})
	text, err := cmd.CombinedOutput()
	i.t.Logf("%s", text)
	out := sharedResult{passes: err == nil, vacuous: strings.Contains(string(text), "Reason: no operation succeeded")}
	for _, m := range regexp.MustCompile(`(?m)^ +(\d+) .*operations?\) +(.+)$`).FindAllStringSubmatch(string(text), -1) {
		out.causes = append(out.causes, m[2]+" "+m[1])
	}
	for _, m := range regexp.MustCompile(`known +(.+)\n +in (\d+) of`).FindAllStringSubmatch(string(text), -1) {
		out.causes = append(out.causes, m[1]+" "+m[2])
	}
	slices.Sort(out.causes)
	return out
}

func TestASavedPlanRunsBeforeTheSeeds(t *testing.T) {
	const saved = "testdata/sim/compose/locked.yaml"
	in := inProject(t, lockingStore)
	_, plan := in.failingPlan()
	in.do(os.MkdirAll(filepath.Join(in.dir, filepath.Dir(saved)), 0o755))
	in.write(saved, in.read(plan))
	in.prints("test --junit sim.xml", 1, "FAIL, the saved plan "+saved+" violates exit", "exited with status 3", "replay: simctl replay "+saved, "0 seeds in")
	if xml := in.read("sim.xml"); !strings.Contains(xml, saved) {
		t.Errorf("sim.xml lacks the plan:\n%s", xml)
	}
	in.prints("test --keep-going --cpu-time 1ms -j 1", 1, "the saved plan", "saved plans 1 failed", "1 seed in")
	in.prints("test --plans missing", 2, "--plans", "missing")
	in.prints("test --seeds 1-2", 1, "the saved plan")
	if r := in.run("test", "--seed", "1"); strings.Contains(r.stdout, "saved plan") {
		t.Errorf("a test of one seed has run the plan:\n%s", r.stdout)
	}
	for file, want := range map[string]string{"compose/other.yml": "because of its name", "old/locked.yaml": "its Compose file is gone"} {
		file = "testdata/sim/" + file
		in.write(file, "version: 1\nscenario: compose\nparams: {files: old.yaml}\nseed: 1\n")
		in.prints("test", 2, file+" never runs", want)
		in.do(os.Remove(filepath.Join(in.dir, file)))
	}

	in.write("store.sh", "[ \"$NOTE\" = fixed ] && exec sleep 100000\n"+lockingStore)
	in.write(".env", "NOTE=fixed\n") // the plan has recorded another value
	in.prints("test --cpu-time 1ms -j 1", 0, "PASS", "the budget of 1ms of CPU time", "saved plans 1 passed")
	in.write(saved, "version: 1\nscenario: raft\nseed: 1\nseed: 2\n")
	in.prints("test", 2, saved)
}
