package page_test

import (
	"bytes"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"distsim/cmd/simctl/internal/step"
	"distsim/internal/report/page"
	"distsim/internal/run"
	"distsim/sim"
)

// drawnNode is what probe.nodes reads.
type drawnNode struct {
	Name    string
	Lines   []string
	Fields  map[string]string
	Entries []struct {
		Index     int
		Term      string
		Committed bool
	}
}

// stepper returns what the stepper prints for a command.
func stepper(t *testing.T, r *run.Result) func(format string, args ...any) string {
	var out bytes.Buffer
	s, err := step.New(&out, r, step.Options{Width: 2000})
	if err != nil {
		t.Fatal(err)
	}
	return func(format string, args ...any) string {
		out.Reset()
		s.Do(fmt.Sprintf(format, args...))
		return out.String()
	}
}

// sampled are up to about 15 deliveries, each the last step of its microsecond.
func sampled(t *sim.Trace) (samples []sim.Record) {
	var all []sim.Record
	for _, r := range t.Records() {
		if n := len(all) - 1; n >= 0 && r.At/1000 == all[n].At/1000 && r.Cause != all[n].Seq {
			all = all[:n]
		}
		if r.Kind == sim.KindDeliver {
			all = append(all, r)
		}
	}
	for i := 0; i < len(all); i += 1 + len(all)/15 {
		samples = append(samples, all[i])
	}
	return samples
}

func TestThePictureEqualsTheStepper(t *testing.T) {
	own := ownRun(t, func() sim.Node { return &plainGrantor{} })
	withFields, err := own.Again(own.Result.Plan, run.Options{Records: true, Fields: true})
	if err != nil {
		t.Fatal(err)
	}
	own.Result = withFields
	runs := map[string]page.Run{"own": own}
	for _, name := range []string{"raft", "figure-8", "split-brain", "livelock", "twopc", "lock-pause", "redlock-clock"} {
		runs[name] = page.Run{Result: recorded(t, name)}
	}
	for name, r := range runs {
		t.Run(name, func(t *testing.T) {
			p, do := openPlayer(t, 1280, r), stepper(t, r.Result)
			samples := sampled(r.Result.Trace)
			if len(samples) < 3 {
				t.Fatalf("only %d instants", len(samples))
			}
			slices.Reverse(samples)
			var instants []sim.Time
			for _, record := range samples {
				instants = append(instants, record.At)
			}
			nodes := askAt[[]drawnNode](p, instants, "probe.nodes()")
			messages := askAt[[]uint64](p, instants, "probe.all('.diagram')[0] ? null : probe.all('.message:not(.lost)').map(e => Number(e.dataset.record))")
			hasLog := slices.ContainsFunc(slices.Concat(nodes...), func(n drawnNode) bool { return len(n.Entries) > 0 })
			if !hasLog && (name == "raft" || name == "figure-8") {
				t.Error("no log is drawn")
			}
			snapshots := 0
			for i, record := range samples {
				do("to #%d", record.Seq)
				if len(nodes[i]) == 0 {
					t.Errorf("no node is drawn at #%d", record.Seq)
				}
				for _, n := range nodes[i] {
					printed := do("show %s", n.Name)
					if differences := slices.Concat(n.compare(printed), n.compareLog()); len(differences) > 0 {
						t.Errorf("%q differ:\n%+v\n%s", differences, n, printed)
					}
				}
				if messages[i] != nil { // the diagram of a step has its own messages, and not those in flight
					snapshots++
					compareMessages(p, r.Result.Trace, messages[i], do("messages"))
				}
			}
			if snapshots == 0 {
				t.Errorf("the messages are compared at none of %d instants", len(samples))
			}
		})
	}
}

var (
	printedField = regexp.MustCompile(`(?m)^  (\S+)  +(.*)$`)
	printedClock = regexp.MustCompile(`its clock reads 00:00:0?(\d+\.\d+)`)
	printedSend  = regexp.MustCompile(`(?m)^ *\d+  #(\d+)`)
)

// compare names what differs from the stepper's "show NODE".
func (n drawnNode) compare(printed string) (differences []string) {
	check := func(what string, equal bool) {
		if !equal {
			differences = append(differences, what)
		}
	}
	head, _, _ := strings.Cut(printed, "\n")
	runs := true
	for _, state := range []string{"down", "paused"} {
		check(state, strings.Contains(head, state) == strings.Contains(n.Lines[0], state))
		runs = runs && !strings.Contains(head, state)
	}
	if m := printedClock.FindStringSubmatch(head); m != nil {
		check("clock", n.Fields["wall clock"] == m[1]+" s")
	}
	fields := printedField.FindAllStringSubmatch(printed, -1)
	check("the number of fields", len(fields) > 0 || strings.Contains(printed, "no fields"))
	for _, m := range fields {
		name, value := m[1], m[2]
		if name == "values" {
			for pair := range strings.SplitSeq(value, ", ") {
				name, value, _ := strings.Cut(pair, "=")
				check(name, n.Fields[name] == value)
			}
			continue
		}
		check(name, n.Fields[name] == value)
		switch strings.NewReplacer("raft.", "", "decisions.term", "term").Replace(name) {
		case "role":
			check("role line", !runs || strings.HasSuffix(n.Lines[0], " "+value))
		case "term":
			_, ofRaft := n.Fields["decisions.term"] // the vote is of that term
			check("term line", ofRaft && name == "term" || slices.Contains(n.Lines, "term "+value))
		case "vote":
			vote := "vote: " + strings.NewReplacer("-", "none", n.Name, "itself").Replace(value)
			check("vote line", slices.Contains(n.Lines, vote) || value == n.Name && slices.Contains(n.Lines, "no majority"))
		}
	}
	return differences
}

// compareLog checks the entries against the fields of the node's View, which reach the page by another way.
func (n drawnNode) compareLog() (differences []string) {
	commit, _ := strconv.Atoi(n.Fields["raft.commit"])
	for i, e := range n.Entries {
		last := strconv.Itoa(e.Index) == n.Fields["raft.log.last"] && e.Term == n.Fields["raft.log.lastTerm"]
		if e.Committed != (e.Index <= commit) || last != (i == len(n.Entries)-1) {
			differences = append(differences, fmt.Sprint("entry ", e.Index))
		}
	}
	return differences
}

// compareMessages ignores those that the network drops as they are sent, which the picture shows for a while.
func compareMessages(p player, t *sim.Trace, got []uint64, printed string) {
	p.Helper()
	var want []uint64
	for _, m := range printedSend.FindAllStringSubmatch(printed, -1) {
		seq, _ := strconv.ParseUint(m[1], 10, 64)
		want = append(want, seq)
	}
	dropped := func(seq uint64) bool { return t.At(seq).Fate.Gone() }
	got = slices.DeleteFunc(got, dropped)
	if !slices.Equal(got, slices.DeleteFunc(want, dropped)) {
		p.Errorf("the picture has the messages %v, and the stepper\n%s", got, printed)
	}
}
