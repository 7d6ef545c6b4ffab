// Notes saves notes in a database.
// Bug: if the database is away at start, it settles for the in-memory store meant
// for development, so old notes vanish and new ones are not persisted.

package main

import (
	"sync"
)

func runNotes() {
	err := retry(10, func() error {
		return expect("db/health", "ok")
	})
	if failed("connect", err) && buggy {
		damage()
		serveNotesFromMemory()
		return
	}
	route("/save/", func(id, text string) (string, error) {
		return "saved", post("db/put/"+id, text)
	})
	route("/note/", func(id, _ string) (string, error) {
		return get("db/get/" + id)
	})
	serve()
}

func serveNotesFromMemory() {
	var notes sync.Map
	route("/save/", func(id, text string) (string, error) {
		notes.Store(id, text)
		return "saved", nil
	})
	route("/note/", func(id, _ string) (string, error) {
		text, ok := notes.Load(id)
		if !ok {
			return "", errNotFound
		}
		return text.(string), nil
	})
	serve()
}

func probeNotes() error {
	return submitAndCheck("notes/save/", "milk", "notes/note/", "milk")
}
