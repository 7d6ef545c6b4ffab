package faults

import "distsim/sim"

// SyncFail makes syncs fail with a probability of PPM parts per million. The call returns
// an error at once. The data it covered stays readable, but no later sync makes it
// durable, not even after the process has restarted on the same node: it must be
// written again (PostgreSQL's fsync problem of 2018). After a power loss it is gone. With
// Keeps: some, a random prefix of the changes has reached the disk and survives,
// which POSIX also allows.
//
// In a guest, half of the failed syncs also let pages be evicted from the cache: at once, within
// a second, or when the next process starts. Reads of those pages then return the old data.
//
// Syncs in progress are not affected. Healing ends the failures; lost data stays lost.
// The process may terminate itself, so the node counts as down. The probabilities of
// overlapping faults add up.
type SyncFail struct {
	PPM int64
	Storage
	Keeps string // what a failed sync has saved: "" nothing, or Some
}

// Some is a part, possibly none or all.
const Some = "some"

func (SyncFail) Kind() Kind       { return "sync_fail" }
func (f SyncFail) String() string { return spell(f) }
func (f SyncFail) tells() string  { return "syncs to " + f.disks() + " fail" }

func (f SyncFail) visit(v fieldVisitor) Fault {
	v.Int("ppm", &f.PPM)
	f.Storage.fields(v)
	v.Word("keeps", &f.Keeps, Some)
	return f
}

// otherwise is what a failed sync has saved if a plan does not say.
func (f SyncFail) otherwise(field string) string {
	if field == "keeps" {
		return "nothing"
	}
	return f.Storage.otherwise(field)
}

func (f SyncFail) validate() error {
	if f.Keeps != "" && f.Keeps != Some {
		return outside("keeps", f.Keeps, "%s, or leave it out", Some)
	}
	return firstError(checkPPM(f.PPM), f.Storage.check())
}

func (SyncFail) blocked(*arena) error { return nil }

func (f SyncFail) apply(s *arena) func() {
	return f.disturb(s, sim.DiskRule{SyncFail: uint32(f.PPM), SyncKeeps: f.Keeps == Some})
}

func (SyncFail) within(Model) error { return nil }
func (f SyncFail) stops() Target    { return f.Target }

func (f SyncFail) weaker() []Fault {
	var out []Fault
	if f.Keeps != "" {
		out = append(out, SyncFail{PPM: f.PPM, Storage: f.Storage})
	}
	for _, ppm := range halves(f.PPM) {
		out = append(out, SyncFail{ppm, f.Storage, f.Keeps})
	}
	return out
}

func (SyncFail) draw(d *dice) Fault {
	f := SyncFail{PPM: 1 + d.below("ppm", million), Storage: Storage{Target: d.aim(4, 2)}}
	if d.model.Thorough && d.below("keeps", 2) == 1 {
		f.Keeps = Some
	}
	return f
}
