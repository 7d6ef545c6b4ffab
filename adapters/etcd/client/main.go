// Client is the workload: it reads, writes and compares-and-swaps a few keys through etcd's own client.
package main

import (
	"context"
	"flag"
	"fmt"
	"math/rand/v2"
	"time"

	"github.com/antithesishq/antithesis-sdk-go/assert"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"

	"distsim/sim/guest"
	"distsim/sim/history/ops"
)

var (
	operations = flag.Int("operations", 100, "how many to send")
	over       = flag.Duration("over", 5*time.Second, "the time over which they are spread, if each is answered at once")
	maintain   = flag.Bool("maintain", false, "also compact and defragment, as an operator does")
)

type client struct {
	*clientv3.Client
	revision int64 // the highest that a response has had
}

func main() {
	flag.Parse()
	etcd, err := clientv3.New(clientv3.Config{Endpoints: flag.Args(), Logger: zap.NewNop()})
	if err != nil {
		panic(err)
	}
	if *maintain {
		go maintenance(etcd)
	}
	c, seen := &client{Client: etcd}, map[string]string{} // by key, so that some swaps succeed
	for range *operations {
		time.Sleep(rand.N(2 * *over / time.Duration(*operations)))
		op := ops.Op{Kind: ops.Get, Key: fmt.Sprint("k", rand.N(4))}
		switch n := rand.N(6); {
		case n == 0 && seen[op.Key] != "":
			op.Kind, op.Expect, op.Value = ops.CAS, seen[op.Key], guest.Unique()
		case n <= 3:
			op.Kind, op.Value = ops.Put, guest.Unique()
		}
		if r, _ := guest.Do(op, func() (ops.Result, error) { return c.call(op) }); r.Found {
			seen[op.Key] = r.Value
		}
	}
}

// call sends one operation. After an error a write may still take effect, which is what guest.Do assumes.
func (c *client) call(op ops.Op) (ops.Result, error) {
	ctx, cancel := context.WithTimeout(context.Background(), 300*time.Millisecond)
	defer cancel()
	get, put := clientv3.OpGet(op.Key), clientv3.OpPut(op.Key, op.Value)
	switch op.Kind {
	case ops.Put:
		r, err := c.Put(ctx, op.Key, op.Value)
		if err == nil {
			c.observe(r.Header.Revision, r.Header.MemberId)
		}
		return ops.Result{OK: true}, err
	case ops.CAS:
		r, err := c.Txn(ctx).If(clientv3.Compare(clientv3.Value(op.Key), "=", op.Expect)).Then(put).Else(get).Commit()
		if err != nil || r.Succeeded {
			return ops.Result{OK: true}, err
		}
		return found((*clientv3.GetResponse)(r.Responses[0].GetResponseRange())), nil
	}
	r, err := c.Get(ctx, op.Key) // linearizable, unless it has the option WithSerializable
	if err != nil {
		return ops.Result{}, guest.Refused(err) // a read has no effect
	}
	c.observe(r.Header.Revision, r.Header.MemberId)
	return found(r), nil
}

func found(r *clientv3.GetResponse) ops.Result {
	if len(r.Kvs) == 0 {
		return ops.Result{}
	}
	return ops.Result{Value: string(r.Kvs[0].Value), Found: true}
}

// observe checks that the revision is a logical clock of the whole store. It reveals a member that has skipped or
// repeated a write, even after that key is overwritten.
func (c *client) observe(revision int64, member uint64) {
	assert.Always(revision >= c.revision, "revisions never decrease",
		map[string]any{"before": c.revision, "now": revision, "member": fmt.Sprintf("%x", member)})
	c.revision = revision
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
