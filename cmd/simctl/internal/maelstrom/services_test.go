package maelstrom

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"distsim/sim"
)

// ask sends requests to a service, each as "SENDER BODY", and returns the responses.
func ask(t *testing.T, name string, seed uint64, requests ...string) (responses []string) {
	t.Helper()
	w, s := sim.New(sim.Config{Seed: seed}), newService(nil, name)
	defer w.Close()
	w.AddClient(sim.Go(func(p *sim.Proc) {
		for _, request := range requests {
			src, body, _ := strings.Cut(request, " ")
			m, err := parseLine(fmt.Appendf(nil, `{"src":%q,"dest":%q,"body":%s}`, src, name, body), nil)
			if err != nil {
				t.Error(err)
				return
			}
			response := s.handle(p.Env, m, m.fields())
			delete(response, "text")
			responses = append(responses, string(encode(response)))
		}
	}))
	w.RunClients(1)
	return responses
}

func TestLinKV(t *testing.T) {
	var requests, want []string
	for _, step := range [][2]string{
		{`{"type":"read","key":{"a":1,"b":2}}`, `{"code":20,"type":"error"}`},
		{`{"type":"cas","key":{"a":1,"b":2},"from":0,"to":1}`, `{"code":20,"type":"error"}`},
		{`{"type":"cas","key":{"b":2, "a":1},"from":0,"to":9007199254740993,"create_if_not_exists":true}`, `{"type":"cas_ok"}`},
		{`{"type":"cas","key":{"a":1,"b":2},"from":9007199254740992,"to":2}`, `{"code":22,"type":"error"}`},
		{`{"type":"read","key":{"a":1,"b":2}}`, `{"type":"read_ok","value":9007199254740993}`},
		{`{"type":"write","key":1,"value":null}`, `{"type":"write_ok"}`},
		{`{"type":"read","key":1}`, `{"type":"read_ok","value":null}`},
		{`{"type":"read","key":"1"}`, `{"code":20,"type":"error"}`},
		{`{"type":"ts"}`, `{"code":10,"type":"error"}`},
	} {
		requests, want = append(requests, "n0 "+step[0]), append(want, step[1])
	}
	if got := ask(t, "lin-kv", 1, requests...); !slices.Equal(got, want) {
		t.Errorf("got  %q\nwant %q", got, want)
	}
}

func TestTimestampsCountFromZero(t *testing.T) {
	if got := ask(t, "lin-tso", 1, `n0 {"type":"ts"}`, `n1 {"type":"ts"}`); fmt.Sprint(got) != `[{"ts":0,"type":"ts_ok"} {"ts":1,"type":"ts_ok"}]` {
		t.Errorf("got %v", got)
	}
}

func TestWeakServicesAreStaleWithinTheirPromises(t *testing.T) {
	const read, nothing, one, two = ` {"type":"read","key":"k"}`, `{"code":20,"type":"error"}`, `{"type":"read_ok","value":1}`, `{"type":"read_ok","value":2}`
	order := []string{nothing, one, two}
	others, lww := map[string]bool{}, map[string]bool{}
	for seed := range uint64(40) {
		requests := []string{`n0 {"type":"write","key":"k","value":1}`, `n0 {"type":"write","key":"k","value":2}`, "n0" + read, "n1" + read, "n1" + read,
			`n2 {"type":"write","key":"other","value":1}`, "n2" + read}
		got := ask(t, "seq-kv", seed, requests...)
		if got[2] != two || got[6] != two || slices.Index(order, got[4]) < slices.Index(order, got[3]) {
			t.Errorf("seed %d: seq-kv went back in time: %v", seed, got)
		}
		others[got[3]], lww[ask(t, "lww-kv", seed, requests...)[2]] = true, true
	}
	if len(others) != 3 || len(lww) != 3 {
		t.Errorf("want each state in some read; seq-kv gave %v, and lww-kv %v", slices.Collect(maps.Keys(others)), slices.Collect(maps.Keys(lww)))
	}
}

func TestTopologies(t *testing.T) {
	for shape, want := range map[string]string{
		"grid":  "map[a:[d b] b:[e c a] c:[b] d:[a e] e:[b d]]",
		"line":  "map[a:[b] b:[a c] c:[b d] d:[c e] e:[d]]",
		"tree":  "map[a:[b c] b:[a d e] c:[a] d:[b] e:[b]]",
		"tree3": "map[a:[b c d] b:[a e] c:[a] d:[a] e:[b]]",
		"total": "map[a:[b c d e] b:[a c d e] c:[a b d e] d:[a b c e] e:[a b c d]]",
	} {
		if got := fmt.Sprint(topology(shape, strings.Fields("a b c d e"))); got != want {
			t.Errorf("%s is %s, want %s", shape, got, want)
		}
	}
}

func FuzzLines(f *testing.F) {
	for _, line := range []string{`{"src":"n0","dest":"c5","body":{"type":"read_ok","messages":[1,{"b":2,"a":"\u0041"}]}}`, `{"src":"n0","dest":1}`, `[]`, `null`, ``} {
		f.Add([]byte(line))
	}
	f.Fuzz(func(t *testing.T, line []byte) {
		m, err := parseLine(line, nil)
		if err != nil {
			return
		}
		m.src, m.dest = "n0", "n1" // others are refused before they are sent on
		if again, err := parseLine(m.line(), nil); err != nil || again.Summary() != m.Summary() {
			t.Errorf("%q is passed on as %q: %v", line, m.line(), err)
		}
		if text := canonical(m.body); canonical([]byte(text)) != text {
			t.Errorf("%s is not canonical", text)
		}
	})
}
