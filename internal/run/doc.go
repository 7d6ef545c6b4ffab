// Package run executes plans. Whoever asks for a run – go test, rapid, a fuzzer, simctl, a
// hunt, an experiment, an enumeration – gets it here, so that one plan means one run, with
// one verdict, everywhere.
//
//	system := &run.System{
//		Build: func(s *run.Setup) {
//			s.World.AddServer(newRegister)
//			s.World.AddClient(sim.Go(client))
//			s.Judge = func() ([]checker.Result, error) { return judge(s.World.History()) }
//		},
//		Model: faults.Model{Kinds: []faults.Kind{"crash"}, MaxDown: 1},
//		Chaos: 10 * time.Second, Quiet: 10 * time.Second,
//	}
//	result, err := system.Run(plan, run.Options{})
//
// A run has up to five phases. In setup, servers that need it start without faults or clients.
// In chaos, faults strike until the clients are done or the time is up. In core, if the system
// promises progress, everything heals except some servers that fail for good, and a fresh
// client must be answered within a bound. In quiet, those heal too, and the clients have a
// while to finish. In audit, one more client reads the final state. Then the history and the
// world are judged; invariants have been checked after every event.
//
// What holds: a Result is a function of system, plan and build. Options
// change what is recorded or where a run ends early, never what happens until then. An error
// means that the plan does not fit the system; whatever goes wrong inside a run is a Finding,
// a panic included.
//
// There are three layers. An attempt runs one world, and never starts another. A Trial makes
// attempts until one counts; trial.go has the table of reasons to repeat. Only a hunt knows
// of other seeds.
//
// This folder is the stage of one run. Its other packages read a run, or steer it:
//
//   - reenact: runs a given or a random schedule of steps in place of the scheduler
//   - entropy: passes the calls of crypto/rand to the runs
//   - extent, injected, elections: the steps of a counterexample, the injected faults and the changes of leader
package run
