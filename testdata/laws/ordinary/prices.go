// Prices serves the latest price from a market feed to which it subscribes.
// Bug: it does not subscribe again after reconnecting, so the price goes stale.

package main

import (
	"errors"
	"math/rand"
	"strconv"
	"sync/atomic"
	"time"
)

type priceCache struct {
	latest     atomic.Value
	subscribed bool
}

func runPrices() {
	var cache priceCache
	go every(3*time.Second, "feed", cache.follow)
	route("/price", func(_, _ string) (string, error) {
		price, ok := cache.latest.Load().(string)
		if !ok {
			return "", errors.New("no price yet")
		}
		return price, nil
	})
	serve()
}

func (p *priceCache) follow() error {
	conn, err := dial("feed")
	if err != nil {
		return err
	}
	defer conn.Close()
	if buggy && p.subscribed {
		damage()
	} else {
		err = conn.send("SUBSCRIBE")
		if err != nil {
			return err
		}
		p.subscribed = true
	}
	for {
		line, err := conn.receive(45 * time.Second)
		if err != nil {
			return err
		}
		if line != "PING" {
			p.latest.Store(line)
			continue
		}
		err = conn.send("PONG")
		if err != nil {
			return err
		}
	}
}

func runFeed() {
	serveTCP(func(conn *lineConn) {
		var subscribed atomic.Bool
		go publishPrices(conn, &subscribed)
		for {
			line, err := conn.receive(45 * time.Second)
			if err != nil {
				return
			}
			if line == "SUBSCRIBE" {
				subscribed.Store(true)
			}
		}
	})
}

func publishPrices(conn *lineConn, subscribed *atomic.Bool) {
	defer conn.Close()
	for tick := 0; ; tick++ {
		if tick%15 == 0 && conn.send("PING") != nil {
			return
		}
		price := strconv.Itoa(1000 + rand.Intn(100))
		if subscribed.Load() && conn.send(price) != nil {
			return
		}
		time.Sleep(time.Second)
	}
}

func probePrices() error {
	return retry(5, func() error {
		price, err := get("prices/price")
		if err != nil {
			return err
		}
		_, err = strconv.Atoi(price)
		return err
	})
}
