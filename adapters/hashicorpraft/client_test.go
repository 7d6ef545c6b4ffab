package hashicorpraft

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"os"
	"strconv"
	"strings"
	"time"

	"distsim/sim/guest"
	"distsim/sim/history/ops"
)

// client reads and writes three keys, as often as its variable OPERATIONS says, or 30 times.
var client = guest.Func(func() {
	c := &session{http: http.Client{Timeout: 500 * time.Millisecond}, server: rand.N(servers)}
	operations, _ := strconv.Atoi(os.Getenv("OPERATIONS"))
	for range cmp.Or(operations, 30) {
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
})

// A session stays with one server until that fails it.
type session struct {
	http   http.Client
	server int // from 0
}

var errNotLeader = errors.New("no server is the leader")

func (s *session) request(method, key, value string) (string, error) {
	for range servers {
		body, err := s.try(method, key, value)
		if err == nil {
			return body, nil
		}
		if s.server = (s.server + 1) % servers; err != errNotLeader {
			return "", err
		}
	}
	return "", guest.Refused(errNotLeader)
}

func (s *session) try(method, key, value string) (string, error) {
	request, err := http.NewRequest(method, fmt.Sprintf("http://10.0.0.%d:8080/%s", s.server+1, key), strings.NewReader(value))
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
