package host

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"distsim/internal/guests/note"
	"distsim/internal/guests/process"
	"distsim/internal/guests/system/wire"
	"distsim/sim"
	"distsim/sim/history"
)

// script is a process that replies with the parts of its input, each up to an Ask or Idle.
type script struct {
	rest   []byte
	killed *int
}

func (s *script) Step([]byte) process.Reply { return s.Answer(0) }
func (s *script) Kill()                     { *s.killed++ }

func (s *script) Answer(int64) process.Reply {
	if len(s.rest) == 0 {
		return process.Reply{Effects: wire.Append(nil, &wire.Message{Kind: wire.Idle})}
	}
	var m wire.Message
	batch, ok := s.rest, true
	for ok && m.Kind != wire.Ask && m.Kind != wire.Idle {
		s.rest, ok = wire.Next(s.rest, &m)
	}
	return process.Reply{Effects: batch[:len(batch)-len(s.rest)]}
}

// play runs a server and a client with the given effects, and crashes both once.
func play(t *testing.T, server, client []byte) *sim.World {
	w := sim.New(sim.Config{Seed: 1, Records: true, Net: sim.NetConfig{Latency: sim.Fixed(time.Millisecond)}})
	started, killed := 0, 0
	spec := func(effects []byte) Spec {
		return Spec{Name: "script", Patterns: []Pattern{{Match: regexp.MustCompile(`(?P<role>\w+)`)}}, Start: func(Incarnation) Process {
			started++
			return &script{effects, &killed}
		}}
	}
	nodes := []sim.NodeID{w.AddServer(New(spec(server))), w.AddClient(New(spec(client)))}
	w.RunUntil(sim.Time(time.Second))
	for _, id := range nodes {
		w.Crash(id, sim.TornTail)
		w.Restart(id)
	}
	w.RunUntil(sim.Time(time.Minute))
	w.Close()
	if killed != started {
		t.Errorf("%d processes were started, and %d killed", started, killed)
	}
	return w
}

func batch(messages ...wire.Message) (b []byte) {
	for _, m := range messages {
		b = wire.Append(b, &m)
	}
	return b
}

func oneOperation(t testing.TB) []byte {
	var e note.Encoder
	var b []byte
	for _, n := range []note.Note{{Op: 1, Value: "put"}, {Op: 1, Ends: true, Outcome: history.OK, Value: 1}} {
		data, err := e.Encode(&n)
		if err != nil {
			t.Fatal(err)
		}
		b = wire.Append(b, &wire.Message{Kind: wire.Note, ID: 1, Data: data})
	}
	return b
}

// Whatever a guest sends, the simulator goes on or blames the guest, and the run repeats.
func FuzzEffects(f *testing.F) {
	idle := wire.Message{Kind: wire.Idle, Time: fixedOrigin + 1e7}
	f.Add([]byte{}, append(oneOperation(f), batch(idle, wire.Message{Kind: wire.Exit})...))
	for kind := range wire.Kind(255) {
		if kind.OfNetwork() && kind > 100 || kind.OfDisk() && kind > 160 || kind > 32 && !kind.OfNetwork() && !kind.OfDisk() {
			continue
		}
		for _, n := range []int64{1, -1, 1 << 62} {
			m := wire.Message{Kind: kind, ID: n, N: n, Time: n, Local: 80, Peer: (10<<24|1)<<16 | 80, Name: "a", Data: []byte("b\n")}
			f.Add(batch(m, wire.Message{Kind: wire.Ask}, m, idle), batch(m, idle, m, idle))
		}
	}
	f.Fuzz(func(t *testing.T, server, client []byte) {
		w := play(t, server, client)
		for _, v := range w.Violations() {
			if strings.Contains(v.Stack, "runtime/debug.Stack") {
				t.Fatalf("the simulator panics: %s\n%s", v.Detail, v.Stack)
			}
		}
		if again := play(t, server, client); again.Hash() != w.Hash() {
			t.Error("two runs differ")
		}
	})
}

func TestMalformedEffectsAreBlamedOnTheGuest(t *testing.T) {
	for _, effects := range [][]byte{{byte(wire.Log)}, batch(wire.Message{Kind: wire.Clock}), batch(wire.Message{Kind: wire.Log, ID: 3})} {
		if v := play(t, effects, nil).Violations(); len(v) != 1 || !strings.Contains(v[0].Detail, "script sent the simulator") {
			t.Errorf("%v: violations %v", effects, v)
		}
	}
}

func TestScheduleEntersTheHash(t *testing.T) {
	a, b := batch(wire.Message{Kind: wire.Idle, ID: 1}), batch(wire.Message{Kind: wire.Idle, ID: 2})
	if play(t, a, nil).Hash() == play(t, b, nil).Hash() {
		t.Error("runs with other orders of goroutines have one hash")
	}
}
