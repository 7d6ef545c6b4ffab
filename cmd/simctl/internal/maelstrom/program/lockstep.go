package program

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"

	"distsim/internal/child"
	"distsim/internal/guests/stdio"
	"distsim/internal/resources/hanglimit"
)

// protocolVersion is that of the lockstep protocol, which docs/programs/maelstrom.md describes.
const protocolVersion = "1"

const (
	mostOutput  = 32 << 20               // bytes on each stream in one turn
	longestDump = 5 * time.Second        // for a hung process that has replaced the handler of dumpSignal
	mostUnread  = 32 << 10               // bytes of input that one turn adds to the pipe
	patience    = 100 * time.Millisecond // between two looks at a process whose turn it is
	longestNap  = time.Minute            // of real time, for a process that waits where its preamble does not see it
)

// busyNote begins the line that a preamble logs when a thread has polled for a virtual second.
const busyNote = "distsim: a thread is in a busy loop"

// A command starts a program behind its preamble.
type command struct {
	args, env []string
	inherited []string // the environment that env adds to
	dir       string
	seededEnv func(env []string, seed uint64) []string // may be nil
	dumps     bool                                     // it logs its stacks on dumpSignal, and ends
}

func (c command) process(args []string, seed uint64) stdio.Process {
	env := slices.Concat(c.inherited, c.env, []string{"DISTSIM_LOCKSTEP=" + protocolVersion, fmt.Sprint("DISTSIM_SEED=", seed), "TZ=UTC"})
	if c.seededEnv != nil {
		env = append(env, c.seededEnv(env, seed)...)
	}
	cmd := child.Command(context.Background(), c.dir, c.args[0], slices.Concat(c.args[1:], args)...)
	cmd.Env, cmd.FixedAddresses = env, true
	return &lockstep{dumps: c.dumps, cmd: cmd}
}

// lockstep is a process that takes turns with the simulator. Its output goes to files, so it never waits for a reader.
type lockstep struct {
	cmd   *child.Cmd
	dumps bool
	gone  bool       // it has ended without being stopped
	files []*os.File // all that must be closed

	stdin, turns, idle *os.File
	answers            *bufio.Reader // of idle
	stdout, stderr     spool

	pending []byte // input that the pipe has not taken yet
	written int64  // input that it has
}

// Step implements stdio.Process. Input that exceeds the pipe takes several turns at the same time.
func (p *lockstep) Step(t stdio.Turn) (reply stdio.Reply) {
	if p.cmd.Process == nil {
		if err := p.start(); err != nil {
			return stdio.Reply{Trouble: cannotStart(err)}
		}
	}
	p.pending = append(p.pending, t.Input...)
	p.feed()
	for again := true; again; again = !isLast(reply) && p.feed() {
		fmt.Fprintf(p.turns, "turn %d %d %d\n", t.Monotonic, t.Wall, p.written) // if it is gone, await says so
		reply = p.await()
	}
	if reply.Hung && p.dumps && p.cmd.Process.Signal(dumpSignal) == nil {
		p.idle.SetReadDeadline(time.Now().Add(longestDump))
		_, _ = io.Copy(io.Discard, p.answers) // until the process has ended
	}
	if isLast(reply) {
		p.stop()
	}
	if reply.Wake > 0 && reply.Wake <= t.Monotonic { // or time would stand still
		reply.Wake = t.Monotonic + int64(100*time.Microsecond)
	}
	reply.Output, reply.Log = p.stdout.take(), p.stderr.take()
	if p.gone {
		reply.Trouble = p.trouble(reply.Log)
	}
	if _, rest, ok := bytes.Cut(reply.Log, []byte(busyNote)); ok {
		where, _, _ := bytes.Cut(rest, []byte("\n"))
		reply.Busy, reply.Where = true, string(bytes.TrimSpace(where))
	}
	return reply
}

// isLast reports whether a process gets no turn after a reply.
func isLast(r stdio.Reply) bool { return r.Hung || r.Ended != "" || r.Trouble != "" }

// feed adds pending input to the pipe, and reports whether it took any.
func (p *lockstep) feed() bool {
	if len(p.pending) == 0 {
		return false
	}
	n := writeWhatFits(p.stdin, p.pending[:min(len(p.pending), mostUnread)])
	p.pending, p.written = p.pending[n:], p.written+int64(n)
	return n > 0
}

func (p *lockstep) start() (err error) {
	keep := func(f *os.File, e error) *os.File {
		if err = errors.Join(err, e); e == nil {
			p.files = append(p.files, f)
		}
		return f
	}
	pipe := func() (r, w *os.File) {
		r, w, e := os.Pipe()
		return keep(r, e), keep(w, e)
	}
	var stdin, turns, idle *os.File // the program's ends
	stdin, p.stdin = pipe()
	turns, p.turns = pipe()
	p.idle, idle = pipe()
	p.stdout.file, p.stderr.file = keep(anonymousFile()), keep(anonymousFile())
	if err != nil {
		return err
	}
	p.answers = bufio.NewReaderSize(p.idle, 256)
	p.cmd.Stdin, p.cmd.Stdout, p.cmd.Stderr, p.cmd.ExtraFiles = stdin, p.stdout.file, p.stderr.file, []*os.File{turns, idle}
	return errors.Join(p.cmd.Start(), stdin.Close(), turns.Close(), idle.Close())
}

// await waits for the end of a turn.
func (p *lockstep) await() stdio.Reply {
	var began time.Duration // its CPU time at the first look
	nap := hanglimit.Raised(longestNap)
	for looks := time.Duration(0); ; looks++ {
		p.idle.SetReadDeadline(time.Now().Add(patience))
		_, err := p.answers.Peek(1)
		if err == nil {
			return p.answer()
		}
		if !errors.Is(err, os.ErrDeadlineExceeded) {
			p.gone = true
			return stdio.Reply{Ended: p.stop()}
		}
		used := cpuTime(p.cmd.Process.Pid, looks*patience)
		if looks == 0 {
			began = used
		}
		switch {
		case p.stdout.overflows():
			return stdio.Reply{Ended: fmt.Sprintf("it printed more than %d MiB at once", mostOutput>>20)}
		case used-began > hanglimit.Raised(stdio.Hang) || p.stderr.overflows():
			return stdio.Reply{Hung: true}
		case looks*patience > nap:
			return stdio.Reply{Trouble: fmt.Sprintf("has waited for %v in a call that the simulator does not control, or for a processor; %s", nap, hanglimit.Remedy)}
		}
	}
}

func (p *lockstep) answer() stdio.Reply {
	line, err := p.answers.ReadSlice('\n')
	number, ok := strings.CutPrefix(strings.TrimSpace(string(line)), "idle ")
	wake, notNumber := strconv.ParseInt(number, 10, 64)
	if err != nil || !ok || notNumber != nil {
		return stdio.Reply{Ended: fmt.Sprintf("it ended its turn with %.80q; want idle and a time", line)}
	}
	return stdio.Reply{Wake: max(wake, 0)}
}

// stop ends the process and its children, and says how it ended.
func (p *lockstep) stop() string {
	if p.cmd.ProcessState == nil {
		_ = p.cmd.Kill() // one that is exiting keeps its own status
		_ = p.cmd.Wait()
	}
	return p.cmd.ProcessState.String()
}

// Kill implements stdio.Process.
func (p *lockstep) Kill() {
	if p.cmd.Process != nil {
		p.stop()
	}
	for _, f := range p.files {
		f.Close() // some are closed already
	}
}

// A spool is a file that a process appends its output to.
type spool struct {
	file   *os.File
	offset int64
	buffer []byte
}

// anonymousFile is in memory if possible, as a program may lose its output on a full disk without a sign.
func anonymousFile() (*os.File, error) {
	if f := memoryFile(); f != nil {
		return f, nil
	}
	named, err := os.CreateTemp("", "distsim-")
	if err != nil {
		return nil, err
	}
	defer named.Close()
	defer os.Remove(named.Name())
	return os.OpenFile(named.Name(), os.O_RDWR|os.O_APPEND, 0)
}

func (s *spool) overflows() bool {
	info, err := s.file.Stat()
	return err == nil && info.Size()-s.offset > mostOutput
}

// take returns what was appended since the last call, at most mostOutput bytes. The next call reuses them.
func (s *spool) take() []byte {
	s.buffer = s.buffer[:0]
	for err := error(nil); err == nil && len(s.buffer) < mostOutput; {
		s.buffer = slices.Grow(s.buffer, 16<<10)
		var n int
		n, err = s.file.ReadAt(s.buffer[len(s.buffer):min(cap(s.buffer), mostOutput)], s.offset)
		s.buffer, s.offset = s.buffer[:len(s.buffer)+n], s.offset+int64(n)
		if err == io.EOF && s.offset > 1<<20 && s.file.Truncate(0) == nil {
			s.offset = 0
		}
	}
	return s.buffer
}
