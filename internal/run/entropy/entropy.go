// Package entropy lets runs answer the calls of crypto/rand that their nodes make.
//
// It wraps rand.Reader when the program starts, because a later assignment would race with other goroutines. It imports
// little, so that Go initializes it before libraries that keep a copy of that reader. Package sim must not import it,
// since production code links sim.
package entropy

import (
	"crypto/fips140"
	"crypto/rand"
	"io"
	"sync/atomic"
)

var supplier atomic.Pointer[func([]byte) bool]

func init() {
	if !fips140.Enabled() { // that mode may refuse any other reader
		rand.Reader = reader{rand.Reader}
	}
}

// Supply offers each read to fill, on the goroutine that reads. If fill returns false, the read gets real randomness.
func Supply(fill func([]byte) bool) { supplier.Store(&fill) }

type reader struct{ real io.Reader }

func (r reader) Read(b []byte) (int, error) {
	if fill := supplier.Load(); fill != nil && (*fill)(b) {
		return len(b), nil
	}
	return r.real.Read(b)
}
