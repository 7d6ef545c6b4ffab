package host

import (
	"math/rand/v2"
	"slices"
	"time"

	"distsim/internal/guests/network"
	"distsim/internal/guests/system/wire"
	"distsim/internal/semantics"
)

// memory is what a machine keeps when its process ends, and loses with its power.
type memory struct {
	origin int64  // the guest's monotonic clock when that of its node is 0
	shared []byte // /dev/shm and System V's objects, as a tracer has encoded them
	closed network.TimeWait
	starts int // of its program
}

// fixedOrigin is that of all machines without the rule Uptime, and of a guest that is alone, which never reboots.
const fixedOrigin = int64(time.Second)

// The bounds of the uptime with which a program starts: at the beginning of a run, and after a power loss. The first
// can exceed 2^32 milliseconds, at which counters wrap.
const (
	leastUptime, mostUptime     = time.Hour, 100 * 24 * time.Hour
	leastBootTime, mostBootTime = time.Second, 30 * time.Second
)

// recall finds the memory of the machine, or boots the machine if it has none.
func (n *node) recall(in Incarnation) {
	if m, up := n.machine.Memory.(*memory); up {
		if n.memory = m; n.shares.lagged {
			m.origin = int64(uptime(in) - n.proc.Elapsed())
		}
		return
	}
	n.memory = &memory{origin: fixedOrigin}
	n.machine.Memory = n.memory
	if n.spec.Alone != nil { // it may have waited for its servers
		n.memory.origin -= int64(n.proc.Elapsed())
	} else if n.rules().Has(semantics.Uptime) {
		n.memory.origin = int64(uptime(in) - n.proc.Elapsed())
	}
}

// uptime is the monotonic clock of a machine that runs its first process.
func uptime(in Incarnation) time.Duration {
	least, most := leastUptime, mostUptime
	if in.Number > 1 {
		least, most = leastBootTime, mostBootTime
	}
	random := rand.NewPCG(in.Seed, 0).Uint64()
	return least + time.Duration(random%uint64(most-least))
}

// Each start of a program has a range of process ids. They wrap below the highest pid_max of Linux.
const idsPerStart, idRanges = 10_000, 400

// skippedIDs counts a start, and returns how many process ids belong to the earlier ones. A container has its own.
func (n *node) skippedIDs() int {
	earlier := n.memory.starts
	n.memory.starts++
	if !n.rules().Has(semantics.FreshPIDs) || n.spec.RepeatPIDs || n.spec.Container != nil {
		return 0
	}
	return earlier % idRanges * idsPerStart
}

// tellShared passes on what the machine's last native program has left.
func (n *node) tellShared() {
	if !n.native() {
		return
	}
	for part := range slices.Chunk(n.memory.shared, wire.MaxData) {
		n.tell(&wire.Message{Kind: wire.Shared, Data: part})
	}
}

// leavesShared reports whether the shared memory of a process that is about to be killed outlives it. A container has its own.
func (n *node) leavesShared() bool {
	return n.native() && n.spec.image() == nil && n.launched && n.rules().Has(semantics.SharedMemory) && n.machine.Memory == n.memory
}

// keepShared takes the parts of the shared memory from a batch, and reports whether they hold anything.
func (m *memory) keepShared(batch []byte) (found bool) {
	var part wire.Message
	for rest, ok := wire.Next(batch, &part); ok; rest, ok = wire.Next(rest, &part) {
		if part.Kind != wire.Shared {
			continue
		}
		if part.N == 0 {
			m.shared = nil
		}
		m.shared = append(m.shared, part.Data...)
		found = len(m.shared) > 0
	}
	return found
}
