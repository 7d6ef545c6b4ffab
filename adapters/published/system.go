package published

import (
	"fmt"
	"testing"
	"time"

	"distsim/checker/service"
	"distsim/checker/spec"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/guest/servers"
	"distsim/sim/simtest"
)

type node = func() sim.Node

// A system is what simtest.Run needs: simtest.Standard with a checker, and the nodes.
type system struct {
	config  simtest.Config
	servers []server
	clients []node
}

type server struct {
	name string
	node node
}

func (s *system) build(w *sim.World) {
	for _, server := range s.servers {
		w.AddNamedServer(server.name, server.node)
	}
	for _, client := range s.clients {
		w.AddClient(client)
	}
}

// with adds a server, such as a worker that answers no calls.
func (s *system) with(name string, n node) *system {
	s.servers = append(s.servers, server{name, n})
	return s
}

// onDatabase returns a system with the servers db, app1, app2 and so on, and the names of the apps.
func onDatabase(db node, apps []node) (s *system, hosts []string) {
	s = &system{config: simtest.Standard()}
	s.with("db", db)
	for i, app := range apps {
		host := fmt.Sprint("app", i+1)
		s.with(host, app)
		hosts = append(hosts, host)
	}
	return s, hosts
}

// workload returns a function that makes a node with one of the roles of ./workload.
func workload(t *testing.T) func(role string, args ...string) node {
	program := guest.Build(t, "./workload")
	return func(role string, args ...string) node { return program.Node(append([]string{role}, args...)...) }
}

// queue tests a queue or an outbox: every job that an app has accepted must reach the ledger.
func queue(t *testing.T, db node, apps ...node) *system {
	role := workload(t)
	s, hosts := onDatabase(db, apps)
	s.with("ledger", role("ledger"))
	s.config = s.config.Protect(sim.Server(len(s.servers))) // the ledger is in memory
	s.config.Judge = service.AtLeastOnce
	s.config.Audit = role("queue-audit")
	s.clients = []node{role("queue", hosts...), role("queue", hosts...)}
	return s
}

// keyValue tests a client or a cache: reads and writes through the apps must be linearizable.
func keyValue(t *testing.T, db node, apps ...node) *system {
	role := workload(t)
	s, hosts := onDatabase(db, apps)
	s.config.Judge = simtest.Linearizable(spec.KV())
	s.config.Audit = role("kv-audit", hosts...)
	s.clients = []node{role("kv", hosts...), role("kv", hosts...), role("kv", hosts...)}
	return s
}

// goLock tests a lock with a Go program that calls lock.Run. Its three instances are the clients. The lock must
// remain available, and exclusion checks what else the library promises.
func goLock(db node, contender guest.Program, lease time.Duration, exclusion simtest.Judge) *system {
	s, _ := onDatabase(db, nil)
	contender.Restart = 0 // a client ends when it is done
	s.config = s.config.WithClientCrashes()
	s.config.Judge = simtest.Judges(service.Leases, exclusion)
	s.config.Audit = contender.Node("audit")
	client := contender.Node(lease.String())
	s.clients = []node{client, client, client}
	return s
}

// httpLock tests a lock through apps, with a client for each. The lock must remain available, and must not be granted
// during another client's lease.
func httpLock(t *testing.T, db node, lease time.Duration, apps ...node) *system {
	role := workload(t)
	s, hosts := onDatabase(db, apps)
	s.config.Judge = simtest.Judges(service.Leases, service.ExclusiveFor(lease))
	s.config.Audit = role("lock-audit", hosts...)
	for _, host := range hosts {
		s.clients = append(s.clients, role("lock", host, lease.String()))
	}
	return s
}

// durableRedis loses no acknowledged write, so that a loss is the library's.
func durableRedis() node { return servers.Redis("appendonly yes", "appendfsync always").Node() }

// keyValuePostgres has the table kv.
func keyValuePostgres() node {
	return servers.Postgres("create table kv (key text primary key, value text not null);").Node()
}
