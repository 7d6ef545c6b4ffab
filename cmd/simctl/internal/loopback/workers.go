package loopback

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"time"

	"distsim/internal/child"
	"distsim/internal/run"
)

const (
	maxRequest = 8 << 20 // bytes; a request can contain a lesson of 1 MiB, escaped for JSON
	maxWorkers = 4       // requests at a time, one for each tab; others wait
)

// Workers answers the page's requests in child processes. It keeps one between requests, for its caches.
type Workers struct {
	command func() *child.Cmd
	busy    chan struct{}
	idle    chan *worker

	// A request that takes this long may have abandoned a run that hangs, and that keeps a processor busy. Its process is not kept.
	hang time.Duration
}

// NewWorkers takes the command of a process that calls Work on its standard input and output.
func NewWorkers(command func() *child.Cmd) *Workers {
	return &Workers{command: command, busy: make(chan struct{}, maxWorkers), idle: make(chan *worker, 1), hang: run.DefaultHang}
}

// NoteHangLimit takes the Hang of a scenario, which may be below the default. It must precede all requests.
func (p *Workers) NoteHangLimit(limit time.Duration) {
	if limit > 0 {
		p.hang = min(p.hang, limit)
	}
}

// Close ends the idle process. Busy ones end with their requests.
func (p *Workers) Close() {
	select {
	case w := <-p.idle:
		_ = w.stop() // the exit status of a killed process
	default:
	}
}

// ServeHTTP streams lines of progress and then the answer. A client cancels by closing the connection.
func (p *Workers) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxRequest))
	if _, tooLarge := errors.AsType[*http.MaxBytesError](err); tooLarge {
		http.Error(w, fmt.Sprintf("the request is larger than %d MiB", maxRequest>>20), http.StatusRequestEntityTooLarge)
		return
	}
	var request bytes.Buffer
	if err != nil || json.Compact(&request, body) != nil { // compact JSON is one line
		http.Error(w, "the request is not JSON", http.StatusBadRequest)
		return
	}
	select {
	case p.busy <- struct{}{}:
		defer func() { <-p.busy }()
	case <-r.Context().Done():
		return
	}
	w.Header().Set("Content-Type", "application/x-ndjson")
	send := func(line []byte) { // an error also ends the request's context
		_, _ = w.Write(line)
		_ = http.NewResponseController(w).Flush()
	}
	answer, err := p.ask(r.Context(), append(request.Bytes(), '\n'), send)
	if err != nil {
		answer, _ = json.Marshal(map[string]string{"dead": err.Error()}) // strings always encode
		answer = append(answer, '\n')
	}
	send(answer)
}

// ask gives a request to the idle process or to a new one, and kills it if the context ends first.
func (p *Workers) ask(ctx context.Context, request []byte, onProgress func([]byte)) (answer []byte, err error) {
	var w *worker
	select {
	case w = <-p.idle:
	default:
		if w, err = startWorker(p.command()); err != nil {
			return nil, fmt.Errorf("cannot start its process: %w; start 'simctl serve' again", err)
		}
	}
	spare := context.AfterFunc(ctx, func() { _ = w.cmd.Kill() })
	began := time.Now()
	answer, err = w.ask(request, onProgress)
	if spared := spare(); !spared || err != nil {
		return nil, fmt.Errorf("its process has ended (%v); see the terminal of 'simctl serve'", w.stop())
	}
	if time.Since(began) >= p.hang {
		_ = w.stop()
		return answer, nil
	}
	select {
	case p.idle <- w:
	default:
		_ = w.stop()
	}
	return answer, nil
}

// worker is a child process.
type worker struct {
	cmd   *child.Cmd
	in    io.Writer
	out   *bufio.Reader
	ready bool
}

func startWorker(cmd *child.Cmd) (*worker, error) {
	in, err := cmd.StdinPipe()
	if err != nil {
		return nil, err
	}
	out, err := cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	return &worker{cmd: cmd, in: in, out: bufio.NewReader(out)}, cmd.Start()
}

func (w *worker) ask(request []byte, onProgress func([]byte)) ([]byte, error) {
	for !w.ready { // a user's main function may print something first
		line, err := w.out.ReadString('\n')
		if err != nil {
			return nil, err
		}
		w.ready = line == ready
	}
	if _, err := w.in.Write(request); err != nil {
		return nil, err
	}
	for {
		line, err := w.out.ReadBytes('\n')
		if err != nil || !bytes.HasPrefix(line, []byte(progress)) {
			return line, err
		}
		onProgress(line)
	}
}

// stop ends the process, and returns how it ended.
func (w *worker) stop() error {
	_ = w.cmd.Kill() // it may have ended already
	return w.cmd.Wait()
}
