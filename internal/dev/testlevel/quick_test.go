package testlevel

import (
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"
)

// inChild is "smoke" or "plain" in the processes that TestWhatEachCommandRuns starts.
var inChild = os.Getenv("TESTLEVEL_CHILD")

func TestMain(m *testing.M) {
	if inChild == "" {
		os.Exit(m.Run())
	}
	if inChild == "smoke" {
		Smoke(cheap)
	}
	tests := []testing.InternalTest{{Name: "cheap", F: cheap}, {Name: "cheaper", F: sized}, {Name: "costly", F: costly}}
	testing.Main(regexp.MatchString, tests, nil, nil)
}

func cheap(*testing.T) { fmt.Println("<cheap>") }

func sized(*testing.T) { fmt.Println(Size("<small>", "<large>")) }

func costly(t *testing.T) {
	Costly(t)
	fmt.Println("<costly>")
}

func TestWhatEachCommandRuns(t *testing.T) {
	for _, c := range []struct{ child, variable, run, want string }{
		{"plain", "", "", "<cheap><small>"},
		{"smoke", "", "", "<cheap>"},
		{"smoke", "", "costly", "<costly>"},
		{"smoke", Variable + "=gate", "", "<cheap><large><costly>"},
		{"smoke", Variable + "=costly", "", "<cheap><large><costly>"},
	} {
		cmd := exec.Command(os.Args[0], "-test.run="+c.run)
		cmd.Env = strings.Fields("TESTLEVEL_CHILD=" + c.child + " " + c.variable)
		out, err := cmd.CombinedOutput()
		ran := regexp.MustCompile(`<\w+>`).FindAllString(string(out), -1)
		if err != nil || strings.Join(ran, "") != c.want {
			t.Errorf("%+v: got %v and\n%s", c, err, out)
		}
	}
}

func TestAMistypedLevelIsRefused(t *testing.T) {
	cmd := exec.Command(os.Args[0])
	cmd.Env = []string{"TESTLEVEL_CHILD=plain", Variable + "=gates"}
	if out, err := cmd.CombinedOutput(); err == nil || !strings.Contains(string(out), "want one of quick, costly, gate") {
		t.Errorf("got %v and\n%s", err, out)
	}
}
