// Package export writes a run for other programs.
//
// In perfetto, a step is drawn as one microsecond, although it takes no virtual time. The tests check the structure of
// that format without Perfetto. A mermaid diagram has at most 100 steps: it keeps the faults and the latest steps. For a Go
// test, the formats jepsen and porcupine run the plan a second time.
//
// simctl diff reads jsonl as UTF-8, or as UTF-16 with a byte order mark. A file may have 2 GiB, with lines of 16 MiB.
//
// Contents: format.go the list of formats, html and porcupine · a file for each of the others.
package export
