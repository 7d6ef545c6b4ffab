package cli

import (
	"os"
	"testing"
	"testing/synctest"
	"time"
)

func TestSignalsWithinAMomentAreOne(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		came, moment, ended := make(chan os.Signal, 2), make(chan time.Time), false
		go func() {
			awaitAnother(came, moment)
			ended = true
		}()
		came <- os.Interrupt
		close(moment)
		synctest.Wait()
		if ended {
			t.Fatal("a signal within the moment counts as a second one")
		}
		came <- os.Interrupt
		synctest.Wait()
		if !ended {
			t.Error("a later signal does not count")
		}
	})
}
