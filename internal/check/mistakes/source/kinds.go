package source

import (
	"slices"
	"strings"

	"distsim/internal/doubt"
)

// A kind of mistake has a name, a consequence and a remedy.
type kind struct {
	name                doubt.Name
	consequence, remedy string
}

var (
	realClock     = kind{doubt.RealWorld, "the real clock ignores simulated time and skew", "use env.Now or env.Elapsed"}
	realWait      = kind{doubt.RealWorld, "no simulated time passes in a real wait", "use env.Arm, or p.Sleep in a Proc"}
	realFile      = kind{doubt.RealWorld, "real files lose nothing in a simulated crash", "use env.File"}
	realNetwork   = kind{doubt.RealWorld, "faults do not reach the real network", "use env.Send"}
	realRandom    = kind{doubt.RealWorld, "the seed does not decide its result", "use env.Intn or env.Duration"}
	goroutine     = kind{doubt.RealWorld, "the seed does not decide when that runs", "do the work in the step, or later with env.Arm"}
	outerVariable = kind{doubt.OuterVariable, "that survives crashes, and all nodes share it", "keep state in the node's fields, and save it with env.File"}
	valueReceiver = kind{doubt.LostChange, "the change is lost when the method returns", "use a pointer receiver"}
)

var realFunctions = []struct {
	importPath, names string
	kind              kind
}{
	{"time", "Now Since Until", realClock},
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
