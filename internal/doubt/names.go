package doubt

import (
	"fmt"
	"slices"
	"strings"
)

// A Name says what kind of doubt something is. Users write names into their tests, so a released one never changes.
type Name string

// A Class is what a doubt becomes, unless the test accepts it. Of several, the highest counts.
type Class int

// The classes.
const (
	Scope        Class = iota // a statement about what the test has not asked for; it passes
	Inconclusive              // something that the test itself claims was not tested
	Mistake                   // an error of the test's set-up
	Bug                       // evidence of a bug in the code under test
)

// A Basis is the evidence that a doubt needs. All but Certain depend on which seeds have run, so fixed seeds decide them.
type Basis int

// The bases.
const (
	Certain Basis = iota // one run is enough
	Seen                 // some run shows it, but a correct test may have it in rare runs
	Absence              // no run has shown something
	Share                // too many runs have it
)

// The names.
const (
	NoOperations      Name = "no-operations"
	NoSuccess         Name = "no-success"
	CannotFail        Name = "checker-cannot-fail"
	IdleProperty      Name = "idle-property"
	FailingOperations Name = "failing-operations"
	NeverServedAgain  Name = "never-served-again"
	UnfinishedClients Name = "unfinished-clients"
	NoFaults          Name = "no-faults"
	MissingCoverage   Name = "missing-coverage"
	UnusedChoice      Name = "unused-choice"
	SkippedRuns       Name = "skipped-runs"
	Undecided         Name = "undecided-history"
	OtherCause        Name = "known-cause-changed"
	UnfinishedOutage  Name = "unfinished-outage"
	UnjudgedOutage    Name = "unjudged-outage"
	StarvedClient     Name = "starved-client"
	UntestedRegion    Name = "untested-region"
	UnusedBuild       Name = "unused-build"
	SilentConnection  Name = "silent-connection"
	StaleAddress      Name = "stale-address"
	RepeatedWork      Name = "repeated-work"
	ChangedRate       Name = "changed-rate"
	NoBaseline        Name = "no-baseline"
	UnjudgedTest      Name = "unjudged-test"
	ExactClocks       Name = "exact-clocks"
	SkippedCheck      Name = "skipped-check"

	NoChecker     Name = "no-checker"
	UnusedSetting Name = "unused-setting"
	UnsoundModel  Name = "unsound-model"
	SharedMemory  Name = "shared-memory"
	SharedMessage Name = "shared-message"
	RealWorld     Name = "real-world"
	OuterVariable Name = "outer-variable"
	LostChange    Name = "value-receiver"
	BadRecording  Name = "bad-recording"
	EarlyExit     Name = "early-exit"
	LoopbackOnly  Name = "loopback-only"
	SlowShutdown  Name = "slow-shutdown"

	Waste      Name = "needless-work"
	Exception  Name = "exception"
	ChildCrash Name = "child-crash"
	BusyLoop   Name = "busy-loop"
	Unwritten  Name = "unwritten-read"

	Note Name = "note"
)

// A Kind is a row of the table of names.
type Kind struct {
	Name    Name
	Class   Class
	Basis   Basis
	Meaning string // for the manual
}

// Kinds lists every name.
var Kinds = []Kind{
	{NoOperations, Inconclusive, Absence, "there is a checker, `MaxOutage` or `Vary`, but no client records an operation"},
	{NoSuccess, Inconclusive, Absence, "no operation succeeds, or none of one guest, or none of one kind that a test kit needs"},
	{CannotFail, Inconclusive, Absence, "the checker accepts every falsified history"},
	{IdleProperty, Inconclusive, Absence, "an invariant of the test, or `AtRest`, never has anything to check"},
	{FailingOperations, Inconclusive, Share, "three quarters of the operations of guests end in one error, or in half of the runs none succeeds while the faults last"},
	{NeverServedAgain, Inconclusive, Share, "in a fifth of the runs, no operation succeeds any more after some fault"},
	{UnfinishedClients, Inconclusive, Absence, "the clients never finish their work"},
	{NoFaults, Inconclusive, Absence, "the test lists faults, but none takes effect, or none before the last operation that gets an answer"},
	{MissingCoverage, Inconclusive, Absence, "no run reaches an item of the required coverage"},
	{UnusedChoice, Inconclusive, Absence, "a listed value or an action is never used, or `Buggify` is never asked"},
	{SkippedRuns, Inconclusive, Absence, "the test skips every run"},
	{Undecided, Inconclusive, Seen, "a checker cannot decide a history that points to a bug"},
	{OtherCause, Inconclusive, Certain, "seeds fail with a known cause, although the plan of that cause passes"},
	{UnfinishedOutage, Inconclusive, Share, "with `MaxOutage` or `Vary`, the clients give up or the run ends in an outage that is longer than all those that a success ends; with `Vary`, also if the service resumes only when a fault heals"},
	{UnjudgedOutage, Inconclusive, Seen, "a client waits for longer than `MaxOutage` during a fault that the test has chosen, but that does not count as an outage"},
	{StarvedClient, Inconclusive, Seen, "one client waits for twice as long as `MaxOutage` while others are served"},
	{UntestedRegion, Inconclusive, Absence, "with `MaxOutage`, no run shows that the service works while some region is out"},
	{UnusedBuild, Inconclusive, Absence, "no run starts a build of `World.AddBuild`"},
	{SilentConnection, Inconclusive, Certain, "a service does not recover from a connection that goes silent for good"},
	{StaleAddress, Inconclusive, Certain, "a service does not recover after a server has restarted at a new address"},
	{RepeatedWork, Inconclusive, Certain, "after a fault, each run of the probe makes the servers send some request twice"},
	{ChangedRate, Inconclusive, Certain, "after a fault, the rate of a periodic request stays halved or doubled"},
	{NoBaseline, Inconclusive, Seen, "the test has a probe, but the checks of recovery lack a complete run without faults to compare with"},
	{ExactClocks, Inconclusive, Certain, "the test states no bound for wall clocks, and a property is violated if they are off"},
	{UnjudgedTest, Inconclusive, Certain, "`simctl stress --run` names a test that skips itself or is unsupported"},
	{SkippedCheck, Inconclusive, Certain, "`simctl stress` completes the check of `--leaks` or `--state` in no run of a test"},

	{NoChecker, Mistake, Certain, "clients record operations, but nothing checks them"},
	{UnusedSetting, Mistake, Certain, "a setting cannot take effect"},
	{UnsoundModel, Mistake, Seen, "a model changes or shares its states, is not deterministic, or accepts a real answer as unknown"},
	{SharedMemory, Mistake, Certain, "what a server does depends on memory that nodes, boots or runs share"},
	{SharedMessage, Mistake, Seen, "a node changes memory that another one has from a message"},
	{RealWorld, Mistake, Certain, "what a node does depends on the real clock, files, network, randomness or goroutines"},
	{OuterVariable, Mistake, Certain, "what a server does depends on state that it keeps outside the node"},
	{BadRecording, Mistake, Certain, "the liveness probe records a success without any reply, or a guest records operations or assertions in a way that hides them or leaks a secret"},
	{EarlyExit, Mistake, Seen, "without any fault, a server exits with 0, or a client returns before its work is done"},
	{LoopbackOnly, Mistake, Seen, "without any fault, a node calls a server that listens only on localhost"},
	{SlowShutdown, Mistake, Certain, "after a signal to stop, a native program reaches its limit of CPU time for one step"},

	{Waste, Bug, Certain, "a test kit sees work that a correct protocol rarely does, such as a log that grows while it is idle"},
	{Exception, Bug, Certain, "a guest has an uncaught exception, or a panic that net/http recovers"},
	{ChildCrash, Bug, Certain, "a child process of a guest crashes"},
	{BusyLoop, Bug, Certain, "a guest polls for a second without waiting"},
	{Unwritten, Bug, Certain, "in a file for `simctl check`, a transaction reads a value of a register that none has written"},

	{LostChange, Scope, Certain, "a method of a node changes a copy of its receiver"},
	{Note, Scope, Certain, "a limit of distsim, or the result of an experiment that the test has not asked for"},
}

// Kind is the row of a name. One that this build does not know is a statement of scope.
func (n Name) Kind() Kind {
	if i := slices.IndexFunc(Kinds, func(k Kind) bool { return k.Name == n }); i >= 0 {
		return Kinds[i]
	}
	return Kind{Name: n}
}

// Accepted are the names of the doubts that a test accepts.
type Accepted []string

// Has reports whether a doubt is accepted.
func (a Accepted) Has(name Name) bool { return slices.Contains(a, string(name)) }

// With returns the union, sorted.
func (a Accepted) With(more ...string) Accepted {
	if !slices.ContainsFunc(more, func(name string) bool { return !slices.Contains(a, name) }) {
		return a
	}
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(a, more))))
}

// Check returns an error for a name that no doubt has.
func (a Accepted) Check() error {
	var names []string
	for _, k := range Kinds {
		if k.Name != Note {
			names = append(names, string(k.Name))
		}
	}
	for _, name := range a {
		if !slices.Contains(names, name) {
			return fmt.Errorf("no doubt has the name %q; want one of %s", name, strings.Join(slices.Sorted(slices.Values(names)), ", "))
		}
	}
	return nil
}

// OfAllowNoSuccess are the names that the setting AllowNoSuccess accepts.
func OfAllowNoSuccess() Accepted {
	return Accepted{string(CannotFail), string(FailingOperations), string(NeverServedAgain), string(NoSuccess)}
}
