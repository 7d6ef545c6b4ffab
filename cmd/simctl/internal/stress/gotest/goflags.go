package gotest

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"distsim/internal/child"
	"distsim/internal/lazyregexp"
)

// TakeGOFLAGS sets from GOFLAGS the flags that the command line has not. It removes them from the variable, so that
// no later go command applies one that was overridden.
func (l *Line) TakeGOFLAGS(ctx context.Context, flags *pflag.FlagSet) error {
	cmd := child.GoCommand(ctx, "", nil, "env", "-json", "GOFLAGS")
	cmd.Env = append(cmd.Env, "GOFLAGS="+os.Getenv("GOFLAGS")) // with -json, which GoCommand removes
	out, err := cmd.Text("go env")
	if err != nil {
		return err
	}
	var env struct{ GOFLAGS string }
	if err := json.Unmarshal([]byte(out), &env); err != nil {
		return fmt.Errorf("go env: %w", err)
	}
	if err := l.defaults(flags, env.GOFLAGS); err != nil {
		return fmt.Errorf("GOFLAGS: %w", err)
	}
	return os.Setenv("GOFLAGS", strings.Join(l.ForGo, " ")+" ") // an empty one would not override go env -w
}

var word = lazyregexp.New(`'([^']*)'|"([^"]*)"|(\S+)`)

func (l *Line) defaults(flags *pflag.FlagSet, goflags string) (err error) {
	given := map[string]bool{"json": l.eventsGiven}
	flags.Visit(func(f *pflag.Flag) { given[f.Name] = true })
	for _, m := range word.FindAllStringSubmatch(goflags, -1) {
		switch name, value := split(m[1] + m[2] + m[3]); {
		case slices.Contains(forGo, name) || name+value == "vet=off":
			l.ForGo = append(l.ForGo, m[0])
		case !slices.Contains(shared, name):
			err = fmt.Errorf("%s is not supported; set GOFLAGS without it for this command", m[0])
		case given[name]:
		case name == "json":
			err = l.setEvents(value)
		default:
			err = flags.Parse([]string{"--" + name + value})
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// BuildFlags returns the part of GOFLAGS that can change the binary, or "".
func (l *Line) BuildFlags() string {
	return strings.Join(slices.DeleteFunc(slices.Clone(l.ForGo), func(flag string) bool {
		name, _ := split(strings.Trim(flag, `'"`))
		return name != "mod" && name != "modfile" && name != "toolexec"
	}), " ")
}
