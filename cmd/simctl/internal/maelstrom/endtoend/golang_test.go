package maelstrom_test

import (
	"encoding/json"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/cmd/simctl/internal/maelstrom"
	"distsim/internal/dev/outlinetest"
	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
	"distsim/internal/explain/outline"
	"distsim/internal/hunt/engine"
	"distsim/internal/run"
)

// goSolutions has a package of testdata/maelstrom/go, and its arguments, for each challenge.
var goSolutions = map[string]string{
	"1":               "echo",
	"2":               "ids",
	"3a":              "broadcast",
	"3b":              "broadcast",
	"3c":              "broadcast",
	"3d":              "broadcast -star",
	"3e":              "broadcast -star -batch 400ms",
	"4":               "counter",
	"5a":              "kafka -store memory",
	"5b":              "kafka -store shared",
	"5c":              "kafka -store sharded",
	"6a":              "txn",
	"6b":              "txn",
	"6c":              "txn",
	"g-set":           "broadcast -star",
	"pn-counter":      "counter",
	"lin-kv":          "kv",
	"txn-list-append": "lists",
}

// goMistakes are found with the challenge's own flags. The report names the property.
var goMistakes = []struct{ challenge, name, property string }{
	{"1", "debug-print", "protocol"},
	{"1", "send-not-reply", "each-operation-succeeds"},
	{"2", "name-before-init", "unique-ids"},
	{"2", "timestamp", "unique-ids"},
	{"3a", "reuse-request", "each-operation-succeeds"},
	{"3a", "lost-append", "no-lost-item"},
	{"3b", "one-hop", "no-lost-item"},
	{"3b", "forward-all", "message-storm"},
	{"3c", "no-retry", "no-lost-item"},
	{"3c", "three-tries", "no-lost-item"},
	{"3d", "one-way", "no-lost-item"},
	{"3d", "random-peers", "no-lost-item"},
	{"3e", "clear-on-ack", "no-lost-item"},
	{"3e", "full-batch", "no-lost-item"},
	{"4", "read-then-write", "counter-exact"},
	{"4", "stale-read", "counter-exact"},
	{"5a", "poll-after", "no-lost-write"},
	{"5a", "relative-offsets", "one-message-per-offset"},
	{"5b", "read-then-write", "one-message-per-offset"},
	{"5b", "first-offset", "one-message-per-offset"},
	{"5c", "seeded-hash", "one-message-per-offset"},
	{"5c", "cached-offset", "one-message-per-offset"},
	{"6a", "zero-for-missing", "extra/read-uncommitted"},
	{"6a", "only-reads", "extra/well-formed-responses"},
	{"6b", "wait-for-peers", "availability"},
	{"6b", "arrival-order", "extra/replicas-converge"},
	{"6c", "write-by-write", "read-committed"},
	{"6c", "first-write-wins", "read-committed"},
}

// goals are the limits that two challenges set on the messages per operation and on the stable latency.
var goals = map[string]struct {
	messages        float64
	median, maximum time.Duration
}{
	"3d": {30, 400 * time.Millisecond, 600 * time.Millisecond},
	"3e": {20, time.Second, 2 * time.Second},
}

func goSolution(challenge string, more ...string) solution {
	words := strings.Fields(goSolutions[challenge])
	return solution{challenge: challenge, bin: "testdata/maelstrom/go/" + words[0], args: append(words[1:], more...)}
}

// solves is passes, and also requires the goals of the challenge.
func (s solution) solves(t *testing.T, from, to int) {
	t.Helper()
	goal, ok := goals[s.challenge]
	if !ok {
		s.passes(t, from, to)
		return
	}
	s.flags += " --json"
	out := s.passes(t, from, to)
	var report struct{ Measures []engine.Spread }
	if err := json.NewDecoder(strings.NewReader(out[max(0, strings.Index(out, "{")):])).Decode(&report); err != nil {
		t.Fatal(err)
	}
	measures := map[string]*engine.Spread{}
	for _, m := range report.Measures {
		measures[m.Name] = &m
	}
	if messages, ok := measures["msgs-per-op"].Mean(); !ok || messages >= goal.messages {
		t.Errorf("%.2f messages per operation, want fewer than %v", messages, goal.messages)
	}
	stable := measures["stable-latency"].Times
	if median, maximum := time.Duration(stable.P50), time.Duration(stable.Max); median <= 0 || median >= goal.median || maximum >= goal.maximum {
		t.Errorf("the stable latency has the median %v and the maximum %v, want less than %v and %v", median, maximum, goal.median, goal.maximum)
	}
}

func TestGoPassesEachWorkload(t *testing.T) {
	needs(t)
	for _, challenge := range []string{"1", "2", "3d", "4", "5b", "6c", "g-set", "pn-counter", "lin-kv", "txn-list-append"} {
		t.Run(challenge, func(t *testing.T) {
			s := goSolution(challenge)
			s.flags = "--time-limit 1 --rate 50"
			s.solves(t, 1, 1)
		})
	}
}

func TestGoMistakeIsFound(t *testing.T) {
	needs(t)
	goSolution("3c", "-mistake", "no-retry").fails(t, false, "violates no-lost-item")
}

func TestOutlineObeysTheLaws(t *testing.T) {
	needs(t)
	s := goSolution("3c", "-mistake", "no-retry")
	s.flags = "--node-count 2 --time-limit 1 --rate 5 --nemesis-interval 0.3"
	subject, plan := maelstrom.Scenario().Subject(), s.plan()
	for plan.Seed = 1; plan.Seed <= 20; plan.Seed++ {
		r, err := subject.Run(plan, run.Options{Records: true})
		if err != nil {
			t.Fatal(err)
		}
		if r.Headline() == nil {
			continue
		}
		told := outline.Of(subject, r, r.Headline().Property, outline.Options{Budget: 3_000_000})
		t.Log(outline.Text(told, r.Headline(), 0))
		if err := (outlinetest.Told{Subject: subject, Run: r, Outline: told}).Laws(); err != nil || !strings.HasPrefix(told.Tested, "Tested") {
			t.Errorf("%s: %v", told.Tested, err)
		}
		return
	}
	t.Error("no seed fails")
}

func TestJUnitHasTheOutline(t *testing.T) {
	needs(t)
	file := filepath.Join(t.TempDir(), "junit.xml")
	out, _ := simctl(t, bad("wrong payload").command(t, "--seeds", "1", "--no-explain", "--junit", file)...)
	if data, err := os.ReadFile(file); err != nil || !strings.Contains(string(data), "✗") {
		t.Errorf("the file lacks the row of the violation: %v\n%s\n%s", err, data, out)
	}
}

func TestSweepGoSolutions(t *testing.T) {
	testlevel.FurtherOnly(t)
	needs(t)
	for _, challenge := range slices.Sorted(maps.Keys(goSolutions)) {
		t.Run(challenge, func(t *testing.T) {
			t.Parallel()
			from, to := seeds(t, 200, 1)
			goSolution(challenge).sized(t, 1000, 3).solves(t, from, to)
		})
	}
}

func TestSweepGoRepeats(t *testing.T) {
	needs(t)
	from, to := seeds(t, 100, 2)
	goSolution("3c").repeats(t, from, to)
}

func TestSweepGoMistakesAreFound(t *testing.T) {
	sweep.Only(t)
	needs(t)
	found := map[string]bool{}
	for _, m := range goMistakes {
		if found[m.property] && !testlevel.Further(t) {
			continue
		}
		found[m.property] = true
		t.Run(m.challenge+"/"+m.name, func(t *testing.T) {
			t.Parallel()
			want := []string{"violates " + m.property}
			if maelstrom.IsExtra(m.property) {
				want = []string{m.property + ", in "}
			}
			if !maelstrom.SpeaksForItself(m.property) && explainsAll(t) {
				want = append(want, "✗")
			}
			seconds := 0.75
			if m.name == "seeded-hash" { // in a shorter run, its circling requests are reported as a storm
				seconds = 3
			}
			goSolution(m.challenge, "-mistake", m.name).sized(t, 1000, seconds).sized(t, 100, 3).fails(t, explainsAll(t), want...)
		})
	}
}

// Some authors keep all their programs in one folder, and build each with go build FILE.
func TestSweepGoExecutableOfOneFileAmongSeveral(t *testing.T) {
	sweep.Only(t)
	needs(t)
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS(root+"/testdata/maelstrom/go")); err != nil {
		t.Fatal(err)
	}
	if err := os.Rename(dir+"/ids/main.go", dir+"/echo/ids.go"); err != nil {
		t.Fatal(err)
	}
	if out, err := exec.Command("go", "build", "-C", dir, "-o", "program", "echo/main.go").CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	solution{challenge: "1", bin: dir + "/program"}.passes(t, 1, 1)
	solution{challenge: "2", bin: dir + "/echo/ids.go", flags: "--rate 1"}.passes(t, 1, 1)
}
