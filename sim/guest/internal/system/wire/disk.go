package wire

// Kinds about the disk.
const (
	File     Kind = iota + 128 // event; Name, Data: a part of a file; precedes Boot
	Synced                     // event; ID: as in Sync; Errno
	Write                      // effect; Name; N: the offset; Data
	Truncate                   // effect; Name; N: the size
	Rename                     // effect; from Name to Data
	Remove                     // effect; Name
	Sync                       // effect; ID: a token; Name, or "" for the directories
)

// OfDisk reports whether a kind is about the disk.
func (k Kind) OfDisk() bool { return k >= 128 && k < 192 }
