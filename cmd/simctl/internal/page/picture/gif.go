package main

import (
	"bytes"
	"cmp"
	"image"
	"image/color"
	"image/gif"
	"maps"
	"slices"
)

// paletteSize is enough for flat colors and smooth text.
const paletteSize = 64

// encodeGIF stores of each frame only the pixels that have changed.
func encodeGIF(frames []image.Image, delays []int) ([]byte, error) {
	opaque := commonColors(frames)
	palette := append(slices.Clone(opaque), color.Transparent)
	transparent := uint8(len(opaque))
	animation := &gif.GIF{Delay: delays}
	nearest := map[color.Color]uint8{}
	bounds := frames[0].Bounds()
	shown := bytes.Repeat([]byte{transparent}, bounds.Dx()*bounds.Dy())
	for _, frame := range frames {
		changes := image.NewPaletted(bounds, palette)
		for i := range changes.Pix {
			c := frame.At(i%bounds.Dx(), i/bounds.Dx())
			index, known := nearest[c]
			if !known {
				index = uint8(opaque.Index(c))
				nearest[c] = index
			}
			changes.Pix[i] = index
			if shown[i] == index {
				changes.Pix[i] = transparent
			}
			shown[i] = index
		}
		animation.Image = append(animation.Image, changes)
		animation.Disposal = append(animation.Disposal, gif.DisposalNone)
	}
	var out bytes.Buffer
	err := gif.EncodeAll(&out, animation)
	return out.Bytes(), err
}

// commonColors are the most frequent ones in a sample of the pixels, without those that are nearly the same.
func commonColors(frames []image.Image) (palette color.Palette) {
	counts := map[uint32]int{} // by 0xRRGGBB
	for _, frame := range frames {
		size := frame.Bounds().Size()
		for i := 0; i < size.X*size.Y; i += 17 {
			r, g, b, _ := frame.At(i%size.X, i/size.X).RGBA()
			counts[r>>8<<16|g>>8<<8|b>>8]++
		}
	}
	const highBits = 0xf8f0f0
	taken := map[uint32]bool{}
	for _, c := range slices.SortedFunc(maps.Keys(counts), func(a, b uint32) int { return cmp.Or(counts[b]-counts[a], cmp.Compare(a, b)) }) {
		if !taken[c&highBits] && len(palette) < paletteSize-1 {
			taken[c&highBits] = true
			palette = append(palette, color.RGBA{R: uint8(c >> 16), G: uint8(c >> 8), B: uint8(c), A: 255})
		}
	}
	return palette
}
