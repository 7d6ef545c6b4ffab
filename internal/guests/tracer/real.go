//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"syscall"

	"golang.org/x/sys/unix"

	"distsim/internal/guests/checkpoint"
	"distsim/internal/guests/system/linux"
	"distsim/internal/guests/system/wire"
	"distsim/internal/guests/tracee"
)

// Short names for the layout of a real process.
const (
	page     = tracee.PageSize
	stubAt   = tracee.StubAt
	stubData = tracee.StubData
	vdsoAt   = tracee.VDSOAt
	tick     = tracee.TickTime
)

// realSide is how a tracer reaches its real processes. All operations go through the cache, which may answer them without any.
type realSide struct {
	machine  tracee.Machine
	cache    *checkpoint.Session
	lastReal tracee.ID
	request  []byte

	processor Processor // Config.Processor, which is cleared without the rule FixedCPUID
}

func (k *tracer) startMachine() {
	vdso := make([]byte, page)
	k.putVDSO(vdso)
	k.machine.Tick, k.machine.Fail = k.tick, k.fail
	k.machine.Start(vdso)
	key := fmt.Append(vdso, k.Seed, k.Hang, k.processor, kernelVersion(), os.Args[1:])
	if k.Cache.Dir != "" {
		key = appendSources(key)
	}
	k.cache = checkpoint.Open(&k.machine, k.Cache, key, k.Records != RecordNothing, k.differs)
}

func kernelVersion() string {
	var name unix.Utsname
	_ = unix.Uname(&name) // it cannot fail
	return unix.ByteSliceToString(name.Release[:]) + unix.ByteSliceToString(name.Version[:])
}

// appendSources adds the code that decides what an operation does. That of the tracer only decides which are done.
func appendSources(key []byte) []byte {
	names, _ := fs.Glob(tracee.Sources, "*") // the pattern is valid
	for _, name := range names {
		code, _ := tracee.Sources.ReadFile(name) // it is embedded
		key = append(key, code...)
	}
	return key
}

// fail is told of trouble with the real machine.
func (k *tracer) fail(err error) {
	var failed tracee.CallError
	switch {
	case k.cache != nil && k.cache.CatchesUp():
		k.cache.Discard()
		k.differs()
	case errors.As(err, &failed):
		k.must(failed.Call, failed.Err)
	case err == tracee.ErrLostPage:
		k.trouble("has lost a page of memory or of a mounted file; " +
			"free some memory, and do not change those files during a run")
	case err == tracee.ErrProtected:
		k.trouble("has changed the protection of the tracer's pages at %#x, so it cannot be simulated", uint64(stubAt))
	}
	k.lost()
}

// differs ends a run whose real processes have not done what the cache has said they would.
func (k *tracer) differs() {
	const text = "has not repeated what the cache of boots had recorded of it; that entry is removed, so run it again"
	if k.Cache.Strict {
		k.trouble(text)
	}
	k.kernel.End(wire.Message{Kind: wire.Trouble, Name: text, N: wire.CacheDiffers})
}

// perform returns the output of an operation, which is good until the next.
func perform[In any](t *thread, op tracee.Op, in In) []byte {
	k := t.k
	k.request = append(k.request[:0], bytesOf(&in)...)
	return k.cache.Perform(op, t.real, k.request)
}

// put performs an operation whose input is an address and bytes.
func (k *tracer) put(op tracee.Op, real tracee.ID, at uint64, b []byte) []byte {
	k.request = append(append(k.request[:0], bytesOf(&at)...), b...)
	return k.cache.Perform(op, real, k.request)
}

// inject makes a real system call in the thread, and leaves t.regs as they are. No other thread runs meanwhile.
func (t *thread) inject(call uint64, a args) int64 {
	k := t.k
	k.calls++
	c := tracee.Call{Number: call, Args: a}
	if call == unix.SYS_CLONE {
		k.lastReal++
		c.Child = int64(k.lastReal)
	}
	return tracee.As[int64](perform(t, tracee.Inject, c))
}

// mustInject is for a call that only the real machine can make fail.
func (t *thread) mustInject(call uint64, a args) int64 {
	result := t.inject(call, a)
	if result < 0 {
		t.k.must(linux.CallName(call), syscall.Errno(-result))
	}
	return result
}

// spawn gives a thread a new real process that has nothing but the stub.
func (t *thread) spawn() {
	k := t.k
	k.lastReal++
	t.real, t.p.realProcess = k.lastReal, realProcess{real: k.lastReal}
	t.regs = tracee.As[tracee.Registers](k.cache.Perform(tracee.Spawn, t.real, nil))
	t.trapCPUID()
	t.mustInject(unix.SYS_MMAP, args{tracee.PageAt, page, readWrite, unix.MAP_SHARED | unix.MAP_FIXED, tracee.SharedFD})
	t.startTicks()
}

// startTicks completes a new real process.
func (t *thread) startTicks() {
	const processCost = 150 // in system calls, with its page faults and its end
	t.k.calls += processCost
	store(t, stubData, tracee.Ticks())
	t.mustInject(unix.SYS_SETITIMER, args{unix.ITIMER_VIRTUAL, stubData})
}
