package broker

import (
	"context"
	"fmt"
	"net"
	"strings"
	"testing"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// Answers that a cluster gives during an election, a restart or a race must be retried.
func TestTransientErrors(t *testing.T) {
	for _, err := range []error{
		context.DeadlineExceeded, nats.ErrNoResponders, jetstream.ErrNoStreamResponse, jetstream.ErrJetStreamNotEnabled,
		jetstream.ErrStreamNotFound, jetstream.ErrObjectNotFound, jetstream.ErrConsumerExists, jetstream.ErrStreamNameAlreadyInUse,
		&jetstream.APIError{Code: 503, ErrorCode: 10008, Description: "JetStream system temporarily unavailable"},
		&jetstream.APIError{Code: 400, ErrorCode: 10005, Description: "no suitable peers for placement, peer offline"},
		&jetstream.APIError{Code: 400, ErrorCode: 10164, Description: "wrong last sequence"},
	} {
		if got := permanent(err); got != nil || isFull(err) {
			t.Errorf("%v: permanent: %v, full: %v", err, got, isFull(err))
		}
	}
}

func TestPermanentErrors(t *testing.T) {
	for want, err := range map[string]error{
		"raise max_consumers": fmt.Errorf("listing: %w", &nats.APIError{Code: 400, ErrorCode: 10026}),
		"error 10109":         &jetstream.APIError{Code: 400, ErrorCode: 10109, Description: "invalid operation on sealed stream"},
		"invalid key":         jetstream.ErrInvalidKey,
	} {
		if got := permanent(err); got == nil || !strings.Contains(got.Error(), want) {
			t.Errorf("%v: got %v, want %q", err, got, want)
		}
	}
}

func TestServerNotUpYet(t *testing.T) {
	for _, err := range []error{nats.ErrNoServers, &net.OpError{Op: "dial", Err: &net.DNSError{IsNotFound: true}}} {
		if !unreachable(err) {
			t.Errorf("a worker would not wait after %v", err)
		}
	}
}

func TestReservedSizes(t *testing.T) {
	tier := func(limit int64, reserved uint64) jetstream.Tier {
		return jetstream.Tier{ReservedStore: reserved, Limits: jetstream.AccountLimits{MaxBytesRequired: true, MaxStore: limit}}
	}
	for want, account := range map[int64]jetstream.AccountInfo{
		0:           {},
		maxReserved: {Tier: tier(-1, 0)},
		1e6:         {Tier: tier(14e6, 2e6)}, // three replicas count
		3e6:         {Tiers: map[string]jetstream.Tier{"R1": tier(1e9, 0), "R3": tier(14e6, 2e6)}},
	} {
		if got := (stream{maxBytes: maxReserved}).within(&account, 3); got.maxBytes != want {
			t.Errorf("%+v: got %d bytes, want %d", account, got.maxBytes, want)
		}
	}
}

// The size in an object's metadata is checked before any chunk is read.
func TestLargeObjectIsRefused(t *testing.T) {
	_, err := readChunks(t.Context(), nil, &jetstream.ObjectInfo{Size: maxObject + 1})
	if err == nil || !strings.Contains(err.Error(), "limit of 64 MiB") || permanent(err) == nil {
		t.Errorf("got %v", err)
	}
}
