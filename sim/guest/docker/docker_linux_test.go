package docker_test

import (
	"archive/tar"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/guests"
	"distsim/internal/run"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/guest/docker"
	"distsim/sim/simtest"
	"distsim/testdata/generators/ocitest"
)

var file = ocitest.File

// open makes an image of a small system and further layers.
func open(t *testing.T, i docker.Image, config ocitest.Config, layers ...ocitest.Layer) guest.Program {
	t.Helper()
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	base := ocitest.Base(t, strings.Fields("chmod chown id mkdir mv readlink rm setpriv stat sync")...)
	image := ocitest.Image(config, slices.Insert(layers, 0, base)...)
	i.Name, i.Sources = "example/app:1", []string{ocitest.Images{"example/app:1": image}.Layout(t.TempDir())}
	return i.Program(t)
}

const stay = "\nexec sleep 1000000"

// replay runs a server for a minute.
func replay(t *testing.T, build func() sim.Node, entries ...faults.Entry) *run.Result {
	t.Helper()
	plan := faults.Plan{Version: faults.Version, Semantics: faults.Semantics, Seed: 1, Faults: append([]faults.Entry{}, entries...)}
	system := run.System{Chaos: time.Minute, Build: func(s *run.Setup) { s.World.AddServer(build) }}
	r, err := system.Run(plan, run.Options{Records: true, MinChaos: time.Minute})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// wantLog compares the lines that the server has printed, and requires a PASS.
func wantLog(t *testing.T, r *run.Result, want ...string) {
	t.Helper()
	var got []string
	for _, record := range r.Trace.Records() {
		if record.Kind == sim.KindLog && !strings.HasPrefix(record.Text, "distsim: the container is new") {
			got = append(got, record.Text)
		}
	}
	if !slices.Equal(got, want) || len(r.Findings) > 0 {
		t.Errorf("got the findings %v and the log\n%s\nwant\n%s", r.Findings, strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}

var n1 = faults.On(sim.Server(1))

func at(seconds int, f faults.Fault) faults.Entry {
	return faults.Entry{Fault: f, At: sim.Time(seconds) * sim.Time(time.Second), For: time.Second}
}

func TestAProgramSeesItsImage(t *testing.T) {
	config := ocitest.Config{Entrypoint: []string{"sh", "-c"}, Cmd: []string{"echo {node} $A" + stay}, Env: []string{"A={n}", "B=image"}, WorkingDir: "/srv/new", User: "app"}
	p := open(t, docker.Image{}, config,
		ocitest.Layer{file("srv/gone", ""), file("srv/one", "1").With(0o640, 70), ocitest.HardLink("srv/two", "srv/one"), ocitest.Symlink("log", "/proc/self/fd/2")},
		ocitest.Layer{file("srv/.wh.gone", ""), {Header: tar.Header{Typeflag: tar.TypeChar, Name: "srv/device"}}},
	)
	wantLog(t, replay(t, p.Node()), "{node} {n}")
	p.Env, p.Files, p.Mounts = []string{"B={node}"}, map[string]string{"/var/run/app/conf": "set\n"}, []string{"docker.go"}
	wantLog(t, replay(t, p.Node(`
		echo $$ $PPID $(id -G) $HOME $PWD $B
		echo /srv/* /opt/guest/* $(stat -c '%h %u %a %Y' ../two) $(stat -c %a /tmp) $(readlink /var/run /proc/1/exe)
		[ ../one -ef ../two ] && cat /run/app/conf /etc/hostname /etc/nsswitch.conf
		echo through a link >/log
		echo through the first process >/proc/1/fd/1
		[ -e /usr/bin/env ] || echo nothing of the machine`+stay)),
		"1 0 70 50 /srv /srv/new n1", "/srv/new /srv/one /srv/two /opt/guest/docker.go 2 70 640 1700000000 1777 /run /usr/bin/dash",
		"set", "n1", "hosts: files dns", "through a link", "through the first process", "nothing of the machine")
}

// firstBoot changes the layer and a volume, and syncs nothing.
const firstBoot = `
if [ ! -e /data/booted ]; then
	echo layer >>/srv/edited; mv /srv/moved /srv/renamed; rm -r /srv/tree; mkdir /srv/tree
	: >/data/booted; rm /data/old; chown -R app /data /srv/edited; chmod 700 /data
fi
echo $(cat /srv/edited) /srv/* /srv/tree/* /data/* $(stat -c %u:%a /data /data/seed /srv/edited)`

func TestTheLayerSurvivesARestartAndVolumesANewContainer(t *testing.T) {
	p := open(t, docker.Image{Init: true}, ocitest.Config{Volumes: map[string]struct{}{"/data": {}}},
		ocitest.Layer{file("srv/edited", "image\n"), file("srv/moved", ""), file("srv/tree/a/b", ""), file("data/seed", ""), file("data/old", "")})
	const volume = " /data/booted /data/seed 70:700 70:644 "
	changed := "image layer /srv/edited /srv/renamed /srv/tree /srv/tree/*" + volume + "70:644"
	fresh := "image /srv/edited /srv/moved /srv/tree /srv/tree/a" + volume + "0:644"
	r := replay(t, p.Node("sh", "-c", firstBoot+stay),
		at(33, faults.Crash{Target: n1}), at(36, faults.Terminate{Target: n1}), at(39, faults.Recreate{Target: n1}), at(42, faults.Crash{Target: n1}), at(45, faults.Wipe{Target: n1}))
	wantLog(t, r, changed, changed, changed, fresh, fresh, changed)
}

func TestAPreparedDiskKeepsItsOwners(t *testing.T) {
	p := open(t, docker.Image{}, ocitest.Config{}, ocitest.Layer{file("srv/gone", "")})
	p.Image = p.Prepare(t, "sh", "-c", "mkdir /data; chown app:staff /data; rm /srv/gone")
	wantLog(t, replay(t, p.Node("sh", "-c", "echo $(stat -c %u:%g /data) /srv/*"+stay)), "70:50 /srv/*")
}

func TestRootCanDropItsPrivileges(t *testing.T) {
	id := ocitest.Programs(t, "id")[0]
	id.Name = "usr/bin/as-root"
	p := open(t, docker.Image{}, ocitest.Config{}, ocitest.Layer{id.With(0o4755, 0), ocitest.Folder("team").With(0o2775, 50)})
	wantLog(t, replay(t, p.Node("sh", "-c", `
		app='setpriv --reuid app --regid app'
		$app --clear-groups --inh-caps=-all --bounding-set=-all sh -c 'echo $(id -u) $(id -G); : >/tmp/own; mkdir /team/sub'
		$app --init-groups sh -c 'id -G; as-root -u; setpriv --reuid 0 id 2>/dev/null || echo no way back'
		$app --clear-groups --nnp as-root -u
		echo $(stat -c %u:%g:%a /tmp/own /team/sub)
		: >/tmp/script; /tmp/script 2>/dev/null || echo status $?`+stay)),
		"70 70", "70 50", "0", "no way back", "70", "70:70:644 70:50:2755", "status 126")
}

func TestTheFirstProcessIsAnInit(t *testing.T) {
	const script = `(sh -c 'sleep 1; read a b c parent rest </proc/$$/stat; echo adopted by $parent' &); sleep 2; kill -USR1 $$; echo alive`
	wantLog(t, replay(t, open(t, docker.Image{}, ocitest.Config{}).Node("sh", "-c", script+stay)), "adopted by 1", "alive")
	r := replay(t, open(t, docker.Image{Init: true}, ocitest.Config{}).Node("sh", "-c", script+stay))
	if len(r.Findings) != 1 || !strings.Contains(r.Findings[0].Detail, "SIGUSR1") {
		t.Errorf("below an init, got %v, want an end by the signal", r.Findings)
	}
}

func TestTheStopSignalIsThatOfTheImage(t *testing.T) {
	p := open(t, docker.Image{}, ocitest.Config{StopSignal: "SIGUSR2"})
	wantLog(t, replay(t, p.Node("sh", "-c", "trap 'echo stopping; exit' USR2; sleep 1000000 & wait"), at(35, faults.Terminate{Target: n1})), "stopping")
}

func TestAHealthCheckNeedsNoShell(t *testing.T) {
	const fails = "distsim: the health check fails: "
	for command, want := range map[string][]string{
		"cat /tmp/ready": {fails + "status 1, cat: /tmp/ready: No such file or directory", "distsim: the health check succeeds"},
		"sleep 9":        {fails + "status 137, no result within 2s"},
		"curl":           {fails + "status 127, cannot start curl: no such file or directory"},
	} {
		health := &ocitest.Health{Test: strings.Fields("CMD " + command), Timeout: 2 * time.Second}
		p := open(t, docker.Image{}, ocitest.Config{Healthcheck: health}, ocitest.Layer{file("usr/bin/.wh.sh", "")})
		var got []string
		for _, record := range replay(t, p.Node("dash", "-c", "sleep 0.2; : >/tmp/ready"+stay)).Trace.Records() {
			if record.Kind == sim.KindLog {
				got = append(got, record.Text)
			}
		}
		if got = slices.Compact(got); !slices.Equal(got, want) {
			t.Errorf("%s: got %q, want %q", command, got, want)
		}
	}
}

func TestTheHealthCheckRunsOnRequestAfterARestart(t *testing.T) {
	for command, want := range map[string]string{
		"sleep 1": "",
		"sleep 9": "status 137, no result within 2s",
		"curl":    "status 127, cannot start curl: no such file or directory",
	} {
		health := &ocitest.Health{Test: strings.Fields("CMD " + command), Timeout: 2 * time.Second}
		p := open(t, docker.Image{}, ocitest.Config{Healthcheck: health})
		var got *guests.Health
		system := run.System{Chaos: time.Minute, Build: func(s *run.Setup) {
			id := s.World.AddServer(p.Node("sleep", "1000000"))
			s.World.At(sim.Time(45*time.Second), func(w *sim.World) { got = w.Node(id).(guests.HealthChecked).CheckHealth() })
		}}
		plan := faults.Plan{Version: faults.Version, Semantics: faults.Semantics, Seed: 1, Faults: []faults.Entry{at(35, faults.Crash{Target: n1})}}
		r, err := system.Run(plan, run.Options{MinChaos: time.Minute})
		if err != nil {
			t.Fatal(err)
		}
		if boots := r.World.Incarnation(sim.Server(1)); boots != 2 || got == nil || *got != (guests.Health{Done: true, Failure: want}) {
			t.Errorf("%s: got %+v after %d boots, want the failure %q after 2", command, got, boots, want)
		}
	}
}

// No seed has a fault in the first boot, which here takes a while before the server would listen.
func TestTheFirstBootHasNoFaults(t *testing.T) {
	p := open(t, docker.Image{}, ocitest.Config{})
	cfg := simtest.Standard()
	cfg.Faults.Kinds, cfg.Faults.CrashModels = []faults.Kind{"crash"}, []sim.CrashModel{sim.LoseAll}
	cfg.AllowNoSuccess = true
	const script = `if [ -e /begun ]; then [ -s /done ] || exit 3; else : >/begun; sync; sleep 0.5; echo yes >/done; fi`
	crashes := 0
	for seed := uint64(1); seed <= 8; seed++ {
		o := simtest.Try(cfg, seed, func(w *sim.World) {
			w.AddServer(p.Node("sh", "-c", script+stay))
			w.AddClient(p.Node("sleep", "3"))
		})
		if crashes += len(o.Plan.Faults); o.Failed() {
			t.Errorf("seed %d: %v", seed, o)
		}
	}
	if crashes == 0 {
		t.Error("no seed has had a crash")
	}
}

func TestMistakesAreNamed(t *testing.T) {
	p := open(t, docker.Image{}, ocitest.Config{})
	dir := ocitest.Images{"app": ocitest.Image(ocitest.Config{})}.Layout(t.TempDir())
	for want, i := range map[string]docker.Image{
		"Image.Sources is empty":     {Name: "app"},
		"no source has other":        {Name: "other", Sources: []string{dir}},
		`the image has no user "me"`: {Name: "app", Sources: []string{dir}, User: "me"},
		`Image.Volumes has "data"`:   {Name: "app", Sources: []string{dir}, Volumes: []string{"data"}},
	} {
		if _, err := i.Open(t.Context()); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("got the error %v, want %q", err, want)
		}
	}
	_, err := simtest.Replay(simtest.Config{}, faults.Plan{Version: faults.Version}, func(w *sim.World) { w.AddServer(p.Node(os.Args[0])) })
	if !strings.Contains(fmt.Sprint(err), "name a program that its image has") {
		t.Errorf("a program of the machine gives the error %v", err)
	}
}
