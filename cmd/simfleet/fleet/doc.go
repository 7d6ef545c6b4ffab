// Package fleet is the command line of simfleet, for any scenarios:
//
//	os.Exit(fleet.Main(all...)) // in func main; all lists your scenarios
//
// Hunts take the flags and print the reports of simctl's. Package work says how they are divided.
//
// Contents: fleet.go the commands · connect.go which server · hunt.go hunt, resume, results ·
// worker.go worker · gotest.go --test · status.go status, stop, forget.
//
// # What it stores
//
// The first command creates the stream SIMFLEET_WORK, and a key-value bucket and an object store that are both called
// SIMFLEET. Failing plans are objects named ID/plan-SEED-DIGEST.yaml. Anyone who can use the NATS account can change
// results.
//
// # Limits of a NATS account
//
//   - max_ack_pending: runs at most that many seed ranges of a build at once
//   - max_bytes_required: reserves for each stream at most 1 GB and a quarter of the account's free storage, or less if the
//     server has less
//   - no replication, as on a leaf node or in an account with only an R1 tier: creates streams with one replica, and says
//     so
//   - max_payload: splits results into smaller messages
//
// simfleet never changes an existing stream, so you can resize one with the `nats` tool.
//
// # After an upgrade
//
// `status`, `results`, `stop` and `forget` work on the hunts of any build. `resume` needs the build that started the hunt,
// because runs may differ. For another build's hunt, `results` prints the stored report and writes the stored plans of
// failures. Counts mean what they meant in that build, and those that it lacked are omitted. --declared and --html run
// seeds again, and exit with 2 if a trace has changed.
//
// The store has a format version: the key `version`, and in a --store folder also the file simfleet.version. A store
// without one has version 1. It lacks the result of the determinism check that ends a hunt, and `results` says so. A store
// with a newer version is refused with exit code 2 and left unchanged.
//
// # Failures
//
// Seeds are queued in ranges of about 4 seconds of work, shorter at the start and the end. A worker writes a range's result
// under a write-once key, and only then acknowledges the range. Results are merged in seed order. So each seed counts once,
// and the lowest failing seed is the one reported.
//
//   - a worker is killed or freezes: after --lease (30 s) without a heartbeat, another worker gets its range
//   - a worker gets SIGTERM: it returns its range at once
//   - the process of a go test dies: its worker returns the range and exits with 2, and counts as one that died
//   - a range runs twice: the trace hashes are compared; if they differ, the hunt reports that seed and exits with 1
//   - two workers die on a range: the next worker runs it alone, so that no other range is blamed
//   - five workers die on a range: the hunt reports it and exits with 1; `resume` allows five more attempts
//   - one of three servers fails: the hunt continues after an election
//   - no server is up at the start: `worker` retries for two minutes; other commands exit with 2 at once
//   - all servers fail later: commands retry for two minutes, then exit with 2; `resume` continues the hunt
//   - the server refuses a login, certificate, permission or stream: the command exits with 2, and says what to change
//   - a server loses acknowledged writes: ranges without a result are queued again once the queue is empty, or after five
//     minutes
//   - the server's storage is full: the hunt exits with 2; make room or `forget` a hunt, then `resume`. If its disk fills
//     before max_file_store, restart the server
//   - `hunt` is killed: workers finish what is queued, and the hunt is `abandoned` until `resume`
//   - no worker has the build: the hunt waits, and both sides print their builds
//
// With --json, `setback` lists the seeds whose hashes differ or that kill workers. `DISTSIM_LEVEL=release go test
// ./cmd/simfleet/...` kills real servers and workers on loopback, and compares reports and plans with those of simctl hunt
// -j 1.
//
// # Limits
//
//   - A worker runs one go test. Its build covers the compiled and embedded files and the version of Go, but no flags of
//     the go command, environment variables, or files that the test reads.
//   - With --for, no range starts once the time is up, except for the first seed. Running ones get a lease and two
//     minutes to finish; then the hunt exits with 2.
//   - Hunts of one build share a queue and its --lease, without priorities. A build has at most 65,536 worker threads; the
//     tests use five workers.
//   - A result of more than 128 KiB, or half the server's max_payload, goes into the object store.
//   - simfleet reads values and work items of up to 1 MiB, and objects of up to 64 MiB. A worker drops an invalid work
//     item. broker/limits.go has the other limits.
//   - Servers that require handshake_first for TLS are not supported.
package fleet
