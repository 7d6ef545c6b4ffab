//go:build linux && (amd64 || arm64)

package linux

import (
	"syscall"
	"unsafe"

	"distsim/internal/guests/system/hooks"
	"distsim/internal/guests/system/wire"
)

// detectorOutput is the real descriptor to which the race detector writes. It is C code, and passes no hook.
const detectorOutput = 2

// initRace maps the detector's output, and hides this layer from it: all goroutines share its state without locks.
func (s *system) initRace() {
	must := func(trap, a1, a2, a3, a4, a5 uintptr) uintptr {
		result, _, e := hooks.Runtime.Syscall(trap, a1, a2, a3, a4, a5, 0)
		if e != 0 {
			s.send(&wire.Message{Kind: wire.Race, Data: []byte(callName(trap) + ": " + errno(e).Error())})
		}
		return result
	}
	fd := must(sysMemfdCreate, uintptr(unsafe.Pointer(unsafe.StringData("race\x00"))), 0, 0, 0, 0)
	must(syscall.SYS_FTRUNCATE, fd, wire.MaxData, 0, 0, 0)
	must(syscall.SYS_DUP3, fd, detectorOutput, 0, 0, 0)
	at := must(syscall.SYS_MMAP, 0, wire.MaxData, syscall.PROT_READ, syscall.MAP_SHARED, fd)
	s.raceReport = unsafe.Slice((*byte)(toPointer(at)), wire.MaxData)

	hooks.Poller = hiddenPoller{hooks.Poller}
	hooks.Syscall = func(c *hooks.Call) (result, failure uintptr) {
		defer hide()()
		s.checkRace()
		return s.syscall(c)
	}
	hooks.Dying = func() {
		defer hide()()
		s.checkRace()
		s.dying()
	}
}

func (s *system) raced() bool { return s.raceReport != nil && s.raceReport[0] != 0 }

// checkRace does not return if the detector has written a report. It gives goroutines the numbers that stacks have.
func (s *system) checkRace() {
	if !s.raced() {
		return
	}
	var text []byte
	for rest := s.raceReport; len(rest) > 0 && rest[0] != 0; {
		text, rest = append(text, rest[0]), rest[1:]
		if word := "oroutine "; string(text[max(0, len(text)-len(word)):]) == word {
			var thread uint64
			for ; len(rest) > 0 && '0' <= rest[0] && rest[0] <= '9'; rest = rest[1:] {
				thread = 10*thread + uint64(rest[0]-'0')
			}
			text = append(text, itoa(int(hooks.Runtime.GoroutineOf(thread)))...)
		}
	}
	s.send(&wire.Message{Kind: wire.Race, Data: text[:min(len(text), wire.MaxData)]})
}

func hide() (show func()) {
	hooks.Runtime.Hide(1)
	return func() { hooks.Runtime.Hide(-1) }
}

type hiddenPoller struct{ p hooks.NetPoller }

func (h hiddenPoller) Open(fd uintptr) (uintptr, int) {
	defer hide()()
	return h.p.Open(fd)
}

func (h hiddenPoller) Close(ctx uintptr) {
	defer hide()()
	h.p.Close(ctx)
}

func (h hiddenPoller) Wait(ctx uintptr, mode int) int {
	defer hide()()
	return h.p.Wait(ctx, mode)
}

func (h hiddenPoller) Reset(ctx uintptr, mode int) int {
	defer hide()()
	return h.p.Reset(ctx, mode)
}

func (h hiddenPoller) Unblock(ctx uintptr) {
	defer hide()()
	h.p.Unblock(ctx)
}

func (h hiddenPoller) SetDeadline(ctx uintptr, d int64, mode int) {
	defer hide()()
	h.p.SetDeadline(ctx, d, mode)
}
