// Package lines is the format of all logs: one JSON record per line, after a
// checksum that also covers the records before it.
package lines

import (
	"bytes"
	"encoding/json"
	"fmt"
	"hash/crc32"
)

// A Chain is the checksum of the records so far.
type Chain uint32

// Encode returns the line for the next record.
func (c *Chain) Encode(record any) []byte {
	body, err := json.Marshal(record)
	if err != nil {
		panic(err)
	}
	*c = Chain(crc32.Update(uint32(*c), crc32.IEEETable, body))
	return fmt.Appendf(nil, "%08x %s\n", uint32(*c), body)
}

// Replay applies the records up to the first damaged one, and returns their
// length in bytes and their checksum.
func Replay[R any](data []byte, apply func(R)) (size int, c Chain) {
	for {
		line, _, whole := bytes.Cut(data[size:], []byte("\n"))
		sum, body, _ := bytes.Cut(line, []byte(" "))
		next := crc32.Update(uint32(c), crc32.IEEETable, body)
		var record R
		if !whole || string(sum) != fmt.Sprintf("%08x", next) || json.Unmarshal(body, &record) != nil {
			return size, c
		}
		apply(record)
		size, c = size+len(line)+1, Chain(next)
	}
}
