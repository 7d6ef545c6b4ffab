package steps

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/sim"
)

type (
	mode  uint8
	entry struct{ term int }
	put   struct {
		Key  string
		Term int
	}
	ack struct{ Term int }
)

func (m mode) String() string { return [...]string{"idle", "busy"}[m] }

// counters belong to the test, and outlive its runs.
type counters struct{ steps int }

// store has no View, and only unexported fields.
type store struct {
	limit   int
	mode    mode
	log     []entry
	data    map[string]*entry
	payload any
	next    *store
	test    *counters
	env     *sim.Env
}

func (s *store) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	s.env = env
	s.test.steps++
	if m, ok := m.(put); ok {
		s.mode, s.log, s.payload = 1, append(s.log, entry{m.Term}), entry{m.Term}
		s.data[m.Key] = &entry{m.Term}
		env.File("log").Append([]byte{1})
		env.Send(from, ack{m.Term})
	}
}

// record runs three puts and a crash, often enough to learn, and returns the server's steps.
func record(t *testing.T) []*Step {
	t.Helper()
	r, shared := NewRecorder(), &counters{}
	for i := range 3 {
		if i == 2 {
			r.Freeze()
		}
		r.Start(Options{Until: math.MaxInt64})
		w := sim.New(sim.Config{Observer: r, Net: sim.NetConfig{Latency: sim.Fixed(time.Millisecond)}})
		n1 := w.AddServer(func() sim.Node {
			s := &store{limit: 7, data: map[string]*entry{}, test: shared}
			s.next = s
			return s
		})
		w.AddClient(sim.Go(func(p *sim.Proc) {
			for _, m := range []put{{"x", 3}, {"y", 4}, {"x", 5}} {
				p.Send(n1, m)
			}
		}))
		w.RunUntil(sim.Time(time.Second))
		w.Crash(n1, sim.KeepAll)
		w.Close()
	}
	return slices.DeleteFunc(slices.Clone(r.Steps()), func(s *Step) bool { return s.Node.IsClient() })
}

func show(s *Schema, v Values) string {
	var fields []string
	for i, f := range s.Fields {
		fields = append(fields, fmt.Sprintf("%s=%s", f.Name, f.Format(v.At(i))))
	}
	return strings.Join(fields, " ")
}

// The constant, the cycle, the Env and what the runs share are left out.
func TestRecorderReadsANodeWithoutAView(t *testing.T) {
	last := record(t)[3]
	for _, c := range []struct{ what, got, want string }{
		{"before", show(last.State, last.Before), "mode=busy len(log)=2 log[last].term=4 len(data)=2 data[…].term=3 payload.term=4"},
		{"after", show(last.State, last.After), "mode=busy len(log)=3 log[last].term=5 len(data)=2 data[…].term=5 payload.term=5"},
		{"received", show(last.Got.Schema, last.Got.Values), "put.Key=… put.Term=5"},
		{"sent", show(last.Sent[0].Schema, last.Sent[0].Values), "ack.Term=5"},
	} {
		if c.got != c.want {
			t.Errorf("%s:\n got %s\nwant %s", c.what, c.got, c.want)
		}
	}
}

func TestRecorderFollowsMessagesAndWrites(t *testing.T) {
	all := record(t)
	if boot := all[0]; boot.Wrote || boot.Unsynced || boot.Origin != nil {
		t.Errorf("the boot: %+v", boot)
	}
	if s := all[1]; !s.Wrote || s.Synced || !s.Unsynced || s.Origin == nil || s.Origin.Node != sim.Client(1) {
		t.Errorf("the first put: %+v", s)
	}
}
