package remote

import (
	"bytes"
	"cmp"
	"context"
	"encoding/gob"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync/atomic"
	"time"

	"distsim/faults"
	"distsim/internal/child"
	fields "distsim/internal/describe/values"
	"distsim/internal/run"
	"distsim/internal/self"
)

// Host is a running go test that executes plans in the world of one test.
type Host struct {
	conns  chan *conn
	all    []*conn
	cmd    *child.Cmd
	ended  chan struct{} // the command is over
	output bytes.Buffer  // of go test; to be read when it has ended
	cpu    atomic.Int64  // see CPUTime

	uncounted time.Duration // of its CPU time
	scratch   []*os.File    // have its output until Close, in place of the buffer
	isLent    bool          // by a Pool
	isLost    atomic.Bool
}

// conn takes one request at a time.
type conn struct {
	net.Conn
	in  *gob.Decoder
	out *gob.Encoder

	said hello
}

// Start builds and starts the test of a package, as go test names it from the folder dir, and
// waits until it answers. The context ends the wait, not the host.
func Start(ctx context.Context, dir, pkg, test string) (*Host, error) {
	return StartWith(ctx, nil, dir, pkg, test)
}

// StartWith is [Start] with more environment variables for the go command, each as NAME=VALUE.
func StartWith(ctx context.Context, env []string, dir, pkg, test string) (*Host, error) {
	cmd := child.GoCommand(context.Background(), dir, env, "test", "-count=1", "-timeout=0", "-run", pattern(test), pkg)
	return launch(ctx, cmd, pkg, test)
}

// StartBinary is [Start] for a binary that go test -c has built of the package in the folder dir. Its runs are for
// the page of simctl serve; see [ServesPage].
func StartBinary(ctx context.Context, binary, dir, pkg, test string) (*Host, error) {
	cmd := child.Command(context.Background(), dir, binary, "-test.paniconexit0", "-test.run", pattern(test))
	cmd.OwnTemp = true
	cmd.Env = append(cmd.Environ(), pageVariable+"=1")
	return launch(ctx, cmd, pkg, test)
}

// launch starts a test. The host owns the scratch files.
func launch(ctx context.Context, cmd *child.Cmd, pkg, test string, scratch ...*os.File) (*Host, error) {
	h := &Host{ended: make(chan struct{}), scratch: scratch}
	listener, err := listen()
	if err != nil {
		h.Close()
		return nil, err
	}
	address := listener.Addr().String()
	defer child.Remove(filepath.Dir(address))
	defer listener.Close()
	if err = h.start(cmd, test, address); err == nil {
		err = h.meet(ctx, listener, pkg, test)
	}
	if err != nil {
		h.Close()
		return nil, err
	}
	return h, nil
}

// listen opens a socket in a folder of its own. The path of a socket holds about a hundred
// bytes, and TMPDIR may be longer.
func listen() (l net.Listener, err error) {
	for _, parent := range []string{"", "/tmp"} {
		var folder string
		if folder, err = child.Create(func() (string, error) { return os.MkdirTemp(parent, "simctl-") }); err != nil {
			continue
		}
		if l, err = net.Listen("unix", filepath.Join(folder, "s")); err == nil {
			return l, nil
		}
		child.Remove(folder)
	}
	return nil, err
}

// start starts go test.
func (h *Host) start(cmd *child.Cmd, test, address string) error {
	h.cmd = cmd
	h.cmd.Env = append(cmd.Environ(), AddressVariable+"="+address, TestVariable+"="+test)
	if cmd.Stdout == nil {
		h.cmd.Stdout, h.cmd.Stderr = &h.output, &h.output
	}
	if err := h.cmd.Start(); err != nil {
		h.cmd = nil
		return err
	}
	go func() {
		err := h.cmd.Wait()
		if err != nil && !strings.Contains(h.output.String(), "FAIL") { // go test reports an exit, but a binary does not
			fmt.Fprintln(&h.output, err)
		}
		close(h.ended)
	}()
	return nil
}

// pattern selects a test, or a subtest, and no other.
func pattern(test string) string {
	parts := strings.Split(test, "/")
	for i, part := range parts {
		parts[i] = "^" + regexp.QuoteMeta(part) + "$"
	}
	return strings.Join(parts, "/")
}

// meet waits for the test's connections.
func (h *Host) meet(ctx context.Context, l net.Listener, pkg, test string) error {
	gob.Register(value{})
	met := make(chan error, 1)
	var conns []*conn
	go func() {
		var err error
		conns, err = accept(l)
		met <- err
	}()
	select {
	case err := <-met:
		h.all, h.conns = conns, make(chan *conn, len(conns))
		for _, c := range conns {
			h.conns <- c
		}
		return err
	case <-ctx.Done():
		if h.scratch == nil { // it may compile for a long time yet; a worker should come to the end of its TestMain
			_ = h.cmd.Kill()
		}
		l.Close()
		<-met
		h.all = conns
		return ctx.Err()
	case <-h.ended:
		return fmt.Errorf("%s:\n%s", unmet(test, pkg, h.output.String()), indented(h.output.String()))
	}
}

// unmet says why a test has not answered, by what go test printed.
func unmet(test, pkg, output string) string {
	switch {
	case strings.Contains(output, "[build failed]"), strings.Contains(output, "[setup failed]"):
		return fmt.Sprintf("the tests of %s do not compile", pkg)
	case strings.Contains(output, "no tests to run"), strings.Contains(output, "[no test files]"):
		return fmt.Sprintf("%s has no test %s", pkg, test)
	case strings.Contains(output, "--- FAIL"), strings.Contains(output, "exit status "):
		return fmt.Sprintf("%s of %s failed before it called simtest", test, pkg)
	default:
		return fmt.Sprintf("%s of %s does not call simtest, so it defines no system", test, pkg)
	}
}

// A VersionError says that a test and the simctl that started it are built from different releases of distsim.
type VersionError struct {
	Test, Simctl string // "": it does not say
}

// Problem is the error without its remedy.
func (e *VersionError) Problem() string {
	const unknown = "0.10.0 or older"
	return fmt.Sprintf("the test is built with distsim %s, and this program with %s; they must match", cmp.Or(e.Test, unknown), cmp.Or(e.Simctl, unknown))
}

func (e *VersionError) Error() string {
	return e.Problem() + ". In the test's module, run 'go get -tool " + self.Simctl + "' once, and then use 'go tool simctl'"
}

// accept takes as many connections as the first one announces, and refuses another version.
func accept(l net.Listener) (all []*conn, err error) {
	for wanted := 1; len(all) < wanted; {
		c, err := l.Accept()
		if err != nil {
			return all, err
		}
		x := &conn{Conn: c, in: gob.NewDecoder(c), out: gob.NewEncoder(c)}
		all = append(all, x)
		if err := x.in.Decode(&x.said); err != nil {
			return all, err
		}
		wanted = x.said.Connections
	}
	if said := all[0].said.Version; said != version { // only now, since the test ends when all its connections are closed
		return all, &VersionError{said, version}
	}
	return all, nil
}

// Run executes a plan over there. It may be called at once by several goroutines, which wait
// for each other if the test does not allow parallel runs.
func (h *Host) Run(plan faults.Plan, opt run.Options) (*run.Result, error) {
	q, err := requestOf(plan, opt)
	if err != nil {
		return nil, err
	}
	r, err := h.ask(q)
	if err != nil {
		return nil, err
	}
	if reader, ok := opt.Observer.(*fields.Reader); ok {
		reader.Result = r.Read
	}
	result, err := r.result()
	if err == nil && opt.Records {
		result.Drawing.SetRemote(func() ([]byte, error) { return h.draw(*q) })
	}
	return result, err
}

// Rerun runs a candidate of a report in another process of the same binary; see [Server.Rerun]. It is for runs without
// records or an observer.
func (h *Host) Rerun(plan faults.Plan, opt run.Options) (*run.Result, error) {
	q, err := requestOf(plan, opt)
	if err != nil {
		return nil, err
	}
	q.Rerun = true
	r, err := h.ask(q)
	if err != nil {
		return nil, err
	}
	return r.result()
}

// Do has the test carry out a task of its own; see [Server.Task]. When the context ends, it asks for an early answer.
func (h *Host) Do(ctx context.Context, task any) (answer any, err error) {
	r, err := h.askUntil(ctx, &request{Version: version, Task: task})
	if err != nil {
		return nil, err
	}
	return r.Answer, nil
}

// ask sends a request on a free connection and waits for the reply.
func (h *Host) ask(q *request) (*reply, error) { return h.askUntil(context.Background(), q) }

func (h *Host) askUntil(ctx context.Context, q *request) (*reply, error) {
	c := <-h.conns
	defer func() { h.conns <- c }()
	var r reply
	err := c.out.Encode(q)
	if err == nil {
		err = c.await(ctx, &r)
	}
	if err != nil {
		return nil, h.lost(err)
	}
	h.cpu.Store(int64(r.CPU))
	return &r, nil
}

// await reads a reply. If the context ends first, it cancels the request, and still waits.
func (c *conn) await(ctx context.Context, r *reply) error {
	sent := make(chan struct{})
	stop := context.AfterFunc(ctx, func() {
		defer close(sent)
		_ = c.out.Encode(&request{Cancel: true}) // Decode fails too
	})
	err := c.in.Decode(r)
	if !stop() {
		<-sent // or it could cancel the next request
	}
	return err
}

// CPUTime is that of the test and its guests until its latest reply.
func (h *Host) CPUTime() time.Duration { return time.Duration(h.cpu.Load()) - h.uncounted }

// ResetCPUTime leaves out the time so far. No other goroutine may have the host yet.
func (h *Host) ResetCPUTime() { h.uncounted += h.CPUTime() }

// Failure is asked after Close. It has the output of a test that has answered all requests, and has then ended by itself
// with an error, as after a check in TestMain.
func (h *Host) Failure() error {
	if status := h.cmd.ProcessState.ExitCode(); status <= 0 || status == abandonedStatus || h.isLost.Load() {
		return nil
	}
	return errors.New(indented(h.output.String()))
}

// ErrLost is the error of a Host whose test has ended or does not respond. It runs no further plans.
var ErrLost = errors.New("the test ended in the middle of a run")

// lost says what became of a test that does not answer any more.
func (h *Host) lost(err error) error {
	h.isLost.Store(!errors.Is(err, net.ErrClosed)) // otherwise this side has hung up
	select {
	case <-h.ended:
		return fmt.Errorf("%w:\n%s", ErrLost, indented(h.output.String()))
	case <-time.After(grace):
		return fmt.Errorf("%w, or does not respond: %w", ErrLost, err)
	}
}

func indented(s string) string { return "  " + strings.ReplaceAll(strings.TrimSpace(s), "\n", "\n  ") }

// grace is how long a test may take to end when nobody asks any more.
const grace = 5 * time.Second

// HangUp ends all requests. It may be called at any time.
func (h *Host) HangUp() {
	for _, c := range h.all {
		c.Close()
	}
}

// Close hangs up, and waits for the test to end.
func (h *Host) Close() {
	h.HangUp()
	if h.cmd != nil {
		select {
		case <-h.ended:
		case <-time.After(grace):
			_ = h.cmd.Kill()
			<-h.ended
		}
	}
	for _, f := range h.scratch {
		rest, _ := takeFile(f) // it only explains a failure
		h.output.Write(rest)
		release(f)
	}
}
