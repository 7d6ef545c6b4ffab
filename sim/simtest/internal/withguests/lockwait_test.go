//go:build linux && (amd64 || arm64)

package withguests

import (
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	"distsim/checker/service"
	"distsim/faults"
	"distsim/internal/advice"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/history/ops"
	"distsim/sim/simtest"
)

// turnstile is a lock whose waiters sleep until the next release. With "bug" they also do so if the lock is free by then.
var turnstile = guest.Func(func() {
	held, released := false, make(chan struct{})
	http.HandleFunc("/take", func(w http.ResponseWriter, _ *http.Request) {
		if held {
			w.WriteHeader(http.StatusConflict)
		}
		held = true
	})
	http.HandleFunc("/give", func(http.ResponseWriter, *http.Request) {
		close(released)
		held, released = false, make(chan struct{})
	})
	http.HandleFunc("/await", func(http.ResponseWriter, *http.Request) {
		if held || os.Args[1] == "bug" {
			<-released
		}
	})
	http.ListenAndServe(":80", nil)
})

var passenger = guest.Func(func() {
	const patience = 10 * time.Second
	time.Sleep(time.Second)
	guest.Do(ops.Lock{Kind: ops.Acquire}, func() (ops.LockResult, error) {
		for get("http://turnstile/take", patience) != nil {
			get("http://turnstile/await", patience)
		}
		return ops.LockResult{Answer: ops.Granted}, nil
	})
	time.Sleep(100 * time.Millisecond)
	guest.Do(ops.Lock{Kind: ops.Release}, func() (ops.LockResult, error) {
		return ops.LockResult{Answer: ops.Released}, get("http://turnstile/give", patience)
	})
})

func TestAMissedWakeupIsANoteWithAPlan(t *testing.T) {
	replay(t, simtest.Config{}, backends()) // it skips the test where Node would panic
	hold := faults.Entry{Fault: faults.HoldConnection{Connection: faults.Connection{Contains: "await"}}, For: 4 * time.Second}
	for mode, want := range map[string]string{"bug": "for a free lock", "correct": "!for a free lock"} {
		cfg := simtest.Standard()
		cfg.Judge = service.OneHolder(0)
		test, err := simtest.ForSimctl(cfg, func(w *sim.World) {
			w.AddNamedServer("turnstile", turnstile.Node(mode))
			for range 3 {
				w.AddClient(passenger.Node())
			}
		}, advice.GoTest)
		if err != nil {
			t.Fatal(err)
		}
		r := runPlan(t, test, faults.Plan{Version: faults.Version, Seed: 1, Semantics: faults.Semantics, Faults: []faults.Entry{hold}})
		wantCauses(t, r)
		check(t, strings.Join(r.Coverage.Cautions(), "\n"), want)
		for _, wait := range r.Coverage.Damage {
			check(t, strings.Join(runPlan(t, test, *wait.Plan).Coverage.Cautions(), "\n"), wait.Text)
		}
	}
}
