// Package contract is the HTTP interface between the workloads and a Go program. contract.py and contract.js are the
// same for Python and Node.js, and ../README.md lists the calls.
package contract

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"net/http"
	"os/signal"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"
)

// timeout must outlast several timeouts of a library, or its caller does not see how a call ends.
const timeout = 10 * time.Second

// Call makes a call, and decodes its result.
func Call[T any](host string, nameAndArgs ...string) (result T, err error) {
	client := http.Client{Timeout: timeout}
	response, err := client.Post("http://"+host+"/"+strings.Join(nameAndArgs, "/"), "", nil)
	if err != nil {
		return result, err
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	if err != nil {
		return result, err
	}
	if response.StatusCode != http.StatusOK {
		return result, fmt.Errorf("%s: %s", response.Status, bytes.TrimSpace(body))
	}
	err = json.Unmarshal(body, &result)
	return result, err
}

// unfinished has the path of each request that is being answered, even if its caller has given up.
var unfinished sync.Map

// unfinishedBeside lists the paths of the other unfinished requests.
func unfinishedBeside(own *http.Request) (paths []string) {
	for r, path := range unfinished.Range {
		if r != own {
			paths = append(paths, path.(string))
		}
	}
	slices.Sort(paths)
	return paths
}

// Handle answers the calls that match a pattern of net/http.
func Handle(pattern string, answer func(r *http.Request) (any, error)) {
	http.HandleFunc("POST "+pattern, func(w http.ResponseWriter, r *http.Request) {
		unfinished.Store(r, r.URL.Path)
		defer unfinished.Delete(r)
		result, err := answer(r)
		if err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
			return
		}
		_ = json.NewEncoder(w).Encode(result) // the caller may be gone
	})
}

// Serve answers calls until SIGTERM.
func Serve() {
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	Handle("/unfinished", func(r *http.Request) (any, error) { return unfinishedBeside(r), nil })
	go func() { log.Fatal(http.ListenAndServe(":80", nil)) }()
	<-ctx.Done()
}

// ServeQueue accepts jobs until SIGTERM.
func ServeQueue(enqueue func(ctx context.Context, id string) error) {
	Handle("/enqueue/{id}", func(r *http.Request) (any, error) { return nil, enqueue(r.Context(), r.PathValue("id")) })
	Serve()
}

// Work does a job. After an error the queue must deliver it again.
func Work(id string) error {
	time.Sleep(100 * time.Millisecond)
	_, err := Call[any]("ledger", "done", id)
	return err
}

// ServeKV reads and writes keys until SIGTERM. For a missing key, get returns "".
func ServeKV(get func(ctx context.Context, key string) (string, error), put func(ctx context.Context, key, value string) error) {
	Handle("/get/{key}", func(r *http.Request) (any, error) { return get(r.Context(), r.PathValue("key")) })
	Handle("/put/{key}/{value}", func(r *http.Request) (any, error) {
		return nil, put(r.Context(), r.PathValue("key"), r.PathValue("value"))
	})
	Serve()
}
