package cause

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/run"
	"distsim/sim"
)

// read reads a list that has the plan small.yaml beside it.
func read(t *testing.T, text string) (known Known, dir string, err error) {
	t.Helper()
	dir = t.TempDir()
	for name, content := range map[string]string{FileName: text, "small.yaml": ""} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(content), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	known, err = Read(filepath.Join(dir, FileName))
	return known, dir, err
}

func TestReadTakesWhatPeopleWrite(t *testing.T) {
	const plain = "version: 1\n# a comment\ncause: check: … files are open\nreason: see #12: later\nplan: small.yaml\n\ncause: exit\nreason: why not\n"
	for _, text := range []string{
		plain,
		"\ufeff" + strings.ReplaceAll(plain, "\n", "\r\n"),
		strings.ReplaceAll(plain, "\n", "  \n\t  "),
		strings.NewReplacer("…", "...", "cause: ", "Cause :  ", "\n\n", "\nversion: 1\n").Replace(plain),
	} {
		got, dir, err := read(t, text)
		want := Known{{"check: … files are open", "see #12: later", filepath.Join(dir, "small.yaml"), 3}, {"exit", "why not", "", 7}}
		if err != nil || !slices.Equal(got, want) {
			t.Errorf("%q: got %v and %v, want %v", text, got, err, want)
		}
	}
}

func TestReadNamesTheLineOfAnError(t *testing.T) {
	const start = "version: 1\ncause: a\nreason: b\n"
	for text, want := range map[string]string{
		"cause: a\nreason: b\n":                   `:1: the file must begin with "version: 1"`,
		"version: 2\n":                            `:1: the file has version "2"`,
		"version: 1\nreason: b\n":                 `:2: "reason:" must follow`,
		Template([]Entry{{Name: "a"}}, true):      ":2: this cause needs a reason",
		"version: 1\ncause: a\ncause: b\nreason:": ":2: this cause needs a reason",
		start + "and more\n":                      `:4: want "version:", "cause:"`,
		start + "reason: c\n":                     ":4: the cause on line 2 has a reason already",
		start + "cause:\n":                        ":4: the cause has no name",
		start + "cause:  a\n":                     ":4: line 2 has this cause already",
		start + "plan: gone.yaml\n":               ":4: there is no plan ",
		start + "plan: small.yaml\nplan: x\n":     ":5: the cause on line 2 has a plan already",
		start + "cause: \x85\n":                   ":4: byte 0x85 is not UTF-8",
		start + "cause: deterministic\n":          `:4: "deterministic" cannot be known`,
		start + "cause: hang: a step\n":           `:4: "hang: a step" cannot be known`,
		start + "cause: fair: inconclusive\n":     `:4: "fair: inconclusive" cannot be known`,
	} {
		if _, _, err := read(t, text); err == nil || !strings.Contains(err.Error(), FileName+want) {
			t.Errorf("%q: got %v, want %s", text, err, want)
		}
	}
}

func TestOnlyAPlanOfTheCauseShowsThatItIsGone(t *testing.T) {
	const name = "linearizable: stale read"
	failed := func(property string) faults.Plan {
		return faults.Plan{Expect: &faults.Expect{Properties: []faults.Property{{Name: property, Verdict: "violated"}}}}
	}
	passes := stateAfter(name, failed("linearizable"), nil)
	for want, tally := range map[string]Tally{
		"probably gone: p.yaml passes now, and it was not seen in 9 seeds":  {State: passes},
		"in 1 of 9 seeds: 4; p.yaml passes now, so this may be another bug": {State: passes, Count: 1, Seeds: []uint64{4}},
		"not seen in 9 seeds; another plan still fails this way":            {State: passes, OtherPlan: true},
		"not seen in 9 seeds; p.yaml passes, but has no record of this":     {State: stateAfter(name, failed("panic"), nil)},
		"not seen in 9 seeds; p.yaml fails in another way":                  {State: stateAfter(name, failed("linearizable"), []Names{Named("panic")})},
		"not seen in 9 seeds; p.yaml still fails this way":                  {State: stateAfter(name, faults.Plan{}, []Names{Named("panic"), Named(name)})},
	} {
		tally.Plan = "p.yaml"
		if got := tally.seen(9); !strings.HasPrefix(got, want) || tally.Gone(9) != strings.Contains(want, "gone") {
			t.Errorf("got %q and gone = %t, want %q", got, tally.Gone(9), want)
		}
	}
}

func stateAfter(name string, plan faults.Plan, causes []Names) PlanState {
	tally := Tally{Entry: Entry{Name: name}}
	tally.RanPlan(plan, causes)
	return tally.State
}

func TestReleasedNamesAcceptWhatTheyDid(t *testing.T) {
	var (
		mail     = Names{"exactly-once: duplicate mail", "exactly-once: duplicate effect"}
		charge   = Names{"exactly-once: duplicate charge", "exactly-once: duplicate effect"}
		noMail   = Names{"exactly-once: missing mail", "exactly-once: missing effect: is down"}
		noCharge = Names{"exactly-once: missing charge", "exactly-once: missing effect"}
		audit    = Names{"audit: get: timeout", "audit: has operations that keep failing"}
		open     = Named("audit: " + Inconclusive)
	)
	all := []Names{mail, charge, noMail, noCharge, audit, open}
	for _, c := range []struct {
		entry      string
		plan, want []Names
	}{
		{mail.Narrow, nil, []Names{mail}},
		{mail.Released, nil, []Names{mail, charge}},
		{"exactly-once: missing effect: no longer sends UNWATCH", nil, []Names{noMail, noCharge}},
		{"exactly-once: missing effect: no longer sends UNWATCH", []Names{mail, noCharge}, []Names{noCharge}},
		{"audit: keeps getting ERR: for GET", nil, []Names{audit}},
		{"audit: get: refused", nil, nil},
	} {
		tally := Tally{Entry: Entry{Name: c.entry}}
		if c.plan != nil {
			tally.RanPlan(faults.Plan{}, c.plan)
		}
		got := slices.DeleteFunc(slices.Clone(all), func(n Names) bool { return !tally.Covers([]Names{n}) })
		if !slices.Equal(got, c.want) {
			t.Errorf("%s accepts %v, want %v", c.entry, got, c.want)
		}
		summary := strings.Join(Summary([]Tally{tally}, 1), "\n")
		for _, n := range c.want {
			if warns := strings.Contains(summary, "cause: "+n.Narrow); warns == (n.Narrow == c.entry) {
				t.Errorf("%s: the summary must offer %s if that is narrower:\n%s", c.entry, n.Narrow, summary)
			}
		}
	}
}

func TestNarrowNamesLeaveOutTheInterpreter(t *testing.T) {
	const stack = "thread 100 [running]:\n_ZN4node5AbortEv\n\t/usr/bin/node +0x1f\nencode\n\t/app/node_modules/codec.node +0x2a\n"
	f := &run.Finding{Violation: sim.Violation{Property: "panic", Detail: "node was killed by SIGABRT", Stack: stack}, Verdict: checker.Violated}
	if released, narrow := Name(f, nil, ""), Narrow(f, nil); !strings.Contains(released, "_ZN4node") || !strings.HasSuffix(narrow, ", in encode") {
		t.Errorf("got the names %q and %q", released, narrow)
	}
}
