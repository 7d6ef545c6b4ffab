package main

import (
	"fmt"
	"io"
	"log"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"time"
)

func init() {
	roles["tariffs"] = tariffs
	roles["pricing"] = pricing
}

const tariff = "base 10, express 25"

// tariffs serves a document with an ETag, and a journal that takes only the entry with the next number.
func tariffs([]string) {
	var mu sync.Mutex
	next := 0
	http.HandleFunc("/tariff", func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("ETag", "first")
		fmt.Fprint(w, tariff)
	})
	http.HandleFunc("/journal/{number}", func(w http.ResponseWriter, r *http.Request) {
		mu.Lock()
		defer mu.Unlock()
		if r.PathValue("number") == strconv.Itoa(next) {
			next++
		} else {
			w.WriteHeader(http.StatusConflict)
		}
		fmt.Fprint(w, next)
	})
	log.Fatal(http.ListenAndServe(":80", nil))
}

// A pricer has a bug for a lost reply, one for a reply that is cut short, and one for a request that it sends only after an error.
type pricer struct {
	sync.Mutex
	hosts  []string // the first one is in use
	cached string   // the tariff; "": none
	next   int      // in the journal; 0: not known
}

// pricing HOST SPARE reads the tariff in each call, and adds an entry to the journal of HOST.
func pricing(args []string) {
	p := &pricer{hosts: args}
	http.HandleFunc("/submit/{id}", func(w http.ResponseWriter, _ *http.Request) {
		p.Lock()
		defer p.Unlock()
		switch {
		case !p.readTariff():
			w.WriteHeader(http.StatusServiceUnavailable)
		case p.cached != tariff:
			w.WriteHeader(http.StatusInternalServerError)
		case !p.note(args[0]):
			w.WriteHeader(http.StatusConflict)
		}
	})
	log.Fatal(http.ListenAndServe(":80", nil))
}

// download returns a status of 0 if no header has arrived.
func download(url string) (status int, body string, err error) {
	client := http.Client{Timeout: time.Second, Transport: &http.Transport{DisableKeepAlives: true}}
	reply, err := client.Get(url)
	if err != nil {
		return 0, "", err
	}
	defer reply.Body.Close()
	data, err := io.ReadAll(reply.Body)
	return reply.StatusCode, string(data), err
}

// readTariff tries the spare after an error, and then the usual host again.
func (p *pricer) readTariff() bool {
	for i, host := range p.hosts {
		status, body, err := download("http://" + host + "/tariff")
		switch {
		case err != nil && status != 0 && has("keeps-partial"):
			markDamage()
			p.cached = body
			return true
		case err == nil && (p.cached == "" || !has("keeps-partial")):
			p.cached = body
			return true
		case err == nil:
			return true
		case i > 0 && has("runs-out") && strings.Contains(err.Error(), "reset"):
			markDamage()
			p.hosts = nil
		}
	}
	return false
}

// note learns the next number from a refusal.
func (p *pricer) note(host string) bool {
	for range 2 {
		status, body, err := download(fmt.Sprintf("http://%s/journal/%d", host, p.next))
		if err != nil {
			return false
		}
		if status == http.StatusConflict && p.next > 0 && number(body) > uint64(p.next) && has("loses-count") {
			return false
		}
		p.next = int(number(body))
		if status == http.StatusOK {
			return true
		}
	}
	return false
}
