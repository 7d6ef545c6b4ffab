package engine

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/cmd/simctl/internal/challenge"
	"distsim/cmd/simctl/internal/whatif"
	"distsim/internal/dev/testlevel"
	"distsim/scenarios"
	"distsim/sim"
)

// trials have, for each challenge, the reading of its task and the scripts that random students roughly follow.
// In a step, N is a random server, C a client and V a new value.
var trials = map[string]struct {
	task    task
	scripts []string
	noise   string
}{
	"split-brain": {lastRun(losesWrite), []string{
		"split n1; wait 400ms; request C to n2 put: {key: x, value: V}; wait 200ms; heal",
		"split n3; wait 400ms; request C to n3 put: {key: x, value: V}; wait 200ms; heal",
		"split n1; wait 400ms; request c1 to n2 put: {key: x, value: V}; wait 17ms; drop n2; heal",
		"split n1; wait 400ms; request c1 to n2 put: {key: x, value: V}; wait 2ms; crash c1; wait 200ms; heal",
		"crash n1; wait 400ms; request C to n2 put: {key: x, value: V}; wait 200ms; restart n1",
	}, "split N; heal; crash n1; restart n1; pause N; resume N; drop N; request C to N put: {key: x, value: V}; wait 300ms"},
	"livelock": {curesLivelock, []string{
		"crash n1; wait 520ms; restart n1; wait 600ms; skew n2 rate 0.5; skew n3 rate 0.5",
		"crash n1; wait 520ms; restart n1; wait 600ms; skew n2,n3 rate 0.5",
	}, "split N; heal; crash N; restart N; skew N rate 2; skew N step 1s; wait 300ms"},
	"blocked-commit": {lastRun(blocksCommit), []string{
		"request c1 to n1 transfer: {a1: -30, a2: 30}; until n2 transactions prepared; crash n1",
		"request c1 to n1 transfer: {a1: -30, a2: 30}; until n2 transactions prepared; split n1; wait 1500ms; heal",
		"request c1 audit: [a1, a2]; wait 12ms; pause n1",
	}, "split N; heal; crash N; restart N; pause N; resume N; drop N; wait 700ms"},
	"two-holders": {lastRun(hasTwoHolders), []string{
		"skew c1 rate 0.5; request c1 acquire: {lock: l1}; wait 500ms; split c1; request c2 acquire: {lock: l1}",
		"request c1 acquire: {lock: l1}; wait 500ms; pause c1; request c2 acquire: {lock: l1}",
	}, "heal; crash N; restart N; crash c1; skew N rate 2; skew C rate 0.96; skew N rate 1.001; skew N step 1s; fire N; request C release: {lock: l1}; wait 300ms"},
	"figure-8": {lastRun(overwritesCommitted), []string{
		"split n1; request c1 put: {key: x, value: V}; until n3 raft.role leader; split n3; until n1 raft.commit 2; split n1",
	}, "heal; crash N; restart N; pause N; drop N; wait 30ms"},
}

// The page says "Solved" exactly if the task is done; tasks_test.go has the other opinion.
func TestSweepChallengesAgreeWithTheirTasks(t *testing.T) {
	sequences := testlevel.Pick(t, 10, 200, 1000)
	for _, c := range challenge.All() {
		t.Run(c.Name, func(t *testing.T) {
			w := &walker{T: t, Rand: rand.New(rand.NewPCG(1, 1)), engine: &Engine{Scenarios: scenarios.All()}, challenge: c, solved: map[string]bool{}}
			for len(w.solved) < sequences {
				w.walk()
			}
			solved := 0
			for _, yes := range w.solved {
				if yes {
					solved++
				}
			}
			t.Logf("%d of %d sequences solve it", solved, len(w.solved))
			if least := sequences / 25; solved < least || len(w.solved)-solved < least {
				t.Errorf("want at least %d that solve it, and as many that do not", least)
			}
		})
	}
}

// walker is a student who follows a script carelessly.
type walker struct {
	*testing.T
	*rand.Rand
	engine    *Engine
	challenge *challenge.Challenge
	solved    map[string]bool // by sequence of moves

	path    whatif.Path
	cursor  sim.Time
	now     played
	history []played
}

func (w *walker) oneOf(list []string) string { return list[w.IntN(len(list))] }

func (w *walker) walk() {
	trial := trials[w.challenge.Name]
	start, err := w.engine.execute(w.challenge.Start)
	if err != nil {
		w.Fatal(err)
	}
	w.path, w.now, w.history = w.challenge.Start, played{Result: start.Result}, nil
	w.cursor = sim.Time(500+w.IntN(1000)) * sim.Time(time.Millisecond)
	noise := strings.Split(trial.noise, "; ")
	for step := range strings.SplitSeq(w.oneOf(trial.scripts), "; ") {
		if w.IntN(7) == 0 {
			w.step(w.oneOf(noise))
		}
		if w.IntN(15) > 0 {
			w.step(step)
		}
	}
	for range w.IntN(3) {
		w.cursor += sim.Time(w.IntN(1500)) * sim.Time(time.Millisecond)
		w.step(w.oneOf(noise))
	}
}

func (w *walker) step(step string) {
	step = strings.NewReplacer("N", fmt.Sprint("n", 1+w.IntN(3)), "C", fmt.Sprint("c", 1+w.IntN(2)), "V", fmt.Sprint("v", len(w.history))).Replace(step)
	trace := w.now.Trace
	switch words := strings.Fields(step); words[0] {
	case "wait":
		d, _ := time.ParseDuration(words[1])
		w.cursor += sim.Time(d)
	case "until":
		shows := func(f sim.Field) bool {
			return f.Name == words[2] && (strings.HasSuffix(f.Text, words[3]) || fmt.Sprint(f.Int) == words[3])
		}
		for _, r := range trace.Records() {
			if r.At > w.cursor && r.Node.String() == words[1] && slices.ContainsFunc(r.Fields, shows) {
				w.cursor = r.At
				break
			}
		}
	case "drop":
		for _, r := range trace.Records() {
			if r.Kind == sim.KindSend && r.Node.String() == words[1] && r.Peer != r.Node && r.At <= w.cursor && r.Due > w.cursor {
				w.move("drop " + whatif.Name(trace, &r))
			}
		}
	default:
		w.move(step)
	}
}

// move skips one that the page refuses, and otherwise compares the two verdicts.
func (w *walker) move(text string) {
	w.cursor += sim.Time(time.Microsecond)
	path := whatif.Path{Origin: w.path.Origin, Changes: append(slices.Clip(w.path.Changes), fmt.Sprintf("%s at %v", text, time.Duration(w.cursor)))}
	run, err := w.engine.execute(path)
	if err != nil {
		return
	}
	w.path, w.now = path, played{append(slices.Clip(w.now.moves), handMove{text, w.cursor}), run.Result}
	w.history = append(w.history, w.now)
	got, err := w.engine.attempt(w.challenge.Name, path)
	if err != nil {
		w.Fatal(err)
	}
	sequence, want := strings.Join(path.Changes, "; "), trials[w.challenge.Name].task(w.history)
	w.solved[sequence] = want
	if got.Solved != want {
		w.Errorf("%s:\nthe task is done: %t, but the page says %t: %s", sequence, want, got.Solved, got.Text)
	}
}
