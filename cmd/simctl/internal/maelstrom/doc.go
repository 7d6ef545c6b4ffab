// Package maelstrom runs programs that were written for Maelstrom (https://github.com/jepsen-io/maelstrom), such as
// solutions of Gossip Glomers, as a scenario. Its protocol, services, workloads and verdicts follow Maelstrom's
// documentation and sources. Properties whose names begin with "extra/" are checks that Maelstrom lacks.
//
// Contents: scenario.go parameters and the world · launch.go which program runs, and the names of nodes · nemesis.go
// faults · message.go lines as messages · node.go a program's streams · loops.go work that never ends · services.go
// lin-kv and the others · request.go operations · client.go who sends them · response.go schemas and errors ·
// verdicts.go and success.go what all workloads check · echo.go, set.go, topology.go, counter.go, kv.go, kafka.go,
// kafka_v1.go, txn.go, keys.go the workloads · package program how each language runs.
//
// # Operations that never succeed
//
// A response that breaks Maelstrom's schema has an unknown outcome, and is no success. A type of operation that has never
// succeeded may have had bad luck, as when no random `cas` matched. It is tried again at each node after the recovery, a
// `cas` with the right value, and fails the check only if that fails too. Without faults, 50 failures that do not depend on
// a key's value are enough.
//
// # Differences from Maelstrom
//
//   - Without --latency a message takes 250 µs. Each client has its own share of --rate, so one that waits for a timeout
//     does not pass its load to the others.
//   - The clients of lin-kv move to a new key every 40 operations.
//   - In `kafka` a poll counts even if its commit fails. A final poll is repeated after an error, and may take the whole 10
//     s. Crashes of clients do not lower the availability.
//   - A late response to a client that has crashed is dropped; Maelstrom would read that node's output no more.
//   - Without --node-count, --nodes, --node or --nodes-file the nodes are n0 to n4, not n1 to n5. Names must be in lower
//     case.
//   - A transaction whose response has other steps than its request counts as a success, but the check of isolation takes
//     its outcome as unknown.
//   - --consistency-models has the nine levels of our checker, not all of Elle's. `serve` does not exist.
//
// # Operations in plans
//
// An operation has its `node`, and as needed `key`, `keys`, `value`, `from`, `steps` and `offsets`. A `final` one needs no
// `at`: it waits until 10 s after the time limit. With `reconnect: true` a client of `kafka` has crashed, and nodes see it
// under a new name. A plan with a `hash` and without `clients-version: 2` is from an earlier release, and keeps that
// release's clients.
package maelstrom
