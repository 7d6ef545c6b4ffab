package stress

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"distsim/internal/guests/container"
)

// Options shape all runs of a package. They mean what the flags of go test do.
type Options struct {
	Timeout               time.Duration // of a run, in virtual time; 0: DefaultTimeout
	Race, Short, FailFast bool
	Tags, Skip            string
	Count                 int               // 0: once
	Shuffle               string            // "" or off, on for each seed's own order, or a number
	Leaks                 string            // "": LeaksOn, but a lab only gets notes
	Tier                  string            // "": TierAuto
	Env                   []string          // NAME=VALUE
	Secrets               container.Secrets // among those values
	Args                  []string          // for the test binary
	Servers               []Server
	Server                string   // the type to watch, as TYPE or TYPE:FIELD; "": the Raft of a lab
	Unpaced               bool     // the clerks and RPCs of a lab run as fast as they can
	RPC                   string   // the functions that send its RPCs; "": those of labrpc or net/rpc
	State                 []string // NAME=FIELD, of the Raft of a lab
	RealMachine           bool     // a test that fails on every seed may be run with go test
	NamesSites            bool     // see Stalls.NamesByText
}

// Check says which option is wrong, or nil.
func (o *Options) Check() error {
	if _, err := regexp.Compile(o.Skip); err != nil {
		return fmt.Errorf("--skip: %w", err)
	}
	if _, err := strconv.ParseInt(o.Shuffle, 10, 64); err != nil && o.shuffles() && o.Shuffle != "on" {
		return fmt.Errorf("--shuffle %s: want on, off or a number", o.Shuffle)
	}
	if !slices.Contains([]string{"", LeaksOn, LeaksAll, LeaksOff}, o.Leaks) {
		return fmt.Errorf("--leaks %s: want on, all or off", o.Leaks)
	}
	if err := o.checkTier(); err != nil {
		return err
	}
	if err := o.checkState(); err != nil {
		return err
	}
	if o.RPC != "" && !o.namesServer() {
		return fmt.Errorf("--rpc %s needs --server, with the type of the servers", o.RPC)
	}
	for _, arg := range o.Args {
		if strings.HasPrefix(arg, "-test.") || strings.HasPrefix(arg, "--test.") {
			return fmt.Errorf("%s is a flag of go test; put it before -args", arg)
		}
	}
	return nil
}

// Shares reports whether a process runs more than one test, or one more than once.
func (o *Options) Shares() bool { return o.Count > 1 || o.shuffles() }

func (o *Options) shuffles() bool { return o.Shuffle != "" && o.Shuffle != "off" }

// skips reports whether Skip leaves out the whole of a top-level test.
func (o *Options) skips(name string) bool {
	matches, _ := regexp.MatchString(o.Skip, name) // see Check
	return matches && o.Skip != "" && firstOutsideBrackets(o.Skip, '/') == len(o.Skip)
}

// buildFlags are for the go command.
func (o *Options) buildFlags() []string {
	return []string{"-tags=" + o.Tags, "-race=" + strconv.FormatBool(o.Race)}
}

// testFlags are for the test binary, or for go test.
func (o *Options) testFlags(seed uint64) (flags []string) {
	add := func(wanted bool, flag string) {
		if wanted {
			flags = append(flags, "-test."+flag)
		}
	}
	add(o.Short, "short")
	add(o.FailFast, "failfast")
	add(o.Skip != "", "skip="+o.Skip)
	add(o.Count > 1, "count="+strconv.Itoa(o.Count))
	add(o.shuffles(), "shuffle="+strings.Replace(o.Shuffle, "on", strconv.FormatInt(int64(seed), 10), 1))
	return flags
}
