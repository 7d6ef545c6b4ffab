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

// Each step of the summary is approached in some frames, and then its diagram is held. Delays are in hundredths of a second.
const (
	framesPerStep = 8
	frameSeconds  = 0.0008 // of the run
	frameDelay    = 9
	stepDelay     = 250
)

// prepare leaves only the player's picture on the page, and returns the times of the summary's steps in seconds.
const prepare = `{
	window.cursor = document.querySelector('[aria-label="cursor in seconds"]');
	for (const e of document.querySelectorAll('main > :not(.player), .controls, .steps > small, .fields')) e.hidden = true;
	[...document.querySelectorAll('.steps li button')].map(step => { step.click(); return Number(cursor.value) });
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
	for i, step := range steps {
		var moves []string
		for before := framesPerStep; before > 0; before-- {
			if at := step - float64(before)*frameSeconds; at > shown {
				moves = append(moves, fmt.Sprintf(`cursor.value = %f; cursor.dispatchEvent(new Event('change'))`, at))
			}
		}
		shown = step
		for _, move := range append(moves, fmt.Sprintf(`document.querySelectorAll('.steps li button')[%d].click()`, i)) {
			frame, err := capture(tab, move)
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

// capture runs a script that moves the cursor, and takes a screenshot.
func capture(tab context.Context, move string) (image.Image, error) {
	if err := chromedp.Do(tab, chromedp.Evaluate[chromedp.Void](move)); err != nil {
		return nil, err
	}
	data, err := chromedp.Run(tab, chromedp.CaptureScreenshot())
	if err != nil {
		return nil, err
	}
	return png.Decode(bytes.NewReader(data))
}
