//go:build !linux

package bootcache

// makePrivate fails, as only Linux runs native programs.
func makePrivate(string) bool { return false }

// Writable is false, as the cache is off.
func (Cache) Writable() bool { return false }

// LoadResult finds nothing.
func (Cache) LoadResult(string) ([]byte, bool) { return nil, false }

// SaveResult does nothing.
func (Cache) SaveResult(string, []byte, Inputs) {}
