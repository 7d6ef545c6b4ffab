package arrows

import (
	"slices"

	"distsim/internal/self"
)

const (
	yaml      = "github.com/goccy/go-yaml/..."
	porcupine = "github.com/anishathalye/porcupine/..."
	rapid     = "pgregory.net/rapid/..."
	registry  = "github.com/google/go-containerregistry/..."
	gitdiff   = "github.com/bluekeyes/go-gitdiff/..."

	own = self.Prefix

	history    = own + "sim/history/..."
	input      = own + "sim/input/..."
	role       = own + "internal/kernel/role"
	phrase     = own + "internal/text/phrase"
	hosted     = own + "internal/kernel/hosted"
	volume     = own + "internal/kernel/volume"
	tracee     = own + "internal/guests/tracee"
	checkpoint = own + "internal/guests/checkpoint"
	mistakes   = own + "internal/check/mistakes/..."
	simctl     = own + "cmd/simctl/internal/"
)

// The groups of internal.
const (
	text      = own + "internal/text/..."
	kernel    = own + "internal/kernel/..."
	planning  = own + "internal/plan/..."
	trace     = own + "internal/trace/..."
	guests    = own + "internal/guests/..."
	checking  = own + "internal/check/..."
	failure   = own + "internal/report/..."
	hunt      = own + "internal/hunt/..."
	resources = own + "internal/resources/..."
	dev       = own + "internal/dev/..."
)

// Single packages of internal.
const (
	advice     = own + "internal/advice"
	child      = own + "internal/child"
	evidence   = own + "internal/evidence"
	lazyRegexp = own + "internal/lazyregexp"
	raftMirror = own + "internal/check/raftmirror"
	semantics  = own + "internal/semantics"
	testCache  = own + "internal/testcache"

	guestTypes = own + "internal/guests"
	bootCache  = own + "internal/guests/checkpoints"
	container  = own + "internal/guests/container"
	oci        = own + "internal/guests/oci/..."
	widen      = own + "internal/plan/widen"
	rootfs     = own + "internal/guests/rootfs"
	safety     = own + "internal/check/safety"
	faultKind  = own + "internal/plan/faultkind"
	schedule   = own + "internal/plan/schedule"
)

// Design is the import rules of the repository.
func Design() Rules {
	return Rules{
		Arrows: slices.Concat(simArrows(), internalArrows(), faultsArrows(), nodesArrows(), checkerArrows(), testdataArrows(), scenariosArrows(), cmdArrows(), adapters()),
		Soles: []Sole{
			{yaml, own + "internal/plan/planfile and " + own + "internal/dev/figures", "plans are values, and YAML is one way to write them"},
			{gitdiff, own + "internal/zoo", "bugs are patched in nowhere else"},
			{"github.com/compose-spec/...", simctl + "compose/project", "the rest of simctl sees Compose files as one checked value"},
			{registry, oci, "the rest of distsim sees an image as an index and its settings"},
			{"github.com/nats-io/...", own + "cmd/simfleet/internal/broker", "a fleet needs little of its engine"},
			{oci, own + "cmd/... and " + own + "sim/guest/docker and " + oci, "only tests that run images compile the readers of those"},
			{widen, own + "internal/run/... and " + hunt, "it imports faults, which checkers and readers of traces must not reach"},
			{dev, own + "cmd/... and " + dev, "it serves our own tests and tools"},
			{own + "cmd/...", own + "cmd/...", "users of a library package would download what the commands need"},
			{own + "cmd/simfleet/...", own + "cmd/simfleet/...", "its server would double the time that simctl takes to build"},
		},
		Reach: []Reach{
			{own + "sim", []string{"std", own + "sim", history, role, hosted, volume, guestTypes, kernel, schedule, advice, doubts, evidence, semantics},
				"whoever imports sim compiles only the standard library"},
		},
	}
}

func simArrows() []Arrow {
	return []Arrow{
		{history, []string{"std", history},
			"a history is data that any checker can read"},
		{own + "sim", []string{"std", own + "sim/history", role, hosted, volume, guestTypes, kernel, advice, evidence, semantics},
			"the kernel knows no protocol, fault or checker"},
		{volume, []string{"std", guestTypes, semantics},
			"the kernel imports it"},
		{hosted, []string{"std", volume, guestTypes, evidence},
			"the kernel imports it"},
		{own + "sim/guest/...", []string{"std", semantics, own + "sim", history, hosted, volume, guests, kernel, lazyRegexp, child, testCache, own + "internal/check/jepsen", own + "internal/check/misuse", advice, evidence, own + "sim/guest/...", "golang.org/x/sys/unix"},
			"a guest is a node like any other, and does not know how it is tested"},
		{own + "internal/guests/system/...", []string{"std", semantics, own + "internal/guests/system/..."},
			"it becomes a part of a guest's standard library"},
		{own + "internal/guests/traffic", []string{"std", guestTypes, lazyRegexp, "golang.org/x/net/http2/hpack"},
			"it turns bytes into text and facts, and cannot affect a guest"},
		{own + "internal/guests/tracer/...", []string{"std", semantics, own + "internal/guests/system/...", own + "internal/guests/tracer/...", tracee, checkpoint, bootCache, rootfs, "golang.org/x/sys/unix",
			"golang.org/x/arch/x86/x86asm", "github.com/go-delve/delve/pkg/dwarf/frame"},
			"a tracer is a process of its own, and knows the simulator only through the system layer"},
		{own + "sim/guest/docker", []string{"std", own + "sim/guest", own + "internal/guests/process", guests, oci},
			"only tests that run images compile the readers of those"},
		{tracee, []string{"std", "golang.org/x/sys/unix", "golang.org/x/arch/x86/x86asm"},
			"it only drives real processes"},
		{checkpoint, []string{"std", tracee, bootCache},
			"it records what is done to real processes, whatever that means"},
		{role, []string{"std"},
			"role names mean the same to faults, checkers and reports"},
		{own + "internal/describe/transcript", []string{"std", own + "sim", role, phrase, guests, trace},
			"a transcript is told from the trace alone"},
		{phrase, []string{"std", own + "sim"},
			"an event reads the same in every report"},
		{own + "internal/describe/portable", []string{"std", own + "sim", history},
			"other builds read a run, so it knows no protocol"},
		{own + "internal/describe/compare", []string{"std", own + "sim", own + "internal/describe/portable", phrase, guests},
			"runs of any build and protocol compare"},
		{own + "sim/examples/...", []string{"std"},
			"it has only tests"},
		{own + "sim/explore", []string{"std", own + "sim"},
			"which runs there are is a matter of decisions alone"},
		{own + "internal/run/...", []string{"std", resources, failure, planning, kernel, semantics, own + "sim", history, role, phrase, own + "internal/run/...", own + "faults/...", own + "checker/...", input, guests, trace, text, lazyRegexp, advice, evidence, checking, child, hunt},
			"a plan means one run, for every caller and every protocol"},
		{mistakes, []string{"std", own + "sim", mistakes},
			"it only looks at nodes, and runs decide what follows"},
		{own + "sim/simtest/...", []string{"std", planning, own + "sim", history, role, phrase, own + "internal/run/...", own + "internal/describe/transcript", own + "sim/simtest/...", own + "faults/...", own + "checker/...", own + "internal/...", input, porcupine, rapid},
			"simtest drives any protocol, so it knows none"},
		{own + "sim/simtest/internal/fixtures/...", []string{"std", own + "sim", history, own + "nodes/wal/...", own + "checker/spec", own + "testdata/protocols/kv"},
			"the fixtures are written as a user would, and do not know how they are tested"},
		{own + "internal/dev/golden", []string{"std"},
			"what tests compare with files knows nothing of what they tell"},
		{own + "internal/dev/sweep", []string{"std"},
			"how much of a test runs is no matter of what it tests"},
		{input, []string{"std"},
			"limits and escaping know nothing of what is read or printed"},
		{own + "internal/report/page", []string{"std", own + "sim", history, phrase, own + "internal/run", own + "internal/explain/account", own + "checker", own + "internal/describe/story", guests, trace, kernel, own + "faults"},
			"a page is of any run, and go tests write one too"},
	}
}

func internalArrows() []Arrow {
	aboveRuns := []string{"std", own + "sim", history, input, phrase, own + "internal/run/...", own + "faults/...", own + "checker/...",
		text, kernel, planning, guests, checking, failure, resources, advice, evidence, lazyRegexp, semantics}
	return []Arrow{
		{own + "internal/...", []string{"std", semantics},
			"a package outside the groups is below all of them"},
		{text, []string{"std", input},
			"text knows no simulation"},
		{kernel, []string{"std", kernel, history, guestTypes, schedule, advice, semantics},
			"package sim imports it"},
		{planning, []string{"std", own + "sim", history, role, planning, guestTypes, lazyRegexp, semantics},
			"the planners and the runner both use it"},
		{faultKind, []string{"std"},
			"checkers and readers of traces ask it too, and know no faults"},
		{trace, []string{"std", own + "sim", history, guests, lazyRegexp},
			"it only reads traces, for transcripts and stories"},
		{guests, []string{"std", own + "sim", history, role, phrase, guests, kernel, faultKind, advice, evidence, lazyRegexp, semantics},
			"what is known of guests does not depend on how they are tested"},
		{widen, []string{"std", own + "faults", guestTypes},
			"it only edits plans"},
		{rootfs, []string{"std"},
			"every tracer imports it"},
		{oci, []string{"std", container, rootfs, child, registry, oci, "github.com/gofrs/flock"},
			"it knows images, and no simulation"},
		{checking, []string{"std", own + "sim", history, input, own + "checker", checking, text, porcupine},
			"checkers share it, and know no faults"},
		{safety, []string{"std"},
			"the invariants of nodes import it"},
		{resources, []string{"std", resources, evidence},
			"it bounds time and memory, and knows nothing of runs"},
		{failure, slices.Concat(aboveRuns, []string{trace}),
			"go test and simctl name, shrink and explain a failure alike"},
		{hunt, aboveRuns,
			"go test and simctl run, group and judge seeds alike"},
		{dev, []string{"any"},
			"only our own tests and tools import it"},
		{own + "internal/delve", []string{"std", own + "sim", phrase, own + "internal/run/...", text, trace, guests, child},
			"go test and simctl debug a run alike"},
		{raftMirror, []string{"std", evidence, own + "sim", role, guests, text, own + "nodes/raft/invariant", own + "nodes/raft/members"},
			"handlers, guests and course labs get the same invariants"},
		{own + "internal/recording", []string{"std", own + "internal/describe/story"},
			"it only holds summaries, which adapters write and lessons show"},
		{evidence + "/evidencetest", []string{"std", own + "sim", own + "internal/describe/story", guestTypes, evidence},
			"it must share no code with the rules that it checks"},
	}
}

func faultsArrows() []Arrow {
	return []Arrow{
		{own + "faults/...", []string{"std", planning, kernel, semantics, own + "sim", history, role, guests, text, evidence, own + "faults"},
			"faults are values; they strike whatever runs"},
		{own + "internal/plan/planfile", []string{"std", lazyRegexp, semantics, own + "sim", history, own + "faults", guests, input, text, yaml},
			"the codec is the only part of faults that sees YAML"},
	}
}

func nodesArrows() []Arrow {
	const shared = "what checks a protocol shares its rules with the checkers of histories"
	invariants := []string{"std", own + "sim", history, own + "nodes/...", safety}
	return []Arrow{
		{own + "nodes/...", []string{"std", own + "sim", history, own + "nodes/..."},
			"a system under test must not know how it is tested"},
		{own + "nodes/lock/invariant", invariants, shared},
		{own + "nodes/snowflake/invariant", invariants, shared},
		{own + "nodes/twopc/invariant", invariants, shared},
		{own + "nodes/events/saga", invariants, shared},
		{own + "nodes/client", []string{"std", own + "sim", history},
			"what all clients share knows none of their protocols"},
		{own + "nodes/twopc/bank", []string{"std", history},
			"what a participant remembers is data; it knows no world"},
		{own + "nodes/raft/log", []string{"std"},
			"a log is data; it knows neither disk nor network"},
		{own + "nodes/raft/members", []string{"std", own + "sim", own + "nodes/wal/record"},
			"a configuration is data; it knows no log"},
		{own + "nodes/events/segment", []string{"std", own + "sim", history, own + "nodes/wal/record"},
			"the files of a store know no replicated log"},
		{own + "nodes/wal/...", []string{"std", own + "sim", own + "nodes/wal/..."},
			"a write-ahead log knows no protocol that writes it"},
		{own + "nodes/wal/record", []string{"std"},
			"an encoding knows neither who uses it nor where it runs"},
	}
}

func checkerArrows() []Arrow {
	return []Arrow{
		{own + "checker/...", []string{"std", own + "sim", history, role, phrase, guests, faultKind, lazyRegexp, trace, own + "checker/...", checking, advice, evidence, porcupine},
			"a bug in a server must not hide in the checker that judges it"},
		{own + "checker/recorded", []string{"std", history, input, own + "checker/...", checking, lazyRegexp, text, phrase, advice, "golang.org/x/text/..."},
			"files from elsewhere come in any encoding"},
	}
}

func testdataArrows() []Arrow {
	return []Arrow{
		{own + "testdata/zoo", []string{"std"},
			"patches are data"},
		{own + "testdata/bugswitch", []string{"std"},
			"generated copies of any protocol import it"},
	}
}

func scenariosArrows() []Arrow {
	return []Arrow{
		{own + "scenarios/...", []string{"std", own + "sim", own + "sim/explore", own + "internal/run/...", history, own + "faults/...", own + "nodes/...", own + "checker/...", own + "scenarios/...", input, hunt},
			"scenarios put the parts together, and leave presentation to cmd"},
		{own + "scenarios/protocoltest", []string{"std", own + "sim", own + "internal/run", own + "sim/simtest", history, guests, kernel, raftMirror, semantics, evidence, own + "internal/guests/operations", own + "nodes/...", own + "checker/...", own + "scenarios/internal/kit"},
			"it gives the parts of three scenarios to a user's go test"},
		{own + "internal/hunt/engine", []string{"std", planning, own + "sim", own + "sim/explore", own + "internal/run/...", history, own + "faults/...", own + "nodes/client", own + "checker/...", input, advice, failure, evidence, hunt, checking, text},
			"the engine knows no scenario and no protocol"},
		{own + "scenarios/internal/...", []string{"std", own + "sim", own + "sim/explore", own + "internal/run/...", history, own + "faults/...", own + "nodes/...", own + "checker/...", own + "internal/hunt/engine", own + "scenarios/internal/kit"},
			"what families share is in kit"},
		{own + "internal/dev/scenariotest", []string{"std", own + "faults", own + "internal/hunt/engine", own + "internal/run", own + "internal/dev/sweep", child},
			"helpers for tests know no family"},
	}
}

func cmdArrows() []Arrow {
	belowCommands := []string{"std", own + "sim/...", own + "faults/...", own + "checker", own + "scenarios", own + "internal/...", simctl + "files"}
	return []Arrow{
		{simctl + "files", []string{"std", child, input, text, own + "faults/..."},
			"a file knows nothing of what runs"},
		{simctl + "subject", slices.Concat(belowCommands, []string{own + "checker/spec", own + "nodes/snowflake", own + "cmd/simctl/internal/export", own + "cmd/internal/projects", simctl + "compose/...", simctl + "instrument", simctl + "maelstrom/...", simctl + "revision", simctl + "sources"}),
			"what runs knows neither cobra nor what becomes of a failure"},
		{simctl + "failure", slices.Concat(belowCommands, []string{own + "checker/spec", own + "internal/describe/story", own + "nodes/snowflake", simctl + "subject", own + "cmd/internal/guestbuild", "golang.org/x/sync/errgroup"}),
			"a failure takes one way, for every command and every kind of subject"},
		{own + "cmd/...", []string{"any"},
			"cmd is where everything meets"},
	}
}

// adapters lists the nodes that wrap a foreign library: each may import that one
// beside what all nodes may.
func adapters() []Arrow {
	return nil
}
