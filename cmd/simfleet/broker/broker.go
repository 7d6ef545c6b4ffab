// Package broker is all that a fleet needs of NATS JetStream: a queue for each build, a ledger, objects
// of any size, and a roll call of workers. It knows nothing of hunts.
//
// Every call outlasts the loss of a server: it is repeated for up to two minutes, and is safe to repeat.
//
// Contents: broker.go connecting · embedded.go a server in this process · limits.go the engine's limits ·
// retry.go which errors pass · queue.go work and leases · ledger.go small values · objects.go large ones ·
// rollcall.go which workers there are.
package broker

import (
	"context"
	"errors"
	"fmt"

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
}

// Connect reaches one of some servers, which commas separate. creds is a credentials file, or "".
// note is told of trouble that may pass.
func Connect(ctx context.Context, urls, creds string, note func(string)) (*Broker, error) {
	var options []nats.Option
	if creds != "" {
		options = append(options, nats.UserCredentials(creds))
	}
	return connect(ctx, urls, note, nil, options...)
}

func connect(ctx context.Context, urls string, note func(string), log *serverLog, options ...nats.Option) (*Broker, error) {
	conn, err := nats.Connect(urls, append(options, nats.Name("simfleet"), nats.MaxReconnects(-1), nats.PingInterval(requestTime),
		nats.ErrorHandler(func(_ *nats.Conn, _ *nats.Subscription, err error) { note(err.Error()) }))...)
	if err != nil {
		return nil, refusal(err)
	}
	b := &Broker{conn: conn, note: note, log: log}
	if b.js, err = jetstream.New(conn); err == nil {
		err = b.open(ctx)
	}
	if err != nil {
		conn.Close()
		return nil, err
	}
	return b, nil
}

// open finds the streams, or makes them. Those that an operator has made stay as they are.
func (b *Broker) open(ctx context.Context) error {
	replicas := 1
	if b.conn.ConnectedClusterName() != "" {
		replicas = clusterReplicas
	} else if enabled, _ := b.conn.ConnectedServerJetStream(); !enabled {
		return errors.New("the server has no JetStream; start it with -js")
	}
	return b.retry(ctx, func(ctx context.Context) (err error) {
		if _, err = b.js.Stream(ctx, workStream); errors.Is(err, jetstream.ErrStreamNotFound) {
			_, err = b.js.CreateStream(ctx, jetstream.StreamConfig{Name: workStream, Subjects: []string{workSubject + "*"},
				Retention: jetstream.WorkQueuePolicy, MaxAge: unused, Replicas: replicas})
		}
		if err != nil {
			return fmt.Errorf("stream %s: %w", workStream, err)
		}
		if b.ledger, err = b.js.KeyValue(ctx, bucket); errors.Is(err, jetstream.ErrBucketNotFound) {
			b.ledger, err = b.js.CreateKeyValue(ctx, jetstream.KeyValueConfig{Bucket: bucket, Replicas: replicas})
		}
		if err != nil {
			return fmt.Errorf("bucket %s: %w", bucket, err)
		}
		if b.objects, err = b.js.ObjectStore(ctx, bucket); errors.Is(err, jetstream.ErrBucketNotFound) {
			b.objects, err = b.js.CreateObjectStore(ctx, jetstream.ObjectStoreConfig{Bucket: bucket, Replicas: replicas})
		}
		return err
	})
}

// Close ends the connection, and an embedded server.
func (b *Broker) Close() {
	b.conn.Close()
	if b.stop != nil {
		b.stop()
	}
}
