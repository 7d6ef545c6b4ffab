package protocoltest_test

import (
	"testing"
	"time"

	"distsim/internal/dev/testlevel"
	"distsim/scenarios/protocoltest"
	"distsim/sim"
	"distsim/sim/simtest"
)

func TestRaft(t *testing.T) {
	cfg := myRaft.Config()
	cfg.Seeds = testlevel.Size(5, 60)
	simtest.Run(t, cfg, func(_ *testing.T, w *sim.World) { myRaft.Build(w) })
}

func TestWithRapid(t *testing.T) {
	testlevel.Costly(t)
	t.Setenv("RAPID_CHECKS", "100") // in place of the long search
	t.Run("raft", checkRaft)
	t.Run("bank", func(t *testing.T) { simtest.Check(t, myBank.Config(), myBank.Build) })
	t.Run("lock", func(t *testing.T) { simtest.Check(t, skewed(), myLock.Build) })
}

func checkRaft(t *testing.T) {
	simtest.Check(t, myRaft.Config(), myRaft.Build)
}

func skewed() simtest.Config {
	cfg := myLock.Config().WithClockSkew(50_000, time.Second)
	return cfg
}

func passes(t *testing.T, cfg simtest.Config, build func(*sim.World)) {
	t.Helper()
	cfg.Seeds = testlevel.Size(5, 60)
	simtest.Run(t, cfg, func(_ *testing.T, w *sim.World) { build(w) })
}

func TestBank(t *testing.T) { passes(t, myBank.Config().WithClientCrashes(), myBank.Build) }

func TestLock(t *testing.T) { passes(t, skewed().WithClientCrashes(), myLock.Build) }

// Each server shows all that it has committed as a snapshot, so one that catches up seems to install one.
func TestRaftWithSnapshots(t *testing.T) {
	r := editRaft(func(s *protocoltest.RaftState) {
		termAt := s.TermAt
		s.SnapshotIndex = s.CommitIndex
		s.TermAt = func(index uint64) uint64 {
			if index < s.SnapshotIndex {
				panic("the entry is compacted")
			}
			return termAt(index)
		}
	})
	r.Servers = 5
	passes(t, r.Config(), r.Build)
}

// editRaft is myRaft with an adapter that alters each state.
func editRaft(edit func(*protocoltest.RaftState)) protocoltest.Raft {
	r := myRaft
	r.State = func(server sim.Node) protocoltest.RaftState {
		s := myRaft.State(server)
		edit(&s)
		return s
	}
	return r
}
