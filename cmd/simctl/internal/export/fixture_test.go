package export_test

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"
	"time"

	"distsim/checker"
	"distsim/checker/spec"
	"distsim/cmd/simctl/internal/export"
	"distsim/faults"
	"distsim/internal/run"
	"distsim/scenarios"
	"distsim/sim"
	"distsim/sim/history/ops"
)

// nasty are texts that a format may take for its own.
var nasty = []string{
	`"quoted" 'and' \ back\\slash`,
	`--> -->> ->> -x end; %% #35; # ; :`,
	`</script><script>document.title="ran"</script><img src=x onerror="document.title='ran'">`,
	"two\nlines\r\n\tand \x00 \x1b[31m \u2028 \u202e",
	"not UTF-8: \xff\xfe \xc3(",
	`{"seq":1} [k v] #inst "x" ${x} {{x}} $$x$$ <!-- %s %d`,
	"wrap:é 🙂 \ufffd",
}

// store is a map with one server, which forgets every third write. Its messages, view and log are
// full of what clients say.
type store struct {
	has    map[string]string
	writes int
	last   string
}

type (
	ask    struct{ ops.Op }
	answer struct{ ops.Result }
)

func (ask) TypeName() string { return "wrap:" + nasty[1] }

func (s *store) View(v *sim.View) {
	v.Text("last", s.last)
	v.Int(nasty[2], int64(s.writes))
}

func (s *store) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	a, ok := m.(ask)
	if !ok {
		return
	}
	if s.has == nil {
		s.has = map[string]string{}
	}
	env.Logf("%s", a.Key)
	if a.Kind == ops.Get {
		value, found := s.has[a.Key]
		env.Reply(env.ReplyTo(), answer{ops.Result{Value: value, Found: found}})
		return
	}
	if s.writes++; s.writes%3 != 0 {
		s.has[a.Key], s.last = a.Value, a.Value
	}
	env.Reply(env.ReplyTo(), answer{ops.Result{OK: true}})
}

// client writes every text under every other, and reads it.
func client(p *sim.Proc) {
	for i, key := range nasty {
		for _, op := range []ops.Op{{Kind: ops.Put, Key: key, Value: nasty[(i+1)%len(nasty)]}, {Kind: ops.Get, Key: key}} {
			o := p.Invoke(p.NextOp(), op)
			if a, ok := sim.Call[answer](p, sim.Server(1), ask{op}, 100*time.Millisecond); ok {
				o.OK(a.Result)
			} else {
				o.Unknown(key)
			}
		}
	}
}

// nastyRun is such a run, which is not linearizable.
func nastyRun(t testing.TB) *export.Run {
	t.Helper()
	system := &run.System{World: sim.Config{Net: sim.NetConfig{Latency: sim.Uniform(time.Millisecond, 5*time.Millisecond)}}, Chaos: 5 * time.Second, Quiet: time.Second, Build: func(s *run.Setup) {
		w := s.World
		w.AddServer(func() sim.Node { return &store{} })
		w.AddClient(sim.Go(client))
		s.Judge = func() ([]checker.Result, error) {
			results, err := checker.Linearizable(w.History(), spec.KV(), 0)
			return []checker.Result{checker.Merge(results)}, err
		}
	}}
	plan := faults.Plan{Version: faults.Version, Scenario: "nasty " + nasty[2], Seed: 1, Params: []faults.Param{{Name: nasty[0], Value: nasty[3]}}, Faults: []faults.Entry{}}
	result, err := system.Run(plan, run.Options{Records: true})
	if err != nil {
		t.Fatal(err)
	}
	if result.Verdict() != checker.Violated {
		t.Fatalf("the run is %v, want violated", result.Verdict())
	}
	return &export.Run{Title: plan.Scenario, Replay: nasty[0], Result: result, Stories: result.Stories()}
}

// ofScenario is the run of a scenario with a seed.
func ofScenario(t testing.TB, name string, seed uint64, params ...faults.Param) *export.Run {
	t.Helper()
	s, ok := scenarios.Find(scenarios.All(), name)
	if !ok {
		t.Fatalf("there is no scenario %s", name)
	}
	r, err := s.Run(faults.Plan{Version: faults.Version, Scenario: name, Seed: seed, Params: params}, scenarios.Options{Records: true})
	if err != nil {
		t.Fatal(err)
	}
	return &export.Run{Title: name, Result: r.Result, Stories: r.Result.Stories()}
}

// written is a run in a format.
func written(t testing.TB, format string, r *export.Run) []byte {
	t.Helper()
	for _, f := range export.Formats() {
		if f.Name == format {
			var out bytes.Buffer
			if err := f.Write(&out, r); err != nil {
				t.Fatalf("%s: %v", format, err)
			}
			return out.Bytes()
		}
	}
	t.Fatalf("there is no format %s", format)
	return nil
}

func saved(t testing.TB, name string, data []byte) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(file, data, 0o644); err != nil {
		t.Fatal(err)
	}
	return file
}
