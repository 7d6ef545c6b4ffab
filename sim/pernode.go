package sim

// PerNode holds a T for each machine, zero at first. It is for invariants and observers, which
// look one up at every event: it costs an index where a map costs a hash. The zero PerNode is
// ready to use.
type PerNode[T any] struct {
	all []*T // servers and clients in turn, by ordinal
}

// Of is the value of a machine. The pointer stays valid.
func (p *PerNode[T]) Of(id NodeID) *T {
	i := id.place()
	if uint(len(p.all)) <= i {
		p.all = append(p.all, make([]*T, i+16-uint(len(p.all)))...)
	}
	if p.all[i] == nil {
		p.all[i] = new(T)
	}
	return p.all[i]
}
