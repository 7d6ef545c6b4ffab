package main

import (
	"math/rand/v2"
	"net"
	"testing"
	"time"

	"distsim/checker/service"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/guest/servers"
	"distsim/sim/history/ops"
	"distsim/sim/simtest"
)

func TestWorker(t *testing.T) {
	worker := guest.Build(t, ".")
	cfg := simtest.Standard()
	cfg.Judge, cfg.Audit = service.AtLeastOnce, audit.Node()
	simtest.Run(t, cfg, func(t *testing.T, w *sim.World) {
		w.AddNamedServer("redis", servers.Redis("appendonly yes", "appendfsync always").Node())
		w.AddNamedServer("worker", worker.Node())
		w.AddClient(producer.Node())
	})
}

var producer = guest.Func(func() {
	for range 10 {
		time.Sleep(rand.N(time.Second))
		id := guest.Unique()
		guest.Do(ops.Submit{ID: id}, func() ([]string, error) { return request("RPUSH jobs " + id) })
	}
})

var audit = guest.Func(func() {
	guest.Do(ops.Effects{Of: "run"}, func() ([]string, error) { return request("LRANGE done 0 -1") })
})

func request(command string) ([]string, error) {
	conn, err := net.DialTimeout("tcp", "redis:6379", time.Second)
	if err != nil {
		return nil, err
	}
	defer conn.Close()
	conn.SetDeadline(time.Now().Add(time.Second))
	return call(conn, command)
}
