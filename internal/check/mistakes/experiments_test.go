package mistakes_test

import (
	"context"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"distsim/internal/check/witness"
	"distsim/internal/doubt"
	"distsim/internal/run"
	"distsim/sim"
)

// save makes a number part of what a node does.
func save(env *sim.Env, n int) { env.File("log").Append([]byte{byte(n)}) }

var (
	store    *int
	requests int
	current  *sim.Env
	squares  []int
	fill     sync.Once
)

func cell() *int { return store }

func throughAccessor(env *sim.Env) {
	*cell()++
	save(env, *cell())
}

func lazyTable(env *sim.Env) {
	fill.Do(func() { squares = []int{0, 1, 4} })
	save(env, squares[2])
}

func throughShim(env *sim.Env) {
	current = env
	save(current, 1)
}

func stamp(now func() time.Time) time.Time {
	if now == nil {
		now = time.Now
	}
	return now()
}

func stampsByEnv(env *sim.Env) {
	now := func() time.Time { return time.Unix(0, env.Now()) }
	save(env, stamp(now).Nanosecond())
}

// lease expires by the real clock, which hardly moves during a run.
type lease struct{ began time.Time }

func (l *lease) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	if l.began.IsZero() {
		l.began = time.Now()
	}
	if ticks(env, m) && time.Since(l.began) > 3*time.Millisecond {
		save(env, 1)
	}
}

type sharing struct {
	n *int `sim:"shared"`
}

func (s *sharing) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	if ticks(env, m) {
		*s.n++
		save(env, *s.n)
		lazyTable(env)
	}
}

// caching keeps a square for each millisecond. If it counts, it also saves how many there are.
type caching struct {
	byKey  map[int]int
	counts bool
}

func (c *caching) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	if !ticks(env, m) {
		return
	}
	key := int(env.Elapsed().Milliseconds()) + 100*env.ID().Ordinal()
	c.byKey[key] = key * key
	save(env, c.byKey[key])
	if c.counts {
		save(env, len(c.byKey))
	}
}

type cancelable struct{ ctx context.Context }

func (c *cancelable) Step(env *sim.Env, _ sim.NodeID, _ sim.Message) {
	env.Logf("%v %v", time.Now(), c.ctx.Done())
}

func inRealFile(file string) func(*sim.Env) {
	return func(env *sim.Env) {
		old, _ := os.ReadFile(file)
		_ = os.WriteFile(file, append(old, 0), 0o666)
		save(env, len(old))
	}
}

// standing is the text of the doubts that would keep a hunt from passing.
func standing(t *testing.T, build func(*sim.World)) string {
	t.Helper()
	r, err := runner(build)(run.Options{Witnesses: witness.New()})
	if err != nil || len(r.Findings) > 0 {
		t.Fatalf("got %v, %v, want a pass", r, err)
	}
	return strings.Join(doubt.Judge(r.Coverage.Doubts, nil, doubt.Always).Standing.Strings(), "\n")
}

func TestAnExperimentConfirmsASuspicion(t *testing.T) {
	const rebuilt = " @.*behave differently without that state"
	for _, x := range []example{
		{"accessor", func(w *sim.World) { store = new(int); ticking(throughAccessor)(w) }, "variable store" + rebuilt},
		{"shared map", func(w *sim.World) {
			seen := map[int]int{}
			servers(2, func() sim.Node { return &caching{seen, true} })(w)
		}, "servers share .*caching.byKey.*without that state"},
		{"only in a message", func(w *sim.World) {
			n := 0
			ticking(func(env *sim.Env) { n++; env.Send(sim.Server(2), n) })(w)
		}, "variable n" + rebuilt},
		{"reset by an event", func(w *sim.World) {
			w.At(0, func(*sim.World) { store = new(int) })
			ticking(throughAccessor)(w)
		}, "variable store" + rebuilt},
		{"variable of the world", func(w *sim.World) {
			n := 0
			ticking(func(env *sim.Env) { n++; save(env, n) })(w)
		}, "variable n" + rebuilt},
		{"closure of the world", func(w *sim.World) { ticking(inRealFile(filepath.Join(t.TempDir(), "log")))(w) }, "os.ReadFile" + rebuilt},
		{"beside a harmless one", func(w *sim.World) {
			store = new(int)
			ticking(func(env *sim.Env) { lazyTable(env); throughAccessor(env) })(w)
		}, "variable squares @.*may also be.*variable store @"},
		{"real clock", servers(1, func() sim.Node { return &lease{} }), "time.Now @.*keeps pace"},
		{"real wait", ticking(func(*sim.Env) { time.Sleep(time.Nanosecond) }), "time.Sleep @.*has waited"},
		{"global randomness", ticking(func(env *sim.Env) { save(env, rand.IntN(256)) }), "rand.IntN @.*two runs"},
	} {
		matches(t, x.name, standing(t, x.build), x.want)
	}
}

func TestAHarmlessSuspectRaisesNoDoubt(t *testing.T) {
	const debug = false
	for _, x := range []example{
		{name: "lazy table", build: ticking(lazyTable)},
		{name: "variable that each step sets", build: ticking(throughShim)},
		{name: "unused default clock", build: ticking(stampsByEnv)},
		{name: "real time in a log", build: ticking(func(env *sim.Env) { env.Logf("%v", time.Now()) })},
		{name: "real time in a Proc's log", build: servers(1, sim.Go(func(p *sim.Proc) { p.Sleep(time.Millisecond); p.Logf("%v", time.Now()); p.Sleep(time.Hour) }))},
		{name: "dead code", build: ticking(func(env *sim.Env) {
			if debug {
				time.Sleep(time.Second)
				go save(env, rand.Int())
			}
		})},
		{name: "shared cache", build: func(w *sim.World) {
			cache := map[int]int{}
			servers(2, func() sim.Node { return &caching{byKey: cache} })(w)
		}},
		{name: "state that is shared on purpose", build: func(w *sim.World) {
			n := new(int)
			servers(2, func() sim.Node { return &sharing{n} })(w)
		}},
		{name: "context and real time", build: func(w *sim.World) {
			ctx, cancel := context.WithCancel(context.Background())
			t.Cleanup(cancel)
			servers(1, func() sim.Node { return &cancelable{ctx} })(w)
		}},
		{name: "joined goroutine", build: ticking(sendsAndWaits)},
		{name: "counter for a log", build: ticking(keepsInPackage)},
		{name: "value receiver", build: servers(1, func() sim.Node { return byValue{} })},
		{name: "counter of a client", build: func(w *sim.World) {
			requests = 0
			ticking(lazyTable)(w)
			w.AddClient(sim.Go(func(p *sim.Proc) {
				for range 8 {
					requests++
					p.Invoke(p.NextOp(), requests).OK(nil)
					p.Sleep(time.Millisecond)
				}
			}))
		}},
	} {
		if len(run.Suspected(mustRun(t, x.build))) == 0 {
			t.Errorf("%s: the scan suspects nothing", x.name)
		}
		matches(t, x.name, standing(t, x.build), "")
	}
}
