package faults_test

import (
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/guests"
	"distsim/sim"
)

// Each kind of fault says in plain words what it does, so that pictures of a run need no
// list of faults.
func TestFaultsTellWhatTheyDo(t *testing.T) {
	one, two := faults.On(n(1)), faults.On(n(1), n(3))
	links, disk := faults.Scope{Target: one, Way: faults.Out}, faults.Storage{Target: one}
	guest := faults.On(sim.Client(2))
	told := map[faults.Kind]bool{}
	for _, c := range []struct {
		fault faults.Fault
		want  string
	}{
		{faults.Bandwidth{BytesPerSecond: 100, Queue: 1}, "all links have little bandwidth"},
		{faults.BitRot{Bits: 1, Storage: disk}, "bits flip on the disk of n1"},
		{faults.Bridge{Target: one}, "only n1 reaches both halves of the servers"},
		{faults.ClockDrift{Target: one, PPM: -5}, "the clock of n1 runs slow"},
		{faults.ClockFreeze{Target: one}, "the clock of n1 stops"},
		{faults.ClockOffset{Target: one, By: time.Second}, "the wall clock of n1 is offset by 1s"},
		{faults.ClockSlew{Target: one, By: time.Millisecond}, "the clock of n1 is slewed by 1ms"},
		{faults.ClockStep{Target: one, By: -time.Second}, "the wall clock of n1 jumps by -1s"},
		{faults.Clog{Target: two}, "messages to and from n1 and n3 are held"},
		{faults.Corrupt{PPM: 10, Scope: links}, "the links from n1 corrupt messages"},
		{faults.Crash{Target: one}, "n1 crashes"},
		{faults.Crash{Target: two}, "n1 and n3 crash"},
		{faults.Delay{Extra: sim.Fixed(time.Millisecond), Scope: links}, "the links from n1 become slow"},
		{faults.DiskFull{Storage: disk}, "the disk of n1 is full"},
		{faults.DiskStall{Storage: disk}, "the disk of n1 stalls"},
		{faults.Duplicate{PPM: 10}, "all links deliver messages twice"},
		{faults.Filter{Type: "kv.Reply", From: []sim.NodeID{n(1)}}, "messages of type kv.Reply from n1 are lost"},
		{faults.Flap{Down: time.Millisecond, Up: time.Millisecond}, "all links go down and up again"},
		{faults.Hold{Scope: links}, "the links from n1 hold messages back"},
		{faults.Isolate{Target: one}, "n1 is isolated from the other servers"},
		{faults.Isolate{Target: two, Clients: true}, "n1 and n3 are isolated from the other nodes"},
		{faults.Loss{PPM: 10}, "all links lose messages"},
		{faults.MajoritiesRing{}, "a ring partition gives each member a different majority"},
		{faults.Misdirect{PPM: 10, Storage: disk}, "the disk of n1 writes to the wrong places"},
		{faults.Partition{Target: one}, "the network splits in two"},
		{faults.PartitionOneWay{Scope: links}, "n1 cannot send to the other servers"},
		{faults.PartitionOneWay{Scope: faults.Scope{Target: one, Way: faults.In, Peers: []sim.NodeID{n(2)}}}, "n1 cannot receive from n2"},
		{faults.Partition{Groups: [][]sim.NodeID{{n(1)}, {n(2)}}}, "n1 and n2 cannot reach each other"},
		{faults.Partition{Groups: [][]sim.NodeID{{n(1)}, {n(2), n(3)}}}, "a partial partition separates two groups"},
		{faults.Partition{Groups: [][]sim.NodeID{{n(1)}, {n(2)}, {n(3), n(4), n(5)}}}, "the network splits into 3 groups"},
		{faults.Loss{PPM: 10, Scope: faults.Scope{Target: one, Peers: []sim.NodeID{n(2)}}}, "the links between n1 and n2 lose messages"},
		{faults.Pause{Target: one}, "n1 is paused"},
		{faults.PhantomWrite{PPM: 10, Storage: disk}, "the disk of n1 acknowledges writes without persisting them"},
		{faults.ReadError{Storage: disk}, "reads from the disk of n1 fail"},
		{faults.Reorder{PPM: 10, Window: time.Millisecond}, "all links reorder messages"},
		{faults.Slow{Target: one, By: sim.Fixed(time.Millisecond)}, "n1 becomes slow"},
		{faults.Stall{Target: guest, Lines: []string{"example.com/kvd/store.go:41"}}, "goroutines of c2 begin to stall at kvd/store.go:41"},
		{faults.Stall{Target: guest, Lines: []string{"a.go:1", "a.go:2", "b.go:3", "b.go:4"}}, "goroutines of c2 begin to stall at a.go:1, a.go:2 and 2 more lines"},
		{faults.Stall{Target: guest, OneIn: 8}, "goroutines of c2 begin to stall at random lines"},
		{faults.Straggler{Type: "kv.Reply", From: []sim.NodeID{n(1)}}, "the next kv.Reply message from n1 is held back"},
		{faults.Straggler{To: []sim.NodeID{n(1)}, Count: 2}, "the next 2 messages to n1 are held back"},
		{faults.SwizzleClog{Target: two, Step: time.Millisecond}, "messages to and from n1 and n3 are held, one server after another"},
		{faults.SyncFail{PPM: 10, Storage: disk}, "syncs to the disk of n1 fail"},
		{faults.Terminate{Target: one}, "n1 is sent SIGTERM"},
		{faults.Recreate{Target: guest}, "c2 is stopped for a new container"},
		{faults.KillChild{Target: guest}, "a child process of c2 is killed (postgres: checkpointer)"},
		{faults.Stall{Target: guest, Lines: []string{"postgres:fsync"}}, "threads of c2 begin to stall at postgres:fsync"},
		{faults.HoldConnection{Connection: faults.Connection{To: []sim.NodeID{n(1)}, Contains: "COMMIT"}}, `a hold of a connection waits for "COMMIT" to n1`},
		{faults.ResetConnection{Connection: faults.Connection{From: []sim.NodeID{n(1)}}}, "a reset of a connection waits for data from n1"},
		{faults.ResetConnection{Connection: faults.Connection{From: []sim.NodeID{n(1)}, Type: "tcp:80"}, All: true}, "all tcp:80 connections of n1 are reset"},
		{faults.DropConnection{}, "a drop of a connection waits for data"},
		{faults.Freeze{Target: one}, "the process of n1 is frozen"},
		{faults.Upgrade{Target: one, To: "v2"}, "n1 is upgraded to v2"},
		{faults.Wipe{Target: one}, "the disk of n1 is erased"},
	} {
		told[c.fault.Kind()] = true
		club := newClub(5, sim.Config{Records: true})
		if c.fault.Kind() == "stall" {
			club.world.AddClient(guestIn(club.world))
		} else if c.fault.Kind() == "kill_child" {
			club.world.AddClient(newParent)
		} else if c.fault.Kind() == "recreate" {
			club.world.AddClient(guests.Mark(newContainer))
		}
		club.write(n(1), 5*ms)
		club.world.At(6*ms, func(*sim.World) { club.nodes[n(1)].env.File("data").Sync() })
		club.install(t, faults.Entry{Fault: c.fault, At: 100 * ms})
		club.runTo(110 * ms)
		struck := club.world.Trace().Struck
		if len(struck) != 1 || struck[0].Words != c.want || struck[0].Kind != string(c.fault.Kind()) {
			t.Errorf("%v tells %+v, want %q", c.fault, struck, c.want)
		}
	}
	for _, kind := range faults.Kinds() {
		if !told[kind] {
			t.Errorf("%s is not tried here: add a line with what it tells", kind)
		}
	}
}
