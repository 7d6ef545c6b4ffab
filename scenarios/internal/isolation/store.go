package isolation

import (
	"distsim/checker"
	"distsim/checker/txn"
	"distsim/internal/hunt/engine"
	"distsim/nodes/mvcc"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

func world(engine.Values) sim.Config { return sim.Config{Net: kit.LAN(), Disk: kit.Disks()} }

// addStore adds the coordinator and the shards.
func addStore(b *engine.Build, cfg mvcc.Config, shards int) {
	b.World.AddServer(cfg.Coordinator)
	for range shards {
		b.World.AddServer(cfg.Shard)
	}
	kit.ComesToRest(b, kit.RestWithin, kit.InView("voting", "prepared"))
}

// addClients adds n clients like c, which share c.Ops transactions or run those of the plan.
func addClients(b *engine.Build, c mvcc.Client, n int) {
	total := c.Ops
	c.List = kit.ListOf[ops.Txn](b.Workload)
	for i := range n {
		c.Ops = (total + n - 1 - i) / n
		b.World.AddClient(c.Node)
	}
	kit.AsksInAll(b, total)
	kit.SampleLatency(b)
	b.Ratio("aborted", func() (num, den int64) {
		n := history.Count(b.World.PeekHistory())
		return int64(n.Failed), int64(n.Ops)
	})
}

func judge(w *sim.World, levels ...txn.Level) ([]checker.Result, error) {
	return txn.Judge(levels...)(w.History())
}

func clientsParam(n string) engine.Param {
	return engine.Param{Name: "clients", Default: n, Min: 1, Max: 99, Help: "clients, each with one transaction at a time"}
}

func opsParam(n string) engine.Param {
	return engine.Param{Name: "ops", Default: n, Min: 1, Max: 10_000, Help: "transactions in total, spread evenly over the clients"}
}
