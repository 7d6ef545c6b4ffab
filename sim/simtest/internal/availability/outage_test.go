package availability

import (
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/check/outage"
	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
	"distsim/internal/plan/planfile"
	"distsim/internal/report/analysis"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/scenarios"
	"distsim/sim"
	"distsim/sim/simtest"
)

const ms = time.Millisecond

var n, c1 = sim.Server, sim.Client(1)

func TestMain(m *testing.M) { sweep.Main(m) }

// Without faults an operation takes four messages of 5 ms, and one begins every 40 ms. That of 1.04 s is the first after
// the faults, and each server that it tries in vain costs a timeout of 100 ms.
func TestFiguresAgreeWithACalculation(t *testing.T) {
	fault := func(f faults.Fault, lasts time.Duration) faults.Entry {
		return faults.Entry{Fault: f, At: sim.Time(1030 * ms), For: lasts}
	}
	crash := func(ids ...sim.NodeID) faults.Fault { return faults.Crash{Target: faults.On(ids...)} }
	for name, c := range map[string]struct {
		fault faults.Entry
		want  string
	}{
		"a crash":                     {fault(crash(n(1)), 0), "120ms; longest outage 120ms"},
		"two crashes":                 {fault(crash(n(1), n(2)), 0), "220ms; longest outage 220ms"},
		"a pause":                     {fault(faults.Pause{Target: faults.On(n(1))}, 0), "120ms; longest outage 120ms"},
		"an isolation":                {fault(faults.Isolate{Target: faults.On(n(1))}, 0), "120ms; longest outage 120ms"},
		"no majority until 1.48 s":    {fault(crash(n(1), n(2), n(3)), 450*ms), "520ms; longest outage 80ms"},
		"a client that is cut off":    {fault(faults.Isolate{Target: faults.On(c1), Clients: true}, 450*ms), "520ms; longest outage 80ms"},
		"a server that cannot answer": {fault(faults.Filter{Type: "availability.reply", From: []sim.NodeID{n(1)}}, 0), "120ms; longest outage 120ms"},
	} {
		cfg := simtest.Config{Net: sim.NetConfig{Latency: sim.Fixed(5 * ms)}, Script: []faults.Entry{c.fault}}
		o := simtest.Try(cfg, 7, func(w *sim.World) { cluster(w, 5, 100*ms) })
		want := "latency     median 20ms, 99th percentile " + c.want + " (seed 7)"
		if lines := o.Result.Coverage.Lines(); o.Failed() || !slices.Contains(lines, want) {
			t.Errorf("%s: got %v and\n%s\nwant %s", name, o.Findings, strings.Join(lines, "\n"), want)
		}
	}
}

func TestOnlyAskingCounts(t *testing.T) {
	for want, outcomes := range map[time.Duration]string{10 * ms: "ok no ok", 3020 * ms: "ok no no ok"} {
		o := simtest.Try(simtest.Config{Chaos: time.Minute}, 1, func(w *sim.World) {
			w.AddServer(func() sim.Node { return &voter{} })
			w.AddClient(sim.Go(func(p *sim.Proc) {
				for outcome := range strings.FieldsSeq(outcomes) {
					call := p.Invoke(p.NextOp(), request{})
					p.Sleep(10 * ms)
					if outcome == "ok" {
						call.OK(reply{})
					} else {
						call.Failed("busy")
					}
					p.Sleep(3 * time.Second)
				}
			}))
		})
		if got := o.Result.Coverage.Service.Longest.Length; got != want {
			t.Errorf("%s: got %v, want %v", outcomes, got, want)
		}
	}
}

func TestARegionThatIsLostFromTheStartCounts(t *testing.T) {
	cfg := simtest.Config{MaxOutage: time.Second, Script: []faults.Entry{{Fault: faults.Isolate{Target: faults.InRegion("east"), Clients: true}}}}
	cfg.Regions = inRegions([]sim.NodeID{n(1), n(2), n(3)}, []sim.NodeID{n(4)}, []sim.NodeID{n(5)}).Regions
	if o := simtest.Try(cfg, 1, fiveServers); !o.Failed() || o.Findings[0].Property != outage.Property {
		t.Errorf("got %v, want a violation of the bound", o.Findings)
	}
}

// firstFailure is that of the first seeds, shrunk and explained, or nil.
func firstFailure(t *testing.T, cfg simtest.Config, build func(*sim.World)) *analysis.Failure {
	t.Helper()
	test, err := simtest.ForSimctl(cfg, build, 0)
	if err != nil {
		t.Fatal(err)
	}
	for seed := uint64(1); seed <= 60; seed++ {
		r, err := test.Run(faults.Plan{Version: faults.Version, Seed: seed}, run.Options{Records: true})
		if err != nil {
			t.Fatal(err)
		}
		if len(r.Findings) == 0 {
			continue
		}
		o := analysis.Options{Property: outage.Property, Explain: true, TextOnly: true, Budget: analysis.Budget{Search: 3_000_000}}
		f, err := analysis.Run(reduce.Subject{Run: test.Run}, r, o)
		if err != nil {
			t.Fatalf("seed %d has %v: %v", seed, r.Findings[0], err)
		}
		return f
	}
	return nil
}

func wantOneFault(t *testing.T, f *analysis.Failure, parts ...string) {
	t.Helper()
	if f == nil {
		t.Fatal("no seed fails")
	}
	text := f.Why.Outline(0)
	t.Log(text)
	for _, part := range append(parts, "the fault (!) is enough") {
		if !strings.Contains(text, part) {
			t.Errorf("the outline lacks %q", part)
		}
	}
}

func TestABackoffWithoutALimitIsFound(t *testing.T) {
	withLimit := func(limit time.Duration) *analysis.Failure {
		cfg := simtest.Standard()
		cfg.MaxOutage = time.Second
		return firstFailure(t, cfg, func(w *sim.World) {
			for range 3 {
				w.AddServer(func() sim.Node { return &voter{} })
			}
			w.AddClient(client(100*ms, func(attempt int) time.Duration { return min(10*ms<<min(attempt, 20), limit) }))
		})
	}
	wantOneFault(t, withLimit(time.Hour), "no operation succeeded for more than 1s")
	if f := withLimit(100 * ms); f != nil {
		t.Errorf("with a limit:\n%s", f.Why.Outline(0))
	}
}

// journal syncs each request, unless too many wait.
type journal struct{ waiting, most int }

func (s *journal) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	switch {
	case m == reply{}:
		s.waiting--
	case m == request{} && s.waiting < s.most:
		s.waiting++
		env.File("log").Append([]byte{1})
		env.File("log").Sync()
		env.Reply(env.ReplyTo(), reply{})
		env.Send(env.ID(), reply{})
	}
}

// The disk has time for 100 requests in a second. The clients make 20, but 400 while they all retry.
func TestARetryStormViolatesTheBound(t *testing.T) {
	for most, want := range map[int]bool{1 << 20: true, 3: false} {
		cfg := simtest.Config{
			Disk: sim.DiskConfig{Sync: sim.Fixed(10 * ms)}, MaxOutage: time.Second,
			Script: []faults.Entry{{Fault: faults.Pause{Target: faults.On(n(1))}, At: sim.Time(time.Second), For: 1500 * ms}},
		}
		o := simtest.Try(cfg, 1, func(w *sim.World) {
			w.AddServer(func() sim.Node { return &journal{most: most} })
			for i := range 20 {
				w.AddClient(sim.Go(func(p *sim.Proc) {
					p.Sleep(time.Duration(i) * 50 * ms)
					for range 5 {
						call := p.Invoke(p.NextOp(), request{})
						for ok := false; !ok; {
							_, ok = sim.Call[reply](p, n(1), request{}, 50*ms)
						}
						call.OK(reply{})
						p.Sleep(time.Second)
					}
				}))
			}
		})
		if got := o.Failed() && strings.Contains(o.Findings[0].Detail, "more than 1s after 2.500s, although all servers were healthy"); got != want || o.Failed() != want {
			t.Errorf("a queue of %d: got %v", most, o.Findings)
		}
	}
}

func inRegions(east, west, south []sim.NodeID) simtest.Config {
	cfg := simtest.Standard()
	cfg.MaxOutage = 2 * time.Second
	cfg.Regions = simtest.Regions{Nodes: map[string][]sim.NodeID{"east": east, "west": west, "south": south}, Between: sim.Fixed(40 * ms)}
	return cfg
}

func fiveServers(w *sim.World) { cluster(w, 5, 300*ms) }

func TestAMajorityInOneRegionIsFound(t *testing.T) {
	cfg := inRegions([]sim.NodeID{n(1), n(2), n(3)}, []sim.NodeID{n(4)}, []sim.NodeID{n(5)})
	f := firstFailure(t, cfg, fiveServers)
	wantOneFault(t, f, "region east with n1, n2 and n3", "only the region east was out")
	f.Plan.Scenario = "regions"
	data, err := planfile.Encode(f.Plan)
	if err != nil || !strings.Contains(string(data), "target: region east") {
		t.Fatalf("got %v and the plan\n%s\nwant its region", err, data)
	}
	plan, err := planfile.Decode("plan", data)
	if err != nil {
		t.Fatal(err)
	}
	if o, err := simtest.Replay(cfg, plan, fiveServers); err != nil || !o.Failed() {
		t.Errorf("the saved plan passes; error: %v", err)
	}
	if f := firstFailure(t, cfg.Protect(n(1)), fiveServers); f != nil {
		t.Errorf("with a protected server in that region:\n%s", f.Why.Outline(0))
	}
}

// The client is close to all. Its server n1 has a majority with n2 in its own region and the nearest other server.
func TestRegionsHaveTheirLatencies(t *testing.T) {
	regions := inRegions([]sim.NodeID{n(1), n(2)}, []sim.NodeID{n(3), n(4)}, []sim.NodeID{n(5)}).Regions
	for want, latency := range map[time.Duration]map[[2]string]sim.Dist{
		84 * ms: nil,
		24 * ms: {{"south", "east"}: sim.Fixed(10 * ms)},
		64 * ms: {{"south", "east"}: sim.Fixed(10 * ms), {"east", "east"}: sim.Fixed(30 * ms)},
	} {
		regions.Latency = latency
		o := simtest.Try(simtest.Config{Net: sim.NetConfig{Latency: sim.Fixed(ms)}, Regions: regions}, 1, fiveServers)
		if got, _ := o.Result.Coverage.Service.Latency(50); got != want || o.World.HealthySince(o.World.Servers()...) != 0 {
			t.Errorf("%v: got %v, want %v on a healthy network", latency, got, want)
		}
	}
}

func TestMistakesInRegionsAreNamed(t *testing.T) {
	type nodes = map[string][]sim.NodeID
	all := []sim.NodeID{n(1), n(2), n(3), n(4), n(5)}
	for want, cfg := range map[string]simtest.Config{
		"n5 is in no region":                 {Regions: simtest.Regions{Nodes: nodes{"a": all[:4]}}},
		"n1 is listed in a, and again in b":  {Regions: simtest.Regions{Nodes: nodes{"a": all, "b": all[:1]}}},
		"b has n6, but the test has no such": {Regions: simtest.Regions{Nodes: nodes{"a": all, "b": {n(6)}}}},
		`the name "a, b" is not`:             {Regions: simtest.Regions{Nodes: nodes{"a, b": all}}},
		`has the pair ["a" "c"]`:             {Regions: simtest.Regions{Nodes: nodes{"a": all}, Latency: map[[2]string]sim.Dist{{"a", "c"}: {}}}},
		"latencies, but no Nodes":            {Regions: simtest.Regions{Between: sim.Fixed(ms)}},
		"no server is in the region b":       {Regions: simtest.Regions{Nodes: nodes{"a": all}}, Script: []faults.Entry{{Fault: faults.Crash{Target: faults.InRegion("b")}}}},
		"Config.MaxOutage is -1s":            {MaxOutage: -time.Second},
	} {
		if _, err := simtest.Replay(cfg, faults.Plan{Version: faults.Version, Seed: 1}, fiveServers); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}

// A follower stands for election after at most 300 ms, and a client gives each of five servers 300 ms. The bound allows two
// timeouts to notice the loss, ten elections, and one round of the client.
func TestSweepRaftResumesInTime(t *testing.T) {
	raft := scenarios.Protocol{Name: "raft", Params: scenarios.Choices{"nodes": {3, 5}}}
	cfg := simtest.Config{System: raft, Seeds: testlevel.Pick(t, 30, 150, 20_000), MaxOutage: (2 + 10 + 5) * 300 * ms, Parallel: true}
	simtest.Run(t, cfg, nil)
}
