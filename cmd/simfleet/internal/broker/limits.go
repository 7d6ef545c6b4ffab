package broker

import (
	"fmt"
	"time"
)

// The limits of JetStream that matter here, by the names of jetstream.ConsumerConfig. Each that
// differs from the server's default says why.
const (
	// DefaultLease is AckWait: an item whose worker is silent for so long is delivered again.
	DefaultLease = 30 * time.Second
	// Heartbeat is how often a worker renews its lease, and MinLease lets two in a row get lost.
	Heartbeat = time.Second
	MinLease  = 3 * Heartbeat

	// maxDeliver is unlimited. At a limit the server leaves an item lying without telling those who
	// connect later, and it also counts deliveries that were handed back or never arrived.
	maxDeliver = -1

	// mostLanes is MaxWaiting and MaxAckPending: threads that work for one build. The defaults,
	// 512 and 1,000, would leave a larger fleet idle. A lower limit of the server or account applies instead.
	mostLanes = 1 << 16

	// unused is when items and consumers of a build without workers are deleted.
	unused = 7 * 24 * time.Hour

	clusterReplicas = 3 // one server may fail

	// The range of a stream's MaxBytes, where an account requires one.
	minReserved, maxReserved = 16_000, 1_000_000_000
)

// The limits of what is read, in bytes.
const (
	maxValue   = 1 << 20 // a value of the ledger; the server's default max_payload
	maxObject  = 64 << 20
	maxKeyFile = 4 << 20 // credentials, certificates or a key
)

func tooLarge(what string, size, limit uint64) error {
	return damaged{fmt.Errorf("%s has %d bytes, more than the limit of %d MiB", what, size, limit>>20)}
}

// LargestValue is how many bytes go into one message. The server refuses more than its max_payload,
// 1 MiB by default and headers included; half of it leaves room for those and for base64.
func (b *Broker) LargestValue() int { return int(min(b.conn.MaxPayload()/2, 128<<10)) }
