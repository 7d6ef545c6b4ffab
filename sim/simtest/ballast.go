package simtest

import "sync"

// A ballast is memory that a test holds and never touches, so that the garbage collector runs less often. Worlds are small
// and short-lived, and collections would take about a quarter of the CPU time. Unlike GOGC, it does not multiply a large heap.
type ballast struct {
	once   sync.Once
	memory []byte
}

// after allocates it once a test has made enough runs to pay for the larger heap.
func (b *ballast) after(runs uint64) {
	const enough = 30
	if runs >= enough {
		b.allocate()
	}
}

func (b *ballast) allocate() {
	const size = 16 << 20
	b.once.Do(func() { b.memory = make([]byte, size) })
}
