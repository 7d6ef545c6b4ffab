package cause

import (
	"slices"
	"testing"

	"distsim/checker"
	"distsim/internal/describe/story"
	"distsim/internal/run"
	"distsim/sim"
	"distsim/sim/history"
)

func violation(property, detail, stack string) run.Finding {
	return run.Finding{Violation: sim.Violation{Property: property, Detail: detail, Stack: stack}, Verdict: checker.Violated}
}

func stalled(property, detail string) run.Finding {
	f := violation(property, detail, "")
	f.Verdict = checker.Stalled
	return f
}

func verdict(property, detail string) run.Finding {
	f := violation(property, detail, "")
	f.Ops = make([]history.Op, 1)
	return f
}

// goStack is that of a goroutine in these functions.
func goStack(functions ...string) string {
	stack := "goroutine 7 [running]:\n"
	for _, f := range functions {
		stack += f + "(0xc000, {0x1, 0x2})\n\t/src/file.go:12 +0x1d\n"
	}
	return stack + "created by main.main in goroutine 1\n\t/src/main.go:9\n"
}

const nativeStack = "thread 3 (store) [tgkill]:\n??\n\t/lib/libc.so.6+0x8ae\nabort\n\t/lib/libc.so.6+0x264\nappend_entry.cold\n\t/bin/store+0x11\nmain\n\t/bin/store+0x99\n"

func TestNames(t *testing.T) {
	const nilPointer = "runtime error: invalid memory address or nil pointer dereference"
	for want, findings := range map[string][]run.Finding{
		"linearizable: stale read": {
			verdict("linearizable", `stale read: c2#70 get(k1) returned "c4#38" although c4#58 put(k1,"c4#58") was acknowledged`),
			verdict("linearizable", "stale read: c1#32 get(apples) returned nil although c1#27 delete(apples) was acknowledged"),
		},
		"serializable: G2-item": {verdict("serializable", "G2-item: c1#3 missed a write of c2#4")},
		"panic: " + nilPointer + ", in store.(*Log).append, called by store.(*Node).serve": {
			violation("panic", nilPointer, goStack("example.com/app/store.(*Log).append", "example.com/app/store.(*Node).serve.func1", "main.main")),
			violation("panic", nilPointer, goStack("runtime/debug.Stack", "example.com/app/store.recoverer", "panic", "runtime.sigpanic", "container/list.(*List).Back",
				"example.com/app/store/v2.(*Log).append", "example.com/app/store/v2.Start.(*Node).serve.func3.1", "distsim/sim.(*World).step")),
		},
		"panic: invalid uuid, in index.open, called by tree.Walk": {
			violation("panic", "invalid uuid", goStack("uuid.MustParse", "index.open", "index/internal/tree.Walk")),
			violation("panic", "invalid uuid", goStack("crypto/internal/rand.reader.Read", "debug/elf.Open", "embed.FS.Open", "index.open", "index/internal/tree.Walk")),
		},
		"panic: " + nilPointer + ", in main.flush": {violation("panic", nilPointer, goStack("main.flush[...]", "net/http.HandlerFunc.ServeHTTP"))},
		"panic: tocommit(…) is out of range …, in raft.(*raftLog).commitTo": {
			violation("panic", "tocommit(7) is out of range [lastIndex(3)]", goStack("log.(*Logger).Panicf", "go.etcd.io/raft/v3.(*DefaultLogger).Panicf", "go.etcd.io/raft/v3.(*raftLog).commitTo")),
		},
		"panic: store: SIGSEGV, in append_entry, called by main": {
			violation("panic", `store was killed by SIGSEGV at /bin/store+0x11`, nativeStack),
			violation("panic", `store was killed by SIGSEGV at /bin/store+0x19 after printing "a client has connected"`, nativeStack),
		},
		"exit: orders: cannot read …/wal: bad checksum at offset …, in main.load": {
			violation("exit", `orders exited with status 1 after printing "2024/01/01 00:00:03 cannot read /data/wal: bad checksum at offset 512"`, goStack("os.Exit", "log.Fatalf", "main.load")),
			violation("exit", `orders exited with status 1 after printing "{\"level\":\"fatal\",\"ts\":3.1,\"msg\":\"cannot read /var/lib/wal\",\"error\":\"bad checksum at offset 9\"}"`+
				" (unsupported calls that failed before: statx)", goStack("go.uber.org/zap.(*Logger).Fatal", "main.load")),
		},
		"exit: orders: address already in use": {violation("exit", `orders exited with status 1 after printing "[main] address already in use" and then "exiting now"`, "")},
		"panic: disk full":                     {violation("panic", `gave up; last error was "disk full"`, "")},
		"exit: orders exited with status …":    {violation("exit", "orders exited with status 3", "")},
		"starts: redis-server: Bad file format reading the append only file": {
			stalled("starts", `db keeps exiting: redis-server exited with status 1; its first error was "1:M 01 Jan 2024 00:00:02.113 # Bad file format reading the append only file", and its last line "bye" (5 times in a row)`),
		},
		"always: balance is positive": {violation("always: balance is positive", `the assertion at bank.go:40 is false, with {"balance":-3}`, "")},
		"check: a bell rings…":        {violation("check", "a\tbell\a\xff rings...\nand more", "")},
		"race: in main.read and main.write": {
			violation("race", "x has a data race: read at a.go:3 by goroutine 7", goStack("main.read")+"\n"+goStack("main.write")),
			violation("race", "x has a data race: write at a.go:9 by goroutine 2", goStack("main.write")+"\n"+goStack("main.read")),
		},
		"check: … has the items …, want …": {
			violation("check", "n1 has the items [a b], want []", ""),
			violation("check", "replica has the items [[1] {x}], want [c]; so has n3", ""),
		},
		"operations-return: acquire does not return": {
			stalled("operations-return", "c1 acquire(report) has not returned 1m40s after the last fault healed; it began at 26ms"),
			stalled("operations-return", "c3 acquire(jobs) has not returned 9s after the last fault healed; it began at 1s; it is late, not lost: the time was up"),
		},
		"clients-finish: dial tcp …: connection refused": {
			stalled("clients-finish", "c1 has not ended 1m after the last fault healed, and has had no successful operation for 1m; its last error was: dial tcp 10.0.0.1:6379: connection refused"),
		},
	} {
		for _, f := range findings {
			if got := Name(&f, []string{"replica", "orders"}, ""); got != want {
				t.Errorf("%s\n got %s\nwant %s", f.Detail, got, want)
			}
		}
	}
}

func names(all []Cause) (out []string) {
	for _, c := range all {
		out = append(out, c.Released)
	}
	return out
}

func TestCausesOfARun(t *testing.T) {
	open := run.Finding{Violation: sim.Violation{Property: "fair", Detail: "undecided: no audit ran"}, Verdict: checker.Unknown}
	stuck, stale := stalled("operations-return", "c1 get(k1) has not returned 1m after the last fault healed"), verdict("linearizable", "stale read: …")
	waits := []*story.Story{{Property: "operations-return", Waits: []story.Wait{{Key: "waits for a reply"}, {Key: "waits for a mutex in pool.get"}, {Key: "reads in pool.dial", Aside: true}}}}
	for _, tt := range []struct {
		facts run.Facts
		want  []string
	}{
		{run.Facts{Findings: []run.Finding{stuck, open}}, []string{"operations-return: waits for a mutex in pool.get"}},
		{run.Facts{Findings: []run.Finding{{Violation: sim.Violation{Property: "check", Detail: "money is missing"}, Verdict: checker.Violated}, open}},
			[]string{"check: money is missing", "fair: inconclusive"}},
		{run.Facts{Findings: []run.Finding{stale, open, stale}}, []string{"linearizable: stale read", "fair: inconclusive"}},
		{run.Facts{Findings: []run.Finding{stuck, open}, Declared: []run.Declared{{Property: "operations-return", Promise: run.Occasionally}}}, []string{"fair: inconclusive"}},
	} {
		if got := names(Of(&run.Result{Facts: tt.facts}, waits)); !slices.Equal(got, tt.want) {
			t.Errorf("got %q, want %q", got, tt.want)
		}
	}
}

func TestRootOfAChainOfWaits(t *testing.T) {
	inCode := story.Wait{Node: "c1", Key: "waits in a select in lock.(*Locker).Take"}
	silent := func(node string) story.Wait { return story.Wait{Node: node, Key: "no longer sends POP"} }
	ended := story.Wait{Node: "n2", Key: "no longer runs main.consume", Aside: true}
	for want, waits := range map[string][]story.Wait{
		inCode.Key:            {inCode, silent("c2")},
		"no longer sends POP": {{Node: "c1", Key: "has operations that keep failing"}, silent("c2"), ended},
		"no longer sends POP, and no longer runs main.consume": {inCode, silent("n2"), ended},
	} {
		if got := rootWait(waits, []string{"c1", "c2"}); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
