//go:build !js

package site

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"net"
	"net/http"
	"slices"
	"strings"
	"time"
)

// Serve answers with the files of a site until the context ends.
func Serve(ctx context.Context, on net.Listener, files []File) error {
	server := &http.Server{Handler: handler(files), ReadHeaderTimeout: 10 * time.Second}
	defer context.AfterFunc(ctx, func() { server.Close() })()
	if err := server.Serve(on); !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	return nil
}

// handler serves the files and nothing else. It refuses other host names, under which a foreign
// page could read them by pointing its own name at this machine.
func handler(files []File) http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /", func(w http.ResponseWriter, r *http.Request) {
		host, _, _ := strings.Cut(r.Host, ":")
		name := cmp.Or(strings.TrimPrefix(r.URL.Path, "/"), Index)
		switch i := slices.IndexFunc(files, func(f File) bool { return f.Name == name }); {
		case host != "127.0.0.1" && host != "localhost":
			http.Error(w, "open this site as localhost; 'simctl site DIR' writes one for other machines", http.StatusForbidden)
		case i < 0:
			http.NotFound(w, r)
		default:
			http.ServeContent(w, r, name, time.Time{}, bytes.NewReader(files[i].Data))
		}
	})
	return mux
}
