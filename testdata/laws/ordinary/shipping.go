// Shipping gets quotes from a carrier, with a 30-minute token renewed every 10.
// Bug: only a successful renewal sets the timer again, so the token runs out.

package main

import (
	"errors"
	"net/http"
	"sync/atomic"
	"time"
)

func runShipping() {
	token, err := get("carrier/token")
	for failed("login", err) {
		time.Sleep(time.Second)
		token, err = get("carrier/token")
	}
	var current atomic.Value
	current.Store(token)
	go renewToken(&current)
	route("/quote/", func(_, _ string) (string, error) {
		return call(http.MethodPost, "carrier/rate", current.Load().(string))
	})
	serve()
}

func renewToken(current *atomic.Value) {
	timer := time.NewTimer(10 * time.Minute)
	for range timer.C {
		token, err := get("carrier/token")
		switch {
		case !failed("renew token", err):
			current.Store(token)
			timer.Reset(10 * time.Minute)
		case buggy:
			damage()
		default:
			timer.Reset(15 * time.Second)
		}
	}
}

func runCarrier() {
	route("/token", func(_, _ string) (string, error) {
		return time.Now().Add(30 * time.Minute).Format(time.RFC3339), nil
	})
	route("/rate", func(_, token string) (string, error) {
		expiry, err := time.Parse(time.RFC3339, token)
		if err != nil || time.Now().After(expiry) {
			return "", errors.New("token expired")
		}
		return "4.95", nil
	})
	serve()
}

func probeShipping() error {
	return expect("shipping/quote/parcel", "4.95")
}
