package planfile

import (
	"reflect"
	"strings"
	"testing"

	"distsim/faults"
)

func TestFuturesRoundTrip(t *testing.T) {
	share := faults.Near{Broken: 3, Of: 900}
	for _, want := range []faults.Futures{{Near: share}, {Near: faults.Near{Broken: 3, Of: 900, Distinct: true}}, {Near: share, After: 70, Hash: "0000000000000012"}} {
		data, err := Encode(faults.Plan{Version: 1, Scenario: "raft", Expect: &faults.Expect{Futures: want}})
		if err != nil {
			t.Fatal(err)
		}
		if got, err := Decode("p.yaml", data); err != nil || got.Expect.Futures != want {
			t.Errorf("%s\nis read as %+v, %v", data, got.Expect, err)
		}
	}
}

func TestMistakesInFutures(t *testing.T) {
	for text, want := range map[string]string{
		"{broken: 3, of: 2}":                    "futures is 3 of 2",
		"{broken: 1, of: 2, after: 5}":          "hash",
		"{broken: 1, of: 2, after: 5, hash: x}": "want 16 hex digits",
	} {
		_, err := Decode("p.yaml", []byte(head+"expect: {futures: "+text+"}\n"))
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", text, err, want)
		}
	}
}

func TestSeedsRoundTrip(t *testing.T) {
	share := faults.Near{Broken: 3, Of: 900}
	params := []faults.Param{{Name: "asks", Value: "4"}, {Name: "mode", Value: "a, b"}}
	for _, want := range []faults.Seeds{{}, {Near: share, Failed: []uint64{8, 177}}, {Near: share, Failed: []uint64{8}, Params: params}} {
		data, err := Encode(faults.Plan{Version: 1, Scenario: "raft", Expect: &faults.Expect{Seeds: &want}})
		if err != nil {
			t.Fatal(err)
		}
		if got, err := Decode("p.yaml", data); err != nil || !reflect.DeepEqual(got.Expect.Seeds, &want) {
			t.Errorf("%s\nis read as %+v, %v", data, got.Expect, err)
		}
	}
	_, err := Decode("p.yaml", []byte(head+"expect: {seeds: {broken: 3, of: 2}}\n"))
	if err == nil || !strings.Contains(err.Error(), "seeds is 3 of 2") {
		t.Errorf("got %v, want an error that names the counts", err)
	}
}
