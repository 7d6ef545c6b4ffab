// Package remote runs plans in another process: the test binary of a package whose tests
// define a system that simctl does not have.
//
// simctl listens on a socket and starts go test with its address in the environment. The
// test that was asked for calls [Server.Serve] instead of running seeds, and answers requests until
// simctl hangs up. A request is a plan, a reply all that the run showed, the trace included:
// whoever asked presents it as it does any other run.
//
// [Start] and [StartBinary] start the test as a [Host], and simtest.Run answers it as a [Server]. Both sides must be
// built from the same release; each refuses another with a [VersionError].
//
// A [Pool] has several processes of one test, for simctl and simfleet, or for a go test that starts copies of itself with [Self].
//
// The inputs and outputs of operations arrive as texts, except for the types whose fields a report reads.
// Op.Call and fmt.Sprint work for both forms.
package remote
