package nativenodes

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"distsim/checker"
	"distsim/checker/recorded"
	"distsim/checker/service"
	"distsim/checker/spec"
	"distsim/faults"
	"distsim/internal/dev/semanticstest"
	"distsim/internal/misuse"
	"distsim/internal/run"
	"distsim/internal/semantics"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/history"
)

// lineParts begins a script. line PROCESS TYPE F [FIELDS] appends a line, and $a$b is the invocation of a get.
const lineParts = `h=$SIM_HISTORY
line() { echo "{\"process\":$1,\"type\":\"$2\",\"f\":\"$3\"${4:+,$4}}" >>$h; }
a='{"process":0,"type":"invoke",' b='"f":"get","key":"k"}' ok='{"process":0,"type":"ok","f":"get","value":"x"}'
`

// A recording is a run whose clients are shell scripts.
type recording struct {
	client, setup, audit string
	judge                func([]history.Op) ([]checker.Result, error)
	faults               []faults.Entry
}

func (c recording) run(t *testing.T) (*run.Result, error) {
	sh := guest.Native(t, "sh")
	sh.Env = []string{"SIM_HISTORY=/tmp/replaced"}
	script := func(text string) func() sim.Node {
		if text == "" {
			return nil
		}
		return sh.Node("-c", lineParts+text)
	}
	s := &run.System{Chaos: 5 * time.Second, Quiet: 5 * time.Second, Settle: -1, Setup: script(c.setup), Audit: script(c.audit), Build: func(s *run.Setup) {
		s.World.AddClient(script(c.client))
		if c.judge != nil {
			s.Judge = func() ([]checker.Result, error) { return c.judge(s.World.History()) }
		}
	}}
	return s.Run(faults.Plan{Version: faults.Version, Seed: 1, Semantics: faults.Semantics, Faults: append([]faults.Entry{}, c.faults...)}, run.Options{Records: true})
}

func (c recording) mustRun(t *testing.T) *run.Result {
	t.Helper()
	r, err := c.run(t)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func operations(r *run.Result) string {
	var all []string
	for _, o := range r.World.History() {
		all = append(all, strings.TrimSpace(o.String()+" "+o.Note))
	}
	return strings.Join(all, "|")
}

func TestLinesBecomeOperations(t *testing.T) {
	const got = `c1#1 get(k) -> "x"`
	for name, c := range map[string]struct{ script, want string }{
		"appended and synced":     {`echo "$a$b" >>$h; sync $h; flock $h echo "$ok" >$h`, got},
		"in pieces":               {`printf %s "$a" >>$h; printf %s "$b" >>$h; printf '\n%s\r\n' "$ok" >>$h`, got},
		"by two processes":        {`(printf %s "$a" >>$h); (echo "$b" >>$h); (echo "$ok" >>$h)`, got},
		"around another's line":   {`printf %s "$a" >>$h; (line 1 invoke read); echo "$b" >>$h; echo "$ok" >>$h`, `c1#1 read() -> unknown|c1#2 get(k) -> "x"`},
		"without the last break":  {`echo "$a$b" >>$h; printf %s "$ok" >>$h`, got},
		"with remarks":            {`printf '\n# up\n' >>$h; line '"nemesis"' info start; line 0 info note; echo "$a$b" >>$h; echo "$ok" >>$h`, got},
		"open at the exit":        {`line 0 invoke add '"value":5'`, `c1#1 add(5) -> unknown`},
		"failed, unknown, and on": {`for t in fail info ok; do line 0 invoke add; line 0 $t add '"error":"no"'; done`, `c1#1 add() -> failed no|c1#2 add() -> unknown no|c1#3 add() -> ok`},
	} {
		r := recording{client: c.script}.mustRun(t)
		if got := operations(r) + outcome(r); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestOperationsHaveTheTimesOfTheSimulator(t *testing.T) {
	h := recording{client: `line 0 invoke a '"time":7'; line 1 invoke b; sleep 2; line 0 ok a; line 1 info b; line 0 invoke c; line 1 invoke d`}.mustRun(t).World.History()
	if took := h[0].ReturnedAt - h[0].InvokedAt; took < 2*time.Second || took > 2100*time.Millisecond {
		t.Errorf("an operation around sleep 2 has taken %v", took)
	}
	if h[0].Process == h[1].Process || h[0].Process != h[2].Process || h[1].Process == h[3].Process {
		t.Errorf("the processes are %d, %d, %d and %d; want the same one after ok, and a new one after info", h[0].Process, h[1].Process, h[2].Process, h[3].Process)
	}
}

func TestFaultsLeaveOperationsUnknown(t *testing.T) {
	c1 := faults.On(sim.Client(1))
	const submit = `line 0 invoke submit "\"value\":\"$SIM_NODE\""; `
	r := recording{client: submit + `sleep 2; line 0 ok submit`, faults: []faults.Entry{at(1, time.Second, faults.Crash{Target: c1})}}.mustRun(t)
	if got, want := operations(r), `c1#1 submit("c1.1") -> unknown|c1#2 submit("c1.2") -> ok`; got != want {
		t.Errorf("after a crash: got %q, want %q", got, want)
	}
	r = recording{client: submit + `sleep 2; ` + submit + `line 0 ok submit; printf %s "$a" >>$h`, faults: []faults.Entry{at(1, 0, faults.KillChild{Target: c1})}}.mustRun(t)
	if got, want := operations(r), `c1#1 submit("c1.1") -> unknown its process was killed|c1#2 submit("c1.1") -> ok`; got != want {
		t.Errorf("after a kill: got %q, want %q", got, want)
	}
}

func TestMalformedLinesAreErrorsOfTheTest(t *testing.T) {
	for script, want := range map[string]string{
		`echo hello >>$h`:                                         "the test has a mistake: sh on c1 wrote `hello` to $SIM_HISTORY, but that is not JSON",
		`printf %s "$a" >>$h`:                                     "wrote `{\"process\":0,\"type\":\"invoke\",` to $SIM_HISTORY, but that is not JSON",
		`echo "$ok" >>$h`:                                         "but the process 0 has no open operation",
		`line 0 invoke a; line 0 invoke b`:                        "but the process 0 has not completed its a(); record ok, fail or info first",
		`line 0 invoke a; line 0 ok b`:                            "but the open operation of the process 0 is a()",
		`line 0 invoke submit`:                                    "but the value of submit must be the id",
		`line 0 invoke effects; line 0 ok effects '"value":null'`: "but effects must return a list",
		`head -c 1100000 /dev/zero | tr '\0' x >>$h`:              "xx`… to $SIM_HISTORY, but a line may have at most 1 MiB",
	} {
		_, err := recording{client: script}.run(t)
		if !errors.As(err, new(misuse.Workload)) || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want an error of the workload with %q", script, err, want)
		}
	}
	server := guest.Native(t, "sh").Node("-c", lineParts+`line 0 invoke a`+stay)
	_, err := system(server).Run(faults.Plan{Version: faults.Version, Seed: 1, Semantics: faults.Semantics}, run.Options{})
	wantParts(t, fmt.Sprint(err), "sh on n1 wrote", "it is a server", "AddClient", "x-sim: {role: client}")
}

func TestDoubtsAboutLines(t *testing.T) {
	r := recording{client: `printf '%s\n' "$a$b" "$ok" >>$h; line 0 invoke sumbit`}.mustRun(t)
	wantParts(t, strings.Join(r.World.Internals().Guests()[0].Doubts.Strings(), "|"), "wrote both lines of an operation", `"sumbit"`, "call it submit", "it had open operations")
}

func TestRuleHistoryFile(t *testing.T) {
	const script = `echo "[$SIM_NODE $SIM_HISTORY]" /dev/sim*`
	node := guest.Native(t, "sh").Node("-c", script+stay)
	semanticstest.Sides(t, semantics.HistoryFile, "[ ] /dev/sim*", "[n1.1 /dev/sim-history] /dev/sim-history", outcomeOf(t, node))
}

func TestCheckersOfGoAndByNameAgree(t *testing.T) {
	linearizable := func(h []history.Op) ([]checker.Result, error) { return checker.Linearizable(h, spec.KV(), 0) }
	for _, c := range []struct {
		name string
		recording
		good, bad, want string // the value of $v, and the failure
	}{
		{"exactly-once", recording{
			client: `line 0 invoke submit '"value":1'; line 0 ok submit`,
			audit:  `line 0 invoke effects '"key":"mail"'; line 0 ok effects "\"value\":$v"`,
			judge:  service.ExactlyOnce,
		}, `["1"]`, `[1,"1"]`, `FAIL exactly-once: duplicate effect: "1" has a duplicate mail; c2#1 effects(mail) lists it 2 times`},
		{"kv", recording{
			setup:  `line 7 invoke put '"key":"k","value":5'; line 7 ok put`,
			client: `line 7 invoke get '"key":"k"'; line 7 ok get "\"value\":$v"`,
			judge:  linearizable,
		}, `"5"`, `null`, `c1#1 get(k)`},
	} {
		byName, err := recorded.Checker(c.name)
		if err != nil {
			t.Fatal(err)
		}
		result := func(v string, judge func([]history.Op) ([]checker.Result, error)) string {
			r := c.recording
			r.client, r.judge = "v='"+v+"'; "+r.client, judge
			if r.audit != "" {
				r.audit = "v='" + v + "'; " + r.audit
			}
			return outcome(r.mustRun(t))
		}
		if got := result(c.good, c.judge) + result(c.good, byName); got != "" {
			t.Errorf("%s with %s: got %q, want no failure", c.name, c.good, got)
		}
		ofGo, ofName := result(c.bad, c.judge), result(c.bad, byName)
		if wantParts(t, ofGo, "FAIL", c.want); ofName != ofGo {
			t.Errorf("%s: by its name it reports %q, and in Go %q", c.name, ofName, ofGo)
		}
	}
}
