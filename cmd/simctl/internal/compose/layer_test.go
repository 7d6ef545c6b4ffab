//go:build linux && amd64

package compose

import (
	"fmt"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/semantics"
	"distsim/sim"
)

func layerFiles(script string) map[string]string {
	return map[string]string{
		"s.sh": script, "a": "a\n", "b": "b\n", "c": "c\n", "d": "d\n", "e": "e\n", "large": strings.Repeat("0123456789\n", 30_000),
		"dir/f": "f\n", "dir/g": "g\n", "dir/sub/h": "h\n", "old/i": "i\n", "old/sub/j": "j\n", "moved/k": "k\n",
	}
}

const layerServices = "  s: {command: sh s.sh, %s}\n  user: {command: sleep 3, x-sim: {role: client}}"

func layerRun(t *testing.T, keys, script string, entries ...faults.Entry) (log, dir string) {
	t.Helper()
	p := loaded(t, strings.Replace(layerServices, "%s", keys, 1), layerFiles(script+"\nexec sleep infinity"))
	o := runOf(t, p, entries...)
	if o.Failed() {
		t.Fatalf("the findings are %v, and the log is\n%s", o.Findings, logOf(o))
	}
	for line := range strings.Lines(logOf(o)) {
		if !strings.HasPrefix(line, "s: distsim: ") { // mv asks for extended attributes
			log += strings.TrimPrefix(line, "s: ")
		}
	}
	return log, p.Dir
}

// changes has each kind of change to the files of a project, and listing prints the result.
const (
	changes = `echo more >>a; echo new >b; rm c; mv d dir/f; ln e dir/link; echo linked >>e; echo end >>large
		chmod -x dir/g; echo fresh >dir/sub/new; mv dir/sub/h h; rm -r old; mkdir old; echo again >old/x; mv moved there; echo c2 >c`
	listing = `find . ! -name s.sh ! -name compose.yaml | LC_ALL=C sort; cat a b c e dir/f dir/link there/k; cksum large; test -x dir/g || echo plain`
)

func outputIn(t *testing.T, dir, script string) string {
	t.Helper()
	sh := exec.Command("sh", "-c", script)
	sh.Dir = dir
	out, err := sh.CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	return string(out)
}

func TestTheLayerBehavesLikeARealFolder(t *testing.T) {
	real := folder(t, layerFiles(""))
	before := outputIn(t, real, "cat a b c d e; ls dir old moved")
	want := outputIn(t, real, changes+"\n"+listing)
	crash := faultAt(time.Second, time.Millisecond, faults.Crash{Target: firstServer})
	for _, keys := range []string{"", "volumes: ['.:/usr/src/app'], working_dir: /usr/src/app"} {
		log, dir := layerRun(t, keys, "if [ $SIM_NODE = n1.1 ]; then "+changes+"; sync; fi\n"+listing, crash)
		if log != want+want {
			t.Errorf("%q: before and after a crash the node prints\n%swant twice\n%s", keys, log, want)
		}
		if after := outputIn(t, dir, "cat a b c d e; ls dir old moved"); after != before {
			t.Errorf("the real files have changed to\n%s", after)
		}
		if _, err := os.Stat(dir + "/h"); err == nil {
			t.Error("the real folder has a new file")
		}
	}
}

func TestACrashLeavesNoHalfCopy(t *testing.T) {
	const script = `if [ $SIM_NODE = n1.1 ]; then echo more >>a; : >>large; rm c; sync .; echo lost >new; else head -n 1 a; wc -c <large; cat c new 2>/dev/null; fi`
	for model, want := range map[sim.CrashModel]string{sim.LoseAll: "a\n330000\n", sim.KeepAll: "a\n330000\nlost\n"} {
		if log, _ := layerRun(t, "", script, faultAt(time.Second, time.Millisecond, faults.Crash{Target: firstServer, Model: model})); log != want {
			t.Errorf("after a crash with %v the node prints %q, want %q", model, log, want)
		}
	}
}

func TestWhereAServiceCanWrite(t *testing.T) {
	const script = `for file in new dir/f /mnt/new /one /usr/new; do (: >>$file) 2>/dev/null && echo $file; done; rm /one 2>&1 | grep -o 'busy\|Read-only'`
	for keys, want := range map[string]string{
		"volumes: ['./dir:/mnt', './a:/one']":                                  "new dir/f /mnt/new /one busy",
		"volumes: ['./dir:/mnt:ro', './a:/one:ro', './dir:/opt/guest/dir:ro']": "new Read-only",
		"volumes: ['./dir:/mnt', './a:/one'], read_only: true":                 "/mnt/new /one busy",
	} {
		if log, _ := layerRun(t, keys, script); strings.Join(strings.Fields(log), " ") != want {
			t.Errorf("%s: the node prints %q, want %q", keys, log, want)
		}
	}
	requireFailure(t, runUnder(t, semantics.WritableMounts.Before(), withServer(t, "echo >new", "")), "exit", "Read-only file system")
}

// The service has created no name, so even posix asks for no sync of a directory.
func TestASyncedChangeOfAProjectFileSurvives(t *testing.T) {
	p := loaded(t, strings.Replace(layerServices, "%s", "restart: always", 1), layerFiles("cat dir/sub/h; echo more >>dir/sub/h; sync dir/sub/h; exec sleep infinity"))
	p.FileSystem = "posix"
	o := runOf(t, p, faultAt(time.Second, time.Second, faults.Crash{Target: firstServer, Model: sim.LoseAll}))
	if !strings.Contains(logOf(o), "more") {
		t.Errorf("after the crash the file lacks its synced line:\n%s", logOf(o))
	}
}

// Each copy of the folder has its own luck in a crash.
func TestACrashLeavesOnlyWhatARealFolderCould(t *testing.T) {
	const copies = 12
	files := map[string]string{"s.sh": `if [ $SIM_NODE = n1.1 ]; then
		for d in copy*; do echo new >$d/moved; echo new >$d/removed; rm $d/dir/sub/first; mkdir $d/next; done; sync
		perl -e 'for (<copy*>) {
			rename "$_/moved", "$_/to/moved"; unlink "$_/removed"; rename "$_/next", "$_/empty";
			unlink "$_/dir/sub/last"; rmdir "$_/dir/sub"; rmdir "$_/dir"; mkdir "$_/dir" }'
	else
		grep -rl old copy*; find . -name '.wh.*'
		for d in copy*; do
			test -d $d/empty || echo $d/empty is gone
			test -e $d/moved -o -e $d/to/moved || echo $d/moved has no name
			test -e $d/moved -a -e $d/to/moved && echo $d/moved has both names
		done
		echo checked
	fi; exec sleep infinity`}
	for i := range copies {
		for name, text := range map[string]string{"moved": "old", "removed": "old", "to/other": "", "dir/sub/first": "old", "dir/sub/last": ""} {
			files[fmt.Sprint("copy", i, "/", name)] = text
		}
	}
	p := loaded(t, strings.Replace(layerServices, "%s", "", 1), files)
	outputIn(t, p.Dir, "for d in copy*; do mkdir $d/empty; done")
	p.FileSystem = "posix"
	requireLog(t, runOf(t, p, faultAt(time.Second, time.Millisecond, faults.Crash{Target: firstServer, Model: sim.KeepSubset})), "s: checked")
}

func TestWritesThatDockerWouldShareGetACaveat(t *testing.T) {
	const whole = "volumes: ['.:/app']"
	for _, c := range []struct{ keys, script, other, want string }{
		{whole, "echo >/app/new", whole, "share with other, but here no other node sees that; it first changed /app/new"},
		{whole, "echo >>a", "volumes: ['./a:/one:ro']", "first changed /opt/guest/a"},
		{"volumes: ['.:/opt/guest']", "rm dir/f", "volumes: ['./dir:/mnt']", "first changed /opt/guest/dir/"},
		{"volumes: ['./a:/one'], scale: 2", "echo >>/one", "", "share with its other replicas,"},
		{whole, "cat /app/a >/tmp/a", whole, ""},
		{whole, "echo >/app/new", "", ""},
		{"", "echo >new", whole, ""},
		{whole, "echo >/app/old/new", "volumes: ['./dir:/mnt']", ""},
		{"volumes: ['.:/app', /app/dir/own]", "echo >/app/dir/own/new", whole, ""},
	} {
		services := strings.Replace(layerServices, "%s", c.keys, 1) + "\n  other: {command: sleep infinity, " + c.other + "}"
		o := runOf(t, loaded(t, services, layerFiles(c.script+" && exec sleep infinity")))
		caveats := o.Result.Coverage.Caveats
		if o.Failed() || len(caveats) != min(len(c.want), 1) || !strings.Contains(fmt.Sprint(caveats), c.want) {
			t.Errorf("%+v: got the caveats %v and the findings %v", c, caveats, o.Findings)
		}
	}
}
