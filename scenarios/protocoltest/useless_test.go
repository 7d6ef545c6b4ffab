package protocoltest_test

import (
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/testlevel"
	"distsim/scenarios/protocoltest"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/sim/simtest"
)

// The law of this file is that no useless system gets a clean pass from a kit, and no correct one a doubt.

// A filter says whether an operation of a client reaches a correct system. The others get no answer.
type filter func(p *sim.Proc, kind string) bool

var filters = map[string]filter{
	"correct":            func(*sim.Proc, string) bool { return true },
	"refuses-everything": func(*sim.Proc, string) bool { return false },
	"refuses-writes":     func(_ *sim.Proc, kind string) bool { return kind == "read" },
	"refuses-reads":      func(_ *sim.Proc, kind string) bool { return kind != "read" },
	"refuses-removals":   func(_ *sim.Proc, kind string) bool { return kind != "removal" },
	"serves-one-client":  func(p *sim.Proc, _ string) bool { return p.ID() != sim.Client(2) && p.ID() != sim.Client(3) },
}

type kit interface {
	Config() simtest.Config
	Build(*sim.World)
}

// A kitRow makes a kit with a filter, and says for each filter how the test tells of it.
type kitRow struct {
	with     func(filter) kit
	violates map[string]string // a property
	says     map[string]string // a pattern of the summary
}

const (
	saysRaces = `not tested(.*\n)*.*races between clients`
	saysNever = `(?s)Reason: no %s succeeded.*: INCONCLUSIVE.*\nFAIL\n`
)

var (
	storeViolates = map[string]string{"refuses-everything": "progress", "refuses-writes": "progress", "refuses-reads": "audit"}
	storeSays     = map[string]string{"serves-one-client": saysRaces}
)

// hurry makes the clients of a store give up sooner, since its servers send heartbeats while they wait.
const hurry = 8

var kits = map[string]kitRow{
	"Store": {func(f filter) kit {
		s := myChain
		s.Timeout, s.Call = s.Timeout/hurry, filteredStore(f, s.Call)
		return s
	}, storeViolates, storeSays},
	"Raft": {func(f filter) kit {
		r := myRaft
		r.Timeout, r.Call = r.Timeout/hurry, filteredStore(f, r.Call)
		return r
	}, storeViolates, storeSays},
	"Set": {func(f filter) kit {
		s := mySet
		s.Call = func(p *sim.Proc, to sim.NodeID, id history.ID, op ops.CRDT) (ops.CRDTValue, bool) {
			if !f(p, map[ops.CRDTKind]string{ops.Members: "read", ops.Remove: "removal"}[op.Kind]) {
				p.Sleep(s.Timeout)
				return ops.CRDTValue{}, false
			}
			return mySet.Call(p, to, id, op)
		}
		return s
	}, map[string]string{"refuses-everything": "audit", "refuses-reads": "audit"}, map[string]string{
		"refuses-writes":    fmt.Sprintf(saysNever, "insert"),
		"refuses-removals":  fmt.Sprintf(saysNever, "remove"),
		"serves-one-client": saysRaces,
	}},
	"TwoPhaseCommit": {func(f filter) kit {
		c := myBank
		c.Call = func(p *sim.Proc, to sim.NodeID, id history.ID, tx ops.Transaction) ([]int64, protocoltest.TxState) {
			if !f(p, map[bool]string{true: "read"}[tx.ReadOnly()]) {
				p.Sleep(c.Timeout)
				return nil, protocoltest.Unknown
			}
			return myBank.Call(p, to, id, tx)
		}
		return c
	}, map[string]string{
		"refuses-everything": "audit", "refuses-reads": "audit", "refuses-writes": "serves-clients", "serves-one-client": "serves-clients",
	}, nil},
	"Lock": {func(f filter) kit {
		l := myLock
		l.Client = func(p *sim.Proc) protocoltest.LockClient { return filteredLock{myLock.Client(p), p, f} }
		return l
	}, map[string]string{"refuses-everything": "audit", "serves-one-client": "serves-clients"}, map[string]string{
		"refuses-removals": fmt.Sprintf(saysNever, "release"),
	}},
}

// lawOfGuests has the same law for the kits that need real programs.
const lawOfGuests = "../internal/guestkits/useless_test.go"

type storeCall = func(p *sim.Proc, to sim.NodeID, id history.ID, op ops.Op) (ops.Result, bool)

func filteredStore(f filter, call storeCall) storeCall {
	return func(p *sim.Proc, to sim.NodeID, id history.ID, op ops.Op) (ops.Result, bool) {
		if !f(p, map[ops.Kind]string{ops.Get: "read"}[op.Kind]) {
			return ops.Result{}, false
		}
		return call(p, to, id, op)
	}
}

type filteredLock struct {
	protocoltest.LockClient
	p      *sim.Proc
	passes filter
}

func (l filteredLock) Acquire() (uint64, bool) {
	if !l.passes(l.p, "") {
		l.p.Sleep(leaseTime / 2)
		return 0, false
	}
	return l.LockClient.Acquire()
}

func (l filteredLock) Release() bool { return l.passes(l.p, "removal") && l.LockClient.Release() }

const pairVar = "PROTOCOLTEST_PAIR"

func (r kitRow) test(system string) (simtest.Config, func(*sim.World)) {
	k := r.with(filters[system])
	cfg := k.Config()
	cfg.Seeds, cfg.Faults.Kinds = 10, []faults.Kind{"crash"} // a summary needs so many seeds to name a gap
	if r.violates[system] == "audit" {                       // which is tried for so long
		cfg.Quiet = 10 * time.Second
	}
	return cfg, k.Build
}

func TestUselessSystemFailsAKit(t *testing.T) {
	testlevel.Costly(t)
	for name, row := range kits {
		for system, property := range row.violates {
			cfg, build := row.test(system)
			mutant{name + "/" + system, property}.detect(t, cfg, build)
		}
	}
}

// TestNoUselessSystemPassesAKit starts itself for each pair, to read the summary.
func TestNoUselessSystemPassesAKit(t *testing.T) {
	if name, system, isChild := strings.Cut(os.Getenv(pairVar), "/"); isChild {
		cfg, build := kits[name].test(system)
		simtest.Run(t, cfg, func(_ *testing.T, w *sim.World) { build(w) })
		return
	}
	testlevel.Costly(t)
	doubt := regexp.MustCompile(`FAIL|note  |no run exercised|races between|survives a restart|never succeeded`)
	for name, row := range kits {
		for _, system := range append(slices.Sorted(maps.Keys(row.says)), "correct") {
			t.Run(name+"/"+system, func(t *testing.T) {
				t.Parallel()
				out := outputOfChild(t, "TestNoUselessSystemPassesAKit", pairVar+"="+name+"/"+system, "SIM_SHRINK=0")
				if system == "correct" && (doubt.MatchString(out) || !strings.Contains(out, ": PASS")) || !regexp.MustCompile(row.says[system]).MatchString(out) {
					t.Errorf("the output does not fit the system, want %q:\n%s", row.says[system], out)
				}
			})
		}
	}
}

// outputOfChild runs a test of this binary with some variables.
func outputOfChild(t *testing.T, test string, env ...string) string {
	t.Helper()
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command(self, "-test.run=^"+test+"$")
	inherited := slices.DeleteFunc(os.Environ(), func(v string) bool { return strings.HasPrefix(v, "SIM_") })
	cmd.Dir, cmd.Env = t.TempDir(), append(inherited, env...)
	out, err := cmd.CombinedOutput()
	if cmd.ProcessState == nil {
		t.Fatal(err)
	}
	return string(out)
}

func TestEveryKitIsInTheLaw(t *testing.T) {
	files, _ := filepath.Glob("*.go") // without any, the lists differ
	build := regexp.MustCompile(`(?m)^func \(\w+ \*?([A-Z]\w*)\) Build\(`)
	var shipped []string
	for _, file := range files {
		source, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, match := range build.FindAllStringSubmatch(string(source), -1) {
			shipped = append(shipped, match[1])
		}
	}
	listed := slices.Collect(maps.Keys(kits))
	source, _ := os.ReadFile(lawOfGuests) // likewise
	for _, match := range regexp.MustCompile(`"(Guest\w+)/refuses-everything"`).FindAllSubmatch(source, -1) {
		listed = append(listed, string(match[1]))
	}
	slices.Sort(shipped)
	slices.Sort(listed)
	if !slices.Equal(shipped, listed) {
		t.Errorf("the kits are %v, but the law has %v; give each a row", shipped, listed)
	}
}
