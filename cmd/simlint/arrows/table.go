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
	role       = own + "sim/role"
	phrase     = own + "sim/transcript/phrase"
	hosted     = own + "sim/internal/hosted"
	volume     = own + "sim/internal/volume"
	tracee     = own + "sim/guest/internal/tracee"
	checkpoint = own + "sim/guest/internal/checkpoint"
	mistakes   = own + "sim/run/internal/mistakes/..."
	simctl     = own + "cmd/simctl/internal/"
)

// The groups of internal.
const (
	text      = own + "internal/text/..."
	kernel    = own + "internal/kernel/..."
	planning  = own + "internal/planning/..."
	trace     = own + "internal/trace/..."
	guests    = own + "internal/guests/..."
	checking  = own + "internal/checking/..."
	failure   = own + "internal/failure/..."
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
	raftMirror = own + "internal/raftmirror"
	semantics  = own + "internal/semantics"
	testCache  = own + "internal/testcache"

	guestTypes = own + "internal/guests"
	bootCache  = own + "internal/guests/checkpoints"
	container  = own + "internal/guests/container"
	oci        = own + "internal/guests/oci/..."
	widen      = own + "internal/guests/widen"
	rootfs     = own + "internal/guests/rootfs"
	safety     = own + "internal/checking/safety"
	faultKind  = own + "internal/planning/faultkind"
	schedule   = own + "internal/planning/schedule"
)

// Design is the import rules of the repository.
func Design() Rules {
	return Rules{
		Arrows: slices.Concat(simArrows(), internalArrows(), faultsArrows(), nodesArrows(), checkerArrows(), testdataArrows(), scenariosArrows(), cmdArrows(), adapters()),
		Soles: []Sole{
			{yaml, own + "faults/planfile and " + own + "internal/dev/figures", "plans are values, and YAML is one way to write them"},
			{gitdiff, own + "cmd/simctl/zoo", "bugs are patched in nowhere else"},
			{"github.com/compose-spec/...", simctl + "compose/project", "the rest of simctl sees Compose files as one checked value"},
			{registry, oci, "the rest of distsim sees an image as an index and its settings"},
			{"github.com/nats-io/...", own + "cmd/simfleet/broker", "a fleet needs little of its engine"},
			{oci, own + "cmd/... and " + own + "sim/guest/docker and " + oci, "only tests that run images compile the readers of those"},
			{widen, own + "sim/run/... and " + hunt, "it imports faults, which checkers and readers of traces must not reach"},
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
		{own + "sim/guest/...", []string{"std", semantics, own + "sim", history, hosted, volume, guests, kernel, lazyRegexp, child, testCache, own + "internal/checking/jepsen", own + "internal/checking/misuse", advice, evidence, own + "sim/guest/...", "golang.org/x/sys/unix"},
			"a guest is a node like any other, and does not know how it is tested"},
		{own + "sim/guest/internal/system/...", []string{"std", semantics, own + "sim/guest/internal/system/..."},
			"it becomes a part of a guest's standard library"},
		{own + "sim/guest/internal/traffic", []string{"std", guestTypes, lazyRegexp, "golang.org/x/net/http2/hpack"},
			"it turns bytes into text and facts, and cannot affect a guest"},
		{own + "sim/guest/internal/tracer/...", []string{"std", semantics, own + "sim/guest/internal/system/...", own + "sim/guest/internal/tracer/...", tracee, checkpoint, bootCache, rootfs, "golang.org/x/sys/unix",
			"golang.org/x/arch/x86/x86asm", "github.com/go-delve/delve/pkg/dwarf/frame"},
			"a tracer is a process of its own, and knows the simulator only through the system layer"},
		{own + "sim/guest/docker", []string{"std", own + "sim/guest", own + "sim/guest/internal/process", guests, oci},
			"only tests that run images compile the readers of those"},
		{tracee, []string{"std", "golang.org/x/sys/unix", "golang.org/x/arch/x86/x86asm"},
			"it only drives real processes"},
		{checkpoint, []string{"std", tracee, bootCache},
			"it records what is done to real processes, whatever that means"},
		{role, []string{"std"},
			"role names mean the same to faults, checkers and reports"},
		{own + "sim/transcript", []string{"std", own + "sim", role, phrase, guests, trace},
			"a transcript is told from the trace alone"},
		{phrase, []string{"std", own + "sim"},
			"an event reads the same in every report"},
		{own + "sim/transcript/portable", []string{"std", own + "sim", history},
			"other builds read a run, so it knows no protocol"},
		{own + "sim/transcript/compare", []string{"std", own + "sim", own + "sim/transcript/portable", phrase, guests},
			"runs of any build and protocol compare"},
		{own + "sim/examples/...", []string{"std"},
			"it has only tests"},
		{own + "sim/explore", []string{"std", own + "sim"},
			"which runs there are is a matter of decisions alone"},
		{own + "sim/run/...", []string{"std", resources, failure, planning, kernel, semantics, own + "sim", history, role, phrase, own + "sim/run/...", own + "faults/...", own + "checker/...", input, guests, trace, text, lazyRegexp, advice, evidence, checking, child, hunt},
			"a plan means one run, for every caller and every protocol"},
		{mistakes, []string{"std", own + "sim", mistakes},
			"it only looks at nodes, and runs decide what follows"},
		{own + "sim/simtest/...", []string{"std", planning, own + "sim", history, role, phrase, own + "sim/run/...", own + "sim/transcript", own + "sim/simtest/...", own + "faults/...", own + "checker/...", own + "internal/...", input, porcupine, rapid},
			"simtest drives any protocol, so it knows none"},
		{own + "sim/simtest/internal/fixtures/...", []string{"std", own + "sim", history, own + "nodes/wal/...", own + "checker/spec", own + "sim/simtest/internal/fixtures/kv"},
			"the fixtures are written as a user would, and do not know how they are tested"},
		{own + "sim/simtest/golden", []string{"std"},
			"what tests compare with files knows nothing of what they tell"},
		{own + "sim/simtest/sweep", []string{"std"},
			"how much of a test runs is no matter of what it tests"},
		{input, []string{"std"},
			"limits and escaping know nothing of what is read or printed"},
		{own + "sim/run/page", []string{"std", own + "sim", history, phrase, own + "sim/run", own + "sim/run/account", own + "checker", own + "checker/story", guests, trace, kernel, own + "faults"},
			"a page is of any run, and go tests write one too"},
	}
}

func internalArrows() []Arrow {
	aboveRuns := []string{"std", own + "sim", history, input, phrase, own + "sim/run/...", own + "faults/...", own + "checker/...",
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
		{own + "internal/delve", []string{"std", own + "sim", phrase, own + "sim/run/...", text, trace, guests, child},
			"go test and simctl debug a run alike"},
		{raftMirror, []string{"std", evidence, own + "sim", role, guests, text, own + "nodes/raft/invariant", own + "nodes/raft/members"},
			"handlers, guests and course labs get the same invariants"},
		{own + "internal/recording", []string{"std", own + "checker/story"},
			"it only holds summaries, which adapters write and lessons show"},
		{evidence + "/evidencetest", []string{"std", own + "sim", own + "checker/story", guestTypes, evidence},
			"it must share no code with the rules that it checks"},
	}
}

func faultsArrows() []Arrow {
	return []Arrow{
		{own + "faults/...", []string{"std", planning, kernel, semantics, own + "sim", history, role, guests, text, evidence, own + "faults"},
			"faults are values; they strike whatever runs"},
		{own + "faults/planfile", []string{"std", lazyRegexp, semantics, own + "sim", history, own + "faults", guests, input, text, yaml},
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
		{own + "scenarios/...", []string{"std", own + "sim", own + "sim/explore", own + "sim/run/...", history, own + "faults/...", own + "nodes/...", own + "checker/...", own + "scenarios/...", input, hunt},
			"scenarios put the parts together, and leave presentation to cmd"},
		{own + "scenarios/protocoltest", []string{"std", own + "sim", own + "sim/run", own + "sim/simtest", history, guests, kernel, raftMirror, semantics, evidence, own + "sim/guest/operations", own + "nodes/...", own + "checker/...", own + "scenarios/internal/kit"},
			"it gives the parts of three scenarios to a user's go test"},
		{own + "scenarios/engine", []string{"std", planning, own + "sim", own + "sim/explore", own + "sim/run/...", history, own + "faults/...", own + "nodes/client", own + "checker/...", input, advice, failure, evidence, hunt, checking, text},
			"the engine knows no scenario and no protocol"},
		{own + "scenarios/internal/...", []string{"std", own + "sim", own + "sim/explore", own + "sim/run/...", history, own + "faults/...", own + "nodes/...", own + "checker/...", own + "scenarios/engine", own + "scenarios/internal/kit"},
			"what families share is in kit"},
		{own + "scenarios/internal/scenariotest", []string{"std", own + "faults", own + "scenarios/engine", own + "sim/run", own + "sim/simtest/sweep", child},
			"helpers for tests know no family"},
	}
}

func cmdArrows() []Arrow {
	belowCommands := []string{"std", own + "sim/...", own + "faults/...", own + "checker", own + "scenarios", own + "internal/...", simctl + "files"}
	return []Arrow{
		{simctl + "files", []string{"std", child, input, text, own + "faults/..."},
			"a file knows nothing of what runs"},
		{simctl + "subject", slices.Concat(belowCommands, []string{own + "checker/spec", own + "nodes/snowflake", own + "cmd/simctl/export", own + "cmd/internal/projects", simctl + "compose/...", simctl + "instrument", simctl + "maelstrom/...", simctl + "revision", simctl + "sources"}),
			"what runs knows neither cobra nor what becomes of a failure"},
		{simctl + "failure", slices.Concat(belowCommands, []string{own + "checker/spec", own + "checker/story", own + "nodes/snowflake", simctl + "subject", own + "cmd/internal/guestbuild", "golang.org/x/sync/errgroup"}),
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
