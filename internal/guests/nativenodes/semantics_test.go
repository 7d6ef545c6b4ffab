package nativenodes

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/advice"
	"distsim/internal/dev/semanticstest"
	"distsim/internal/run"
	"distsim/internal/semantics"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/simtest"
)

// outcomeOf returns the outcome of a server under a version of the semantics.
func outcomeOf(t *testing.T, node func() sim.Node) func(version int) string {
	return func(version int) string { return outcome(under(t, version, node)) }
}

func TestRuleNativeAssertions(t *testing.T) {
	node := guest.Native(t, "sh").Node("-c", recordParts+`echo "$a$b" >${sdk:-/dev/null}`+stay)
	const failed = `FAIL always: sum: the assertion at sum.py:7 is false, with {"got":"NaN"}|`
	semanticstest.Sides(t, semantics.NativeAssertions, "", failed, outcomeOf(t, node))
}

func TestRuleRegularRecordFiles(t *testing.T) {
	node := guest.Native(t, "sh").Node("-c", recordParts+`echo "$ok" >>$file; stat -Lc%F $file /dev/antithesis $SIM_HISTORY | uniq`+stay)
	semanticstest.Sides(t, semantics.RegularRecordFiles, "character special file", "regular empty file", outcomeOf(t, node))
}

func TestRuleResourceLimitsOfANativeProgram(t *testing.T) {
	const script = `exec 2>/dev/null
		(ulimit -f 0; echo >/f) || kill -l $?
		(ulimit -v 20000; exec dd if=/dev/null bs=64M) || echo no memory`
	node := guest.Native(t, "sh").Node("-c", script+stay)
	semanticstest.Sides(t, semantics.ResourceLimits, "", "XFSZ|no memory", outcomeOf(t, node))
}

func TestEveryPlanStripsColors(t *testing.T) {
	const colored = "\x1b[31mred\x1b[0m"
	node := guest.Native(t, "sh").Node("-c", `echo "$0"`+stay, colored)
	semanticstest.Always(t, "red", outcomeOf(t, node))
}

func TestEveryPlanQuotesAnInformativeLine(t *testing.T) {
	node := guest.Native(t, "sh").Node("-c", "echo boom; echo =====; exit 1")
	semanticstest.Always(t, "boom", func(version int) string {
		_, rest, _ := strings.Cut(outcome(under(t, version, node)), `after printing "`)
		quote, _, _ := strings.Cut(rest, `"`)
		return quote
	})
}

// The checker misses something until the third attempt.
func TestRuleNativeAuditPauses(t *testing.T) {
	s := run.System{Chaos: time.Second, Audit: guest.Native(t, "true").Node()}
	s.Build = func(s *run.Setup) {
		s.World.AddClient(sim.Go(func(*sim.Proc) {}))
		s.Judge = func() ([]checker.Result, error) {
			if auditor := sim.Client(2); s.World.Incarnation(auditor) < 3 {
				return []checker.Result{{Property: "delivered", Verdict: checker.Stalled}}, nil
			}
			return nil, nil
		}
	}
	s.Quiet = 256 * time.Second
	s.Settle = -1
	semanticstest.Sides(t, semantics.NativeAuditPauses, "[1s 2s]", "[4s 16s]", func(version int) string {
		r, err := s.Run(faults.Plan{Version: faults.Version, Semantics: version, Seed: 1}, run.Options{})
		if err != nil {
			t.Fatal(err)
		}
		boots := r.World.Internals().Guest(uint32(r.Auditor)).Boots
		var pauses []time.Duration
		for i := 1; i < len(boots); i++ {
			pauses = append(pauses, (boots[i] - boots[i-1]).Round(time.Second))
		}
		return fmt.Sprint(pauses)
	})
}

// Mounted files count as code to compile, so reading them makes a boot expensive. Seeds that share a boot get the same random bytes in it.
func TestRuleSharedBoots(t *testing.T) {
	dir := t.TempDir()
	for i := range 6 {
		write(t, fmt.Sprint(dir, "/", i), strings.Repeat("x", 2<<20))
	}
	sh := guest.Native(t, "sh")
	sh.Mounts = []string{dir}
	node := sh.Node("-c", `od -An -N8 -tx8 /dev/urandom; cat "$0"/* >/dev/null; exec sleep infinity`, dir)
	cfg := simtest.Standard()
	cfg.Faults.Kinds = []faults.Kind{"delay"}
	test, err := simtest.ForSimctl(cfg, func(w *sim.World) {
		w.AddServer(node)
		w.AddClient(sim.Go(func(p *sim.Proc) { p.Invoke(p.NextOp(), "ask").OK(true) }))
	}, advice.GoTest)
	if err != nil {
		t.Fatal(err)
	}
	semanticstest.Sides(t, semantics.SharedBoots, 3, 2, func(version int) int {
		boots := map[string]bool{}
		for _, seed := range []uint64{5, 10, 15} { // these age the server, so its boot precedes the start; seed 5 always boots alone
			r, err := test.Run(faults.Plan{Version: faults.Version, Semantics: version, Seed: seed}, run.Options{Records: true})
			if err != nil {
				t.Fatal(err)
			}
			boots[outcome(r)] = true
		}
		return len(boots)
	})
}

func TestRuleCleanExitLoops(t *testing.T) {
	sh := guest.Native(t, "sh")
	sh.Restart = 15 * time.Second
	s := system(sh.Node("-c", `exec perl -e 'socket S, 2, 1, 0; bind S, pack("Snx12", 2, 80); listen S, 1; sleep 1'`))
	semanticstest.Sides(t, semantics.CleanExitLoops, false, true, keepsExiting(t, s))
}

func TestRuleSignalLoops(t *testing.T) {
	sh := guest.Native(t, "sh")
	sh.Restart, sh.RestartOnPanic = 15*time.Second, true
	s := system(sh.Node("-c", "sleep 1; kill -SEGV $$"))
	semanticstest.Sides(t, semantics.SignalLoops, false, true, keepsExiting(t, s))
}

// keepsExiting reports whether a run without faults finds n1 in a crash loop.
func keepsExiting(t *testing.T, s *run.System) func(version int) bool {
	s.Quiet = time.Second
	return func(version int) bool {
		plan := faults.Plan{Version: faults.Version, Semantics: version, Seed: 1, Faults: []faults.Entry{}}
		r, err := s.Run(plan, run.Options{Property: run.StartsProperty})
		if err != nil {
			t.Fatal(err)
		}
		return strings.Contains(outcome(r), "FAIL starts: n1 keeps exiting")
	}
}
