//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"cmp"
	"fmt"
	"strings"
	"syscall"

	"github.com/go-delve/delve/pkg/dwarf/frame"

	"distsim/internal/guests/system/linux"
	"distsim/internal/guests/tracee"
)

// Stacks implements [linux.Tracer].
func (k *tracer) Stacks() string { return stacks(k.threads) }

func stacks(threads []*thread) string {
	var all []string
	for _, t := range threads {
		if !t.dead {
			all = append(all, t.stack())
		}
	}
	return strings.Join(all, "\n")
}

// registers are in the order of DWARF.
type registers [17]uint64

const framePointer, stackPointer, returnAddress = 6, 7, 16

// savedRegisters begin the struct sigcontext in the frame of a signal.
type savedRegisters struct {
	r8, r9, r10, r11, r12, r13, r14, r15        uint64
	rdi, rsi, rbp, rbx, rdx, rax, rcx, rsp, rip uint64
}

// stack lists the frames of a thread, each with its function, and its file and address as addr2line takes them.
func (t *thread) stack() string {
	const most = 32
	r, state := &t.regs, "running"
	if r.Orig_rax != tracee.NoCall {
		state = linux.CallName(r.Orig_rax)
	}
	out := fmt.Sprintf("thread %d (%s) [%s]:\n", t.id, t.name, state)
	regs := registers{
		r.Rax, r.Rdx, r.Rcx, r.Rbx, r.Rsi, r.Rdi, r.Rbp, r.Rsp,
		r.R8, r.R9, r.R10, r.R11, r.R12, r.R13, r.R14, r.R15, r.Rip,
	}
	for depth := range uint64(most) {
		pc := regs[returnAddress] - min(depth, 1) // within the call
		function, place, rules := t.frameAt(pc)
		out += fmt.Sprintf("%s\n\t%s\n", cmp.Or(function, "??"), place)
		if attempt(func() { regs = t.caller(regs, rules) }) != 0 || t.p.space.at(regs[returnAddress]) == nil {
			break
		}
	}
	return out
}

// ownPlace is the innermost place of a stack outside the C library and the vDSO, or else the outermost.
func ownPlace(stack string) (place string) {
	for _, rest := range strings.Split(stack, "\n\t")[1:] {
		place, _, _ = strings.Cut(rest, "\n")
		if strings.HasPrefix(place, "/") && !strings.Contains(place, "/libc.so") {
			break
		}
	}
	return place
}

func (t *thread) frameAt(pc uint64) (function, place string, rules *frame.FrameContext) {
	r := t.p.space.at(pc)
	if r == nil || r.file == (linux.File{}) || r.shared {
		return "", fmt.Sprintf("%#x", pc), nil
	}
	s := t.k.code.symbolsOf(r.file)
	address := s.address(pc - r.from + r.off)
	return s.function(address).Name, fmt.Sprintf("%s+%#x", r.name, address), s.rules(address)
}

// caller unwinds one frame. Without rules it follows the frame pointer, as Go and most JIT compilers keep one.
func (t *thread) caller(regs registers, rules *frame.FrameContext) registers {
	const restorer = "\x48\xc7\xc0\x0f\x00\x00\x00\x0f\x05" // mov rax, SYS_rt_sigreturn; syscall
	pc := regs[returnAddress]
	sp := regs[stackPointer]
	fp := regs[framePointer]
	switch {
	case string(t.peek(pc, make([]byte, len(restorer)))) == restorer:
		const contextRegisters = 40
		c := fetch[savedRegisters](t, sp+contextRegisters)
		return registers{
			c.rax, c.rdx, c.rcx, c.rbx, c.rsi, c.rdi, c.rbp, c.rsp,
			c.r8, c.r9, c.r10, c.r11, c.r12, c.r13, c.r14, c.r15,
			c.rip + 1, // stack takes it for a return address, and subtracts 1
		}
	case t.p.space.at(pc) == nil: // the vDSO, or a call through a bad pointer
		if within := fetch[uint64](t, sp) - vdsoAt; within < page { // one function of the vDSO has called another
			sp += 8
			if within > vdsoTextAt+vdsoTime {
				sp += 3 * 8 // which time has pushed
			}
		}
		regs[returnAddress], regs[stackPointer] = fetch[uint64](t, sp), sp+8
	case rules == nil || rules.CFA.Rule != frame.RuleCFA || rules.CFA.Reg >= returnAddress:
		require(fp >= sp, syscall.EFAULT)
		regs[returnAddress] = fetch[uint64](t, fp+8)
		regs[stackPointer] = fp + 16
		regs[framePointer] = fetch[uint64](t, fp)
	default:
		base := regs[rules.CFA.Reg] + uint64(rules.CFA.Offset)
		regs[returnAddress], regs[stackPointer] = 0, base
		for i := range regs {
			if rule := rules.Regs[uint64(i)]; rule.Rule == frame.RuleOffset {
				regs[i] = fetch[uint64](t, base+uint64(rule.Offset))
			}
		}
	}
	return regs
}
