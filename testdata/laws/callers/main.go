// Command callers has the clients and audits with which the laws test the services of the manual. Its argument is the role.
package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"os"
	"strings"
	"time"

	"distsim/sim/guest"
	"distsim/sim/history/ops"
)

func main() {
	if os.Args[1] == "accountant" {
		list("charge", "bank/statement")
		list("shipment", "warehouse/shipments")
		return
	}
	step := map[string]func(){"editor": edit, "buyer": buy, "visitor": takeTicket}[os.Args[1]]
	for range 12 {
		time.Sleep(rand.N(400 * time.Millisecond))
		step()
	}
}

var client = http.Client{Timeout: time.Second}

// fetch returns the body of a response, which is empty if that is 404.
func fetch(method, url, body string) (string, error) {
	request, _ := http.NewRequest(method, "http://"+url, strings.NewReader(body))
	response, err := client.Do(request)
	if err != nil {
		return "", err
	}
	defer response.Body.Close()
	if response.StatusCode == http.StatusNotFound {
		return "", nil
	}
	if response.StatusCode != http.StatusOK {
		return "", errors.New(response.Status)
	}
	text, err := io.ReadAll(response.Body)
	return string(text), err
}

// edit reads or writes the one key of testdata/guesttutorial.
func edit() {
	op, method := ops.Op{Kind: ops.Get, Key: "k"}, "GET"
	if rand.N(2) == 0 {
		op.Kind, op.Value, method = ops.Put, guest.Unique(), "PUT"
	}
	_, _ = guest.Do(op, func() (ops.Result, error) {
		text, err := fetch(method, "primary:8080/kv/k", op.Value)
		return ops.Result{OK: op.Kind == ops.Put, Value: text, Found: text != ""}, err
	})
}

// buy places an order with testdata/guestservices.
func buy() {
	id := guest.Unique()
	_, _ = guest.Do(ops.Submit{ID: id}, func() (string, error) { return fetch("POST", "checkout/order", `"`+id+`"`) })
}

func list(kind, url string) {
	_, _ = guest.Do(ops.Effects{Of: kind}, func() (ids []string, err error) {
		text, err := fetch("POST", url, "null")
		if err == nil {
			err = json.Unmarshal([]byte(text), &ids)
		}
		return ids, err
	})
}

// takeTicket calls testdata/guestpython.
func takeTicket() {
	_, _ = guest.Do(ops.NextID{}, func() (ticket int, err error) {
		c, err := net.DialTimeout("tcp", "tickets:7000", time.Second)
		if err == nil {
			defer c.Close()
			_ = c.SetDeadline(time.Now().Add(time.Second))
			_, err = fmt.Fscanln(c, &ticket)
		}
		return ticket, err
	})
}
