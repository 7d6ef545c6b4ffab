package overlay

import (
	"fmt"
	"slices"
	"strings"
)

// NoIntrinsics is the compiler's flag for a package whose atomic operations are to be scheduling points. Without it the
// compiler expands them by their names, and never calls atomicWrappers.
const NoIntrinsics = "-d=ssa/intrinsics/off"

// points adds the scheduling points at which no goroutine blocks by itself. It edits no function that a program
// could inline: that would rename closures, by which saved plans select their lines.
func points() []patch {
	const trie = "internal/sync/hashtriemap.go"
	return slices.Concat(
		[]patch{
			replace("runtime/proc.go", "newproc", "\n\t})", "\n\t}); simSpawned()"),
			replace("runtime/proc.go", "gopark", "mcall(park_m)", "mcall(park_m); simWoke(reason)"),
			replace("runtime/select.go", "selectgo", "return casi, recvOK", "simSelected(scases, casi, nsends); return casi, recvOK"),
			replace("runtime/time.go", "timeSleep", "now + ns", "simPace(now+ns, gp.bubble) + simSleeps()"),
			replace("runtime/time.go", "timer.unlockAndRun", "t.when + t.period*(1+delay/t.period)", "simPace(t.when+t.period*(1+delay/t.period), bubble)"),
			prepend("runtime/time.go", "newTimer", "when = simPace(when, getg().bubble)"),
			prepend("runtime/time.go", "resetTimer", "when = simPace(when, getg().bubble)"),

			// Its body only panics, and a package with NoIntrinsics calls it after inlining crypto/subtle.
			prepend("crypto/internal/constanttime/constant_time.go", "boolToUint8", "if b { return 1 }; return 0"),

			// The runtime links to the renamed functions: a stall inside its StorePointer would hide a pointer from the collector.
			replace("sync/atomic/doc.go", "", "\nfunc ", "\nfunc sim"),
			replace("sync/atomic/doc_64.go", "", "\nfunc ", "\nfunc sim"),
			replace("sync/atomic/asm.s", "", "TEXT ·", "TEXT ·sim"),
			replace("runtime/atomic_pointer.go", "", " sync/atomic.", " sync/atomic.sim"),
			replace("runtime/race.go", "", " sync/atomic.", " sync/atomic.sim"),
			replace("runtime/race_amd64.s", "", "sync∕atomic·", "sync∕atomic·sim"),
			replace("runtime/race_arm64.s", "", "sync∕atomic·", "sync∕atomic·sim"),

			prepend("sync/waitgroup.go", "WaitGroup.Add", "simAdd(delta)"),
			prepend("sync/waitgroup.go", "WaitGroup.Wait", "simAtomic(simGroupWait)"),
			prepend("sync/cond.go", "Cond.Wait", "simAtomic(simCondWait)"),
			prepend("context/context.go", "cancelCtx.Err", "simAtomic(simErr)"),
			prepend(trie, "HashTrieMap.Load", "simAtomic(simRead)"),
		},
		prependEach("sync/cond.go", "simAtomic(simCondSignal)", "Cond.Signal", "Cond.Broadcast"),
		prependEach(trie, "simAtomic(simWrite)", trieWrites...),
	)
}

// atomicWrappers take the names of the functions of sync/atomic.
func atomicWrappers() string {
	text := `package atomic

import (
	"0distsim/hooks"
	"unsafe"
)

//go:linkname simAtomic runtime.simAtomic
func simAtomic(op hooks.Op)

//go:linkname simIsCounter runtime.simIsCounter
func simIsCounter(address uintptr) bool
`
	// The counters of a coverage build are no scheduling points, and order nothing for the race detector.
	const isCounter = "if simIsCounter(uintptr(unsafe.Pointer(p))) "
	counters := map[string]string{"AddUint32": isCounter + "{ *p += v; return *p }; ", "StoreUint32": isCounter + "{ *p = v; return }; "}
	for name := range strings.FieldsSeq("Int32 Int64 Uint32 Uint64 Uintptr Pointer") {
		typed := strings.NewReplacer("T", strings.Replace(strings.ToLower(name), "pointer", "unsafe.Pointer", 1))
		wrap := func(verb, signature, op, call string) {
			text += fmt.Sprintf("\n//go:noinline\n//go:norace\nfunc %s%s { %ssimAtomic(hooks.%s); %s }\n",
				verb+name, typed.Replace(signature), counters[verb+name], op, strings.Replace(call, "F", "sim"+verb+name, 1))
		}
		wrap("Load", "(p *T) T", "OpLoad", "return F(p)")
		wrap("Store", "(p *T, v T)", "OpStore", "F(p, v)")
		wrap("Swap", "(p *T, v T) T", "OpSwap", "return F(p, v)")
		wrap("CompareAndSwap", "(p *T, old, v T) bool", "OpCompareAndSwap", "return F(p, old, v)")
		for _, verb := range []string{"Add", "And", "Or"} {
			if name != "Pointer" {
				wrap(verb, "(p *T, v T) T", "OpUpdate", "return F(p, v)")
			}
		}
	}
	return text
}
