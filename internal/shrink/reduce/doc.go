// Package reduce turns a failing run into a small one that fails in the same way.
//
//	small, err := reduce.Minimize(subject, result, property, account.CountFaults, reduce.Options{})
//	// small.Plan: few faults and operations, and few records until the property is violated
//
// The search is that of package shrink; this package runs its candidates. What holds: the small plan
// violates the property as it stands, with no option set; it lies inside the fault model if the first
// one did, and within the first run's Bounds; if the property had to hold in the first run, it has to
// with the small plan's parameters; and the same run gives the same plan, unless the search was stopped.
//
// [Minimize] is what go test and simctl use. [Reduce] begins by removing faults and pins no schedule, with the same guarantees.
//
// # Design
//
// Minimize first runs a few seeds without faults. If one has the failure, it shrinks that run, and adds no fault to it.
//
// It then looks for a plain plan (plain.go). If the run has many faults, it does not cut that run down, but grows a plan in
// short new runs (grow.go). Several ways to do so take turns, because each is the fastest for some bugs:
//
//   - guess puts a few faults of the failing run at the start of a new seed.
//   - move puts consecutive faults from its end into a healthy run, with the servers renamed by their roles.
//   - chain adds one fault at a time, just after a situation like the one that the fault has met (situations.go).
//   - follow changes the runs that have had the rarest steps of the failing one (trail.go).
//   - depose isolates successive leaders, if a client has seen the violation soon after an election.
//   - reseed runs the beginning of other seeds, also in small worlds, and walk changes a plan with few faults at random (randomwalk.go).
//
// repertoire.go has their faults. Reduce removes what it can from each plan that they find. The last stage polishes a
// small plan with other seeds (roles.go) and with walk.
//
// If more than four faults are left, Minimize starts this search again and again with other seeds, on all processors (attempts.go).
//
// The ways overlap, and a small change of one gives other plans for many failures, some larger and some smaller. So judge
// a change by the whole zoo, and by a failure that needs the way: without depose, seed 120 of the README's test with local
// reads has no plain plan, for example.
//
// Only if it finds no plain plan does it edit the schedule itself; see internal/shrink/reorder. It does not do so under the faults of a plain
// plan, since late messages then replace the partition that explains the failure.
//
// With guests, Reduce first looks for a short run with the same failure (shortrun.go). It then shrinks scenes as scenes:
// it plays a few of them at the start of runs with other seeds, and removes single faults from a short run that fails.
//
// A fault is moved rather than isolated. With guests a search has only about 60 reruns, and removing an early fault makes
// the decisive one miss its sync or packet. But a run is unchanged up to the first fault that is removed. So shrinking
// bisects for the last fault that is needed, and aims it at a sync or packet of the same sort that has few faults before
// it. If the runs are cheap enough, it then works backwards from the violation, and tries the last faults at the start of other seeds.
//
// # What a shrunk plan keeps
//
// It stays within what the test could have generated:
//
//   - If the violated property must hold, it still must with the shrunk parameters.
//   - If the failing run is within the fault model, so is the shrunk plan.
//   - In a go test with a fault model, no fault becomes shorter than Faults.Least (by default 300ms), unless the test can
//     generate such a fault or the failing run has one.
//   - Faults that no model covers, as with Config.Script alone, are removed or left unchanged.
//   - A minimized schedule loses single messages only if the model has loss, or the failure needs that of the network. It has no quotas that leave
//     work undone in a run without faults.
//   - It adds no luck: random values are kept or drawn again, and no streak of them is rarer than in the failing run.
//   - If the scenario's NeverChosen reports an operation, the plan keeps the clients' own code.
//
// simctl fixed perturbs a plan within the same bounds, but also moves a script as a whole. If the original plan passes, and
// a shrunk one outside these bounds fails, go test says so and does not fail.
package reduce
