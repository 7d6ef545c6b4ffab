package host

import (
	"slices"

	"distsim/sim/guest/internal/process"
	"distsim/sim/guest/internal/system/wire"
)

// collectStores moves the guest's stores to shared mappings into their files when its node crashes, before the process
// is killed. On Linux those pages belong to the file.
//
// A crash within a step finds the guest further on, at the end of its batch, and cannot tell which stores came before.
// If there are any, all of that batch's changes of files happen too, so that the files are as they once were.
func (n *node) collectStores() {
	if n.ended || n.disk == nil || !n.disk.HasMappings() || n.kernel.Closed() {
		return
	}
	changes := fileChanges(nil, n.unapplied.Effects)
	for reply, answer := n.unapplied, int64(wire.CollectStores); reply.End == nil; answer = 0 {
		reply = n.answer(answer)
		if changes = fileChanges(changes, reply.Effects); !endsWithAsk(reply) {
			break
		}
	}
	if slices.ContainsFunc(changes, wire.Message.IsStore) {
		n.disk.ApplyLast(changes)
	}
}

// fileChanges appends copies of the changes in a batch that the guest takes for done.
func fileChanges(changes []wire.Message, batch []byte) []wire.Message {
	var m wire.Message
	for rest, ok := wire.Next(batch, &m); ok; rest, ok = wire.Next(rest, &m) {
		if wire.Write <= m.Kind && m.Kind <= wire.Rename && m.Errno == 0 {
			m.Data = slices.Clone(m.Data)
			changes = append(changes, m)
		}
	}
	return changes
}

func endsWithAsk(reply process.Reply) bool {
	var m wire.Message
	for rest, ok := wire.Next(reply.Effects, &m); ok; {
		rest, ok = wire.Next(rest, &m)
	}
	return m.Kind == wire.Ask
}
