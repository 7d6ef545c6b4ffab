package cli

import (
	"context"
	"fmt"
	"io"
	"os"
	"sync/atomic"
	"time"

	"distsim/internal/child"
)

// signals is what SIGINT (Ctrl-C), SIGTERM and SIGHUP do. The first ends a command at once, unless it is
// graceful: then its context ends, and it reports what it has. The second ends
// the process whatever it is doing, unless it comes within a moment of the first.
type signals struct {
	graceful   atomic.Bool
	beforeExit atomic.Pointer[func()] // restores the terminal
}

func catchSignals(program string, stderr io.Writer) (context.Context, *signals) {
	ctx, cancel := context.WithCancel(context.Background())
	s := &signals{}
	came := make(chan os.Signal, 2)
	notify(came)
	go func() {
		<-came
		repeats := time.After(signalMoment)
		if restore := s.beforeExit.Load(); restore != nil {
			(*restore)()
		}
		if !s.graceful.Load() {
			fmt.Fprintln(stderr, program+": interrupted")
			child.Exit(exitInterrupted)
		}
		cancel()
		fmt.Fprintln(stderr, program+": interrupted; finishing the current runs (interrupt again to stop now)")
		awaitAnother(came, repeats)
		child.Exit(exitInterrupted)
	}()
	return ctx, s
}

// signalMoment is for how long signals count as one: timeout(1) sends each to its child, and again to its process group.
const signalMoment = 300 * time.Millisecond

// awaitAnother returns at the first signal after the end of a moment.
func awaitAnother(came <-chan os.Signal, moment <-chan time.Time) {
	for {
		select {
		case <-came:
		case <-moment:
			for len(came) > 0 { // on a busy machine both may be ready
				<-came
			}
			<-came
			return
		}
	}
}
