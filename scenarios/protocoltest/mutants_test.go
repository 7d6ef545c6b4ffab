package protocoltest_test

import (
	"testing"
	"time"

	"distsim/internal/dev/testlevel"
	"distsim/nodes/wal"
	"distsim/scenarios/protocoltest"
	"distsim/sim"
	"distsim/sim/simtest"
)

type mutant struct{ bug, property string }

// write lets a mutant leave out a sync.
func write[R any](j *wal.Journal[R], record R, sync bool) {
	j.Append(record)
	if sync {
		j.Sync()
	}
}

// detect searches seeds for a violation of the mutant's property.
func (m mutant) detect(t *testing.T, cfg simtest.Config, build func(*sim.World)) {
	t.Run(m.bug+"/"+m.property, func(t *testing.T) {
		const seeds = 1000
		for seed := uint64(1); seed <= seeds; seed++ {
			for _, f := range simtest.Try(cfg, seed, build).Findings {
				if f.Property == m.property {
					t.Logf("seed %d: %s", seed, f.Detail)
					return
				}
			}
		}
		t.Errorf("no violation in %d seeds, want one", seeds)
	})
}

func TestRaftMutants(t *testing.T) {
	testlevel.Costly(t)
	for _, m := range []mutant{
		{"lost vote", "durable-term-and-vote"},
		{"two votes", "one-leader-per-term"},
		{"leader truncates", "leader-append-only"},
		{"no consistency check", "log-matching"},
		{"no consistency check", "state-machine-safety"},
		{"any log wins", "leader-completeness"},
		{"always truncates", "applied-commit-last"},
		{"unsynced entries", "commit-on-disk"},
		{"figure 8", "commits-own-term"},
		{"deposed leader reads", "linearizable"},
		{"no sessions", "linearizable"},
		{"one campaign", "progress"},
	} {
		r := myRaft
		r.Server = func() sim.Node { return &raftServer{bug: m.bug} }
		m.detect(t, r.Config(), r.Build)
	}
}

func withLocalReads() protocoltest.Raft {
	r := myRaft
	r.Servers = 3 // this server's lease needs only one reply
	r.ReadsLocally = func(server sim.Node) bool { return server.(*raftServer).readsLocally() }
	return r
}

func TestRaftLeaseMutants(t *testing.T) {
	testlevel.Costly(t)
	leased := func(lease time.Duration) func(*sim.World) {
		r := withLocalReads()
		r.Server = func() sim.Node { return &raftServer{lease: lease} }
		return r.Build
	}
	cfg := myRaft.Config().WithClockSkew(200_000, 0)
	passes(t, cfg, leased(electionTimeout/4))
	mutant{"long lease", "lease-is-exclusive"}.detect(t, myRaft.Config(), leased(electionTimeout))
	mutant{"no margin", "lease-is-exclusive"}.detect(t, cfg, leased(electionTimeout/2))
}

func TestBankMutants(t *testing.T) {
	testlevel.Costly(t)
	for _, m := range []mutant{
		{"unilateral abort", "twopc.agreement"},
		{"unsynced decision", "twopc.agreement"},
		{"prepares twice", "twopc.no-reversal"},
		{"silence means yes", "twopc.all-voted-yes"},
		{"unsynced prepare", "money-conserved"},
		{"no locks", "strictly-serializable"},
		{"one inquiry", "audit"},
		{"unlocks in doubt", "comes-to-rest"},
	} {
		b := myBank
		b.Coordinator = func(owners map[string]sim.NodeID) sim.Node { return &coordinator{bug: m.bug, owners: owners} }
		b.Participant = func(balances map[string]int64) sim.Node { return &participant{bug: m.bug, balances: balances} }
		m.detect(t, b.Config(), b.Build)
	}
}

func TestLockServerMutants(t *testing.T) {
	testlevel.Costly(t)
	for _, m := range []mutant{
		{"any token", "one-holder"},
		{"free after restart", "one-holder"},
		{"unsynced token", "tokens-increase"},
		{"never expires", "audit"},
	} {
		l := myLock
		l.Server = func() sim.Node { return &lockServer{bug: m.bug} }
		m.detect(t, l.Config(), l.Build)
	}
}

// noMargin ignores clock drift.
type noMargin struct{ lockClient }

func (c *noMargin) Valid() bool { return c.until > 0 && c.p.Elapsed() < c.until+leaseTime/10 }

// fromReply counts its lease from the reply, and not from the request.
type fromReply struct{ lockClient }

func (c *fromReply) Acquire() (uint64, bool) {
	token, ok := c.lockClient.Acquire()
	if ok {
		c.until = c.p.Elapsed() + leaseTime*9/10
	}
	return token, ok
}

func TestLockClientMutants(t *testing.T) {
	testlevel.Costly(t)
	l := myLock
	l.Client = func(p *sim.Proc) protocoltest.LockClient { return &fromReply{lockClient{p: p}} }
	mutant{"lease from reply", "one-holder"}.detect(t, l.Config(), l.Build)

	l.Client = func(p *sim.Proc) protocoltest.LockClient { return &noMargin{lockClient{p: p}} }
	mutant{"no margin", "one-holder"}.detect(t, skewed(), l.Build)
	passes(t, l.Config(), l.Build) // exact clocks need none
}
