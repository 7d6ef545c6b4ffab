//go:build linux && (amd64 || arm64)

package simtest

import (
	"os"
	"testing"

	"distsim/sim/simtest/sweep"
)

// docs/guests.md shows these failures as they are found. Their worlds have audits, named servers and clients that crash.
func TestSweepServicesOfTheManualAreExplained(t *testing.T) {
	sweep.Only(t)
	t.Parallel()
	app := newApp(t)
	if err := os.CopyFS(app.dir, os.DirFS("../../testdata/guestservices")); err != nil {
		t.Fatal(err)
	}
	explains := func(test string, want ...string) {
		found, ok := app.run(t, "SIM_SHRINK=3s go test -vet=off -run "+test)
		if ok {
			t.Fatalf("%s passes", test)
		}
		contains(t, found, append(want, "ounterexample (")...)
	}
	explains("Payments", "bank logs: charged order", "audit effects(charge) lists")
	app.mustRun(t, "sed -i 's/Key: rand.Text()/Key: order/; /crypto.rand/d' payments.go") // as the manual does, or that bug comes first
	explains("Shipments", "audit effects(shipment) does not list")
	explains("Locks", "of c1 is frozen (for", "files logs: stored")
	app.mustRun(t, "sed -i 's/token > 0 {/false {/' locks.go") // the server forgets its leases in a restart
	explains("Exclusion", "try(report) = granted (via locks, c")
}
