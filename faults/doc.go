// Package faults injects partitions, message loss, crashes, pauses, and disk and clock errors into a simulated world.
// Most tests take their faults from [distsim/sim/simtest.Standard]. To choose your own, start with these names:
//
//   - [Model] says which kinds of faults a system must tolerate, and within which limits. Each seed generates its own
//     faults from it. Assign it to simtest.Config.Faults.
//   - [Entry] is one fault, such as a [Crash], with its time and duration. List entries in simtest.Config.Script to
//     have the same faults in every run.
//
// docs/reference/faults.md describes every kind of fault. Without simtest, [Install] schedules entries in a world:
//
//	installed, err := faults.Install(w, []faults.Entry{
//		{Fault: faults.Isolate{Target: faults.Aim(faults.Leader)}, At: sim.Time(time.Second), For: 800 * time.Millisecond},
//		{Fault: faults.Crash{Target: faults.On(sim.Server(3))}, At: sim.Time(2 * time.Second)},
//	})
//	w.RunUntil(sim.Time(10 * time.Second))
//	installed.HealAll()          // crashed nodes restart, and partitions heal
//	plan.Faults = installed.Resolved() // the same faults, with the nodes that they hit
//
// Faults may overlap in any way, and healing one does not heal another. A fault whose target does not exist is skipped,
// and recorded as skipped. A plan that records which node each target such as [Leader] stood for replays exactly.
// Faults act between steps, or before an action within a step that `after:` names. They see roles and terms only
// through a node's View.
//
// Failing tests save their plans as YAML. The command simctl replays and shrinks those files.
//
// # Planners
//
// A planner generates the faults of a run from its seed, within a [Model]. You need this section only to understand or
// change how that is done.
//
// In [Generate], the seed chooses the timed planner, the scenes planner or the patterns planner (planner_style.go). If
// the model allows no pattern, the other two planners get those seeds. If it allows no scene, the timed planner does.
// Under simtest.Standard, a test with several servers that are handlers takes the planner of each seed from the table
// in internal/plan/schedule (planner_rows.go). That table also has overlapping patterns (planner_mixed.go), and
// scenes in which one server lags behind (planner_lagging.go).
//
// The timed planner, [Draw], chooses faults before the run, at random times. In some runs it adds faults that aim at a
// role or at a critical moment, such as a crash during a sync.
//
// The scenes planner (planner_scenes.go, planner_situation.go) chooses them during the run. A scene is a short situation, such as "the
// leader is cut off", that ends after some steps of servers. In each scene:
//
//   - The faults of the last scene heal, or sometimes last for a few scenes.
//   - Servers may crash and restart within microseconds, unless the model has a MinDowntime.
//   - A minority, often with the leader, is partitioned, crashed or paused, or its messages or syncs are held. If the
//     servers never talk to each other, any number of them is cut off from some clients instead.
//   - Single messages may be held for several scenes, and the clocks of the two sides may drift apart.
//
// The seed chooses how likely each of these is. Some of these runs also have timed faults that leave all servers
// reachable, such as message loss. Upgrades and disk errors are always timed faults, and never part of a scene.
//
// A round (planner_rounds.go) is a scene that drops or repeats the messages of single types between servers.
// [Model.RoundMode] says whether some seeds have rounds.
//
// The patterns planner (planner_patterns.go) repeats one or two short series of faults throughout a run. Each
// repetition begins right after a step of a node, and the planner prefers rare kinds of steps. Some runs instead inject
// one mild fault many times (planner_dense.go).
//
// A sequence (planner_sequence.go) injects faults into replicas in a fixed order, and waits for progress between them.
// A script (planner_script.go) also waits for elections (planner_cluster.go). Scripts set up the known hard cases of
// leader election (planner_elections.go), of leases (planner_leases.go) and of clocks (planner_handovers.go).
// The script of a short run (planner_short.go) has only a few faults, and is played once.
//
// The episodes planner (planner_episodes.go) aims a fault at one kind of request, and waits for the service to recover
// before it injects the next. Package run uses it instead of Generate for some seeds of a service. It also uses it for
// the fault matrix, which tries single faults at each request and server (planner_cells.go).
//
// Guests are existing programs that run as nodes. A test of guests that use TCP can afford only a few seeds, so the
// table in internal/plan/schedule gives each seed a theme, which is a mix of faults (planner_themes.go). If a test
// adds kinds of faults that no theme has, the seeds take turns to inject them (planner_added.go). In a world with
// guests, all planners also generate a [Stall] at times (planner_stall_draw.go), and the number of restarts is limited
// (planner_boots.go).
//
// A generated fault that would stop too many servers while others still recover is withdrawn when it is due (planner_admit.go).
//
// # Your own runner
//
// Hunts and go tests call the planners for you. To run a world with generated faults yourself:
//
//	installed, err := faults.Generate(model, w, phase) // the faults of the world's seed, for a fault phase of that length
//	installed.RunWhile(until, goOn)                    // not w.RunUntil, under which no scenes are played
//	installed.RunLongFaults(model)                     // until the faults that outlast Model.Most have healed
//
// [Installed.Scenes] says when each scene began, and an [Excerpt] plays only some scenes of a seed.
//
// # Why scenes
//
// Hard bugs need three or four short situations in a row, in each of which a majority can work. Faults at random times
// pile up or come too far apart, so the scenes planner counts the steps of servers instead. It acts only at instants
// without another event. A replay schedules the same faults in advance, and so cannot order them differently. Scenes
// lack some kinds of faults and long situations, so a share of the seeds still uses the timed planner. No planner is
// guided by coverage.
package faults
