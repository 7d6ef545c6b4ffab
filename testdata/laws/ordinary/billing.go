// Billing takes invoices and charges them through a payment provider.
// Bug: each attempt has a new idempotency key, so a lost reply charges twice.

package main

import (
	"sync"
	"time"
)

func runBilling() {
	db := openStore()
	go every(5*time.Second, "charge", func() error {
		for _, id := range db.list("due/") {
			key := id
			if buggy {
				key = newID()
			}
			err := post("payments/charge/"+id, key)
			if err != nil {
				return err
			}
			db.put("paid/"+id, "paid")
			db.remove("due/" + id)
		}
		return nil
	})
	route("/invoice/", func(id, item string) (string, error) {
		db.put("due/"+id, item)
		return "accepted", nil
	})
	route("/status/", func(id, _ string) (string, error) {
		return db.get("paid/" + id)
	})
	serve()
}

func runPayments() {
	db := openStore()
	var mu sync.Mutex
	route("/charge/", func(invoice, key string) (string, error) {
		// The card network takes a moment.
		time.Sleep(300 * time.Millisecond)
		mu.Lock()
		defer mu.Unlock()
		if db.has(invoice + "/" + key) {
			return "charged", nil
		}
		db.put(invoice+"/"+key, "charged")
		if len(db.list(invoice+"/")) > 1 {
			damage()
		}
		return "charged", nil
	})
	serve()
}

func probeBilling() error {
	return submitAndCheck("billing/invoice/", "plan", "billing/status/", "paid")
}
