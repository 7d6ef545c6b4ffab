package page_test

import (
	"math"
	"os"
	"regexp"
	"strconv"
	"strings"
	"testing"
)

// Text has a contrast of at least 4.5 : 1 to what is behind it, on a light and a dark screen
// (WCAG 2.2, 1.4.3).
func TestContrast(t *testing.T) {
	css, err := os.ReadFile("src/page.css")
	if err != nil {
		t.Fatal(err)
	}
	light, dark, ok := strings.Cut(string(css), "@media (prefers-color-scheme: dark)")
	if !ok {
		t.Fatal("the style sheet has no dark colours")
	}
	pairs := [][2]string{{"ink", "bg"}, {"ink", "card"}, {"ink", "band"}, {"ink", "line"}, {"ink", "mark"}, {"soft", "mark"}, {"soft", "bg"}, {"soft", "card"}, {"soft", "band"}, {"bad", "card"}, {"bad", "badbg"},
		{"ok", "bg"}, {"ok", "card"}, {"ok", "band"}, {"lock", "card"}, {"bg", "ink"}, {"bg", "wall"}, {"bg", "bad"}, {"bg", "ok"}, {"bg", "l1"},
		{"red", "card"}, {"blue", "card"}, {"green", "card"}, {"t1", "l1"}, {"t2", "l2"}, {"t3", "l3"}, {"t4", "l4"}, {"t5", "l5"}}
	for name, text := range map[string]string{"light": light, "dark": strings.SplitN(dark, "\n* {", 2)[0]} {
		colours := map[string]string{}
		for _, m := range regexp.MustCompile(`--(\w+): #([0-9a-f]{3,6})`).FindAllStringSubmatch(text, -1) {
			colours[m[1]] = m[2]
		}
		for _, p := range pairs {
			if got := contrast(t, colours[p[0]], colours[p[1]]); got < 4.5 {
				t.Errorf("%s: %s on %s has a contrast of %.2f, want 4.5 or more", name, p[0], p[1], got)
			}
		}
	}
}

func contrast(t *testing.T, a, b string) float64 {
	t.Helper()
	x, y := luminance(t, a), luminance(t, b)
	return (max(x, y) + 0.05) / (min(x, y) + 0.05)
}

// luminance is the relative luminance of a colour like 1f62c9 or fff.
func luminance(t *testing.T, hex string) float64 {
	t.Helper()
	if len(hex) == 3 {
		hex = string([]byte{hex[0], hex[0], hex[1], hex[1], hex[2], hex[2]})
	}
	n, err := strconv.ParseUint(hex, 16, 32)
	if err != nil {
		t.Fatalf("no colour: %q", hex)
	}
	var sum float64
	for i, weight := range []float64{0.2126, 0.7152, 0.0722} {
		c := float64(n>>(16-8*i)&255) / 255
		if c <= 0.04045 {
			c /= 12.92
		} else {
			c = math.Pow((c+0.055)/1.055, 2.4)
		}
		sum += weight * c
	}
	return sum
}
