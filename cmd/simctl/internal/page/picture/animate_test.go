package main

import (
	"bytes"
	"image/gif"
	"os"
	"path/filepath"
	"testing"

	"distsim/internal/dev/sweep"
)

func TestSweepAnimation(t *testing.T) {
	sweep.Only(t)
	file := filepath.Join(t.TempDir(), "run.gif")
	if err := picture(file+"=split-brain@800x300#story=one-primary", "", false); err != nil {
		t.Fatal(err)
	}
	checkAnimation(t, file)
}

func TestAnimationOfTheREADME(t *testing.T) { checkAnimation(t, "../../../../../docs/split-brain.gif") }

// checkAnimation wants a small file in which something moves.
func checkAnimation(t *testing.T, file string) {
	data, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	animation, err := gif.DecodeAll(bytes.NewReader(data))
	if err != nil {
		t.Fatal(err)
	}
	changed := 0
	for _, frame := range animation.Image {
		if bytes.Count(frame.Pix, frame.Pix[:1]) < len(frame.Pix) {
			changed++
		}
	}
	if changed < framesPerStep || len(data) >= 500_000 {
		t.Errorf("%d frames with a change in %d bytes, want at least %d in under 500,000", changed, len(data), framesPerStep)
	}
}
