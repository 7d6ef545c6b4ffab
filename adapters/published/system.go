package published

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"distsim/checker/service"
	"distsim/checker/spec"
	"distsim/faults"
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

// queue tests a queue or an outbox: every job that an app has accepted must reach the ledger, and so must a
// new one after the faults.
func queue(t *testing.T, db node, apps ...node) *system {
	role := workload(t)
	s, hosts := onDatabase(db, apps)
	s.with("ledger", role("ledger"))
	s.config = s.config.Protect(sim.Server(len(s.servers))) // the ledger is in memory
	s.config.Judge = service.AtLeastOnce
	s.config.Audit = role("queue-audit", hosts...)
	s.clients = []node{role("queue", hosts...), role("queue", hosts...)}
	return s
}

// keyValue tests a client or a cache: reads and writes through the apps must be linearizable, and every call
// must end after the faults.
func keyValue(t *testing.T, db node, apps ...node) *system {
	role := workload(t)
	s, hosts := onDatabase(db, apps)
	s.config.Judge = simtest.Linearizable(spec.KV())
	s.config.Audit = role("kv-audit", hosts...)
	s.clients = []node{role("kv", hosts...), role("kv", hosts...), role("kv", hosts...)}
	return s
}

// goLock tests locks with a Go program that calls lock.Run. It has a client for each name, so a name must be repeated.
// The locks must remain available, and exclusion checks what else the library promises.
func goLock(db node, contender guest.Program, exclusion simtest.Judge, longestSection time.Duration, names ...string) *system {
	s, _ := onDatabase(db, nil)
	contender.Restart = 0 // a client ends when it is done
	s.config = s.config.WithClientCrashes()
	s.config.Judge = simtest.Judges(service.Leases, exclusion)
	for _, name := range names {
		s.clients = append(s.clients, contender.Node(longestSection.String(), name))
	}
	s.config.Audit = contender.Node(slices.Compact(append([]string{"audit"}, names...))...)
	return s
}

// httpLock tests a lock through apps, with a client for each; the first one tries to keep it. The lock must remain
// available, and must not be granted during another client's lease. An app that has lost it must notice that in time.
func httpLock(t *testing.T, db node, lease, notice time.Duration, apps ...node) *system {
	role := workload(t)
	s, hosts := onDatabase(db, apps)
	tolerance := notice + 1250*time.Millisecond // for which a client relies on an answer of its app
	s.config.Judge = simtest.Judges(service.Leases, service.ExclusiveFor(lease), service.OneHolder(tolerance))
	s.config.Audit = role("lock-audit", hosts...)
	term, longestSection := 3*tolerance, lease*3/2
	s.clients = []node{role("leader", hosts[0], term.String())}
	for _, host := range hosts[1:] {
		s.clients = append(s.clients, role("lock", host, longestSection.String()))
	}
	return s
}

// withDroppedConnections adds connections that go silent for good.
func (s *system) withDroppedConnections() *system {
	s.config = s.config.WithDroppedConnections()
	return s
}

// withOnlyDelays leaves only delays of up to some length, for a promise that holds while the system is healthy.
func (s *system) withOnlyDelays(longest time.Duration) *system {
	s.config.Faults.Kinds = []faults.Kind{"hold_connection", "disk_stall", "stall"}
	s.config.Faults.ClientKinds = nil
	s.config.Faults.Most = longest
	return s
}

// allowingLostJobs is for a queue that loses jobs in every version, which would hide its other failures. Only the
// audit's new job must be done.
func (s *system) allowingLostJobs() *system {
	s.config.Judge = nil
	return s
}

// durableRedis loses no acknowledged write, so that a loss is the library's.
func durableRedis() node { return servers.Redis("appendonly yes", "appendfsync always").Node() }

// keyValuePostgres has the table kv.
func keyValuePostgres() node {
	return postgres("create table kv (key text primary key, value text not null);")
}

// postgres ends the transactions of lost clients. By default their row locks last until TCP's keep-alive, for two hours.
func postgres(schema string) node {
	return servers.Postgres(schema).Node("-c", "idle_in_transaction_session_timeout=20s")
}
