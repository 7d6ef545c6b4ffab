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
// docs/programs/maelstrom.md has the differences from Maelstrom, and the format of operations in plans.
package maelstrom
