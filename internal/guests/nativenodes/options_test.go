package nativenodes

import (
	"os"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/plan/planfile"
	"distsim/sim/guest"
)

// stay ends the script of a server.
const stay = "; exec sleep 99"

func TestOptionsReachTheProgram(t *testing.T) {
	dir := t.TempDir()
	write(t, dir+"/real", "mounted\n")
	sh := guest.Native(t, "sh")
	sh.Env, sh.Files, sh.Mounts = []string{"ME={node}", "HOME=/tmp"}, map[string]string{"/etc/conf": "{ip}\n"}, []string{dir, "testdata/app"}
	script := `echo $ME $HOME {n}; id -un; echo beside > $0/../f; cat /etc/conf $0/real /opt/guest/testdata/app/greeting $0/../f`
	wantOutcome(t, serve(t, sh.Node("-c", script+stay, dir)), "n1 /tmp 1|guest|10.0.0.1|mounted|hello|beside")
}

func TestAScriptBringsItsFolder(t *testing.T) {
	r := serve(t, guest.Native(t, "testdata/app/greet.sh").Node())
	wantParts(t, outcome(r), "/opt/guest/testdata/app/greet.sh|hello|FAIL exit: greet.sh exited with status 0")
}

func TestAnExitNamesTheMissingMount(t *testing.T) {
	cat, file := guest.Native(t, "cat"), t.TempDir()+"/conf"
	write(t, file, "")
	wantParts(t, outcome(serve(t, cat.Node(file))), file+" is on this machine, but is not mounted")
	wantParts(t, outcome(serve(t, cat.Node("doc.go"))), "mount doc.go, and the node has it as /opt/guest/doc.go")
}

func TestInvalidOptionsAreRefused(t *testing.T) {
	sh := guest.Native(t, "sh")
	for want, change := range map[string]func(p *guest.Program){
		"is not in PATH":                 func(p *guest.Program) { *p = guest.Installed("no-such-program") },
		"only for programs from Native":  func(p *guest.Program) { *p = guest.Package("."); p.Mounts = []string{"/srv"} },
		"write NAME=VALUE":               func(p *guest.Program) { p.Env = []string{"A"} },
		"below the mounted link or file": func(p *guest.Program) { p.Files = map[string]string{"/usr/bin/env/f": ""} },
		"get one from Program.Prepare":   func(p *guest.Program) { p.Image = new(guest.Image) },
		"Its log ends with:\n  a\n  b":   func(p *guest.Program) { p.Image = sh.Prepared("-c", "echo a; echo b; exit 3") },
		"has not exited after 10m":       func(p *guest.Program) { p.Image = sh.Prepared("-c", "exec sleep 9999") },
	} {
		p := sh
		change(&p)
		wantParts(t, refusal(p.Node), want)
	}
}

func TestAnImageFillsOnlyANewOrWipedDisk(t *testing.T) {
	sh := guest.Native(t, "sh")
	sh.Image = sh.Prepare(t, "-c", "mkdir /d; printf a > /d/f; ln /d/f /hard; ln -s d/f /soft; mkfifo /fifo")
	sh.Image = sh.Prepared("-c", "printf b >> /hard")
	node := sh.Node("-c", "test -p /fifo && cat /soft; echo; printf c >> /hard; sync"+stay)
	wantOutcome(t, serve(t, node, at(1, time.Second, faults.Crash{Target: n1}), at(3, time.Second, faults.Wipe{Target: n1})), "ab|abc|ab")
	wantOutcome(t, serve(t, node), "ab")
}

func TestLargeAndSparseFilesAreLoaded(t *testing.T) {
	sh := guest.Native(t, "sh")
	sh.Image = sh.Prepare(t, "-ec", "seq 200000 > /f; truncate -s 3M /f; echo end >> /f; md5sum /f > /sum")
	wantOutcome(t, serve(t, sh.Node("-c", "md5sum -c /sum"+stay)), "/f: OK")
}

func TestAReplayNamesWhatHasChanged(t *testing.T) {
	sh, file := guest.Native(t, "sh"), t.TempDir()+"/a, b: c.conf"
	write(t, file, "old")
	other := sh.Prepared("-c", "echo 2 > /f")
	sh.Mounts, sh.Image = []string{file}, sh.Prepared("-c", "echo 1 > /f")
	args := []string{"-c", `read -r x < "$0"` + stay, file}
	first := serve(t, sh.Node(args...))
	text, err := planfile.Encode(first.Recorded())
	if err != nil {
		t.Fatal(err)
	}
	plan, err := planfile.Decode("plan", text)
	if err != nil || !strings.Contains(string(text), "libc.so") {
		t.Fatalf("want a plan with the C library; got %v:\n%s", err, text)
	}
	check := func(want string) {
		t.Helper()
		r := replay(t, sh.Node(args...), plan)
		differences, compared := r.Differences(plan.Expect)
		_, got, _ := strings.Cut(r.ChangedFiles(plan.Expect), "recorded: ")
		if same := want == ""; got != want || compared != same || (r.Hash == first.Hash) != same || len(differences) > 0 {
			t.Errorf("changed: %q, want %q; hashes %x and %x, compared: %t; %v", got, want, first.Hash, r.Hash, compared, differences)
		}
	}
	check("")
	write(t, file, "new")
	if err := os.Chtimes(file, time.Time{}, time.Unix(1, 0)); err != nil { // the clock of a file system may be coarse
		t.Fatal(err)
	}
	check(file)
	sh.Image = other
	check(file + ", the prepared disk of sh")
}

func TestTheBuildDoesNotDependOnWhatARunReads(t *testing.T) {
	node := guest.Native(t, "sh").Node("-c", "test -e /f && date; : > /f; sync"+stay)
	a, b := serve(t, node), serve(t, node, at(1, time.Second, faults.Crash{Target: n1}))
	if a.Build != b.Build || len(a.Files) >= len(b.Files) {
		t.Errorf("builds %s and %s with %d and %d files, want one build, and more files after a restart", a.Build, b.Build, len(a.Files), len(b.Files))
	}
}

func TestAReplayNamesARemovedFile(t *testing.T) {
	sh, dir := guest.Native(t, "sh"), t.TempDir()
	write(t, dir+"/f", "text")
	sh.Mounts = []string{dir}
	node := sh.Node("-c", "cat $0/f"+stay, dir)
	plan := serve(t, node).Recorded()
	if err := os.Remove(dir + "/f"); err != nil {
		t.Fatal(err)
	}
	wantParts(t, replay(t, node, plan).ChangedFiles(plan.Expect), "probably added or removed: "+dir+"/f")
}
