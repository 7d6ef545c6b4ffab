// Command services is the four servers that docs/guests.md tests. Its argument says which to run. Two have a bug.
package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"log"
	"net/http"
	"os"
	"sync"
	"time"
)

func main() {
	map[string]func(){"checkout": checkout, "bank": bank, "locks": locks, "files": files}[os.Args[1]]()
	log.Fatal(http.ListenAndServe(":80", nil))
}

// mu guards the state of a server.
var mu sync.Mutex

// handle serves a function as JSON over HTTP.
func handle[Request, Reply any](path string, f func(Request) Reply) {
	http.HandleFunc(path, func(w http.ResponseWriter, r *http.Request) {
		var request Request
		if err := json.NewDecoder(r.Body).Decode(&request); err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		mu.Lock()
		reply, _ := json.Marshal(f(request))
		mu.Unlock()
		w.Write(reply)
	})
}

// call is the client of handle.
func call[Reply any](url string, request any) (reply Reply, err error) {
	body, _ := json.Marshal(request)
	r, err := (&http.Client{Timeout: time.Second}).Post("http://"+url, "application/json", bytes.NewReader(body))
	if err != nil {
		return reply, err
	}
	defer r.Body.Close()
	if r.StatusCode != http.StatusOK {
		return reply, fmt.Errorf("%s: %s", url, r.Status)
	}
	return reply, json.NewDecoder(r.Body).Decode(&reply)
}

// save replaces a server's state on disk, atomically and durably.
func save(state any) {
	f, err := os.Create("/state.new")
	check(err)
	check(errors.Join(json.NewEncoder(f).Encode(state), f.Sync(), f.Close()))
	check(os.Rename("/state.new", "/state"))
	syncRoot()
}

// load reads it, if there is one.
func load(state any) {
	syncRoot() // a killed process may have left its rename unsynced
	data, err := os.ReadFile("/state")
	if !errors.Is(err, fs.ErrNotExist) {
		check(errors.Join(err, json.Unmarshal(data, state)))
	}
}

func syncRoot() {
	root, err := os.Open("/")
	check(err)
	check(errors.Join(root.Sync(), root.Close()))
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
