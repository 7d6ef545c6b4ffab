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
	unix      = "golang.org/x/sys/unix"
	x86       = "golang.org/x/arch/x86/x86asm"

	own      = self.Prefix
	internal = own + "internal/"
	history  = own + "sim/history/..."
	simctl   = own + "cmd/simctl/internal/"
)

// The stages of a test.
const (
	plan     = internal + "plan/..."
	check    = internal + "check/..."
	describe = internal + "describe/..."
	run      = internal + "run/..."
	shrink   = internal + "shrink/..."
	explain  = internal + "explain/..."
	report   = internal + "report/..."
	hunt     = internal + "hunt/..."
)

// The other groups of internal.
const (
	text      = internal + "text/..."
	kernel    = internal + "kernel/..."
	guests    = internal + "guests/..."
	resources = internal + "resources/..."
	dev       = internal + "dev/..."
)

// Single packages of internal.
const (
	advice     = internal + "advice"
	atomicFile = internal + "atomicfile"
	goList     = internal + "golist"
	english    = internal + "text/english"
	child      = internal + "child"
	evidence   = internal + "evidence"
	files      = internal + "files"
	lazyRegexp = internal + "lazyregexp"
	semantics  = internal + "semantics"
	traits     = internal + "traits"
	jepsen     = internal + "jepsen"
	misuse     = internal + "misuse"
	testCache  = internal + "testcache"

	guestTypes = internal + "guests"
	guestTrace = internal + "guests/guesttrace"
	guestViews = internal + "guests/observed"
	bootCache  = internal + "guests/bootcache"
	checkpoint = internal + "guests/checkpoint"
	oci        = internal + "guests/oci"
	rootfs     = internal + "guests/rootfs"
	system     = internal + "guests/system/..."
	tracee     = internal + "guests/tracee"
	safety     = internal + "check/safety"
	faultKind  = internal + "plan/faultkind"
	planFile   = internal + "plan/planfile"
)

// Design is the import rules of the repository.
func Design() Rules {
	return Rules{
		Arrows: slices.Concat(stageArrows(), publicArrows(), internalArrows(), guestArrows(), nodesArrows(), cmdArrows()),
		Soles: []Sole{
			{yaml, planFile + " and " + internal + "dev/figures", "plans are values, and YAML is one way to write them"},
			{planFile, report + " and " + hunt + " and " + files + " and " + internal + "zoo and " + dev + " and " + own + "sim/simtest and " + own + "scenarios/... and " + own + "cmd/...",
				"the stages before the report see plans only as values"},
			{gitdiff, internal + "zoo", "bugs are patched in nowhere else"},
			{"github.com/compose-spec/...", simctl + "compose/project", "the rest of simctl sees Compose files as one checked value"},
			{registry, oci, "the rest of distsim sees an image as an index and its settings"},
			{"github.com/nats-io/...", own + "cmd/simfleet/...", "its server would reach the modules of users"},
			{oci, own + "cmd/... and " + own + "sim/guest/docker", "only tests that run images compile the readers of those"},
			{dev, dev + " and " + simctl + "page/picture", "it serves our own tests and tools"},
			{own + "cmd/...", own + "cmd/...", "users of a library package would download what the commands need"},
		},
		Reach: []Reach{
			{own + "sim", []string{"std", own + "sim", history, kernel, text, traits, guestTypes, advice, doubts, evidence, semantics},
				"whoever imports sim compiles only the standard library"},
		},
	}
}

// belowStages is what every stage may import. Of guests that is only what describes them, and not what builds or runs them.
func belowStages() []string {
	return []string{
		"std", own + "sim", history, kernel, traits, guestTypes, guestTrace, guestViews,
		text, resources, advice, atomicFile, child, goList, evidence, jepsen, lazyRegexp, misuse, semantics,
	}
}

// stageArrows lets each stage import itself and the stages before it. Package faults is the public part of the stage
// plan, and package checker that of check.
func stageArrows() (arrows []Arrow) {
	allowed, beforeHunt := belowStages(), []string(nil)
	for _, stage := range [][]string{
		{plan, own + "faults"},
		{check, own + "checker/...", porcupine},
		{describe},
		{run},
		{shrink},
		{explain},
		{report},
		{hunt, own + "sim/explore", own + "nodes/client"},
	} {
		allowed, beforeHunt = slices.Concat(allowed, stage), allowed
		arrows = append(arrows, Arrow{stage[0], allowed, "a stage imports only the stages before it, and knows no protocol"})
	}
	return append(arrows,
		Arrow{planFile, append(belowStages(), own+"faults", plan, yaml),
			"only the codec sees YAML"},
		Arrow{internal + "report/cause", append(slices.Clip(beforeHunt), internal+"guests/system/wire"),
			"stacks of handlers and of guests need the same list of standard packages"},
		Arrow{faultKind, []string{"std"},
			"checkers and readers of traces ask it too, and know no faults"},
		Arrow{safety, []string{"std", text},
			"the invariants of nodes import it"},
		Arrow{internal + "check/raftmirror", append(belowStages(), plan, own+"nodes/raft/invariant", own+"nodes/raft/members"),
			"handlers, guests and course labs get the same invariants"},
	)
}

func publicArrows() []Arrow {
	allStages := append(belowStages(), own+"faults", own+"checker/...", plan, check, describe, run, shrink, explain, report, hunt)
	return []Arrow{
		{history, []string{"std", history, text},
			"a history is data that any checker can read"},
		{own + "sim", []string{"std", own + "sim/history", kernel, text, traits, guestTypes, advice, evidence, semantics},
			"the kernel knows no protocol, fault or checker"},
		{own + "sim/examples/...", []string{"std"},
			"it has only tests"},
		{own + "sim/explore", []string{"std", own + "sim", text},
			"which runs there are is a matter of decisions alone"},
		{own + "sim/guest/...", append(belowStages(), guests, own+"sim/guest/...", unix),
			"a guest is a node like any other, and does not know how it is tested"},
		{own + "sim/simtest/...", slices.Concat(allStages, []string{own + "sim/simtest/...", own + "internal/...", porcupine, rapid}),
			"simtest drives any protocol, so it knows none"},
		{own + "faults/...", append(belowStages(), plan),
			"faults are values; they strike whatever runs"},
		{own + "checker/...", append(belowStages(), own+"checker/...", check, porcupine),
			"a bug in a server must not hide in the checker that judges it"},
		{own + "scenarios/...", slices.Concat(allStages, []string{own + "sim/explore", own + "nodes/...", own + "scenarios/..."}),
			"scenarios put the parts together, and leave presentation to cmd"},
		{own + "scenarios/protocoltest", slices.Concat(allStages, []string{own + "sim/simtest", internal + "guests/operations", own + "nodes/...", own + "scenarios/internal/kit"}),
			"it gives the parts of three scenarios to a user's go test"},
		{own + "scenarios/internal/...", slices.Concat(allStages, []string{own + "sim/explore", own + "nodes/...", own + "scenarios/internal/kit"}),
			"what families share is in kit"},
	}
}

func internalArrows() []Arrow {
	return []Arrow{
		{own + "internal/...", []string{"std", text, semantics},
			"a package outside the groups is below all of them"},
		{text, []string{"std", text},
			"text knows no simulation"},
		{internal + "text/textfile", []string{"std", text, "golang.org/x/text/..."},
			"files from elsewhere come in any encoding"},
		{internal + "text/phrase", []string{"std", text, own + "sim"},
			"an event reads the same in every report"},
		{internal + "text/exactjson", []string{"std", lazyRegexp}, "guests link it, so it compiles no expression at their boot"},
		{internal + "text/words", []string{"std", text, lazyRegexp, own + "sim"},
			"a log line reads the same in every report"},
		{jepsen, []string{"std", text, history},
			"checkers and guests read the same lines of a history"},
		{kernel, []string{"std", kernel, history, text, traits, guestTypes, advice, evidence, semantics},
			"package sim imports it"},
		{resources, []string{"std", resources, evidence},
			"it bounds time and memory, and knows nothing of runs"},
		{atomicFile, []string{"std", child},
			"every layer writes files"},
		{goList, []string{"std", child},
			"it only asks the go command"},
		{files, []string{"std", atomicFile, child, text, own + "faults", planFile},
			"a file knows nothing of what runs"},
		{internal + "sources", []string{"std", child, goList, text},
			"it only finds folders"},
		{internal + "delve", append(belowStages(), describe, run, explain),
			"go test and simctl debug a run alike"},
		{internal + "recording", []string{"std", internal + "describe/story"},
			"it only holds summaries, which adapters write and lessons show"},
		{internal + "zoo", []string{"any"},
			"it patches and hunts any scenario"},
		{dev, []string{"any"},
			"only our own tests and tools import it"},
		{internal + "dev/evidencetest", []string{"std", own + "sim", internal + "describe/story", guestTypes, evidence},
			"it must share no code with the rules that it checks"},
		{own + "testdata/zoo", []string{"std"},
			"patches are data"},
		{own + "testdata/bugswitch", []string{"std"},
			"generated copies of any protocol import it"},
	}
}

func guestArrows() []Arrow {
	return []Arrow{
		{guests, append(belowStages(), guests, testCache, unix),
			"what is known of guests does not depend on how they are tested"},
		{system, []string{"std", semantics, system},
			"it becomes a part of a guest's standard library"},
		{internal + "guests/traffic", []string{"std", guestTypes, text, lazyRegexp, "golang.org/x/net/http2/hpack"},
			"it turns bytes into text and facts, and cannot affect a guest"},
		{internal + "guests/tracer/...", []string{"std", semantics, system, internal + "guests/tracer/...", tracee, checkpoint, bootCache, rootfs, unix, x86, "github.com/go-delve/delve/pkg/dwarf/frame"},
			"a tracer is a process of its own, and knows the simulator only through the system layer"},
		{tracee, []string{"std", unix, x86},
			"it only drives real processes"},
		{checkpoint, []string{"std", tracee, bootCache},
			"it records what is done to real processes, whatever that means"},
		{rootfs, []string{"std"},
			"every tracer imports it"},
		{oci, []string{"std", guestTypes, internal + "guests/container", rootfs, atomicFile, child, text, registry, "github.com/gofrs/flock"},
			"it knows images, and no simulation"},
	}
}

func nodesArrows() []Arrow {
	const shared = "what checks a protocol shares its rules with the checkers of histories"
	invariants := []string{"std", own + "sim", history, own + "nodes/...", safety}
	return []Arrow{
		{own + "nodes/...", []string{"std", own + "sim", history, english, own + "nodes/..."},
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

func cmdArrows() []Arrow {
	belowCommands := []string{"std", own + "sim/...", own + "faults", own + "checker/...", own + "scenarios", own + "nodes/snowflake", own + "internal/..."}
	return []Arrow{
		{simctl + "subject", slices.Concat(belowCommands, []string{simctl + "export", own + "cmd/internal/projects", simctl + "compose/...", simctl + "maelstrom/...", simctl + "revision"}),
			"what runs knows neither cobra nor what becomes of a failure"},
		{simctl + "failure", slices.Concat(belowCommands, []string{simctl + "subject", own + "cmd/internal/guestbuild", "golang.org/x/sync/errgroup"}),
			"a failure takes one way, for every command and every kind of subject"},
		{own + "cmd/...", []string{"any"},
			"cmd is where everything meets"},
	}
}
