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
	"reflect"
	"sync"
	"sync/atomic"
)

var supplier atomic.Pointer[func([]byte) bool]

func init() {
	if !IsOff() {
		rand.Reader = reader{rand.Reader}
	}
}

// IsOff reports whether the process runs with GODEBUG=fips140=only, which refuses any reader but Go's own.
func IsOff() bool { return fips140.Enforced() }

var wrapping sync.Mutex

// Resume wraps the reader that cryptotest.SetGlobalRandom has put in place of this package's. That function allows no
// parallel tests, and it restores the earlier reader itself.
func Resume() {
	wrapping.Lock()
	defer wrapping.Unlock()
	if t := reflect.TypeOf(rand.Reader); t != nil && t.Kind() == reflect.Pointer && t.Elem().PkgPath() == "testing/cryptotest" && !IsOff() {
		rand.Reader = reader{rand.Reader}
	}
}

// IsReplaced reports whether other code has put a reader of its own in place of this package's.
func IsReplaced() bool {
	wrapping.Lock()
	defer wrapping.Unlock()
	_, wrapped := rand.Reader.(reader)
	return !wrapped && !IsOff()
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
