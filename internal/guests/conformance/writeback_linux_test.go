package conformance

import (
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/semanticstest"
	"distsim/internal/run"
	"distsim/internal/semantics"
	"distsim/sim"
)

// afterPowerLoss runs a script at 2 s, and cuts the power so many seconds later. It returns what the file f then holds, which
// was "old", and what the crash has erased. A fault, which may be nil, lasts for a minute from 3 s on.
func afterPowerLoss(t *testing.T, version int, fs, script string, seconds int, fault faults.Fault) (content, erased string) {
	t.Helper()
	const length = 3 * time.Minute
	system := run.System{Chaos: length, FileSystems: []string{fs}, Build: func(s *run.Setup) {
		s.World.AddServer(diskShell.Node("write f old; sync; sleep 2s; "+script+"; sleep 1h", "resize f 3; cat f"))
		s.World.AddClient(sim.Go(func(p *sim.Proc) { p.Sleep(length) }))
	}}
	plan := faults.Plan{Version: faults.Version, Semantics: version, Seed: 1, FileSystem: fs}
	if fault != nil {
		plan.Faults = append(plan.Faults, faults.Entry{At: sim.Time(3 * time.Second), For: time.Minute, Fault: fault})
	}
	crash := faults.Crash{Target: faults.On(sim.Server(1))}
	plan.Faults = append(plan.Faults, faults.Entry{At: sim.Time(2+seconds) * sim.Time(time.Second), For: time.Millisecond, Fault: crash})
	r, err := system.Run(plan, run.Options{Records: true})
	if err != nil {
		t.Fatal(err)
	}
	for _, record := range r.Trace.Records() {
		if record.Kind == sim.KindLog {
			content = strings.Trim(record.Text, `"`)
		}
	}
	for _, e := range r.Trace.Erased {
		erased += e.Words
	}
	return content, erased
}

func TestRuleWriteback(t *testing.T) {
	const loss = `old: 1 write to "f": no fsync followed [possible on xfs, posix; ` +
		"on ext4, Linux would have written back so old a change, and `semantics: 4` does so]"
	semanticstest.Sides(t, semantics.Writeback, loss, "new: ", func(version int) string {
		content, erased := afterPowerLoss(t, version, "ext4", "put f new", 41, nil)
		return content + ": " + erased
	})
}

func TestWhatTimeWritesBack(t *testing.T) {
	disk := faults.Storage{Target: faults.On(sim.Server(1))}
	stall := faults.DiskStall{Storage: disk}
	failure := faults.SyncFail{Storage: disk, PPM: 1_000_000}
	for _, c := range []struct {
		fs, script string
		seconds    int
		fault      faults.Fault
		loss       string // part of its description; "": the new content survives
	}{
		{"ext4", "put f new", 39, nil, "[possible on ext4, xfs, posix]"},
		{"xfs", "put f new", 64, nil, "[possible on xfs, posix]"},
		{"xfs", "put f new", 66, nil, ""},
		{"posix", "put f new", 170, nil, "[possible on posix]"},
		{"ext4", "write t new; mv t f", 4, nil, "the rename"},
		{"ext4", "write t new; mv t f", 6, nil, ""},
		{"ext4", "write f new", 6, nil, ""},
		{"xfs", "write f new", 29, nil, "[possible on xfs, posix]"},
		{"xfs", "write f new", 31, nil, ""},
		{"ext4", "store f new", 41, nil, ""},
		{"ext4", "map f 2000000; poke 0 new", 41, nil, ""},
		{"ext4", "map f 2000000; sleep 50s; poke 0 new", 51, nil, "no fsync followed"},
		{"ext4", "put f new", 41, faults.Pause{Target: disk.Target}, ""},
		{"ext4", "put f new", 99, stall, "[possible on ext4, xfs, posix]"},
		{"ext4", "put f new", 101, stall, ""},
		{"ext4", "put f new; sleep 50s; fsync f", 170, failure, "its fsync had failed"},
	} {
		want := "old"
		if c.loss == "" {
			want = "new"
		}
		got, erased := afterPowerLoss(t, semantics.Current, c.fs, c.script, c.seconds, c.fault)
		if got != want || !strings.Contains(erased, c.loss) {
			t.Errorf("%+v: got %q and the loss %q, want %q", c, got, erased, want)
		}
	}
}
