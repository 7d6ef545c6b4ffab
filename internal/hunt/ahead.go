package hunt

import (
	"slices"
	"sync/atomic"
)

// Ahead lets workers run the jobs that a hunt will ask for next. The hunt still takes the results one by one and in its own
// order, and runs a job itself if no worker has begun it. So only its speed depends on the workers.
//
// One goroutine calls all methods, and Next.
type Ahead[J comparable, R any] struct {
	// Next predicts the job after another one. If it returns false, it is asked again later.
	Next func(J) (J, bool)

	// Chunk is how many jobs a worker gets at once.
	Chunk int

	queue   []*chunk[J, R]
	offered chan *chunk[J, R]
	taken   int // the jobs of the first chunk that are over
}

// A chunk is a list of consecutive jobs. Either one worker or the hunt itself runs all of them.
type chunk[J comparable, R any] struct {
	jobs    []J
	claimed atomic.Bool
	own     bool          // the hunt has claimed it
	done    chan struct{} // closed when a worker has set the results
	results []R
}

// chunksPerWorker is how far the workers may get ahead. With fewer, they would soon all wait for one slow job.
const chunksPerWorker = 4

// Start begins to hand out jobs to so many workers. borrow waits for an idle one, and returns the function that runs some
// jobs on it and gives it back; nil means that there will be none. That function may return fewer results than it has got jobs.
func (a *Ahead[J, R]) Start(workers int, borrow func() (run func([]J) []R)) {
	offered := make(chan *chunk[J, R], workers*chunksPerWorker)
	a.offered = offered
	go func() {
		for run := borrow(); run != nil; run = borrow() {
			c := claimNext(offered)
			if c == nil {
				return
			}
			go func() {
				defer close(c.done)
				c.results = run(c.jobs)
			}()
		}
	}()
}

// claimNext returns nil when the channel is closed.
func claimNext[J comparable, R any](offered <-chan *chunk[J, R]) *chunk[J, R] {
	for c := range offered {
		if c.claimed.CompareAndSwap(false, true) {
			return c
		}
	}
	return nil
}

// Expect says which job the hunt will take next, and predicts further ones. It reports whether other predictions were wrong.
func (a *Ahead[J, R]) Expect(job J) (mispredicted bool) {
	if len(a.queue) > 0 && a.queue[0].jobs[a.taken] != job {
		a.Forget()
		mispredicted = true
	}
	for ok := true; ok && len(a.queue) < cap(a.offered); {
		if n := len(a.queue); n > 0 {
			jobs := a.queue[n-1].jobs
			job, ok = a.Next(jobs[len(jobs)-1])
		}
		if ok {
			a.offer(job)
		}
	}
	return mispredicted
}

// offer adds a chunk that begins with a job.
func (a *Ahead[J, R]) offer(job J) {
	c := &chunk[J, R]{jobs: []J{job}, done: make(chan struct{})}
	for ok := true; ok && len(c.jobs) < a.Chunk; {
		if job, ok = a.Next(job); ok {
			c.jobs = append(c.jobs, job)
		}
	}
	a.queue = append(a.queue, c)
	if len(a.offered) == cap(a.offered) { // its oldest chunk is one that the hunt has run or forgotten
		select {
		case <-a.offered:
		default:
		}
	}
	a.offered <- c
}

// Take waits for the result of the expected job. If no worker has begun that, begun is false. If one has, but has no
// result, that is the zero value.
func (a *Ahead[J, R]) Take() (result R, begun bool) {
	c, i := a.queue[0], a.taken
	a.taken++
	if a.taken == len(c.jobs) {
		a.queue, a.taken = slices.Delete(a.queue, 0, 1), 0
	}
	c.own = c.own || c.claimed.CompareAndSwap(false, true)
	if c.own {
		return result, false
	}
	<-c.done
	if i < len(c.results) {
		result = c.results[i]
	}
	return result, true
}

// Forget drops all predictions. Workers only finish the jobs that they have begun.
func (a *Ahead[J, R]) Forget() {
	for _, c := range a.queue {
		c.claimed.Store(true)
	}
	a.queue, a.taken = nil, 0
}

// Stop ends the handing out of jobs for good.
func (a *Ahead[J, R]) Stop() {
	a.Forget()
	close(a.offered)
}
