package pages

import (
	"bytes"
	"errors"
	"fmt"
	"io"

	"thuky/data/fault"
)

// Check walks the whole tree of a bbolt file, and hands on what it finds. lost says that one of the two head pages cannot be
// read. An error other than ErrNotDatabase says what is rotten.
func Check(r io.ReaderAt, size int64, visit Visit) (lost bool, err error) {
	head, lost, err := FindHead(r, size)
	if err != nil {
		return lost, err
	}
	return lost, errors.Join(Walk(r, size, head, visit)...)
}

// Visit is given each key and its bucket; for a bucket itself that is "".
type Visit func(bucket string, e Element)

// Walk visits all that a head reaches, as far as it can be read, and gives what is rotten.
func Walk(r io.ReaderAt, size int64, head HeadPage, visit Visit) []error {
	x := examination{r: r, size: size, head: head, visit: visit}
	x.run()
	return x.faults
}

// examination is one walk over all pages that a head reaches.
type examination struct {
	r      io.ReaderAt
	size   int64
	head   HeadPage
	visit  Visit
	seen   []bool // by page: reached, or known to be free
	faults []error
}

func (x *examination) fault(format string, args ...any) {
	if len(x.faults) < mostFaults {
		x.faults = append(x.faults, fmt.Errorf(format, args...))
	}
}

func (x *examination) run() {
	h := x.head
	if h.PageSize < smallestPageSize || h.PageSize > largestPageSize || h.Pages < 4 || h.Pages > uint64(x.size)/h.PageSize {
		x.fault("the file is cut short: %d bytes, should be %d pages of %d", x.size, h.Pages, h.PageSize)
		return
	}
	x.seen = make([]bool, h.Pages)
	x.seen[0], x.seen[1] = true, true
	x.tree("", h.Root, nil, nil, 0)
	x.freelist()
}

// read reads a page that nothing else may reach.
func (x *examination) read(id uint64) (page, bool) {
	if id < 2 || id >= x.head.Pages {
		x.fault("page %d is outside the file", id)
		return page{}, false
	}
	first := make([]byte, x.head.PageSize)
	if _, err := x.r.ReadAt(first, int64(id*x.head.PageSize)); err != nil {
		x.fault("page %d: %w", id, err)
		return page{}, false
	}
	p, own, overflow := parsePage(first)
	if own != id || uint64(overflow) >= x.head.Pages-id {
		x.fault("page %d calls itself page %d, with %d more", id, own, overflow)
		return page{}, false
	}
	for i := id; i <= id+uint64(overflow); i++ {
		if x.seen[i] {
			x.fault("page %d is reached twice", i)
			return page{}, false
		}
		x.seen[i] = true
	}
	if overflow == 0 {
		return p, true
	}
	p.data = make([]byte, (uint64(overflow)+1)*x.head.PageSize)
	if _, err := x.r.ReadAt(p.data, int64(id*x.head.PageSize)); err != nil {
		x.fault("page %d: %w", id, err)
		return page{}, false
	}
	return p, true
}

// tree walks the pages of a bucket below id, whose keys lie in [low, high).
func (x *examination) tree(bucket string, id uint64, low, high []byte, depth int) {
	p, ok := x.read(id)
	if !ok {
		return
	}
	all, err := p.elements()
	switch {
	case err != nil:
		x.fault("page %d: %w", id, err)
		return
	case p.flags != leafPage && p.flags != branchPage, depth > deepestTree, p.flags == branchPage && p.count == 0:
		x.fault("page %d has no place in a tree (flags %x, depth %d)", id, p.flags, depth)
		return
	case len(all) > 0 && (bytes.Compare(all[0].Key, low) < 0 || high != nil && bytes.Compare(all[len(all)-1].Key, high) >= 0):
		x.fault("page %d holds keys of another", id)
		return
	}
	if p.flags == leafPage {
		x.leaf(bucket, all, depth)
		return
	}
	for i, e := range all {
		end := high
		if i+1 < len(all) {
			end = all[i+1].Key
		}
		x.tree(bucket, e.child, e.Key, end, depth+1)
	}
}

// leaf visits keys, and the buckets among them.
func (x *examination) leaf(bucket string, all []Element, depth int) {
	for _, e := range all {
		x.visit(bucket, e)
		if e.flags&^bucketElement != 0 {
			x.fault("an element of bucket %q has flags %x", bucket, e.flags)
		}
		if e.flags&bucketElement == 0 {
			continue
		}
		name := string(e.Key)
		root, inline, err := e.bucket()
		if err != nil || bucket != "" {
			// No schema of this program has a bucket in a bucket.
			x.fault("bucket %.80q in %.80q: %w", name, bucket, errors.Join(err, fault.ErrDamaged))
			continue
		}
		if root != 0 {
			x.tree(name, root, nil, nil, depth+1)
			continue
		}
		inside, err := inline.elements()
		if err != nil {
			x.fault("bucket %q: %w", name, err)
			continue
		}
		x.leaf(name, inside, depth+1)
	}
}

// freelist checks that every page is either reached or free, and none both: what a changed pointer reaches in the
// place of the newest page is an older state of it, sound in itself.
func (x *examination) freelist() {
	if x.head.Freelist == NoFreelist {
		return
	}
	p, ok := x.read(x.head.Freelist)
	if !ok {
		return
	}
	count, at := uint64(p.count), HeaderSize
	if p.flags != freelistPage {
		x.fault("page %d is no list of free pages", x.head.Freelist)
		return
	}
	if count == manyFreePages {
		count, at = order.Uint64(p.data[at:]), at+8
	}
	if count > uint64(len(p.data)-at)/8 {
		x.fault("the list of free pages reaches outside its page")
		return
	}
	for i := range int(count) {
		id := order.Uint64(p.data[at+8*i:])
		if id < 2 || id >= x.head.Pages || x.seen[id] {
			x.fault("page %d cannot be free", id)
			continue
		}
		x.seen[id] = true
	}
	for id, seen := range x.seen {
		if !seen {
			x.fault("page %d is neither reached nor free", id)
		}
	}
}
