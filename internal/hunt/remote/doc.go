// Package remote runs plans in another process: the test binary of a package whose tests
// define a system that simctl does not have.
//
// simctl listens on a socket and starts go test with its address in the environment. The
// test that was asked for calls ServeSubject instead of running seeds, and answers requests until
// simctl hangs up. A request is a plan, a reply all that the run showed, the trace included:
// whoever asked presents it as it does any other run.
//
// A tool of your own calls [Start] or [StartBinary] to start the test as a [Host]. A scenario with
// Elsewhere: host.Run runs its plans in that process, and with SizesElsewhere: host.Sizes() shrinking
// also lowers its parameters. simtest.Run answers the requests; a test harness of your own calls
// [ServeSubject]. In a result, Trace.NodeNames has the names of servers, which planfile.DecodeNamed
// accepts in a plan. Auditor is the client that the audit has added, and WorkloadClients counts the
// clients of the workload. The inputs and outputs of Operations are texts. In a run with a finding, those
// of locks and transactions may keep their types. Op.Call and fmt.Sprint work for both forms.
package remote
