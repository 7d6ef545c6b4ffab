//go:build linux && (amd64 || arm64)

package simtest

import (
	"fmt"
	"os"
	"testing"

	"distsim/internal/dev/testlevel"
)

// docs/programs/guests.md hunts these failures, and shows their seeds. Their worlds have audits, named servers and clients that crash.
func TestSweepServicesOfTheManualAreExplained(t *testing.T) {
	testlevel.FurtherOnly(t)
	t.Parallel()
	app := newApp(t)
	if err := os.CopyFS(app.dir, os.DirFS("../../testdata/guestservices")); err != nil {
		t.Fatal(err)
	}
	explains := func(test string, seed int, want ...string) {
		found, ok := app.run(t, fmt.Sprintf("SIM_SEEDS=%d-%d SIM_SHRINK=3s go test -vet=off -run %s", seed, seed, test))
		if ok {
			t.Fatalf("%s passes seed %d; take the seed that its command in docs/programs/guests.md finds", test, seed)
		}
		contains(t, found, append(want, "Shrunk to ")...)
	}
	explains("Payments", 6, "bank logs: charged order", "audit effects(charge) lists")
	if testlevel.Pick(t, true, true, false) {
		return
	}
	app.mustRun(t, "sed -i 's/Key: rand.Text()/Key: order/; /crypto.rand/d' payments.go") // as the manual does, or that bug comes first
	explains("Shipments", 4, "audit effects(shipment) does not list")
	explains("Locks", 403, "files logs: stored")
	app.mustRun(t, "sed -i 's/token > 0 {/false {/' locks.go") // the server forgets its leases in a restart
	explains("Exclusion", 2, "try(report) = granted (via locks, c")
}
