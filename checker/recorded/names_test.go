package recorded

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/checker"
	"distsim/internal/jepsen"
	"distsim/internal/misuse"
	"distsim/sim/history"
)

// inLines spells out operations that follow each other, a second apart. Each is "PROCESS F[!][@KEY] VALUE RESULT", with
// a semicolon between them. The result may be fail or info, and ! marks an operation of the audit.
func inLines(operations string) (lines []string) {
	for op := range strings.SplitSeq(operations, ";") {
		w := strings.Fields(op)
		f, key, keyed := strings.Cut(w[1], "@")
		head := fmt.Sprintf(`{"process":%s,"f":%q,"final?":%t`, w[0], strings.TrimSuffix(f, "!"), strings.HasSuffix(f, "!"))
		if keyed {
			head += fmt.Sprintf(`,"key":%q`, key)
		}
		outcome, result := "ok", w[3]
		if result == "fail" || result == "info" {
			outcome, result = result, "null"
		}
		for _, end := range [][2]string{{"invoke", w[2]}, {outcome, result}} {
			lines = append(lines, fmt.Sprintf(`%s,"type":%q,"value":%s,"time":%d}`, head, end[0], end[1], time.Duration(len(lines))*time.Second/2))
		}
	}
	return lines
}

// asRun is the history that the simulator makes of those lines, if process 1 is the client c11, and so on.
func asRun(t *testing.T, operations string) (h []history.Op) {
	t.Helper()
	lines := inLines(operations)
	for i := 0; i < len(lines); i += 2 {
		begin, _, err1 := jepsen.ParseEvent([]byte(lines[i]))
		end, _, err2 := jepsen.ParseEvent([]byte(lines[i+1]))
		input, err3 := jepsen.Input(begin.Call)
		outcome, output, err4 := jepsen.Output(begin.Call, input, &end)
		if err := errors.Join(err1, err2, err3, err4); err != nil {
			t.Fatalf("%s: %v", lines[i], err)
		}
		client := 10 + int(begin.Process[0]-'0')
		o := history.Op{
			ID: history.ID{Client: client, N: len(h) + 1}, Process: client, Input: input, Output: output, Outcome: outcome, Audit: begin.Final,
			Invoked: uint64(100 + i), InvokedAt: time.Duration(i) * time.Second / 2, ReturnedAt: time.Duration(i+1) * time.Second / 2,
		}
		if outcome != history.Unknown {
			o.Returned = o.Invoked + 1
		}
		h = append(h, o)
	}
	return h
}

func judgedAsRun(t *testing.T, name string, h []history.Op) (checker.Result, error) {
	t.Helper()
	judge, err := Checker(name)
	if err != nil {
		t.Fatal(err)
	}
	results, err := judge(h)
	return checker.Merge(results), err
}

func judgedAsFile(t *testing.T, name string, lines []string) (checker.Result, error) {
	t.Helper()
	c, err := Choose(name)
	if err != nil {
		t.Fatal(err)
	}
	h, err := Read(strings.NewReader(strings.Join(lines, "\n")), Options{Name: "h", Model: c.Model, Initial: c.Initial})
	if err != nil {
		return checker.Result{}, err
	}
	results, err := h.Judge(0)
	return checker.Merge(results), err
}

const (
	twoSubmits = `1 submit "a" null; 1 submit "b" null; 1 submit "c" fail; `
	decided    = `1 atomic ["t","x","y"] true; 2 decisions!@x null {"t":"committed"}; `
	firstGrant = `1 acquire@l null 1; 1 fenced-write@l [1,"v"] true; `
	appended   = `1 txn [["append","x",1]] [["append","x",1]]; `
	written    = `1 txn [["w","x","a"]] [["w","x","a"]]; `
	onLog      = `1 send [["send","k","m"]] [["send","k",[0,"m"]]]; 2 poll [["poll"]] [["poll",{"k":[[0,"?"]]}]]`
)

// examples have a history for each name, in which ? stands for a result that passes, or for one that fails.
var examples = []struct{ name, operations, good, bad string }{
	{"register:0", `1 read null 0; 1 write 1 null; 1 cas [1,2] true; 1 cas [1,3] false; 2 read null ?`, `2`, `1`},
	{"kv", `1 put@k "a" null; 1 append@k "b" null; 1 cas@k ["a","c"] ?; 1 delete@k null null; 2 get@k null null`, `false`, `true`},
	{"mutex", `1 acquire null null; 2 acquire null ?; 1 release null null; 2 acquire null true`, `false`, `true`},
	{"bank:10", `1 transfer {"amount":3} null; 2 read null {"a":7,"b":?}`, `3`, `0`},
	{"ids", `1 generate null "a"; 2 generate null ?`, `"b"`, `"a"`},
	{"list-append", appended + `2 txn [["r","x",null]] [["r","x",?]]`, `[1]`, `[]`},
	{"rw-register", written + `2 txn [["r","x",null]] [["r","x",?]]`, `"a"`, `null`},
	{"multi-register", written + `2 txn [["r","x",null]] [["r","x",?]]`, `"a"`, `null`},
	{"set", `1 add "a" null; 2 read null ?`, `["a"]`, `[]`},
	{"set-full", `1 add 1 null; 2 read null [1]; 2 read null ?`, `[1]`, `[]`},
	{"counter", `1 add 2 null; 2 read null ?`, `2`, `3`},
	{"kafka", onLog, `m`, `n`},
	{"queue", `1 enqueue 1 null; 1 enqueue 2 null; 2 dequeue null 1; 2 drain null ?`, `[2]`, `[]`},
	{"dirty-rows", `1 write 1 null; 1 write 2 fail; 2 read null ?`, `[1,1]`, `[1,2]`},
	{"dirty-read", `1 write 1 null; 2 strong-read null ?`, `[1]`, `[]`},
	{"monotonic", `1 inc "k" {"k":2}; 2 read null {"k":?}`, `2`, `1`},
	{"exactly-once", twoSubmits + `2 effects!@mail null ?`, `["b","a"]`, `["a","b","b"]`},
	{"exactly-once", twoSubmits + `2 effects!@mail null ?`, `["b","a"]`, `["a"]`},
	{"at-least-once", twoSubmits + `2 effects! null ?`, `["a","b","b"]`, `["a"]`},
	{"at-most-once", twoSubmits + `2 effects! null ?`, `["a"]`, `["a","a"]`},
	{"atomic-commit", decided + `2 decisions!@y null {"t":?}`, `true`, `"aborted"`},
	{"saga", `1 atomic "t" info; 2 decisions@x null {"t":"committed"}; 2 decisions!@x null {"t":?}; 2 decisions!@y null {"t":"aborted"}`, `"aborted"`, `true`},
	{"fencing", firstGrant + `2 acquire@l null 2; 2 fenced-write@l 2 true; 1 fenced-write@l 1 ?`, `false`, `true`},
	{"fencing", firstGrant + `1 renew@l null 1; 2 accepted-tokens@l null ?`, `[1,"2"]`, `[2,1]`},
	{"leases", firstGrant + `2 acquire!@l null ?`, `2`, `false`},
	{"exclusive-for:3s", `1 acquire@l null true; 2 acquire@l null ?; 1 release@l null null`, `false`, `true`},
	{"one-holder:100ms", `1 acquire@l null true; 2 acquire@l null ?; 1 release@l null null`, `false`, `true`},
	{"leases+exclusive-for:3s", `1 acquire@l null 1; 2 acquire@l null ?; 1 release@l 1 null; 3 acquire!@l null 3`, `false`, `2`},
	{"unique-ids", `1 next-id null ["b","a"]; 2 next-id null ?`, `"c"`, `"a"`},
	{"increasing-ids", `1 next-id null 5; 2 next-id null ?`, `18446744073709551615`, `4`},
	{"increasing-ids-per-client", `1 next-id null 5; 2 next-id null 3; 2 next-id null ?`, `4`, `2`},
	{"time-based-ids:8-4-4", `1 next-id null {"ids":528,"by":"n1"}; 2 next-id null {"ids":?,"by":"n2"}`, `784`, `529`},
}

func TestEachNamePassesAndFails(t *testing.T) {
	untested := checkerNames()
	for _, e := range examples {
		base, _, _ := strings.Cut(e.name, ":")
		untested = slices.DeleteFunc(untested, func(name string) bool { return name == base })
		for result, broken := range map[string]bool{e.good: false, e.bad: true} {
			operations := strings.ReplaceAll(e.operations, "?", result)
			h := asRun(t, operations)
			inRun, err1 := judgedAsRun(t, e.name, h)
			inFile, err2 := judgedAsFile(t, e.name, inLines(operations))
			for _, r := range []checker.Result{inRun, inFile} {
				if err := errors.Join(err1, err2); err != nil || r.Verdict == checker.Unknown || r.Vacuous || r.Verdict.Broken() != broken {
					t.Errorf("%s with %s: got %v, %q, %v; want a violation: %t", e.name, result, r.Verdict, r.Detail, err, broken)
				}
			}
			if broken {
				wantOperationsOf(t, h, inRun)
			}
		}
	}
	if len(untested) > 0 {
		t.Errorf("no example for %v", untested)
	}
}

func wantOperationsOf(t *testing.T, h []history.Op, r checker.Result) {
	t.Helper()
	if len(r.Ops) == 0 || !strings.Contains(r.Detail, r.Ops[0].ID.String()) {
		t.Errorf("%q does not name the first of %v", r.Detail, r.Ops)
	}
	for _, o := range r.Ops {
		if own := h[o.ID.N-1]; o.ID != own.ID || o.Invoked != own.Invoked || o.ReturnedAt != own.ReturnedAt || o.Audit != own.Audit {
			t.Errorf("%q has the operation %+v, and the run %+v", r.Detail, o, own)
		}
	}
}

func TestNothingToCheckIsNoPass(t *testing.T) {
	for _, e := range examples {
		failed := asRun(t, strings.ReplaceAll(e.operations, "?", e.good))[:1]
		failed[0].Outcome, failed[0].Output = history.Failed, nil
		for _, h := range [][]history.Op{nil, failed} {
			if r, err := judgedAsRun(t, e.name, h); err != nil || r.Verdict != checker.Unknown && !r.Vacuous {
				t.Errorf("%s on %v: got %v, %q, %v; want it vacuous or undecided", e.name, h, r.Verdict, r.Detail, err)
			}
		}
	}
}

func TestNamesWithLevels(t *testing.T) {
	for _, c := range []struct{ weak, strong, operations string }{
		{"list-append:serializable", "list-append:strict-serializable", appended + `2 txn [["r","x",null]] [["r","x",[]]]`},
		{"kv:causal", "kv:linearizable", `1 put@k "a" null; 2 get@k null null`},
	} {
		weak, err1 := judgedAsRun(t, c.weak, asRun(t, c.operations))
		strong, err2 := judgedAsRun(t, c.strong, asRun(t, c.operations))
		if err := errors.Join(err1, err2); err != nil || weak.Verdict != checker.Holds || strong.Verdict != checker.Violated {
			t.Errorf("%s: got %v, and %s: %v, %v; want only the second violated", c.weak, weak.Verdict, c.strong, strong.Verdict, err)
		}
	}
}

func TestWrongNames(t *testing.T) {
	for name, want := range map[string]string{
		"exactly_once":             `there is no checker "exactly_once" (did you mean exactly-once?); want one of register, kv,`,
		"":                         `there is no checker ""; want one of`,
		"list-append:serialisable": "(did you mean serializable?)",
		"kv:serializable":          "there is no level of kv",
		"bank:much":                "as in bank:1000",
		"set:1":                    "set takes no argument",
		"saga:1":                   "saga takes no argument",
		"exclusive-for":            "exclusive-for needs the length of a lease, as in exclusive-for:2s, but has none",
		"exclusive-for:0s":         "but has 0s",
		"time-based-ids:60-9-9":    "at most 64 in all",
		"kv+saga":                  "kv cannot be combined",
	} {
		if _, err := Checker(name); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %q", name, err, want)
		}
	}
}

func TestMistakesInARun(t *testing.T) {
	for _, c := range []struct{ name, operations, want string }{
		{"exactly-once", `1 submit 1 null; 1 sumbit 2 null`, "c11#2 sumbit(2) is not an operation of the checker exactly-once (did you mean submit?); record only submit, effects"},
		{"kv", `1 submit 1 null`, `c11#1 submit("1") is not an operation of the checker kv;`},
		{"fencing", `1 acquire@l null null`, "returned null, but acquire and renew must return true"},
		{"list-append", appended + appended[:len(appended)-2], "1 is appended to key x twice, here and in c11#1;"},
	} {
		_, err := judgedAsRun(t, c.name, asRun(t, c.operations))
		if !errors.As(err, new(misuse.Workload)) || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: got %v, want an error of the workload with %q", c.name, err, c.want)
		}
	}
}

func TestSetupMayHaveOperationsOfItsOwn(t *testing.T) {
	for f, refused := range map[string]bool{"migrate": false, "ad": true} {
		h := asRun(t, `1 `+f+` 1 null; 2 add 2 null; 2 read null [2]`)
		h[0].Setup = true
		if _, err := judgedAsRun(t, "set", h); (err != nil) != refused || errors.As(err, new(misuse.Foreign)) {
			t.Errorf("%s in the setup: got %v, want an error: %t", f, err, refused)
		}
	}
}

func TestNumbersAndTheirDigits(t *testing.T) {
	for _, c := range []struct{ name, operations, inFile string }{
		{"at-least-once", `1 submit 1 null; 1 submit "2" null; 2 effects! null ["1",2.0]`, "no violation"},
		{"set", `1 add 1 null; 2 read null ["1"]`, "the types differ"},
		{"queue", `1 enqueue "1" null; 2 drain null [1]`, "the types differ"},
		{"kv", `1 put@k 1 null; 2 get@k null "1"`, "the types differ"},
		{"kv", `1 write@k 1 null; 1 cas@k [1,{"a":2}] true; 2 read@k null {"a":2}`, "legal"},
	} {
		if r, err := judgedAsRun(t, c.name, asRun(t, c.operations)); err != nil || r.Verdict != checker.Holds {
			t.Errorf("%s in a run: got %q, %v; want a pass", c.operations, r.Detail, err)
		}
		if r, err := judgedAsFile(t, c.name, inLines(c.operations)); err != nil || !strings.Contains(r.Detail, c.inFile) {
			t.Errorf("%s in a file: got %q, %v; want %q", c.operations, r.Detail, err, c.inFile)
		}
	}
}

func TestServicesInFiles(t *testing.T) {
	const contended = `1 acquire@l null true; 2 acquire@l null false`
	for _, c := range []struct{ name, operations, old, new, want string }{
		{"exactly-once", `1 submit 1 null; 2 effects null []`, "", "", "stalled missing effect"},
		{"exactly-once", `1 submit 1 null; 2 effects@mail null []; 1 submit 2 null`, "", "", `unknown undecided: the file has no final effects with the key "mail"; record one after`},
		{"exactly-once", `"a" submit 1 null; 7 submit 2 null; "b" effects null [1,1,2]`, "", "", `c9#1 effects() lists it 2 times; c9 is the process "b"; c8 is the process "a"`},
		{"exactly-once", `1 effects null 3`, "", "", "h:1:1: effects must return a list with the id of a submit for each effect: strings or numbers, but line 2 has 3"},
		{"exactly-once", `1 sumbit 1 null`, "", "", "(did you mean submit?)"},
		{"unique-ids", `1 next-id null 1`, "", "", "unknown no operations of the file could have violated"},
		{"leases", contended, "", "", `the file has no final acquire with the key "l"; mark`},
		{"leases", contended + `; 2 acquire@l null true`, "", "", "holds no violation"},
		{"one-holder:0s", `1 acquire@l null true; 2 acquire@l null true; 2 release@l null null`, "", "", "holds no violation"},
		{"exclusive-for:1s", contended, `"time"`, `"at"`, "needs the time of every line"},
		{"exclusive-for:1s", contended, `000000}`, `}`, "the whole history lasts only 1.5µs"},
	} {
		r, err := judgedAsFile(t, c.name, []string{strings.ReplaceAll(strings.Join(inLines(c.operations), "\n"), c.old, c.new)})
		if got := fmt.Sprint(r.Verdict, " ", r.Detail, " ", err); !strings.Contains(got, c.want) {
			t.Errorf("%s on %s: got %q, want %q", c.name, c.operations, got, c.want)
		}
	}
}

func TestDatesMayBeRoundedToMilliseconds(t *testing.T) {
	for date, refused := range map[string]bool{"00.005": false, "00.003": true} {
		_, err := judgedAsFile(t, "ids", []string{
			`{"process":0,"type":"invoke","f":"generate","time":"2026-01-01T00:00:00.0059Z"}`,
			`{"process":1,"type":"invoke","f":"generate","time":"2026-01-01T00:00:` + date + `Z"}`,
			`{"process":1,"type":"ok","f":"generate","value":1,"time":"2026-01-01T00:00:` + date + `Z"}`,
		})
		if (err != nil) != refused {
			t.Errorf("a step back to %s: got %v, want an error: %t", date, err, refused)
		}
	}
}

func TestRecordedCallsAreWrittenAsTheyCame(t *testing.T) {
	for _, e := range examples {
		h := asRun(t, strings.ReplaceAll(e.operations, "?", e.bad))
		if _, plain := h[0].Input.(Call); !plain {
			continue
		}
		var file strings.Builder
		if err := Write(&file, h); err != nil {
			t.Fatal(err)
		}
		if r, err := judgedAsFile(t, e.name, []string{file.String()}); err != nil || !r.Verdict.Broken() {
			t.Errorf("%s: got %v, %v; want a violation in\n%s", e.name, r.Verdict, err, &file)
		}
	}
}

func TestPropertiesOfARunKeepTheirNames(t *testing.T) {
	judge, _ := Checker("set")
	names := func(read string) (all []string) {
		results, _ := judge(asRun(t, `1 add 1 1; 2 read null `+read))
		for _, r := range results {
			all = append(all, r.Property)
		}
		return all
	}
	if passing, failing := names("[1]"), names("[]"); len(passing) == 0 || !slices.Equal(passing, failing) {
		t.Errorf("a run that passes has the properties %v, and one that fails %v", passing, failing)
	}
}
