package main

// sections lists all that is measured. The columns of a row are:
//
//	goal, unit, source, metric, text
func sections() []section {
	return []section{
		{"kernel", "the kernel, per event over the reference loop", kernelRows()},
		{"hunts", "hunts and enumeration", huntRows()},
		{"growth", "growth of the time per event", growthRows()},
		{"memory", "traces and memory", memoryRows()},
		{"parallel", "two processors over one", parallelRows()},
		{"peers", "CPU time of peers over ours", peerRows()},
		{"release", "speed over commit " + released, releaseRows()},
	}
}

func kernelRows() []row {
	return []row{
		{atMost(1.7), times, inSim("W1"), "ratio:handlers", "W1 with handlers, loss and hash"},
		{atMost(2.2), times, inSim("Faults"), "ratio:faults", "W1 with a rule on every link"},
		{atMost(2), times, inSim("W1Any"), "ratio:any", "W1 with plain values as messages"},
		{atMost(3.5), times, inSim("Procs"), "ratio:coroutines", "W1 with coroutines as nodes"},
		{atMost(0.75), times, inSim("W1"), "ratio:bare", "a bare loop on the kernel's queue"},
		{goal{}, nanos, inSim("W1"), "ns/event:frozen", "the reference loop itself"},
	}
}

func huntRows() []row {
	return []row{
		{atMost(12), times, inScenarios("Event/raft"), "ratio:hunt", "an event of hunt raft, over the reference loop"},
		{atMost(12), times, inScenarios("Event/lock"), "ratio:hunt", "an event of hunt lock"},
		{atMost(18), times, inScenarios("Event/twopc"), "ratio:hunt", "an event of hunt twopc"},
		{goal{}, count, inScenarios("Cases/alone"), "ratio:case", "a case of twopc-exhaustive (alone, 2 participants), in events of the reference loop"},
		{atLeast(10_000), count, inScenarios("Cases/alone"), "per-second:case", "such cases per CPU-second"},
		{goal{}, count, inScenarios("Cases/backup"), "ratio:case", "a case of twopc-exhaustive (backup, 2 participants), in events of the reference loop"},
		{atLeast(10_000), count, inScenarios("Cases/backup"), "per-second:case", "such cases per CPU-second"},
	}
}

func growthRows() []row {
	return []row{
		{atMost(1.5), times, inSim("Nodes/100"), "ratio:100", "5 → 100 nodes"},
		{atMost(3), times, inSim("Nodes/1000"), "ratio:1000", "5 → 1,000 nodes"},
		{atMost(6), times, inSim("Nodes/10000"), "ratio:10000", "5 → 10,000 nodes"},
		{atMost(1.3), times, inSim("QueueGrowth"), "ratio:1k", "queue, 64 → 1,000 pending events"},
		{atMost(8), times, inSim("QueueGrowth"), "ratio:1M", "queue, 64 → 1,000,000 pending events"},
		{atMost(1.3), times, benchmark{"nodes/kv", "W2Growth", "1x", 1}, "ratio:100k", "W2, 10,000 → 100,000 operations"},
	}
}

func memoryRows() []row {
	memory := benchmark{"sim", "Memory", "1x", 1}
	return []row{
		{atMost(1.4), times, inSim("FullTrace"), "ratio:full", "W1 with every record kept, over W1"},
		{atMost(16), size, inSim("FullTrace"), "bytes/event", "an event of that trace"},
		{atMost(64 << 10), size, memory, "bytes/world-of-5", "a world of five nodes after a hundred events"},
		{atMost(8 << 10), size, memory, "bytes/node-of-10000", "a node, in a world of 10,000 with 64 peers each"},
	}
}

func parallelRows() []row {
	return []row{
		{atLeast(1.8), times, benchmark{"sim", "Parallel", "1s", 2}, "ratio:one-by-one", "two worlds at once, with equal hashes"},
		{atLeast(1.8), times, benchmark{"internal/hunt/engine/endtoend", "Hunt", "1x", 2}, "ratio:j2", "hunt raft -j 2"},
		{goal{}, times, benchmark{"sim", "Processors", "1s", 2}, "ratio:one-by-one", "two bare loops: what this machine allows now"},
	}
}

func peerRows() []row {
	return []row{
		{atLeast(10), times, peer("turmoil"), "over:handlers", "W1 on turmoil"},
		{atLeast(10), times, peer("turmoil"), "over:faults", "the same, over ours with a rule on every link"},
		{atLeast(10), times, peer("madsim"), "over:handlers", "W1 on madsim"},
		{atLeast(10), times, peer("madsim"), "over:faults", "the same, over ours with a rule on every link"},
		{atLeast(10), times, inSim("Rivals"), "ratio:synctest", "W1 in testing/synctest"},
		{atLeast(1), times, benchmark{"adapters/etcdraft", "W2", "3x", 1}, "ratio:etcd", "W2 with etcd/raft and its adapter"},
	}
}

// releaseRows leave out seed 160, whose run a fix of nodes/wal has changed.
func releaseRows() []row {
	hunt := func(scenario string) source {
		return besideRelease{args: "hunt " + scenario + " -j 1 --seeds 201-500", extra: "--shape default", turns: 2}
	}
	cases := besideRelease{args: "run twopc-exhaustive --set protocol=alone --set participants=2", turns: 1}
	return []row{
		{atLeast(2), times, hunt("raft"), "speedup", "hunt raft"},
		{atLeast(2), times, hunt("lock"), "speedup", "hunt lock"},
		{atLeast(2), times, hunt("twopc"), "speedup", "hunt twopc"},
		{atLeast(10), times, cases, "speedup", "twopc-exhaustive (alone, 2 participants)"},
	}
}

func inSim(name string) benchmark       { return benchmark{"sim", name, "1s", 1} }
func inScenarios(name string) benchmark { return benchmark{"scenarios", name, "3x", 1} }
