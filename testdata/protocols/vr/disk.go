package vr

import (
	"distsim/nodes/wal/record"
	"distsim/sim"
	"distsim/sim/history/ops"
	"distsim/testdata/protocols/kv"
)

// onBoot recovers the durable state. The replica executes its log again when it learns what is committed.
func (r *replica) onBoot() {
	r.disk.Open(r.env, "log", r.load)
	r.rebuildClientTable()
	r.env.Arm(heartbeatDue{}, heartbeat)
	r.env.Arm(viewChangeDue{}, Timeout)
}

// save atomically persists the view numbers, and the log after its first kept entries.
func (r *replica) save(kept int) {
	b := record.AppendInt(r.disk.Begin(), r.view)
	b = record.AppendInt(b, r.lastNormal)
	b = record.AppendInt(b, kept)
	for _, e := range r.log[kept:] {
		b = record.AppendInt(b, e.Client.Ordinal())
		b = record.AppendInt(b, e.N)
		b = record.AppendInt(b, int(e.Op.Kind))
		b = record.AppendText(b, e.Op.Key)
		b = record.AppendText(b, e.Op.Value)
	}
	r.disk.Append(b)
	r.disk.Sync()
}

func (r *replica) load(saved []byte) error {
	d := record.Decode(saved)
	r.view, r.lastNormal = d.Int(), d.Int()
	r.log = r.log[:d.Int()]
	for d.More() {
		r.log = append(r.log, kv.Request{
			Client: sim.Client(d.Int()), N: d.Int(),
			Op: ops.Op{Kind: ops.Kind(d.Int()), Key: d.Text(), Value: d.Text()},
		})
	}
	return nil
}
