package primarybackup

import (
	"maps"
	"slices"

	"distsim/nodes/wal/record"
	"distsim/sim"
	"distsim/testdata/protocols/kv"
)

// state is what the primary and the backup replicate.
type state struct {
	Data     kv.Map
	Executed map[sim.NodeID]int // the latest write of each client
}

func newState() state { return state{Data: kv.Map{}, Executed: map[sim.NodeID]int{}} }

func (s state) clone() state {
	return state{Data: maps.Clone(s.Data), Executed: maps.Clone(s.Executed)}
}

// save persists all durable fields. They are small, so each record is a full copy.
func (s *server) save() {
	b := record.AppendInt(s.disk.Begin(), s.epoch)
	b = record.AppendInt(b, s.received)
	b = record.AppendInt(b, len(s.state.Data))
	for _, key := range slices.Sorted(maps.Keys(s.state.Data)) {
		b = record.AppendText(record.AppendText(b, key), s.state.Data[key])
	}
	for _, client := range slices.Sorted(maps.Keys(s.state.Executed)) {
		b = record.AppendInt(record.AppendInt(b, client.Ordinal()), s.state.Executed[client])
	}
	s.disk.Append(b)
	s.disk.Sync()
}

func (s *server) load(saved []byte) error {
	d := record.Decode(saved)
	s.epoch, s.received, s.state = d.Int(), d.Int(), newState()
	for range d.Count() {
		key := d.Text()
		s.state.Data[key] = d.Text()
	}
	for d.More() {
		client := sim.Client(d.Int())
		s.state.Executed[client] = d.Int()
	}
	return nil
}
