package redis

import (
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"distsim/internal/describe/story"
	"distsim/internal/plan/planfile"
	"distsim/internal/recording"
	"distsim/scenarios"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

var update = flag.Bool("update", false, "rewrite the recordings of the lessons")

// TestRecordings runs the plan of each recording that a lesson shows.
func TestRecordings(t *testing.T) {
	for _, c := range []struct {
		name, plan, with string
		scenario         *scenarios.Scenario
		property         string
		tell             func(*narrator) (headline string)
	}{
		{"redis-sentinel", "split-brain", "Sentinel", Sentinel(), "no-lost-item", tellSplitBrain},
		{"redsync-pause", "paused-holder", redsyncVersion(t), Redlock(), "no-stale-write", tellPause},
		{"redsync-clock", "clock-step", redsyncVersion(t), Redlock(), "one-holder", tellClockStep},
	} {
		t.Run(c.name, func(t *testing.T) {
			file := "testdata/" + c.plan + ".yaml"
			plan, err := planfile.Read(file)
			if err != nil {
				t.Fatal(err)
			}
			r, err := c.scenario.Run(plan, scenarios.Options{Records: true})
			if err != nil {
				t.Fatal(err)
			}
			i := slices.IndexFunc(r.Report.Properties, func(p scenarios.PropertyReport) bool { return p.Name == c.property && p.IsViolated() })
			if i < 0 {
				t.Fatalf("%s does not violate %s", file, c.property)
			}
			n := &narrator{T: t, run: r.Result, history: r.World.History(), teller: story.New(r.Result.Trace, r.Result.Servers, r.Result.Clients)}
			headline := c.tell(n)
			n.steps[len(n.steps)-1].Impossible = true
			check(t, c.name, &recording.Run{
				Version: recording.Version, System: n.redisVersion() + " with " + c.with, Plan: read(t, file),
				Story: &story.Story{Property: c.property, Headline: headline, Detail: r.Report.Properties[i].Detail, Steps: n.steps},
			})
		})
	}
}

func tellSplitBrain(n *narrator) string {
	n.say(n.next(is(sim.KindFault)), "A partition separates the primary n1, one Sentinel and c1 from the others")
	promotion := n.next(becomes("primary"))
	n.say(promotion, "The other two Sentinels make %v the primary. n1 still believes it is the primary too", promotion.Node)
	write := n.acknowledged(c1, func(op history.Op) bool { return op.Input.(ops.CRDT).Kind == ops.Insert })
	n.request(write, "n1", "c1 adds yet another item, and n1 answers ok")
	demotion := n.next(becomes("replica"), sim.Server(1))
	n.say(demotion, "The partition has healed. n1 steps down, and will replace its data with that of %v", promotion.Node)
	final := n.history[len(n.history)-1]
	if slices.Contains(final.Output.(ops.CRDTValue).Items, write.Input.(ops.CRDT).Item) {
		n.Fatalf("the final read has the item of %v", write)
	}
	lost, _ := lostWrites(n.history)
	n.say(n.at(final.Returned), "A last client, the audit, reads the set. %d acknowledged items are lost", lost)
	return "Redis loses acknowledged writes"
}

func tellPause(n *narrator) string {
	n.say(n.next(becomes("holder"), c1), "c1 gets the lock, and token 1")
	n.say(n.next(is(sim.KindPause), c1), "c1 is paused for longer than its lease")
	n.say(n.next(becomes("holder"), c2), "The lease has expired. c2 gets the lock, and token 2")
	n.request(n.acknowledged(c2, writes(2)), "store", "c2 writes to the store")
	n.request(n.acknowledged(c1, writes(1)), "store", "c1 has resumed, and writes with token 1. The store accepts that")
	return "An earlier holder writes after the new one"
}

func tellClockStep(n *narrator) string {
	n.say(n.next(becomes("holder"), c1), "c1 gets the lock for two seconds")
	n.say(n.next(is(sim.KindFault)), "The clocks of n1, n2 and n3 jump forward by three seconds, so there the lock has expired")
	n.say(n.next(becomes("holder"), c2), "c2 gets the lock from those three. c1 is still working, and its two seconds are not over")
	return "c1 and c2 both hold the lock"
}

func writes(token uint64) func(history.Op) bool {
	return func(op history.Op) bool {
		return op.Input == ops.FencedWrite{Lock: "report", Token: token} && op.Output == true
	}
}

// check compares a run with the stored one, or stores it.
func check(t *testing.T, name string, got *recording.Run) {
	if *update {
		data, _ := json.Marshal(got)
		if err := os.WriteFile("../../internal/recording/runs/"+name+".json", append(data, '\n'), 0o644); err != nil {
			t.Fatal(err)
		}
		return
	}
	stored, err := recording.Open(name)
	if err != nil {
		t.Fatal(err)
	}
	if stored.Plan != got.Plan {
		t.Error("the plan has changed since the recording; run with -update")
	}
	if got, want := outline(got), outline(stored); got != want {
		t.Errorf("the run is now\n%s\nbut the recording has\n%s", got, want)
	}
}

// varying is what another build of Redis or libc may change: which replica is promoted, counts and versions.
var varying = regexp.MustCompile(`\bn[23]\b|\b\d[\d.]+`)

// outline is a run without its times, and without what varies.
func outline(r *recording.Run) string {
	lines := []string{r.System, r.Story.Property, r.Story.Headline}
	for _, s := range r.Story.Steps {
		line := fmt.Sprint(s.Text, s.Impossible, s.Map.Sides)
		for _, node := range s.Map.Nodes {
			if node.Leads || node.Lock != "" || node.State != "" {
				line += fmt.Sprint(" ", node.Name, node.Role, node.State)
			}
		}
		lines = append(lines, line)
	}
	return varying.ReplaceAllString(strings.Join(lines, "\n"), "…")
}

func redsyncVersion(t *testing.T) string {
	return "redsync " + regexp.MustCompile(`redsync/v4 v(\S+)`).FindStringSubmatch(read(t, "go.mod"))[1]
}

func read(t *testing.T, file string) string {
	data, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}
