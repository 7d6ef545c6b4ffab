// Package reporttest makes the report of a plan in a test, and reads an HTML report without a browser.
package reporttest

import (
	"compress/flate"
	"encoding/base64"
	"encoding/binary"
	"encoding/json"
	"io"
	"os"
	"strings"
	"testing"
)

// Report is some of what internal/report/page packs.
type Report struct {
	Title, Replay, Why, Whole, Note string
	Nodes, Types, Fields            []string

	Stories []struct{ Size string } // a story has a size if it lists all steps

	Displays bool // it has timers or declarations for the player
}

// The data has so many parts, behind their lengths.
const parts, itemsPart = 9, 7

// Data unpacks all that a page has of its run.
func Data(t testing.TB, page string) []byte {
	t.Helper()
	_, packed, _ := strings.Cut(page, `id="data">`)
	packed, _, _ = strings.Cut(packed, "<")
	data, err := io.ReadAll(flate.NewReader(base64.NewDecoder(base64.StdEncoding, strings.NewReader(packed))))
	if err != nil {
		t.Fatal(err)
	}
	return data
}

// Read unpacks a file.
func Read(t testing.TB, file string) (r Report) {
	t.Helper()
	page, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	data := Data(t, string(page))
	length := func(part int) uint32 { return binary.LittleEndian.Uint32(data[4*part:]) }
	if err := json.Unmarshal(data[4*parts:][:length(0)], &r); err != nil {
		t.Fatal(err)
	}
	r.Displays = length(itemsPart) > 0
	return r
}
