// Package primarybackup is a key-value store with a primary, a backup and a spare, whose roles a view
// server assigns.
//
// The primary executes a write after the backup has, and serves reads alone while it holds a lease from
// the view server. Every view starts with a transfer of the primary's state to the backup. The view
// server promotes the backup only if that transfer is complete and the lease has expired.
//
// The view server must not crash, and no clock may drift by more than DriftPPM.
//
// Contents: primarybackup.go messages · viewserver.go views and leases · server.go primary and
// backup · state.go what they replicate and persist · bugs.go deliberate mistakes.
package primarybackup

import (
	"time"

	"distsim/sim"
	"distsim/testdata/protocols/kv"
)

const (
	// Timeout is the length of a lease, and how long a client waits for a response.
	Timeout = 5 * time.Second
	// DriftPPM bounds how fast or slow a clock may run.
	DriftPPM = 50_000

	pingInterval = Timeout / 5
)

// ViewServer is the node that assigns the roles.
var ViewServer = sim.Server(1)

// Cluster returns a function that adds the view server, three servers and three clients to a world.
func Cluster(bug Bug) func(w *sim.World) {
	return func(w *sim.World) {
		w.AddServer(func() sim.Node { return &viewServer{bug: bug} })
		var servers []sim.NodeID
		for range 3 {
			servers = append(servers, w.AddServer(func() sim.Node { return &server{bug: bug, state: newState()} }))
		}
		for range 3 {
			w.AddClient(sim.Go(kv.Client(servers, Timeout)))
		}
	}
}

type view struct {
	N               int
	Primary, Backup sim.NodeID // Backup is 0 if no other server is alive
	Incarnation     uint32     // of the primary: its restart needs a new view
}

// Between a server and the view server.
type (
	ping struct {
		Sent        time.Duration // on the server's clock
		Incarnation uint32
		Ready       int // from a primary: the view whose state transfer is complete
	}
	pong struct { // to the primary it grants a lease
		Sent time.Duration // of the ping
		View view
	}
)

// Between the primary and the backup.
type (
	transfer struct {
		View  int
		State state
	}
	transferred struct{ View int }

	forward struct {
		View    int
		Request kv.Request
	}
	forwarded forward
)

type pingDue struct{}
