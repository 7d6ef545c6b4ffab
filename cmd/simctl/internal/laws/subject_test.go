//go:build linux

package laws

import (
	"slices"
	"strings"
	"testing"

	"distsim/internal/advice"
	"distsim/internal/dev/testlevel"
	"distsim/internal/doubt"
	"distsim/internal/hunt"
	"distsim/sim"
	"distsim/sim/simtest"
)

// A subject is a service of the corpus. The exported fields are the keys of a project's laws.yaml.
type subject struct {
	Bugs []bug

	Intolerant []string // the names of the settings that its correct mode need not survive
	Costly     bool     // a release check runs a fifth of the seeds, and the gate half

	Inapplicable []string // the faults and settings that it lists in vain, which its summary must name
	Secrets      []string // what its programs print or send, and no trace may contain

	name     string
	audience advice.Audience
	define   func(t *testing.T, variable string) (simtest.Config, func(*sim.World))
}

// A bug is on if the variable BUGS has its name.
type bug struct {
	Name  string
	Cause string // as known.txt would have it; "": no seed fails, for the reason in Doubt, HiddenBy or Exempt

	Site   string // bugs of one site exclude each other; "": a site of its own
	From   int    // the first seed of the search for it, if the first rounds of the schedule miss it
	Always bool   // it shows without faults
	Fatal  bool   // it ends the run, or the work that other bugs need

	// See struck_test.go.
	Volatile bool   // its damage is in the memory of the process that marks it, so a restart repairs it
	Derived  string // the key in derivations, if the program cannot print the mark
	Exempt   string // why it has no mark
	HiddenBy string `yaml:"hidden_by"` // a limit that may hide its damage, as a phrase of the seed's summary

	Doubt doubt.Name // that its damage raises, in place of a violation
}

// goesWith reports whether another bug can show while b is on.
func (b bug) goesWith(other bug) bool {
	return b.Name != other.Name && !b.Fatal && (b.Site == "" || b.Site != other.Site)
}

func wholeCorpus(t *testing.T) []subject {
	return slices.Concat(fromGo(), durable(), ofTheManual(), projects(t), ordinary(t), protocols())
}

// bugs has only the first one in plain go test.
func (s *subject) bugs(t *testing.T) []bug { return testlevel.Cases(t, 1, s.Bugs) }

func (s *subject) config(t *testing.T, bugs ...string) (simtest.Config, func(*sim.World)) {
	t.Helper()
	cfg, build := s.define(t, strings.Join(bugs, " "))
	// Some services, such as inbox and observed-raft, wait without a timeout. The setting dropped-connections tests that.
	cfg.Accept = append(slices.Clip(cfg.Accept), "silent-connection")
	return cfg, build
}

// open returns the test of the service with some bugs.
func (s *subject) open(t *testing.T, bugs ...string) hunt.Test {
	t.Helper()
	return s.openWith(t, standard, bugs...)
}

func (s *subject) openWith(t *testing.T, with setting, bugs ...string) hunt.Test {
	t.Helper()
	cfg, build := s.config(t, bugs...)
	test, err := simtest.ForSimctl(with.apply(cfg), build, s.audience)
	if err != nil {
		t.Fatal(err)
	}
	return test
}

// seeds scales a number of seeds to the cost of the service.
func (s *subject) seeds(n int) int {
	if s.Costly {
		return n / 5
	}
	return n
}

// sampled scales a number of seeds of the gate likewise.
func (s *subject) sampled(n int) int {
	if s.Costly {
		return n / 2
	}
	return n
}
