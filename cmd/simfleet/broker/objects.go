package broker

import (
	"bytes"
	"context"
	"errors"
	"strings"

	"github.com/nats-io/nats.go/jetstream"
)

// PutObject stores data of any size.
func (b *Broker) PutObject(ctx context.Context, name string, data []byte) error {
	return b.retry(ctx, func(ctx context.Context) error {
		meta := jetstream.ObjectMeta{Name: name, Opts: &jetstream.ObjectMetaOptions{ChunkSize: uint32(b.LargestValue())}}
		_, err := b.objects.Put(ctx, meta, bytes.NewReader(data))
		return err
	})
}

// Object reads one that was stored, and waits for a replica that does not have it yet.
func (b *Broker) Object(ctx context.Context, name string) (data []byte, err error) {
	err = b.retry(ctx, func(ctx context.Context) (err error) {
		data, err = b.objects.GetBytes(ctx, name)
		return err
	})
	return data, err
}

// DeleteObjects deletes those whose names have a prefix.
func (b *Broker) DeleteObjects(ctx context.Context, prefix string) error {
	var all []*jetstream.ObjectInfo
	err := b.retry(ctx, func(ctx context.Context) (err error) {
		if all, err = b.objects.List(ctx); errors.Is(err, jetstream.ErrNoObjectsFound) {
			return nil
		}
		return err
	})
	for _, o := range all {
		if err == nil && strings.HasPrefix(o.Name, prefix) {
			err = b.retry(ctx, func(ctx context.Context) error { return b.objects.Delete(ctx, o.Name) })
		}
	}
	return err
}
