package guest

import (
	"fmt"
	"os"
	"path"
	"runtime"
	"runtime/debug"
	"strings"
	"sync"
	"testing"

	"distsim/internal/guests"
	"distsim/internal/guests/build"
	"distsim/internal/guests/host"
	"distsim/internal/guests/system/wire"
)

// Func returns a program that runs a function in place of main: ordinary Go, with goroutines, sockets and
// the service's own client library. It finds the arguments of [Program.Node] in os.Args.
//
// The test's own package is compiled as a guest and started again, so the function shares no memory with the
// test. Call Func to initialize a package-level variable; elsewhere it panics.
func Func(main func()) Program {
	if !initializing() {
		panic("guest.Func is called in a running test, where the guest's process would not find the function; " +
			"declare it at package level: var client = guest.Func(func() { … })")
	}
	pc, file, line, _ := runtime.Caller(1)
	name := fmt.Sprintf("%s:%d", path.Base(file), line)
	id := funcs.add(name)
	if inGuest() && os.Getenv(wire.FuncEnv) == id {
		replaceMain(main)
	}
	return Program{name: "the Func at " + name, target: ownTarget(), fn: id, pkg: packageOf(runtime.FuncForPC(pc).Name())}
}

// packageOf is the part of a function's name that names its package.
func packageOf(function string) string {
	dir, rest := path.Split(function)
	name, _, _ := strings.Cut(rest, ".")
	return dir + name
}

// initializing reports whether the caller is the initialization of a package.
func initializing() bool {
	pcs := make([]uintptr, 256)
	frames := runtime.CallersFrames(pcs[:runtime.Callers(2, pcs)])
	for f, more := frames.Next(); more; f, more = frames.Next() {
		if strings.HasPrefix(f.Function, "runtime.doInit") {
			return true
		}
	}
	return false
}

// registry counts the Funcs by their places in the source. Initialization is sequential, so it needs no lock.
type registry map[string]int

var funcs = registry{}

// add returns a name that the same call gets in every build of the package.
func (r registry) add(place string) string {
	r[place]++
	return fmt.Sprintf("%s#%d", place, r[place])
}

func (r registry) any() bool { return len(r) > 0 }

// ownTarget is the running executable.
var ownTarget = sync.OnceValue(func() build.Target {
	t := build.Target{Dir: startDir}
	if inGuest() {
		return t
	}
	if info, ok := debug.ReadBuildInfo(); ok {
		t.Package, t.Test = strings.TrimSuffix(info.Path, ".test"), testing.Testing() // the test of a main package has no suffix
		for _, s := range info.Settings {
			if s.Key == "-tags" {
				t.Tags = s.Value
			}
		}
	}
	return t
})

// sdkOutput begins the variable that tells the Antithesis SDK where to write.
const sdkOutput = "ANTITHESIS_SDK_LOCAL_OUTPUT="

// ownEnv is what this package and the Antithesis SDK need to know in a guest. It follows Program.Env, and of
// two equal names the first counts.
func (p Program) ownEnv(in host.Incarnation) []string {
	env := []string{guests.NodeEnv + "=" + in.ID.String(), sdkOutput + wire.AssertionDevice}
	if in.Number > 1 {
		env[0] += fmt.Sprint("r", in.Number)
	}
	if in.Lingers {
		env = append(env, guests.LingerEnv+"=1")
	}
	if p.fn != "" {
		env = append(env, wire.FuncEnv+"="+p.fn)
	}
	return env
}

// self is the value of guests.NodeEnv, whatever the program does to its environment; "" outside a guest.
var self = os.Getenv(guests.NodeEnv)

func inGuest() bool { return self != "" }
