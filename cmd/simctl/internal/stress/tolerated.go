package stress

import (
	"cmp"
	"slices"
	"strings"

	"distsim/internal/lazyregexp"
)

// A Tolerated problem is a goroutine that stays blocked after a test of a course lab has passed, or a leader without heartbeats.
// The course's tests accept both. A panic or a data race after a test is a failure: under go test it would hit the next test.
type Tolerated struct {
	Kind    string `json:"kind"` // leak, deadlock or silence
	Summary string `json:"summary"`
	Count   uint64 `json:"count"`  // of seeds
	Seed    uint64 `json:"seed"`   // the lowest
	Replay  string `json:"replay"` // a command, which the caller fills in

	Example Example `json:"-"` // for that command

	key     string
	outcome *Outcome
}

// toleratesLeaks reports whether blocked goroutines after a test are only noted.
func (p *Package) toleratesLeaks() bool { return p.isLab() && p.Leaks == "" }

// tolerateCycle turns a cycle of locks after the test into a tolerated problem.
func (o *Outcome) tolerateCycle() {
	if o.Kind == "deadlock" && o.after.Began {
		o.tolerated = []Tolerated{{Kind: o.Kind, Summary: o.Summary, key: o.key}}
		o.Kind, o.Summary, o.key = "", "", ""
	}
}

func (o *Outcome) tolerateLeaks(leaks []wait) {
	for _, w := range leaks {
		summary := afterTheTest + "a goroutine waits forever " + w.what
		o.tolerated = append(o.tolerated, Tolerated{Kind: "leak", Summary: summary, key: w.what})
	}
	o.Stack = stacksOf(leaks)
}

// SilenceKind is that of a leader without heartbeats.
const SilenceKind = "silence"

func (o *Outcome) tolerateSilence() {
	if o.silent && o.Kind == "" {
		const summary = "a leader sends no heartbeats for a second, or until a follower deposes it"
		o.tolerated = append(o.tolerated, Tolerated{Kind: SilenceKind, Summary: summary, key: SilenceKind})
	}
}

// courseFile matches the files of the course's tester and network.
var courseFile = lazyregexp.New(`/(config|test|test_test)\.go:|/(labrpc|tester1|kvtest1)/`)

// ofCourse reports whether all of a stack's lines in the module are the course's own, which a student must not change.
func (p *Package) ofCourse(w wait) bool {
	for line := range strings.Lines(w.stack) {
		if strings.HasPrefix(line, "\t"+p.source.Module.Path) && !courseFile.MatchString(line) {
			return false
		}
	}
	return p.ownLine(w.stack) != ""
}

// addTolerated enters those of a run.
func (t *tally) addTolerated(o *Outcome) {
	for _, w := range o.tolerated {
		w.Seed, w.outcome = o.Seed, o
		i, found := slices.BinarySearchFunc(t.tolerated, w, func(a, b Tolerated) int { return cmp.Compare(a.key, b.key) })
		if !found {
			t.tolerated = slices.Insert(t.tolerated, i, w)
		} else if w.Seed < t.tolerated[i].Seed {
			w.Count = t.tolerated[i].Count
			t.tolerated[i] = w
		}
		t.tolerated[i].Count++
	}
}

// reportTolerated gives each its example. That is not shrunk, so it names the seed's own sample, and not its many lines.
func (t *tally) reportTolerated(s Stalls) (all []Tolerated) {
	for _, w := range t.tolerated {
		w.Example = s.Example(w.outcome)
		if s.Lines == nil && len(w.Example.Lines) > 0 {
			w.Example.Lines, w.Example.StallNS = nil, int64(s.Longest)
		}
		w.outcome = nil
		all = append(all, w)
	}
	return all
}
