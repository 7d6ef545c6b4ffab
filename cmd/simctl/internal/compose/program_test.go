//go:build linux && amd64

package compose

import (
	"errors"
	"net/netip"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"distsim/cmd/simctl/internal/compose/project"
	"distsim/faults"
	"distsim/internal/doubt"
	"distsim/internal/run"
	"distsim/internal/semantics"
	"distsim/internal/shrink/reduce"
	"distsim/sim/history"
	"distsim/sim/simtest"
)

func idle() project.Service { return script("idle", project.Server, "sleep infinity") }

func TestAClientWithoutACheckerIsOneOperation(t *testing.T) {
	dir := folder(t, nil)
	o := runOf(t, projectOf(dir, idle(), project.Service{Name: "suite", Role: project.Client, Command: []string{"true"}}))
	if h := o.Result.Operations; o.Failed() || len(h) != 1 || h[0].Outcome != history.OK || h[0].Call() != "run(true)" {
		t.Errorf("the history is %v, and the findings are %v", h, o.Findings)
	}
	o = runOf(t, projectOf(dir, idle(), script("suite", project.Client, "echo 1 failed; exit 1")))
	requireFailure(t, o, "exit", "suite exited with status 1", "1 failed")
}

func TestOperationsWithoutACheckerAreAnError(t *testing.T) {
	const put = `for type in invoke ok; do echo '{"process":0,"type":"'$type'","f":"put","key":"a","value":1}' >>$SIM_HISTORY; done`
	for check, doubted := range map[string]bool{"": true, "kv": false} {
		p := projectOf(folder(t, nil), idle(), script("user", project.Client, put))
		p.Check = check
		if summary := runOf(t, p).Result.Coverage.Doubts; summary.Has(doubt.NoChecker) != doubted {
			t.Errorf("with the checker %q, the summary is\n%s", check, summary)
		}
	}
}

func TestLinksBringNoFolderOfTheMachineIntoANode(t *testing.T) {
	outside := folder(t, map[string]string{"secret": "", "app.conf": ""})
	user := script("user", project.Client, "")
	dir := folder(t, map[string]string{".venv/pyvenv.cfg": "", ".venv/bin/activate": ""})
	link(t, dir, ".venv/bin/python", outside)
	if _, err := Open(t.Context(), projectOf(dir, user), t.Logf); err == nil || !strings.Contains(err.Error(), "python is not a program") {
		t.Errorf("with a folder as the Python, the error is %v", err)
	}
	dir = folder(t, map[string]string{"own.conf": ""})
	link(t, dir, "conf", outside)
	user.Binds = []project.Bind{{Source: dir + "/own.conf", Target: project.Folder + "/conf/app.conf"}}
	if _, err := Open(t.Context(), projectOf(dir, user), t.Logf); err == nil || !strings.Contains(err.Error(), "/opt/guest/conf is a symbolic link") {
		t.Errorf("with a mount behind a link, the error is %v", err)
	}
}

func TestShrinkingLeavesAnAuditTheWorkThatItExpects(t *testing.T) {
	p := projectOf(folder(t, nil), script("audit", project.Audit, "false"), script("user", project.Client, "sleep 1"))
	test, err := Open(t.Context(), p, t.Logf)
	if err != nil {
		t.Fatal(err)
	}
	test.Config.Adapt, test.Config.Faults = false, faults.Model{}
	replay := func(plan faults.Plan, _ run.Options) (*run.Result, error) {
		o, err := simtest.Replay(test.Config, plan, test.Build)
		if err != nil {
			return nil, err
		}
		return o.Result, nil
	}
	small, err := reduce.Reduce(reduce.Subject{Run: replay}, runOf(t, p).Result, "exit", reduce.Options{Budget: 200_000})
	if err != nil || small.Plan.Quotas != nil || small.Size().Operations != 1 {
		t.Errorf("the shrunk run has %v and the quotas %v; the error is %v", small.Size(), small.Plan.Quotas, err)
	}
}

func TestAServerThatNeverStartsIsRestartedLessAndLessOften(t *testing.T) {
	for status, want := range map[string]time.Duration{"1": (1 + 2 + 4) * time.Second, "0": 3 * time.Second} {
		server := script("web", project.Server, "test $SIM_NODE = n1.4 && sleep infinity; exit "+status)
		server.Restart = true
		o := runOf(t, projectOf(folder(t, nil), server, script("user", project.Client, "sleep 9")))
		if boots := o.World.Internals().Guest(1).Boots; len(boots) != 4 || boots[3].Round(time.Second) != want {
			t.Errorf("after exits with status %s it boots at %v, want the fourth at %v", status, boots, want)
		}
	}
}

func TestTextsHaveNoPlaceholders(t *testing.T) {
	s := project.Service{Name: "user", Role: project.Client, Command: []string{"grep", "-ahzoF", "{n}", "/proc/self/environ", "/run/secrets/key"}}
	s.Env = []string{"log.format={n}"}
	s.Files = map[string]string{"/run/secrets/key": "{n}"}
	requireLog(t, runOf(t, projectOf(folder(t, nil), idle(), s)), "user: {n}\x00{n}\x00")
}

func TestNamesResolve(t *testing.T) {
	web := script("My_Web", project.Server, "sleep infinity")
	web.Replicas, web.Aliases = 2, []string{"front"}
	user := script("user", project.Client, `for name in My_Web front My_Web-2 n1 $(hostname); do
		echo $name $(getent ahostsv4 $name | grep STREAM | cut -d' ' -f1 | sort)
	done`)
	user.Hostname = "laptop"
	o := runOf(t, projectOf(folder(t, nil), web, script("n1", project.Server, "echo third; sleep infinity"), user))
	requireLog(t, o, "service_n1: third", "user: My_Web 10.0.0.1 10.0.0.2", "user: front 10.0.0.1 10.0.0.2",
		"user: My_Web-2 10.0.0.2", "user: n1 10.0.0.3", "user: laptop 10.0.1.1")
}

func TestAServiceHasItsFixedAddress(t *testing.T) {
	const serve = `import socket
tcp = socket.create_server(("172.20.0.5", 80))
udp = socket.socket(type=socket.SOCK_DGRAM)
udp.bind(("", 53))
while True:
    peer = tcp.accept()[1]
    print("TCP from", peer[0], flush=True)
    udp.sendto(b"pong", udp.recvfrom(9)[1])`
	const ask = `import socket
print("name", socket.gethostbyname("web"))
tcp = socket.create_connection(("172.20.0.5", 80))
udp = socket.socket(type=socket.SOCK_DGRAM)
udp.sendto(b"ping", ("172.20.0.5", 53))
print("UDP from", udp.recvfrom(9)[1][0], "to", tcp.getsockname()[0])`
	web := script("web", project.Server, "python3 -c '"+serve+"'")
	web.Since3.Address = netip.MustParseAddr("172.20.0.5")
	user := script("user", project.Client, "sleep 1; python3 -uc '"+ask+"'")
	user.Since3.Address = netip.MustParseAddr("172.20.0.9")
	requireLog(t, runOf(t, projectOf(folder(t, nil), web, user)),
		"user: name 172.20.0.5", "web: TCP from 172.20.0.9", "user: UDP from 172.20.0.5 to 172.20.0.9")
}

func TestNodesHaveIPv6AndUnderSemantics2OnlyIfANetworkEnablesIt(t *testing.T) {
	for enabled, want := range map[bool]string{true: "user: has ::1", false: "user: lacks ::1"} {
		p := projectOf(folder(t, nil), script("user", project.Client, "test -e /proc/net/if_inet6 && echo has ::1 || echo lacks ::1"))
		p.IPv6 = enabled
		requireLog(t, runUnder(t, semantics.ContainerIPv6.Before(), p), want)
		requireLog(t, runUnder(t, semantics.ContainerIPv6.Since(), p), "user: has ::1")
	}
}

func TestWhatANodeSeesOfTheMachine(t *testing.T) {
	outside := folder(t, map[string]string{"secret": "hidden\n", "other.conf": "bound\n"})
	dir := folder(t, map[string]string{
		".env": "", ".git/HEAD": "", "failures/a.yaml": "", "found/a.yaml": "version: 1\nscenario: compose/x\n",
		"conf/app.conf": "replaced\n", "conf/kept.conf": "kept\n",
	})
	if err := os.Symlink(outside+"/secret", dir+"/link"); err != nil {
		t.Fatal(err)
	}
	user := script("user", project.Client, `pwd; echo $(ls -A); cat conf/*
		cat link `+outside+`/secret 2>/dev/null
		for folder in . /opt/guest conf /data; do touch $folder/new 2>/dev/null && echo writes $folder; done`)
	user.Dir, user.Volumes = "/app", []string{"/data"}
	user.Binds = []project.Bind{{Source: dir, Target: "/app"}, {Source: outside + "/other.conf", Target: "/app/conf/app.conf"}}
	requireLog(t, runOf(t, projectOf(dir, idle(), user)), "user: /app", "user: .env conf link", "user: bound", "user: kept",
		"user: writes .", "user: writes /opt/guest", "user: writes conf", "user: writes /data")
}

func TestToolsComeFromTheProjectAndThenFromThePath(t *testing.T) {
	machine := folder(t, map[string]string{
		"bin/first": "#!/bin/sh\necho machine\n", "bin/second": "#!/bin/sh\necho machine\n", "lib/empty": "",
	})
	t.Setenv("PATH", machine+"/bin:"+os.Getenv("PATH"))
	dir := folder(t, map[string]string{"node_modules/.bin/first": "#!/bin/sh\necho project\n", "start.sh": "#!/bin/sh\nfirst && second\n"})
	user := project.Service{Name: "user", Role: project.Client, Command: []string{"./start.sh"}}
	requireLog(t, runOf(t, projectOf(dir, idle(), user)), "user: project", "user: machine")
}

func TestTheTargetOfALinkStaysOutOfThePath(t *testing.T) {
	pkg := folder(t, map[string]string{"bin/cli": "#!/bin/sh\necho right\n", "bin/tool": "#!/bin/sh\necho wrong\n", "bin/true": "#!/bin/sh\necho wrong\n", "lib/empty": ""})
	bin := folder(t, nil)
	if err := os.Symlink(pkg+"/bin/cli", bin+"/tool"); err != nil {
		t.Fatal(err)
	}
	t.Setenv("PATH", bin+":"+os.Getenv("PATH"))
	requireLog(t, runOf(t, projectOf(folder(t, nil), idle(), script("user", project.Client, "tool; env true"))), "user: right")
}

func TestAMisspelledCommandGetsNoAdviceAboutItsScript(t *testing.T) {
	dir := folder(t, map[string]string{"start.sh": "#!/bin/sh\nstoer\n"})
	o := runOf(t, projectOf(dir, idle(), project.Service{Name: "user", Role: project.Client, Command: []string{"sh", "start.sh"}}))
	if requireFailure(t, o, "exit", "stoer: not found"); strings.Contains(o.Findings[0].Detail, "the node has") {
		t.Error(o.Findings[0].Detail)
	}
}

func TestARunDoesNotDependOnThePlaceOfTheProject(t *testing.T) {
	hash := func(text string) uint64 {
		dir := folder(t, map[string]string{"data/text": text})
		return runOf(t, projectOf(dir, idle(), script("user", project.Client, "cat data/* | wc -c"))).Hash()
	}
	if first := hash("a"); hash("a") != first || hash("b") == first {
		t.Error("want one trace hash for two copies of a project, and another for other content")
	}
}

func TestCommandsThatCannotRunAreRefused(t *testing.T) {
	dir := folder(t, map[string]string{"crlf.sh": "#!/bin/sh\r\n", "plain.sh": "#!/bin/sh\n", "bare": "echo\n"})
	if err := os.Chmod(filepath.Join(dir, "plain.sh"), 0o644); err != nil {
		t.Fatal(err)
	}
	outside := folder(t, map[string]string{"tool": "#!/bin/sh\n"})
	for command, want := range map[string]string{
		"no-such-program": "is not in .venv/bin, node_modules/.bin or this machine's PATH",
		"./missing":       "the node has no file /opt/guest/missing",
		outside + "/tool": "the node has no file " + outside,
		"./crlf.sh":       "Unix line endings",
		"./plain.sh":      "chmod +x",
		"./bare":          "begins with #!",
	} {
		_, err := Open(t.Context(), projectOf(dir, project.Service{Name: "web", Replicas: 2, Command: []string{command}}), t.Logf)
		r, ok := errors.AsType[*project.Refusal](err)
		if !ok || r.Service != "web" || r.Key != "command" || strings.Count(err.Error(), want) != 1 {
			t.Errorf("%s: the error is %v, want one refusal with %q", command, err, want)
		}
	}
}
