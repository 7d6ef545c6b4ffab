package broker

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"strings"

	"github.com/nats-io/nats.go/jetstream"
)

// The stream behind the objects. Each has one message of metadata, and chunks under a subject of its own.
const objectStream, metaSubject, chunkSubject = "OBJ_" + bucket, "$O." + bucket + ".M.", "$O." + bucket + ".C."

// PutObject stores data of up to 64 MiB.
func (b *Broker) PutObject(ctx context.Context, name string, data []byte) error {
	if len(data) > maxObject {
		return tooLarge("object "+name, uint64(len(data)), maxObject)
	}
	return b.retry(ctx, func(ctx context.Context) error {
		meta := jetstream.ObjectMeta{Name: name, Opts: &jetstream.ObjectMetaOptions{ChunkSize: uint32(b.LargestValue())}}
		_, err := b.objects.Put(ctx, meta, bytes.NewReader(data))
		return err
	})
}

// Object reads one that was stored, and waits for a replica that does not have it yet.
func (b *Broker) Object(ctx context.Context, name string) (data []byte, err error) {
	err = b.retry(ctx, func(ctx context.Context) error {
		stream, err := b.js.Stream(ctx, objectStream)
		if err != nil {
			return err
		}
		info, err := b.objects.GetInfo(ctx, name)
		if err == nil {
			data, err = readChunks(ctx, stream, info)
		}
		missing := errors.Is(err, jetstream.ErrObjectNotFound) || errors.Is(err, jetstream.ErrMsgNotFound)
		if missing && stream.CachedInfo().Config.Replicas == 1 {
			return damaged{fmt.Errorf("object %s is missing from the store", name)}
		}
		return err
	})
	return data, err
}

// readChunks is ObjectStore.Get with a size limit, and without the consumer that Get creates for each
// object, which counts against an account's max_consumers.
func readChunks(ctx context.Context, stream jetstream.Stream, info *jetstream.ObjectInfo) (data []byte, err error) {
	if info.Size > maxObject {
		return nil, tooLarge("object "+info.Name, info.Size, maxObject)
	}
	for next := uint64(1); uint64(len(data)) < info.Size; {
		chunk, err := stream.GetMsg(ctx, next, jetstream.WithGetMsgSubject(chunkSubject+info.NUID))
		if err != nil {
			return nil, err
		}
		data, next = append(data, chunk.Data...), chunk.Sequence+1
	}
	digest := sha256.New()
	digest.Write(data)
	if jetstream.GetObjectDigestValue(digest) != info.Digest {
		return nil, damaged{fmt.Errorf("object %s is damaged: its digest does not match", info.Name)}
	}
	return data, nil
}

// DeleteObjects deletes those whose names have a prefix. It needs no free storage. ObjectStore.Delete
// would leave a marker for each; those that older builds have left are removed too.
func (b *Broker) DeleteObjects(ctx context.Context, prefix string) error {
	var all []*jetstream.ObjectInfo
	err := b.retry(ctx, func(ctx context.Context) (err error) {
		if all, err = b.objects.List(ctx, jetstream.ListObjectsShowDeleted()); errors.Is(err, jetstream.ErrNoObjectsFound) {
			return nil
		}
		return err
	})
	for _, o := range all {
		if err == nil && (o.Deleted || strings.HasPrefix(o.Name, prefix)) {
			err = b.purge(ctx, objectStream, chunkSubject+o.NUID, metaSubject+base64.URLEncoding.EncodeToString([]byte(o.Name)))
		}
	}
	return err
}
