//go:build !linux

package checkpoints

// makePrivate fails, as only Linux runs native programs.
func makePrivate(string) bool { return false }
