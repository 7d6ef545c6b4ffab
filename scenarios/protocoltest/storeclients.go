package protocoltest

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"distsim/internal/plan/settings"
	"distsim/internal/semantics"
	"distsim/nodes/client"
	"distsim/nodes/kv"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

const (
	hotKeys      = 2
	storeWriters = clients - 1
	writerOps    = 20
	addedKeys    = storeWriters * writerOps / 2
)

func keyName(n int) string { return "k" + strconv.Itoa(n) }

// creating is the part of a mix that can add a key.
func creating(m kv.Mix) kv.Mix { return kv.Mix{Put: m.Put, Append: m.Append, CAS: m.CAS} }

func (s Store) grows(w *sim.World) bool {
	return !s.Growth.Off && creating(s.Mix) != kv.Mix{} && applies(w, semantics.GrowingStore) && oneSeedIn(4, w)
}

func (s Store) addClients(w *sim.World) {
	if settings.Of(w).Handovers {
		for range clients {
			w.AddClient(sim.Go(s.race))
		}
		return
	}
	grows := s.grows(w)
	for i := range storeWriters {
		w.AddClient(sim.Go(func(p *sim.Proc) { s.write(p, i, grows) }))
	}
	w.AddClient(sim.Go(s.read))
}

// write pauses now and then: under steady writes, a server that misses one cannot win an election.
// New keys take the place of other operations, so a run that grows is no longer than the others.
func (s Store) write(p *sim.Proc, writer int, grows bool) {
	do := s.session(p, 10*s.Timeout)
	pauses := sim.Bimodal(0, s.Timeout/8, s.Timeout, 2*s.Timeout, 100_000)
	for id, op := range onHotKeys(s.Mix, writerOps, pauses).Operations(p) {
		if grows && id.N%2 == 1 && id.N < writerOps {
			op = creating(s.Mix).Draw(p, 1)
			op.Key = keyName(hotKeys + 1 + id.N/2*storeWriters + writer)
			op.Value = id.String() + strings.Repeat("x", max(0, s.Growth.ValueBytes-len(id.String())))
		}
		do(id, op)
	}
}

// read stays with a deposed leader for as long as that answers.
func (s Store) read(p *sim.Proc) {
	do := s.session(p, 10*s.Timeout)
	for id, op := range onHotKeys(kv.Mix{Get: 1}, 40, sim.Uniform(0, s.Timeout/4)).Operations(p) {
		do(id, op)
	}
}

func onHotKeys(mix kv.Mix, count int, think sim.Dist) client.Workload[ops.Op] {
	draw := func(p *sim.Proc) ops.Op { return mix.Draw(p, hotKeys) }
	return client.Workload[ops.Op]{Ops: count, Think: think, Draw: draw}
}

// probe writes once.
func (s Store) probe(p *sim.Proc) {
	writes := s.Mix
	writes.Get = 0
	do := s.session(p, failovers*s.Timeout)
	do(p.NextOp(), writes.Draw(p, hotKeys))
}

// readAll leaves out the added keys after a failure, as the audit runs again anyway.
func (s Store) readAll(p *sim.Proc, w *sim.World) {
	do := s.session(p, 10*s.Timeout)
	ok := true
	for n := 1; n <= hotKeys+addedKeys; n++ {
		if n <= hotKeys || ok && w != nil && s.grows(w) && isUsed(w, keyName(n)) {
			ok = do(p.NextOp(), ops.Op{Kind: ops.Get, Key: keyName(n)})
		}
	}
}

func isUsed(w *sim.World, key string) bool {
	return slices.ContainsFunc(w.PeekHistory(), func(op history.Op) bool {
		input, _ := op.Input.(ops.Op)
		return input.Key == key
	})
}

// session returns a function that records an operation, and tries it at one server after another.
func (s Store) session(p *sim.Proc, deadline time.Duration) func(history.ID, ops.Op) (ok bool) {
	servers := client.NewServers(p.Servers(), p.ID().Ordinal())
	seen := kv.Seen{}
	return func(id history.ID, op ops.Op) bool {
		op = seen.Complete(op, id)
		attempts := client.Begin(p, id, op, deadline)
		servers.Prefer(p.Via())
		for attempts.Next() {
			if result, ok := s.Call(p, servers.Target, id, op); ok {
				seen.Answered(op, result)
				attempts.OK(result)
				return true
			}
			servers.Next()
			p.Sleep(s.Timeout / 15)
		}
		return false
	}
}
