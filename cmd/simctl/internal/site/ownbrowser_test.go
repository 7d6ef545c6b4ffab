package site_test

import (
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"

	"distsim/internal/dev/browsertest"
	"distsim/internal/dev/sweep"
)

// From a failing register to a crash by hand, the fix, and the passing run beside the failing one.
func TestSweepOwnTestInTheBrowser(t *testing.T) {
	sweep.Only(t)
	tab := browsertest.Tab(t, 1280, 720)
	p := newProject(t)
	t.Setenv("SIM_SHRINK", "")
	out, _ := exec.Command("go", "test", "-vet=off", "-run", "TestRegister", "-rapid.seed=1").CombinedOutput()
	command := regexp.MustCompile(`browser: +go run -mod=mod distsim/cmd/simctl serve (\S+-small.yaml)`).FindSubmatch(out)
	if command == nil {
		t.Fatalf("the test prints no command:\n%s", out)
	}
	plan := string(command[1])
	hash := regexp.MustCompile(`hash: "?(\w+)`).FindStringSubmatch(p.read(plan))[1]
	v := visitor{t, tab, p.serve(plan).address}
	for _, input := range []string{"mouse", "keyboard"} {
		v.run(input, func(v visitor) {
			s := student{visitor: v, keyboard: input == "keyboard"}
			s.open("")
			if s.hash() != hash {
				s.Errorf("the page opens on the run %s, want the plan's %s", s.hash(), hash)
			}
			s.sees(".steps .tested", "the fault (!) is enough")
			listsAllSteps(s)
			findsTheCause(s, string(out))
			losesAWrite(s)
			mistypesTheFix(s, p)
			fixesTheRegister(s, p)
		})
	}
	if !t.Failed() {
		loopsForEver(student{visitor: v}, p)
	}
}

// findsTheCause expects the rows that the test has printed.
func findsTheCause(s student, printed string) {
	s.clicks(".pane button", "Find the cause") // it is below the first screen
	s.sees(".causes", "Tested:")
	rows := regexp.MustCompile(`[!✗ ] \d+ +\d\.\d+s  \w+ \S+`)
	got, want := rows.FindAllString(s.eval(`document.querySelector('.causes').textContent`), -1), rows.FindAllString(printed, -1)
	if len(want) == 0 || !slices.Equal(got, want) {
		s.Errorf("the page's outline has %q, want the terminal's %q", got, want)
	}
}

func loopsForEver(s student, p project) {
	place := p.breakWith(endlessLoop)
	s.presses("header button", "Rebuild and compare")
	browsertest.Eventually(s.T, s.tab, "!document.querySelector('.status').checkVisibility()")
	s.sees(".source", "The hang is in "+place)
	s.sees(".status", "PASS → FAIL")
	s.sees(".steps", place)
	if s.eval(`document.querySelectorAll('.conflict').length`) != "0" {
		s.Error("an operation is blamed for the hang")
	}
}

// Maelstrom counts its servers from 0.
func TestSweepMovesNameTheNodesOfAServedPlan(t *testing.T) {
	sweep.Only(t)
	tab := browsertest.Tab(t, 1280, 720)
	program := project{TB: t}.read("../../cli/testdata/node.py")
	p := newProject(t)
	p.write("node.py", program)
	const hunt = "maelstrom test --node-count 1 --time-limit 1 --seeds 1 --bin node.py -w echo --no-explain"
	out, _ := exec.Command(p.simctl, strings.Fields(hunt)...).CombinedOutput()
	t.Logf("%s", out)
	s := student{visitor: visitor{t, tab, p.serve("failures/echo-node-1.yaml").address}}
	s.open("")
	s.acts("n0", "Pause")
	s.shows(".changes", "pause n0 at")
}

func losesAWrite(s student) {
	s.presses("header button", "Quiet cluster")
	s.sees(".status", "PASS")
	if at := s.eval(`Number(document.querySelector('[aria-label="cursor in seconds"]').value)`); at != "0" {
		s.Errorf("the quiet cluster opens at %s s, want its beginning", at)
	}
	s.advancesUntil(".operations", "write(1) → ok")
	s.acts("n1", "Crash")
	s.shows(".status", "nothing was read or written after the crash")
	s.moves(func() { s.presses(".status button", "Restart n1") })
	s.shows(".status", "c1 reads an old value")
	s.acts("n1", "Skew its clock", "Jump 1 s forward")
	s.shows(".outside", "does not allow clock_step")
	s.presses("[data-key=Undo]", "")
	browsertest.Eventually(s.T, s.tab, "!document.querySelector('.outside')")
}

func mistypesTheFix(s student, p project) {
	failing := s.hash()
	p.syncWith("var _ int = `" + markup + "`")
	s.presses("header button", "Rebuild and compare")
	s.shows(".complaint", "register_test.go:")
	s.shows(".complaint", markup)
	if s.hash() != failing {
		s.Error("a compile error has replaced the old run")
	}
}

func fixesTheRegister(s student, p project) {
	p.syncWith("log.Sync()")
	s.presses("header button", "Rebuild and compare")
	s.sees(".status", "FAIL → PASS")
	s.shows(".picture:first-child h3", "Old code (build 1): FAIL")
	s.shows(".picture:first-child .caption", "read() = 0")
	s.hasOnScreen(".operations p")
	s.hasOnScreen(".crashes p")
	s.presses("header button", "Use the new code")
	s.sees(".status", "All properties hold")
	s.shows(".changes", "crash n1")
}

// hasOnScreen checks that both pictures have such elements, and that all are inside the window.
func (s student) hasOnScreen(selector string) {
	s.Helper()
	s.sees(".picture:first-child "+selector, "")
	s.sees(".picture:nth-child(2) "+selector, "")
	if s.eval(`[...document.querySelectorAll(%q)].every(e => e.getBoundingClientRect().bottom + scrollY <= innerHeight)`, selector) != "true" {
		s.Errorf("%s is below the first screen", selector)
	}
}
