// Package volume is the disk of a node that runs a program: a tree of directories, sparse files and links
// that forgets in a crash what was not synced.
//
// Each inode has two sides. A change applies to the visible side at once and waits in the journal, until a
// sync or the luck of a crash applies it to the durable side. The package draws nothing and has no timers:
// the kernel decides when a sync ends and what a crash keeps.
//
// docs/programs/guest-reference.md#file-systems has the rules of each file system.
//
// # Writeback
//
// Linux writes a dirty page back within 35 s (vm.dirty_expire_centisecs plus vm.dirty_writeback_centisecs), and the next
// commit saves the file's size and blocks. Those times run on while a process is paused or killed, and stop during a
// disk_stall, or a sync_fail of all files. What a failed sync has lost is never written back. Time saves nothing with
// StrictDirs.
//
// A run may name no file system, as scenarios and tests without simtest.Standard do by default. Names and modes are then
// saved as on ext4, but data and truncations only by the file's own sync, and nothing by time.
//
// # Differences from Linux
//
//   - On ext4, a commit that comes while a renamed file is still being written out can leave it full of zeros. The model
//     leaves that out.
//   - A store to a shared mapping of over 1 MiB ages only once a call reads, syncs or unmaps that range, or else from the
//     node's last step. So a busy program can lose an older store than on Linux.
//   - A truncation that follows unsynced writes of its file, and a punched hole, are saved as data is.
//   - statfs and /proc/mounts always say ext4.
//   - In a Go guest, a fatal error within the runtime, such as a stack overflow, loses the latest stores to a mapped file.
//
// # Design
//
// A loss names its file systems by their rules, not by reruns. A plan that passes on another file system shows only that
// this crash missed. So a guest's disk follows the logs of ext4 and xfs in every run that names a file system, and rules
// one out for a loss if it would have saved that change by then.
package volume
