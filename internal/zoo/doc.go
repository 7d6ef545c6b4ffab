// Package zoo keeps known bugs as patches over correct code, and shows that
// a hunt finds each.
//
// [ReadDir] reads the patches, and [Visit.Run] hunts for their bugs.
//
// A patch is applied in memory: what it changes is written into a temporary folder, and
// a simctl is built over that by an overlay of the go command, so the sources are never
// touched. The patched simctl hunts from several base seeds, each until the first
// undeclared violation or until its processor time is up, and tells the story of the first
// find; the unpatched one runs at least the same seeds, and must find nothing.
//
// Patches apply strictly: the lines of a hunk, those around the change included, must be
// there to the letter, at one place. Otherwise it is an error that names the file and the
// hunk, as nobody can tell whether it would still be the same bug.
//
// Contents: patch.go, read.go what a patch file says · apply.go the patch in an
// overlay · build.go the go command · group_unix.go who gets a Ctrl-C · hunt.go one
// hunt, in slices · tell.go what it found · median.go black-box hunts · visit.go all of it.
//
// # The header of a patch
//
//   - Zoo: the number of the bug
//   - Shows: what goes wrong, in one line
//   - Source: a report of the bug, such as owner/repository#number; otherwise literature: and a paper with its section, or
//     related: and a similar report
//   - Scenario: the scenario to hunt
//   - Set: a parameter, NAME=VALUE; optional, and may be repeated
//   - Shape: `drawn` randomizes the other parameters, as simctl hunt does; without it they have their defaults
//   - Breaks: a comma-separated list of properties, one of which the hunt must find violated
//   - InvariantOnly: optional: why no checker or liveness probe of the scenario can see the bug. Black-box hunts then skip
//     it; all of Breaks must be invariants
//
// # Rules for patches
//
//   - A patch has at most 1 MiB and no binary part. The lines of each hunk, context included, must occur exactly once in
//     the file; line numbers are ignored.
//   - If a run violates several properties, the first in the report counts. If Breaks does not list it, the hunt ends
//     without success, because the bug would have been found for an unknown reason.
//   - simctl zoo ./FILE.patch hunts a patch that is not in the zoo. In your own module, simctl zoo --main PACKAGE builds
//     your simctl with the patches in your testdata/zoo.
//
// go test ./... applies every patch. If your change of the sources breaks one, check that it is still the same bug, and
// make the patch again. The gate compiles all patches into one executable with a switch, so they must keep to what can be switched
// (see testdata/heldout/README.md). It hunts each bug and replays its shrunk plan, explains four, and compares the result with golden files. The
// limits on black-box medians in internal/zoo/blackbox_test.go are a release check.
package zoo
