// Command stockd keeps the stock of some items. A primary takes the changes, and a replica follows its log.
package main

import (
	"encoding/json"
	"flag"
	"fmt"
	"log"
	"net/http"
	"strconv"
	"time"
)

func main() {
	dir := flag.String("data", "", "the folder of a primary's log")
	primary := flag.String("follow", "", "the address of the primary, for a replica")
	flag.Parse()
	s := newStock()
	if *primary != "" {
		follow(s, *primary)
	}
	if err := s.open(*dir); err != nil {
		log.Fatal(err)
	}
	http.HandleFunc("POST /change", func(w http.ResponseWriter, r *http.Request) {
		var request Request
		if err := json.NewDecoder(r.Body).Decode(&request); err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		left, err := s.change(request)
		if err != nil {
			log.Fatal(err)
		}
		fmt.Fprint(w, left)
	})
	http.HandleFunc("GET /log/{from}", func(w http.ResponseWriter, r *http.Request) {
		from, _ := strconv.Atoi(r.PathValue("from"))
		_ = json.NewEncoder(w).Encode(s.entriesFrom(from)) // the replica asks again
	})
	log.Fatal(http.ListenAndServe(":8080", nil))
}

// follow applies the primary's log for ever.
func follow(s *stock, primary string) {
	client := http.Client{Timeout: time.Second}
	for range time.Tick(500 * time.Millisecond) {
		reply, err := client.Get(fmt.Sprintf("http://%s/log/%d", primary, len(s.entries)))
		if err != nil {
			continue
		}
		var entries []Request
		if json.NewDecoder(reply.Body).Decode(&entries) == nil {
			for _, r := range entries {
				s.apply(r)
			}
		}
		reply.Body.Close()
	}
}
