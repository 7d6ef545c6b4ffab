package cli

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/signal"
	"slices"
	"sync"
	"sync/atomic"
	"syscall"
)

// signals is what Ctrl-C does. The first ends a command at once, unless it is
// graceful: then its context ends, and it reports what it has. The second ends
// the process whatever it is doing.
type signals struct {
	graceful   atomic.Bool
	beforeExit atomic.Pointer[func()] // restores the terminal

	exiting context.Context // ends when a signal is about to end the process
	mu      sync.Mutex      // an exit takes it for good
	undo    []func()        // stop child processes and remove temporary files
}

func catchSignals(program string, stderr io.Writer) (context.Context, *signals) {
	ignoreClosedPipes()
	ctx, cancel := context.WithCancel(context.Background())
	exiting, beginExit := context.WithCancel(context.Background())
	s := &signals{exiting: exiting}
	exit := func() {
		beginExit()
		s.mu.Lock()
		s.undoAll()
		os.Exit(exitInterrupted)
	}
	came := make(chan os.Signal, 2)
	signal.Notify(came, os.Interrupt, syscall.SIGTERM)
	go func() {
		<-came
		if restore := s.beforeExit.Load(); restore != nil {
			(*restore)()
		}
		if !s.graceful.Load() {
			fmt.Fprintln(stderr, program+": interrupted")
			exit()
		}
		cancel()
		fmt.Fprintln(stderr, program+": interrupted; finishing the current runs (interrupt again to stop now)")
		<-came
		exit()
	}()
	return ctx, s
}

// hold runs a step that starts child processes or makes temporary files. What it passes to later runs when
// the command ends, also by a signal. Such a signal ends the step's context, and waits for the step.
func (s *signals) hold(step func(ctx context.Context, later func(func())) error) error {
	s.lock()
	err := step(s.exiting, func(undo func()) { s.undo = append(s.undo, undo) })
	s.mu.Unlock()
	s.yield()
	return err
}

// release undoes what the steps of hold have left.
func (s *signals) release() {
	s.lock()
	defer s.mu.Unlock()
	s.undoAll()
}

func (s *signals) lock() {
	s.yield()
	s.mu.Lock()
}

// yield does not return once a signal is ending the process, so that what fails of that is not reported.
func (s *signals) yield() {
	if s.exiting.Err() != nil {
		select {}
	}
}

func (s *signals) undoAll() {
	for _, undo := range slices.Backward(s.undo) {
		undo()
	}
	s.undo = nil
}
