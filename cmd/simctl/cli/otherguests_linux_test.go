package cli_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"testing"
)

// guestScenario names its guest relative to the working directory, which is not the folder of its own package.
const guestScenario = `package main
import ("os"; "time"; "distsim/cmd/simctl/cli"; "distsim/scenarios"; "distsim/sim"; "distsim/sim/guest")
func main() {
	os.Exit(cli.Main(&scenarios.Scenario{
		Name: "mine", Shows: "a guest",
		Declare: func(scenarios.Values) scenarios.Declaration { return scenarios.Declaration{Chaos: time.Second, AllowNoSuccess: true} },
		Config: func(scenarios.Values) sim.Config { return sim.Config{} },
		Build: func(b *scenarios.Build) { b.World.AddClient(guest.Package("./worker").Node()) },
	}))
}`

const guestWorker = `package main
import "os"
func main() { const code = %s; os.WriteFile("result", make([]byte, 1+code), 0o666); os.Exit(code) }`

// The versions differ only in the guest, which the other simctl has to compile from its own sources.
func TestSweepScenarioWithGuestsAgainstOtherSources(t *testing.T) {
	p := newProject(t)
	p.do(os.Mkdir(filepath.Join(p.dir, "simctl"), 0o777))
	p.do(os.Mkdir(filepath.Join(p.dir, "worker"), 0o777))
	p.write("simctl/main.go", guestScenario)
	p.write("worker/main.go", fmt.Sprintf(guestWorker, "0"))
	p.commit("works")
	p.write("worker/main.go", fmt.Sprintf(guestWorker, "typo"))
	p.do(os.CopyFS(filepath.Join(p.dir, "..", "broken"), os.DirFS(p.dir)))
	p.write("worker/main.go", fmt.Sprintf(guestWorker, "3"))
	for other, want := range map[string]string{
		"works":     `works passes this plan. First step that differs:\n< .*result.*4 B.*\n> .*result.*1 B`,
		"../broken": `(?s)undefined: typo.*exit status 2`,
		simctlPath:  `would not have the other sources; name a git revision`,
	} {
		cmd := exec.Command("go", "run", "./simctl", "explain", "mine", "--against", other)
		cmd.Dir, cmd.Env = p.dir, append(os.Environ(), p.env...)
		out, err := cmd.CombinedOutput()
		if !regexp.MustCompile(want).Match(out) {
			t.Errorf("--against %s: %v, want %q\n%s", other, err, want, out)
		}
	}
	p.tidy()
}
