package wal

import (
	"encoding/binary"
	"hash/crc32"
)

// checksummer is the memory in which checksums are computed.
//
// hash/crc32 uses the processor's carry-less multiplication from 64 bytes on, and takes three times
// as long for the two halves of a shorter frame. So a short one is moved to the end of a block: zeros in
// front do not change a CRC that starts from zero, and its usual start from all ones is the same as
// inverting the first four bytes.
type checksummer [64]byte

// checksum is the CRC-32 of a frame without its field for that.
func (s *checksummer) checksum(frame []byte) uint32 {
	header, payload := (*[atSum]byte)(frame), frame[headerSize:]
	pad := len(s) - len(header) - len(payload)
	if pad < 0 {
		return crc32.Update(crc32.ChecksumIEEE(header[:]), crc32.IEEETable, payload)
	}
	*s = checksummer{}
	*(*[atSum]byte)(s[pad:]) = *header
	binary.LittleEndian.PutUint32(s[pad:], ^binary.LittleEndian.Uint32(header[:]))
	copy(s[pad+atSum:], payload)
	return crc32.Update(^uint32(0), crc32.IEEETable, s[:])
}
