package hunt

import (
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/report/cause"
	"distsim/internal/resources/hanglimit"
	"distsim/internal/run"
)

// transcript drives a session with invented results, and lists its jobs and the standings of the runs that do not pass.
// results has the causes of a run, by its seed or file. "budget" and "audit" are undecided, and "hang" and "final" have those traits.
func transcript(settings Settings, results map[string]string) (string, Reason) {
	s := Begin(settings)
	var words []string
	var ran uint64
	enter := func(job Job, name string, seed uint64) {
		what := results[name]
		r := Result{Size: Size{Seed: seed, Faults: int(seed % 3)}, Plan: faults.Plan{Seed: seed}, Run: &run.Result{},
			OutOfBudget: what == "budget", Hangs: what == "hang", Final: what == "final"}
		for _, property := range strings.Fields(what) {
			names := cause.Named(property)
			if property == "budget" || property == "audit" {
				names = cause.Named(property + ": " + cause.Inconclusive)
			}
			r.Symptoms = append(r.Symptoms, Symptom{Names: names, Property: property})
		}
		if standing, _ := s.Enter(job, r); standing != IsPassed {
			words = append(words, name+":"+[]string{IsKnown: "known", IsUndecided: "undecided", IsCounted: "counted", IsReported: "reported"}[standing])
		}
	}
	s.Drive(Frontend{
		Plan: func(job Job) {
			words = append(words, job.File)
			enter(job, job.File, 0)
		},
		Seeds: func(job Job) {
			words = append(words, fmt.Sprint(job.From, "-", job.To))
			for seed := job.From; seed <= job.To && !s.Stopped(); seed += s.Shard.Step() {
				ran++
				enter(job, fmt.Sprint(seed), seed)
			}
		},
		Repeat: func() { words = append(words, fmt.Sprint("repeat×", len(s.first))) },
		Rerun: func(job Job) {
			words = append(words, "rerun")
			enter(job, fmt.Sprint(job.Plan.Seed), job.Plan.Seed)
		},
	})
	return strings.Join(words, " "), s.End(&Sweep{Ran: ran}).Verdict()
}

// ticking is a meter on which each reading takes a second of both times.
func ticking() Meter {
	n := -time.Second
	return func() (time.Time, time.Duration) {
		n += time.Second
		return time.Unix(0, 0).Add(n), n
	}
}

func TestTranscriptsOfSessions(t *testing.T) {
	type results = map[string]string
	known := Known{{Entry: cause.Entry{Name: "old", Plan: "old.yaml"}}}
	plans := []string{"a-small.yaml", "a.yaml", "b.yaml"}
	three := RepeatRule{Count: 3, After: 3}
	for name, c := range map[string]struct {
		settings Settings
		results  results
		want     string
		verdict  Reason
	}{
		"the order of jobs": {Settings{Plans: plans, Known: known, KnownPlans: true, From: 1, To: 5, Batch: 2, Repeat: three}, nil,
			"a-small.yaml a.yaml b.yaml old.yaml 1-2 3-4 repeat×3 5-5", NoViolations},
		"a shard": {Settings{From: 2, To: 13, Shard: Shard{2, 3}, Batch: 3, Repeat: three}, nil,
			"2-8 repeat×3 11-11", NoViolations},
		"all numbers": {Settings{To: math.MaxUint64}, results{"1": "new"},
			"0-18446744073709551615 1:reported", Violations},
		"a saved plan fails": {Settings{Plans: plans, SkipsOriginals: true, From: 1, To: 5}, results{"a-small.yaml": "new"},
			"a-small.yaml a-small.yaml:reported b.yaml", PlanFails},
		"the plan of a known cause cannot": {Settings{Known: known, KnownPlans: true, From: 1, To: 5}, results{"old.yaml": "new"},
			"old.yaml old.yaml:reported 1-5", NoViolations},
		"a failure ends the seeds": {Settings{From: 1, To: 9, Repeat: three, Reruns: 5}, results{"4": "new", "5": "other"},
			"1-9 4:reported", Violations},
		"a known one does not": {Settings{Known: known, From: 1, To: 9}, results{"4": "old"},
			"1-9 4:known", OnlyKnown},
		"and hides no new one": {Settings{Known: known, From: 1, To: 9}, results{"4": "old audit new"},
			"1-9 4:reported", Violations},
		"the smallest run of each cause is reported": {Settings{From: 1, To: 9, KeepGoing: true, Reruns: 2, Repeat: three},
			results{"2": "a", "4": "b", "6": "a", "7": "c"},
			"1-9 2:counted 4:counted 6:counted 7:counted repeat×2 rerun 6:reported rerun 4:reported", Violations},
		"unless a saved plan was": {Settings{Plans: plans[1:], From: 1, To: 9, KeepGoing: true, Reruns: 2}, results{"a.yaml": "a", "b.yaml": "a", "2": "a"},
			"a.yaml a.yaml:reported b.yaml b.yaml:counted 1-9 2:counted", PlanFails},
		"a final failure": {Settings{From: 1, To: 9, KeepGoing: true, Reruns: 2}, results{"2": "final", "3": "a"},
			"1-9 2:reported", Violations},
		"hangs": {Settings{From: 1, To: 9, KeepGoing: true}, results{"1": "hang", "2": "hang", "3": "hang", "4": "hang"},
			"1-9 1:counted 2:counted 3:counted", Violations},
		"few runs out of budget": {Settings{From: 1, To: 20, FailsUndecided: true}, results{"2": "budget"},
			"1-20 2:undecided", NoViolations},
		"too many": {Settings{From: 1, To: 19}, results{"2": "budget"},
			"1-19 2:undecided", Undecided},
		"too many for go test": {Settings{From: 1, To: 19, FailsUndecided: true}, results{"2": "budget"},
			"1-19 2:undecided rerun 2:reported", Violations},
		"one that no budget decides": {Settings{From: 1, To: 99}, results{"2": "audit"},
			"1-99 2:undecided", Undecided},
		"CPU time": {Settings{From: 1, To: 9, Batch: 1, Limits: Limits{CPU: CPULimit{Time: 2 * time.Second}, Meter: ticking(), Workers: 1}}, nil,
			"1-1 2-2", NoViolations},
		"a timeout": {Settings{From: 1, To: 9, Batch: 1, Limits: Limits{Timeout: time.Unix(7, 0), Meter: ticking()}}, nil,
			"1-1 2-2 3-3 4-4 5-5", NoViolations},
		"of which reports get half": {Settings{From: 1, To: 9, Batch: 1, KeepGoing: true, Limits: Limits{Timeout: time.Unix(7, 0), Meter: ticking()}},
			results{"1": "a"}, "1-1 1:counted 2-2", Violations},
	} {
		if got, verdict := transcript(c.settings, c.results); got != c.want || verdict != c.verdict {
			t.Errorf("%s:\ngot  %s, verdict %d\nwant %s, verdict %d", name, got, verdict, c.want, c.verdict)
		}
	}
}

func TestOnlyWorkSpendsADefaultBudget(t *testing.T) {
	limit := CPULimit{Time: time.Second, Default: true}
	s := Begin(Settings{Limits: Limits{CPU: limit, Meter: ticking(), Workers: 1}})
	if s.Enough() {
		t.Error("the time of a slow machine has ended it")
	}
	s.Skip(1, 1_000_000)
	if !s.Enough() {
		t.Error("it goes on after the work of its guests")
	}
}

func TestALimitOfTimeHidesNoViolation(t *testing.T) {
	symptom := func(property, name string) Symptom { return Symptom{Names: cause.Named(name), Property: property} }
	hang := Symptom{Names: cause.Named("hang"), Property: hanglimit.Property, Detail: hanglimit.Computed + "5s"}
	for other, violates := range map[*Symptom]bool{
		new(symptom("linearizable", "linearizable")):                        true,
		new(symptom("linearizable", "linearizable: "+cause.Inconclusive)):   false,
		new(symptom("linearizable", "linearizable: "+cause.UnexpectedPass)): false,
		new(symptom("extra/quiet", "extra/quiet")):                          false,
	} {
		s := Begin(Settings{})
		_, fresh := s.Enter(Job{Kind: Saved, File: "a.yaml"}, Result{Symptoms: []Symptom{hang, *other}})
		if s.IsSlow() == violates || s.Tried[0].Violated() != violates || (fresh[0].Property == other.Property) != violates {
			t.Errorf("a hang with %q: the run is reported for %s, and only slow: %t", other.Narrow, fresh[0].Property, s.IsSlow())
		}
	}
}
