package main

import (
	"bytes"
	"encoding/gob"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"regexp"
	"slices"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"
	"pgregory.net/rapid"

	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/history"
	"distsim/sim/simtest"
)

func TestStock(t *testing.T) {
	stockd := guest.Build(t, ".")
	stockd.Views = []guest.Pattern{{Match: regexp.MustCompile(`applied (?P<applied>\d+): (?P<applied_value>.*)`)}}
	cfg := simtest.Standard()
	cfg.Judge, cfg.Audit = simtest.Porcupine(model, history.Unknown), clerk([]Change{{"bolts", 0}, {"nuts", 0}}).Node()
	simtest.CheckWith(t, cfg, workloads, func(w *sim.World, workload [][]Change) {
		w.AddServer(stockd.Node("-data", "/data"))
		w.AddServer(stockd.Node("-follow", "n1:8080"))
		for _, changes := range workload {
			w.AddClient(clerk(changes).Node())
		}
		w.AddInvariant(sim.ReplicasAgree())
	})
}

// A Change is one operation of a client.
type Change struct {
	Item string
	By   int
}

func init() { gob.Register(Change{}) }

var change = rapid.Custom(func(t *rapid.T) Change {
	return Change{rapid.SampledFrom([]string{"bolts", "nuts"}).Draw(t, "item"), rapid.IntRange(-2, 5).Draw(t, "by")}
})

var workloads = rapid.SliceOfN(rapid.SliceOfN(change, 5, 15), 1, 3)

var clerk = guest.FuncWith(func(changes []Change) {
	for _, c := range changes {
		time.Sleep(200 * time.Millisecond)
		guest.Do(c, func() (int, error) { return send(Request{guest.Unique(), c.Item, c.By}) })
	}
})

var model = porcupine.Model{
	Partition: byItem,
	Init:      func() any { return 0 },
	Step: func(state, in, out any) (bool, any) {
		left := max(state.(int)+in.(Change).By, 0)
		return out == history.Unknown || out == left, left
	},
	DescribeOperation: func(in, out any) string {
		return fmt.Sprintf("change(%s, %+d) -> %v left", in.(Change).Item, in.(Change).By, out)
	},
}

func byItem(all []porcupine.Operation) [][]porcupine.Operation {
	items := map[string][]porcupine.Operation{}
	for _, op := range all {
		item := op.Input.(Change).Item
		items[item] = append(items[item], op)
	}
	return slices.Collect(maps.Values(items))
}

// send stands for the client library of the service. It retries for up to half a minute.
func send(r Request) (left int, err error) {
	body, _ := json.Marshal(r)
	client := http.Client{Timeout: time.Second}
	for end := time.Now().Add(30 * time.Second); time.Now().Before(end); time.Sleep(300 * time.Millisecond) {
		var reply *http.Response
		if reply, err = client.Post("http://n1:8080/change", "application/json", bytes.NewReader(body)); err != nil {
			continue
		}
		err = json.NewDecoder(reply.Body).Decode(&left)
		reply.Body.Close()
		if err == nil {
			break
		}
	}
	return left, err
}
