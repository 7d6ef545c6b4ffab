package scenarios_test

import (
	"bytes"
	"encoding/base64"
	"regexp"
	"strings"
	"testing"

	"distsim/faults"
	"distsim/internal/report/page"
	"distsim/internal/run"
	"distsim/scenarios"
)

// recorded is a run of a scenario with its records.
func recorded(t testing.TB, name string, params ...faults.Param) *run.Result {
	t.Helper()
	s, ok := scenarios.Find(scenarios.All(), name)
	if !ok {
		t.Fatalf("no scenario %s", name)
	}
	r, err := s.Run(faults.Plan{Version: faults.Version, Seed: 1, Params: params}, scenarios.Options{Records: true})
	if err != nil {
		t.Fatal(err)
	}
	return r.Result
}

func write(t testing.TB, r page.Run) []byte {
	t.Helper()
	var b bytes.Buffer
	if err := page.Write(&b, r); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

func TestSameRunSameBytes(t *testing.T) {
	one, two := recorded(t, "split-brain"), recorded(t, "split-brain")
	a := write(t, page.Run{Title: "split-brain, seed 1", Result: one})
	if b := write(t, page.Run{Title: "split-brain, seed 1", Result: two}); !bytes.Equal(a, b) {
		t.Error("two pages of one run differ")
	}
	if len(a) > 150_000 {
		t.Errorf("the page of a small run has %d bytes, want at most 150,000", len(a))
	}
}

// What users wrote is nowhere in the file but packed, or escaped in the title; and the page
// may ask nobody for anything.
func TestTextsStayText(t *testing.T) {
	evil := `</script><img src=x onerror=alert(1)>`
	text := string(write(t, page.Run{Title: evil, Shows: evil, Replay: evil, Result: recorded(t, "split-brain")}))
	if strings.Contains(text, "<img") || strings.Count(text, "</script>") != 3 {
		t.Error("a title gets into the page as markup")
	}
	if !strings.Contains(text, `default-src 'none'`) || strings.Contains(text, "unsafe") {
		t.Error("the policy lets more act than the page's own script and style")
	}
	if found := regexp.MustCompile(`<[^>]*(src|href)=`).FindString(text[:strings.Index(text, "<script")]); found != "" {
		t.Errorf("the page refers to something: %s", found)
	}
	data := regexp.MustCompile(`id="data">([^<]*)<`).FindStringSubmatch(text)
	if data == nil {
		t.Fatal("the page has no data")
	}
	if _, err := base64.StdEncoding.DecodeString(data[1]); err != nil {
		t.Error(err)
	}
}

func TestRunWithoutRecords(t *testing.T) {
	s, _ := scenarios.Find(scenarios.All(), "split-brain")
	r, err := s.Run(faults.Plan{Version: faults.Version, Seed: 1}, scenarios.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if err := page.Write(&bytes.Buffer{}, page.Run{Result: r.Result}); err == nil || !strings.Contains(err.Error(), "no records") {
		t.Errorf("got %v, want an error that says what is missing", err)
	}
}
