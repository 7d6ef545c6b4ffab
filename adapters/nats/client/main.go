// Client is the workload: it publishes unique messages to a replicated stream and reads it, through NATS's own client.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"time"

	"github.com/antithesishq/antithesis-sdk-go/assert"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"distsim/sim/guest"
	"distsim/sim/history/ops"
)

var (
	operations = flag.Int("operations", 40, "how many to send at most while there are faults")
	over       = flag.Duration("over", 20*time.Second, "how long the faults last")
)

const (
	stream   = "log" // also its subject
	timeout  = 500 * time.Millisecond
	recovery = 90 * time.Second // for the cluster to heal after them
)

type client struct{ jetstream.JetStream }

func main() {
	flag.Parse()
	healed := time.Now().Add(*over)
	c := connect(flag.Arg(0))
	err := retry(healed.Add(recovery), func() error { // every client asks for the same stream, which is no error
		_, err := c.CreateStream(context.Background(), jetstream.StreamConfig{Name: stream, Replicas: 3})
		return err
	})
	assert.Always(err == nil, "the stream can be created", map[string]any{"error": fmt.Sprint(err)})
	for i := 0; i < *operations && time.Now().Before(healed); i++ {
		time.Sleep(rand.N(2 * *over / time.Duration(*operations)))
		switch rand.N(20) {
		case 0:
			guest.Do(ops.LogRead{}, c.read)
		case 1: // as an operator does before maintenance; it brings more elections than timeouts alone
			c.Conn().Request("$JS.API.STREAM.LEADER.STEPDOWN."+stream, nil, timeout)
		default:
			c.publish()
		}
	}
	time.Sleep(time.Until(healed))
	err = retry(healed.Add(recovery), c.finish)
	assert.Always(!errors.Is(err, jetstream.ErrStreamNotFound), "the stream still exists", nil)
	assert.Always(err == nil, "the stream recovers", map[string]any{"error": fmt.Sprint(err)})
}

func connect(urls string) client {
	conn, err := nats.Connect(urls, nats.RetryOnFailedConnect(true), nats.MaxReconnects(-1),
		nats.ReconnectWait(500*time.Millisecond), nats.PingInterval(2*time.Second), // leave a dead server soon
		nats.ReconnectBufSize(-1)) // fail while disconnected, instead of sending later
	if err != nil {
		panic(err)
	}
	js, err := jetstream.New(conn, jetstream.WithDefaultTimeout(timeout))
	if err != nil {
		panic(err)
	}
	return client{js}
}

// retry calls f until it succeeds or the deadline has passed, and returns its last error.
func retry(deadline time.Time, f func() error) error {
	for wait := 200 * time.Millisecond; ; wait = min(2*wait, 2*time.Second) {
		time.Sleep(wait)
		if err := f(); err == nil || time.Now().After(deadline) {
			return err
		}
	}
}

// publish returns the sequence number of a new message. After an error the message may still be stored.
func (c client) publish() (int, error) {
	op := ops.LogAppend{Record: guest.Unique()}
	return guest.Do(op, func() (int, error) {
		ack, err := c.Publish(context.Background(), stream, []byte(op.Record), jetstream.WithRetryAttempts(0))
		if err != nil {
			return 0, err
		}
		return int(ack.Sequence), nil
	})
}

// read returns a prefix of the stream. It uses a new consumer, which the cluster places on any of the replicas.
func (c client) read() (messages []string, err error) {
	consumer, err := c.CreateConsumer(context.Background(), stream, jetstream.ConsumerConfig{AckPolicy: jetstream.AckNonePolicy})
	if err != nil {
		return nil, guest.Refused(err) // a read has no effect
	}
	batch, err := consumer.FetchNoWait(int(consumer.CachedInfo().NumPending) + 1)
	if err != nil {
		return nil, guest.Refused(err)
	}
	var delivered uint64
	for message := range batch.Messages() {
		at, err := message.Metadata()
		if delivered++; err != nil || at.Sequence.Consumer != delivered {
			break // a delivery was lost with a connection
		}
		assert.Always(int(at.Sequence.Stream) > len(messages), "a consumer delivers in order", nil)
		for len(messages)+1 < int(at.Sequence.Stream) {
			messages = append(messages, "")
		}
		messages = append(messages, string(message.Data()))
	}
	return messages, nil
}

// finish publishes a message and reads the stream up to it. So the last client reads every acknowledged message.
func (c client) finish() error {
	last, unpublished := c.publish()
	time.Sleep(100 * time.Millisecond) // followers apply it later than the leader
	messages, err := guest.Do(ops.LogRead{}, c.read)
	if err == nil && len(messages) < last {
		return fmt.Errorf("read %d of %d messages", len(messages), last)
	}
	return errors.Join(unpublished, err)
}
