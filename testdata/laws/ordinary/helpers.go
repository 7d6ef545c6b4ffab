package main

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"log"
	"math/rand"
	"net"
	"net/http"
	"os"
	"strings"
	"time"
)

var (
	buggy       = os.Getenv("BUGS") != ""
	client      = &http.Client{Timeout: 5 * time.Second}
	errNotFound = errors.New("not found")
)

func damage() {
	fmt.Println("damage done")
}

func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

// failed logs an error and says whether there was one.
func failed(what string, err error) bool {
	if err != nil {
		log.Printf("%s: %v", what, err)
	}
	return err != nil
}

func newID() string {
	return fmt.Sprintf("%d-%08x", time.Now().UnixNano(), rand.Uint32())
}

// call makes one HTTP request to a target of the form host/path.
func call(method, target, body string) (string, error) {
	host, path, _ := strings.Cut(target, "/")
	req, err := http.NewRequest(method, "http://"+host+":8080/"+path, strings.NewReader(body))
	if err != nil {
		return "", err
	}
	resp, err := client.Do(req)
	if err != nil {
		return "", err
	}
	defer resp.Body.Close()
	data, err := io.ReadAll(resp.Body)
	if err != nil {
		return "", err
	}
	if resp.StatusCode == http.StatusNotFound {
		return "", errNotFound
	}
	if resp.StatusCode != http.StatusOK {
		return "", fmt.Errorf("%s: %s", target, resp.Status)
	}
	return string(data), nil
}

func get(target string) (string, error) {
	return call(http.MethodGet, target, "")
}

func post(target, body string) error {
	_, err := call(http.MethodPost, target, body)
	return err
}

// route registers a handler, which is given the rest of the path and the body.
func route(prefix string, handle func(key, body string) (string, error)) {
	http.HandleFunc(prefix, func(w http.ResponseWriter, r *http.Request) {
		body, err := io.ReadAll(r.Body)
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		reply, err := handle(strings.TrimPrefix(r.URL.Path, prefix), string(body))
		switch {
		case errors.Is(err, errNotFound):
			http.NotFound(w, r)
		case failed(prefix, err):
			http.Error(w, err.Error(), http.StatusServiceUnavailable)
		default:
			fmt.Fprint(w, reply)
		}
	})
}

func serve() {
	route("/health", func(_, _ string) (string, error) {
		return "ok", nil
	})
	server := &http.Server{
		Addr:         ":8080",
		ReadTimeout:  30 * time.Second,
		WriteTimeout: 30 * time.Second,
		IdleTimeout:  2 * time.Minute,
	}
	must(server.ListenAndServe())
}

func serveTCP(handle func(*lineConn)) {
	listener, err := net.Listen("tcp", ":9000")
	must(err)
	for {
		conn, err := listener.Accept()
		must(err)
		go func() {
			defer conn.Close()
			handle(&lineConn{conn, bufio.NewReader(conn)})
		}()
	}
}

// lineConn exchanges lines of text, always with a deadline.
type lineConn struct {
	net.Conn
	reader *bufio.Reader
}

func dial(host string) (*lineConn, error) {
	conn, err := net.DialTimeout("tcp", host+":9000", 2*time.Second)
	if err != nil {
		return nil, err
	}
	return &lineConn{conn, bufio.NewReader(conn)}, nil
}

func (c *lineConn) send(line string) error {
	c.SetWriteDeadline(time.Now().Add(2 * time.Second))
	_, err := fmt.Fprintln(c, line)
	return err
}

func (c *lineConn) receive(timeout time.Duration) (string, error) {
	c.SetReadDeadline(time.Now().Add(timeout))
	line, err := c.reader.ReadString('\n')
	return strings.TrimSpace(line), err
}

// every runs a task for ever, with a pause between runs.
func every(pause time.Duration, what string, task func() error) {
	for {
		failed(what, task())
		time.Sleep(pause)
	}
}

// retry runs a task until it succeeds or the attempts are used up.
func retry(attempts int, task func() error) error {
	err := task()
	for n := 1; n < attempts && err != nil; n++ {
		time.Sleep(time.Second)
		err = task()
	}
	return err
}

// waitFor blocks until a host is up.
func waitFor(host string) {
	for failed("waiting for "+host, expect(host+"/health", "ok")) {
		time.Sleep(time.Second)
	}
}

func expect(target, want string) error {
	got, err := get(target)
	if err == nil && got != want {
		return fmt.Errorf("%s: got %q, want %q", target, got, want)
	}
	return err
}

// submitAndCheck posts a new item and waits until reading it gives want.
func submitAndCheck(write, body, read, want string) error {
	id := newID()
	err := post(write+id, body)
	if err != nil {
		return err
	}
	return retry(20, func() error {
		return expect(read+id, want)
	})
}
