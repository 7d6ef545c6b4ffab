package broker

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	"github.com/nats-io/nats.go/jetstream"
)

// The stream behind the ledger, which alone can list and purge without leaving markers.
const ledgerStream, ledgerSubject = "KV_" + bucket, "$KV." + bucket + "."

// Get reads a value as JSON; nil if there is none. A replica may answer that lags behind.
func Get[T any](ctx context.Context, b *Broker, key string) (*T, error) {
	var entry jetstream.KeyValueEntry
	err := b.retry(ctx, func(ctx context.Context) (err error) {
		if entry, err = b.ledger.Get(ctx, key); errors.Is(err, jetstream.ErrKeyNotFound) {
			return nil
		}
		return err
	})
	if entry == nil || err != nil {
		return nil, err
	}
	return decode[T](key, entry.Value())
}

// Put writes a value.
func (b *Broker) Put(ctx context.Context, key string, value any) error {
	data, err := json.Marshal(value)
	if err != nil {
		return err
	}
	return b.retry(ctx, func(ctx context.Context) error {
		_, err := b.ledger.Put(ctx, key, data)
		return err
	})
}

// First writes a value unless the key has one, and returns the one that it has then. All who call it for
// one key get the same.
func First[T any](ctx context.Context, b *Broker, key string, value T) (*T, error) {
	data, err := json.Marshal(value)
	if err != nil {
		return nil, err
	}
	err = b.retry(ctx, func(ctx context.Context) error {
		if _, err := b.ledger.Create(ctx, key, data); !errors.Is(err, jetstream.ErrKeyExists) {
			return err
		}
		entry, err := b.ledger.Get(ctx, key)
		if err == nil {
			data = entry.Value()
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	return decode[T](key, data)
}

func decode[T any](key string, data []byte) (*T, error) {
	if len(data) > maxValue {
		return nil, tooLarge(fmt.Sprintf("key %s of bucket %s", key, bucket), uint64(len(data)), maxValue)
	}
	value := new(T)
	if err := json.Unmarshal(data, value); err != nil {
		return nil, fmt.Errorf("key %s of bucket %s is damaged: %w", key, bucket, err)
	}
	return value, nil
}

// Keys lists the words that follow a prefix, such as "hunts.", at the end of a key.
func (b *Broker) Keys(ctx context.Context, prefix string) ([]string, error) {
	return b.subjects(ctx, ledgerStream, ledgerSubject+prefix)
}

// Purge deletes a key, or with ".>" at its end all below it. It needs no free storage.
func (b *Broker) Purge(ctx context.Context, keys string) error {
	return b.purge(ctx, ledgerStream, ledgerSubject+keys)
}

// purge deletes the messages of some subjects from a stream, in this order.
func (b *Broker) purge(ctx context.Context, name string, subjects ...string) error {
	return b.retry(ctx, func(ctx context.Context) error {
		stream, err := b.js.Stream(ctx, name)
		for i := 0; i < len(subjects) && err == nil; i++ {
			err = stream.Purge(ctx, jetstream.WithPurgeSubject(subjects[i]))
		}
		return err
	})
}
