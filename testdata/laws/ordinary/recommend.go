// Recommend calls a model behind a circuit breaker, falling back on best sellers.
// Bug: a failed trial call leaves the breaker half open, where it admits nothing.

package main

import (
	"errors"
	"sync"
	"time"
)

type breaker struct {
	mu       sync.Mutex
	failures int
	retryAt  time.Time
	trying   bool
}

func (b *breaker) admit() (allowed, trial bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.trying {
		return false, false
	}
	if b.failures < 5 {
		return true, false
	}
	b.trying = time.Now().After(b.retryAt)
	return b.trying, b.trying
}

func (b *breaker) record(trial bool, err error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if err == nil {
		b.failures = 0
	} else {
		b.failures++
		b.retryAt = time.Now().Add(30 * time.Second)
	}
	if !trial {
		return
	}
	if buggy && err != nil {
		damage()
		return
	}
	b.trying = false
}

func runRecommend() {
	var circuit breaker
	route("/for/", func(user, _ string) (string, error) {
		allowed, trial := circuit.admit()
		if !allowed {
			return "best sellers", nil
		}
		items, err := get("model/page/" + user)
		circuit.record(trial, err)
		if failed("model", err) {
			return "best sellers", nil
		}
		return items, nil
	})
	serve()
}

func probeRecommend() error {
	items, err := get("recommend/for/alice")
	if err == nil && items == "" {
		return errors.New("no recommendations")
	}
	return err
}
