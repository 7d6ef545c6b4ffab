package service_test

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/checker"
	"distsim/checker/service"
	"distsim/faults"
	"distsim/internal/dev/golden"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/sim/simtest"
)

// Each system here is a few handlers whose messages are the operations themselves.

var n1, n2 = sim.Server(1), sim.Server(2)

const timeout = 100 * time.Millisecond

// do records one call.
func do[Out any](p *sim.Proc, to sim.NodeID, in any) (out Out, ok bool) {
	op := p.Invoke(p.NextOp(), in)
	if out, ok = sim.Call[Out](p, to, in, timeout); ok {
		op.OK(out)
	} else {
		op.Unknown("timeout")
	}
	return out, ok
}

// insist repeats a call until it is answered.
func insist[Out any](p *sim.Proc, to sim.NodeID, in any) {
	for ok := false; !ok; _, ok = do[Out](p, to, in) {
	}
}

func think(p *sim.Proc, most time.Duration) { p.Sleep(p.Duration("think", sim.Uniform(0, most))) }

// system is servers, the work of two clients, and that of an audit.
type system struct {
	servers       []func() sim.Node
	client, audit func(p *sim.Proc)
}

// try runs a system on a network that loses messages. Its third client is the audit.
func (s system) try(j judge, script []faults.Entry, seed uint64) *simtest.Outcome {
	cfg := simtest.Config{Net: sim.NetConfig{Latency: sim.Uniform(time.Millisecond, 20*time.Millisecond), Loss: 100_000}, Script: script, Chaos: time.Minute}
	cfg.Judge = func(h []history.Op) ([]checker.Result, error) {
		h = slices.Clone(h)
		for i := range h {
			h[i].Audit = h[i].ID.Client == 3
		}
		return j(h)
	}
	return simtest.Try(cfg, seed, func(w *sim.World) {
		for _, server := range s.servers {
			w.AddServer(server)
		}
		w.AddClient(sim.Go(s.client))
		w.AddClient(sim.Go(s.client))
		if s.audit != nil {
			w.AddClient(sim.Go(func(p *sim.Proc) {
				p.Sleep(20 * time.Second)
				s.audit(p)
			}))
		}
	})
}

// Each mutant must be found, with the story in the golden file. Without the bug the same seeds must pass.
func TestMutantsAreFound(t *testing.T) {
	restartBehind := []faults.Entry{
		{Fault: faults.Crash{Target: faults.On(n1)}, At: sim.Time(500 * time.Millisecond), For: 50 * time.Millisecond},
		{Fault: faults.ClockStep{Target: faults.On(n1), By: -400 * time.Millisecond}, At: sim.Time(520 * time.Millisecond)},
	}
	var stories bytes.Buffer
	for _, c := range []struct {
		bug     string
		system  func(bug string) system
		judge   judge
		script  []faults.Entry
		verdict checker.Verdict
		anomaly string
	}{
		{"no-key", shop, service.ExactlyOnce, nil, checker.Violated, "duplicate effect"},
		{"no-retry", shop, service.ExactlyOnce, nil, checker.Stalled, "missing effect"},
		{"no-key", shop, service.AtMostOnce, nil, checker.Violated, "duplicate effect"},
		{"no-retry", shop, service.AtLeastOnce, nil, checker.Stalled, "missing effect"},
		{"charges-rejected", shop, service.AtLeastOnce, nil, checker.Violated, "unexpected effect"},
		{"silence-is-yes", twoPhase, service.AtomicCommit, nil, checker.Violated, "disagreement"},
		{"decides-once", twoPhase, service.AtomicCommit, nil, checker.Stalled, "in doubt"},
		{"silence-is-yes", saga, service.Saga, nil, checker.Violated, "disagreement"},
		{"decides-once", saga, service.Saga, nil, checker.Stalled, "missing compensation"},
		{"expiry-keeps-token", leases, service.Fencing, nil, checker.Violated, "repeated token"},
		{"no-fence", leases, service.Fencing, nil, checker.Violated, "stale write"},
		{"no-expiry", leases, service.Leases, nil, checker.Stalled, "stuck lock"},
		{"no-mark", counter, service.UniqueIDs, restartBehind, checker.Violated, "repeated id"},
		{"no-mark", flakes, service.IncreasingIDs, restartBehind, checker.Violated, "id out of order"},
		{"no-mark", flakes, service.IncreasingIDsPerClient, restartBehind, checker.Violated, "id out of order"},
		{"no-mark", flakes, service.TimeBasedIDs(service.Snowflake()), restartBehind, checker.Violated, "overlapping id ranges"},
		{"one-worker-id", twoFlakes, service.TimeBasedIDs(service.Snowflake()), nil, checker.Violated, "overlapping id ranges"},
		{"ships-only-confirmed", shippingShop, service.ExactlyOnce, nil, checker.Stalled, "partial effect"},
		{"forgets-unconfirmed", shippingShop, service.AtLeastOnce, nil, checker.Stalled, "lost effect"},
		{"tells-everybody", localCommits, service.AtomicCommit, nil, checker.Violated, "unexpected commit"},
		{"renews-old-token", election, service.Fencing, nil, checker.Violated, "falling token"},
		{"renewal-keeps-expiry", election, service.ExclusiveFor(term * 99 / 100), hardships, checker.Violated, "double grant"},
		{"ignores-refusal", election, service.OneHolder(0), hardships, checker.Violated, "two holders"},
		{"no-mark", flakes, service.IncreasingIDsFunc(cmp.Compare[int64]), restartBehind, checker.Violated, "id out of order"},
	} {
		var found *simtest.Outcome
		for seed := uint64(1); seed <= 20; seed++ {
			if o := c.system("").try(c.judge, c.script, seed); o.Failed() {
				t.Errorf("the control of %s fails: %v", c.bug, o)
			}
			if found != nil {
				continue
			}
			if o := c.system(c.bug).try(c.judge, c.script, seed); o.Failed() && o.Findings[0].Verdict == c.verdict && strings.HasPrefix(o.Findings[0].Detail, c.anomaly+": ") {
				found = o
			}
		}
		if found == nil {
			t.Errorf("%s: no seed is %v by a %s", c.bug, c.verdict, c.anomaly)
			continue
		}
		story, _, _ := strings.Cut(found.Report(), "  operations:\n")
		fmt.Fprintf(&stories, "== %s\n%s\n", c.bug, story)
	}
	golden.Compare(t, "service_stories.txt", stories.Bytes())
}

// shop accepts orders on n1, which has them charged on n2.
func shop(bug string) system {
	return system{
		servers: []func() sim.Node{func() sim.Node { return &orders{bug} }, func() sim.Node { return &payments{bug: bug} }},
		client: func(p *sim.Proc) {
			for range 4 {
				id := p.NextOp()
				order := ops.Submit{ID: fmt.Sprintf("order-%d.%d", id.Client, id.N)}
				op := p.Invoke(id, order)
				switch accepted, ok := sim.Call[bool](p, n1, order, timeout); {
				case !ok:
					op.Unknown("timeout")
				case accepted:
					op.OK(true)
				default:
					op.Failed("rejected")
				}
			}
		},
		audit: func(p *sim.Proc) { insist[[]string](p, n2, ops.Effects{Of: "charge"}) },
	}
}

type (
	orders   struct{ bug string }
	payments struct {
		bug     string
		charges []string
	}
	charge  struct{ Order string }
	charged struct{ Order string }
)

func (o *orders) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case ops.Submit:
		accepted := !env.Chance("reject", 200_000)
		if env.Reply(env.ReplyTo(), accepted); accepted || o.bug == "charges-rejected" {
			env.Arm(charge{m.ID}, time.Millisecond)
		}
	case charge:
		if env.Send(n2, m); o.bug != "no-retry" {
			env.Arm(m, timeout)
		}
	case charged:
		env.Cancel(charge(m))
	}
}

func (p *payments) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case charge:
		if p.bug == "no-key" || !slices.Contains(p.charges, m.Order) {
			p.charges = append(p.charges, m.Order)
		}
		env.Send(from, charged(m))
	case ops.Effects:
		env.Reply(env.ReplyTo(), slices.Clone(p.charges))
	}
}

// shippingShop charges and ships each order on n1. A client also reads the charges, and confirms an order that was answered.
func shippingShop(bug string) system {
	return system{
		servers: []func() sim.Node{func() sim.Node { return &warehouse{bug, map[string][]string{}} }},
		client: func(p *sim.Proc) {
			for i := range 4 {
				id := fmt.Sprintf("order-%d.%d", p.ID().Ordinal(), i)
				if _, ok := do[bool](p, n1, ops.Submit{ID: id}); ok {
					insist[bool](p, n1, confirm{id})
				}
				do[[]string](p, n1, ops.Effects{Of: "charge"})
			}
		},
		audit: func(p *sim.Proc) {
			insist[[]string](p, n1, ops.Effects{Of: "charge"})
			insist[[]string](p, n1, ops.Effects{Of: "shipment"})
		},
	}
}

type (
	warehouse struct {
		bug     string
		effects map[string][]string
	}
	confirm     struct{ Order string }
	unconfirmed struct{ Order string }
)

func (w *warehouse) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case ops.Submit:
		w.effects["charge"] = append(w.effects["charge"], m.ID)
		env.Arm(unconfirmed{m.ID}, 5*time.Second)
		env.Reply(env.ReplyTo(), true)
	case confirm:
		env.Cancel(unconfirmed(m))
		w.ship(m.Order)
		env.Reply(env.ReplyTo(), true)
	case unconfirmed:
		if w.bug == "forgets-unconfirmed" {
			w.effects["charge"] = slices.DeleteFunc(w.effects["charge"], func(id string) bool { return id == m.Order })
		} else if w.bug != "ships-only-confirmed" {
			w.ship(m.Order)
		}
	case ops.Effects:
		env.Reply(env.ReplyTo(), slices.Clone(w.effects[m.Of]))
	}
}

func (w *warehouse) ship(order string) {
	if !slices.Contains(w.effects["shipment"], order) {
		w.effects["shipment"] = append(w.effects["shipment"], order)
	}
}

// localCommits has transactions whose only participant is n1.
func localCommits(bug string) system {
	s := twoPhase("")
	s.client = func(p *sim.Proc) {
		id := "tx-" + p.ID().String()
		op := p.Invoke(p.NextOp(), ops.Atomic{ID: id, Participants: []string{"stock"}})
		for _, to := range []sim.NodeID{n1, n2} {
			for done := to == n2 && bug != "tells-everybody"; !done; {
				_, done = sim.Call[bool](p, to, decide{id, ops.Committed}, timeout)
			}
		}
		op.OK(true)
	}
	return s
}

func twoPhase(bug string) system { return transactions(bug, ops.Undecided) }
func saga(bug string) system     { return transactions(bug, ops.Committed) }

// transactions has its clients coordinate n1 and n2. A participant that agrees prepares, or does its step.
func transactions(bug string, agreed ops.Decision) system {
	server := func() sim.Node { return &participant{agreed, map[string]ops.Decision{}} }
	return system{
		servers: []func() sim.Node{server, server},
		client: func(p *sim.Proc) {
			for range 3 {
				coordinate(p, bug)
			}
		},
		audit: func(p *sim.Proc) {
			insist[map[string]ops.Decision](p, n1, ops.Decisions{At: "stock"})
			insist[map[string]ops.Decision](p, n2, ops.Decisions{At: "payments"})
		},
	}
}

type (
	participant struct {
		agreed ops.Decision
		states map[string]ops.Decision
	}
	prepare struct{ ID string }
	decide  struct {
		ID       string
		Decision ops.Decision
	}
)

func coordinate(p *sim.Proc, bug string) {
	next := p.NextOp()
	id, decision := fmt.Sprintf("tx-%d.%d", next.Client, next.N), ops.Committed
	op := p.Invoke(next, ops.Atomic{ID: id})
	for _, to := range []sim.NodeID{n1, n2} {
		if yes, ok := sim.Call[bool](p, to, prepare{id}, timeout); !yes && (ok || bug != "silence-is-yes") {
			decision = ops.Aborted
		}
	}
	op.OK(decision)
	for _, to := range []sim.NodeID{n1, n2} {
		for done := false; !done; done = done || bug == "decides-once" {
			_, done = sim.Call[bool](p, to, decide{id, decision}, timeout)
		}
	}
}

func (p *participant) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case prepare:
		if p.states[m.ID] = p.agreed; env.Chance("refuse", 300_000) {
			p.states[m.ID] = ops.Aborted
		}
		env.Reply(env.ReplyTo(), p.states[m.ID] != ops.Aborted)
	case decide:
		if p.states[m.ID] != ops.Aborted {
			p.states[m.ID] = m.Decision
		}
		env.Reply(env.ReplyTo(), true)
	case ops.Decisions:
		env.Reply(env.ReplyTo(), maps.Clone(p.states))
	}
}

// leases grants a lock on n1, which guards writes to n2. Its clients may work for longer than a lease lasts.
func leases(bug string) system {
	try := ops.Lock{Kind: ops.Try, Name: "l1"}
	return system{
		servers: []func() sim.Node{func() sim.Node { return &locks{bug: bug} }, func() sim.Node { return &storage{bug: bug} }},
		client: func(p *sim.Proc) {
			for range 10 {
				think(p, lease)
				if got, _ := do[ops.LockResult](p, n1, try); got.Answer == ops.Granted {
					think(p, 3*lease)
					do[bool](p, n2, ops.FencedWrite{Lock: "l1", Token: got.Token})
					do[ops.LockResult](p, n1, ops.Lock{Kind: ops.Release, Name: "l1", Token: got.Token})
				}
			}
		},
		audit: func(p *sim.Proc) {
			for range 10 {
				do[ops.LockResult](p, n1, try)
				p.Sleep(2 * lease)
			}
		},
	}
}

const lease = 200 * time.Millisecond

type (
	locks struct {
		bug   string
		token uint64
		held  bool
	}
	expiry  struct{}
	storage struct {
		bug   string
		token uint64
	}
)

func (l *locks) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	switch in, _ := m.(ops.Lock); {
	case m == expiry{} && l.held && l.bug != "no-expiry":
		if l.held = false; l.bug == "expiry-keeps-token" {
			l.token--
		}
	case in.Kind == ops.Try && l.held:
		env.Reply(env.ReplyTo(), ops.LockResult{Answer: ops.Busy})
	case in.Kind == ops.Try:
		l.held, l.token = true, l.token+1
		env.Arm(expiry{}, lease)
		env.Reply(env.ReplyTo(), ops.LockResult{Answer: ops.Granted, Token: l.token})
	case in.Kind == ops.Release && l.held && in.Token == l.token:
		l.held = false
		env.Reply(env.ReplyTo(), ops.LockResult{Answer: ops.Released})
	case in.Kind == ops.Release:
		env.Reply(env.ReplyTo(), ops.LockResult{Answer: ops.NotOwner})
	}
}

func (s *storage) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	if w, ok := m.(ops.FencedWrite); ok {
		env.Reply(env.ReplyTo(), w.Token >= s.token || s.bug == "no-fence")
		s.token = max(s.token, w.Token)
	}
}

// term is the length of a leader's lease.
const term = 300 * time.Millisecond

// hardships are faults that a correct election survives.
var hardships = []faults.Entry{
	{Fault: faults.ClockDrift{Target: faults.On(n1), PPM: 10_000}},
	{Fault: faults.Pause{Target: faults.On(sim.Client(1))}, At: sim.Time(200 * time.Millisecond), For: 2 * term},
	{Fault: faults.Crash{Target: faults.On(sim.Client(2))}, At: sim.Time(time.Second), For: 2 * term},
	{Fault: faults.Isolate{Target: faults.On(sim.Client(1))}, At: sim.Time(2 * time.Second), For: 2 * term},
}

// election has its clients renew a lease on n1. A leader steps down, without a message, as soon as a renewal fails.
func election(bug string) system {
	try := ops.Lock{Kind: ops.Try, Name: "leader"}
	return system{
		servers: []func() sim.Node{func() sim.Node { return &elector{bug: bug} }},
		client: func(p *sim.Proc) {
			leads := false
			for range 30 {
				got, ok := do[ops.LockResult](p, n1, try)
				switch {
				case ok && got.Answer != ops.Busy:
					leads = true
				case leads && bug != "ignores-refusal":
					p.Invoke(p.NextOp(), ops.Lock{Kind: ops.Release, Name: try.Name}).OK(ops.LockResult{Answer: ops.Released})
					leads = false
					p.Sleep(term)
				}
				think(p, term/4)
			}
		},
	}
}

type elector struct {
	bug    string
	leader sim.NodeID
	token  uint64
	tokens map[sim.NodeID]uint64 // the last of each client
}

func (e *elector) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	switch _, asks := m.(ops.Lock); {
	case m == sim.Boot{}:
		e.tokens = map[sim.NodeID]uint64{}
	case m == expiry{}:
		e.leader = 0
	case !asks:
	case e.leader == from || e.leader == 0 && e.tokens[from] != 0 && e.bug == "renews-old-token":
		if e.bug != "renewal-keeps-expiry" {
			env.Arm(expiry{}, term)
		}
		e.leader = from
		env.Reply(env.ReplyTo(), ops.LockResult{Answer: ops.Renewed, Token: e.tokens[from]})
	case e.leader == 0:
		e.token++
		e.leader, e.tokens[from] = from, e.token
		env.Arm(expiry{}, term)
		env.Reply(env.ReplyTo(), ops.LockResult{Answer: ops.Granted, Token: e.token})
	default:
		env.Reply(env.ReplyTo(), ops.LockResult{Answer: ops.Busy})
	}
}

// generator issues ids. Its mark stands for a disk: without the bug, it outlives a crash.
type generator struct {
	mark *int64
	next func(env *sim.Env, last int64) int64
}

func (g generator) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	if _, ok := m.(ops.NextID); ok {
		*g.mark = g.next(env, *g.mark)
		env.Reply(env.ReplyTo(), *g.mark)
	}
}

func generators(bug string, next func(env *sim.Env, last int64) int64) system {
	mark := new(int64)
	return system{
		servers: []func() sim.Node{func() sim.Node {
			if bug == "no-mark" {
				mark = new(int64)
			}
			return generator{mark, next}
		}},
		client: func(p *sim.Proc) {
			for range 10 {
				think(p, 150*time.Millisecond)
				do[int64](p, n1, ops.NextID{Count: 1})
			}
		},
	}
}

func counter(bug string) system {
	return generators(bug, func(_ *sim.Env, last int64) int64 { return last + 1 })
}

func flake(env *sim.Env, last, worker int64) int64 {
	return max(last+1, (env.Now()-sim.WallEpoch)/1e6<<22|worker<<12)
}

func flakes(bug string) system {
	return generators(bug, func(env *sim.Env, last int64) int64 { return flake(env, last, 1) })
}

// twoFlakes has two generators whose clocks agree, and a client for each.
func twoFlakes(bug string) system {
	server := func() sim.Node {
		return generator{new(int64), func(env *sim.Env, last int64) int64 {
			if bug == "one-worker-id" {
				return flake(env, last, 1)
			}
			return flake(env, last, int64(env.ID().Ordinal()))
		}}
	}
	return system{servers: []func() sim.Node{server, server}, client: func(p *sim.Proc) {
		to := sim.Server(p.ID().Ordinal())
		for range 5 {
			think(p, timeout)
			op := p.Invoke(p.NextOp(), ops.NextID{Count: 1})
			if id, ok := sim.Call[int64](p, to, ops.NextID{Count: 1}, timeout); ok {
				op.OK(ops.Issued{IDs: id, By: to.String()})
			} else {
				op.Unknown("timeout")
			}
		}
	}}
}
