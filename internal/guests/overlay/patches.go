package overlay

import (
	"fmt"
	"slices"
	"strings"
)

// Versions are the releases of Go that the patches are tested with. docs/extending.md says how to add one.
var Versions = []string{"go1.27"}

// programWaits are the runtime's reasons for which a goroutine passes the baton on. With any other it
// waits for the runtime itself, and keeps it.
var programWaits = []string{
	"IOWait", "Sleep", "Semacquire",
	"ChanReceive", "ChanSend", "ChanReceiveNilChan", "ChanSendNilChan", "Select", "SelectNoCases",
	"SyncCondWait", "SyncMutexLock", "SyncRWMutexRLock", "SyncRWMutexLock", "SyncWaitGroupWait",
	"SynctestRun", "SynctestWait", "SynctestChanReceive", "SynctestChanSend", "SynctestSelect", "SynctestWaitGroupWait",
}

// added maps new files of the standard library to their sources in the folder add.
var added = map[string]string{
	"runtime/distsim_sched.go":         "runtime_sched",
	"runtime/distsim_world.go":         "runtime_world",
	"runtime/distsim_points.go":        "runtime_points",
	"runtime/distsim_free.go":          "runtime_free",
	"runtime/distsim_race.go":          "runtime_race",
	"context/distsim.go":               "context",
	"internal/runtime/maps/distsim.go": "maps",
	"internal/sync/distsim.go":         "hashtriemap",
	"internal/poll/distsim.go":         "poll",
	"sync/distsim.go":                  "sync",
	"sync/atomic/distsim_links.go":     "atomic_links",
	"syscall/distsim.go":               "syscall",
	"time/distsim.go":                  "time",
}

// removed are the files that read the real wall clock.
var removed = []string{"runtime/timeasm.go", "runtime/timestub.go", "runtime/time_linux_amd64.s"}

// patches lists all edits. None adds a line, so stacks and debuggers show the lines of the real source.
func patches() []patch {
	return slices.Concat(scheduler(), locks(), oneThread(), clocks(), randomness(), mapOrder(), collector(), machine(), systemCalls(), speed(), points(), raceDetector(), prints(), testEvents())
}

func scheduler() []patch {
	const proc = "runtime/proc.go"
	return []patch{
		replace("runtime/runtime2.go", "", "\tcoroarg ", "\tsimProgram, simParked, simAsleep bool; simHidden int8; simPrinting, simObserving int32; simTag uint32; simTimer *timer; coroarg "),
		replace(proc, "main", "gcenable()", "gcenable(); simStart()"),
		replace(proc, "newproc1", "newg.startpc = fn.fn", "newg.startpc = fn.fn; newg.simProgram = sim.started"),
		replace(proc, "newproc1", "newg.gopc = callerpc", "newg.gopc = callerpc; newg.simPrinting, newg.simObserving, newg.simTag = 0, 0, callergp.simTag"),
		replace(proc, "newproc", "newg := newproc1(", "if sim.started { simEnqueue(newproc1(fn, gp, pc, false, waitReasonZero)); return }; newg := newproc1("),
		prepend(proc, "ready", "if gp.simParked { simReady(gp); return }"),
		prepend(proc, "park_m", "simPass := gp.simProgram && simWaits(gp.waitreason); gp.simParked = simPass"),
		replace(proc, "park_m", "\tschedule()", "\tif simPass { simPassBaton() }; schedule()"),
		replace(proc, "goexit0", "\tschedule()", "\tif gp.simProgram { simPassBaton() }; schedule()"),
		prepend(proc, "Gosched", "if getg().simProgram { simYield(); return }"),
		replace("runtime/synctest.go", "synctestRun", "runqput(pp, bubble.main, true)", "_ = pp; simEnqueue(bubble.main)"),
		replace("runtime/select.go", "selectgo", "cheaprandn(", "simPick("),
		prepend("runtime/select.go", "selectgo", "simSync(simSelect)"),
		prepend("runtime/chan.go", "chansend", "simSync(simChannelOp(simSend, block))"),
		prepend("runtime/chan.go", "chanrecv", "simSync(simChannelOp(simReceive, block))"),
		prepend("runtime/chan.go", "closechan", "simSync(simClose)"),
	}
}

// locks tells hooks.Locks who holds and awaits each lock. The writer of an RWMutex holds the Mutex inside it,
// which stands for both.
func locks() []patch {
	const mutex, rw = "sync/mutex.go", "sync/rwmutex.go"
	const reader, writer = "runtime_SemacquireRWMutexR(&rw.readerSem, false, 0)", "runtime_SemacquireRWMutex(&rw.writerSem, false, 0)"
	const end = "if race.Enabled {\n\t\trace.Enable()"
	const sys = `; import "internal/runtime/sys"`
	lock := func(m string) string {
		return "simSync(simOpLock); simM := " + m + "; if !simM.mu.TryLock() { simWait(simM, simLock); simM.mu.Lock(); simWoken() }; " +
			"simAcquired(simM, false, sys.GetCallerPC())"
	}
	return []patch{
		replace(mutex, "", "\npackage sync\n", "\npackage sync"+sys+"\n"),
		replace(rw, "", "\npackage sync\n", "\npackage sync"+sys+"\n"),
		replace(mutex, "Mutex.Lock", "m.mu.Lock()", lock("m")),
		replace(mutex, "Mutex.TryLock", "return m.mu.TryLock()", "return m.simTryLock(sys.GetCallerPC())"),
		prepend(mutex, "Mutex.Unlock", "simReleased(m, false)"),
		replace(rw, "RWMutex.Lock", "rw.w.Lock()", lock("&rw.w")),
		replace(rw, "RWMutex.Lock", writer, "simWait(&rw.w, simDrain); "+writer+"; simWoken()"),
		replace(rw, "RWMutex.TryLock", "rw.w.TryLock()", "rw.w.simTryLock(sys.GetCallerPC())"),
		prepend(rw, "RWMutex.RLock", "simSync(simOpRLock)"),
		replace(rw, "RWMutex.RLock", reader, "simWait(&rw.w, simRLock); "+reader+"; simWoken()"),
		replace(rw, "RWMutex.RLock", end, "simAcquired(&rw.w, true, sys.GetCallerPC()); "+end),
		replace(rw, "RWMutex.TryRLock", "return true", "simAcquired(&rw.w, true, sys.GetCallerPC()); return true"),
		prepend(rw, "RWMutex.RUnlock", "simReleased(&rw.w, true)"),

		// One thread needs no atomic instructions, which pays for most of the above. The race detector needs the usual paths.
		prepend("internal/sync/mutex.go", "Mutex.TryLock", "if !race.Enabled { if m.state == 0 { m.state = mutexLocked; return true } }"),
		prepend("internal/sync/mutex.go", "Mutex.Unlock", "if !race.Enabled { if m.state == mutexLocked { m.state = 0; return } }"),
	}
}

// oneThread removes every reason for the runtime to start a second thread.
func oneThread() []patch {
	const proc = "runtime/proc.go"
	return slices.Concat(
		[]patch{
			replace(proc, "main", "if haveSysmon {", "if false {"),
			replace(proc, "schedinit", "if procresize(procs) != nil", "procs = 1; if procresize(procs) != nil"),
			prepend("runtime/netpoll.go", "netpollGenericInit", "return"),
			prepend("runtime/sigqueue.go", "signal_recv", "return simAwaitSignal()"),
			prepend("runtime/sigqueue.go", "signalWaitUntilIdle", "for simSignals.pending != 0 { Gosched() }; return"),
			prepend("runtime/cpuprof.go", "SetCPUProfileRate", "return"),
			prepend("runtime/cpuprof.go", "runtime_pprof_readProfile", "return nil, nil, true"),
			prepend("runtime/trace.go", "StartTrace", `return errorString("tracing is not supported in a distsim guest")`),
		},
		prependEach(proc, "return", "LockOSThread", "UnlockOSThread", "lockOSThread", "unlockOSThread", "wakeNetPoller", "defaultGOMAXPROCSUpdateEnable"),
		prependEach("runtime/signal_unix.go", "return", "sigenable", "sigdisable", "sigignore"),
	)
}

// clocks gives the whole runtime the virtual clock, so its own timers serve the program.
func clocks() []patch {
	return []patch{
		replace("runtime/time_nofake.go", "nanotime", "nanotime1()", "simMono()"),
		replace("runtime/time_nofake.go", "", "//go:linkname nanotime\n", "//go:linkname nanotime runtime.simOwnNanotime\n"),
		replace("runtime/time.go", "time_runtimeNano", "return nanotime()", "return simReadClock()"),
		replace("runtime/time.go", "time_runtimeNow", "return time_now()", "return simNow()"),
		prepend("runtime/time.go", "timers.check", "if bubble == nil && !sim.firing { return now, 0, false }"),
		// golang.org/x/sys/unix jumps here from assembly, to read the real clock without a system call.
		replace("syscall/asm_linux_amd64.s", "", "TEXT ·gettimeofday(SB),NOSPLIT,$0-16",
			"TEXT ·gettimeofday(SB),NOSPLIT,$0-16; JMP ·simGettimeofday(SB); TEXT ·simUnused(SB),NOSPLIT,$0-16"),
	}
}

func randomness() []patch {
	all := []patch{
		replace("runtime/rand.go", "randinit", "globalRand.state.Init(*seed)", "simSeed(seed); globalRand.state.Init(*seed)"),
		prepend("runtime/vgetrandom_linux.go", "vgetrandomInit", "return"),
		replace("runtime/time.go", "timer.maybeAdd", "cheaprand()", "simPick(1<<31)"),
	}
	// A stream of their own, so that one more map does not change the program's next timeout.
	for _, file := range []string{"math/rand/rand.go", "math/rand/v2/rand.go"} {
		all = append(all, replace(file, "", "runtime_rand runtime.rand\n", "runtime_rand runtime.simRand\n"))
	}
	for _, name := range []string{"cheaprand", "cheaprand64", "cheaprandn"} {
		link := "//go:linkname " + name
		all = append(all, replace("runtime/rand.go", "", link+"\n", link+" runtime.simOwn_"+name+"\n"))
	}
	return all
}

// mapOrder keeps the order of maps and of sync.Map independent of addresses.
func mapOrder() []patch {
	const maps, trie = "internal/runtime/maps/", "internal/sync/hashtriemap.go"
	return append([]patch{
		replace(maps+"table.go", "", "\ntype table struct {", "\ntype table struct { simList *simList;"),
		replace(maps+"table.go", "Iter.Init", "it.clearSeq = m.clearSeq", "it.clearSeq = m.clearSeq; it.simInit()"),
		prepend(maps+"table.go", "Iter.Next", "if it.dirIdx == simListed { it.simNext(); return }"),
		prepend(maps+"map.go", "Map.replaceTable", "if nt.index == 0 { nt.simList = m.simList() }"),
		prepend(maps+"map.go", "Map.PutSlot", "simAssign(typ, m, key)"),
		prepend(maps+"runtime.go", "runtime_mapassign", "simAssign(typ, m, key)"),
		prepend(maps+"runtime_fast64.go", "runtime_mapassign_fast64ptr", "simKey := key; simAssign(typ, m, abi.NoEscape(unsafe.Pointer(&simKey)))"),
		prepend(maps+"map.go", "Map.Delete", "m.simDelete(typ, key)"),
		prepend(maps+"map.go", "Map.Clear", "m.simClear()"),
		replace(maps+"map.go", "Map.Clone", "\treturn m\n", "\tm.simCloned(typ); return m\n"),

		replace(trie, "", "\tkey      K\n", "\tkey K; simEnded uint64; simNext *entry[K, V]\n"),
		replace(trie, "", "\tseed     uintptr\n", "\tseed uintptr; simOrder simOrder[K, V]\n"),
		prepend(trie, "HashTrieMap.Clear", "ht.simClear()"),
		prepend(trie, "HashTrieMap.Range", "ht.init(); ht.simRange(yield); return"),
	}, prependEach(trie, "defer ht.simChanged(key, ht.simEntry(key))", trieWrites...)...)
}

// trieWrites are the methods that can change a key of a sync.Map.
var trieWrites = []string{"HashTrieMap.LoadOrStore", "HashTrieMap.Swap", "HashTrieMap.CompareAndSwap", "HashTrieMap.LoadAndDelete", "HashTrieMap.CompareAndDelete"}

// collector hides from the program when collections happen.
func collector() []patch {
	return []patch{
		replace("runtime/mgc.go", "gcStart", "\t\tGosched()", "\t\tmcall(gosched_m)"),
		replace("runtime/mgc.go", "GC", "\t\tGosched()", "\t\tmcall(gosched_m)"),
		prepend("runtime/proc.go", "schedEnabled", "if gp.simProgram { return !sched.disable.user }"),
		prepend("runtime/mgcscavenge.go", "scavengerState.wake", "return"),
		prepend("sync/pool.go", "poolCleanup", "return"),
		prepend("runtime/mfinal.go", "SetFinalizer", "if simLeaks { simKeep(uint64(uintptr(efaceOf(&obj).data)), obj, finalizer) }; return"),
		prepend("runtime/mcleanup.go", "AddCleanup", "if simLeaks { return Cleanup{id: simKeep(0, arg, cleanup)} }; return Cleanup{}"),
		prepend("runtime/mcleanup.go", "Cleanup.Stop", "if simLeaks { simKeep(c.id, nil, nil); return }"),
		replace("runtime/malloc.go", "", "c.tiny != 0", "c.tiny != 0 && !simLeaks"), // a neighbour in its block would keep a mutex reachable
		replace("runtime/malloc_generated.go", "", "c.tiny != 0", "c.tiny != 0 && !simLeaks"),
		prepend("runtime/mheap.go", "internal_weak_runtime_registerWeakPointer", "simHide(1); simWeak = append(simWeak, p); simHide(-1)"),
		prepend("runtime/mstats.go", "ReadMemStats", "*m = MemStats{}; return"),
	}
}

// machine makes every computer look the same, and reports the end of the process.
func machine() []patch {
	return append(prependEach("runtime/debug.go", "return 4", "NumCPU", "GOMAXPROCS"),
		prepend("runtime/debug.go", "SetDefaultGOMAXPROCS", "return"),
		replace("runtime/proc.go", "main", "fn := main_main", "fn := simMain(main_main)"),
		replace("runtime/proc.go", "main", "\texit(0)", "\tsimExit(0); exit(0)"),
		prepend("runtime/runtime.go", "syscall_Exit", "simExit(code)"),
		replace("runtime/panic.go", "gopanic", "fatalpanic(", "simDying(); fatalpanic("),
		prepend("runtime/panic.go", "fatal", "simDying()"),
		replace("runtime/symtab.go", "Frames.Next", "= file, int(line)", "= simSourceFile(file), int(line)"),
		replace("runtime/symtab.go", "Func.FileLine", "return fi.file,", "return simSourceFile(fi.file),"),
		replace("runtime/symtab.go", "Func.FileLine", "return file,", "return simSourceFile(file),"),
		prepend("runtime/time_nofake.go", "write", "if fd == 2 && simPrint(p, n) { return n }"),
	)
}

func systemCalls() []patch {
	const linux = "syscall/syscall_linux.go"
	divert := func(rest string) string {
		return fmt.Sprintf("{ r, e := simSyscall(trap, a1, a2, a3, %s); return simResults(r, e, a2, a3) }", rest)
	}
	all := slices.Concat(
		prependEach(linux, divert("0, 0, 0"), "Syscall", "AllThreadsSyscall"),
		prependEach(linux, divert("a4, a5, a6"), "Syscall6", "RawSyscall6", "AllThreadsSyscall6"),
		[]patch{
			prepend("syscall/exec_unix.go", "forkExec", "simSyscall(SYS_CLONE, 0, 0, 0, 0, 0, 0); return 0, ENOSYS"),
			prepend("runtime/os_linux.go", "fcntl", "return simFcntl(fd, cmd, arg)"),
			prepend("internal/poll/fd_mutex.go", "fdMutex.rwlock", "simBeforeLock()"),
			prepend("runtime/fds_unix.go", "checkfds", "return"),
		},
	)
	for _, arch := range []string{"amd64", "arm64"} {
		all = append(all, replace("syscall/zsyscall_linux_"+arch+".go", "", "rawSyscallNoError(", "simSyscallNoError("))
	}
	for _, call := range strings.Fields("Open(uintptr Close(pd Wait(pd Reset(pd SetDeadline(fd Unblock(pd") {
		all = append(all, replace("internal/poll/fd_poll_runtime.go", "", "runtime_poll"+call, "(*simPoller)."+call))
	}
	return all
}

// speed saves a guest system calls and page faults. Most incarnations live for milliseconds.
func speed() []patch {
	return []patch{
		prepend("runtime/cgroup_linux.go", "defaultGOMAXPROCSInit", "return"),
		replace("runtime/signal_unix.go", "initsig", "t.flags == 0 ||", "t.flags&(_SigThrow|_SigPanic) == 0 ||"),
		replace("runtime/mem_linux.go", "sysMapOS", "setVMAName(p, n, vmaName)", `if vmaName == "heap" { sysHugePageOS(p, n) }`),
		prepend("runtime/set_vma_name_linux.go", "setVMAName", "return"),
	}
}
