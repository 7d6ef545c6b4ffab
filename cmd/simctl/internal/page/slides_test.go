package page_test

import (
	"bytes"
	"encoding/xml"
	"fmt"
	"image"
	"image/gif"
	"image/png"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"distsim/faults"
	"distsim/internal/dev/browsertest"
	"distsim/internal/report/page"
)

// unreadable lists the texts of the presentation that are smaller than 20 px, or not wholly on the screen.
const unreadable = `[...document.querySelectorAll('.presenting :is(text, button)')].filter(e => {
	const m = e.getScreenCTM?.(), box = e.getBoundingClientRect();
	const size = parseFloat(getComputedStyle(e).fontSize) * (m ? Math.hypot(m.a, m.b) : 1);
	return e.textContent && (size < 20 || box.left < 0 || box.top < 0 || box.right > 1280 || box.bottom > 720);
}).map(e => e.textContent)`

// catchDownloads keeps the files that the page hands to the browser in window.saved.
const catchDownloads = `{
	const blobs = new Map(), create = URL.createObjectURL;
	window.saved = [];
	URL.createObjectURL = blob => { const url = create(blob); blobs.set(url, blob); return url };
	HTMLAnchorElement.prototype.click = function () {
		const reader = new FileReader();
		reader.onload = () => saved.push({Name: this.download, Data: reader.result.split(',')[1]});
		reader.readAsDataURL(blobs.get(this.href));
	};
}`

type download struct {
	Name string
	Data []byte
}

// A lecturer presents a run with a remote, and saves it for slides.
func TestSlides(t *testing.T) {
	p := openPlayer(t, 1280, page.Run{Title: "split-brain, seed 1", Result: recorded(t, "split-brain")})
	p.present()
	for _, c := range []struct {
		key  string
		step int // 0: a blank screen
	}{
		{kb.PageUp, 1}, {kb.PageDown, 2}, {" ", 3}, {kb.ArrowRight, 4}, {kb.PageDown, 4}, {kb.PageUp, 3},
		{".", 0}, {".", 3}, {kb.F5, 3}, {kb.ArrowLeft, 2}, {kb.End, 4}, {kb.Home, 1},
	} {
		browsertest.Do(t, p.tab, chromedp.KeyEvent(c.key))
		text := ask[string](p, `document.querySelector('.presenting .slide')?.textContent ?? 'step 0 of 4'`)
		if want := fmt.Sprintf("step %d of 4", c.step); !strings.HasSuffix(text, want) {
			t.Fatalf("after the key %q the slide reads %q, want %s", c.key, text, want)
		}
		p.readable()
	}
	browsertest.Do(t, p.tab, chromedp.Click(chromedp.CSS(".presenting button")))
	browsertest.Eventually(t, p.tab, `!document.querySelector('.presenting') && !document.fullscreenElement`)
	p.shows(1, ".steps [aria-current=true]", "The network splits") // the page has followed the slides
	browsertest.Do(t, p.tab, chromedp.Click(chromedp.CSS(".steps .bad")))
	savedFiles(p)

	for _, nodes := range []string{"9", "15"} {
		params := []faults.Param{{Name: "nodes", Value: nodes}, {Name: "ops", Value: "20"}}
		p = openPlayer(t, 1280, page.Run{Result: recorded(t, "split-brain", params...)})
		p.present()
		p.shows(1, ".slide .head", "n"+nodes)
		p.readable()
	}
}

// The slide has what the caption is about, and no other heartbeats.
func TestSlideOfOneHeartbeat(t *testing.T) {
	p := openPlayer(t, 1280, lessonRun(t, "split-brain", 3))
	p.step("just in time")
	p.present()
	p.shows(1, ".slide title", "Heartbeat")
	p.shows(4, ".slide .says", "waits for n1 245ms")
	p.readable()
}

// Between steps a file has the messages that the screen has.
func TestSavedSnapshotHasItsLostHeartbeats(t *testing.T) {
	p := openPlayer(t, 1280, lessonRun(t, "split-brain", 3))
	p.seek(553 * ms)
	ask[chromedp.Void](p, "%s", catchDownloads)
	want := ask[int](p, "probe.all('.message.lost').length")
	if got := bytes.Count(p.save("step as SVG", 1)[0].Data, []byte(`class="message lost"`)); got != want || want == 0 {
		t.Errorf("the file has %d lost messages, and the screen %d", got, want)
	}
}

func TestSavedSVGKeepsMarkupAsText(t *testing.T) {
	const markup = `</text><script>&amp;`
	p := openPlayer(t, 1280, page.Run{Title: markup + "\x01", Result: recorded(t, "split-brain")})
	ask[chromedp.Void](p, "%s", catchDownloads)
	var drawing struct {
		Texts []string `xml:"text"`
	}
	must(p, xml.Unmarshal(p.save("step as SVG", 1)[0].Data, &drawing))
	if !strings.Contains(strings.Join(drawing.Texts, ""), markup) {
		t.Errorf("the file has the texts %q, want %s in one", drawing.Texts, markup)
	}
}

func savedFiles(p player) {
	ask[chromedp.Void](p, "%s", catchDownloads)
	svg := p.save("step as SVG", 1)[0]
	var drawing struct {
		XMLName xml.Name `xml:"http://www.w3.org/2000/svg svg"`
		Texts   []string `xml:"text"`
	}
	must(p, xml.Unmarshal(svg.Data, &drawing))
	if svg.Name != "split-brain-seed-1-step-4.svg" || !slices.Contains(drawing.Texts, "step 4 of 4") {
		p.Errorf("%s has the texts %q, want those of step 4", svg.Name, drawing.Texts)
	}

	step := p.save("step as PNG", 1)[0]
	series := p.save("outline as PNG series", 4)
	if !bytes.Equal(step.Data, series[3].Data) {
		p.Errorf("%s differs from %s", step.Name, series[3].Name)
	}
	animation, err := gif.DecodeAll(bytes.NewReader(p.save("outline as animated GIF", 1)[0].Data))
	must(p, err)
	if len(animation.Image) != len(series) {
		p.Fatalf("the animation has %d frames, want %d", len(animation.Image), len(series))
	}
	for i, file := range series {
		picture, err := png.Decode(bytes.NewReader(file.Data))
		must(p, err)
		// Only the violation has a red caption.
		for _, x := range []image.Image{picture, animation.Image[i]} {
			if red := hasRedCaption(x); red != (i == 3) {
				p.Errorf("step %d, %v: the caption is red: %v", i+1, x.Bounds().Max, red)
			}
		}
	}
}

// hasRedCaption looks for the colour --bad in the top tenth of a picture.
func hasRedCaption(picture image.Image) bool {
	size := picture.Bounds().Max
	for y := range size.Y / 10 {
		for x := range size.X {
			if r, g, b, _ := picture.At(x, y).RGBA(); r>>8 == 0xb8 && g>>8 == 0x0d && b>>8 == 0x2a {
				return true
			}
		}
	}
	return false
}

func (p player) present() {
	p.Helper()
	p.press("present")
	browsertest.Eventually(p.T, p.tab, `document.fullscreenElement?.querySelector('.slide') != null`)
}

func (p player) readable() {
	p.Helper()
	if texts := ask[[]string](p, "%s", unreadable); len(texts) > 0 {
		p.Errorf("smaller than 20 px or off the screen: %q", texts)
	}
}

// save chooses an entry of the menu, and waits for so many files.
func (p player) save(entry string, files int) []download {
	p.Helper()
	ask[chromedp.Void](p, `[...document.querySelectorAll('.save button')].find(e => e.textContent === %q).click()`, entry)
	browsertest.Eventually(p.T, p.tab, fmt.Sprintf("saved.length >= %d", files))
	return ask[[]download](p, "saved.splice(0)")
}
