package maelstrom_test

import (
	"path"
	"strings"
	"testing"

	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
)

// scripts are the solutions in Python and JavaScript, each with two mistakes and what their reports must say.
var scripts = []struct {
	solution
	interpreter string
	mistakes    [2][2]string
}{
	{python("1", "echo.py"), "python3", [2][2]string{{"no-flush", "print and flush"}, {"log-to-stdout", "logs belong on standard error"}}},
	{python("3c", "broadcast.py"), "python3", [2][2]string{{"no-retry", "lost"}, {"no-forward", "lost"}}},
	{python("4", "counter.py"), "python3", [2][2]string{{"blind-write", "wrong total"}, {"stale-read", "wrong total"}}},
	{javaScript("1", "echo.cjs"), "node", [2][2]string{{"no-newline", "its output ends without a newline"}, {"msg-id", `want {"type":"init_ok","in_reply_to":1}`}}},
	{javaScript("3c", "broadcast.cjs"), "node", [2][2]string{{"no-retry", "lost"}, {"no-catch", "did not answer"}}},
	{javaScript("4", "counter.mjs"), "node", [2][2]string{{"lost-update", "wrong total"}, {"stale-read", "wrong total"}}},
}

func TestSweepScriptsPass(t *testing.T) {
	for _, s := range scripts {
		if s.challenge == "4" && !testlevel.Further(t) {
			continue
		}
		t.Run(path.Base(s.bin), func(t *testing.T) {
			if needs(t, s.interpreter); !sweep.On() {
				s.flags = "--node-count 2 --time-limit 1"
			}
			from, to := seeds(t, 200, 1)
			s.passes(t, from, to)
		})
	}
}

func TestSweepScriptsRepeat(t *testing.T) {
	sweep.Only(t)
	for _, s := range scripts {
		if strings.HasPrefix(path.Base(s.bin), "broadcast") {
			t.Run(path.Base(s.bin), func(t *testing.T) {
				needs(t, s.interpreter)
				from, to := seeds(t, 100, 1)
				s.repeats(t, from, to)
			})
		}
	}
}

func TestSweepAMistakeIsExplainedInEachLanguage(t *testing.T) {
	sweep.Only(t)
	needs(t, "python3", "node")
	all := []solution{goSolution("3c"), python("3c", "broadcast.py"), javaScript("3c", "broadcast.cjs")}
	for _, s := range testlevel.Pick(t, nil, all[:1], all) { // TestSweepRust explains a program under the tracer, as interpreters are
		s.args = []string{"--mistake", "no-retry"}
		t.Run(path.Base(s.bin), s.isExplained)
	}
}

func TestSweepMistakesInScriptsAreFound(t *testing.T) {
	sweep.Only(t)
	t.Setenv("PYTHONUNBUFFERED", "")
	for _, s := range scripts {
		some := s.mistakes[:]
		switch {
		case s.challenge == "1": // these mistakes are particular to a language
		case !testlevel.Further(t):
			some = nil
		case s.challenge == "4":
			some = some[:1]
		}
		for _, mistake := range testlevel.Pick(t, nil, some, s.mistakes[:]) {
			t.Run(path.Base(s.bin)+"/"+mistake[0], func(t *testing.T) {
				needs(t, s.interpreter)
				s.args = []string{"--mistake", mistake[0]}
				s.fails(t, explainsAll(t), mistake[1])
			})
		}
	}
}
