// Package gotest reads a command line as go test does, and writes results for the tools around it.
package gotest

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/pflag"
)

var (
	// shared are the flags that mean what they do in go test. GOFLAGS can set them.
	shared = strings.Fields("run skip race tags short verbose timeout failfast count shuffle json")
	// forGo are the flags that stay in GOFLAGS, for the build.
	forGo = strings.Fields("mod modfile modcacherw buildvcs trimpath toolexec p")
	// refused are the other flags of go test.
	refused = strings.Fields(`C a artifacts asan asmflags bench benchmem benchtime blockprofile blockprofilerate buildmode c compiler
		cover covermode coverpkg coverprofile cpu cpuprofile exec fullpath fuzz fuzzminimizetime fuzztime gccgoflags gcflags
		installsuffix ldflags linkshared list memprofile memprofilerate msan mutexprofile mutexprofilefraction n o outputdir
		overlay parallel pgo pkgdir trace vet work x`)
)

// A Line is what a command line has beside the flags of its set.
type Line struct {
	Patterns []string
	Args     []string // for the test binary
	Events   bool     // -json, with one dash
	ForGo    []string // what is left of GOFLAGS

	eventsGiven bool
}

// Parse sets flags from arguments that have one dash or two. It accepts -vet=off, as vet never runs.
func Parse(flags *pflag.FlagSet, args []string) (l Line, err error) {
	var own []string
	dashes := false
	for i := 0; i < len(args) && err == nil; i++ {
		arg := args[i]
		name, value := split(arg)
		switch f := flags.Lookup(name); {
		case arg == "--" || name+value == "args":
			l.Args, i, dashes = args[i+1:], len(args), arg == "--"
		case name == "json" && !strings.HasPrefix(arg, "--"):
			l.eventsGiven, err = true, l.setEvents(value)
		case f != nil && value == "" && f.NoOptDefVal == "" && i+1 < len(args):
			i++
			own = append(own, "--"+name+"="+args[i])
		case f != nil:
			own = append(own, "--"+name+value)
		case name+value == "vet=off":
		case slices.Contains(forGo, name):
			err = fmt.Errorf("-%s is a flag of the build; put it in GOFLAGS", name)
		case slices.Contains(refused, name):
			err = fmt.Errorf("-%s of go test is not supported; omit it, or use go test", name)
		case len(strings.TrimRight(name, "0123456789")) > 1: // not -j4
			own = append(own, "--"+name+value)
		default:
			own = append(own, arg)
		}
	}
	if err == nil {
		err = flags.Parse(own)
	}
	if l.Patterns = flags.Args(); len(l.Patterns) == 0 && dashes && len(l.Args) == 1 && !strings.HasPrefix(l.Args[0], "-") {
		l.Patterns, l.Args = l.Args, nil // as for any other command
	} else if len(l.Patterns) == 0 {
		l.Patterns = []string{"."}
	}
	return l, err
}

// split returns the long name of a flag, or "", and its value from the equals sign on.
func split(arg string) (name, value string) {
	if !strings.HasPrefix(arg, "-") {
		return "", ""
	}
	name, _, _ = strings.Cut(arg, "=")
	value = arg[len(name):]
	if name = strings.TrimPrefix(strings.TrimPrefix(name[1:], "-"), "test."); name == "v" {
		name = "verbose"
	}
	return name, value
}

func (l *Line) setEvents(value string) (err error) {
	if value == "" {
		l.Events = true
	} else if l.Events, err = strconv.ParseBool(value[1:]); err != nil {
		return fmt.Errorf("-json%s: want true or false", value)
	}
	return nil
}
