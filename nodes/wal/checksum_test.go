package wal

import (
	"hash/crc32"
	"slices"
	"testing"
)

// Whatever its length, and whatever was summed before, a frame has the plain CRC-32 of its bytes.
func TestChecksumIsCRC32(t *testing.T) {
	var s checksummer
	for size := 3 * len(s); size >= headerSize; size-- {
		frame := make([]byte, size)
		for i := range frame {
			frame[i] = byte(size + 37*i)
		}
		if got, want := s.checksum(frame), crc32.ChecksumIEEE(slices.Concat(frame[:atSum], frame[headerSize:])); got != want {
			t.Errorf("%d bytes: checksum %08x, want %08x", size, got, want)
		}
	}
}
