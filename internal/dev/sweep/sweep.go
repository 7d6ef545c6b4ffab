// Package sweep says which seeds of a long test run. Plain go test runs the first few, and the release checks all.
// The gate runs one sample, which is a tenth of them: the same for every commit, unless DISTSIM_SAMPLE=N picks the N-th.
// The nightly job picks another one each night, so a sample may have only seeds that are expected to pass.
package sweep

import (
	"fmt"
	"os"
	"strconv"
	"testing"

	"distsim/internal/dev/testlevel"
)

// parts is into how many samples a sweep is divided.
const parts = 10

// usualSample is that of the gate; .ci/sections has the same number.
const usualSample = 1

// On reports whether sweeps run.
func On() bool { return testlevel.Current() >= testlevel.Gate }

// Only skips a test that is nothing but a sweep when they do not run.
func Only(t testing.TB) {
	t.Helper()
	if !On() {
		t.Skip("takes long: set DISTSIM_LEVEL=gate, as .ci/run does")
	}
}

// Seeds are the first and the last seed that a test tries: 1 to quick, and half of that with
// -short; or of a sweep 1 to whole, or a sample of those.
func Seeds(t testing.TB, quick, whole int) (from, to int) {
	t.Helper()
	switch {
	case !On() && testing.Short():
		return 1, (quick + 1) / 2
	case !On():
		return 1, quick
	}
	return seeds(t, whole, parts)
}

// Few is Seeds with so many seeds in a sample at most: a long sweep is divided into more samples.
func Few(t testing.TB, quick, whole, most int) (from, to int) {
	t.Helper()
	if !On() {
		return Seeds(t, quick, whole)
	}
	return seeds(t, whole, max(parts, (whole+most-1)/most))
}

// seeds are all of a sweep, or the sample that is asked for.
func seeds(t testing.TB, whole, parts int) (from, to int) {
	t.Helper()
	n, sampled := sample(t)
	from, to = part(whole, parts, n, sampled)
	t.Logf("seeds %d to %d of %d%s", from, to, whole, again(n, sampled))
	return from, to
}

// part is the n-th of the parts of 1 to whole, none of which is empty.
func part(whole, parts int, n uint64, sampled bool) (from, to int) {
	if !sampled {
		return 1, whole
	}
	of := min(parts, whole)
	k := int(n % uint64(of))
	return whole*k/of + 1, whole * (k + 1) / of
}

func sample(t testing.TB) (n uint64, sampled bool) {
	t.Helper()
	text := os.Getenv("DISTSIM_SAMPLE")
	switch {
	case testlevel.Current() >= testlevel.Release:
		return 0, false
	case text == "":
		return usualSample, true
	}
	n, err := strconv.ParseUint(text, 10, 64)
	if err != nil {
		t.Fatalf("DISTSIM_SAMPLE: %q is not a non-negative integer", text)
	}
	return n, true
}

func again(n uint64, sampled bool) string {
	if !sampled {
		return ""
	}
	return fmt.Sprintf(" (DISTSIM_SAMPLE=%d)", n)
}
