package page_test

import (
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"distsim/internal/dev/browsertest"
	"distsim/internal/report/page"
)

func TestAReportOpensAtItsFaultAndReloadsAtItsRecord(t *testing.T) {
	p := openPlayer(t, 390, page.Run{Result: recorded(t, "split-brain")})
	const faultIsInView = `(list => list.scrollHeight > list.clientHeight && list.querySelector('button').offsetTop >= list.scrollTop)(document.querySelector('.steps ol'))`
	if !ask[bool](p, faultIsInView) {
		t.Error("want an outline that is longer than its box, and that opens with its fault in view")
	}

	const record = `document.querySelector('.picture')?.dataset.record`
	p.seek(700 * ms)
	browsertest.Do(t, p.tab, chromedp.Focus(chromedp.CSS(".player .toggle")), chromedp.KeyEvent(kb.ArrowLeft), chromedp.KeyEvent(kb.ArrowRight))
	want := ask[string](p, record)
	browsertest.Eventually(t, p.tab, `location.hash.includes('record=`+want+`&')`)
	browsertest.Do(t, p.tab, chromedp.Reload())
	browsertest.Eventually(t, p.tab, record)
	if got := ask[string](p, record); got != want {
		t.Errorf("a reload shows record %s, want %s", got, want)
	}
}
