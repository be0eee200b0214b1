package tally

import (
	"encoding/binary"
	"hash/maphash"
	"math/bits"
)

// serialLog stores the serial numbers of the counted ballot papers in one byte
// slice. Duplicates are found at the end, in a single pass with a hash table of
// the right size. With a million serial numbers, growing a map paper by paper
// would dominate the time of a count, mostly through cache misses.
type serialLog struct {
	data  []byte // each serial number, preceded by its length as a uvarint
	count int
}

// add stores the serial number of one ballot paper.
func (s *serialLog) add(serial string) {
	s.data = append(binary.AppendUvarint(s.data, uint64(len(serial))), serial...)
	s.count++
}

// duplicates returns the set of serial numbers that were added more than once.
func (s *serialLog) duplicates() map[string]struct{} {
	// The low tagBits of a slot contain part of the hash, which avoids most reads
	// of s.data. The remaining bits can address 1 TiB of data.
	const tagBits = 24
	// slots is a hash table with linear probing. A free slot is 0. A used slot
	// contains the offset of its serial number plus 1, followed by the tag. At
	// least a quarter of the slots stay free, so every probe terminates.
	slots := make([]uint64, 1<<bits.Len(uint(s.count+s.count/3)))
	mask := uint64(len(slots) - 1)
	seed := maphash.MakeSeed()
	duplicates := map[string]struct{}{}
	for offset := 0; offset < len(s.data); {
		serial, next := s.serialAt(offset)
		hash := maphash.Bytes(seed, serial)
		tag := hash >> (64 - tagBits)
		slot := hash & mask
		for ; slots[slot] != 0; slot = (slot + 1) & mask {
			if slots[slot]&(1<<tagBits-1) != tag {
				continue
			}
			if first, _ := s.serialAt(int(slots[slot]>>tagBits) - 1); string(first) == string(serial) {
				duplicates[string(serial)] = struct{}{}
				break
			}
		}
		if slots[slot] == 0 {
			slots[slot] = uint64(offset+1)<<tagBits | tag
		}
		offset = next
	}
	return duplicates
}

// serialAt returns the serial number stored at offset and the offset of the
// next entry.
func (s *serialLog) serialAt(offset int) (serial []byte, next int) {
	n, width := binary.Uvarint(s.data[offset:])
	next = offset + width + int(n)
	return s.data[offset+width : next], next
}
