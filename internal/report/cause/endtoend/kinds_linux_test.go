// This test uses packages that import cause. Next to its internal tests, it would make go test compile those a second time.

package endtoend_test

import (
	"errors"
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	"distsim/checker/service"
	"distsim/checker/spec"
	"distsim/internal/dev/testlevel"
	"distsim/internal/report/cause"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/sim/simtest"
)

var get = ops.Op{Kind: ops.Get, Key: "k"}

func sleepForEver() { time.Sleep(1000 * time.Hour) }

func relock() {
	var mu sync.Mutex
	for range 2 {
		mu.Lock()
	}
}

var (
	panics  = guest.Func(func() { panic("the log is full") })
	exits   = guest.Func(func() { os.Exit(3) })
	blocked = guest.Func(func() { <-make(chan int) })
	relocks = guest.Func(relock)
	hangs   = guest.Func(func() {
		guest.Do(get, func() (ops.Result, error) {
			sleepForEver()
			return ops.Result{}, nil
		})
	})
	refused = guest.Func(func() {
		for {
			guest.Do(get, func() (ops.Result, error) { return ops.Result{}, errors.New("no leader in term 7") })
			time.Sleep(time.Second)
		}
	})
)

// A kind is a world that has one kind of finding.
type kind struct {
	configure func(*simtest.Config)
	build     func(*sim.World)
}

func client(p guest.Program) kind { return kind{build: func(w *sim.World) { w.AddClient(p.Node()) }} }

func proc(run func(*sim.Proc)) func(*sim.World) {
	return func(w *sim.World) { w.AddClient(sim.Go(run)) }
}

// invoke begins the k-th operation of a client's incarnation.
func invoke(p *sim.Proc, k int, input any) *sim.Operation {
	return p.Invoke(history.ID{Client: p.ID().Ordinal(), N: 10*int(p.Incarnation()) + k}, input)
}

// kinds has the names of released versions, which users keep in their files.
func kinds(t *testing.T) map[string]kind {
	sh := guest.Native(t, "sh")
	server := func(p guest.Program, script string) kind {
		return kind{build: func(w *sim.World) {
			w.AddServer(p.Node("-c", script))
			w.AddClient(sim.Go(func(p *sim.Proc) { p.Sleep(time.Second) }))
		}}
	}
	supervised := sh
	supervised.Restart = time.Second
	with := func(configure func(*simtest.Config)) kind { return kind{configure, proc(func(*sim.Proc) {})} }
	unanswered := sim.Go(func(p *sim.Proc) { invoke(p, 0, get).Failed("no such table") })
	return map[string]kind{
		"panic: the log is full, in endtoend_test.init":                           client(panics),
		"exit: kinds_linux_test.go:… exited with status …, in endtoend_test.init": client(exits),
		"deadlock: in endtoend_test.init":                                         client(blocked),
		"deadlock: in endtoend_test.relock":                                       client(relocks),
		"operations-return: get does not return":                                  client(hangs),
		"clients-finish: no leader in term …":                                     client(refused),

		"exit: sh exited with status …":  server(sh, "exit 3"),
		"exit: sh: cannot open …/wal":    server(sh, "echo cannot open /data/wal; echo exiting now; exit 1"),
		"exit: sh was ended by SIGTERM":  server(sh, "kill $$; sleep 1"),
		"panic: sh: SIGSEGV":             server(sh, "echo ready; kill -SEGV $$"),
		"starts: sh: error: bad setting": server(supervised, "echo error: bad setting; echo bye; exit 1"),

		"setup: sh: no schema": with(func(c *simtest.Config) { c.Setup = sh.Node("-c", "echo no schema; exit 1") }),
		"setup: the setup has not succeeded in … attempts and …, without any fault: get(…): no such table": with(func(c *simtest.Config) { c.Setup = unanswered }),
		"audit: the audit has not succeeded … after it began: get(…): no such table":                       with(func(c *simtest.Config) { c.Audit = unanswered }),
		"check: … coins are missing": with(func(c *simtest.Config) { c.Check = func(*sim.World) error { return errors.New("3 coins are missing") } }),
		"comes-to-rest: … after the faults had healed and the clients were done, … is open": with(func(c *simtest.Config) {
			c.AtRest = func(*sim.World) error { return errors.New("t7 is open") }
		}),
		"comes-to-rest: timeout": with(func(c *simtest.Config) {
			c.AtRest = func(*sim.World) error { return errors.New("a job is pending; its last error was: timeout") }
		}),
		"progress: no operation completed within … after the faults stopped, although these servers were healthy: …": {
			func(c *simtest.Config) {
				c.Live = &simtest.Live{Servers: 1, Bound: time.Second, Probe: func(p *sim.Proc) { p.Sleep(time.Hour) }}
			},
			func(w *sim.World) { w.AddServer(sim.Go(func(p *sim.Proc) { p.Sleep(time.Hour) })) },
		},
		"panic: a handler's bug, in endtoend_test.kinds": {build: proc(func(*sim.Proc) { panic("a handler's bug") })},
		"linearizable: stale read": {
			func(c *simtest.Config) { c.Judge = simtest.Linearizable(spec.KV()) },
			proc(func(p *sim.Proc) {
				invoke(p, 0, ops.Op{Kind: ops.Put, Key: "k", Value: "a"}).OK(ops.Result{OK: true})
				invoke(p, 1, get).OK(ops.Result{})
			}),
		},
		"unique-ids: repeated id": {
			func(c *simtest.Config) { c.Judge = service.UniqueIDs },
			proc(func(p *sim.Proc) {
				for k := range 2 {
					invoke(p, k, ops.NextID{}).OK(int64(7))
				}
			}),
		},
	}
}

func TestRewordingAFindingChangesNoName(t *testing.T) {
	testlevel.Costly(t)
	for want, k := range kinds(t) {
		cfg := simtest.Standard()
		cfg.Adapt, cfg.Faults.Kinds, cfg.Faults.ClientKinds = false, nil, nil
		cfg.Chaos, cfg.Quiet = time.Second, 10*time.Second
		if k.configure != nil {
			k.configure(&cfg)
		}
		o := simtest.Try(cfg, 1, k.build)
		if !o.Failed() {
			t.Errorf("%s: the run passes", want)
			continue
		}
		f := o.Result.Findings[0]
		if got := cause.Name(&f, nil, ""); got != want {
			t.Errorf("%s\n got %s\nwant %s", f.Detail, got, want)
		}
		f.Detail = "other words: " + strings.ToUpper(f.Detail)
		if got := cause.Name(&f, nil, ""); got != want {
			t.Errorf("after rewording, %s became %s", want, got)
		}
	}
}
