// Package story tells a run in two to six steps, each with an instant, a small map of the
// cluster and one sentence. The last step of a run that broke a promise is what is
// impossible.
//
//	t := story.New(world.Trace(), world.Servers(), world.Clients())
//	for _, v := range world.Violations() {
//		t.Violation(v, nil).WriteText(os.Stdout, 80)
//	}
//
// A story is made from the trace alone, which must have kept its records
// (sim.Config.Records), and equal traces give equal stories. Steps come from the why-slice
// of package explain: faults that kept messages from arriving or stopped a machine, servers
// that came to lead, operations that the verdict names, and the values that it rests on.
//
// A protocol is told in its own words. What counts as leading, following and standing for
// election is read from a view's field role, and from a field named like a leader's role (see
// package sim/role). Any other role, such as head, is shown by its name. A field section names the lock in whose critical section a machine is. A
// message is quoted by its Summary, an invariant by the Headline and Detail of its
// Violation, and a step that wrote a log line (Env.Logf) is told by that line.
//
// A livelock is shown from its first rounds. Its state is said to repeat only where a lasso proves that.
//
// A violation of isolation also has its cycle of transactions, with a sentence for each edge: see Teller.Anomaly.
//
// A verdict of checker/service follows the ID that it names through messages, or through the log lines of guests.
//
// A liveness violation of guests also has its chain of waits, if the trace has the snapshot that package run takes.
//
// Explanations tell their steps in more detail, by Teller.Elaborate.
package story
