package tally

import (
	"encoding/binary"
	"hash/maphash"
	"math/bits"
	"slices"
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
	if needed := binary.MaxVarintLen64 + len(serial); cap(s.data)-len(s.data) < needed {
		s.data = slices.Grow(s.data, needed+len(s.data)) // append grows a large slice too little at a time
	}
	s.data = append(binary.AppendUvarint(s.data, uint64(len(serial))), serial...)
	s.count++
}

// duplicates returns the set of serial numbers that were added more than once.
func (s *serialLog) duplicates() map[string]struct{} {
	// At least a quarter of the slots stay free, so every probe terminates.
	set := serialSet{log: s, slots: make([]uint64, 1<<bits.Len(uint(s.count+s.count/3)))}
	seed, duplicates := maphash.MakeSeed(), map[string]struct{}{}
	var batch [64]struct {
		offset     int
		hash, slot uint64
	}
	for offset := 0; offset < len(s.data); {
		n := 0
		for ; n < len(batch) && offset < len(s.data); n++ {
			serial, next := s.serialAt(offset)
			batch[n].offset, batch[n].hash = offset, maphash.Bytes(seed, serial)
			offset = next
		}
		// Reading the slots of a whole batch brings them into the cache at the same time.
		for i := range batch[:n] {
			batch[i].slot = set.slots[batch[i].hash&uint64(len(set.slots)-1)]
		}
		for _, entry := range batch[:n] {
			if !set.insert(entry.offset, entry.hash) {
				serial, _ := s.serialAt(entry.offset)
				duplicates[string(serial)] = struct{}{}
			}
		}
	}
	return duplicates
}

// A serialSet is a hash table, with linear probing, of the serial numbers in a log.
// A free slot is 0. A used slot has the offset of its serial number plus 1, followed
// by a tag.
type serialSet struct {
	log   *serialLog
	slots []uint64
}

// tagBits is the length of a slot's tag. The tag is part of the hash, which avoids most
// reads of the log. The remaining bits can address 1 TiB.
const tagBits = 24

// insert adds the serial number at offset. It reports false if the set already has it.
func (t serialSet) insert(offset int, hash uint64) bool {
	mask, tag := uint64(len(t.slots)-1), hash>>(64-tagBits)
	slot := hash & mask
	for ; t.slots[slot] != 0; slot = (slot + 1) & mask {
		if t.slots[slot]&(1<<tagBits-1) != tag {
			continue
		}
		first, _ := t.log.serialAt(int(t.slots[slot]>>tagBits) - 1)
		if serial, _ := t.log.serialAt(offset); string(first) == string(serial) {
			return false
		}
	}
	t.slots[slot] = uint64(offset+1)<<tagBits | tag
	return true
}

// serialAt returns the serial number stored at offset and the offset of the
// next entry.
func (s *serialLog) serialAt(offset int) (serial []byte, next int) {
	n, width := binary.Uvarint(s.data[offset:])
	next = offset + width + int(n)
	return s.data[offset+width : next], next
}
