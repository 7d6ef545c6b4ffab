// Package compose makes a test of a Compose project: its services become nodes, and x-sim becomes a simtest.Config.
//
// # Design
//
// A Compose project is a simtest.Config. simctl builds one from the files. Each seed runs as in go test, and internal/hunt
// groups the causes and reaches the verdict for both. The formats are those that teams already have: Compose for services,
// Jepsen's lines for operations, and Antithesis's commands and assertions. compose-go interpolates and merges, but opens no
// file itself, so one place enforces the limits. depends_on is a phase of the run, which ends before the first fault. A
// test template is one client that lives through all phases, so its commands share a disk.
//
// # Workloads of Antithesis
//
// A workload is a service that has the commands of a test template.
//
//   - One disk. All commands of a workload run on its node, in its working_dir, and share its files and background
//     processes.
//   - Faults pause a workload, and crash it with crash_clients. That kills its commands, which do not run again, but keeps
//     all its files. The run goes on with the next commands.
//   - A workload's own `command` runs too, and again after a crash. If it has one, the test commands wait until any service
//     signals setup_complete or that command exits; after a minute they begin with a warning.
//   - Several workloads can have commands of the same template. Each command runs in the service that mounts it.
//   - Other clients run beside the drivers. An audit runs before the last command, which may destroy data.
//   - With x-sim.check the commands record operations, and are not operations themselves. Those of the last command count as an
//     audit's, so it must itself wait for late effects. Each start has its own $SIM_NODE, such as c1.1.7. Concurrent
//     commands need different values of `process`; the recorders see to that.
package compose
