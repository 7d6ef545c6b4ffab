package sim

import (
	"testing"
	"unsafe"
)

type nestedPayload struct {
	number int
	text   string
	rows   [][]byte
	boxed  any
	links  [1]*nestedPayload
	table  map[int]int
}

func TestFootprintSeesEveryChange(t *testing.T) {
	for name, change := range map[string]func(*nestedPayload){
		"a number":                func(p *nestedPayload) { p.number++ },
		"a string":                func(p *nestedPayload) { p.text = "b" },
		"a length":                func(p *nestedPayload) { p.rows[0] = p.rows[0][:1] },
		"the last byte":           func(p *nestedPayload) { p.rows[1][1]++ },
		"an interface":            func(p *nestedPayload) { p.boxed = 1 },
		"a slice in an interface": func(p *nestedPayload) { p.boxed.([]int)[1]++ },
		"a pointer's target":      func(p *nestedPayload) { p.links[0].number++ },
		"a new map":               func(p *nestedPayload) { p.table = map[int]int{1: 1} },
	} {
		p := &nestedPayload{text: "a", rows: [][]byte{{1, 2}, {3, 4}}, boxed: []int{5, 6}, links: [1]*nestedPayload{{}}}
		h := hasher{footprint: &footprint{}}
		h.whole(p)
		before := h.footprint.unchanged()
		change(p)
		if after := h.footprint.unchanged(); !before || after {
			t.Errorf("%s: unchanged is %t before the change and %t after it", name, before, after)
		}
	}
}

func TestFootprintLeavesMapsToTheHash(t *testing.T) {
	h := hasher{footprint: &footprint{}}
	h.whole(nestedPayload{table: map[int]int{}})
	if h.footprint.unchanged() {
		t.Error("a payload with a map counts as unchanged")
	}
}

func TestFootprintSeesAStringOverAReusedBuffer(t *testing.T) {
	buffer := []byte("ab")
	h := hasher{footprint: &footprint{}}
	h.whole(nestedPayload{text: unsafe.String(&buffer[0], len(buffer))})
	buffer[1]++
	if h.footprint.unchanged() {
		t.Error("the payload counts as unchanged")
	}
}
