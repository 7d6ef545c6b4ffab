package source

import (
	"slices"
	"strings"

	"distsim/internal/doubt"
)

// A Suspicion is a line that would be a mistake, if it ran and if the node's behavior depended on it.
type Suspicion struct {
	kind
	What string // with its place

	// Untestable says that an experiment could not tell whether the line matters, or could crash the process.
	Untestable bool
}

// SharedMemory is the suspicion about memory that a run has seen to be shared and to change. It may be a mere cache.
func SharedMemory(what, consequence, remedy string) Suspicion {
	return Suspicion{kind: kind{doubt.SharedMemory, State, consequence, remedy}, What: what}
}

// Doubt is the suspicion with its consequence and its remedy.
func (s Suspicion) Doubt() doubt.Doubt {
	return doubt.New(s.Name, s.remedy, "%s: %s", s.What, s.consequence)
}

// IsLike reports whether two suspicions differ only in their places.
func (s Suspicion) IsLike(other Suspicion) bool { return s.kind == other.kind }

// An Input is something outside the simulation on which a node may depend.
type Input int

// The inputs.
const (
	NoInput Input = iota
	Chance        // global randomness, or Go's scheduler
	Clock         // the real one
	Wait          // likewise, if the node waits for it
	State         // that outlives the node, or that other nodes see
)

// A kind of mistake has the name of its doubt, a consequence and a remedy.
type kind struct {
	Name                doubt.Name
	Input               Input
	consequence, remedy string
}

var (
	realClock     = kind{doubt.RealWorld, Clock, "the real clock ignores simulated time and skew", "use env.Now or env.Elapsed"}
	realWait      = kind{doubt.RealWorld, Wait, "no simulated time passes in a real wait", "use env.Arm, or p.Sleep in a Proc"}
	realFile      = kind{doubt.RealWorld, State, "real files lose nothing in a simulated crash", "use env.File"}
	realNetwork   = kind{doubt.RealWorld, State, "faults do not reach the real network", "use env.Send"}
	realRandom    = kind{doubt.RealWorld, Chance, "the seed does not decide its result", "use env.Intn or env.Duration"}
	goroutine     = kind{doubt.RealWorld, Chance, "the seed does not decide when that runs", "do the work in the step, or later with env.Arm"}
	outerVariable = kind{doubt.OuterVariable, State, "that survives crashes, and all nodes share it", "keep state in the node's fields, and save it with env.File"}
	sharedClosure = kind{doubt.SharedMemory, State, outerVariable.consequence, outerVariable.remedy}
	valueReceiver = kind{doubt.LostChange, NoInput, "the change is lost when the method returns", "use a pointer receiver"}
)

var realFunctions = []struct {
	importPath, names string
	kind              kind
}{
	{"time", "Now Since Until", realClock},
	{"uuid", "NewV7", realClock},
	{"time", "Sleep After AfterFunc Tick NewTimer NewTicker", realWait},
	{"context", "WithTimeout WithDeadline", realWait},
	{"os", "File Create CreateTemp Open OpenFile OpenRoot ReadFile WriteFile Rename Remove", realFile},
	{"io/ioutil", "ReadFile WriteFile TempFile", realFile},
	{"net", "Dial DialTimeout Listen ListenPacket", realNetwork},
	{"net/http", "Get Post ListenAndServe", realNetwork},
	{"math/rand", "Int Intn Int31 Int31n Int63 Int63n Uint32 Uint64 Float32 Float64 ExpFloat64 NormFloat64 Perm Shuffle Read", realRandom},
	{"math/rand/v2", "N Int IntN Int32 Int32N Int64 Int64N Uint UintN Uint32 Uint32N Uint64 Uint64N Float32 Float64 ExpFloat64 NormFloat64 Perm Shuffle", realRandom},
	{"crypto/rand", "Prime", realRandom}, // it ignores its reader
}

// kindOf says which mistake the use of a function is, if any.
func kindOf(importPath, name string) (kind, bool) {
	for _, f := range realFunctions {
		if f.importPath == importPath && slices.Contains(strings.Fields(f.names), name) {
			return f.kind, true
		}
	}
	return kind{}, false
}
