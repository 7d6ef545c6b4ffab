package nats

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"distsim/sim/guest"
	"distsim/sim/history/ops"
)

// client reads and writes three keys of a replicated bucket. Its argument is the list of servers.
var client = guest.Func(func() {
	kv := open(os.Args[1])
	for range 60 {
		time.Sleep(rand.N(260 * time.Millisecond))
		key := fmt.Sprint("k", rand.N(3))
		if rand.N(2) == 0 {
			guest.Do(ops.Op{Kind: ops.Get, Key: key}, func() (ops.Result, error) {
				value, err := confirmedGet(kv, key)
				return ops.Result{Value: value, Found: value != ""}, guest.Refused(err) // it changes no value
			})
			continue
		}
		put := ops.Op{Kind: ops.Put, Key: key, Value: guest.Unique()}
		guest.Do(put, func() (ops.Result, error) {
			_, err := kv.PutString(context.Background(), key, put.Value)
			return ops.Result{OK: true}, err
		})
	}
})

// open waits until the cluster has created the bucket. Every client asks for the same one, which is no error.
func open(urls string) jetstream.KeyValue {
	conn, err := nats.Connect(urls, nats.RetryOnFailedConnect(true), nats.MaxReconnects(-1),
		nats.ReconnectWait(200*time.Millisecond), nats.PingInterval(time.Second), // leave a dead server soon
		nats.ReconnectBufSize(-1)) // fail while disconnected, instead of sending later
	if err != nil {
		panic(err)
	}
	js, err := jetstream.New(conn, jetstream.WithDefaultTimeout(time.Second))
	if err != nil {
		panic(err)
	}
	for {
		time.Sleep(300 * time.Millisecond)
		kv, err := js.CreateKeyValue(context.Background(), jetstream.KeyValueConfig{Bucket: "kv", Replicas: servers})
		if err == nil {
			return kv
		}
		fmt.Println("no bucket yet:", err)
	}
}

// confirmedGet is a linearizable read. JetStream promises that of writes only, and any replica may answer a
// Get. So it writes back what it has read, on condition that this is still the key's last revision.
// An empty value stands for an absent key.
func confirmedGet(kv jetstream.KeyValue, key string) (string, error) {
	var value []byte
	var revision uint64
	switch entry, err := kv.Get(context.Background(), key); {
	case err == nil:
		value, revision = entry.Value(), entry.Revision()
	case !errors.Is(err, jetstream.ErrKeyNotFound):
		return "", err
	}
	_, err := kv.Update(context.Background(), key, value, revision)
	return string(value), err
}
