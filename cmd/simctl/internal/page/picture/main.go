// Command picture takes pictures of pages, as docs/debugging.md shows them:
//
//	go run ./cmd/simctl/internal/page/picture docs/split-brain.png=split-brain docs/stale-read.png=stale-read@390x1300
//
// Each argument is FILE=SCENARIO[:SEED][@WIDTHxHEIGHT][#WHAT-THE-LINK-SAYS]. A FILE that ends in .gif gets an animation
// of the player. It needs a Chromium.
package main

import (
	"bytes"
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/chromedp/chromedp"

	"distsim/cmd/simctl/internal/whatif"
	"distsim/internal/dev/browser"
	"distsim/internal/report/page"
	"distsim/scenarios"
)

func main() {
	dark := flag.Bool("dark", false, "on a dark screen")
	changes := flag.String("with", "", "what-if changes, separated by semicolons")
	flag.Parse()
	for _, arg := range flag.Args() {
		if err := picture(arg, *changes, *dark); err != nil {
			fmt.Fprintf(os.Stderr, "picture: %s: %v\n", arg, err)
			os.Exit(1)
		}
	}
}

var request = regexp.MustCompile(`^(.+\.(?:png|gif))=([\w-]+)(?::(\d+))?(?:@(\d+)x(\d+))?(#.*)?$`)

// picture takes one.
func picture(arg, changes string, dark bool) error {
	m := request.FindStringSubmatch(arg)
	if m == nil {
		return errors.New("want FILE.png=SCENARIO[:SEED][@WIDTHxHEIGHT][#LINK]")
	}
	size := func(text string, other int) int {
		if n, err := strconv.Atoi(text); err == nil {
			return n
		}
		return other
	}
	seed := uint64(size(m[3], 1))
	b, err := branch(whatif.Origin{Scenario: m[2], Seed: seed}, changes)
	if err != nil {
		return err
	}
	s := b.Scenario
	run, err := b.Run()
	if err != nil {
		return err
	}
	dir, err := os.MkdirTemp("", "picture")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	var text bytes.Buffer
	err = page.Write(&text, page.Run{Title: fmt.Sprintf("%s, seed %d", s.Name, seed), Shows: s.Shows,
		Replay: fmt.Sprintf("simctl replay %s --seed %d", s.Name, seed), Result: run.Result})
	file := filepath.Join(dir, "run.html")
	if err == nil {
		err = os.WriteFile(file, text.Bytes(), 0o644)
	}
	if err != nil {
		return err
	}
	return shoot("file://"+filepath.ToSlash(file)+m[6], m[1], size(m[4], 1600), size(m[5], 1000), dark)
}

func branch(origin whatif.Origin, changes string) (*whatif.Branch, error) {
	b, err := whatif.StartDisplayed(scenarios.All(), origin)
	for change := range strings.SplitSeq(changes, ";") {
		if err == nil && change != "" {
			b, err = b.With(change)
		}
	}
	return b, err
}

// shoot opens an address and writes what is to be seen.
func shoot(address, file string, width, height int, dark bool) error {
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Minute)
	defer cancel()
	ctx, stop, err := browser.Open(ctx, width, height, dark)
	if err != nil {
		return err
	}
	defer stop()
	if err := chromedp.Do(ctx, chromedp.EmulateViewport(int64(width), int64(height)), chromedp.Navigate(address), chromedp.WaitVisible(chromedp.CSS("html[data-ready=yes] h1"))); err != nil {
		return err
	}
	if filepath.Ext(file) == ".gif" {
		return animate(ctx, file)
	}
	png, err := chromedp.Run(ctx, chromedp.CaptureScreenshot())
	if err != nil {
		return err
	}
	return os.WriteFile(file, png, 0o644)
}
