// Package volume is the disk of a node that runs a program: a tree of directories, sparse files and links
// that forgets in a crash what was not synced.
//
// Each inode has two sides. A change applies to the visible side at once and waits in the journal, until a
// sync or the luck of a crash applies it to the durable side. The package draws nothing and has no timers:
// the kernel decides when a sync ends and what a crash keeps.
//
// docs/programs/guest-reference.md#file-systems has the rules of each file system, and their differences from Linux.
//
// # Design
//
// A loss names its file systems by their rules, not by reruns. A plan that passes on another file system shows only that
// this crash missed. So a guest's disk follows the logs of ext4 and xfs in every run that names a file system, and rules
// one out for a loss if it would have saved that change by then.
package volume
