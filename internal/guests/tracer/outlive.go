//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"bytes"
	"encoding/gob"

	"distsim/internal/guests/system/linux"
)

// leftovers are what outlives the processes of a machine that stays up. The simulator keeps them for the next tracer.
type leftovers struct {
	Names      []linux.SharedName
	Segments   []leftObject
	Semaphores []leftObject
}

// A leftObject is a segment or a set of semaphores. One that was removed only takes up its id.
type leftObject struct {
	Key     int32
	Mode    uint32
	Length  uint64
	Removed bool

	Pages  []linux.Extent
	Values []int16
	LastBy []int
}

func (e *ipcEntry) left() leftObject {
	return leftObject{Key: e.key, Mode: e.mode, Length: e.length, Removed: e.removed}
}

func (o *leftObject) entry() ipcEntry {
	return ipcEntry{key: o.Key, mode: o.Mode, length: o.Length, removed: o.Removed}
}

// leave does to the shared memory what the end of all processes would, and encodes it. It returns nil if
// there is none, nor was any in this step: only then can a kill within the step undo its changes of files.
func (k *tracer) leave() []byte {
	k.releaseLocks()
	all := leftovers{Names: k.kernel.SharedNames()}
	for _, s := range k.segments {
		o := s.left()
		if !s.removed {
			o.Pages = k.pagesOf(s.object)
		}
		all.Segments = append(all.Segments, o)
	}
	for _, s := range k.semaphores {
		o := s.left()
		o.Values, o.LastBy = s.values, s.lastBy
		all.Semaphores = append(all.Semaphores, o)
	}
	if len(all.Names)+len(all.Segments)+len(all.Semaphores) == 0 && !k.kernel.SharedNamesChanged() {
		return nil
	}
	var b bytes.Buffer
	k.must("encoding its shared memory", gob.NewEncoder(&b).Encode(all))
	return b.Bytes()
}

// releaseLocks marks the robust mutexes of all threads, and applies SEM_UNDO. No waiter gets what that frees.
func (k *tracer) releaseLocks() {
	for _, s := range k.semaphores {
		s.calls = nil
	}
	for _, p := range k.processes {
		for _, t := range p.threads {
			if t.robustList != 0 && len(k.shared.objects) > 0 { // other memory ends with the process
				t.abandonMutexes()
			}
		}
		k.undoSemaphores(p)
	}
}

// pagesOf returns those that are not zero.
func (k *tracer) pagesOf(o *object) []linux.Extent {
	return o.Inspect(0, int(o.size), func() (pages []linux.Extent) {
		k.machine.SharedPages(o.extent(), func(off uint64, data []byte) {
			pages = append(pages, linux.Extent{Off: int(off - o.off), Data: bytes.Clone(data)})
		})
		return pages
	})
}

// inherit restores what the last tracer of the machine has left.
func (k *tracer) inherit() {
	encoded := k.kernel.Share(k.leave)
	if len(encoded) == 0 {
		return
	}
	var all leftovers
	k.must("decoding its shared memory", gob.NewDecoder(bytes.NewReader(encoded)).Decode(&all))
	k.kernel.RestoreShared(all.Names)
	for _, o := range all.Segments {
		k.segments = append(k.segments, k.restoreSegment(o))
	}
	for _, o := range all.Semaphores {
		k.semaphores = append(k.semaphores, &semaphoreSet{o.entry(), o.Values, o.LastBy, map[*process][]int16{}, nil})
	}
}

func (k *tracer) restoreSegment(o leftObject) *segment {
	if o.Removed {
		return &segment{o.entry(), new(object)}
	}
	s := k.newSegment(o.entry())
	for _, p := range o.Pages {
		s.Store(p.Off, p.Data)
	}
	return s
}
