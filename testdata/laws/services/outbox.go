package main

import (
	"crypto/rand"
	"slices"
	"sync"
	"time"
)

func init() { roles["outbox"] = outbox }

// outbox PERIOD saves each order, and mails the saved ones in a batch after each period.
func outbox(args []string) {
	var mu sync.Mutex
	var pending []string
	load(&pending)
	go func() {
		for range time.Tick(duration(args[0])) {
			mu.Lock()
			batch := slices.Clone(pending)
			mu.Unlock()
			sent := mail(batch)
			if sent == 0 {
				continue
			}
			mu.Lock()
			pending = pending[sent:]
			save(pending)
			mu.Unlock()
		}
	}()
	listen(func(r []string) []string {
		mu.Lock()
		defer mu.Unlock()
		pending = append(pending, r[1])
		save(pending)
		return nil
	})
}

// mail sends a batch up to its first error, and returns how many orders are done.
func mail(batch []string) int {
	for i, id := range batch {
		key := id
		if has("random-key") {
			key = rand.Text()
		}
		if _, err := call("provider", "do", "mail", id, key); err != nil {
			if !has("skips-errors") {
				return i
			}
			markAbandoned("skips-errors", id)
		}
		time.Sleep(200 * time.Millisecond) // the provider's rate limit
	}
	return len(batch)
}
