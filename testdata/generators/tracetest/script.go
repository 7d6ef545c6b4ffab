package tracetest

import (
	"fmt"
	"time"

	"distsim/internal/guests"
	"distsim/sim"
)

// A Script writes a trace. Each delivery takes a millisecond.
type Script struct {
	Now  sim.Time
	Step uint64 // the record that causes the next ones

	// Transcribed gives the records of packets their texts. Otherwise they have none, since only a transcript may read them.
	Transcribed bool

	head      sim.Trace
	records   []sim.Record
	packets   []guests.Packet
	snapshots []guests.Snapshot
	restarts  map[sim.NodeID]uint32
	ports     int
}

// New begins an empty trace of a run with guests.
func New() *Script {
	return &Script{head: sim.Trace{Names: []sim.Name{{}, {Name: guests.SeedDraw}}}, restarts: map[sim.NodeID]uint32{}}
}

// Trace is what has been written.
func (s *Script) Trace() *sim.Trace {
	t := sim.TraceOf(&s.head, s.records)
	t.Packets, t.Snapshots = s.packets, s.snapshots
	return t
}

// Play runs a script after one request of n3 to n2, and ends the run a minute later.
func Play(f func(*Script)) *sim.Trace {
	s := New()
	s.Call(sim.Server(3), sim.Server(2), "ping", "pong")
	f(s)
	s.Wait(sim.Server(3), time.Minute)
	return s.Trace()
}

// Len is the number of the latest record.
func (s *Script) Len() uint64 { return s.head.Len }

// Record is the one with a number. It may be changed until the next is added.
func (s *Script) Record(seq uint64) *sim.Record { return &s.records[seq-1] }

// Add appends a record, and returns its number.
func (s *Script) Add(kind sim.Kind, node, peer sim.NodeID, name, text string) uint64 {
	s.head.Names = append(s.head.Names, sim.Name{Name: name})
	s.head.Len++
	core := sim.Core{At: s.Now, Due: s.Now, Kind: kind, Node: node, Peer: peer, Cause: s.Step}
	core.Inc, core.Type = 1+s.restarts[node], int32(len(s.head.Names)-1)
	s.records = append(s.records, sim.Record{Seq: s.head.Len, Text: text, Core: core})
	return s.head.Len
}

// Wait lets time pass until a timer of a node fires.
func (s *Script) Wait(node sim.NodeID, d time.Duration) {
	s.Now += sim.Time(d)
	s.Step = s.Add(sim.KindTimer, node, 0, "guest.timer", "")
}

// Log prints a line.
func (s *Script) Log(node sim.NodeID, text string) { s.Add(sim.KindLog, node, 0, "", text) }

// Boot starts the process of a node.
func (s *Script) Boot(node sim.NodeID) { s.Step = s.Add(sim.KindBoot, node, 0, "", "") }

// Exit ends it. The next boot is of a new incarnation.
func (s *Script) Exit(node sim.NodeID, text string) {
	s.Add(sim.KindHalt, node, 0, "", text)
	s.restarts[node]++
}

// Restart crashes a node without a fault, and boots it.
func (s *Script) Restart(node sim.NodeID) {
	s.Add(sim.KindCrash, node, 0, "", "")
	s.restarts[node]++
	s.Boot(node)
}

// Fault injects one, which has no effect by itself. The result may be changed until the next.
func (s *Script) Fault(kind string, nodes ...sim.NodeID) *sim.Struck {
	s.head.Struck = append(s.head.Struck, sim.Struck{Fault: s.Add(sim.KindFault, 0, 0, "", kind), Kind: kind, Nodes: nodes})
	return &s.head.Struck[len(s.head.Struck)-1]
}

// Crash is a fault that restarts a node, and erases its writes to some files.
func (s *Script) Crash(node sim.NodeID, erased ...string) {
	s.Fault("crash", node)
	for _, file := range erased {
		s.head.Erased = append(s.head.Erased, sim.Erased{Crash: s.head.Len + 1, Words: fmt.Sprintf("1 write to %q", file)})
	}
	s.Restart(node)
}

// Disk adds writes, syncs and their ends.
func (s *Script) Disk(node sim.NodeID, file string, kinds ...sim.Kind) {
	for _, kind := range kinds {
		if seq := s.Add(kind, node, 0, file, ""); kind == sim.KindSynced && s.records[seq-2].Kind == sim.KindSync {
			s.records[seq-1].Cause = seq - 1
		}
	}
}

// An Operation is one of c1.
type Operation struct {
	Call, Result      string
	Invoked, Returned uint64 // records
}

// Invoke begins an operation a millisecond later. Its number is that of its record.
func (s *Script) Invoke(call string) *Operation {
	s.Wait(sim.Client(1), time.Millisecond)
	seq := s.Add(sim.KindInvoke, sim.Client(1), 0, "", "c1#1 "+call)
	s.records[seq-1].K = seq
	return &Operation{Call: call, Invoked: seq}
}

// Complete ends an operation.
func (s *Script) Complete(op *Operation, result string) {
	op.Result, op.Returned = result, s.Add(sim.KindReturn, sim.Client(1), 0, "", "c1#1 "+op.Call+" -> "+result)
	s.records[op.Returned-1].K = op.Invoked
}

// Snapshot notes the states of the running guests. The final one is that of a liveness violation.
func (s *Script) Snapshot(final bool, nodes ...guests.State) {
	s.snapshots = append(s.snapshots, guests.Snapshot{Record: s.head.Len, At: time.Duration(s.Now), Final: final, Nodes: nodes})
}
