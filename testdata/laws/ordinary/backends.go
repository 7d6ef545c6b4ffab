package main

import (
	"net/http"
	"strings"
	"time"
)

// runKV is a durable key-value database.
func runKV() {
	db := openStore()
	route("/get/", func(key, _ string) (string, error) {
		return db.get(key)
	})
	route("/put/", func(key, value string) (string, error) {
		db.put(key, value)
		return "ok", nil
	})
	route("/delete/", func(key, _ string) (string, error) {
		db.remove(key)
		return "ok", nil
	})
	route("/list/", func(prefix, _ string) (string, error) {
		return strings.Join(db.list(prefix), "\n"), nil
	})
	serve()
}

// runContent is a stateless application server.
func runContent() {
	route("/page/", func(key, _ string) (string, error) {
		return "content for " + key, nil
	})
	serve()
}

// runTraffic stands in for users: traffic PAUSE METHOD TARGET.
// A new ID is appended to the target of each request.
func runTraffic() {
	pause, err := time.ParseDuration(arg(2))
	must(err)
	body := ""
	if arg(3) == http.MethodPost {
		body = "sample"
	}
	go serve()
	every(pause, "request", func() error {
		_, err := call(arg(3), arg(4)+newID(), body)
		return err
	})
}
