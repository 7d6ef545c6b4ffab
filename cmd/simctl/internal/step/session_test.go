package step_test

import (
	"bytes"
	"errors"
	"flag"
	"os"
	"strings"
	"testing"
	"unicode/utf8"

	"distsim/cmd/simctl/internal/step"
	"distsim/faults"
	"distsim/internal/explain/account"
	"distsim/internal/plan/planfile"
	"distsim/internal/run"
	"distsim/scenarios"
)

var update = flag.Bool("update", false, "rewrite the golden files")

// session is one that a test types into.
type session struct {
	*step.Session
	out   bytes.Buffer
	saved faults.Plan
}

// begin goes through the run of a plan of testdata.
func begin(t *testing.T, file string) *session {
	t.Helper()
	plan, err := planfile.Read("testdata/" + file)
	if err != nil {
		t.Fatal(err)
	}
	s := &session{}
	first, err := again(plan)
	if err != nil {
		t.Fatal(err)
	}
	scenario, _ := scenarios.Find(scenarios.All(), plan.Scenario)
	steps := func(r *run.Result, property string) *account.Account {
		return account.Of(scenario.Subject().Run, r, property)
	}
	s.Session, err = step.New(&s.out, first, step.Options{Scenario: scenario, Account: steps, Run: again, Save: func(file string, r *run.Result) (string, error) {
		if file == "full" {
			return "", errors.New("the disk is full")
		}
		s.saved = r.Recorded()
		return "simctl replay " + file, nil
	}})
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func again(plan faults.Plan) (*run.Result, error) {
	s, _ := scenarios.Find(scenarios.All(), plan.Scenario)
	r, err := s.Run(plan, scenarios.Options{Records: true})
	if err != nil {
		return nil, err
	}
	return r.Result, nil
}

// answer does one line and returns the answer.
func (s *session) answer(line string) string {
	s.out.Reset()
	s.Do(line)
	return s.out.String()
}

// One heartbeat decides whether a store without quorum splits.
func TestOneHeartbeat(t *testing.T) {
	s := begin(t, "brief-cut.yaml")
	script, err := os.ReadFile("testdata/heartbeat.txt")
	if err != nil {
		t.Fatal(err)
	}
	var got strings.Builder
	for line := range strings.SplitSeq(string(script), "\n") {
		if command, ok := strings.CutPrefix(line, "> "); ok {
			got.WriteString(line + "\n" + s.answer(command))
		}
	}
	if *update {
		if err := os.WriteFile("testdata/heartbeat.txt", []byte(got.String()), 0o644); err != nil {
			t.Fatal(err)
		}
		return
	}
	if got.String() != string(script) {
		t.Errorf("the session differs (rewrite with -update):\n%s\nwant\n%s", got.String(), script)
	}
}

// Every command answers, also to what it cannot do, and then nothing is lost.
func TestCommands(t *testing.T) {
	s := begin(t, "brief-cut.yaml")
	for _, c := range []struct{ line, want string }{
		{"", "nothing to repeat"},
		{"nxt", `did you mean "next"?`},
		{"de", `"de" is ambiguous: delay or deliver`},
		{"next", "n1 becomes primary"},
		{"", "n2 starts"},
		{"next 3", "n5 starts"},
		{"back 2", "n3 starts"},
		{"next 0", "want 1 or more"},
		{"next 2 3", `takes no arguments, got "3"`},
		{"to end", "recovery phase begins"},
		{"next", "this is the last step"},
		{"back fault", "ended: partition"},
		{"to start", "fault phase begins"},
		{"back", "this is the first step"},
		{"to", "'to' needs a time"},
		{"to 9m", "the run ends at"},
		{"to soon", "neither a time"},
		{"to #99999", "there is no record 99999"},
		{"#814", "The network splits in two"},
		{"show", "n2   backup of n1  cut off from n1"},
		{"show n1", "role     primary"},
		{"show n9", `unknown node "n9"`},
		{"until n2.rol", `n2 has no field "rol" (did you mean "role"?)`},
		{"until Heartbeet", `did you mean "Heartbeat"?`},
		{"until violation", "there is no later step with: violation. You are still at #814"},
		{"until n1>n3 lost", "✗ Heartbeat to n2 n3 n4 n5: cut"},
		{"until", "until needs a condition"},
		{"break n9>n1", `unknown node "n9"`},
		{"break fault", "continue stops at: fault"},
		{"continue", "ended: partition"},
		{"break off", "no breakpoints"},
		{"messages", "no message is in flight"},
		{"to 295ms", ""},
		{"operations", "c2 "},
		{"to 651ms", ""},
		{"messages", "n1 → n2 Heartbeat: arrives at 0.652s"},
		{"why n1.role", "n1 becomes primary"},
		{"why role", "role needs a node"},
		{"story", "All 3 properties hold"},
		{"compare", "nothing to compare with yet"},
		{"undo", "nothing to undo"},
		{"delay", "delay needs a duration"},
		{"delay -3ms", "not a positive duration"},
		{"deliver", "there is no such message at this step"},
		{"drop 99", "there is no message 99 here"},
		{"drop #814", "record #814 is not a message between nodes"},
		{"drop it", `"it" is not a message`},
		{"reseed never", "want one whole number"},
		{"fault crsh: {target: n1}", "did you mean crash?"},
		{"fault crash: {target: n9}", "the run is unchanged: "},
		{"save", "save needs a file"},
		{"save full", "the disk is full"},
		{"?", "An empty line repeats"},
	} {
		if got := s.answer(c.line); !strings.Contains(strings.Join(strings.Fields(got), " "), strings.Join(strings.Fields(c.want), " ")) {
			t.Errorf("%q is answered by\n%swant %q", c.line, got, c.want)
		}
		for line := range strings.SplitSeq(s.out.String(), "\n") {
			if utf8.RuneCountInString(line) > 80 {
				t.Errorf("%q: more than 80 columns: %s", c.line, line)
			}
		}
	}
}

// A branch changes the run from where one stands, and can be saved and undone.
func TestBranches(t *testing.T) {
	s := begin(t, "brief-cut.yaml")
	s.answer("until n1>n2 Heartbeat")
	for _, c := range []struct{ line, want string }{
		{"drop", "dropped n1's Heartbeat to n2"},
		{"undo", "undone (dropped n1's Heartbeat to n2); verdict: holds"},
		{"lose", "dropped n1's Heartbeat to n2"},
		{"undo", "undone"},
		{"delay 20ms", "delayed by 20ms: n1's Heartbeat to n2"},
		{"undo", "n2 receives from n1: Heartbeat"},
		{"duplicate", "#"},
		{"until n1>n2 Heartbeat", "n2 receives from n1: Heartbeat"},
		{"undo", "undone (duplicated n1's Heartbeat to n2)"},
		{"fault crash: {target: n1}, for: 300ms", "verdict: holds → violated"},
		{"next fault", "n1, the primary, crashes"},
		{"show", "n1 down"},
		{"reseed", "with salt 1"},
		{"reseed", "with salt 2"},
		{"save branch.yaml", "simctl replay branch.yaml"},
	} {
		if got := s.answer(c.line); !strings.Contains(strings.Join(strings.Fields(got), " "), c.want) {
			t.Errorf("%q is answered by\n%swant %q", c.line, got, c.want)
		}
	}
	if p := s.saved; len(p.Faults) != 2 || p.Reseed == nil || p.Reseed.Salt != 2 || p.Expect.Hash == "" {
		t.Errorf("saved %+v, want the fault and the last reseed", p)
	}
	if r, err := again(s.saved); err != nil {
		t.Error(err)
	} else if d, compared := r.Differences(s.saved.Expect); !compared || len(d) > 0 {
		t.Errorf("the saved plan gives another run: %v", d)
	}
}

func TestWhatIfCommands(t *testing.T) {
	s := begin(t, "brief-cut.yaml")
	for _, c := range []struct{ line, want string }{
		{"fault 1 for 1s", "verdict: holds → violated"},
		{"quiet", "verdict: violated → holds"},
		{"to 300ms", ""},
		{"Crash n2", "crash n2 at 300.001ms"},
		{"show", "n2 down"},
		{"crash n2", "restart it first"},
		{"restart n2", "restart n2 at 300.002ms"},
		{"crsh n2", `did you mean "crash"?`},
		{"crash", "want crash n1,n2"},
		{"split n1,c1 at 1s", "The network splits in two"},
		{"request c1 put: {key: x, value: red}", `put(x,"red")`},
		{"heal", "verdict: violated → holds"},
		{"undo", "undone (heal at"},
		{"drop n1>n3 primary.Heartbeat 2", "(lost)"},
		{"res", "reseeded"},
		{"he", "fire n1"},
		{"quiet", ""},
		{"set nodes=3", "still holds"},
		{"split n1 at 1ms", "verdict: holds → violated"},
		{"story", "Counterexample ("},
	} {
		if got := s.answer(c.line); !strings.Contains(strings.Join(strings.Fields(got), " "), c.want) {
			t.Errorf("%q is answered by\n%swant %q", c.line, got, c.want)
		}
	}
}

// Read takes commands until quit or the end, and lets long lines pass.
func TestRead(t *testing.T) {
	s := begin(t, "brief-cut.yaml")
	if err := s.Read(strings.NewReader("next\n" + strings.Repeat("x", 100_000) + "\nback\nquit\nto end\n")); err != nil {
		t.Fatal(err)
	}
	got := s.out.String()
	for _, want := range []string{"split-brain, seed 1: holds", "All 3 properties hold", "n1 becomes primary", "longer than"} {
		if !strings.Contains(got, want) {
			t.Errorf("no %q in\n%s", want, got)
		}
	}
	if strings.Contains(got, "quiet") || strings.Contains(got, "\x1b") || strings.Contains(got, "> ") {
		t.Errorf("more than was asked for, colour or a prompt:\n%s", got)
	}
}
