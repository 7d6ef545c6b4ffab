package broker

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

const workSubject = "simfleet.work." // and a build

// Queue has the work for one build. Each item is delivered at least once.
type Queue struct {
	b        *Broker
	build    string
	consumer jetstream.Consumer
}

// Lease is an item that was taken. Ack ends it, Nak hands it back, InProgress renews the lease.
type Lease = jetstream.Msg

// Queue opens that of a build, whose name has only letters, digits and hyphens. A lease of 0 keeps the
// one that it has.
func (b *Broker) Queue(ctx context.Context, build string, lease time.Duration) (*Queue, error) {
	q := &Queue{b: b, build: build}
	return q, b.retry(ctx, func(ctx context.Context) (err error) {
		create := b.js.CreateOrUpdateConsumer
		if lease == 0 {
			if q.consumer, err = b.js.Consumer(ctx, workStream, build); !errors.Is(err, jetstream.ErrConsumerNotFound) {
				return err
			}
			create = b.js.CreateConsumer
		}
		config := jetstream.ConsumerConfig{Durable: build, FilterSubject: workSubject + build,
			AckPolicy: jetstream.AckExplicitPolicy, AckWait: cmp.Or(lease, DefaultLease), MaxDeliver: maxDeliver,
			MaxWaiting: mostLanes, MaxAckPending: mostLanes, InactiveThreshold: unused}
		for again := true; again; again = lower(&config, apiError(err)) {
			q.consumer, err = create(ctx, workStream, config)
		}
		return err
	})
}

// lower reduces the setting that the server has refused, and reports whether it did. Only the refusal tells
// a server's own limit, as its last word. Zero selects a default that is within all limits.
func lower(config *jetstream.ConsumerConfig, refusal jetstream.APIError) bool {
	switch {
	case refusal.ErrorCode == codeMaxAckPending && config.MaxAckPending > 0:
		limit, _ := strconv.Atoi(refusal.Description[strings.LastIndex(refusal.Description, " ")+1:])
		if limit >= config.MaxAckPending {
			limit = 0
		}
		config.MaxAckPending = limit
	case refusal.ErrorCode == codeInactiveThreshold && config.InactiveThreshold > 0:
		config.InactiveThreshold = 0
	default:
		return false
	}
	return true
}

// Offer adds an item, as JSON.
func (q *Queue) Offer(ctx context.Context, item any) error {
	data, err := json.Marshal(item)
	if err != nil {
		return err
	}
	return q.b.retry(ctx, func(ctx context.Context) error {
		_, err := q.b.js.Publish(ctx, workSubject+q.build, data)
		return err
	})
}

// Take waits for an item. It fetches none ahead, whose lease would run out unattended.
func (q *Queue) Take(ctx context.Context) (item Lease, err error) {
	for item == nil && err == nil {
		err = q.b.retry(ctx, func(ctx context.Context) (err error) {
			if item, err = q.consumer.Next(jetstream.FetchContext(ctx)); errors.Is(err, nats.ErrTimeout) {
				return nil // the queue is empty
			}
			return err
		})
	}
	return item, err
}

// Load is how a queue stands.
type Load struct {
	Queued int // items that no worker has had
	Leased int // items that one has, or had and lost
	Idle   int // lanes that wait for one
}

// Load asks the server.
func (q *Queue) Load(ctx context.Context) (l Load, err error) {
	err = q.b.retry(ctx, func(ctx context.Context) error {
		info, err := q.consumer.Info(ctx)
		if err == nil {
			l = Load{int(info.NumPending), info.NumAckPending, info.NumWaiting}
		}
		return err
	})
	return l, err
}

// Builds lists those that have work.
func (b *Broker) Builds(ctx context.Context) ([]string, error) {
	return b.subjects(ctx, workStream, workSubject)
}

// subjects lists the last words of a stream's subjects that have one word after a prefix.
func (b *Broker) subjects(ctx context.Context, name, prefix string) (words []string, err error) {
	err = b.retry(ctx, func(ctx context.Context) error {
		stream, err := b.js.Stream(ctx, name)
		if err != nil {
			return err
		}
		info, err := stream.Info(ctx, jetstream.WithSubjectFilter(prefix+"*"))
		if err != nil {
			return err
		}
		for _, subject := range slices.Sorted(maps.Keys(info.State.Subjects)) {
			words = append(words, strings.TrimPrefix(subject, prefix))
		}
		return nil
	})
	return words, err
}
