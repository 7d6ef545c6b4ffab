package checkpoints

import (
	"syscall"
	"testing"
	"time"
)

func TestAFileIsUnstableWithinATickOfItsChange(t *testing.T) {
	for age, want := range map[int64]bool{0: true, 5: false} {
		st := syscall.Stat_t{Ctim: syscall.NsecToTimespec((time.Now().Unix() - age) * 1e9)}
		if got := OfContent(&st) == Unstable; got != want {
			t.Errorf("after %d s: unstable is %v, want %v", age, got, want)
		}
	}
}
