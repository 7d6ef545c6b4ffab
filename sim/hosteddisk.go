package sim

import (
	"errors"
	"slices"
	"strings"
	"time"

	"distsim/internal/kernel/volume"
)

// The disk of a hosted node is a volume. It has a journal of its own, and shares the queue of syncs, the
// rules and the draws with the flat files.

func (k hostedKernel) Mount(opt volume.Options) *volume.Volume {
	d := &k.e.m.disk
	if d.volume == nil || opt.Renew {
		d.volume = volume.Renewed(d.volume, opt)
	}
	d.age(k.e.w.now)
	d.volume.Mount(opt)
	return d.volume
}

func (k hostedKernel) ChangeFile(op volume.Op, mayFail bool) (written int, err error) {
	e, w, m := k.e, k.e.w, k.e.m
	if !e.effect() {
		return 0, nil
	}
	d := &m.disk
	c, err := d.volume.Prepare(op)
	if err != nil {
		return 0, err
	}
	if mayFail && d.any(c.Path, fillsDisk) {
		if n, fits := c.Fits(); !fits {
			if d.hit(c.Path, fillsDisk); n == 0 {
				return 0, ErrNoSpace
			}
			c.Data, err = c.Data[:n], ErrNoSpace
		}
	}
	d.age(w.now)
	d.volume.Do(c)
	File{e, c.Path, w.types.name(c.Path)}.record(&diskOp{kind: diskOpKind(c.Kind), data: c.Data}, c.Off)
	w.trace.mix(uint64(c.Len) ^ uint64(c.Mode)<<48)
	return len(c.Data), err
}

// age advances the time by which a volume's changes are written back. Call it before the rules or the volume change.
func (d *disk) age(now Time) {
	if d.volume != nil {
		d.volume.Age(time.Duration(now), slices.ContainsFunc(d.rules.list, stopsWriteback))
	}
}

func stopsWriteback(r *DiskRule) bool { return r.Stall || r.SyncFail > 0 && r.File == "" }

func fillsDisk(r *DiskRule) bool  { return r.Full }
func failsReads(r *DiskRule) bool { return r.ReadError }

func (k hostedKernel) SyncFile(number int64, dataOnly bool) error {
	e, d := k.e, &k.e.m.disk
	if e.dead {
		return nil
	}
	path, ok := d.volume.SyncPath(number)
	if !ok {
		return errors.New("a sync of a file that does not exist")
	}
	typ := e.w.types.name(path)
	if !e.effect() || !e.w.syncNears(e, typ) {
		return nil
	}
	d.age(e.w.now)
	d.volume.WriteBackOld()
	scope := syncScope{hosted: d.volume.Sync(number, dataOnly)}
	if e.w.syncFails(e, typ, scope) {
		return ErrIO
	}
	e.w.issueSync(e, typ, scope)
	return nil
}

func (k hostedKernel) ReadFile(number int64) error {
	if k.e.dead {
		return nil
	}
	d := &k.e.m.disk
	if path, ok := d.volume.Readable(number); ok && d.any(path, failsReads) {
		d.hit(path, failsReads)
		return ErrIO
	}
	return nil
}

func (k hostedKernel) DiskFaults() (full, unreadable bool) {
	rules := k.e.m.disk.rules.list
	return slices.ContainsFunc(rules, fillsDisk), slices.ContainsFunc(rules, failsReads)
}

func (k hostedKernel) EvictPages(inUse func(file int64) bool) {
	k.e.m.disk.age(k.e.w.now) // stores that only a crash collects date from the last step
	k.e.m.disk.volume.Evict(int64(k.e.w.now), inUse)
}

func (k hostedKernel) Closed() bool { return k.e.w.closed }

// evictsHosted draws what becomes of the pages that a failing sync marks clean, and returns what there is to tell.
// Half of such syncs leave them all in memory. After the others each is evicted at once, within a second, when the
// next process starts, or not at all.
func (w *World) evictsHosted(s *syncStream, sync *volume.Sync) (tale string) {
	key := drawKeyed(s.key, s.k, 1, ForFailure)
	due := func(off int64) int64 {
		draw := fold(key, uint64(off))
		soon := addTime(w.now, below(fold(draw, 1), uint64(time.Second)))
		return [...]int64{int64(w.now), int64(soon), volume.NextMount, volume.NotEver}[below(draw, 4)]
	}
	if below(key, 2) == 0 || !sync.EvictLater(due) {
		return ""
	}
	return "later reads of some of its pages return the old data"
}

// coversPath reports whether a rule means a path of a volume that it does not spell as traces do.
func (r *DiskRule) coversPath(path string) bool {
	if r.File == directory {
		return strings.HasSuffix(path, "/")
	}
	return strings.Trim(r.File, "/") == strings.TrimSuffix(strings.TrimPrefix(path, "./"), "/")
}

// crashVolume leaves on a volume what the model keeps. The syncs up to number done have finished.
func (w *World) crashVolume(m *machine, model CrashModel, done uint64) {
	v := m.disk.volume
	m.disk.age(w.now)
	v.WriteBackOld()
	pick := func(p Purpose) func(int64) int64 {
		return func(n int64) int64 {
			k := w.crashDraw(m, p, n)
			w.trace.mix(uint64(k))
			return k
		}
	}
	switch model {
	case KeepAll:
		v.Kill(done)
		return
	case KeepSubset:
		v.KeepSubset(func(i int) bool { return w.keeps(m, i) }, pick(ForKept))
	case KeepSectors:
		v.KeepSectors(sectorsKept(uint64(pick(ForTorn)(1<<30))), pick(ForKept))
	default:
		kept, torn := w.survivors(m, model, v.Unsynced())
		if v.KeepPrefix(kept); torn {
			v.Tear(kept, pick(ForTorn))
		}
	}
	if w.trace.keep {
		for _, words := range v.Erased(m.disk.calls()) {
			w.trace.Erased = append(w.trace.Erased, Erased{w.cause, words})
		}
	}
	v.PowerOff()
	m.disk.collectStrays()
}

// sectorsKept expands one draw of a crash into a decision for every sector. Half of the crashes keep or lose whole
// pages, as a page cache does. One in three loses only an eighth of the data, so that the rest looks complete.
func sectorsKept(draw uint64) func(change int, off int64) bool {
	unit, oneIn := []int64{512, 4096}[draw%2], []uint64{2, 2, 8}[draw/2%3]
	return func(change int, off int64) bool {
		if off < 0 {
			return below(drawKeyed(draw, uint64(change), 0, ForKept), 2) > 0
		}
		return below(drawKeyed(fold(draw, uint64(off/unit)), uint64(change), 0, ForTorn), oneIn) > 0
	}
}

// collectStrays takes over the volume's misdirected writes, to tell them.
func (d *disk) collectStrays() {
	for _, s := range d.volume.Strays() {
		d.strays = append(d.strays, stray{s.Path, int(s.Size), int(s.Off), int(s.At), int(s.Arrived)})
	}
}

// savesSomeHosted is savesSome on a volume.
func (w *World) savesSomeHosted(m *machine, s *syncStream, sync *volume.Sync) {
	sync.SaveSome(func(n int64) int64 {
		kept := w.syncKept(m, s, n)
		w.trace.mix(uint64(kept))
		return kept
	})
}

// misdirectHosted is misdirect on a volume.
func (d *disk) misdirectHosted(s *syncStream, sync *volume.Sync, file string) {
	raw := drawKeyed(s.key, s.k, 1, ForMisdirect)
	which := func(n int64) int64 { return int64(below(raw, uint64(n))) }
	where := func(n int64) int64 { return int64(below(fold(raw, 1), uint64(n))) }
	if sync.Misdirect(which, where) {
		d.hit(file, func(r *DiskRule) bool { return r.Misdirect > 0 })
	}
}
