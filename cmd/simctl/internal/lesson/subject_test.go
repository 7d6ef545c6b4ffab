package lesson

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"distsim/internal/dev/testlevel"
)

// subjects has a line for each run that a lesson shows: the records that its text is about, in order.
// They are matched with the trace, so a caption alone does not satisfy them.
var subjects = map[string][]string{
	"split-brain": {
		"c1 invoke.*red; n1 deliver c1; c1 return.*ok via n1",
		"fault.*partition; n3 .*role=primary; c1 return.*put.x,.red.*ok via n1; c2 return.*put.x,.blue.*ok via n3; heal; n3 .*lost=1",
		"fault; heal; ^0\\.650 n3 timer; n3 deliver n1 .*Heartbeat",
		"fault; n5 .*role=leader; c2 return.*ok via n5; heal; n1 .*role=follower; c1 return.*via n5",
	},
	"quorum": {
		"fault; n1 deliver c1 .*#1; n5 .*role=leader; return.*ok via n5; n1 deliver c1 .*#1",
		"fault; return.*ok via n3; return.*get.*via n1",
	},
	"even-clusters": {
		"n2 send n3 .*my vote; n3 .*role=leader; n1 send n4 .*my vote; n4 .*role=leader",
		"n3 deliver n2 .*my vote in term 6$; n3 deliver n4 .*role=leader; no vote for you in term 6",
	},
	"stale-reads": {
		"red.*ok via n1; fault; n2 .*role=leader; blue.*ok via n2; get.*red.*via n1",
		"fault; n2 .*role=leader; n1 deliver c1 .*get; get.*blue.*via n2",
	},
	"save-then-say": {
		"n2 send.*vote yes; n2 crash; n3 deliver.*commit; n2 boot",
		"n2 send.*vote yes; n2 crash; n2 boot.*c1#1@1 prepared; n2 deliver.*commit c1#1@1.*locked=$",
	},
	"figure-8": {
		"n1 .*put.*log.last=2; n3 .*lastTerm=2; n2 .*log.last=2; n1 .*commit=2; n2 .*lastTerm=2; n3 .*commit=2",
		"n1 deliver n2 .*entry 2 in term 3$; n2 .*lastTerm=2; n3 .*commit=3",
	},
	"livelock": {
		`term=1\b; no vote; term=2\b; term=3\b`,
		`term=1\b; no vote; term=2\b; term=3\b; term=4\b`,
		"role=candidate; my vote; role=leader; return.*ok",
	},
	"random-timeouts":    {`term=1\b; term=2\b; term=3\b`, "role=candidate; n5 .*vote=n1; term 1 .*role=leader"},
	"partial-partition":  {"fault; n4 .*term=2; n1 .*AppendReply.*role=follower; role=leader; role=follower", "fault; PreVoteRequest; PreVoteReply; heal"},
	"two-phase-commit":   {"vote yes; vote yes; n1 crash", "n1 crash; n1 boot; abort; commit"},
	"backup-coordinator": {"n2 send.*vote yes; n1 crash; Inquiry", "n2 crash; n1 .*role=coordinator; Abort"},
	"write-skew":         {"alice-mon=nil; c2 return; bob-mon=nil; c1 return", "c2 return; vote no; c1 return.*failed"},
	"fencing":            {"c1 pause; expiryDue; c3 .*section=l1; n4 deliver c1", "c1 pause; expiryDue; c1 resume; n4 send c1.*refused"},
	"clock-drift":        {"clock_drift; c1 .*section=l1; n1 timer.*expiryDue; c2 .*section=l1", "c1 .*token=0; expiryDue; c2 .*section=l1"},
	"redlock":            {"c3 .*section=l1; clock_step; n1 .*held=.*c2; c2 .*section=l1", "section=l1; crash; send.*recovering; role=keeper"},
	"unique-ids":         {`ids\(8192; n2 .*last=5`, "clock_step.*-500ms; state=behind; c5 return.*500 ids.*via n2"},
	"consistency":        {"red.*ok; fault; blue.*ok via n2; get.*red.*via n1", "fault; blue.*ok; c1 invoke.*get; heal; c1 return.*blue"},
	"last-write-wins":    {"n1 deliver.*Write.*blue; red.*ok; get.k1.*blue", "red.*ok; blue.*ok; get.*(red.*blue|blue.*red)"},
	"lost-update":        {"c1 return.*read; c2 return.*append; c1 return.*append", "c1 return.*read; c2 return.*append; c1 return.*conflict"},
	"shards":             {`^5\.018 c2 return; ^6\.0.* c1669 invoke; ^7\.2.* c1669 return; ^7\.9.* c969 invoke; ^9\.3.* c969 return`},
	"moving-shards":      {"n4 log.*g2 owns; red.*ok via n3; get.*nil via n4", "c2 invoke; n3 send c2; c2 send n4; c2 return"},
}

// played describes the record of each step that the player reaches, one to a line.
func (s shown) played() string {
	var b strings.Builder
	for _, step := range s.Steps {
		if step.AtNS < s.stretch.FromNS || step.AtNS > s.stretch.ToNS {
			continue
		}
		r := s.trace.At(step.Record)
		fmt.Fprintf(&b, "%.3f %v %v %v %s %s", time.Duration(r.At).Seconds(), r.Node, r.Kind, r.Peer, s.trace.NameOf(&r.Core), r.Text)
		if r.Kind.String() == "return" {
			fmt.Fprintf(&b, " via %v", s.trace.At(r.Cause).Peer)
		}
		for _, f := range r.Fields {
			fmt.Fprintf(&b, " %s=%s", f.Name, f.Value())
		}
		b.WriteString("\n")
	}
	return b.String()
}

var generatedValue = regexp.MustCompile(`"c\d+#\d+`)

func TestLessonsShowTheirSubject(t *testing.T) {
	testlevel.Costly(t)
	for _, l := range lessons(t) {
		t.Run(l.Name, func(t *testing.T) {
			runs, want := runsOf(t, l.Name), subjects[l.Name]
			if len(runs) != len(want) {
				t.Fatalf("the lesson shows %d runs, and subjects has %d", len(runs), len(want))
			}
			for i, run := range runs {
				if n := len(run.Steps[0].Map.Nodes); n > 20 {
					t.Errorf("the maps of run %d have %d nodes, too many to read", i+1, n)
				}
				if value := generatedValue.FindString(run.text()); value != "" {
					t.Errorf("run %d shows the generated value %s; script the run with readable ones", i+1, value)
				}
				inOrder := regexp.MustCompile("(?m)" + strings.ReplaceAll(want[i], "; ", `.*\n(?s:.*)`))
				if !inOrder.MatchString(run.played()) {
					t.Errorf("run %d shows\n%swant %s", i+1, run.played(), want[i])
				}
			}
		})
	}
}

func TestLivelockIsPlayedForItsFirstRounds(t *testing.T) {
	for _, run := range runsOf(t, "livelock") {
		if s := run.stretch; s.FromNS >= run.Steps[0].AtNS || s.ToNS > int64(time.Second) {
			t.Errorf("the player shows %+v of\n%s", s, run.text())
		}
	}
}
