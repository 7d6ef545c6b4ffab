package broker

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"strings"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

const (
	requestTime = 5 * time.Second // for the first attempt; later ones get more, for large objects
	pause       = 250 * time.Millisecond
	patience    = 2 * time.Minute // far more than an election or a restart takes
)

// ErrFull is in the errors of writes that the server has no room for.
var ErrFull = errors.New("the server's storage is full")

// retry repeats a request until it succeeds, cannot succeed, or the patience is used up.
func (b *Broker) retry(ctx context.Context, request func(context.Context) error) error {
	start, noted := time.Now(), false
	for ctx.Err() == nil { // a request for work that is sent after the end would take an item along
		if b.log != nil && b.log.diskFull.Load() {
			return fmt.Errorf("%w; make room on the disk of --store", ErrFull)
		}
		attempt, cancel := context.WithTimeout(ctx, requestTime+time.Since(start)/2)
		err := request(attempt)
		cancel()
		switch waited := time.Since(start); {
		case err == nil:
			return nil
		case ctx.Err() != nil:
			return ctx.Err()
		case isFull(err):
			return fmt.Errorf("%w (%v); give it more, or delete old hunts with 'simfleet forget'", ErrFull, err)
		case b.conn.IsClosed() || errors.Is(err, nats.ErrMaxPayload) || errors.Is(b.conn.LastError(), nats.ErrPermissionViolation):
			return errors.Join(err, b.conn.LastError())
		case waited > patience:
			return fmt.Errorf("JetStream has failed for %v (%v); if the server's disk is full, make room and restart it", patience, err)
		case waited > 2*requestTime && !noted:
			b.note(fmt.Sprintf("waiting for JetStream: %v", err))
			noted = true
		}
		Sleep(ctx, pause)
	}
	return ctx.Err()
}

// isFull knows the limits of a server, an account and a stream. A server whose disk is full before
// them mostly stops answering instead.
func isFull(err error) bool {
	const account, server, storage, storeFailed = 10002, 10023, 10047, 10077
	api, ok := errors.AsType[*jetstream.APIError](err)
	if !ok {
		return false
	}
	if api.ErrorCode == storeFailed {
		return strings.Contains(api.Description, "no space") || strings.Contains(api.Description, "maximum")
	}
	return api.ErrorCode == account || api.ErrorCode == server || api.ErrorCode == storage
}

// refusal says what to do about a failed connect. It does not repeat the URL, which may hold a password.
func refusal(err error) error {
	switch {
	case errors.Is(err, nats.ErrAuthorization), errors.Is(err, nats.ErrAuthExpired):
		return errors.New("the server refuses these credentials; name a valid file with --creds, or put user and password into the URL")
	case errors.As(err, new(*fs.PathError)):
		return fmt.Errorf("--creds: %w", err)
	case errors.As(err, new(*url.Error)):
		return errors.New("--nats: want a URL such as nats://host:4222")
	}
	return fmt.Errorf("cannot connect: %w; check --nats and --creds", err)
}

// Sleep waits, and reports whether the context has outlasted that.
func Sleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-ctx.Done():
	case <-time.After(d):
	}
	return ctx.Err() == nil
}
