//go:build linux && amd64 && !distsim_guest

package tracee

import (
	"bytes"
	"slices"
	"strings"
	"syscall"

	"golang.org/x/arch/x86/x86asm"
	"golang.org/x/sys/unix"
)

// A loopState is what one instruction has left.
type loopState struct {
	regs   syscall.PtraceRegs
	stored uint64    // by arithmetic in memory
	vector [2]uint64 // the SSE register that it has written
}

// spins reports whether the thread is in a loop that changes nothing, so that only another thread or a signal can end
// it. If so, it leaves the thread at a fixed place in the loop: when the real timer has fired makes no difference then.
// earlier counts the ticks since its last call.
func (t *thread) spins(suspicion Suspicion, earlier int) bool {
	if suspicion == Never || suspicion == Seldom && earlier == 0 { // most threads make a call before the next tick
		return false
	}
	longest := 32 // instructions; each costs a stop, so only some ticks look further
	if earlier%16 == 3 {
		longest = 1024
	}
	var seen []loopState
	for state, ok := t.stepQuietly(); ok && len(seen) < 2*longest; state, ok = t.stepQuietly() {
		seen = append(seen, state)
		if n := len(seen); n%2 == 0 && slices.Equal(seen[:n/2], seen[n/2:]) {
			return n > 2 && t.follow(seen[:leastRotation(seen)]) // nothing ends a jump to itself
		}
	}
	return false
}

// leastRotation picks a place in two rounds of a loop that does not depend on where they begin.
func leastRotation(rounds []loopState) (least int) {
	n := len(rounds) / 2
	for i := range n {
		if bytes.Compare(SliceBytes(rounds[i:i+n]), SliceBytes(rounds[least:least+n])) < 0 {
			least = i
		}
	}
	return least
}

// follow steps through some states, and reports whether the thread has had them.
func (t *thread) follow(states []loopState) bool {
	for _, want := range states {
		if got, ok := t.stepQuietly(); !ok || got != want {
			return false
		}
	}
	return true
}

// stepQuietly runs one instruction, if all that it can change shows in a loopState.
func (t *thread) stepQuietly() (s loopState, ok bool) {
	const longest, resumeFlag = 15, 1 << 16
	text := make([]byte, longest)
	text = text[:t.read(t.regs.Rip, text)]
	in, err := x86asm.Decode(text, 64)
	if (err != nil || !isMove(in.Op) && !isArithmetic(in.Op)) && !bytes.HasPrefix(text, []byte(Endbr64)) {
		return s, false
	}
	var at uint64
	if m, toMemory := in.Args[0].(x86asm.Mem); toMemory && isArithmetic(in.Op) {
		if in.AddrSize != 64 {
			return s, false
		}
		at = t.addressOf(m, in.Len)
	}
	// A fault comes again when the thread goes on.
	ok = t.proceed(unix.PTRACE_SINGLESTEP, 0).StopSignal() == syscall.SIGTRAP
	t.getRegs(&t.regs)
	t.regs.Eflags &^= resumeFlag
	s.regs = t.regs
	if at != 0 {
		t.read(at, BytesOf(&s.stored)[:in.MemBytes])
	}
	if x, _ := in.Args[0].(x86asm.Reg); x86asm.X0 <= x && x <= x86asm.X15 {
		const first = 10 // in struct user_fpregs_struct
		var all [32][2]uint64
		transfer(t, unix.PTRACE_GETFPREGS, 0, &all)
		s.vector = all[first+x-x86asm.X0]
	}
	return s, ok
}

// addressOf evaluates an operand of the next instruction.
func (t *thread) addressOf(m x86asm.Mem, length int) uint64 {
	value := func(r x86asm.Reg) uint64 {
		switch {
		case x86asm.RAX <= r && r <= x86asm.R15:
			return *Register(&t.regs, byte(r-x86asm.RAX))
		case r == x86asm.RIP:
			return t.regs.Rip + uint64(length)
		case r == x86asm.FS:
			return t.regs.Fs_base
		case r == x86asm.GS:
			return t.regs.Gs_base
		}
		return 0
	}
	return value(m.Segment) + value(m.Base) + value(m.Index)*uint64(m.Scale) + uint64(int32(m.Disp))
}

// Register returns a general one by its number in instructions.
func Register(r *Registers, n byte) *uint64 {
	return [...]*uint64{
		&r.Rax, &r.Rcx, &r.Rdx, &r.Rbx, &r.Rsp, &r.Rbp, &r.Rsi, &r.Rdi,
		&r.R8, &r.R9, &r.R10, &r.R11, &r.R12, &r.R13, &r.R14, &r.R15,
	}[n]
}

// Endbr64 begins most functions on some distributions, and package x86asm does not know it.
const Endbr64 = "\xf3\x0f\x1e\xfa"

// isMove holds for the instructions that store nothing but constants and registers.
func isMove(op x86asm.Op) bool {
	switch op {
	case x86asm.MOV, x86asm.MOVZX, x86asm.MOVSX, x86asm.MOVSXD, x86asm.LEA,
		x86asm.CMP, x86asm.TEST, x86asm.BT, x86asm.BTS, x86asm.PAUSE, x86asm.NOP,
		x86asm.XCHG, x86asm.CMPXCHG, x86asm.CALL, x86asm.RET, x86asm.PUSH,
		x86asm.POP, x86asm.LEAVE, x86asm.MFENCE, x86asm.LFENCE, x86asm.SFENCE,
		x86asm.MOVD, x86asm.MOVQ, x86asm.MOVAPS, x86asm.MOVUPS, x86asm.MOVDQA, x86asm.MOVDQU,
		x86asm.MOVHPS, x86asm.PXOR, x86asm.XORPS, x86asm.PUNPCKLDQ, x86asm.PUNPCKLQDQ:
		return true
	}
	name := op.String()
	return name[0] == 'J' || strings.HasPrefix(name, "SET") || strings.HasPrefix(name, "CMOV")
}

func isArithmetic(op x86asm.Op) bool {
	switch op {
	case x86asm.ADD, x86asm.SUB, x86asm.ADC, x86asm.SBB, x86asm.XADD, x86asm.IMUL, x86asm.AND, x86asm.OR, x86asm.XOR,
		x86asm.SHL, x86asm.SHR, x86asm.SAR, x86asm.ROL, x86asm.ROR,
		x86asm.INC, x86asm.DEC, x86asm.NOT, x86asm.NEG, x86asm.CDQE:
		return true
	}
	return false
}
