package export_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"reflect"
	"regexp"
	"strings"
	"testing"

	"distsim/checker"
	"distsim/checker/recorded"
	"distsim/checker/spec"
	"distsim/cmd/simctl/internal/export"
	"distsim/faults"
	"distsim/internal/describe/portable"
	"distsim/internal/run"
	"distsim/sim"
	"distsim/sim/history"
)

func TestEqualRunsGiveEqualBytes(t *testing.T) {
	a, b := nastyRun(t), nastyRun(t)
	for _, f := range export.Formats() {
		if !bytes.Equal(written(t, f.Name, a), written(t, f.Name, b)) {
			t.Errorf("%s: the same run was written differently", f.Name)
		}
	}
}

func TestJSONLinesReadBack(t *testing.T) {
	r := nastyRun(t)
	run, err := portable.Read(bytes.NewReader(written(t, "jsonl", r)))
	if err != nil {
		t.Fatal(err)
	}
	if want := export.Portable(r.Result); !reflect.DeepEqual(run, want) {
		t.Errorf("read %.1000v\nwant %.1000v", run, want)
	}
	if len(run.Operations) != 2*len(nasty) || run.Header.Verdict != "violated" || len(run.Findings) != 1 {
		t.Errorf("the run has %d operations and %d findings, and is %s", len(run.Operations), len(run.Findings), run.Header.Verdict)
	}
}

// TestJepsenHistoriesAreJudgedAlike has simctl check's reader open histories, and wants the verdict
// that the run had.
func TestJepsenHistoriesAreJudgedAlike(t *testing.T) {
	for _, c := range []struct {
		run      *export.Run
		model    string
		property string
	}{
		{nastyRun(t), "kv", "linearizable"},
		{ofScenario(t, "raft", 1), "kv", "linearizable"},
		{ofScenario(t, "stale-read", 1), "kv", "linearizable"},
		{ofScenario(t, "stale-read", 4), "kv", "linearizable"},
		{ofScenario(t, "split-brain", 1), "kv", "linearizable"},
		{ofScenario(t, "twopc", 1), "bank", "money-conserved"},
		{ofScenario(t, "snowflake", 1, faults.Param{Name: "batch", Value: "1"}), "ids", "snowflake.unique"},
	} {
		h, err := recorded.Read(bytes.NewReader(written(t, "jepsen", c.run)), recorded.Options{Name: c.run.Title})
		if err != nil {
			t.Error(err)
			continue
		}
		results, err := h.Judge(0)
		if err != nil {
			t.Errorf("%s: %v", c.run.Title, err)
			continue
		}
		if len(h.Ops) != len(c.run.Result.Operations) || h.Model.Name != c.model {
			t.Errorf("%s: %d operations of a %s, want %d of a %s", c.run.Title, len(h.Ops), h.Model.Name, len(c.run.Result.Operations), c.model)
		}
		for _, p := range c.run.Result.Properties {
			if got := checker.Merge(results); p.Name == c.property && got.Verdict != p.Verdict {
				t.Errorf("%s: %v (%s), and the run was %v", c.run.Title, got.Verdict, got.Detail, p.Verdict)
			}
		}
	}
}

// TestJepsenRegistersAndMutexes has small histories of both read again.
func TestJepsenRegistersAndMutexes(t *testing.T) {
	type (
		op  = spec.RegisterOp[int]
		has = spec.RegisterResult[int]
	)
	for _, c := range []struct {
		name string
		ops  [][2]any // what was asked and heard
		want checker.Verdict
	}{
		{"register", [][2]any{{op{Access: spec.Write, Value: 3}, has{OK: true}}, {op{Access: spec.Swap, Expect: 4, Value: 5}, has{Value: 3}}, {op{Access: spec.Read}, has{Value: 3}}}, checker.Holds},
		{"register", [][2]any{{op{Access: spec.Write, Value: 3}, has{OK: true}}, {op{Access: spec.Swap, Expect: 3, Value: 5}, has{OK: true}}, {op{Access: spec.Read}, has{Value: 3}}}, checker.Violated},
		{"register", [][2]any{{op{Access: spec.Write, Value: 3}, has{OK: true}}, {op{Access: spec.Swap, Expect: 4, Value: 5}, has{Value: 7}}}, checker.Violated},
		{"mutex", [][2]any{{spec.Acquire, spec.Done{}}, {spec.Release, spec.Done{}}, {spec.Acquire, spec.Done{}}}, checker.Holds},
		{"mutex", [][2]any{{spec.Acquire, spec.Done{}}, {spec.Acquire, spec.Done{}}}, checker.Violated},
	} {
		r := &run.Result{Trace: &sim.Trace{}, Facts: run.Facts{Clients: []sim.NodeID{sim.Client(1)}}}
		for i, o := range c.ops {
			r.Operations = append(r.Operations, history.Op{ID: history.ID{Client: 1, N: i + 1}, Process: 1, Input: o[0], Output: o[1], Outcome: history.OK,
				Invoked: uint64(2*i + 1), Returned: uint64(2*i + 2)})
		}
		text := written(t, "jepsen", &export.Run{Result: r})
		h, err := recorded.Read(bytes.NewReader(text), recorded.Options{})
		if err != nil {
			t.Fatal(err)
		}
		results, err := h.Judge(0)
		if got := checker.Merge(results); err != nil || h.Model.Name != c.name || got.Verdict != c.want {
			t.Errorf("%s: %v, %s (%v), want %v\n%s", h.Model.Name, got.Verdict, got.Detail, err, c.want, text)
		}
	}
}

// A history that has no model must not be taken for one of a register.
func TestOtherHistoriesHaveNoModel(t *testing.T) {
	for _, name := range []string{"lock", "es"} {
		_, err := recorded.Read(bytes.NewReader(written(t, "jepsen", ofScenario(t, name, 1))), recorded.Options{Name: name})
		if err == nil || !strings.Contains(err.Error(), "there is no model for the operation call/") {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// TestShiVizLog reads a log as ShiViz does, by the expression of its first line, and follows the rules
// of vector clocks.
func TestShiVizLog(t *testing.T) {
	for _, r := range []*export.Run{nastyRun(t), ofScenario(t, "stale-read", 1)} {
		text := string(written(t, "shiviz", r))
		expression, rest, _ := strings.Cut(text, "\n")
		if !strings.HasPrefix(rest, "\n") {
			t.Fatalf("the second line is not empty: %.100q", rest)
		}
		line := regexp.MustCompile("(?m)^" + expression + "$")
		lines := strings.Split(strings.TrimSpace(rest), "\n")
		matches := line.FindAllStringSubmatch(rest, -1)
		if len(matches) != len(lines) {
			t.Fatalf("%d of %d lines fit %s", len(matches), len(lines), expression)
		}
		latest, heard := map[string]map[string]int{}, 0
		for i, m := range matches {
			clock, host := map[string]int{}, m[line.SubexpIndex("host")]
			if err := json.Unmarshal([]byte(m[line.SubexpIndex("clock")]), &clock); err != nil {
				t.Fatalf("line %d: %v", i+3, err)
			}
			if clock[host] != latest[host][host]+1 {
				t.Fatalf("line %d: %s counts %d after %d", i+3, host, clock[host], latest[host][host])
			}
			for other, n := range clock {
				if other != host && n > latest[other][other] || n < latest[host][other] {
					t.Fatalf("line %d: %s knows %d events of %s, which has had %d, and knew %d", i+3, host, n, other, latest[other][other], latest[host][other])
				}
				if other != host && n > latest[host][other] {
					heard++
					if !strings.Contains(m[0], " receives from ") {
						t.Fatalf("line %d: %s learns of %s without a message: %s", i+3, host, other, m[0])
					}
				}
			}
			latest[host] = clock
		}
		if heard == 0 {
			t.Error("nobody has heard anything")
		}
	}
}

// event is an entry of the Trace Event Format.
type event struct {
	Name, Cat, Ph, ID, Bp, S string
	Ts, Dur                  float64
	PID, TID                 int
	Args                     map[string]string
}

// TestPerfettoTrace holds a trace to the format's rules: slices of a thread do not overlap, arrows begin
// and end in slices, and intervals are closed.
func TestPerfettoTrace(t *testing.T) {
	few := faults.Param{Name: "ops", Value: "20"}
	busy := nastyRun(t) // with an operation that never ended, and one that ended after the next had begun
	busy.Result.Operations[3].ReturnedAt = 0
	busy.Result.Operations[5].ReturnedAt = busy.Result.Operations[8].ReturnedAt
	for _, r := range []*export.Run{nastyRun(t), busy, ofScenario(t, "raft", 3, few), ofScenario(t, "lock", 2, few)} {
		var trace struct{ TraceEvents []event }
		if err := json.Unmarshal(written(t, "perfetto", r), &trace); err != nil {
			t.Fatal(err)
		}
		slices, threads, open, arrows := map[[2]int][]event{}, map[[2]int]bool{}, map[string]int{}, map[string]event{}
		for _, e := range trace.TraceEvents {
			switch at := [2]int{e.PID, e.TID}; e.Ph {
			case "M":
				threads[at] = true
			case "X":
				if before := slices[at]; len(before) > 0 && e.Ts < before[len(before)-1].Ts+before[len(before)-1].Dur-0.0005 {
					t.Errorf("%s: %+v overlaps %+v", r.Title, e, before[len(before)-1])
				}
				slices[at] = append(slices[at], e)
			case "b", "e":
				open[e.Cat+e.ID+e.Name] += map[string]int{"b": 1, "e": -1}[e.Ph]
			case "s":
				arrows[e.ID] = e
			case "f":
				if from, ok := arrows[e.ID]; !ok || from.Ts > e.Ts || from.Name != e.Name || e.Bp != "e" {
					t.Errorf("%s: the arrow %+v comes from %+v", r.Title, e, from)
				}
			case "i":
			default:
				t.Errorf("%s: phase %q", r.Title, e.Ph)
			}
		}
		for _, e := range trace.TraceEvents {
			if at := [2]int{e.PID, e.TID}; e.Ph != "M" && e.PID != 3 && !threads[at] {
				t.Errorf("%s: a thread without a name: %+v", r.Title, e)
			} else if (e.Ph == "s" || e.Ph == "f") && !within(slices[at], e.Ts) {
				t.Errorf("%s: no slice is around %+v", r.Title, e)
			}
		}
		for name, n := range open {
			if n != 0 {
				t.Errorf("%s: %s is open %d times at the end", r.Title, name, n)
			}
		}
		if len(arrows) == 0 {
			t.Errorf("%s: there are no arrows", r.Title)
		}
	}
}

func within(slices []event, at float64) bool {
	for _, s := range slices {
		if s.Ts <= at && at < s.Ts+s.Dur {
			return true
		}
	}
	return false
}

// TestMermaidLines wants every line to be a statement that Mermaid knows, with no sign in a text that
// could be another one. Mermaid itself reads diagrams in a sweep.
func TestMermaidLines(t *testing.T) {
	const text = `(?:[^#;<>&"'` + "`" + `\\%$|*~]|#\d+;|<br/>)+`
	statement := regexp.MustCompile(`^(?:sequenceDiagram|%% ` + text + `|    (?:participant [nc]\d+|[nc]\d+(?:->>|-x)[nc]\d+: ` + text + `|Note over [nc]\d+(?:,[nc]\d+)?: ` + text + `|rect rgb\([\d, ]+\)|end))$`)
	violated := nastyRun(t)
	whole := nastyRun(t)
	whole.Stories = nil
	for _, r := range []*export.Run{violated, whole, ofScenario(t, "split-brain", 1)} {
		for _, line := range strings.Split(strings.TrimSpace(string(written(t, "mermaid", r))), "\n") {
			if !statement.MatchString(line) {
				t.Errorf("%s", line)
			}
		}
	}
}

// TestTextsStayTexts finds every text again in the formats that keep all of them.
func TestTextsStayTexts(t *testing.T) {
	r := nastyRun(t)
	run, err := portable.Read(bytes.NewReader(written(t, "jsonl", r)))
	if err != nil {
		t.Fatal(err)
	}
	logged := map[string]bool{}
	for i := range run.Records {
		if run.Records[i].Kind == "log" {
			logged[run.Records[i].Text] = true
		}
	}
	h, err := recorded.Read(bytes.NewReader(written(t, "jepsen", r)), recorded.Options{})
	if err != nil {
		t.Fatal(err)
	}
	calls := fmt.Sprint(h.Ops)
	for _, text := range nasty {
		valid := strings.NewReplacer("\xff", `\xff`, "\xfe", `\xfe`, "\xc3", `\xc3`).Replace(text)
		if text == nasty[6] {
			valid = text
		}
		if !logged[valid] {
			t.Errorf("jsonl has lost %q", text)
		}
		if !strings.Contains(calls, "get("+valid+")") && !strings.Contains(calls, fmt.Sprintf("get(%q)", valid)) {
			t.Errorf("jepsen has lost %q", text)
		}
	}
}
