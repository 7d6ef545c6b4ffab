// Client has the workloads of the scenarios. Its argument says which to run: insert, members, lock or accepted.
package main

import (
	"context"
	"flag"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/redis/go-redis/v9/logging"
)

var (
	start    = flag.Duration("start", 300*time.Millisecond, "when to begin")
	duration = flag.Duration("for", 0, "when to begin no more operations")
	sentinel = flag.Bool("sentinel", false, "ask the Sentinels for the primary, instead of using n1")
	ttl      = flag.Duration("ttl", 2*time.Second, "when a lock expires")
	fencing  = flag.Bool("fencing", false, "have the store compare tokens")
)

const timeout = 200 * time.Millisecond

var booted = time.Now()

func main() {
	flag.Parse()
	logging.Disable() // the history has the errors
	time.Sleep(*start)
	map[string]func(context.Context){"insert": insert, "members": members, "lock": lock, "accepted": accepted}[flag.Arg(0)](context.Background())
}

func working() bool { return time.Since(booted) < *duration }

// options turn retries off, so that an error from the server means that a command had no effect.
func options(address string) *redis.Options {
	return &redis.Options{Addr: address, MaxRetries: -1, DialerRetries: 1, DialTimeout: timeout, ReadTimeout: timeout, ContextTimeoutEnabled: true}
}
