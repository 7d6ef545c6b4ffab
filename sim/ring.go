package sim

// packed is a Core as the flight ring holds it, in the words that the hash takes.
type packed struct {
	at, due       Time
	cause, cause2 uint64
	k             uint64
	ends          uint64 // node and peer
	what          uint64 // incarnation and act
	typ           int32
}

// act is the effect, kind, fate and copy of a record in one word.
type act uint32

func actOf(kind Kind, fate Fate, copy uint8, effect uint16) act {
	return act(effect)<<16 | act(kind)<<8 | act(fate)<<4 | act(copy)
}

// page is a piece of the flight ring.
type page [pageSize]packed

// turn goes to the next page of the ring.
func (t *Trace) turn() {
	p := &t.ring[t.Len/pageSize%uint64(len(t.ring))]
	if *p == nil {
		*p = new(page)
	} else if t.shared {
		own := **p
		*p = &own
	}
	t.page = *p
}

// slot is the record after the first n, which must still be in the ring.
func (t *Trace) slot(n uint64) (c Core) {
	t.ring[n/pageSize%uint64(len(t.ring))][n%pageSize].unpack(&c)
	return c
}

func (p *packed) unpack(c *Core) {
	c.At, c.Due, c.Cause, c.Cause2, c.K, c.Type = p.at, p.due, p.cause, p.cause2, p.k, p.typ
	c.Node, c.Peer, c.Inc = NodeID(p.ends>>32), NodeID(p.ends), uint32(p.what>>32)
	c.Effect, c.Kind, c.Fate, c.Copy = uint16(p.what>>16), Kind(p.what>>8), Fate(p.what>>4&15), uint8(p.what&15)
}

// rec starts a record about machine m, or none if that is nil; finish it with seal.
func (w *World) rec(kind Kind, m *machine) *Core {
	c := &Core{Kind: kind, Cause: w.cause, Cause2: w.cause2}
	if m != nil {
		c.Node, c.Inc = m.id, m.inc
	}
	return c
}

// seal enters a record that rec has started, and returns its number.
func (w *World) seal(c *Core) uint64 {
	what := uint64(c.Inc)<<32 | uint64(actOf(c.Kind, c.Fate, c.Copy, c.Effect))
	return w.record(uint64(c.Node)<<32|uint64(c.Peer), what, c.Type, c.K, c.Due, c.Cause, c.Cause2)
}

// ends and does pack the words of a record about m.
func (m *machine) ends(peer NodeID) uint64 { return uint64(m.id)<<32 | uint64(peer) }

func (m *machine) does(a act) uint64 { return uint64(m.inc)<<32 | uint64(a) }

// record puts a record into the ring, the hash and, if asked for, the kept records, and returns its
// number. Every field is a fixed scalar; texts and views never enter. The frequent kinds come here
// directly, through registers.
func (w *World) record(ends, what uint64, typ int32, k uint64, due Time, cause, cause2 uint64) uint64 {
	t, now := &w.trace, w.now
	seq := t.Len + 1
	p := &t.page[t.Len%pageSize]
	p.at, p.due, p.cause, p.cause2, p.k, p.ends, p.what, p.typ = now, due, cause, cause2, k, ends, what, typ
	t.Len, t.Hash = seq, fold(fold(t.Hash^uint64(now), ends)^(t.hashes[typ]+k*mixC), what)
	if seq&t.between == 0 {
		return w.sealed()
	}
	return seq
}

// sealed is what few records need, or all when they are kept. Calls come last on the hot
// paths, here and in the queue: then no register has to be saved for them.
func (w *World) sealed() (seq uint64) {
	t := &w.trace
	if t.keep {
		var c Core
		t.page[(t.Len-1)%pageSize].unpack(&c)
		w.keep(&c)
	}
	if w.cfg.Observer != nil {
		w.observeRecord()
	}
	if t.Len%pageSize == 0 {
		t.turn()
	}
	if t.Len%checkpointEvery == 0 {
		t.Checkpoints = append(t.Checkpoints, t.Hash)
		w.noteWork(checkpointEvery)
	}
	return t.Len
}
