package main

import (
	"slices"
	"time"
)

func init() {
	roles["orders"] = orders
	roles["provider"] = provider
}

// provider has the effects. It ignores a request whose key it has seen.
func provider([]string) {
	effects, keys := map[string][]string{}, map[string]bool{}
	listen(func(r []string) []string {
		if r[0] == "list" {
			return effects[r[1]]
		}
		if kind, id, key := r[1], r[2], r[3]; !keys[key] {
			keys[key] = true
			markEffect(kind, id, effects[kind])
			effects[kind] = append(effects[kind], id)
		}
		return nil
	})
}

// markEffect marks a duplicate as damage, and any other effect as finished work.
func markEffect(kind, id string, earlier []string) {
	switch {
	case slices.Contains(earlier, id):
		markDamage()
	case kind == "charge":
		markFinished("gives-up", id)
	case kind == "mail":
		markFinished("skips-errors", id)
	}
}

// poll keeps its server from ever being idle.
func poll(every time.Duration) {
	for range time.Tick(every) {
		retry("provider", "list", "refund")
	}
}

// orders DELAY [POLL [TIMER]] sends a receipt for each order, and charges it after a delay. The timer does nothing.
func orders(args []string) {
	if len(args) > 1 {
		go poll(duration(args[1]))
	}
	if len(args) > 2 {
		time.AfterFunc(duration(args[2]), func() {})
	}
	var seen []string
	listen(func(r []string) []string {
		if has("panics") {
			markDamage()
			panic("out of stock")
		}
		if id := r[1]; !slices.Contains(seen, id) {
			seen = append(seen, id)
			go sendReceipt(id)
			time.AfterFunc(duration(args[0]), func() { charge(id) })
		}
		return nil
	})
}

func sendReceipt(id string) {
	retry("provider", "do", "receipt", id, "receipt "+id)
	if has("two-receipts") {
		retry("provider", "do", "receipt", id, "copy "+id)
	}
}

func charge(id string) {
	if has("forgets") {
		return
	}
	key := "charge " + id
	if _, err := call("provider", "do", "charge", id, key); err == nil {
		return
	}
	if has("gives-up") {
		markAbandoned("gives-up", id)
		return
	}
	if has("spins") {
		markDamage()
		time.Sleep(time.Millisecond) // the output of a step that hangs is not recorded
	}
	for spins := has("spins"); spins; {
	}
	if has("new-key") {
		key += " again"
	}
	retry("provider", "do", "charge", id, key)
}
