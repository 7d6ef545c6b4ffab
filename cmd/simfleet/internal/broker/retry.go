package broker

import (
	"context"
	"errors"
	"fmt"
	"time"
)

const (
	requestTime = 5 * time.Second // for the first attempt; later ones get more, for large objects
	pause       = 250 * time.Millisecond
	patience    = 2 * time.Minute // far more than an election or a restart takes
)

// ErrFull is in the errors of writes that the server has no room for.
var ErrFull = errors.New("the server's storage is full")

// retry repeats a request until it succeeds, cannot succeed, or the patience is used up. A permanent
// error is confirmed by one immediate retry, since a race with another process or a shutdown can cause it once.
func (b *Broker) retry(ctx context.Context, request func(context.Context) error) error {
	start, noted, refused := time.Now(), false, false
	for ctx.Err() == nil { // a request for work that is sent after the end would take an item along
		if b.log != nil && b.log.diskFull.Load() {
			return fmt.Errorf("%w; make room on the disk of --store", ErrFull)
		}
		err := b.attempt(ctx, requestTime+time.Since(start)/2, request)
		if err == nil {
			return nil
		}
		final := permanent(err)
		switch waited := time.Since(start); {
		case ctx.Err() != nil:
			return ctx.Err()
		case b.denied.Err() != nil:
			return context.Cause(b.denied)
		case isFull(err):
			return full(err)
		case b.conn.IsClosed():
			return errors.Join(err, b.conn.LastError())
		case final != nil && refused:
			return final
		case waited > patience:
			return b.lasting(err)
		case waited > 2*requestTime && !noted:
			b.note(fmt.Sprintf("waiting for JetStream: %v", err))
			noted = true
		}
		if refused = final != nil; !refused {
			Sleep(ctx, pause)
		}
	}
	return ctx.Err()
}

// attempt makes a request once. A permission error ends it, as no answer will come.
func (b *Broker) attempt(ctx context.Context, limit time.Duration, request func(context.Context) error) error {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	defer context.AfterFunc(b.denied, cancel)()
	return request(ctx)
}

// Sleep waits, and reports whether the context has outlasted that.
func Sleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-ctx.Done():
	case <-time.After(d):
	}
	return ctx.Err() == nil
}
