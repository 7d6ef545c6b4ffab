//go:build linux && amd64 && !distsim_guest

package tracee

import (
	"slices"
	"syscall"
	"unsafe"
)

// An ID names a thread, and for the first thread also its process. The caller chooses it, so it is the same in every run.
type ID int32

// An Op is something that is done to a thread. Inputs and outputs are the memory of the types that are named here.
type Op int32

// The operations.
const (
	Spawn     Op = iota + 1 // starts a process that has nothing but the stub. Output: its registers
	Run                     // input: a State. Output: the State at its next stop, and a SignalInfo if that is a Fault
	Inject                  // input: a Call. Output: its result as an int64
	Read                    // input: a Range. Output: the bytes up to the first page that the program could not read
	Write                   // input: an address as a uint64, and bytes. Output: how many it has written, as an int64
	Patch                   // like Write, also to memory that the program cannot write. No output
	Signal                  // input: a Delivery. Output: the registers in the handler; nothing if the stack has no room
	Sigreturn               // input: the registers at that call. Output: those after it
	Kill                    // ends the thread's process
	Store                   // like Write, at an offset in the shared memory and with no thread. No output
	Free                    // input: a Range of the shared memory, which is zero afterwards
)

// Registers are those of a thread, without the vector registers.
type Registers = syscall.PtraceRegs

// A State is what a thread runs with, and what it has left.
type State struct {
	Registers Registers
	Page      [6]int64 // the start of the page at PageAt
	Spins     Suspicion
	Stop      Stop
}

// A Suspicion says how soon a thread that computes is examined for a spin loop.
type Suspicion int32

// The values of Suspicion.
const (
	Never   Suspicion = iota // nothing could end such a loop
	Seldom                   // from the second tick on
	Eagerly                  // at every tick
)

// A Stop is why a thread has stopped.
type Stop int32

// The values of Stop.
const (
	AtCall   Stop = iota
	Fault         // an instruction has raised a signal
	Spinning      // it is at a fixed place in a loop that changes nothing
	Ticked        // Machine.Tick has returned false. Where the thread is, is a matter of chance
)

// A Call is a real system call.
type Call struct {
	Number uint64
	Args   [6]uint64
	Child  int64 // for clone: the ID of the new thread, which is also the result
}

// A Range is one of addresses, or of offsets.
type Range struct{ At, Size uint64 }

// A SignalInfo is a siginfo_t.
type SignalInfo struct {
	Signo, Errno, Code int32
	_                  [116]byte
}

// A Delivery is a signal for a thread with some registers.
type Delivery struct {
	Registers Registers
	Info      SignalInfo
}

// BytesOf is the memory of a value that has no pointers.
func BytesOf[T any](v *T) []byte { return unsafe.Slice((*byte)(unsafe.Pointer(v)), unsafe.Sizeof(*v)) }

// SliceBytes is that of the elements of a slice.
func SliceBytes[T any](s []T) []byte {
	return unsafe.Slice((*byte)(unsafe.Pointer(unsafe.SliceData(s))), len(s)*int(unsafe.Sizeof(s[0])))
}

// As is the value with which some bytes begin.
func As[T any](b []byte) (v T) {
	copy(BytesOf(&v), b)
	return v
}

// Perform returns the output of an operation, which is good until the next.
func (m *Machine) Perform(op Op, id ID, in []byte) []byte {
	t := m.threads[id]
	switch op {
	case Spawn:
		t = m.spawn(id)
		return output(m, Registers{Cs: t.regs.Cs, Ss: t.regs.Ss})
	case Run:
		state := As[State](in)
		if fault := t.run(&state); fault != nil {
			return append(output(m, state), BytesOf(fault)...)
		}
		return output(m, state)
	case Inject:
		return output(m, t.call(As[Call](in)))
	case Read:
		r := As[Range](in)
		m.out = slices.Grow(m.out[:0], int(r.Size))[:r.Size]
		return m.out[:t.read(r.At, m.out)]
	case Write:
		return output(m, int64(t.write(As[uint64](in), in[8:])))
	case Patch:
		t.patch(As[uint64](in), in[8:])
	case Signal:
		if t.enterHandler(As[Delivery](in)) {
			return output(m, t.regs)
		}
	case Sigreturn:
		t.sigreturn(As[Registers](in))
		return output(m, t.regs)
	case Kill:
		m.kill(t.p)
	case Store:
		m.store(As[uint64](in), in[8:])
	case Free:
		m.free(As[Range](in))
	}
	return nil
}

func output[T any](m *Machine, v T) []byte {
	m.out = append(m.out[:0], BytesOf(&v)...)
	return m.out
}
