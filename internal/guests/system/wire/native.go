package wire

// Kinds that only the tracer of native programs uses. It also adds to some others:
//
//   - Idle has in N the system calls of the step, and has Children.
//   - Exit has in Time the hash of the schedule.
//   - Stalled has in Name a program and a system call, as in postgres:fsync, and in N a thread.
//   - Entry has Errno set if no Content follows: the tracer sends Load when it needs the file.
//
// A stack has a header such as "thread 101 (postgres) [futex]:", and two lines for each frame, as in Go.
const (
	Kill          Kind = iota + 192 // event: SIGKILL for one of the processes beside the first whose titles contain Name; N picks it
	Killed                          // effect; ID: that process, or 0 if there is none; Name: its title
	Crashed                         // effect; ID: a process; Name: its name, fatal signal and instruction, with NUL between them; Data: the stack; N: 1 if it is the first process
	Hung                            // effect; Data: the stack; N: OverTime, Frozen or Spins
	Trouble                         // effect; Name completes a sentence about what the real machine has done to the program
	HostFile                        // effect: the first use of the content of a mounted file or directory; Name: its path; Data: the real path
	Load                            // effect; ID: a file; N: an offset. Ask follows, and Mailbox.Answer has the next Content from there on; none at the end
	Shared                          // an event before Boot, and an effect after CollectShared; Data: a part of the encoded shared memory; N of the effect: its number
	PreludeEnded                    // effect; see tracer.Prelude
	Sought                          // effect: a program has looked for the path Name of a shared volume, or below it; N: how
	HandedOver                      // effect: the first process of an image has executed another program, as an entrypoint does at its end
	CheckHealth                     // event: start one try of the health check; ID: its number
	HealthChecked                   // effect; ID: that number; Name: why it has failed, or ""
	Looked                          // effect: a bootcache.Input; ID: the index of a mount; Name: the rest of the path; Time: the aspect; N: the fingerprint
	Divert                          // event, before Boot: the simulator gets the traffic for Local on loopback; its IP 0 is any, but yields to a socket; N: 1 for UDP
	Forbidden                       // effect: Linux would have refused an access to the path Name; Data: its verb; ID: the user; N: the file's Owner; Time: its mode
)

// The values of N in Sought.
const (
	SoughtContent   = iota
	SoughtChanges   // the program goes on watching
	SoughtInVain    // the node has nothing there
	SoughtReadLock  // it asks for a lock on the file
	SoughtWriteLock // likewise
)

// CacheDiffers is N of a Trouble that a run without the cache of boots would not have.
const CacheDiffers = 1

// SetChildren adds to an Idle the number of processes beside the first.
func (m *Message) SetChildren(n int) { m.Local = Addr(n) }

// Children is that number.
func (m *Message) Children() int { return int(m.Local) }

// Quit is the last answer that a tracer gets. It kills its children, waits for them, and exits.
const Quit = CollectStores - 1

// CollectShared is like CollectStores, on a machine that stays up. The tracer also sends Shared, at least once.
const CollectShared = CollectStores - 2

// NotesFD is the descriptor of a file in memory, to which the tracers of one simulator append what they have found
// out about executables. That saves only time.
const NotesFD = 5

// The kinds of Hung.
const (
	OverTime = iota // a thread has reached its limit of CPU time
	Frozen          // likewise in a shutdown; the node lives on, but runs no more
	Spins           // a loop that changes nothing has lasted too long in virtual time
)
