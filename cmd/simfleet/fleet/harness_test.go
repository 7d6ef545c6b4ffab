//go:build unix

package fleet_test

import (
	"context"
	"encoding/json"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"
)

// limit is for a whole test, and only matters when it fails.
const limit = 8 * time.Minute

// harness runs processes in one folder.
type harness struct {
	*testing.T
	ctx        context.Context
	dir        string
	executable string
	gateEnv    string
	byPID      map[int]*process
}

func newHarness(t *testing.T) *harness {
	t.Parallel()
	ctx, cancel := context.WithTimeout(t.Context(), limit)
	t.Cleanup(cancel)
	h := &harness{T: t, ctx: ctx, dir: t.TempDir(), byPID: map[int]*process{}}
	var err error
	h.executable, err = os.Executable()
	h.ok(err)
	return h
}

func (h *harness) ok(err error) {
	h.Helper()
	if err != nil {
		h.Fatal(err)
	}
}

func (h *harness) write(name, text string) {
	h.ok(os.WriteFile(filepath.Join(h.dir, name), []byte(text), 0o700))
}

type process struct {
	*exec.Cmd
	h      *harness
	stdout strings.Builder
	ended  chan struct{}
	news   chan struct{}
	mu     sync.Mutex
	stderr string
}

// start begins a command line.
func (h *harness) start(format string, args ...any) *process {
	line := strings.Fields(fmt.Sprintf(format, args...))
	p := &process{Cmd: exec.CommandContext(h.ctx, h.executable, line[1:]...), h: h, ended: make(chan struct{}), news: make(chan struct{}, 1)}
	p.Dir, p.Stdout, p.Stderr = h.dir, &p.stdout, p
	p.Env = append(os.Environ(), "FLEET_TEST_PROGRAM="+line[0], "FLEET_TEST_GATE="+h.gateEnv)
	h.ok(p.Start())
	h.byPID[p.Process.Pid] = p
	go func() {
		_ = p.Wait() // exits looks at the code
		close(p.ended)
	}()
	h.Cleanup(func() {
		if p.kill(); h.Failed() {
			h.Logf("%s:\n%s", line, p.stderr[max(0, len(p.stderr)-1500):])
		}
	})
	return p
}

// Write takes the standard error.
func (p *process) Write(text []byte) (int, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.stderr += string(text)
	select {
	case p.news <- struct{}{}:
	default:
	}
	return len(text), nil
}

// says waits for a pattern on the standard error, and returns its last group.
func (p *process) says(pattern string) string {
	p.h.Helper()
	for over := false; ; {
		p.mu.Lock()
		found := regexp.MustCompile(pattern).FindStringSubmatch(p.stderr)
		p.mu.Unlock()
		if found != nil {
			return found[len(found)-1]
		}
		if over {
			p.h.Fatalf("%v has not said %q", p.Args[1:], pattern)
		}
		select {
		case <-p.news:
		case <-p.ended:
			over = true
		}
	}
}

func (p *process) id() string { return p.says(`hunt (\w+), build`) }

func (p *process) kill() {
	_ = p.Process.Kill() // it may have ended
	<-p.ended
}

// exits waits for the end, and checks the code and a pattern on the standard output.
func (p *process) exits(code int, pattern string) *process {
	p.h.Helper()
	<-p.ended
	if got := p.ProcessState.ExitCode(); got != code || !regexp.MustCompile(pattern).MatchString(p.stdout.String()) {
		p.h.Fatalf("%v: exit %d, want %d and %q in:\n%.2000s", p.Args[1:], got, code, pattern, &p.stdout)
	}
	return p
}

// report is that of a hunt with failures: without its wall time, and with the plans in place of their paths.
func (p *process) report() map[string]any {
	p.h.Helper()
	var r map[string]any
	p.h.ok(json.Unmarshal([]byte(p.exits(1, `"lucky"`).stdout.String()), &r))
	delete(r, "wall_ns")
	for _, x := range r["failures"].([]any) {
		failure := x.(map[string]any)
		plan, err := os.ReadFile(filepath.Join(p.Dir, failure["artifact"].(string)))
		p.h.ok(err)
		failure["artifact"] = string(plan)
	}
	return r
}

// equals compares the report with that of simctl on one thread.
func (p *process) equals(hunt string) {
	p.h.Helper()
	got := p.report()
	p.h.gateEnv = ""
	if want := p.h.start("simctl %s -j 1 --out sequential", hunt).report(); !reflect.DeepEqual(got, want) {
		p.h.Errorf("got\n%v\nwant\n%v", got, want)
	}
}

// gate stops processes that are started from now on at some seeds, until it is closed.
type gate struct {
	net.Listener
	h *harness
}

func (h *harness) gate(seeds string) gate {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	h.ok(err)
	context.AfterFunc(h.ctx, func() { l.Close() })
	h.gateEnv = l.Addr().String() + " " + seeds
	return gate{l, h}
}

// next waits for a process to come to the gate.
func (g gate) next() (p *process, pass func()) {
	g.h.Helper()
	conn, err := g.Accept()
	g.h.ok(err)
	g.h.Cleanup(func() { conn.Close() })
	var pid int
	_, err = fmt.Fscanln(conn, &pid)
	g.h.ok(err)
	select {
	case <-g.h.byPID[pid].ended: // it came twice before it was killed
		return g.next()
	default:
		return g.h.byPID[pid], func() { conn.Close() }
	}
}

// server starts one with JetStream. A name keeps its data, and port -1 is any.
func (h *harness) server(name string, port int, jetstream, more string) (p *process, url string) {
	h.write(name+".conf", fmt.Sprintf("server_name: %s\nhost: 127.0.0.1\nport: %d\njetstream {\nstore_dir: %[1]s\n%[3]s\n}\n%s\n", name, port, jetstream, more))
	p = h.start("nats-server %s.conf", name)
	return p, "nats://" + p.says(`client connections on (\S+)\n`)
}

// freePorts lie below those that the system hands out, so they stay free while their server is down.
func (h *harness) freePorts(n int) (ports []int) {
	for port := 20000 + os.Getpid()%1000*10; len(ports) < n; port++ {
		if l, err := net.Listen("tcp", fmt.Sprint("127.0.0.1:", port)); err == nil {
			l.Close()
			ports = append(ports, port)
		}
	}
	return ports
}
