// Package segment keeps the older part of an event store in files that never change, each with an
// index, so that memory has the latest events only and a restart need not apply all commands again.
//
// Call [Log.Open] at boot, and [Log.Write] once enough events have been applied. When the notice [Written] arrives,
// call [Log.Rename] and drop those events from memory; [Log.Event] reads them.
//
// A segment is written as a whole, synced, and gets its name when that is done. So whatever has the
// name of a segment was durable, and so was all that the machine had synced before: in particular
// the entries of the replicated log whose events it holds. The log has everything else. A segment
// that is missing or damaged when the store is opened therefore costs time only: it and those after
// it are ignored, their commands are applied again, and new segments take their names. Damage that
// is found later, when an event is read, removes the segment and ends the process, which does the
// same when it restarts. A segment that cannot be written, because the disk is full or a sync
// fails, is written again later.
//
// There is no sync but two for each segment, as what a machine sends waits for its syncs.
//
// The file is a list of blocks, each a length, a payload and its CRC-32 (IEEE): one for every event,
// then the index. Its last four bytes say where the index begins, little-endian.
//
// Limits: segments are never merged, archived or removed.
//
// Contents: log.go the files of a store · encoding.go one file.
package segment
