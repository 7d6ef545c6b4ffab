package twopc

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"distsim/nodes/raft"
	"distsim/sim"
	"distsim/sim/history/ops"
)

// Keeping is who keeps decisions, and so who can go on when a coordinator is
// lost.
type Keeping uint8

const (
	Alone      Keeping = iota // one coordinator, on its own disk
	WithBackup                // two, each on its disk; the other takes over
	OnRaft                    // a Raft group of three or more
)

// Config is what all machines of a cluster agree on. The zero Config is a single
// coordinator, six accounts of 100 and the timing of a local network.
type Config struct {
	Keeping      Keeping
	Coordinators int         // n1 …; 0: 1, 2 or 3, as Keeping needs. All other servers are participants
	Accounts     int         // a1 …, dealt out to the participants in turn; 0: 6
	Initial      int64       // what each holds at first; 0: 100
	Raft         raft.Config // OnRaft: of the coordinators' group; its Peers are set

	AskPeers bool // cooperative termination: a participant in doubt asks the others too

	// RetryEvery is how often whoever waits asks again; 0: 100ms. A coordinator
	// that has waited VoteRetries of these for a vote decides to abort; 0: 5.
	RetryEvery  time.Duration
	VoteRetries int

	// Batch is how many transactions are prepared by one message to a participant,
	// saved by one sync and answered by one message; 0 or 1: each by itself. One
	// that is not full leaves after BatchWindow; 0: 2ms.
	Batch       int
	BatchWindow time.Duration

	// takeOver is how long a backup waits for a sign of life, and a coordinator for
	// its backup, before it wants to go on alone; zero: 300ms … 600ms. Signs of life
	// come every beatEvery; 0: 50ms.
	takeOver  sim.Dist
	beatEvery time.Duration
}

func (c Config) complete() Config {
	c.Coordinators = cmp.Or(c.Coordinators, 1+int(c.Keeping))
	c.Accounts = cmp.Or(c.Accounts, 6)
	c.Initial = cmp.Or(c.Initial, 100)
	c.RetryEvery = cmp.Or(c.RetryEvery, 100*time.Millisecond)
	c.VoteRetries = cmp.Or(c.VoteRetries, 5)
	c.Batch = max(c.Batch, 1)
	c.BatchWindow = cmp.Or(c.BatchWindow, 2*time.Millisecond)
	c.beatEvery = cmp.Or(c.beatEvery, 50*time.Millisecond)
	if c.takeOver == (sim.Dist{}) {
		c.takeOver = sim.Uniform(300*time.Millisecond, 600*time.Millisecond)
	}
	return c
}

// Participants are those of a coordinator where they are not machines: Raft groups, for instance,
// each of which votes as one. They have NodeIDs of their own numbering.
type Participants interface {
	// Keeper is the participant that has an account now.
	Keeper(account string) sim.NodeID
	// Send carries a message to a participant. The coordinator gets the answers by Step, from that
	// participant.
	Send(to sim.NodeID, m sim.Message)
}

// CoordinatorOf makes a coordinator whose participants are found by via. Decisions must be kept in a
// Raft group, of the first servers.
func (c Config) CoordinatorOf(via Participants) *Coordinator {
	if c.Keeping != OnRaft {
		panic("twopc: CoordinatorOf needs Config.Keeping to be OnRaft")
	}
	of := &Coordinator{cfg: c.complete()}
	of.via = via
	return of
}

// layout is which server does what.
type layout struct {
	coordinators []sim.NodeID
	participants []sim.NodeID
}

func (c *Config) layout(servers []sim.NodeID) layout {
	if len(servers) <= c.Coordinators {
		panic("twopc: there are no servers left to be participants")
	}
	return layout{servers[:c.Coordinators], servers[c.Coordinators:]}
}

// AccountNames lists the accounts of a bank of n.
func AccountNames(n int) []string { return accountNames(1, n) }

// accountNames lists those from one number to another.
func accountNames(from, to int) []string {
	names := make([]string, 0, max(0, to-from+1))
	for i := from; i <= to; i++ {
		names = append(names, "a"+strconv.Itoa(i))
	}
	return names
}

// keeper is the participant that has an account.
func (l *layout) keeper(account string) sim.NodeID {
	n, err := strconv.Atoi(account[1:])
	if err != nil || n < 1 {
		panic("twopc: there is no account " + account)
	}
	return l.participants[(n-1)%len(l.participants)]
}

// accountsOf lists the accounts that a participant has.
func (l *layout) accountsOf(id sim.NodeID, n int) []string {
	var own []string
	for _, name := range AccountNames(n) {
		if l.keeper(name) == id {
			own = append(own, name)
		}
	}
	return own
}

// share is one participant's part of a transaction.
type share struct {
	at   sim.NodeID
	legs []ops.Leg
	slot []int // of each leg, in the whole transaction
}

// shares splits a transaction among the keepers of its accounts, in the order of its legs.
func shares(t ops.Transaction, keeper func(account string) sim.NodeID) []share {
	keepers := make([]sim.NodeID, 0, 16) // beside t.Legs
	for _, leg := range t.Legs {
		keepers = append(keepers, keeper(leg.Account))
	}
	n := len(t.Legs)
	all := slices.Grow([]share(nil), min(n, 4))
	legs, slots := make([]ops.Leg, 0, n), make([]int, 0, n)
	for first, at := range keepers {
		if slices.Contains(keepers[:first], at) {
			continue
		}
		from := len(legs)
		for i := first; i < n; i++ {
			if keepers[i] == at {
				legs, slots = append(legs, t.Legs[i]), append(slots, i)
			}
		}
		all = append(all, share{at, slices.Clip(legs[from:]), slots[from:]})
	}
	return all
}
