// Package web serves and calls HTTP endpoints that reply with JSON.
package web

import (
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"net/http"
	"time"
)

// ErrRejected means that a request had no effect. It travels as status 409.
var ErrRejected = errors.New("rejected")

// Handle registers an endpoint, and gives each request a deadline.
func Handle[T any](pattern string, limit time.Duration, endpoint func(context.Context, *http.Request) (T, error)) {
	http.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) {
		ctx, cancel := context.WithTimeout(context.Background(), limit)
		defer cancel()
		reply, err := endpoint(ctx, r)
		if err == nil {
			json.NewEncoder(w).Encode(reply)
			return
		}
		status := http.StatusServiceUnavailable
		if errors.Is(err, ErrRejected) {
			status = http.StatusConflict
		}
		slog.Warn("request failed", "path", r.URL.Path, "status", status, "err", err)
		http.Error(w, err.Error(), status)
	})
}

var client = &http.Client{Timeout: 3 * time.Second}

// Call sends a request without a body, and decodes the reply.
func Call[T any](method, url string) (reply T, err error) {
	req, err := http.NewRequest(method, url, nil)
	if err != nil {
		return reply, err
	}
	resp, err := client.Do(req)
	if err != nil {
		return reply, err
	}
	defer resp.Body.Close()
	switch resp.StatusCode {
	case http.StatusOK:
		err = json.NewDecoder(resp.Body).Decode(&reply)
	case http.StatusConflict:
		err = ErrRejected
	default:
		err = errors.New(resp.Status)
	}
	return reply, err
}
