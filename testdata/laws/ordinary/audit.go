// Audit spools events on disk and ships them in batches to an archive, which
// takes at most 50 at a time.
// Bug: the whole backlog is sent as one batch, so after a long outage it is
// refused as too large for ever and the spool only grows.

package main

import (
	"encoding/json"
	"errors"
	"sync"
	"time"
)

const maxBatch = 50

func runAudit() {
	spool := openStore()
	var wedged sync.Once
	go every(5*time.Second, "ship", func() error {
		ids := spool.list("")
		if len(ids) > maxBatch {
			if buggy {
				wedged.Do(damage)
			} else {
				ids = ids[:maxBatch]
			}
		}
		return shipEvents(spool, ids)
	})
	route("/record/", func(id, event string) (string, error) {
		spool.put(id, event)
		return "recorded", nil
	})
	serve()
}

func shipEvents(spool *store, ids []string) error {
	if len(ids) == 0 {
		return nil
	}
	batch := map[string]string{}
	for _, id := range ids {
		event, err := spool.get(id)
		if err != nil {
			return err
		}
		batch[id] = event
	}
	body, err := json.Marshal(batch)
	if err != nil {
		return err
	}
	err = post("archive/batch", string(body))
	if err != nil {
		return err
	}
	for _, id := range ids {
		spool.remove(id)
	}
	return nil
}

func runArchive() {
	db := openStore()
	route("/batch", func(_, body string) (string, error) {
		var batch map[string]string
		err := json.Unmarshal([]byte(body), &batch)
		if err != nil {
			return "", err
		}
		if len(batch) > maxBatch {
			return "", errors.New("batch too large")
		}
		for id, event := range batch {
			db.put(id, event)
		}
		return "ok", nil
	})
	route("/event/", func(id, _ string) (string, error) {
		return db.get(id)
	})
	serve()
}

func probeAudit() error {
	return submitAndCheck("audit/record/", "login", "archive/event/", "login")
}
