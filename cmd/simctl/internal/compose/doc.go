// Package compose makes a test of a Compose project: its services become nodes, and x-sim becomes a simtest.Config.
//
// docs/programs/compose-reference.md has the keys, and the rules for test templates.
//
// # Design
//
// A Compose project is a simtest.Config. simctl builds one from the files. Each seed runs as in go test, and internal/hunt
// groups the causes and reaches the verdict for both. The formats are those that teams already have: Compose for services,
// Jepsen's lines for operations, and Antithesis's commands and assertions. compose-go interpolates and merges, but opens no
// file itself, so one place enforces the limits. depends_on is a phase of the run, which ends before the first fault. A
// test template is one client that lives through all phases, so its commands share a disk.
package compose
