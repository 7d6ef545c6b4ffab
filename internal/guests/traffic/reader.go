package traffic

import "bytes"

// A reader takes the fields of a binary message. Past its end they are empty or 0.
type reader []byte

func (r *reader) take(n int) []byte {
	b := (*r)[:max(0, min(n, len(*r)))]
	*r = (*r)[len(b):]
	return b
}

// uint reads a big-endian number of n bytes.
func (r *reader) uint(n int) (x uint64) {
	for _, b := range r.take(n) {
		x = x<<8 | uint64(b)
	}
	return x
}

// little reads a little-endian number of n bytes.
func (r *reader) little(n int) (x uint64) {
	for i, b := range r.take(n) {
		x |= uint64(b) << (8 * i)
	}
	return x
}

// int reads a signed number of n bytes.
func (r *reader) int(n int) int64 { return int64(r.uint(n)) << (64 - 8*n) >> (64 - 8*n) }

// string reads up to a zero byte.
func (r *reader) string() string {
	text, rest, _ := bytes.Cut(*r, []byte{0})
	*r = rest
	return string(text)
}
