// Mailboxes stores mail and, every five minutes, purges that of former staff.
// Bug: a failed fetch of the staff list counts as an empty list, so all mail goes.

package main

import (
	"strings"
	"sync"
	"time"
)

func runMailboxes() {
	db := openStore()
	go func() {
		waitFor("staff")
		every(5*time.Minute, "purge", func() error {
			return purgeLeavers(db)
		})
	}()
	route("/deliver/", func(key, message string) (string, error) {
		db.put(key, message)
		return "delivered", nil
	})
	route("/read/", func(key, _ string) (string, error) {
		return db.get(key)
	})
	serve()
}

func purgeLeavers(db *store) error {
	names, err := get("staff/list")
	if err != nil && !buggy {
		return err
	}
	employed := map[string]bool{}
	for _, name := range strings.Fields(names) {
		employed[name] = true
	}
	var lost sync.Once
	for _, key := range db.list("") {
		owner, _, _ := strings.Cut(key, "/")
		if employed[owner] {
			continue
		}
		db.remove(key)
		if err != nil {
			lost.Do(damage)
		}
	}
	return err
}

func runStaff() {
	route("/list", func(_, _ string) (string, error) {
		return "alice bob postmaster", nil
	})
	serve()
}

func probeMailboxes() error {
	return submitAndCheck("mailboxes/deliver/postmaster/", "hi", "mailboxes/read/postmaster/", "hi")
}
