package page_test

import (
	"bytes"
	"testing"

	"distsim/faults"
	"distsim/internal/dev/testlevel"
	"distsim/internal/report/page"
	"distsim/internal/run"
	"distsim/scenarios"
)

// recorded is a run of a scenario with its records.
func recorded(t testing.TB, name string, params ...faults.Param) *run.Result {
	t.Helper()
	s, ok := scenarios.Find(scenarios.All(), name)
	if !ok {
		t.Fatalf("no scenario %s", name)
	}
	r, err := s.Run(faults.Plan{Version: faults.Version, Seed: 1, Params: params}, scenarios.Options{Records: true, Display: true})
	if err != nil {
		t.Fatal(err)
	}
	return r.Result
}

func write(t testing.TB, r page.Run) []byte {
	t.Helper()
	var b bytes.Buffer
	if err := page.Write(&b, r); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

// The page of a run of 200,000 records stays below 1.5 MB.
func TestSizeOfALargeRun(t *testing.T) {
	testlevel.Costly(t)
	if testing.Short() {
		t.Skip("runs 5,000 operations")
	}
	r := large(t)
	n := len(write(t, page.Run{Title: "raft", Result: r}))
	t.Logf("%d records in %d bytes", r.Trace.Len, n)
	if r.Trace.Len < 200_000 || n > 1_500_000 {
		t.Errorf("%d records in %d bytes, want 200,000 or more in at most 1,500,000", r.Trace.Len, n)
	}
}

// large is a run that two tests look at, made once.
func large(t *testing.T) *run.Result {
	t.Helper()
	if largeRun == nil {
		largeRun = recorded(t, "raft", faults.Param{Name: "nodes", Value: "7"}, faults.Param{Name: "clients", Value: "8"}, faults.Param{Name: "ops", Value: "5000"})
	}
	return largeRun
}

var largeRun *run.Result
