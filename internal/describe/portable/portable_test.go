package portable_test

import (
	"bytes"
	"fmt"
	"reflect"
	"strings"
	"testing"
	"time"

	"distsim/internal/describe/portable"
	"distsim/sim"
)

// nasty is a text that no format may take for its own.
const nasty = "\"quoted\" \\ --> </script> ; # \n\t\x00\x1b[31m \u202e é 🙂 \xff\xfe {\"seq\":1}"

type (
	ask    struct{ Text string }
	answer struct{ Text string }
	server struct{ asked int }
)

func (ask) TypeName() string    { return "toy.ask" }
func (answer) TypeName() string { return "toy.answer" }

func (s *server) View(v *sim.View) {
	v.Int("asked", int64(s.asked))
	v.Text("last "+nasty, nasty)
}

func (s *server) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	if m, ok := m.(ask); ok {
		s.asked++
		env.Logf("%s", m.Text)
		env.Reply(env.ReplyTo(), answer(m))
	}
}

// world is a run in which a server crashes while it is asked.
func world(seed uint64) *sim.World {
	w := sim.New(sim.Config{Seed: seed, Records: true, Net: sim.NetConfig{Latency: sim.Uniform(time.Millisecond, 5*time.Millisecond)}})
	w.AddServer(func() sim.Node { return &server{} })
	w.AddClient(sim.Go(func(p *sim.Proc) {
		for range 6 {
			o := p.Invoke(p.NextOp(), nasty)
			if a, ok := sim.Call[answer](p, sim.Server(1), ask{nasty}, 20*time.Millisecond); ok {
				o.OK(a.Text)
			} else {
				o.Unknown("no answer")
			}
		}
	}))
	w.At(sim.Time(12*time.Millisecond), func(w *sim.World) { w.Crash(sim.Server(1), sim.LoseAll) })
	w.At(sim.Time(time.Millisecond), func(w *sim.World) { w.Drift(sim.Server(1), 50_000) })
	w.RunUntil(sim.Time(time.Second))
	w.Close()
	return w
}

func exported(seed uint64) *portable.Run {
	w := world(seed)
	finding := portable.FindingOf(&sim.Violation{Property: "polite", Detail: nasty, Nodes: []sim.NodeID{sim.Client(1)}, Seq: 3}, "violated", w.History()[:1])
	return portable.Of(portable.Header{Scenario: "toy " + nasty, Seed: seed, Params: portable.Values{{"z", nasty}, {"a", "1"}}, Build: "b", Verdict: "violated",
		Servers: []string{"n1"}, Clients: []string{"c1"}, End: w.Now()}, w.Trace(), w.History(), []portable.Finding{finding})
}

func written(t testing.TB, r *portable.Run) string {
	t.Helper()
	var b bytes.Buffer
	if err := r.Write(&b); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

func TestReadGivesWhatWasWritten(t *testing.T) {
	run := exported(7)
	text := written(t, run)
	again, err := portable.Read(strings.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	if !reflect.DeepEqual(again, run) {
		t.Errorf("read:\n%.2000v\nwritten:\n%.2000v", again, run)
	}
	if lines := strings.Count(text, "\n"); lines != 1+len(run.Records)+len(run.Operations)+len(run.Findings) {
		t.Errorf("%d lines for %d records, %d operations and %d findings", lines, len(run.Records), len(run.Operations), len(run.Findings))
	}
}

func TestAnEmptyRunReadsBack(t *testing.T) {
	run := portable.Of(portable.Header{}, &sim.Trace{}, nil, nil)
	if again, err := portable.Read(strings.NewReader(written(t, run))); err != nil || !reflect.DeepEqual(again, run) {
		t.Errorf("read %+v (%v), want %+v", again, err, run)
	}
}

func TestEqualRunsGiveEqualBytes(t *testing.T) {
	first := written(t, exported(7))
	if second := written(t, exported(7)); first != second {
		t.Error("the same run was written differently")
	}
	if other := written(t, exported(8)); first == other {
		t.Error("seeds 7 and 8 give the same file")
	}
}

// TestRecordsSayWhatTheTraceSays compares with the trace itself.
func TestRecordsSayWhatTheTraceSays(t *testing.T) {
	trace, run := world(7).Trace(), exported(7)
	if run.Header.Hash != fmt.Sprintf("%016x", trace.Hash) {
		t.Errorf("hash %s, want %016x", run.Header.Hash, trace.Hash)
	}
	skewed, fields := 0, 0
	for i, r := range trace.Records() {
		got := &run.Records[i]
		if got.Seq != r.Seq || got.At != r.At || got.Cause != r.Cause || got.K != r.K || got.Kind != r.Kind.String() || got.Name != trace.NameOf(&r.Core) {
			t.Fatalf("record %d is %+v, want %+v", i+1, got, r)
		}
		if r.Node != 0 && got.At+got.Skew != sim.Time(r.Local) {
			t.Fatalf("the clock of record %d shows %v, want %v", i+1, got.At+got.Skew, r.Local)
		}
		if got.Skew != 0 {
			skewed++
		}
		if asked, ok := got.View.Get("asked"); ok {
			fields++
			if asked != r.Fields[0].Value() {
				t.Errorf("record %d: asked is %s, want %s", i+1, asked, r.Fields[0].Value())
			}
		}
	}
	if skewed == 0 || fields == 0 {
		t.Errorf("%d skewed clocks and %d changed fields were compared", skewed, fields)
	}
	if first, last := run.Operations[0], run.Operations[5]; first.Outcome != "ok" || last.Outcome != "unknown" || last.Note != "no answer" {
		t.Errorf("operations %+v and %+v, want an answer and a timeout", first, last)
	}
}

func TestDamagedFilesAreRefused(t *testing.T) {
	text := written(t, exported(7))
	lines := strings.SplitAfter(text, "\n")
	without := func(i int) string { return strings.Join(append(append([]string{}, lines[:i]...), lines[i+1:]...), "") }
	for _, c := range []struct{ name, text, want string }{
		{"empty", "", "line 1: the file ends too early: there is no header"},
		{"a plan", "version: 1\nscenario: raft\n", "line 1: not an exported run"},
		{"other JSON", `{"a":1}`, "line 1: not an exported run"},
		{"newer", strings.Replace(text, `"version":1`, `"version":2`, 1), "line 1: the run is written in version 2 of the format"},
		{"cut off", strings.Join(lines[:5], ""), "line 6: the file ends too early: a record is missing"},
		{"cut in a line", text[:len(lines[0])+20], "line 2: not a JSON object of a run"},
		{"a record less", without(3), "line 4: want record 3 here, not 4"},
		{"no findings", without(len(lines) - 2), "the file ends too early: a finding is missing"},
		{"more", text + "{}\n", "unexpected data after the end of the run"},
		{"a wrong type", strings.Replace(text, `"seq":2,"at":0`, `"seq":2,"at":"noon"`, 1), "line 3: at: a string cannot be a sim.Time"},
		{"fewer than none", strings.Replace(text, `"findings":1`, `"findings":-1`, 1), "line 1: the header has a negative count"},
		{"a view of numbers", lines[0] + `{"seq":1,"at":0,"kind":"boot","view":{"term":3}}` + "\n", `line 2: not a JSON object of a run: "term" is not a text: 3`},
		{"a wrong type in the header", strings.Replace(text, `"findings":1`, `"findings":"1"`, 1), "line 1: findings: a string cannot be"},
		{"a huge view", lines[0] + `{"view":{` + strings.Repeat(`"":"",`, 10_000) + `"":""}}`, "an object has more than 10000 keys"},
		{"too long", lines[0] + strings.Repeat(" ", portable.MaxLine+2), "line 2: it has more than 16777216 bytes"},
	} {
		if _, err := portable.Read(strings.NewReader(c.text)); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: got error %v, want %q", c.name, err, c.want)
		}
	}
}

// TestWriterKeepsToItsHeader wants an error for lines that no reader would take.
func TestWriterKeepsToItsHeader(t *testing.T) {
	boot := &portable.Record{Seq: 1, Kind: "boot"}
	for _, c := range []struct {
		header portable.Header
		lines  []portable.Line
		want   string
	}{
		{portable.Header{Records: 2}, []portable.Line{boot}, "a record is missing"},
		{portable.Header{Records: 2}, []portable.Line{boot, boot}, "want record 2 here, not 1"},
		{portable.Header{}, []portable.Line{boot}, "a record comes where the header announces the end"},
		{portable.Header{Operations: 1}, []portable.Line{&portable.Operation{ID: "x"}}, `"x" is not the name of an operation`},
	} {
		w := portable.NewWriter(&bytes.Buffer{}, c.header)
		for _, l := range c.lines {
			w.Write(l)
		}
		if err := w.Close(); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%+v: got error %v, want %q", c.header, err, c.want)
		}
	}
}

func FuzzRead(f *testing.F) {
	f.Add(written(f, exported(7)))
	f.Add(`{"format":"distsim-run","version":1}`)
	f.Fuzz(func(t *testing.T, text string) {
		run, err := portable.Read(strings.NewReader(text))
		if err != nil {
			return
		}
		again, err := portable.Read(strings.NewReader(written(t, run)))
		if err != nil || written(t, again) != written(t, run) {
			t.Errorf("written and read again: %v", err)
		}
	})
}

// Every crash of a run, whoever wrote it.
func ExampleScanner() {
	var file bytes.Buffer
	if err := exported(7).Write(&file); err != nil {
		fmt.Println(err)
	}
	s := portable.NewScanner(&file)
	for s.Scan() {
		if r, ok := s.Line().(*portable.Record); ok && r.Kind == "crash" {
			fmt.Println(r.At, r.Node)
		}
	}
	fmt.Println(s.Err())
	// Output:
	// 12ms n1
	// <nil>
}
