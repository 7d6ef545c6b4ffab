package gotest

import (
	"fmt"
	"strings"
	"testing"

	"github.com/spf13/pflag"
)

func TestCommandLineAndGOFLAGS(t *testing.T) {
	for _, c := range []struct{ args, goflags, want string }{
		{"", "", "[.] [] false"},
		{"a -run -race b -v -j4", "", "[a b] [] false jobs=4 run=-race verbose=true"},
		{"-test.run=A --race -vet=off -args -v", "", "[.] [-v] false race=true run=A"},
		{"-json -- -cover", "", "[.] [-cover] true"},
		{"-- ./a", "", "[./a] [] false"},
		{"--json", "", "[.] [] false json=true"},
		{"-race=false", "-race -run=A '-run=B C' -json -mod=mod", "[.] [] true race=false run=B C"},
		{"-json=false", "-json", "[.] [] false"},
		{"-cpu 1", "", "-cpu of go test is not supported; omit it, or use go test"},
		{"-mod=mod", "", "-mod is a flag of the build; put it in GOFLAGS"},
		{"", "-cover", "-cover is not supported; set GOFLAGS without it for this command"},
		{"-size=2", "", "unknown flag: --size"},
	} {
		flags := pflag.NewFlagSet("", pflag.ContinueOnError)
		flags.String("run", "", "")
		flags.Bool("race", false, "")
		flags.Bool("json", false, "")
		flags.BoolP("verbose", "v", false, "")
		flags.IntP("jobs", "j", 1, "")
		l, err := Parse(flags, strings.Fields(c.args))
		if err == nil {
			err = l.defaults(flags, c.goflags)
		}
		got := fmt.Sprint(l.Patterns, l.Args, l.Events)
		flags.Visit(func(f *pflag.Flag) { got += " " + f.Name + "=" + f.Value.String() })
		if err != nil {
			got = err.Error()
		}
		if got != c.want {
			t.Errorf("%q with GOFLAGS=%q: got %s, want %s", c.args, c.goflags, got, c.want)
		}
	}
}
