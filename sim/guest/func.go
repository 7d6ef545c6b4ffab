package guest

import (
	"encoding/base64"
	"errors"
	"fmt"
	"maps"
	"os"
	"path"
	"runtime"
	"runtime/debug"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"distsim/internal/guests"
	"distsim/internal/guests/build"
	"distsim/internal/guests/host"
	"distsim/internal/guests/system/wire"
	"distsim/internal/text/exactjson"
)

// Func returns a program that runs a function in place of main: ordinary Go, with goroutines, sockets and
// the service's own client library. It finds the arguments of [Program.Node] in os.Args.
//
// The test's own package is compiled as a guest and started again, so the function shares no memory with the
// test. Call Func to initialize a package-level variable; elsewhere it panics.
func Func(main func()) Program { return declare("Func", main) }

// FuncWith is like [Func], for a function that takes an input, such as the operations that rapid has drawn for a client.
// Its result returns the program for one input; docs/programs/properties.md has an example.
//
// Each incarnation gets its own copy. That travels as JSON, so the type In needs exported fields; otherwise
// [Program.Node] panics.
func FuncWith[In any](main func(In)) func(In) Program {
	declared := declare("FuncWith", func() { main(readInput[In]()) })
	return func(in In) Program {
		p := declared
		text, err := exactjson.Encode(in)
		if err != nil {
			p.badInput = fmt.Errorf("its input, a %T, cannot travel as JSON: %w", in, err)
		}
		p.input = base64.StdEncoding.EncodeToString([]byte(text)) // so that no placeholder is expanded in it
		return p
	}
}

// inputFile has the input of a FuncWith on the node's disk, since Linux limits the length of an argument.
const inputFile = "/.distsim-input"

func readInput[In any]() (in In) {
	data, err := os.ReadFile(inputFile)
	for errors.Is(err, syscall.EIO) { // the fault read_error is meant for the program's own files
		time.Sleep(100 * time.Millisecond)
		data, err = os.ReadFile(inputFile)
	}
	if err == nil {
		data, err = base64.StdEncoding.AppendDecode(nil, data)
	}
	if err == nil {
		in, err = exactjson.Decode[In](string(data))
	}
	if err != nil {
		panic(fmt.Errorf("guest.FuncWith cannot read its input: %w", err))
	}
	return in
}

// files are Program.Files, and the input.
func (p Program) files() map[string]string {
	if p.input == "" {
		return p.Files
	}
	files := map[string]string{inputFile: p.input}
	maps.Copy(files, p.Files)
	return files
}

// declare is for the exported function with a name, whose caller gives the program its own.
func declare(function string, main func()) Program {
	if !initializing() {
		panic("guest." + function + " is called in a running test, where the guest's process would not find the function; " +
			"declare it at package level: var client = guest." + function + "(func(…) { … })")
	}
	pc, file, line, _ := runtime.Caller(2)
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
