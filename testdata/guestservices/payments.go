package main

import (
	"crypto/rand"
	"log"
	"slices"
	"time"
)

// A charge asks the bank to pay for an order. The bank ignores a key that it has seen.
type charge struct{ Order, Key string }

// checkout saves each order before it replies, and has the bank charge it in the background.
func checkout() {
	var unpaid []string
	load(&unpaid)
	work := make(chan bool, 1)
	handle("/order", func(order string) bool {
		unpaid = append(unpaid, order)
		save(unpaid)
		select {
		case work <- true:
		default:
		}
		return true
	})
	go func() {
		for ; ; <-work {
			for mu.Lock(); len(unpaid) > 0; save(unpaid) {
				order := unpaid[0]
				mu.Unlock()
				pay(order)
				mu.Lock()
				unpaid = unpaid[1:]
			}
			mu.Unlock()
		}
	}()
}

// pay retries until the bank has answered.
func pay(order string) {
	c := charge{Order: order, Key: rand.Text()}
	for {
		if _, err := call[bool]("bank/charge", c); err == nil {
			return
		}
		time.Sleep(500 * time.Millisecond)
	}
}

func bank() {
	var charges []charge
	load(&charges)
	handle("/charge", func(c charge) bool {
		if !slices.Contains(charges, c) {
			charges = append(charges, c)
			save(charges)
			log.Printf("charged order %s with key %.6s", c.Order, c.Key)
		}
		return true
	})
	handle("/statement", func(any) (orders []string) {
		for _, c := range charges {
			orders = append(orders, c.Order)
		}
		return orders
	})
}
