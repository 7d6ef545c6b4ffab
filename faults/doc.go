// Package faults strikes a simulated world: partitions, losses, crashes, pauses
// and clock errors as values that print as a plan writes them.
//
//	installed, err := faults.Install(w, []faults.Entry{
//		{Fault: faults.Isolate{Target: faults.Aim(faults.Leader)}, At: sim.Time(time.Second), For: 800 * time.Millisecond},
//		{Fault: faults.Crash{Target: faults.On(sim.Server(3))}, At: sim.Time(2 * time.Second)},
//	})
//	w.RunUntil(sim.Time(10 * time.Second))
//	installed.HealAll()          // the chaos is over: what is down starts, what is cut joins
//	plan.Faults = installed.Resolved() // the same faults, saying whom they hit
//
// What holds: faults may overlap in any way, and each ends only what it began; a
// fault whose target does not exist is skipped and recorded as skipped; a plan
// whose symbolic targets say whom they hit replays exactly. Limits: faults act
// between steps, or before an effect of a step that `after:` names; they see
// roles and terms only through a node's View.
//
// Package planfile reads and writes plans as YAML, and package shrink reduces failing plans.
package faults
