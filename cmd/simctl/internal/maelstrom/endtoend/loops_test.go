package maelstrom_test

import (
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
)

func looping(loop, flags string) solution {
	return solution{bin: "testdata/maelstrom/quirks/loops.py", flags: "-w echo --node-count 2 --time-limit 5 --rate 10 " + flags, args: []string{loop}}
}

func TestSweepOnlyGrowthIsAStorm(t *testing.T) {
	needs(t, "python3")
	type storm struct{ loop, want string }
	for _, c := range testlevel.Cases(t, 1, []storm{
		{"branching", "^message-storm: .*the type ping.* several others"},
		{"ping-once", ""},
		{"ping-each", "^message-storm: .*the type ping.* the number in flight has risen"},
		{"tick", "^message-storm undecided: the run was cut short .*the type tick"},
	}) {
		t.Run(c.loop, func(t *testing.T) {
			if run := looping(c.loop, "").finds(t, c.want); run.Report.Events > 100_000 {
				t.Errorf("it took %d events", run.Report.Events)
			}
		})
	}
}

func TestAThreadThatPollsIsNamed(t *testing.T) {
	needs(t, "python3")
	looping("spin", "--time-limit 1").finds(t, `^hang: .* a thread of n\d is in a busy loop that never waits at loops.py:\d+ in spin`)
	if out := looping("spin-aside", "--node-count 1 --time-limit 3").passes(t, 1, 1); !strings.Contains(out, "busy loop that never waits at loops.py:") {
		t.Errorf("the report does not name the loop:\n%s", out)
	}
}

func TestAGoroutineThatPollsIsNamed(t *testing.T) {
	needs(t)
	bad("poll").fails(t, false, "violates hang", "busy loop that never waits at ", "main.poll")
	aside := bad("poll aside")
	aside.flags = "--time-limit 2 --rate 2"
	if out, status := simctl(t, aside.command(t, "--seed", "1")...); status != 1 || !strings.Contains(out, "n0 has a busy loop at bad/main.go:") {
		t.Errorf("exit status %d, want 1 and the place of the loop:\n%s", status, out)
	}
}

func TestSweepBusyLoopsOfOtherLanguagesAreHangs(t *testing.T) {
	sweep.Only(t)
	needs(t, "python3", "node", "cc")
	hangSoon(t)
	native := filepath.Join(t.TempDir(), "spin")
	if out, err := exec.Command("cc", "-pthread", "-o", native, root+"/testdata/maelstrom/quirks/spin.c").CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	const flags = "--time-limit 1"
	solution{challenge: "1", flags: flags, bin: native}.fails(t, false, "violates hang", "busy loop")
	solution{challenge: "1", flags: flags, bin: "testdata/maelstrom/quirks/spin.cjs"}.fails(t, false, "violates hang", "at awaitReady (spin.cjs:")
	looping("compute", "--node-count 1").isTooSlow(t, `loops.py", line `)
}
