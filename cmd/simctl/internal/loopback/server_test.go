package loopback

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"
	"time"

	"distsim/internal/child"
	"distsim/internal/dev/testlevel"
)

const asWorker = "LOOPBACK_TEST_WORKER"

func TestMain(m *testing.M) {
	if os.Getenv(asWorker) == "" {
		os.Exit(m.Run())
	}
	fmt.Print("a banner without a line break")
	Work(os.Stdin, os.Stdout, counter)
}

// counter is an engine that numbers its answers, or hangs or crashes on request.
func counter(progress func(done, of int)) func([]byte) []byte {
	n := 0
	return func(request []byte) []byte {
		switch strings.TrimSpace(string(request)) {
		case `"hang"`:
			progress(1, 2)
			<-time.After(time.Hour)
		case `"crash"`:
			os.Exit(7)
		}
		n++
		return fmt.Appendf(nil, `{"value":%d}`, n)
	}
}

func workerCommand() *child.Cmd {
	cmd := child.Command(context.Background(), "", os.Args[0])
	cmd.Env = append(os.Environ(), asWorker+"=1")
	return cmd
}

func newHandler(t *testing.T, command func() *child.Cmd) http.Handler {
	workers := NewWorkers(command)
	t.Cleanup(workers.Close)
	return handler(map[string][]byte{"index.html": nil, "site.js": nil}, workers)
}

func post(h http.Handler, body string) string {
	w := httptest.NewRecorder()
	h.ServeHTTP(w, httptest.NewRequest("POST", "http://localhost/engine", strings.NewReader(body)))
	return w.Body.String()
}

func TestGuards(t *testing.T) {
	h := newHandler(t, workerCommand)
	for _, c := range []struct {
		request, header, body string
		want                  int
	}{
		{"GET http://127.0.0.1:1/", "", "", 200},
		{"GET http://localhost/site.js?1", "", "", 200},
		{"GET http://localhost/server.go", "", "", 404},
		{"GET http://localhost/engine", "", "", 404},
		{"GET http://example.com/", "", "", 403},
		{"POST http://localhost/", "", "{}", 405},
		{"POST http://example.com/engine", "Sec-Fetch-Site: same-origin", "{}", 403},
		{"POST http://localhost/engine", "Sec-Fetch-Site: cross-site", "{}", 403},
		{"POST http://localhost/engine", "Sec-Fetch-Site: same-site", "{}", 403},
		{"POST http://localhost:1/engine", "Origin: http://localhost:2", "{}", 403},
		{"POST http://localhost/engine", "Origin: null", "{}", 403},
		{"POST http://localhost/engine", "", "{}\n{}", 400},
		{"POST http://localhost/engine", "", "{}" + strings.Repeat(" ", maxRequest), 413},
		{"POST http://localhost:1/engine", "Origin: http://localhost:1", "{}", 200},
	} {
		method, address, _ := strings.Cut(c.request, " ")
		w, r := httptest.NewRecorder(), httptest.NewRequest(method, address, strings.NewReader(c.body))
		if name, value, ok := strings.Cut(c.header, ": "); ok {
			r.Header.Set(name, value)
		}
		if h.ServeHTTP(w, r); w.Code != c.want {
			t.Errorf("%s, %q: got %d, want %d", c.request, c.header, w.Code, c.want)
		}
	}
	if got := post(h, "{}"); got != `{"value":2}`+"\n" {
		t.Errorf("got %q, want the second answer: no refused request may reach the engine", got)
	}
}

func TestWorkerIsReusedUntilItCrashes(t *testing.T) {
	h := newHandler(t, workerCommand)
	for _, c := range []struct{ request, want string }{
		{"{\n}", `{"value":1}`},
		{"{}", `{"value":2}`},
		{`"crash"`, `{"dead":"its process has ended (exit status 7)`},
		{"{}", `{"value":1}`},
	} {
		if got := post(h, c.request); !strings.HasPrefix(got, c.want) {
			t.Errorf("%q: got %q, want %s", c.request, got, c.want)
		}
	}
}

func TestWorkerThatMayHaveAHangingRunIsNotReused(t *testing.T) {
	testlevel.FineClock(t)
	workers := NewWorkers(workerCommand)
	workers.NoteHangLimit(time.Nanosecond)
	defer workers.Close()
	for range 2 {
		if got := post(workers, "{}"); got != `{"value":1}`+"\n" {
			t.Errorf("got %q, want the first answer of a new process", got)
		}
	}
}

func TestDisconnectKillsTheWorker(t *testing.T) {
	started := make(chan *child.Cmd, 2)
	h := newHandler(t, func() *child.Cmd {
		cmd := workerCommand()
		started <- cmd
		return cmd
	})
	server := httptest.NewServer(h)
	ctx, disconnect := context.WithCancel(t.Context())
	defer disconnect()
	request, _ := http.NewRequestWithContext(ctx, "POST", server.URL+"/engine", strings.NewReader(`"hang"`))
	response, err := server.Client().Do(request)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	if line, err := bufio.NewReader(response.Body).ReadString('\n'); line != `{"progress":[1,2]}`+"\n" {
		t.Errorf("got %q, %v; want progress before the answer", line, err)
	}
	if got := post(h, "{}"); got != `{"value":1}`+"\n" {
		t.Errorf("a second tab got %q, want an answer from another worker", got)
	}
	disconnect()
	server.Close() // waits for the handler
	if state := (<-started).ProcessState; state == nil || state.Success() {
		t.Errorf("the worker's state is %v, want killed", state)
	}
}

func TestBusyWorkerEndsWithItsParent(t *testing.T) {
	cmd := workerCommand()
	cmd.Stdin, cmd.Stdout = strings.NewReader(`"hang"`+"\n"), io.Discard
	if err := cmd.Run(); err != nil {
		t.Error(err)
	}
}
