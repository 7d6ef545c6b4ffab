// Package kit has a generic function that is inlined only without counters.
package kit

import "sync"

// Hook is set by Install.
var Hook func()

var mu sync.Mutex

// Install has Hook call f under a lock.
func Install[T any](f func() T) {
	set(func() {
		mu.Lock()
		defer mu.Unlock()
		f()
	})
}

//go:noinline
func set(f func()) { Hook = f }
