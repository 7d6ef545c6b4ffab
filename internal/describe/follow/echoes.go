package follow

import (
	"distsim/internal/lazyregexp"
	"distsim/sim"
)

var connectionError = lazyregexp.New(`(?i)connection (refused|reset)|broken pipe|i/o timeout|no route to host`)

// hideEchoes leaves out the lines in which the servers of a cluster log that they cannot reach each other, if the violation
// is a wrong answer. Every fault causes some, and they say nothing about that answer.
//
//	1.0s  the network splits
//	1.5s  n1 logs: failed to heartbeat to n3: i/o timeout
//	2.1s  n2 and n3 log the like
func (f *follower) hideEchoes(v Violation) {
	const cluster = 3 // fewer servers may be an app and its database, whose failed calls matter
	if len(v.Operations) == 0 || v.Operations[0].Result == "" || v.OfWork {
		return
	}
	var echoes []int
	servers := map[sim.NodeID]bool{}
	for i, e := range f.events {
		if e.Kind == sim.KindLog && e.Node.IsServer() && e.Alarming() && connectionError.MatchString(e.Content) {
			echoes, servers[e.Node] = append(echoes, i), true
		}
	}
	for _, i := range echoes {
		if e := f.events[i]; len(servers) >= cluster && !f.clued[e] && !e.Decisive && !f.served[e.Message] {
			f.score[i] = 0
		}
	}
}
