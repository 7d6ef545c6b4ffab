package simtest

import (
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"distsim/internal/lazyregexp"
)

// rapidChecks is rapid's default number of checks.
const rapidChecks = 100

// outlastsRapid reports whether the limits of Run end a property test, in place of rapid's number of checks.
func (r *runner) outlastsRapid() bool {
	chosen := testing.Short() || os.Getenv("RAPID_CHECKS") != "" || rapidFlag[int]("checks") != rapidChecks
	flag.Visit(func(f *flag.Flag) { chosen = chosen || f.Name == "rapid.checks" })
	_, draws := r.cfg.System.(drawsParams)
	standard := r.cfg.StopEarly || r.cfg.varySeeds || draws
	return r.order.isTimed() || standard && !chosen && r.order.to > rapidChecks
}

// checksOfRapid is the number of checks that one call of rapid.Check makes, unless go test's timeout comes near.
func checksOfRapid() uint64 {
	const shortShare = 5
	checks := rapidFlag[int]("checks")
	if testing.Short() {
		checks /= shortShare
	}
	return uint64(max(checks, 0))
}

// batches makes one search of many calls of rapid.Check. rapid takes its number of checks and its seed only from flags,
// which a test must not set while others run in parallel. So batches continues the sequence of seeds itself, and
// stands in for the testing.T to correct rapid's messages.
type batches struct {
	*testing.T
	search *search

	checks    uint64 // that rapid has begun
	earlier   uint64 // those of earlier batches
	seed      uint64 // of the latest check
	shrinking bool
}

// run calls rapid until the hunt wants no more, or a batch has made no run.
func (b *batches) run(property func(*rapid.T)) {
	b.Helper()
	for {
		before := b.search.started.Load()
		rapid.Check(b, func(t *rapid.T) {
			t.Helper()
			if b.prepare(t) {
				property(t)
			}
		})
		b.earlier = b.checks
		if b.hasAllRuns() || b.search.isOver(b.T) || b.search.started.Load() == before {
			return
		}
	}
}

// hasAllRuns reports whether there have been as many runs as Run would have seeds, and at least one whole batch.
func (b *batches) hasAllRuns() bool {
	return b.earlier > 0 && b.search.started.Load() >= b.search.order.to
}

// prepare reports whether the property is to run for this call.
func (b *batches) prepare(t *rapid.T) bool {
	listed := listedInput(t) != nil
	recorded := isRecorded(t)
	switch {
	case listed && b.shrinking:
		return !isCandidate(t) || b.hasTimeToShrink()
	case listed: // a fail file
		return b.earlier == 0
	case recorded: // rapid repeats the check that has failed
		b.shrinking = true
	case b.hasAllRuns() && b.search.failing == nil:
		return false
	case b.checks == 0:
		b.seed, b.checks = seedOf(t), 1
	default:
		b.seed += b.checks // as rapid does
		b.checks++
	}
	if b.continuesSeed() {
		reseed(t, b.seed)
	}
	return true
}

// isCandidate reports whether rapid, while it shrinks, tries a new input. Its other calls repeat one that has failed.
func isCandidate(t *rapid.T) bool { return listedInput(t) != nil && !isRecorded(t) && !isLogged(t) }

func (b *batches) continuesSeed() bool { return b.earlier > 0 }

// A check is one of rapid's. The seeds of its checks grow by 1, 2, 3 and so on.
type check struct{ Seed, Step uint64 }

func (c check) next() check { return check{c.Seed + c.Step + 1, c.Step + 1} }

// hasTimeToShrink is rapid's own rule, which it applies only to a plain testing.T.
func (b *batches) hasTimeToShrink() bool {
	deadline, ok := b.Deadline()
	return !ok || time.Until(deadline) > 10*time.Second
}

// Logf drops the lines that each batch would repeat.
func (b *batches) Logf(format string, args ...any) {
	b.Helper()
	repeated := b.earlier > 0 && strings.HasPrefix(format, "[rapid] ignoring fail file")
	if !repeated && !strings.HasPrefix(format, "[rapid] OK") && !b.search.reportsItself() {
		logf(b.T, format, args...)
	}
}

// reportsItself reports whether rapid has nothing to add to the report of a failure that it has found, short of go test -v.
func (h *search) reportsItself() bool {
	return h.failing != nil && h.failing.generated && h.cfg.input == nil && !testing.Verbose()
}

var seedFlag = lazyregexp.New(`-rapid\.seed=\d+`)

// Errorf gives a failure its number and its seed in the whole search.
func (b *batches) Errorf(format string, args ...any) {
	b.Helper()
	if b.search.reportsItself() {
		b.Fail()
		return
	}
	if strings.Contains(format, " after %v tests") && b.earlier > 0 {
		args[0] = b.checks - 1
	}
	text := fmt.Sprintf(format, args...)
	if b.continuesSeed() {
		text = seedFlag.ReplaceAllString(text, fmt.Sprint("-rapid.seed=", b.seed))
	}
	errorf(b.T, "%s", text)
}
