package nativenodes

import (
	"strings"
	"testing"

	"distsim/faults"
	"distsim/internal/guests/stdio"
	"distsim/internal/guests/stdionode"
	"distsim/internal/run"
	"distsim/internal/semantics"
	"distsim/sim"
	"distsim/sim/guest"
)

// recordParts begins a script. $a$b is a false assertion, and $ok a true one.
const recordParts = `a='{"antithesis_assert": {"assert_type": "always", "hit": true, "must_hit": true, "message": "sum", '
b='"condition": false, "details": {"got": NaN}, "location": {"file": "app/sum.py", "begin_line": 7}}}'
ok="$a"'"condition": true}}'
sdk=$ANTITHESIS_SDK_LOCAL_OUTPUT file=$ANTITHESIS_OUTPUT_DIR/sdk.jsonl
`

func assertingRun(t *testing.T, script string, version int, env ...string) *run.Result {
	t.Helper()
	sh := guest.Native(t, "sh")
	sh.Env = env
	plan := faults.Plan{Version: faults.Version, Seed: 1, Semantics: version, Faults: []faults.Entry{}}
	return replay(t, sh.Node("-c", recordParts+script+stay), plan)
}

func TestAssertionsOfNativePrograms(t *testing.T) {
	const failed = `FAIL always: sum: the assertion at sum.py:7 is false, with {"got":"NaN"}|`
	for name, c := range map[string]struct{ script, want string }{
		"true":                     {`echo "$ok" >$sdk; echo "$ok" >>$file`, ""},
		"by the SDK's variable":    {`echo "$a$b" >$sdk`, failed},
		"by the folder":            {`echo "$a$b" >>$file`, failed},
		"in a child":               {`(echo "$a$b" >>$file)`, failed},
		"without a line break":     {`printf %s "$ok" >>$file; echo >>$file; printf %s "$a$b" >>$file`, failed},
		"in several lines":         {`printf '%s\n' { '"version": {' '"n": 1}' } "$a" "$b" >$sdk`, failed},
		"in pieces":                {`printf %s "$a" >>$file; (echo "$ok" >>$file); echo "$b" >>$file`, failed},
		"by two processes":         {`(printf %s "$a" >>$file); (echo "$b" >>$file)`, failed},
		"after half of another":    {`(printf %s "$a" >>$file); echo "$ok" >>$file; echo "$a$b" >>$file`, failed},
		"among files of their own": {`cd $ANTITHESIS_OUTPUT_DIR; echo up >log; sync sdk.jsonl && cat log`, "up"},
	} {
		if got := outcome(assertingRun(t, c.script, faults.Semantics)); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
	wantParts(t, outcome(assertingRun(t, `echo text >>$file`, faults.Semantics)), `sh wrote "text\n", which is not a record`)
}

func TestAssertionsThatAreNotRead(t *testing.T) {
	const script = `echo "[$sdk$ANTITHESIS_OUTPUT_DIR]" /dev/anti*`
	wantOutcome(t, assertingRun(t, script, semantics.NativeAssertions.Before()), "[] /dev/antithesis")
	wantOutcome(t, assertingRun(t, script, faults.Semantics, "ANTITHESIS_SDK_LOCAL_OUTPUT="), "[] /dev/antithesis")
	r := assertingRun(t, `echo "$a$b" >>$file`, faults.Semantics, "ANTITHESIS_OUTPUT_DIR=/tmp")
	wantParts(t, strings.Join(r.World.Internals().Guests()[0].Doubts.Strings(), "|"), "n1 has ANTITHESIS_OUTPUT_DIR=/tmp, so the assertions")
}

// listener is a console that keeps a program's output.
type listener struct {
	stdio.Console
	heard *strings.Builder
}

func (listener) Boot()                                {}
func (listener) Receive(sim.NodeID, sim.Message) bool { return false }
func (l listener) Output(data []byte)                 { l.heard.Write(data) }

func TestProgramWithAConsoleHasNoVariablesForAssertions(t *testing.T) {
	guest.Native(t, "sh") // skips where it cannot run
	program, _, err := stdionode.Trace(stdio.Native{Path: "sh"})
	if err != nil {
		t.Fatal(err)
	}
	var heard strings.Builder
	node := program([]string{"-c", recordParts + `echo "[$sdk$ANTITHESIS_OUTPUT_DIR]"` + stay}, func(stdio.Terminal) stdio.Console { return listener{heard: &heard} })
	replay(t, node, faults.Plan{Version: faults.Version, Seed: 1, Semantics: faults.Semantics, Faults: []faults.Entry{}})
	if got := heard.String(); got != "[]\n" {
		t.Errorf("it has printed %q, want no values", got)
	}
}
