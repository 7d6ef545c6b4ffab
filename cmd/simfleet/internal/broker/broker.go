// Package broker is all that a fleet needs of NATS JetStream: a queue for each build, a ledger, objects
// for large values, and a roll call of workers. It knows nothing of hunts.
//
// Every call outlasts the loss of a server: it is repeated for up to two minutes, and is safe to repeat.
//
// Contents: broker.go the connection · dial.go credentials and TLS · embedded.go a server in this process ·
// streams.go creating the store · version.go its version · limits.go the engine's limits · retry.go retries ·
// errors.go which errors are permanent · queue.go work and leases · ledger.go small values ·
// objects.go large ones · rollcall.go which workers there are.
package broker

import (
	"context"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// What a fleet keeps on the server.
const (
	workStream = "SIMFLEET_WORK"
	bucket     = "SIMFLEET" // of the ledger, and of the objects
)

// Broker is a connection to a server or cluster. It is safe for concurrent use.
type Broker struct {
	conn    *nats.Conn
	js      jetstream.JetStream
	ledger  jetstream.KeyValue
	objects jetstream.ObjectStore
	note    func(string)
	log     *serverLog // of the embedded server; nil: there is none
	stop    func()     // ends it

	denied context.Context // ends when the user lacks a permission that requests need
	deny   context.CancelCauseFunc
}

func connect(ctx context.Context, urls string, note func(string), log *serverLog, options ...nats.Option) (*Broker, error) {
	b := newBroker(note, log)
	if err := b.dial(urls, options...); err != nil {
		return nil, refusal(err)
	}
	return b.open(ctx)
}

func newBroker(note func(string), log *serverLog) *Broker {
	b := &Broker{note: note, log: log}
	b.denied, b.deny = context.WithCancelCause(context.Background())
	return b
}

func (b *Broker) dial(urls string, options ...nats.Option) (err error) {
	b.conn, err = nats.Connect(urls, append(options, nats.Name("simfleet"), nats.MaxReconnects(-1), nats.PingInterval(requestTime),
		nats.ErrorHandler(b.onError))...)
	return err
}

// open makes a connected broker ready, or closes it.
func (b *Broker) open(ctx context.Context) (_ *Broker, err error) {
	if b.js, err = jetstream.New(b.conn); err == nil {
		err = b.openStreams(ctx)
	}
	if err != nil {
		b.conn.Close()
		return nil, err
	}
	return b, nil
}

// Close ends the connection, and an embedded server.
func (b *Broker) Close() {
	b.conn.Close()
	if b.stop != nil {
		b.stop()
	}
}
