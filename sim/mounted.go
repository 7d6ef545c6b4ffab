package sim

import "distsim/internal/kernel/volume"

// With a named file system, a handler's files are on a volume, as those of a guest are. The flat files then only
// cache what the process sees. Their journal has only the writes that a pause has postponed; see ghosts.go.

// mountFiles gives a handler's disk a volume before its first file, if the run asks for that.
func (e *Env) mountFiles() {
	d, account := &e.m.disk, e.w.account()
	if d.volume != nil || account == nil || !account.MountsHandlers || e.w.Internals().Guest(uint32(e.m.id)) != nil {
		return
	}
	d.volume = volume.New()
	d.remount(e.w)
}

// mounted reports whether the flat files are on a volume.
func (d *disk) mounted() bool { return d.volume != nil && d.volume.Flat() }

// remount fills the empty cache from the volume.
func (d *disk) remount(w *World) {
	d.volume.Mount(volume.Options{FileSystem: w.account().FileSystem, Writeback: true, Flat: true})
	files := map[int64]*inode{}
	d.volume.List(func(e volume.Entry) {
		if e.File == volume.Root {
			return
		}
		if files[e.File] == nil {
			files[e.File] = &inode{number: e.File, visible: resize(nil, int(e.Size))}
		}
		d.names.set(e.Name, files[e.File])
	}, func(file, off int64, b []byte) { copy(files[file].visible[off:], b) })
}

var volumeKinds = [...]volume.Kind{
	writeOp: volume.Write, truncateOp: volume.Truncate, linkOp: volume.Create, renameOp: volume.Rename, unlinkOp: volume.Unlink,
}

// writeThrough moves the operations that have happened from the journal to the volume, if the files are on one.
func (d *disk) writeThrough(now Time) {
	for d.mounted() && len(d.journal) > 0 && !d.journal[0].ghost {
		op := &d.journal[0]
		d.journal = d.journal[1:]
		if op.isEmptyWrite() {
			continue
		}
		change := volume.Op{Kind: volumeKinds[op.kind], Dir: volume.Root, OldDir: volume.Root, Name: op.name, OldName: op.old, Off: int64(op.off), Data: op.data}
		if op.kind == linkOp {
			op.file.number, change.Mode = d.volume.Next(), volume.Regular
		}
		if op.file != nil {
			change.File = op.file.number
		}
		c, err := d.volume.Prepare(change)
		if err != nil && op.kind == renameOp { // a failed sync has left the file with both names
			c, err = d.volume.Prepare(volume.Op{Kind: volume.Unlink, Dir: volume.Root, Name: op.old})
		}
		if err != nil {
			panic("sim: the file system refuses " + err.Error())
		}
		d.age(now)
		d.volume.Do(c)
	}
}

// onVolume is the scope of a handler's sync that begins now.
func (d *disk) onVolume(s syncScope, now Time) syncScope {
	if !d.mounted() || !s.names && s.file == nil {
		return s
	}
	number := int64(volume.Root)
	if !s.names {
		number = s.file.number
	}
	d.age(now)
	d.volume.WriteBackOld()
	return syncScope{hosted: d.volume.Sync(number, false)}
}

// calls are the names that a description of a loss uses for the syncs of this disk's node.
func (d *disk) calls() volume.Calls {
	if d.mounted() {
		return volume.HandlerCalls
	}
	return volume.GuestCalls
}
