// Package weaken asks whether a test would notice. It takes one guarantee at a time away from a
// system and counts the runs that fail without it: the disk loses what was synced, clocks run
// faster than promised, a protocol counts a smaller quorum. If no run notices, the test has a hole, or
// the system does not need that guarantee.
//
// Each seed first runs as it is: the control. What a [Weakening] changes is the world or the
// configuration, never code.
package weaken
