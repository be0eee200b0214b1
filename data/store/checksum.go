package store

import (
	"encoding/binary"
	"hash/crc32"
)

// Events are protected by their own hashes. Drafts, settings, index entries and
// the identity are stored with a leading checksum of their bucket, key and
// value, so that corruption of any of the three is detected on reading.

const checksumSize = 4

// checksum returns the CRC-32C of value together with its bucket and key.
func checksum(bucket, key, value []byte) uint32 {
	castagnoli := crc32.MakeTable(crc32.Castagnoli) // cached after the first call
	sum := crc32.Checksum(binary.BigEndian.AppendUint32(nil, uint32(len(bucket))), castagnoli)
	sum = crc32.Update(sum, castagnoli, bucket)
	sum = crc32.Update(sum, castagnoli, binary.BigEndian.AppendUint32(nil, uint32(len(key))))
	sum = crc32.Update(sum, castagnoli, key)
	return crc32.Update(sum, castagnoli, value)
}

// addChecksum returns value prefixed with its checksum, ready to be stored
// under key in bucket.
func addChecksum(bucket, key, value []byte) []byte {
	packed := binary.BigEndian.AppendUint32(make([]byte, 0, checksumSize+len(value)), checksum(bucket, key, value))
	return append(packed, value...)
}

// stripChecksum removes the leading checksum from a stored value, and reports
// whether the checksum matches. The result shares memory with the input.
func stripChecksum(bucket, key, packed []byte) (value []byte, ok bool) {
	if len(packed) < checksumSize {
		return nil, false
	}
	value = packed[checksumSize:]
	return value, binary.BigEndian.Uint32(packed) == checksum(bucket, key, value)
}
