// Package wire is the protocol between the simulator and a guest.
//
// One step is one exchange through a [Mailbox]. The simulator sends a batch of events that begins with Clock.
// The guest runs until all its goroutines wait, and sends a batch of effects that ends with Idle or Exit. In
// between it may end a batch with Ask: the simulator applies it, and hands the turn back at once.
//
// Both sides are compiled from the same sources, so the format has no version and is never stored.
package wire

// Kind says what a message means, and which of its fields it uses. The kinds about the network are in
// network.go, and those about the disk in disk.go.
type Kind byte

// Events.
const (
	Clock  Kind = iota + 1 // Time: the monotonic clock; N: the wall clock
	Boot                   // Name: of the node; Local: its address; N: its incarnation; ID: the version of its semantics; Time: the limit on descriptors, or 0; Errno: 1 if it has IPv6; Peer: how many process ids to skip
	Input                  // Data: for standard input
	Signal                 // N: its number
	Stacks                 // in place of a batch: the guest answers with Stacks, whose Data has those of all goroutines
	Timers                 // likewise, to a Go guest; Time: a limit. Time of the answer: when its last timer up to that is due, or 0
	Reseed                 // N: a seed for what is random from now on
)

// Effects.
const (
	Idle     Kind = iota + 16 // Time: when to wake the guest, 0 for never; ID: hash of its schedule; N: goroutine switches
	Exit                      // N: the status, or ID: the signal; Data: the stack, or all stacks if a client ends with 0
	Ask                       // the batch is full, or the guest needs Mailbox.Errno to go on
	Deadlock                  // N: LockCycle or AllBlocked; Name: what happened; Data: the stacks
	Log                       // ID: 1 for standard output, 2 for standard error, 3 for AssertionDevice, or HistoryStream; Data
	Note                      // ID: the goroutine; Data: what it passed to TrapNote, or a part; N: how many bytes follow
	Refused                   // Name: a system call that is not simulated
	Loop                      // a goroutine has polled for long without waiting; Name: its line; Data: its stack
	Race                      // Data: what the race detector has written
)

// SetComputing adds to an Idle an estimate of what the step has computed between its system calls, in microseconds.
// It follows from what the program has done, and never from a real clock.
func (m *Message) SetComputing(micros int64) { m.Peer = Addr(micros) }

// Computing is that estimate.
func (m *Message) Computing() int64 { return int64(m.Peer) }

// System calls that only a guest has.
const (
	TrapMain = 0x10000 + iota // (*func()): run this function in place of main
	TrapNote                  // (data, length): send a Note
	TrapLock                  // the goroutine is about to lock a descriptor, for a read or a write
)

// InAssembly is a bit in the number of a system call that golang.org/x/sys/unix would make in assembly.
const InAssembly = 1 << 20

// FuncEnv is the variable that tells a test binary which guest.Func to run.
const FuncEnv = "DISTSIM_FUNC"

// AssertionDevice is where the Antithesis SDK is told to write its local output.
const AssertionDevice = "/dev/antithesis"

// AssertionDir is a folder in the memory of a native node, whose sdk.jsonl is that device. It exists if the node's
// environment has AssertionDirEnv.
const (
	AssertionDir    = "/dev/antithesis-output"
	AssertionDirEnv = "ANTITHESIS_OUTPUT_DIR=" + AssertionDir
)

// HistoryDevice is where a native program appends its operations, which arrive as a Log of HistoryStream. It exists
// if the node's environment has NodeEnv.
const (
	HistoryDevice = "/dev/sim-history"
	HistoryStream = 6
	NodeEnv       = "SIM_NODE="
)

// MaxData limits the Data of a message, and MaxName its Name.
const (
	MaxData = 256 << 10
	MaxName = 16 << 10
)

// MaxDescriptors is how many a process can have at most.
const MaxDescriptors = 65536

// A Message is an event or an effect. Outside this package, Local and Peer are only ever addresses: a kind that keeps
// something else in them has a constructor and accessors.
type Message struct {
	Kind        Kind
	ID, N, Time int64
	Errno       int64 // of Linux; 0: success
	Local, Peer Addr
	Name        string
	Data        []byte
}

// overhead is the most that a message needs beside its Name and Data.
const overhead = 2 + 8*10

// Fits reports whether a message can be appended within the capacity of a batch.
func Fits(batch []byte, m *Message) bool {
	return len(batch)+overhead+len(m.Name)+len(m.Data) <= cap(batch)
}

// Append encodes a message: its kind, a bit for each number that is not zero, those numbers as varints, Name and Data.
func Append(batch []byte, m *Message) []byte {
	batch = append(batch, byte(m.Kind), 0)
	present := len(batch) - 1
	for i, v := range [...]int64{m.ID, m.N, m.Time, m.Errno, int64(m.Local), int64(m.Peer), int64(len(m.Name)), int64(len(m.Data))} {
		if v == 0 {
			continue
		}
		batch[present] |= 1 << i
		u := uint64(v)
		for ; u >= 0x80; u >>= 7 {
			batch = append(batch, byte(u)|0x80)
		}
		batch = append(batch, byte(u))
	}
	return append(append(batch, m.Name...), m.Data...)
}

// Next decodes the first message of a batch into m, whose Data then lies in the batch. It reports false if
// the batch is empty or malformed.
func Next(batch []byte, m *Message) (rest []byte, ok bool) {
	if len(batch) < 2 {
		return nil, false
	}
	var v [8]uint64
	kind, present, rest := Kind(batch[0]), batch[1], batch[2:]
	for i := 0; present != 0; i, present = i+1, present>>1 {
		for shift, more := 0, present&1 != 0; more; shift += 7 {
			if len(rest) == 0 || shift > 63 {
				return nil, false
			}
			v[i] |= uint64(rest[0]&0x7f) << shift
			more, rest = rest[0] >= 0x80, rest[1:]
		}
	}
	name, data := v[6], v[7]
	if name > MaxName || data > MaxData || name+data > uint64(len(rest)) {
		return nil, false
	}
	*m = Message{kind, int64(v[0]), int64(v[1]), int64(v[2]), int64(v[3]), Addr(v[4]), Addr(v[5]), string(rest[:name]), rest[name : name+data : name+data]}
	return rest[name+data:], true
}

// The kinds of a Deadlock.
const (
	LockCycle = iota
	AllBlocked
)
