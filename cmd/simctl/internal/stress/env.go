package stress

import (
	"fmt"
	"os"
	"slices"
	"strings"

	"distsim/internal/run"
)

// ResolveEnv gives each NAME without a value that of this process.
func ResolveEnv(given []string) (env []string, err error) {
	for _, v := range given {
		name, value, ok := strings.Cut(v, "=")
		if !ok {
			value, ok = os.LookupEnv(name)
		}
		if !ok || name == "" {
			return nil, fmt.Errorf("--env %q: want NAME=VALUE, or the name of a variable that is set", v)
		}
		env = append(env, name+"="+value)
	}
	return env, nil
}

// withEnv sets variables; the last value of a name counts.
func withEnv(env, more []string) []string {
	for _, v := range more {
		name, _, _ := strings.Cut(v, "=")
		env = append(slices.DeleteFunc(env, sets(name)), v)
	}
	return env
}

func sets(name string) func(string) bool {
	return func(v string) bool { return strings.HasPrefix(v, name+"=") }
}

// unset runs a test alone, and returns the variables that it reads and does not get. Package testing logs them for
// the cache of go test, from m.Run on.
func (p *Package) unset(t Test, seed uint64) (names []string, err error) {
	a := Attempt{Test: t, Seed: seed}
	process := p.processOf(a)
	process.Args = slices.Insert(process.Args, 0, "-test.testlogfile=/dev/stderr")
	o, err := p.execute(p.binary, process, a, run.Options{})
	if err != nil {
		return nil, err
	}
	for _, line := range o.Output {
		if name, ok := strings.CutPrefix(line, "getenv "); ok && !slices.ContainsFunc(p.withServerEnv(process.Env), sets(name)) {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return slices.Compact(names), nil
}
