// Carts stores shopping carts, with at most ten database calls at a time.
// Bug: a failed call keeps its slot, so the pool eventually runs dry for good.

package main

import (
	"errors"
	"net/http"
	"sync/atomic"
	"time"
)

const cartSlots = 10

func runCarts() {
	waitFor("db")
	slots := make(chan struct{}, cartSlots)
	var leaked atomic.Int32
	query := func(method, target, body string) (string, error) {
		select {
		case slots <- struct{}{}:
		case <-time.After(2 * time.Second):
			return "", errors.New("timed out waiting for the pool")
		}
		reply, err := call(method, target, body)
		if buggy && err != nil && !errors.Is(err, errNotFound) {
			if leaked.Add(1) == cartSlots {
				damage()
			}
			return "", err
		}
		<-slots
		return reply, err
	}
	route("/save/", func(id, items string) (string, error) {
		return query(http.MethodPost, "db/put/"+id, items)
	})
	route("/cart/", func(id, _ string) (string, error) {
		return query(http.MethodGet, "db/get/"+id, "")
	})
	serve()
}

func probeCarts() error {
	return submitAndCheck("carts/save/", "socks", "carts/cart/", "socks")
}
