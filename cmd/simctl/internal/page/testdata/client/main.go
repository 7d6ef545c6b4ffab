// Command client writes a key of the tutorial's service, reads it from a closed port, and then from the right one.
package main

import (
	"io"
	"net/http"
	"strings"
	"time"

	"distsim/sim/guest"
	"distsim/sim/history/ops"
)

func main() {
	do("PUT", "n1:8080", ops.Op{Kind: ops.Put, Key: "k", Value: "first"})
	do("GET", "n1:9", ops.Op{Kind: ops.Get, Key: "k"})
	do("GET", "n1:8080", ops.Op{Kind: ops.Get, Key: "k"})
}

func do(method, host string, op ops.Op) {
	time.Sleep(time.Second)
	guest.Do(op, func() (ops.Result, error) {
		request, err := http.NewRequest(method, "http://"+host+"/kv/"+op.Key, strings.NewReader(op.Value))
		if err != nil {
			return ops.Result{}, err
		}
		response, err := http.DefaultClient.Do(request)
		if err != nil {
			return ops.Result{}, guest.Refused(err)
		}
		defer response.Body.Close()
		value, err := io.ReadAll(response.Body)
		if response.StatusCode == http.StatusNotFound {
			return ops.Result{}, err
		}
		return ops.Result{OK: op.Kind == ops.Put, Found: op.Kind == ops.Get, Value: string(value)}, err
	})
}
