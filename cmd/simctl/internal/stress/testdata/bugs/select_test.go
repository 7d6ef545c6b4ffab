package bugs

import (
	"context"
	"sync"
	"testing"
)

// A worker that is told to stop leaves an accepted job in its queue.
func stopBeforeDrain(t *testing.T, fixed bool) {
	jobs, started, stop, handled := make(chan int, 1), make(chan int), make(chan int), make(chan int)
	go func() {
		close(started)
		for n := 0; ; {
			select {
			case <-jobs:
				n++
			case <-stop:
				if fixed {
					n += len(jobs)
				}
				handled <- n
				return
			}
		}
	}()
	<-started
	jobs <- 1
	close(stop)
	if n := <-handled; n != 1 {
		t.Errorf("handled %d jobs, want 1", n)
	}
}

// Two calls of Close both see an open channel.
func doubleClose(t *testing.T, fixed bool) {
	done := make(chan struct{})
	shut := func() {
		select {
		case <-done:
		default:
			close(done)
		}
	}
	if fixed {
		shut = sync.OnceFunc(shut)
	}
	var wg sync.WaitGroup
	wg.Go(shut)
	wg.Go(shut)
	wg.Wait()
}

// A server answers a caller that has given up.
func abandonedReply(t *testing.T, fixed bool) {
	ctx, cancel := context.WithCancel(context.Background())
	requests, reply := make(chan chan int), make(chan int)
	if fixed {
		reply = make(chan int, 1)
	}
	var wg sync.WaitGroup
	wg.Go(cancel)
	wg.Go(func() {
		for r := range requests {
			r <- 42
		}
	})
	select {
	case requests <- reply:
		select {
		case <-reply:
		case <-ctx.Done():
		}
	case <-ctx.Done():
	}
	close(requests)
	wg.Wait()
}

// A request enters the buffer after the server has drained it for the last time.
func enqueueAfterShutdown(t *testing.T, fixed bool) {
	requests, stop, stopped := make(chan chan int, 8), make(chan int), make(chan int)
	go func() {
		<-stop
		for len(requests) > 0 {
			close(<-requests)
		}
		close(stopped)
	}()
	go close(stop)
	select {
	case <-stop:
		return
	default:
	}
	reply := make(chan int)
	requests <- reply
	if !fixed {
		<-reply
		return
	}
	select {
	case <-reply:
	case <-stopped:
	}
}

func TestBugStopBeforeDrain(t *testing.T)        { stopBeforeDrain(t, false) }
func TestFixedStopBeforeDrain(t *testing.T)      { stopBeforeDrain(t, true) }
func TestBugDoubleClose(t *testing.T)            { doubleClose(t, false) }
func TestFixedDoubleClose(t *testing.T)          { doubleClose(t, true) }
func TestBugAbandonedReply(t *testing.T)         { abandonedReply(t, false) }
func TestFixedAbandonedReply(t *testing.T)       { abandonedReply(t, true) }
func TestBugEnqueueAfterShutdown(t *testing.T)   { enqueueAfterShutdown(t, false) }
func TestFixedEnqueueAfterShutdown(t *testing.T) { enqueueAfterShutdown(t, true) }
