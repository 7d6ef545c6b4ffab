package broker

import (
	"context"
	"errors"
	"fmt"

	"github.com/nats-io/nats.go/jetstream"
)

// streamSize is what the limits of a server and an account decide about a new stream.
type streamSize struct {
	replicas int
	maxBytes int64 // 0: unlimited
}

// stream is one of the three that make up a store.
type stream struct {
	name     string
	maxBytes int64 // the most that it reserves, if the account requires a size
	find     func(context.Context) error
	create   func(context.Context, streamSize) error
}

func (b *Broker) ledgerStream() stream {
	return stream{ledgerStream, maxReserved,
		func(ctx context.Context) (err error) {
			b.ledger, err = b.js.KeyValue(ctx, bucket)
			return err
		},
		func(ctx context.Context, size streamSize) (err error) {
			b.ledger, err = b.js.CreateKeyValue(ctx, jetstream.KeyValueConfig{Bucket: bucket, Replicas: size.replicas, MaxBytes: size.maxBytes})
			return err
		}}
}

func (b *Broker) objectStream() stream {
	return stream{objectStream, maxReserved,
		func(ctx context.Context) (err error) {
			b.objects, err = b.js.ObjectStore(ctx, bucket)
			return err
		},
		func(ctx context.Context, size streamSize) (err error) {
			b.objects, err = b.js.CreateObjectStore(ctx, jetstream.ObjectStoreConfig{Bucket: bucket, Replicas: size.replicas, MaxBytes: size.maxBytes})
			return err
		}}
}

func (b *Broker) workStream() stream {
	return stream{workStream, maxReserved / 16,
		func(ctx context.Context) error {
			_, err := b.js.Stream(ctx, workStream)
			return err
		},
		func(ctx context.Context, size streamSize) error {
			_, err := b.js.CreateStream(ctx, jetstream.StreamConfig{Name: workStream, Subjects: []string{workSubject + "*"},
				Retention: jetstream.WorkQueuePolicy, Discard: jetstream.DiscardNew, MaxAge: unused, Replicas: size.replicas, MaxBytes: size.maxBytes})
			return err
		}}
}

// openStreams finds the streams, or creates them. Those that an operator has created stay as they are.
// The ledger is first, because it has the version.
func (b *Broker) openStreams(ctx context.Context) error {
	if enabled, _ := b.conn.ConnectedServerJetStream(); !enabled && b.conn.ConnectedClusterName() == "" {
		return errors.New("the server has no JetStream; start it with -js")
	}
	created, err := b.ensure(ctx, b.ledgerStream())
	if err == nil {
		err = b.checkVersion(ctx, created)
	}
	if err == nil {
		_, err = b.ensure(ctx, b.objectStream())
	}
	if err == nil {
		_, err = b.ensure(ctx, b.workStream())
	}
	return err
}

// ensure opens a stream, and creates it if it is missing.
func (b *Broker) ensure(ctx context.Context, s stream) (created bool, err error) {
	err = b.retry(ctx, func(ctx context.Context) error {
		if err := s.find(ctx); !errors.Is(err, jetstream.ErrStreamNotFound) && !errors.Is(err, jetstream.ErrBucketNotFound) {
			return err
		}
		created = true
		return b.create(ctx, s)
	})
	if err != nil {
		return false, fmt.Errorf("stream %s: %w", s.name, err)
	}
	return created, nil
}

// create asks for less until the server agrees. An account reports its limits, but a server does not,
// and one that has a cluster name may be alone: every leaf node has one.
func (b *Broker) create(ctx context.Context, s stream) error {
	account, err := b.js.AccountInfo(ctx)
	if err != nil {
		return err
	}
	size := s.within(account, 1)
	if b.conn.ConnectedClusterName() != "" {
		size = s.within(account, clusterReplicas)
	}
	for {
		err := s.create(ctx, size)
		switch code := apiError(err).ErrorCode; {
		case size.replicas > 1 && (code == codeNotClustered || code == codeNoTier):
			b.note(fmt.Sprintf("stream %s gets one replica instead of %d: %s", s.name, size.replicas, apiError(err).Description))
			size = s.within(account, 1)
		case isFull(err) && size.maxBytes > minReserved:
			size.maxBytes /= 3
		default:
			return err
		}
	}
}

// within is the stream's size in an account. If the account requires one, the stream reserves at most a
// quarter of the free storage.
func (s stream) within(account *jetstream.AccountInfo, replicas int) streamSize {
	tier, tiered := account.Tiers[fmt.Sprint("R", replicas)]
	copies := int64(1) // the limit of a tier counts a stream once, that of an account each replica
	if !tiered {
		tier, copies = account.Tier, int64(replicas)
	}
	if !tier.Limits.MaxBytesRequired {
		return streamSize{replicas: replicas}
	}
	size := s.maxBytes
	if limit := tier.Limits.MaxStore; limit >= 0 {
		size = min(size, (limit-int64(max(tier.ReservedStore, tier.Store)))/4/copies)
	}
	size = max(size, minReserved)
	if limit := tier.Limits.StoreMaxStreamBytes; limit > 0 {
		size = min(size, limit)
	}
	return streamSize{replicas, size}
}
