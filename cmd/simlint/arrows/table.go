package arrows

import "slices"

const (
	yaml      = "github.com/goccy/go-yaml/..."
	porcupine = "github.com/anishathalye/porcupine/..."
	rapid     = "pgregory.net/rapid/..."
	registry  = "github.com/google/go-containerregistry/..."
	gitdiff   = "github.com/bluekeyes/go-gitdiff/..."

	history    = "distsim/sim/history/..."
	input      = "distsim/sim/input/..."
	role       = "distsim/sim/role"
	hosted     = "distsim/sim/internal/hosted"
	volume     = "distsim/sim/internal/volume"
	guests     = "distsim/internal/guests"
	guestTrace = "distsim/internal/guests/guesttrace"
	activity   = "distsim/internal/guests/activity"
	follow     = "distsim/internal/guests/follow"
	waits      = "distsim/internal/guests/waits"
	guestConns = "distsim/internal/guests/conns"
	guestWords = "distsim/internal/guests/words"
	guestWiden = "distsim/internal/guests/widen"
	guestSuite = "distsim/internal/guests/suite"
	guestStdio = "distsim/internal/guests/stdio"
	container  = "distsim/internal/guests/container"
	rootfs     = "distsim/internal/guests/rootfs"
	oci        = "distsim/internal/oci"
	jvmOptions = "distsim/internal/guests/jvmoptions"
	bootCache  = "distsim/internal/checkpoints"
	tracee     = "distsim/sim/guest/internal/tracee"
	checkpoint = "distsim/sim/guest/internal/checkpoint"
	down       = "distsim/internal/down"
	kernel     = "distsim/internal/kernel"
	startup    = "distsim/internal/startup"
	semantics  = "distsim/internal/semantics"
	lazyRegexp = "distsim/internal/lazyregexp"
	rounds     = "distsim/internal/rounds"
	leading    = "distsim/internal/leading"
	reruns     = "distsim/internal/reruns"
	recovery   = "distsim/internal/recovery"
	sites      = "distsim/internal/sites"
	matrix     = "distsim/internal/matrix"
	lookahead  = "distsim/internal/lookahead"
	uncaught   = "distsim/internal/guests/uncaught"
	schedule   = "distsim/internal/schedule"
	hunt       = "distsim/internal/hunt"
	advice     = "distsim/internal/advice"
	evidence   = "distsim/internal/evidence"
	visualize  = "distsim/internal/visualize"
	names      = "distsim/internal/names"
	nodeNames  = "distsim/internal/nodenames"
	display    = "distsim/internal/display"
	wallClock  = "distsim/internal/wallclock"
	cause      = "distsim/internal/cause"
	textFile   = "distsim/internal/textfile"
	child      = "distsim/internal/child"
	simctl     = "distsim/cmd/simctl/internal/"
	mistakes   = "distsim/internal/mistakes/..."
	misuse     = "distsim/internal/misuse"
	safety     = "distsim/internal/safety"
	spelling   = "distsim/internal/spelling"
	observed   = "distsim/internal/observed"
	raftMirror = "distsim/internal/raftmirror"
	rewrite    = "distsim/internal/rewrite"
	jepsen     = "distsim/internal/jepsen"
	phrase     = "distsim/sim/transcript/phrase"
)

// Design is the import rules of the repository.
func Design() Rules {
	return Rules{
		Arrows: slices.Concat(simArrows(), internalArrows(), faultsArrows(), nodesArrows(), checkerArrows(), testdataArrows(), scenariosArrows(), cmdArrows(), adapters()),
		Soles: []Sole{
			{yaml, "distsim/faults/planfile and distsim/internal/figures", "plans are values, and YAML is one way to write them"},
			{gitdiff, "distsim/cmd/simctl/zoo", "bugs are patched in nowhere else"},
			{"github.com/compose-spec/...", simctl + "compose/project", "the rest of simctl sees Compose files as one checked value"},
			{registry, oci + "/...", "the rest of distsim sees an image as an index and its settings"},
			{"github.com/nats-io/...", "distsim/cmd/simfleet/broker", "a fleet needs little of its engine"},
			{"distsim/cmd/...", "distsim/cmd/...", "users of a library package would download what the commands need"},
			{"distsim/cmd/simfleet/...", "distsim/cmd/simfleet/...", "its server would double the time that simctl takes to build"},
		},
		Reach: []Reach{
			{"distsim/sim", []string{"std", "distsim/sim", history, role, hosted, volume, guests, kernel, startup, names, advice, evidence, semantics, schedule, display},
				"whoever imports sim compiles only the standard library"},
		},
	}
}

func simArrows() []Arrow {
	return []Arrow{
		{history, []string{"std", history},
			"a history is data that any checker can read"},
		{"distsim/sim", []string{"std", "distsim/sim/history", role, hosted, volume, guests, kernel, startup, names, advice, evidence, display, semantics},
			"the kernel knows no protocol, fault or checker"},
		{volume, []string{"std", guests, semantics},
			"the kernel imports it"},
		{hosted, []string{"std", volume, guests, evidence},
			"the kernel imports it"},
		{"distsim/sim/guest/...", []string{"std", semantics, "distsim/sim", history, hosted, volume, guests, guestTrace, guestSuite, guestStdio, container, rootfs, uncaught, jvmOptions, bootCache, startup, lazyRegexp, child, jepsen, observed, rewrite, misuse, advice, evidence, "distsim/sim/guest/...", "golang.org/x/sys/unix"},
			"a guest is a node like any other, and does not know how it is tested"},
		{"distsim/sim/guest/internal/system/...", []string{"std", semantics, "distsim/sim/guest/internal/system/..."},
			"it becomes a part of a guest's standard library"},
		{"distsim/sim/guest/internal/traffic", []string{"std", guests, lazyRegexp, "golang.org/x/net/http2/hpack"},
			"it turns bytes into text and facts, and cannot affect a guest"},
		{"distsim/sim/guest/internal/tracer/...", []string{"std", semantics, "distsim/sim/guest/internal/system/...", "distsim/sim/guest/internal/tracer/...", tracee, checkpoint, bootCache, rootfs, "golang.org/x/sys/unix",
			"golang.org/x/arch/x86/x86asm", "github.com/go-delve/delve/pkg/dwarf/frame"},
			"a tracer is a process of its own, and knows the simulator only through the system layer"},
		{"distsim/sim/guest/docker", []string{"std", "distsim/sim/guest", "distsim/sim/guest/internal/process", guests, container, oci},
			"only tests that run images compile the readers of those"},
		{tracee, []string{"std", "golang.org/x/sys/unix", "golang.org/x/arch/x86/x86asm"},
			"it only drives real processes"},
		{checkpoint, []string{"std", tracee, bootCache},
			"it records what is done to real processes, whatever that means"},
		{role, []string{"std"},
			"role names mean the same to faults, checkers and reports"},
		{"distsim/sim/transcript", []string{"std", "distsim/sim", role, phrase, guestTrace, nodeNames, wallClock},
			"a transcript is told from the trace alone"},
		{phrase, []string{"std", "distsim/sim"},
			"an event reads the same in every report"},
		{"distsim/sim/transcript/portable", []string{"std", "distsim/sim", history},
			"other builds read a run, so it knows no protocol"},
		{"distsim/sim/transcript/compare", []string{"std", "distsim/sim", "distsim/sim/transcript/portable", phrase, guests},
			"runs of any build and protocol compare"},
		{"distsim/sim/examples/...", []string{"std"},
			"it has only tests"},
		{"distsim/sim/explore", []string{"std", "distsim/sim"},
			"which runs there are is a matter of decisions alone"},
		{"distsim/sim/run/...", []string{"std", "distsim/internal/historypage", down, kernel, mistakes, display, semantics, "distsim/sim", history, phrase, "distsim/sim/run/...", "distsim/faults/...", "distsim/checker/...", input, guests, guestTrace, container, activity, waits, guestConns, guestWords, guestWiden, wallClock, spelling, reruns, startup, lazyRegexp, advice, evidence, names, nodeNames, misuse, child, hunt, schedule, rounds, cause, visualize, recovery, sites, matrix, lookahead},
			"a plan means one run, for every caller and every protocol"},
		{"distsim/sim/simtest/...", []string{"std", down, "distsim/sim", history, role, phrase, "distsim/sim/run/...", "distsim/sim/transcript", "distsim/sim/simtest/...", "distsim/faults/...", "distsim/checker/...", "distsim/internal/...", input, porcupine, rapid},
			"simtest drives any protocol, so it knows none"},
		{"distsim/sim/simtest/internal/fixtures/...", []string{"std", "distsim/sim", history, "distsim/nodes/wal/...", "distsim/checker/spec", "distsim/sim/simtest/internal/fixtures/kv"},
			"the fixtures are written as a user would, and do not know how they are tested"},
		{"distsim/sim/simtest/golden", []string{"std"},
			"what tests compare with files knows nothing of what they tell"},
		{"distsim/sim/simtest/sweep", []string{"std"},
			"how much of a test runs is no matter of what it tests"},
		{input, []string{"std"},
			"limits and escaping know nothing of what is read or printed"},
		{"distsim/sim/run/page", []string{"std", "distsim/sim", history, phrase, "distsim/sim/run", "distsim/sim/run/account", "distsim/checker", "distsim/checker/story", guestTrace, guestConns, nodeNames, wallClock, display, "distsim/faults"},
			"a page is of any run, and go tests write one too"},
	}
}

func internalArrows() []Arrow {
	return []Arrow{
		{guests, []string{"std", semantics, advice, evidence, startup},
			"the kernel imports it"},
		{semantics, []string{"std"},
			"the kernel imports it, and it becomes a part of a guest's standard library"},
		{observed, []string{"std", role},
			"a state is data, for guests and for invariants"},
		{raftMirror, []string{"std", "distsim/sim", role, observed, spelling, "distsim/nodes/raft/invariant", "distsim/nodes/raft/members"},
			"handlers, guests and course labs get the same invariants"},
		{rewrite, []string{"std", lazyRegexp},
			"it turns source files into source files"},
		{"distsim/internal/docexamples", []string{"std"},
			"it has only tests"},
		{lazyRegexp, []string{"std"},
			"it only defers work"},
		{mistakes, []string{"std", "distsim/sim", mistakes},
			"it only looks at nodes, and runs decide what follows"},
		{lookahead, []string{"distsim/sim", "distsim/checker"},
			"it is a record that runs and hunts pass on"},
		{recovery, []string{"std", "distsim/sim", semantics, sites},
			"planners and the runner both use it"},
		{uncaught, []string{"std", lazyRegexp},
			"it only reads lines"},
		{sites, []string{"std", "distsim/sim", guests, lazyRegexp},
			"it only names the requests that the network shows"},
		{matrix, []string{"std", "distsim/sim", recovery, sites},
			"it only lists cells and their results; the planners and the runner play them"},
		{schedule, []string{"std"},
			"it is only a table of seeds, which the planners and the runner read"},
		{rounds + "/survey", []string{"std", "distsim/sim", history, "distsim/sim/run", "distsim/faults", rounds},
			"Go tests and scenarios share it"},
		{"distsim/internal/historypage", []string{"std", history, input, "distsim/sim/run", "distsim/checker/...", visualize},
			"simctl and the process of a go test share it"},
		{down, []string{"std", "distsim/sim"},
			"the planners and the runner share its rule"},
		{leading, []string{"std", "distsim/sim", role, guests},
			"the planners and the measuring of a test must agree on which server leads"},
		{rounds, []string{"std", "distsim/sim", history, schedule},
			"it is what a test tells the fault planner, and plans nothing"},
		{reruns, []string{"std"},
			"it is only the arithmetic that a search and its announcement share"},
		{advice, []string{"std"},
			"the kernel imports it"},
		{visualize, []string{"std", history, input, porcupine},
			"the checker imports it"},
		{evidence, []string{"std"},
			"the kernel imports it"},
		{startup, []string{"std", semantics, advice, schedule},
			"the kernel imports it"},
		{kernel, []string{"std", guests, startup},
			"package sim imports it"},
		{names, []string{"std"},
			"the kernel imports it"},
		{nodeNames, []string{"std", "distsim/sim", history},
			"transcripts and stories import it"},
		{display, []string{"std"},
			"the kernel imports it"},
		{wallClock, []string{"std", "distsim/sim", guestTrace, lazyRegexp},
			"clocks are read from the trace alone"},
		{child, []string{"std"},
			"every go test that uses simtest compiles it"},
		{"distsim/internal/releases", []string{"std", child},
			"it only runs package managers, for the adapters"},
		{"distsim/internal/figures", []string{"std", child, yaml},
			"it turns recorded measurements into tables, and measures nothing"},
		{"distsim/internal/recording", []string{"std", "distsim/checker/story"},
			"it only holds summaries, which adapters write and lessons show"},
		{misuse, []string{"std"},
			"checkers import it"},
		{safety, []string{"std"},
			"checkers and invariants import it"},
		{guestStdio, []string{"std", "distsim/sim"},
			"it only connects simctl to the guests"},
		{rootfs, []string{"std"},
			"every tracer imports it"},
		{oci + "/...", []string{"std", container, rootfs, child, registry, oci + "/...", "github.com/gofrs/flock"},
			"it knows images, and no simulation"},
		{container, []string{"std", semantics, evidence, rootfs},
			"it only connects simctl to the guests"},
		{guestTrace, []string{"std", lazyRegexp, "distsim/sim", history, role, phrase, guests, startup},
			"transcripts and stories import it"},
		{activity, []string{"std", lazyRegexp, "distsim/sim", phrase, guests, guestTrace, guestConns, guestWords},
			"it only reads traces"},
		{follow, []string{"std", lazyRegexp, "distsim/sim", phrase, guests, guestTrace, guestConns, guestWords, activity},
			"it only chooses among the events of a trace"},
		{waits, []string{"std", lazyRegexp, "distsim/sim", phrase, guests, guestTrace, guestConns, guestWords, activity, evidence},
			"it only reads a trace and its snapshots"},
		{guests + "/tracetest", []string{"std", "distsim/sim", guests, guestWords},
			"the tests of every reader of traces import it"},
		{guestConns, []string{"std", lazyRegexp, "distsim/sim", guests, guestWords},
			"every reader of connections imports it"},
		{evidence + "/evidencetest", []string{"std", "distsim/sim", "distsim/checker/story", guests, evidence},
			"it must share no code with the rules that it checks"},
		{guestWords, []string{"std", lazyRegexp, "distsim/sim", phrase},
			"it only reads text"},
		{guests + "/stacks", []string{"std", phrase, guests},
			"it only shortens text"},
		{guestWiden, []string{"std", "distsim/faults", guests},
			"it only edits plans"},
		{guestSuite, []string{"std", "distsim/sim", guests},
			"it only connects simctl to the guests"},
		{"distsim/internal/shell", []string{"std", input},
			"it only quotes words"},
		{jepsen, []string{"std", history, spelling},
			"histories in EDN and in JSON spell operations alike, and every guest imports it"},
		{spelling, []string{"std"},
			"it only compares words"},
		{"distsim/internal/shrunk", []string{"std", "distsim/sim", phrase, "distsim/sim/run/...", "distsim/faults/..."},
			"go test and simctl say the same about a shrunk plan"},
		{textFile, []string{"std"},
			"it only decodes bytes"},
		{cause, []string{"std", semantics, lazyRegexp, "distsim/sim", phrase, input, "distsim/sim/run/...", "distsim/faults", "distsim/checker/...", evidence, textFile},
			"go test and hunts name a failure alike"},
		{hunt, []string{"std", "distsim/sim", matrix, "distsim/sim/run", phrase, "distsim/faults", "distsim/faults/near", "distsim/checker", advice, cause, input, startup, guestWiden, "distsim/internal/shrunk"},
			"go test and simctl run, group and judge seeds alike"},
		{"distsim/internal/analysis", []string{"std", "distsim/sim/run/...", "distsim/faults/...", "distsim/internal/shrunk", cause, reruns},
			"go test and simctl analyze a failure alike"},
		{"distsim/internal/...", []string{"std", "distsim/sim", phrase, "distsim/sim/run/...", "distsim/internal/..."},
			"what go test and simctl share knows neither of them"},
		{"distsim/internal/adaptertest", []string{"std", "distsim/sim", "distsim/faults/...", "distsim/scenarios", "distsim/sim/simtest/sweep", "distsim/internal/testlevel", "golang.org/x/sync/errgroup"},
			"it runs the scenarios of adapters, and knows none of their systems"},
	}
}

func faultsArrows() []Arrow {
	return []Arrow{
		{"distsim/faults/...", []string{"std", down, kernel, semantics, "distsim/sim", history, role, guests, guestTrace, container, startup, names, reruns, spelling, evidence, schedule, rounds, leading, recovery, sites, matrix, "distsim/faults"},
			"faults are values; they strike whatever runs"},
		{"distsim/faults/planfile", []string{"std", semantics, "distsim/sim", history, "distsim/faults", guests, input, textFile, spelling, yaml},
			"the codec is the only part of faults that sees YAML"},
	}
}

func nodesArrows() []Arrow {
	const shared = "what checks a protocol shares its rules with the checkers of histories"
	invariants := []string{"std", "distsim/sim", history, "distsim/nodes/...", safety}
	return []Arrow{
		{"distsim/nodes/...", []string{"std", "distsim/sim", history, "distsim/nodes/..."},
			"a system under test must not know how it is tested"},
		{"distsim/nodes/lock/invariant", invariants, shared},
		{"distsim/nodes/snowflake/invariant", invariants, shared},
		{"distsim/nodes/twopc/invariant", invariants, shared},
		{"distsim/nodes/events/saga", invariants, shared},
		{"distsim/nodes/client", []string{"std", "distsim/sim", history},
			"what all clients share knows none of their protocols"},
		{"distsim/nodes/twopc/bank", []string{"std", history},
			"what a participant remembers is data; it knows no world"},
		{"distsim/nodes/raft/log", []string{"std"},
			"a log is data; it knows neither disk nor network"},
		{"distsim/nodes/raft/members", []string{"std", "distsim/sim", "distsim/nodes/wal/record"},
			"a configuration is data; it knows no log"},
		{"distsim/nodes/events/segment", []string{"std", "distsim/sim", history, "distsim/nodes/wal/record"},
			"the files of a store know no replicated log"},
		{"distsim/nodes/wal/...", []string{"std", "distsim/sim", "distsim/nodes/wal/..."},
			"a write-ahead log knows no protocol that writes it"},
		{"distsim/nodes/wal/record", []string{"std"},
			"an encoding knows neither who uses it nor where it runs"},
	}
}

func checkerArrows() []Arrow {
	return []Arrow{
		{"distsim/checker/...", []string{"std", "distsim/sim", history, role, phrase, guestTrace, activity, follow, waits, guestWords, lazyRegexp, nodeNames, wallClock, "distsim/checker/...", misuse, safety, advice, evidence, visualize, porcupine},
			"a bug in a server must not hide in the checker that judges it"},
		{"distsim/checker/recorded", []string{"std", history, input, "distsim/checker/...", jepsen, lazyRegexp, misuse, spelling, phrase, advice, "golang.org/x/text/..."},
			"files from elsewhere come in any encoding"},
	}
}

func testdataArrows() []Arrow {
	return []Arrow{
		{"distsim/testdata/zoo", []string{"std"},
			"patches are data"},
		{"distsim/testdata/bugswitch", []string{"std"},
			"generated copies of any protocol import it"},
	}
}

func scenariosArrows() []Arrow {
	return []Arrow{
		{"distsim/scenarios/...", []string{"std", "distsim/sim", "distsim/sim/explore", "distsim/sim/run/...", history, "distsim/faults/...", "distsim/nodes/...", "distsim/checker/...", "distsim/scenarios/...", input},
			"scenarios put the parts together, and leave presentation to cmd"},
		{"distsim/scenarios/protocoltest", []string{"std", "distsim/sim", "distsim/sim/simtest", history, guests, observed, raftMirror, semantics, evidence, "distsim/sim/guest/operations", "distsim/nodes/...", "distsim/checker/...", "distsim/scenarios/internal/kit"},
			"it gives the parts of three scenarios to a user's go test"},
		{"distsim/scenarios/engine", []string{"std", rounds + "/...", matrix, "distsim/sim", "distsim/sim/explore", "distsim/sim/run/...", history, "distsim/faults/...", "distsim/nodes/client", "distsim/checker/...", input, advice, cause, evidence, hunt, lookahead, recovery},
			"the engine knows no scenario and no protocol"},
		{"distsim/scenarios/internal/...", []string{"std", "distsim/sim", "distsim/sim/explore", "distsim/sim/run/...", history, "distsim/faults/...", "distsim/nodes/...", "distsim/checker/...", "distsim/scenarios/engine", "distsim/scenarios/internal/kit"},
			"what families share is in kit"},
		{"distsim/scenarios/internal/scenariotest", []string{"std", "distsim/faults", "distsim/scenarios/engine", "distsim/sim/run", "distsim/sim/simtest/sweep", child},
			"helpers for tests know no family"},
	}
}

func cmdArrows() []Arrow {
	belowCommands := []string{"std", "distsim/sim/...", "distsim/faults/...", "distsim/checker", "distsim/scenarios", "distsim/internal/...", simctl + "files"}
	return []Arrow{
		{simctl + "files", []string{"std", child, input, "distsim/faults/..."},
			"a file knows nothing of what runs"},
		{simctl + "subject", slices.Concat(belowCommands, []string{"distsim/checker/spec", "distsim/nodes/snowflake", "distsim/cmd/simctl/export", "distsim/cmd/internal/projects", simctl + "compose/...", simctl + "instrument", simctl + "maelstrom/...", simctl + "revision", simctl + "sources"}),
			"what runs knows neither cobra nor what becomes of a failure"},
		{simctl + "failure", slices.Concat(belowCommands, []string{"distsim/checker/spec", "distsim/nodes/snowflake", simctl + "subject", "distsim/cmd/internal/guestbuild", "golang.org/x/sync/errgroup"}),
			"a failure takes one way, for every command and every kind of subject"},
		{"distsim/cmd/...", []string{"any"},
			"cmd is where everything meets"},
	}
}

// adapters lists the nodes that wrap a foreign library: each may import that one
// beside what all nodes may.
func adapters() []Arrow {
	return nil
}
