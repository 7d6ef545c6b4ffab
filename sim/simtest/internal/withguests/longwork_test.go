//go:build linux && (amd64 || arm64)

package withguests

import (
	"io"
	"net"
	"testing"
	"time"

	"distsim/internal/dev/semanticstest"
	"distsim/internal/semantics"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/simtest"
)

// plodder asks the server every ten seconds, for five minutes.
var plodder = guest.Func(func() {
	for range 30 {
		_, _ = guest.Do("get", func() (any, error) {
			conn, err := net.DialTimeout("tcp", "n1:7000", time.Second)
			if err != nil {
				return nil, err
			}
			defer conn.Close()
			_ = conn.SetDeadline(time.Now().Add(time.Second))
			_, err = io.WriteString(conn, "get\n")
			return true, err
		})
		time.Sleep(10 * time.Second)
	}
})

func TestRuleLongWorkloadsOfGuests(t *testing.T) {
	needGuests(t)
	build := func(w *sim.World) {
		w.AddServer(server.Node(""))
		w.AddClient(plodder.Node())
	}
	semanticstest.Sides(t, semantics.LongWorkloads, false, true, func(version int) bool {
		cfg := standardWith("crash")
		cfg.ExtraChecks = false // its episodes would run the client again
		for seed := uint64(1); seed <= 4; seed++ {
			o := tryUnder(t, version, cfg, seed, build)
			if len(o.Plan.Faults) > 0 && o.Plan.Faults[0].At > o.Plan.Start+sim.Time(time.Minute) {
				again, err := simtest.Replay(cfg, o.Plan, build)
				return err == nil && again.Hash() == o.Hash() && !o.Failed() && !o.Result.Unfinished
			}
		}
		return false
	})
}
