package site_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"distsim/internal/dev/browsertest"
)

// visitor uses a site in Chromium.
type visitor struct {
	*testing.T
	tab  context.Context
	site string
}

// open loads a page afresh.
func (v visitor) open(page string) {
	v.Helper()
	browsertest.Do(v.T, v.tab, chromedp.Navigate("about:blank"), chromedp.Navigate(v.site+page))
}

// visit goes to a page without loading the site and its simulator again.
func (v visitor) visit(page string) {
	v.Helper()
	browsertest.Ask[bool](v.T, v.tab, fmt.Sprintf(`new Promise(done => {
		window.uncaught = [];
		onerror = (text, file, line, column, thrown) => { if (thrown) uncaught.push(text) };
		onunhandledrejection = e => { uncaught.push(e.reason) };
		onhashchange = () => done(true);
		location.hash = %q;
	})`, page))
}

// drawn waits until the visited page is drawn, and fails if one of its scripts has thrown.
func (v visitor) drawn() {
	v.Helper()
	const frame = `new Promise(done => requestAnimationFrame(() => setTimeout(() => done(uncaught.join('; ')))))`
	if uncaught := browsertest.Ask[string](v.T, v.tab, frame); uncaught != "" {
		v.Error(uncaught)
	}
}

// run is a subtest in the same tab.
func (v visitor) run(name string, test func(visitor)) {
	v.Run(name, func(t *testing.T) { test(visitor{t, v.tab, v.site}) })
}

func (v visitor) eval(format string, args ...any) string {
	v.Helper()
	return browsertest.Ask[string](v.T, v.tab, "String("+fmt.Sprintf(format, args...)+")")
}

// sees waits for an element with a text, and is the expression for the last such one. It fails as
// soon as the page complains instead.
func (v visitor) sees(selector, text string) string {
	v.Helper()
	element := fmt.Sprintf(`[...document.querySelectorAll(%q)].findLast(e => e.textContent.includes(%q))`, selector, text)
	browsertest.Eventually(v.T, v.tab, `Boolean(`+element+` || document.querySelector('.complaint'))`)
	if v.eval("%s", element) == "undefined" {
		v.Fatalf("no %s with %q, but: %s", selector, text, v.eval(`document.querySelector('.complaint').textContent`))
	}
	return element
}

func (v visitor) clicks(selector, text string) {
	v.Helper()
	v.eval("%s.click()", v.sees(selector, text))
}

func (v visitor) types(label, text string) {
	v.Helper()
	v.eval(`(e => { e.value = %q; for (const name of ['input', 'change']) e.dispatchEvent(new Event(name)) })(%s)`, text, v.sees(labelled(label), ""))
}

// changed waits for a change to be shown, and checks what is said about the verdict.
func (v visitor) changed(change, want string) {
	v.Helper()
	v.sees(".changes code", change)
	if got := v.eval("%s.textContent", v.sees(".turn", "")); !strings.Contains(got, want) {
		v.Errorf("%s: %q, want %q", change, got, want)
	}
}

func labelled(label string) string { return fmt.Sprintf("[aria-label=%q]", label) }
