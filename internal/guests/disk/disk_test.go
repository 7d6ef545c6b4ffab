package disk

import (
	"math/rand/v2"
	"testing"
	"time"

	"distsim/internal/evidence"
	"distsim/internal/guests/system/wire"
	"distsim/internal/kernel/hosted"
	"distsim/internal/kernel/volume"
	"distsim/sim"
)

// A player applies a batch of effects in each incarnation, as if a guest had sent them.
type player struct {
	*sim.Proc
	kernel hosted.Kernel
}

func (p *player) Host(k hosted.Kernel) { p.kernel = k }

// tolerant lets a run go on after an invalid effect.
type tolerant struct{ hosted.Kernel }

func (tolerant) Fail(_, _, _ string, _ evidence.Evidence) {}

func play(effects func(*Disk, func(*wire.Message)), wrap func(hosted.Kernel) hosted.Kernel, opt Options) func() sim.Node {
	return func() sim.Node {
		n := &player{}
		n.Proc = sim.NewProc(func(p *sim.Proc) {
			d := New(p.Env, wrap(n.kernel), opt, func(*wire.Message) {})
			effects(d, func(m *wire.Message) { d.Apply(m) })
			for {
				d.Handle(p.Recv().Message)
				d.BeginStep()
			}
		})
		return n
	}
}

func TestInvalidEffectFailsTheRun(t *testing.T) {
	for _, m := range []wire.Message{
		{Kind: wire.Entry},
		{Kind: wire.Sync, ID: 99},
		{Kind: wire.Write, ID: volume.Root, Data: []byte("x")},
		*wire.NewCreate(volume.Root, "a/b", 5, volume.Regular, nil),
		*wire.NewRename(volume.Root, "dev", 2, "itself"),
	} {
		w := sim.New(sim.Config{})
		w.AddServer(play(func(_ *Disk, apply func(*wire.Message)) { apply(&m) }, func(k hosted.Kernel) hosted.Kernel { return k }, Options{}))
		w.RunUntil(sim.Time(time.Second))
		if len(w.Violations()) != 1 {
			t.Errorf("%+v: got the violations %v, want one", m, w.Violations())
		}
		w.Close()
	}
}

func TestCheckFile(t *testing.T) {
	files := map[string]string{"/a": ""}
	for name, valid := range map[string]bool{"/a": true, "/ab/c": true, "/tmp/x": true, "/a/b/c": false, "/tmp": false, "/dev/x": false, "/x\x00/y": false} {
		if err := CheckFile(name, files); (err == nil) != valid {
			t.Errorf("%q: got the error %v, want valid: %v", name, err, valid)
		}
	}
}

// plausibleEffects encodes effects of which many are valid.
func plausibleEffects(r *rand.Rand) (batch []byte) {
	numbers := []int64{0, 1, 4, 5, 600, 1 << 40, volume.MaxSize, 1<<63 - 1, -1}
	modes := []uint32{volume.Regular, volume.Directory, volume.Symlink}
	for range 400 {
		kind := wire.Write + wire.Kind(r.IntN(int(wire.Release-wire.Write)+1))
		file, dir := r.Int64N(9), int64(r.IntN(7))
		n, mode := numbers[r.IntN(len(numbers))], modes[r.IntN(len(modes))]
		mayFail := r.Int64N(2)
		name, data := "ab"[r.IntN(2):][:1], [][]byte{nil, []byte("a"), make([]byte, 700)}[r.IntN(3)]
		m := wire.NewCreate(dir, name, file, mode, data) // it fills the most fields
		m.Kind, m.N = kind, n
		m.Errno = mayFail
		batch = wire.Append(batch, m)
	}
	return batch
}

func FuzzApply(f *testing.F) {
	for seed := range uint64(30) {
		f.Add(seed, plausibleEffects(rand.New(rand.NewPCG(seed, 0))))
	}
	f.Fuzz(func(t *testing.T, seed uint64, batch []byte) {
		effects := func(d *Disk, apply func(*wire.Message)) {
			var m wire.Message
			for rest, ok := wire.Next(batch, &m); ok; rest, ok = wire.Next(rest, &m) {
				apply(&m)
				d.broken = false
			}
		}
		w := sim.New(sim.Config{Seed: seed, Records: true, Disk: sim.DiskConfig{Sync: sim.Uniform(time.Millisecond, 2*time.Millisecond)}})
		defer w.Close()
		opt := Options{StrictDirs: seed%2 == 0, SafeAppend: seed%4 < 2, Files: map[string]string{"/a/b": "x"}}
		id := w.AddServer(play(effects, func(k hosted.Kernel) hosted.Kernel { return tolerant{k} }, opt))
		w.DisturbDisk(id, sim.DiskRule{SyncFail: 200_000, SyncKeeps: true, Phantom: 200_000, Misdirect: 200_000, Full: seed%3 == 0})
		for i := range uint64(6) {
			w.RunUntil(w.Now() + sim.Time(10*time.Millisecond))
			for _, name := range w.DurableFiles(id) {
				w.FlipBit(id, name, len(w.Durable(id, name)))
			}
			w.Crash(id, sim.CrashModel((seed%6+i)%6))
			w.Restart(id)
		}
		if v := w.Violations(); len(v) > 0 {
			t.Fatal(v)
		}
	})
}
