package main

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"distsim/checker/spec"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/history/ops"
	"distsim/sim/simtest"

	"example.com/blind/internal/bug"
	"example.com/blind/internal/rpc"
)

func TestRegistry(t *testing.T) {
	server := guest.Build(t, ".")
	server.Env = bug.Env()
	cfg := simtest.Standard()
	cfg.Judge = simtest.Linearizable(spec.KV())
	simtest.Run(t, cfg, func(t *testing.T, w *sim.World) {
		w.AddServer(server.Node())
		for range 3 {
			w.AddClient(client.Node())
		}
	})
}

var client = guest.Func(func() {
	for range 25 {
		time.Sleep(rand.N(250 * time.Millisecond))
		name := fmt.Sprint("app", rand.N(3))
		if rand.N(2) == 0 {
			guest.Do(ops.Op{Kind: ops.Get, Key: name}, func() (ops.Result, error) { return pull(name) })
			continue
		}
		version := guest.Unique()
		guest.Do(ops.Op{Kind: ops.Put, Key: name, Value: version}, func() (ops.Result, error) {
			return ops.Result{OK: true}, push(name, version)
		})
	}
})

func push(name, version string) error {
	content := []byte(version + "\n" + strings.Repeat("x", rand.N(2000)))
	digest, err := rpc.Call[string]("n1", "upload", content, time.Second)
	if err != nil {
		return guest.Refused(err) // no tag has changed
	}
	time.Sleep(rand.N(100 * time.Millisecond)) // a release pipeline signs the artifact here
	ok, err := rpc.Call[bool]("n1", "tag", Tag{name, digest}, time.Second)
	if err == nil && !ok {
		return guest.Refused(errors.New("unknown blob"))
	}
	return err
}

// pull returns the version in the first line of the artifact. A damaged
// artifact reads as a version that nobody has pushed.
func pull(name string) (ops.Result, error) {
	a, err := rpc.Call[Artifact]("n1", "pull", name, time.Second)
	if err != nil || a.Digest == "" {
		return ops.Result{}, guest.Refused(err)
	}
	version, _, _ := strings.Cut(string(a.Content), "\n")
	if digestOf(a.Content) != a.Digest {
		version = "damaged blob " + a.Digest
	}
	return ops.Result{Value: version, Found: true}, nil
}
