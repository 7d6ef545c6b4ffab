// Client is the workload: it reads, writes and compares-and-swaps a few keys through etcd's own client.
package main

import (
	"context"
	"flag"
	"fmt"
	"math/rand/v2"
	"time"

	"github.com/antithesishq/antithesis-sdk-go/assert"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"

	"distsim/sim/guest"
	"distsim/sim/history/ops"
)

var (
	operations = flag.Int("operations", 100, "how many to send")
	over       = flag.Duration("over", 5*time.Second, "the time over which they are spread, if each is answered at once")
	maintain   = flag.Bool("maintain", false, "also compact and defragment, as an operator does")
	reconnect  = flag.Bool("reconnect", false, "try to connect every 100ms")
)

type client struct {
	*clientv3.Client
	revision int64 // the least that the next response can have
}

func main() {
	flag.Parse()
	c := &client{Client: dial(flag.Args()...)}
	if *maintain {
		go maintenance(c.Client)
	}
	seen := map[string]string{} // by key, so that some swaps succeed
	for range *operations {
		time.Sleep(rand.N(2 * *over / time.Duration(*operations)))
		op := ops.Op{Kind: ops.Get, Key: fmt.Sprint("k", rand.N(4))}
		switch n := rand.N(6); {
		case n == 0 && seen[op.Key] != "":
			op.Kind, op.Expect, op.Value = ops.CAS, seen[op.Key], guest.Unique()
		case n <= 3:
			op.Kind, op.Value = ops.Put, guest.Unique()
		}
		if r, _ := c.do(op); r.Found {
			seen[op.Key] = r.Value
		}
	}
	for _, member := range rand.Perm(flag.NArg()) { // final reads: the client may not have reconnected to all members
		c.Client = dial(flag.Arg(member))
		for range 20 {
			if _, err := c.do(ops.Op{Kind: ops.Get, Key: fmt.Sprint("k", rand.N(4))}); err == nil {
				break
			}
		}
		c.Close()
	}
}

func dial(endpoints ...string) *clientv3.Client {
	cfg := clientv3.Config{Endpoints: endpoints, Logger: zap.NewNop()}
	if *reconnect { // gRPC's own backoff begins at 1s, so after a few crashes no request would meet a fault
		pause := backoff.Config{BaseDelay: 100 * time.Millisecond, MaxDelay: 100 * time.Millisecond, Multiplier: 1}
		cfg.DialOptions = append(cfg.DialOptions, grpc.WithConnectParams(grpc.ConnectParams{Backoff: pause, MinConnectTimeout: time.Second}))
	}
	c, err := clientv3.New(cfg)
	if err != nil {
		panic(err)
	}
	return c
}

// do records an operation for the checker. It also checks that the revision is a logical clock of the whole store,
// which reveals a member that has skipped or repeated a write, even after that key is overwritten.
func (c *client) do(op ops.Op) (ops.Result, error) {
	var header *pb.ResponseHeader
	result, err := guest.Do(op, func() (result ops.Result, err error) {
		result, header, err = c.call(op)
		return result, err
	})
	if header != nil {
		if op.Kind == ops.Put {
			c.revision++ // each write has a new one
		}
		assert.Always(header.Revision >= c.revision, "revisions increase",
			map[string]any{"least": c.revision, "got": header.Revision, "member": fmt.Sprintf("%x", header.MemberId)})
		c.revision = header.Revision
	}
	return result, err
}

// call sends one operation. After an error a write may still take effect, which is what guest.Do assumes.
func (c *client) call(op ops.Op) (ops.Result, *pb.ResponseHeader, error) {
	ctx, cancel := context.WithTimeout(context.Background(), 300*time.Millisecond)
	defer cancel()
	switch op.Kind {
	case ops.Put:
		r, err := c.Put(ctx, op.Key, op.Value)
		if err != nil {
			return ops.Result{}, nil, err
		}
		return ops.Result{OK: true}, r.Header, nil
	case ops.CAS:
		r, err := c.Txn(ctx).If(clientv3.Compare(clientv3.Value(op.Key), "=", op.Expect)).
			Then(clientv3.OpPut(op.Key, op.Value)).Else(clientv3.OpGet(op.Key)).Commit()
		if err != nil || r.Succeeded {
			return ops.Result{OK: true}, nil, err
		}
		return found((*clientv3.GetResponse)(r.Responses[0].GetResponseRange())), nil, nil
	}
	r, err := c.Get(ctx, op.Key) // linearizable, unless it has the option WithSerializable
	if err != nil {
		return ops.Result{}, nil, guest.Refused(err) // a read has no effect
	}
	return found(r), r.Header, nil
}

func found(r *clientv3.GetResponse) ops.Result {
	if len(r.Kvs) == 0 {
		return ops.Result{}
	}
	return ops.Result{Value: string(r.Kvs[0].Value), Found: true}
}

// maintenance never changes what keys hold, so the history does not need it and its errors do not matter.
func maintenance(c *clientv3.Client) {
	for {
		time.Sleep(rand.N(2 * time.Second))
		ctx, cancel := context.WithTimeout(context.Background(), time.Second)
		if rand.N(2) == 0 {
			c.Defragment(ctx, flag.Arg(rand.N(flag.NArg())))
		} else if r, err := c.Get(ctx, "k0"); err == nil {
			c.Compact(ctx, r.Header.Revision)
		}
		cancel()
	}
}
