package guestkits

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/simtest"
)

var (
	ofPair = guest.State{Type: "pair", Fields: map[string]string{
		"first": "first", "second": "guarded.second", "sum": "first + second", "inlined": "inlined",
		"open": "open", "current": "current.name", "items": "items.name", "absent": "absent.name",
	}}
	printedPair = guest.State{Prefix: "state", Fields: map[string]string{"first": "n.first", "second": "n.second"}}
)

func pair(t *testing.T, state guest.State) guest.Program {
	p := guest.Build(t, "./testdata/pair")
	p.State = state
	return p
}

// runPair makes a run of one second. Its error is that of the build or the run.
func runPair(script []faults.Entry, build func(*sim.World)) (*simtest.Outcome, error) {
	cfg := simtest.Config{Chaos: time.Second, Quiet: time.Second, Script: script, Disk: sim.DiskConfig{Sync: sim.Uniform(time.Millisecond, 2*time.Millisecond)}}
	return attempt(cfg, 1, func(w *sim.World) {
		build(w)
		w.AddClient(sim.Go(func(p *sim.Proc) { p.Sleep(time.Second) }))
	})
}

func TestNoHalfMadeChangeIsSeen(t *testing.T) {
	stalls := []faults.Entry{{For: time.Second, Fault: faults.Stall{Target: faults.On(sim.Server(1)), Lines: []string{"main.go:*"}, By: time.Millisecond, Always: true}}}
	for _, c := range []struct {
		between string
		state   guest.State
		script  []faults.Entry
		seen    bool
	}{
		{between: "locked sleep", state: ofPair},
		{between: "sleep under an inner lock", state: ofPair},
		{between: "sync", state: ofPair},
		{between: "sync", state: printedPair},
		{between: "computation", state: ofPair},
		{between: "stall", state: ofPair, script: stalls},
		{between: "sleep", state: ofPair, seen: true},
		{between: "sleep", state: printedPair, seen: true},
	} {
		counts := map[int64]bool{}
		o, err := runPair(c.script, func(w *sim.World) {
			w.AddServer(pair(t, c.state).Node(c.between))
			w.AddInvariant(sim.Assert("equal", func(w *sim.World, id sim.NodeID) error {
				first := w.PeekAt(id, "first").Int
				counts[first] = true
				if first != w.PeekAt(id, "second").Int {
					return errors.New("the numbers differ")
				}
				return nil
			}))
		})
		if err != nil || o.Failed() != c.seen || !c.seen && len(counts) != 11 {
			t.Errorf("a %s between two changes: got %v, the error %v and the counts %v; want a violation: %t", c.between, o, err, counts, c.seen)
		}
	}
}

func TestFieldsOfAState(t *testing.T) {
	for want, state := range map[string]guest.State{
		`absent=- current=now first=10 inlined=true items.1=a items.2="b\x00" open=true second=10 sum=20 `: ofPair,
		"free=0 used=7 ": {Type: "semaphore.Weighted", Fields: map[string]string{"used": "cur", "free": "size - cur"}}, // in the module cache
	} {
		got := ""
		_, err := runPair(nil, func(w *sim.World) {
			id := w.AddServer(pair(t, state).Node(""))
			w.AddInvariant(sim.Observe(func(w *sim.World, _ sim.NodeID) {
				got = ""
				for _, f := range w.ViewOf(id).Fields {
					got += f.Name + "=" + f.Value() + " "
				}
			}))
		})
		if err != nil || got != want {
			t.Errorf("got the view %q and the error %v, want %q", got, err, want)
		}
	}
}

func TestAWrongStateIsAnError(t *testing.T) {
	field := func(text string) map[string]string { return map[string]string{"x": text} }
	for want, state := range map[string]guest.State{
		"has no struct Pair; name a library's type with its package, or one of main.pair": {Type: "Pair", Fields: field("first")},
		"main.item has no field title; it has mu, name":                                   {Type: "pair", Fields: field("current.title")},
		"pair has no field third; it has guarded, open, current":                          {Type: "pair", Fields: field("third + 1")},
		`State.Fields["x"]:1: invalid operation`:                                          {Type: "pair", Fields: field(`first + "a"`)},
		"panics while it holds a lock":                                                    {Type: "pair", Fields: field("func(p *pair) string { p.Lock(); return p.absent.name }")},
		"is no Go expression":                                                             {Type: "pair", Fields: field("first +")},
		"it may only read":                                                                {Type: "pair", Fields: field(`count("")`)},
		"has no method with a pointer receiver":                                           {Type: "item", Fields: field("name")},
		"uses several values of the type main.pair":                                       ofPair,
		"has no key third; it has first, second":                                          {Prefix: "state", Fields: field("n.third")},
		"needs either Type":                                                               {Fields: field("first")},
		"has no Fields":                                                                   {Type: "pair"},
	} {
		_, err := runPair(nil, func(w *sim.World) { w.AddServer(pair(t, state).Node("two values")) })
		if !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("got the error %v, want %q in it", err, want)
		}
	}
}

func TestInvariantsWaitForTheViewOfAGuest(t *testing.T) {
	const leads = `became (?P<role>\w+) at term (?P<term>\d+)`
	for _, c := range []struct {
		pattern string
		servers int
		want    string
	}{
		{leads, 1, "[] []"},
		{leads, 2, "already led"},
		{`elected (?P<role>\w+) (?P<term>\d+)`, 2, `[] [{invariants that read the field "role", since no guest has shown it`},
		{`became (?P<title>\w+) at term (?P<term>\d+)`, 1, `error: the invariant one-leader-per-term cannot be checked: n1 shows no text field "role"`},
	} {
		p := pair(t, guest.State{})
		p.Views = []guest.Pattern{{Match: regexp.MustCompile(c.pattern)}}
		o, err := runPair(nil, func(w *sim.World) {
			for range c.servers {
				w.AddServer(p.Node(""))
			}
			w.AddInvariant(sim.OneLeaderPerTerm("term"), sim.ReplicasConverge("term", 100*time.Millisecond), sim.ReplicasCatchUp("term", "term", time.Second))
		})
		got := fmt.Sprint("error: ", err)
		if err == nil {
			got = fmt.Sprint(o.Findings, o.Result.Coverage.Unchecked)
		}
		if !strings.Contains(got, c.want) {
			t.Errorf("%d servers with %s: got %s, want %q in it", c.servers, c.pattern, got, c.want)
		}
	}
}

func TestAStateThatAlwaysPanicsIsNamed(t *testing.T) {
	p := pair(t, guest.State{Type: "pair", Fields: map[string]string{"x": "len(absent.name)"}})
	o, err := runPair(nil, func(w *sim.World) { w.AddServer(p.Node("")) })
	if err != nil {
		t.Fatal(err)
	}
	const want = `the state of n1, since the field "x" panics`
	if got := fmt.Sprint(o.Result.Coverage.Unchecked); o.Failed() || !strings.Contains(got, want) {
		t.Errorf("got %v and %s, want a pass with %q", o.Findings, got, want)
	}
}
