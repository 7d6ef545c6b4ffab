// Package rpc makes calls with JSON over HTTP. It never repeats a request.
package rpc

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"log"
	"net/http"
	"time"
)

const port = ":8080"

// Handle registers a method.
func Handle[In, Out any](method string, f func(In) (Out, error)) {
	http.HandleFunc("POST /"+method, func(w http.ResponseWriter, r *http.Request) {
		var in In
		if err := json.NewDecoder(r.Body).Decode(&in); err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		out, err := f(in)
		if err != nil {
			http.Error(w, err.Error(), http.StatusServiceUnavailable)
			return
		}
		json.NewEncoder(w).Encode(out)
	})
}

// Serve serves the registered methods for ever.
func Serve() { log.Fatal(http.ListenAndServe(port, nil)) }

// Call calls a method. After an error the call may still take effect.
func Call[Out any](host, method string, in any, timeout time.Duration) (out Out, err error) {
	body, err := json.Marshal(in)
	if err != nil {
		return out, err
	}
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, "POST", "http://"+host+port+"/"+method, bytes.NewReader(body))
	if err != nil {
		return out, err
	}
	response, err := http.DefaultClient.Do(req)
	if err != nil {
		return out, err
	}
	defer response.Body.Close()
	if body, err = io.ReadAll(response.Body); err != nil {
		return out, err
	}
	if response.StatusCode != http.StatusOK {
		return out, errors.New(string(bytes.TrimSpace(body)))
	}
	err = json.Unmarshal(body, &out)
	return out, err
}

// Retry repeats an idempotent call until it succeeds.
func Retry[Out any](host, method string, in any, timeout time.Duration) Out {
	for {
		if out, err := Call[Out](host, method, in, timeout); err == nil {
			return out
		}
		time.Sleep(100 * time.Millisecond)
	}
}
