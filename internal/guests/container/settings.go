package container

import (
	"slices"
	"time"

	"distsim/internal/semantics"
)

// Settings are the options of a container that depend on the semantics of the run.
type Settings struct {
	Restart  Policy // in place of guest.Program.Restart, which still gives the delay
	Attempts int    // that OnFailure makes in a row; 0: no limit
	MayEnd   bool   // exit status 0 is no failure if the program has opened no port, or has OnFailure

	Addresses []Address  // the fixed ones of all nodes
	Names     NameServer // nil: the node has only /etc/hosts
	Ports     []Port     // that it reaches on localhost

	ReadOnly []string // the targets of volumes that it cannot change
	Unowned  []string // the targets of volumes that stand for a real folder, whose owner differs between machines
	Secrets  Secrets

	// Health is like Options.Health, for a server whose log says when it is ready. It sets the view field "healthy".
	Health        []string
	HealthTimeout time.Duration // of one try of either; 0: 30 seconds

	// Layer says, by the target of a Bind or of the project, whether the node can write there. Its changes go to its disk.
	Layer map[string]bool

	// Shared returns a caveat if other nodes would see a change of a path under Docker, or else "". It may be nil.
	Shared func(path string) string

	Env []string // variables that keep programs from writing caches to the layer

	Args     []string       // go before the program's own
	ArgsRule semantics.Rule // the rule that Args need

	Files []File
}

// A File is added to a node, or replaces another, if the run has its rule.
type File struct {
	Rule       semantics.Rule
	Path, Text string
}

// AddFile adds a file that only runs with a rule have.
func (s *Settings) AddFile(rule semantics.Rule, path, text string) {
	s.Files = append(s.Files, File{rule, path, text})
}

// Under returns the settings without those whose rule is missing.
func (s Settings) Under(rules semantics.Rules) Settings {
	if !rules.Has(semantics.RestartPolicies) {
		s.Restart, s.Attempts = "", 0
	}
	if !rules.Has(semantics.ContainerAddresses) {
		s.Addresses = nil
	}
	if !rules.Has(semantics.InstalledHealthChecks) {
		s.Health = nil
	}
	if !rules.Has(semantics.HealthTimes) {
		s.HealthTimeout = 0
	}
	if !rules.Has(semantics.WritableMounts) {
		s.Layer, s.Shared, s.Env = nil, nil, nil
	}
	if !rules.Has(semantics.NameServer) {
		s.Names = nil
	}
	if !rules.Has(semantics.PublishedPorts) {
		s.Ports = nil
	}
	if !rules.Has(semantics.ReadOnlyVolumes) {
		s.ReadOnly = nil
	}
	if !rules.Has(s.ArgsRule) {
		s.Args = nil
	}
	s.Files = slices.DeleteFunc(slices.Clone(s.Files), func(f File) bool { return !rules.Has(f.Rule) })
	return s
}
