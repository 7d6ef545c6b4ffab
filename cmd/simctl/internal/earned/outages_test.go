package earned

import (
	"cmp"
	"os"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/sim"
	"distsim/sim/simtest"
)

type (
	knock struct{}
	awake struct{}
	beat  struct{}
)

// A doorman answers each knock, but not for some time after a restart.
type doorman struct {
	deafFor time.Duration
	deaf    bool
}

func (d *doorman) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	switch m.(type) {
	case sim.Boot:
		if d.deaf = d.deafFor > 0 && env.Incarnation() > 1; d.deaf {
			env.Arm(awake{}, d.deafFor)
		}
	case awake:
		d.deaf = false
	case knock:
		if !d.deaf {
			env.Reply(env.ReplyTo(), knock{})
		}
	}
}

// An heir answers knocks once it has heard from no server with a lower number for some time.
type heir struct {
	line         int // only so many of the servers ever answer
	waits, heard time.Duration
}

func (h *heir) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	switch rank := env.ID().Ordinal(); m.(type) {
	case sim.Boot, awake:
		for _, id := range env.Servers()[rank:] {
			env.Send(id, beat{})
		}
		env.Arm(awake{}, 100*time.Millisecond)
	case beat:
		h.heard = env.Elapsed()
	case knock:
		if rank == 1 || rank <= h.line && env.Elapsed()-h.heard > h.waits {
			env.Reply(env.ReplyTo(), knock{})
		}
	}
}

// A visitor is a client that moves to the next server after a timeout.
type visitor struct {
	knocks  int
	timeout time.Duration // 0: 50 ms
	tries   int           // for each operation; 0: until it succeeds
	knows   int           // so many of the servers; 0: all
	quits   bool          // after an operation without an answer
	silent  bool          // it records nothing
	rests   time.Duration // after an operation without an answer
	seeks   bool          // after that rest it looks for a server that answers, and does not record that
	beats   time.Duration // between the heartbeats of a rest, if any; one also follows each success
	aborts  bool          // it sends a message before a rest
}

type keepalive struct{}

func (v visitor) rest(p *sim.Proc) {
	if v.aborts {
		p.Send(p.Servers()[1], keepalive{})
	}
	pause := cmp.Or(v.beats, v.rests)
	for left := v.rests; left > 0; left -= pause {
		p.Sleep(pause)
		if v.beats > 0 {
			p.Send(p.Servers()[1], keepalive{})
		}
	}
}

func (v visitor) visit(p *sim.Proc) {
	at := 0
	ask := func() (ok bool) {
		for try := 0; !ok && (v.tries == 0 || try < v.tries); try++ {
			if _, ok = sim.Call[knock](p, p.Servers()[at], knock{}, cmp.Or(v.timeout, 50*time.Millisecond)); !ok {
				at = (at + 1) % cmp.Or(v.knows, len(p.Servers()))
			}
		}
		return ok
	}
	for range v.knocks {
		if v.silent {
			ask()
		} else if call := p.Invoke(p.NextOp(), knock{}); ask() {
			call.OK(knock{})
		} else if call.Unknown("no answer"); v.quits {
			return
		} else {
			v.rest(p)
			for v.seeks && !ask() {
			}
		}
		if v.beats > 0 {
			p.Send(p.Servers()[1], keepalive{})
		}
		p.Sleep(10 * time.Millisecond)
	}
}

// An outageTest has a bound of one second, unless it is a value of Vary.
type outageTest struct {
	cfg      simtest.Config
	varies   bool
	servers  int
	deafFor  time.Duration
	heirs    heir // if it is set, the servers are such
	visitors []visitor
	upgrade  bool   // n1 has a second build
	want     string // in the output of a test that does not pass; "": it passes
}

func outageTests() map[string]outageTest {
	const s, ms = time.Second, time.Millisecond
	n := sim.Server
	scripted := func(f faults.Fault, lasts time.Duration) simtest.Config {
		return simtest.Config{Seeds: 3, Net: sim.NetConfig{Latency: sim.Uniform(ms, 5*ms)}, Script: []faults.Entry{{Fault: f, At: sim.Time(100 * ms), For: lasts}}}
	}
	standard := func(change func(*simtest.Config)) simtest.Config {
		cfg := simtest.Standard()
		cfg.Seeds = 40
		change(&cfg)
		return cfg
	}
	inRegions := func(c *simtest.Config) {
		c.Regions = simtest.Regions{Nodes: map[string][]sim.NodeID{"east": {n(1), n(2)}, "west": {n(3), n(4)}, "south": {n(5)}}, Between: sim.Fixed(ms)}
	}
	usual, crash := standard(func(*simtest.Config) {}), faults.Crash{Target: faults.On(n(1))}
	oneWay := faults.Filter{Type: "earned.knock", From: []sim.NodeID{n(1)}}
	deadline := scripted(crash, s)
	deadline.Chaos, deadline.Quiet = 4*s, 500*ms
	deadline.Script[0].For = 0
	patient, hasty := []visitor{{knocks: 30}}, []visitor{{knocks: 9, tries: 1}, {knocks: 9, tries: 1}}
	slow, pinned := []visitor{{knocks: 30, timeout: 3 * s}}, []visitor{{knocks: 30, knows: 1}}
	seeking := []visitor{{knocks: 30, tries: 1, seeks: true}}
	accept := func(name string) string { return `add "` + name + `" to Config.Accept` }
	const violated = "(max-outage)"
	return map[string]outageTest{
		"one server":                  {cfg: usual, servers: 1, visitors: patient},
		"two servers":                 {cfg: usual, servers: 2, visitors: patient},
		"hasty clients":               {cfg: usual, servers: 1, visitors: hasty},
		"hasty clients that move on":  {cfg: usual, servers: 3, visitors: hasty},
		"clients with a few tries":    {cfg: usual, servers: 3, visitors: []visitor{{knocks: 30, tries: 4}, {knocks: 10, tries: 2}}},
		"no faults":                   {cfg: simtest.Config{Seeds: 3}, servers: 2, visitors: patient},
		"a quick failover":            {cfg: scripted(crash, 0), servers: 2, visitors: patient},
		"a way around a one-way cut":  {cfg: scripted(oneWay, 0), servers: 3, visitors: patient},
		"a long crash of all servers": {cfg: scripted(crash, 3*s), servers: 1, visitors: patient},
		"regions":                     {cfg: standard(inRegions), servers: 5, visitors: patient},
		"a long timeout":              {cfg: scripted(crash, 0), varies: true, servers: 3, visitors: []visitor{{knocks: 30, timeout: 30 * s}}},
		"a long recovery":             {cfg: scripted(crash, s), varies: true, servers: 1, deafFor: 40 * s, visitors: patient},
		"an upgrade":                  {cfg: scripted(faults.Upgrade{Target: faults.On(n(1)), To: "v2"}, ms), servers: 1, upgrade: true, visitors: patient},
		"a line of three heirs":       {cfg: usual, servers: 5, heirs: heir{line: 3, waits: 250 * ms}, visitors: patient},
		"a short search":              {cfg: scripted(crash, 0), servers: 3, heirs: heir{line: 3, waits: 250 * ms}, visitors: seeking},
		"a rest after a failure":      {cfg: scripted(crash, 0), servers: 3, visitors: []visitor{{knocks: 30, tries: 1, rests: 3 * s}}},
		"heartbeats in a rest":        {cfg: scripted(crash, 0), servers: 3, visitors: []visitor{{knocks: 30, tries: 1, rests: 3 * s, beats: 100 * ms}}},
		"a rest between two messages": {cfg: scripted(crash, 0), servers: 3, visitors: []visitor{{knocks: 30, tries: 1, rests: 3 * s, aborts: true, seeks: true}}},
		"a rest before a search":      {cfg: scripted(crash, 0), servers: 3, visitors: []visitor{{knocks: 30, tries: 1, rests: 3 * s, seeks: true}}},
		"a value with a failover":     {cfg: scripted(crash, 3*s), varies: true, servers: 3, heirs: heir{line: 2, waits: 250 * ms}, visitors: patient},
		"a value with drawn faults":   {cfg: usual, varies: true, servers: 3, heirs: heir{line: 3, waits: 250 * ms}, visitors: patient},

		"no second heir":              {cfg: usual, servers: 5, heirs: heir{line: 2, waits: 250 * ms}, visitors: patient, want: violated},
		"a long search":               {cfg: scripted(crash, 0), servers: 3, heirs: heir{line: 3, waits: 3 * s}, visitors: seeking, want: violated},
		"a search in vain":            {cfg: usual, servers: 3, heirs: heir{line: 1}, visitors: seeking, want: violated},
		"a value without a failover":  {cfg: scripted(crash, 3*s), varies: true, servers: 3, heirs: heir{line: 1}, visitors: patient, want: accept("unfinished-outage")},
		"no upgrade":                  {cfg: scripted(crash, ms), servers: 1, upgrade: true, visitors: patient, want: accept("unused-build")},
		"no operations":               {cfg: usual, servers: 1, visitors: []visitor{{knocks: 9, silent: true}}, want: accept("no-operations")},
		"nothing to measure":          {cfg: scripted(crash, s), varies: true, servers: 1, visitors: []visitor{{knocks: 9, silent: true}}, want: accept("no-operations")},
		"clients that end too soon":   {cfg: usual, servers: 1, deafFor: 5 * s, visitors: hasty, want: accept("unfinished-outage")},
		"a client that quits":         {cfg: usual, servers: 1, deafFor: 5 * s, visitors: []visitor{{knocks: 200, tries: 5, quits: true}}, want: accept("unfinished-outage")},
		"a run that ends too soon":    {cfg: deadline, servers: 1, deafFor: 5 * s, visitors: patient, want: accept("unfinished-outage")},
		"a value that never recovers": {cfg: scripted(crash, ms), varies: true, servers: 1, deafFor: time.Hour, visitors: []visitor{{knocks: 30, tries: 1}}, want: "  INCONCLUSIVE\n"},
		"nobody after the restart":    {cfg: scripted(crash, 3*s), servers: 1, deafFor: 5 * s, visitors: []visitor{{knocks: 30, tries: 1}}, want: accept("no-faults")},
		"a slow failover of two":      {cfg: scripted(crash, 0), servers: 2, visitors: slow, want: violated},
		"another operation of two":    {cfg: scripted(crash, 0), servers: 2, visitors: []visitor{{knocks: 30, tries: 1, timeout: 3 * s}}, want: accept("unjudged-outage")},
		"no failover of two":          {cfg: usual, servers: 2, visitors: pinned, want: "Say in Config.Live"},
		"a slow way around a cut":     {cfg: scripted(oneWay, 0), servers: 3, visitors: slow, want: violated},
		"no way around a cut":         {cfg: scripted(oneWay, 3*s), servers: 3, visitors: pinned, want: accept("unjudged-outage")},
		"a starved client":            {cfg: scripted(crash, 3*s), servers: 3, visitors: append(pinned, visitor{knocks: 300}), want: accept("starved-client")},
		"a region that is never lost": {cfg: standard(func(c *simtest.Config) { inRegions(c); c.Faults.MaxDown, c.Faults.Kinds = 1, []faults.Kind{"crash"} }), servers: 5, visitors: patient, want: accept("untested-region")},
		"a region that is back soon":  {cfg: standard(func(c *simtest.Config) { inRegions(c); c.Faults.Most = 200 * ms }), servers: 5, visitors: []visitor{{knocks: 30, knows: 2}}, want: "while the region east is out"},
	}
}

func (x outageTest) build(_ *testing.T, w *sim.World) {
	server := func() sim.Node { return &doorman{deafFor: x.deafFor} }
	if x.heirs.line > 0 {
		server = func() sim.Node { return new(x.heirs) }
	}
	for range x.servers {
		w.AddServer(server)
	}
	for _, v := range x.visitors {
		w.AddClient(sim.Go(v.visit))
	}
	if x.upgrade {
		w.AddBuild(sim.Server(1), "v2", server)
	}
}

// An outage that may be too long keeps a test from passing, and so does a build that never runs. A correct service passes.
func TestNoLongOutagePasses(t *testing.T) {
	if x, isChild := outageTests()[os.Getenv(subjectVar)]; isChild && x.varies {
		simtest.Vary(t, "value", []int{1}, func(t *testing.T, _ int) { simtest.Run(t, x.cfg, x.build) })
		return
	} else if isChild {
		x.cfg.MaxOutage = time.Second
		simtest.Run(t, x.cfg, x.build)
		return
	}
	for name, x := range outageTests() {
		t.Run(name, func(t *testing.T) {
			out, code := self(t, t.TempDir(), []string{subjectVar + "=" + name, "SIM_SHRINK=0"}, "-test.run=^TestNoLongOutagePasses$", "-test.v")
			if (code == 0) != (x.want == "") || !strings.Contains(out, x.want) {
				t.Errorf("got the exit status %d, want %q in\n%s", code, cmp.Or(x.want, "PASS"), out)
			}
			if strings.Contains(out, "no-checker") || strings.Contains(out, "(max-outage)") && strings.Contains(out, "other clients were served") {
				t.Errorf("got a doubt that does not apply in\n%s", out)
			}
		})
	}
}
