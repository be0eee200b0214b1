package pages

import (
	"bytes"
	"errors"
	"fmt"
	"io"

	"thuky/data/fault"
)

// Check walks every page of a bbolt file and calls visit for each key. The
// boolean is true if one of the two meta pages is unreadable. Any error other
// than fault.ErrNotDatabase describes corruption.
func Check(r io.ReaderAt, size int64, visit Visit) (lost bool, err error) {
	head, lost, err := FindHead(r, size)
	if err != nil {
		return lost, err
	}
	return lost, errors.Join(Walk(r, size, head, visit)...)
}

// A Visit is called for each leaf element, with the name of its bucket. For a
// top-level element, which is itself a bucket, the name is "".
type Visit func(bucket string, e Element)

// Walk calls visit for every readable key that is reachable from head. It
// returns an error for each corruption that it finds, up to 100.
func Walk(r io.ReaderAt, size int64, head HeadPage, visit Visit) []error {
	w := walker{r: r, size: size, head: head, visit: visit}
	w.walkFile()
	return w.errs
}

// A walker holds the state of one walk over the pages of a tree.
type walker struct {
	r     io.ReaderAt
	size  int64
	head  HeadPage
	visit Visit
	seen  []bool // by page ID: already visited, or on the freelist
	errs  []error
}

// errorf records an error, unless there are already maxErrors.
func (w *walker) errorf(format string, args ...any) {
	if len(w.errs) < maxErrors {
		w.errs = append(w.errs, fmt.Errorf(format, args...))
	}
}

// walkFile checks the file size, and then walks the tree and the freelist.
func (w *walker) walkFile() {
	h := w.head
	validPageSize := h.PageSize >= minPageSize && h.PageSize <= maxPageSize
	if !validPageSize || h.Pages < 4 || h.Pages > uint64(w.size)/h.PageSize {
		w.errorf("the file is cut short: %d bytes, should be %d pages of %d", w.size, h.Pages, h.PageSize)
		return
	}
	w.seen = make([]bool, h.Pages)
	w.seen[0], w.seen[1] = true, true
	w.walkTree("", h.Root, nil, nil, 0)
	w.checkFreelist()
}

// readPage reads the page id with its overflow and marks them as seen. It
// records an error and returns false if the page is invalid or was seen before.
func (w *walker) readPage(id uint64) (page, bool) {
	if id < 2 || id >= w.head.Pages {
		w.errorf("page %d is outside the file", id)
		return page{}, false
	}

	first := make([]byte, w.head.PageSize)
	if _, err := w.r.ReadAt(first, int64(id*w.head.PageSize)); err != nil {
		w.errorf("page %d: %w", id, err)
		return page{}, false
	}
	p, storedID, overflow := parsePage(first)
	if storedID != id || uint64(overflow) >= w.head.Pages-id {
		w.errorf("page %d calls itself page %d, with %d more", id, storedID, overflow)
		return page{}, false
	}

	for i := id; i <= id+uint64(overflow); i++ {
		if w.seen[i] {
			w.errorf("page %d is reached twice", i)
			return page{}, false
		}
		w.seen[i] = true
	}

	if overflow == 0 {
		return p, true
	}
	p.data = make([]byte, (uint64(overflow)+1)*w.head.PageSize)
	if _, err := w.r.ReadAt(p.data, int64(id*w.head.PageSize)); err != nil {
		w.errorf("page %d: %w", id, err)
		return page{}, false
	}
	return p, true
}

// walkTree walks the subtree of bucket that is rooted at the page id. Its keys
// must be in [low, high); a nil high means no upper bound.
func (w *walker) walkTree(bucket string, id uint64, low, high []byte, depth int) {
	p, ok := w.readPage(id)
	if !ok {
		return
	}
	elements, err := p.parseElements()
	switch {
	case err != nil:
		w.errorf("page %d: %w", id, err)
		return
	case p.flags != leafPage && p.flags != branchPage, depth > maxTreeDepth, p.flags == branchPage && p.count == 0:
		w.errorf("page %d has no place in a tree (flags %x, depth %d)", id, p.flags, depth)
		return
	case !keysInRange(elements, low, high):
		w.errorf("page %d holds keys of another", id)
		return
	}
	if p.flags == leafPage {
		w.walkLeaf(bucket, elements, depth)
		return
	}
	for i, e := range elements {
		end := high
		if i+1 < len(elements) {
			end = elements[i+1].Key
		}
		w.walkTree(bucket, e.child, e.Key, end, depth+1)
	}
}

// keysInRange reports whether the sorted keys of elements are in [low, high).
// A nil high means no upper bound.
func keysInRange(elements []Element, low, high []byte) bool {
	if len(elements) == 0 {
		return true
	}
	belowHigh := high == nil || bytes.Compare(elements[len(elements)-1].Key, high) < 0
	return belowHigh && bytes.Compare(elements[0].Key, low) >= 0
}

// walkLeaf visits the elements of a leaf and descends into those that are
// buckets.
func (w *walker) walkLeaf(bucket string, elements []Element, depth int) {
	for _, e := range elements {
		w.visit(bucket, e)
		if e.flags&^bucketElement != 0 {
			w.errorf("an element of bucket %q has flags %x", bucket, e.flags)
		}
		if e.flags&bucketElement == 0 {
			continue
		}
		name := string(e.Key)
		root, inline, err := e.parseBucket()
		if err != nil || bucket != "" {
			// No schema of this program has nested buckets.
			w.errorf("bucket %.80q in %.80q: %w", name, bucket, errors.Join(err, fault.ErrDamaged))
			continue
		}
		if root != 0 {
			w.walkTree(name, root, nil, nil, depth+1)
			continue
		}
		inside, err := inline.parseElements()
		if err != nil {
			w.errorf("bucket %q: %w", name, err)
			continue
		}
		w.walkLeaf(name, inside, depth+1)
	}
}

// checkFreelist checks that every page is either reachable or free, but not
// both. This detects a corrupt pointer to an older version of a page, which
// would look valid by itself.
func (w *walker) checkFreelist() {
	if w.head.Freelist == NoFreelist {
		return
	}
	p, ok := w.readPage(w.head.Freelist)
	if !ok {
		return
	}

	count, offset := uint64(p.count), HeaderSize
	if p.flags != freelistPage {
		w.errorf("page %d is no list of free pages", w.head.Freelist)
		return
	}
	if count == freelistCountOverflow {
		count, offset = byteOrder.Uint64(p.data[offset:]), offset+8
	}
	if count > uint64(len(p.data)-offset)/8 {
		w.errorf("the list of free pages reaches outside its page")
		return
	}

	for i := range int(count) {
		id := byteOrder.Uint64(p.data[offset+8*i:])
		if id < 2 || id >= w.head.Pages || w.seen[id] {
			w.errorf("page %d cannot be free", id)
			continue
		}
		w.seen[id] = true
	}

	for id, seen := range w.seen {
		if !seen {
			w.errorf("page %d is neither reached nor free", id)
		}
	}
}
