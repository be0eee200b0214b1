// Package pages reads the pages of a bbolt file that may be corrupt. bbolt maps
// the file into memory and trusts its contents, so a corrupt page can cause a
// panic, an endless loop or a stack overflow. This package checks every number
// before using it and never visits a page twice.
//
// [Check] validates a whole file. [FindHead], [Trees] and [Walk] let callers
// recover data from a damaged one. "Head page" in the API means one of bbolt's
// two meta pages.
//
// A page consists of a header (ID, flags, element count and overflow count),
// the elements, and then their keys and values, packed without gaps.
//
// The package does not interpret keys or values. Within the module it may
// import only data/fault.
//
// Its tests are in data/store/corruption_test.go and data/verify_test.go.
package pages

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/fnv"
	"io"
	"slices"

	"thuky/data/fault"
)

// HeaderSize is the size in bytes of every page's header. HeadSize is the
// number of bytes in use at the start of a meta page.
const (
	HeaderSize = 16
	HeadSize   = HeaderSize + metaSize
)

// NoFreelist is the value of HeadPage.Freelist if the file has no freelist.
const NoFreelist = ^uint64(0)

const (
	elementSize           = 16 // the same for leaf and branch elements
	bucketHeaderSize      = 16
	metaSize              = 64
	branchPage            = 0x01
	leafPage              = 0x02
	freelistPage          = 0x10
	bucketElement         = 0x01
	boltMagic             = 0xED0CDAED
	boltVersion           = 2
	maxPageSize           = 1 << 24
	minPageSize           = 1 << 10
	freelistCountOverflow = 0xFFFF // means that the real count is in the first element
	maxTreeDepth          = 64     // even with 2 keys a page, a tree this deep fills any disk
	maxErrors             = 100
)

var byteOrder = binary.NativeEndian // bbolt writes in native byte order

// A HeadPage is one of the two meta pages of a bbolt file, which locate all other
// pages. Commits write to the two alternately.
type HeadPage struct {
	id       uint64
	PageSize uint64 // in bytes
	Root     uint64 // page ID of the root bucket
	Freelist uint64 // page ID of the freelist, or NoFreelist
	Pages    uint64 // number of pages allocated
	Tx       uint64 // ID of the transaction that wrote this page
}

// ReadHead reads the bbolt meta page at offset. The first boolean reports
// whether the page has bbolt's magic number. The second reports whether its
// version and checksum are correct too.
func ReadHead(r io.ReaderAt, offset int64) (h HeadPage, hasMagic, valid bool) {
	var b [HeadSize]byte
	if _, err := r.ReadAt(b[:], offset); err != nil {
		return HeadPage{}, false, false
	}
	m := b[HeaderSize:]
	sum := fnv.New64a()
	_, _ = sum.Write(m[:metaSize-8]) // a hash never fails
	hasMagic = byteOrder.Uint32(m) == boltMagic
	valid = hasMagic && byteOrder.Uint32(m[4:]) == boltVersion && byteOrder.Uint64(m[metaSize-8:]) == sum.Sum64()
	return HeadPage{
		id:       byteOrder.Uint64(b[:]),
		PageSize: uint64(byteOrder.Uint32(m[8:])),
		Root:     byteOrder.Uint64(m[16:]),
		Freelist: byteOrder.Uint64(m[32:]),
		Pages:    byteOrder.Uint64(m[40:]),
		Tx:       byteOrder.Uint64(m[48:]),
	}, hasMagic, valid
}

// FindHead returns the meta page that bbolt will use, of the two in the file.
// The boolean is true if the other one is unreadable or is a misplaced copy of
// this one. The error is fault.ErrNotDatabase if no page has bbolt's magic
// number.
func FindHead(r io.ReaderAt, size int64) (h HeadPage, lost bool, err error) {
	first, hasMagic, valid := ReadHead(r, 0)
	if valid {
		second, _, ok := ReadHead(r, int64(first.PageSize))
		lost = !ok || first.id != 0 || second.id != 1 || first.Tx == second.Tx
		if ok && second.Tx > first.Tx {
			return second, lost, nil
		}
		return first, lost, nil
	}
	for offset := int64(minPageSize); offset <= maxPageSize && offset < size; offset *= 2 {
		second, secondHasMagic, ok := ReadHead(r, offset)
		hasMagic = hasMagic || secondHasMagic
		if ok && int64(second.PageSize) == offset {
			return second, true, nil
		}
	}
	if hasMagic {
		return HeadPage{}, true, errors.New("both head pages are unreadable")
	}
	return HeadPage{}, true, fault.ErrNotDatabase
}

// Trees returns the valid meta pages of a bbolt file, newest first. The older
// one describes the tree before the last commit, which stays intact until the
// next commit. The boolean is true if a meta page is unreadable, so a newer
// tree may have existed.
func Trees(r io.ReaderAt, size int64) (trees []HeadPage, lost bool) {
	newest, lost, err := FindHead(r, size)
	if err != nil || newest.PageSize < minPageSize {
		return nil, true
	}
	for _, offset := range []int64{0, int64(newest.PageSize)} {
		if head, _, valid := ReadHead(r, offset); valid && head.PageSize == newest.PageSize {
			head.Pages = min(head.Pages, uint64(size)/head.PageSize) // the file may be truncated
			trees = append(trees, head)
		}
	}
	slices.SortFunc(trees, func(a, b HeadPage) int { return cmp.Compare(b.Tx, a.Tx) })
	return trees, lost
}

// A page is a bbolt page together with its overflow pages.
type page struct {
	flags, count uint16
	data         []byte
}

// parsePage parses the header at the start of b. The caller must check that id
// is the expected one.
func parsePage(b []byte) (p page, id uint64, overflow uint32) {
	p = page{flags: byteOrder.Uint16(b[8:]), count: byteOrder.Uint16(b[10:]), data: b}
	return p, byteOrder.Uint64(b), byteOrder.Uint32(b[12:])
}

// An Element is an entry of a page. In a leaf it has a key and a value. In a
// branch it points to the child page whose keys start at Key.
type Element struct {
	flags      uint32
	child      uint64
	Key, Value []byte
}

// elementAt parses element i and checks that it is within the page. offset is
// the position of its key in the page.
func (p page) elementAt(i int) (e Element, offset int, err error) {
	at := HeaderSize + i*elementSize
	if at+elementSize > len(p.data) {
		return Element{}, 0, fmt.Errorf("element %d lies outside its page", i)
	}
	header := p.data[at : at+elementSize]
	var pos, keySize, valueSize uint64
	if p.flags == leafPage {
		e.flags, pos = byteOrder.Uint32(header), uint64(byteOrder.Uint32(header[4:]))
		keySize, valueSize = uint64(byteOrder.Uint32(header[8:])), uint64(byteOrder.Uint32(header[12:]))
	} else {
		pos, keySize = uint64(byteOrder.Uint32(header)), uint64(byteOrder.Uint32(header[4:]))
		e.child = byteOrder.Uint64(header[8:])
	}
	begin, size := uint64(at)+pos, uint64(len(p.data))
	if keySize == 0 || begin > size || keySize > size-begin || valueSize > size-begin-keySize {
		return Element{}, 0, fmt.Errorf("element %d reaches outside its page", i)
	}
	e.Key = p.data[begin : begin+keySize : begin+keySize]
	e.Value = p.data[begin+keySize : begin+keySize+valueSize : begin+keySize+valueSize]
	return e, int(begin), nil
}

// parseElements returns all elements of the page. It checks that the keys are
// in order and packed exactly as bbolt packs them. A corrupt count or length
// breaks the packing, and would otherwise hide events silently.
func (p page) parseElements() ([]Element, error) {
	elements := make([]Element, 0, min(int(p.count), len(p.data)/elementSize))
	next := HeaderSize + int(p.count)*elementSize
	for i := range int(p.count) {
		e, offset, err := p.elementAt(i)
		switch {
		case err != nil:
			return nil, err
		case offset != next:
			return nil, fmt.Errorf("element %d is not where it should be", i)
		case i > 0 && bytes.Compare(elements[i-1].Key, e.Key) >= 0:
			return nil, fmt.Errorf("element %d is out of order", i)
		}
		elements, next = append(elements, e), next+len(e.Key)+len(e.Value)
	}
	return elements, nil
}

// parseBucket parses the value of a bucket element. It returns the ID of the
// bucket's root page, or 0 and the page itself for an inline bucket.
func (e Element) parseBucket() (root uint64, inline page, err error) {
	if len(e.Value) < bucketHeaderSize {
		return 0, page{}, errors.New("a bucket is cut short")
	}
	root = byteOrder.Uint64(e.Value)
	if root != 0 {
		return root, page{}, nil
	}
	b := e.Value[bucketHeaderSize:]
	if len(b) < HeaderSize {
		return 0, page{}, errors.New("a small bucket is cut short")
	}
	inline, _, _ = parsePage(b)
	if inline.flags != leafPage {
		return 0, page{}, errors.New("a small bucket has no page")
	}
	return 0, inline, nil
}
