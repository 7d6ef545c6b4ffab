// Pastes keeps snippets on its own disk, which it guards with a lock file.
// Bug: the file's existence is taken for the lock, so it cannot start after a crash.

package main

import (
	"errors"
	"os"
	"os/signal"
	"syscall"
)

func runPastes() {
	stop := make(chan os.Signal, 1)
	signal.Notify(stop, syscall.SIGTERM, os.Interrupt)
	flags := os.O_CREATE | os.O_RDWR
	if buggy {
		flags |= os.O_EXCL
	}
	lock, err := os.OpenFile("pastes.lock", flags, 0o644)
	if errors.Is(err, os.ErrExist) {
		damage()
	}
	must(err)
	defer lock.Close()
	if buggy {
		defer syncDir()
		defer os.Remove("pastes.lock")
	} else {
		must(syscall.Flock(int(lock.Fd()), syscall.LOCK_EX|syscall.LOCK_NB))
	}
	must(lock.Sync())
	db := openStore()
	route("/save/", func(id, text string) (string, error) {
		db.put(id, text)
		return "saved", nil
	})
	route("/paste/", func(id, _ string) (string, error) {
		return db.get(id)
	})
	go serve()
	<-stop
}

func probePastes() error {
	return submitAndCheck("pastes/save/", "text", "pastes/paste/", "text")
}
