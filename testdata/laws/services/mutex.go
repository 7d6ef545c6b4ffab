package main

import (
	"time"

	"distsim/sim/guest"
	"distsim/sim/history/ops"
)

func init() {
	roles["mutex"] = mutex
	roles["holder"] = func([]string) { pace(hold) }
	roles["waiter"] = func([]string) { pace(waitAndHold) }
	roles["try-once"] = func([]string) { hold() }
}

// mutex is a lock without a lease. Each ticket is good for one attempt.
func mutex([]string) {
	owner, tried := "", map[string]bool{}
	listen(func(r []string) []string {
		switch ticket := r[1]; {
		case r[0] == "give" && owner == ticket:
			owner = ""
			markFinished("keeps-lock", ticket)
		case r[0] == "take" && owner == "" && !tried[ticket]:
			owner = ticket
		}
		tried[r[1]] = true
		return []string{owner}
	})
}

func hold() {
	ticket := guest.Unique()
	got, _ := guest.Do(ops.Lock{Kind: ops.Try}, func() (ops.LockResult, error) {
		if retry("mutex", "take", ticket)[0] != ticket {
			return ops.LockResult{Answer: ops.Busy}, nil
		}
		return ops.LockResult{Answer: ops.Granted}, nil
	})
	if got.Answer != ops.Granted {
		return
	}
	time.Sleep(10 * time.Millisecond)
	_, _ = guest.Do(ops.Lock{Kind: ops.Release}, func() (ops.LockResult, error) {
		_, err := call("mutex", "give", ticket)
		if err != nil && !has("keeps-lock") {
			retry("mutex", "give", ticket)
			err = nil
		}
		if err != nil {
			markAbandoned("keeps-lock", ticket)
		}
		return ops.LockResult{Answer: ops.Released}, err
	})
}

// waitAndHold polls for the lock. With the bug, it sleeps through the release if a refusal has been slow to arrive.
func waitAndHold() {
	const usualReply = 20 * time.Millisecond
	var ticket string
	_, _ = guest.Do(ops.Lock{Kind: ops.Acquire}, func() (ops.LockResult, error) {
		for {
			asked := time.Now()
			ticket = guest.Unique()
			if retry("mutex", "take", ticket)[0] == ticket {
				return ops.LockResult{Answer: ops.Granted}, nil
			}
			if has("oversleeps") && time.Since(asked) > usualReply {
				time.Sleep(15 * time.Second)
			}
			time.Sleep(100 * time.Millisecond)
		}
	})
	time.Sleep(100 * time.Millisecond)
	_, _ = guest.Do(ops.Lock{Kind: ops.Release}, func() (ops.LockResult, error) {
		retry("mutex", "give", ticket)
		return ops.LockResult{Answer: ops.Released}, nil
	})
}
