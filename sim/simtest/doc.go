// Package simtest runs a simulated system under go test. Start with these names:
//
//   - [Standard] returns a [Config] with the faults that a crash-tolerant protocol should survive.
//   - [Linearizable] returns a checker for what the clients have observed. Assign it to Config.Judge.
//   - [Check] tests the system with seeds that the property-testing library rapid draws.
//   - [Run] tests it with the seeds 1, 2, 3 and so on, each as a subtest.
//
// A seed decides all faults and timings of one run. If a run fails, the test saves it as a plan: a YAML file that
// replays the failure exactly.
//
//	func TestRegister(t *testing.T) {
//		cfg := simtest.Standard()
//		cfg.Judge = simtest.Linearizable(spec.Register(0))
//		simtest.Run(t, cfg, func(t *testing.T, w *sim.World) {
//			w.AddServer(newRegister)
//			w.AddClient(sim.Go(client))
//		})
//	}
//
// # Faults
//
// [Standard] injects every fault that a crash-tolerant protocol should survive, scaled to the
// protocol's timeouts. Adjust it with [Config.Without], [Config.Protect] and [Config.WithClockSkew],
// or by setting its fields.
//
// For full control, write your own model in Config.Faults. Each kind of fault needs certain limits,
// such as MaxDown for a crash (see docs/reference/faults.md). A kind without them is an error,
// because it would never be injected. So is a world with too few servers for any of the model's kinds.
//
// # A run
//
// In the fault phase, faults are injected until the clients finish or Config.Chaos has passed. In
// the recovery phase all faults heal, and the clients have Config.Quiet to finish. Config.Live adds
// a liveness phase between the two. A run fails if:
//
//   - an invariant is violated; invariants are checked after every event
//   - Config.Check or Config.Judge reports a violation, or a checker is inconclusive (1 run in 20 may exceed
//     the checker's budget)
//   - the code panics, or virtual time stops advancing
//   - the test calls t.Error or t.Fatal, which it may also do inside a Proc
//
// The callback runs once for each seed or plan, and many more times to record and shrink a failure,
// so it must build its world from scratch. State shared between worlds is not reset, and is a data
// race with Config.Parallel. The first seeds run twice to detect such state (Config.Repeat).
//
// A test that takes several seconds starts a copy of its binary for each core, which repeats TestMain and the test's
// set-up, and then runs seeds. The results are those of one process. A test that may read what its callback has recorded
// gets no such workers; see docs/reference/runs.md#all-cores.
//
// # A failure
//
// The test stops at the first failing seed, and saves its plan, with every fault listed, as
// testdata/sim/<Test>/seed-<N>.yaml. It then shrinks the run to fewer faults and operations and a
// network without randomness, prints that counterexample, and saves it as seed-<N>-small.yaml.
// Each plan gets an HTML report beside it.
//
// The next time, the saved plans run first, and the seeds run only if all of those pass. As long as a shrunk plan
// fails, the plan that it was made from is skipped. A saved plan that fails is shrunk and explained like a seed. One
// that passes stays as a regression test until you delete it. A plan that can no longer guard its bug is an error: its
// test is gone, its name does not end in .yaml, or it names a message, a draw or a field that the code no longer has.
//
// With Config.KeepGoing, all seeds run. The test groups the failures by cause, and reports one of each group. To
// tolerate a known bug, list its cause in testdata/sim/<Test>/known.txt: such failures are counted, but do not fail the
// test. A failing test prints the lines for that file.
//
// simctl can also run, hunt, replay and serve the system of a test: simctl hunt --test ./store.TestRegister.
//
// # Environment variables
//
//	SIM_SEED=7       run only this seed, and no saved plans
//	SIM_SEEDS=1-500  run the saved plans and these seeds (500 means 1-500; a list is 8,9,19-20)
//	SIM_TIME=10m     run seeds for this long, from 1 or from the start of SIM_SEEDS
//	SIM_CPU_TIME=10m the same in CPU time
//	SIM_SHARD=2/4    run every 4th seed, beginning with seed 2
//	SIM_PLAN=FILE    run only this plan, and print a transcript; fails if the same
//	                 build recorded a different trace hash
//	SIM_BREAK=126    with SIM_PLAN, in a debugger: stop before the step that begins
//	                 at this trace record
//	SIM_SHRINK=10s   the CPU time from a failure to its report; by default a hard one gets
//	                 about 2m, and 0 turns shrinking off. With guests it counts a million
//	                 trace records per second, 20s by default, and allows at least 60 reruns
//	SIM_KEEP_GOING=1 go on after a failure, as with Config.KeepGoing; 0 turns that off
//	SIM_NO_FAULTS=1  run seed 1 without faults
//	SIM_KNOWN=0      ignore the file of known causes
//	SIM_WORKERS=0    run all seeds in the test's own process
//	SIM_HANG=5m      let one step take at least this long before it counts as a hang
//	SIM_SKIP_NATIVE=1    skip tests of native programs if this machine refuses ptrace
//	SIM_CHECKPOINTS=off  do not cache booted guests; a size such as 8GiB limits that cache
//
// # Generated plans
//
// [Check] works like [Run], but rapid draws the seeds. With [CheckWith], rapid also draws inputs of your own. With
// [CheckStateMachine], it draws every operation and fault. [Fuzz] lets go test -fuzz generate the plans.
//
//	func TestRegisterUnderAnyPlan(t *testing.T) {
//		simtest.Check(t, cfg, cluster)
//	}
//
// Tests may create three directories. Commit testdata/sim: plans stay valid when the code or the
// fault model changes. Commit testdata/fuzz, the corpus that plain go test runs; its inputs give
// different plans once the model changes. Ignore testdata/rapid, whose failures are also in testdata/sim.
//
// # Assertions and invariants
//
// [View], [Trace] and [History] make assertions about a run. Call them in a test, or wrap them in [Asserts] for
// Config.Check. Trace needs Config.Records.
//
//	simtest.View(t, w, n1).Want("role", "leader", "term", 3)
//	simtest.Trace(t, w).Sent("raft.Append").From(n1).Lost().Want(2)
//	simtest.History(t, w).By(c1).Unknown().None()
//
// A node's View method exposes its state to assertions, invariants and transcripts. Faults use two
// view fields to find their targets: role (leader, follower and the other names in docs/reference/sim.md),
// and section, the lock that a server or client holds. Add invariants when you build the world. They
// are called after every event, with the node that handled it:
//
//	func (r *register) View(v *sim.View) { v.Int("value", int64(r.value)) }
//
//	w.AddInvariant(sim.Assert("small", func(w *sim.World, node sim.NodeID) error {
//		if f, shows := w.ViewOf(node).Get("value"); shows && f.Int > 100 {
//			return fmt.Errorf("%v holds %d", node, f.Int)
//		}
//		return nil
//	}))
//
// # Coverage
//
// A passing test prints what its runs covered. It fails if no run reaches its required coverage:
//
//	cfg.Marks = simtest.MarksIn(".") // the coverage points, such as env.Reached("snapshot installed")
//	cfg.Demand = []simtest.Demand{{During: "crash"}, {Overlap: true}, {Mark: "snapshot installed"}}
package simtest
