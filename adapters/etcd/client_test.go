package etcd

import (
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"

	"distsim/sim/guest"
	"distsim/sim/history/ops"
)

// client reads, writes and compares-and-swaps three keys. Its arguments are the endpoints.
var client = guest.Func(func() {
	c, err := clientv3.New(clientv3.Config{Endpoints: os.Args[1:], Logger: zap.NewNop()})
	if err != nil {
		panic(err)
	}
	seen := map[string]string{} // by key, so that some swaps succeed
	for range 60 {
		time.Sleep(rand.N(260 * time.Millisecond))
		op := ops.Op{Kind: ops.Get, Key: fmt.Sprint("k", rand.N(3))}
		switch n := rand.N(4); {
		case n == 0 && seen[op.Key] != "":
			op.Kind, op.Expect, op.Value = ops.CAS, seen[op.Key], guest.Unique()
		case n <= 1:
			op.Kind, op.Value = ops.Put, guest.Unique()
		}
		if r, _ := guest.Do(op, func() (ops.Result, error) { return call(c, op) }); r.Found {
			seen[op.Key] = r.Value
		}
	}
})

// call sends one operation. After an error a write may still take effect, which is what guest.Do assumes.
func call(c *clientv3.Client, op ops.Op) (ops.Result, error) {
	ctx, cancel := context.WithTimeout(context.Background(), 500*time.Millisecond)
	defer cancel()
	switch op.Kind {
	case ops.Put:
		_, err := c.Put(ctx, op.Key, op.Value)
		return ops.Result{OK: true}, err
	case ops.CAS:
		r, err := c.Txn(ctx).If(clientv3.Compare(clientv3.Value(op.Key), "=", op.Expect)).
			Then(clientv3.OpPut(op.Key, op.Value)).Else(clientv3.OpGet(op.Key)).Commit()
		if err != nil || r.Succeeded {
			return ops.Result{OK: true}, err
		}
		return found((*clientv3.GetResponse)(r.Responses[0].GetResponseRange())), nil
	}
	r, err := c.Get(ctx, op.Key) // linearizable, unless it has the option WithSerializable
	if err != nil {
		return ops.Result{}, guest.Refused(err) // a read has no effect
	}
	return found(r), nil
}

func found(r *clientv3.GetResponse) ops.Result {
	if len(r.Kvs) == 0 {
		return ops.Result{}
	}
	return ops.Result{Value: string(r.Kvs[0].Value), Found: true}
}
