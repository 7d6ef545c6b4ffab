// Client is the workload: it reads and writes three keys. Its arguments are the servers.
package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"strings"
	"time"

	"distsim/sim/guest"
	"distsim/sim/history/ops"
)

var operations = flag.Int("operations", 60, "how many to send")

func main() {
	flag.Parse()
	c := &session{http: http.Client{Timeout: 500 * time.Millisecond}, server: rand.N(flag.NArg())}
	for range *operations {
		time.Sleep(rand.N(260 * time.Millisecond))
		key := fmt.Sprint("k", rand.N(3))
		if rand.N(2) == 0 {
			guest.Do(ops.Op{Kind: ops.Get, Key: key}, func() (ops.Result, error) {
				value, err := c.request(http.MethodGet, key, "")
				return ops.Result{Value: value, Found: value != ""}, guest.Refused(err) // a read has no effect
			})
			continue
		}
		put := ops.Op{Kind: ops.Put, Key: key, Value: guest.Unique()}
		guest.Do(put, func() (ops.Result, error) {
			_, err := c.request(http.MethodPut, key, put.Value)
			return ops.Result{OK: true}, err
		})
	}
}

// A session stays with one server until that fails it.
type session struct {
	http   http.Client
	server int // from 0
}

var errNotLeader = errors.New("no server is the leader")

func (s *session) request(method, key, value string) (string, error) {
	for range flag.NArg() {
		body, err := s.try(method, key, value)
		if err == nil {
			return body, nil
		}
		if s.server = (s.server + 1) % flag.NArg(); err != errNotLeader {
			return "", err
		}
	}
	return "", guest.Refused(errNotLeader)
}

func (s *session) try(method, key, value string) (string, error) {
	request, err := http.NewRequest(method, "http://"+flag.Arg(s.server)+"/"+key, strings.NewReader(value))
	if err != nil {
		return "", err
	}
	response, err := s.http.Do(request)
	if err != nil {
		return "", err
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	switch {
	case err != nil:
		return "", err
	case response.StatusCode == http.StatusMisdirectedRequest:
		return "", errNotLeader
	case response.StatusCode != http.StatusOK:
		return "", errors.New(response.Status)
	}
	return string(body), nil
}
