// Jobs converts documents, polling a queue in the database every 100 ms.
// Bug: the worker returns at its first error, while the API goes on taking jobs.

package main

import (
	"strings"
	"time"
)

func runJobs() {
	waitFor("db")
	go workOnJobs()
	route("/submit/", func(id, text string) (string, error) {
		return "queued", post("db/put/queue/"+id, text)
	})
	route("/result/", func(id, _ string) (string, error) {
		return get("db/get/result/" + id)
	})
	serve()
}

func workOnJobs() {
	for {
		if failed("worker", drainJobs()) && buggy {
			damage()
			return
		}
		time.Sleep(100 * time.Millisecond)
	}
}

func drainJobs() error {
	ids, err := get("db/list/queue/")
	if err != nil {
		return err
	}
	for _, id := range strings.Fields(ids) {
		text, err := get("db/get/queue/" + id)
		if err != nil {
			return err
		}
		err = post("db/put/result/"+id, strings.ToUpper(text))
		if err != nil {
			return err
		}
		err = post("db/delete/queue/"+id, "")
		if err != nil {
			return err
		}
	}
	return nil
}

func probeJobs() error {
	return submitAndCheck("jobs/submit/", "hello", "jobs/result/", "HELLO")
}
