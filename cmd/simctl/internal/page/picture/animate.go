package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"image"
	"image/png"
	"os"

	"github.com/chromedp/chromedp"
)

// Each step of the summary is approached in some frames, and then held. Delays are in hundredths of a second.
const (
	framesPerStep = 12
	framesAfter   = 4      // of those, so that its messages are on their way
	frameSeconds  = 0.0008 // of the run
	frameDelay    = 9
	stepDelay     = 200
)

// prepare leaves only the player's picture on the page, and returns the times of the summary's steps in seconds.
const prepare = `{
	window.cursor = document.querySelector('[aria-label="cursor in seconds"]');
	for (const e of document.querySelectorAll('main > :not(.player), .controls, .steps > small, .fields')) e.hidden = true;
	[...document.querySelectorAll('.steps button')].map(step => { step.click(); return Number(cursor.value) });
}`

// animate records the player of the open page.
func animate(tab context.Context, file string) error {
	steps, err := chromedp.Run(tab, chromedp.Evaluate[[]float64](prepare))
	if err != nil {
		return err
	}
	var frames []image.Image
	var delays []int
	shown := -1.0
	for _, step := range steps {
		for before := framesPerStep; before >= 0; before-- {
			at := step + float64(framesAfter-before)*frameSeconds
			if at <= shown {
				continue
			}
			shown = at
			frame, err := capture(tab, at)
			if err != nil {
				return err
			}
			frames = append(frames, frame)
			delays = append(delays, frameDelay)
		}
		delays[len(delays)-1] = stepDelay
	}
	if len(frames) == 0 {
		return errors.New("the summary has no steps; choose a run with a fault")
	}
	delays[len(delays)-1] = 2 * stepDelay
	data, err := encodeGIF(frames, delays)
	if err != nil {
		return err
	}
	return os.WriteFile(file, data, 0o644)
}

func capture(tab context.Context, seconds float64) (image.Image, error) {
	seek := fmt.Sprintf(`cursor.value = %f; cursor.dispatchEvent(new Event('change'))`, seconds)
	if err := chromedp.Do(tab, chromedp.Evaluate[chromedp.Void](seek)); err != nil {
		return nil, err
	}
	data, err := chromedp.Run(tab, chromedp.CaptureScreenshot())
	if err != nil {
		return nil, err
	}
	return png.Decode(bytes.NewReader(data))
}
