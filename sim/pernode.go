package sim

// PerNode holds a T for each node, which is zero at first. It is faster than a map, which matters to invariants and
// observers that look up a value at every event. The zero PerNode is ready to use.
type PerNode[T any] struct {
	all []*T // servers and clients in turn, by ordinal
}

// Of returns the value for a node. The pointer stays valid.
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
