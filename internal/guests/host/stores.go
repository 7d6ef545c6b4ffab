package host

import (
	"slices"

	"distsim/internal/guests/process"
	"distsim/internal/guests/system/wire"
)

// collectStores moves the guest's stores to shared mappings into their files when its node crashes, before the process
// is killed. On Linux those pages belong to the file. If the machine stays up, it also keeps the shared memory.
//
// A crash within a step finds the guest further on, at the end of its batch, and cannot tell which stores came before.
// If there are any, all of that batch's changes of files happen too, so that the files are as they once were.
func (n *node) collectStores() {
	request := int64(wire.CollectStores)
	switch {
	case n.disk == nil || n.kernel.Closed():
		return
	case n.leavesShared():
		request = wire.CollectShared
	case n.ended || !n.disk.HasMappings():
		return
	}
	if !n.ended && len(n.unapplied.Effects) > 0 { // the rest of the batch may have inputs
		n.forbidSaving()
	}
	changes, shared := fileChanges(nil, n.unapplied.Effects), false
	for reply, answer := n.unapplied, request; reply.End == nil; answer = 0 {
		reply = n.answer(answer)
		shared = n.memory.keepShared(reply.Effects) || shared
		if changes = fileChanges(changes, reply.Effects); !endsWithAsk(reply) {
			break
		}
	}
	if shared || slices.ContainsFunc(changes, wire.Message.IsStore) {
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
