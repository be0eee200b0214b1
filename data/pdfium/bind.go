package pdfium

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strconv"
	"strings"
	"unicode/utf16"

	"thuky/data/disk"
	"thuky/meeting/lazy"
)

// A Book is a list of sources to bind as one PDF.
type Book struct {
	Title string
	Parts []Source
	Pages int // of all the parts together
}

// Bind writes b to w, with a number below each page and a bookmark for each part. Stamps and the values in
// forms become part of their pages. Signatures, links and comments are lost.
//
// Bind keeps a temporary file in the folder scratch. It calls progress with the number of pages done.
func (p *Process) Bind(ctx context.Context, w io.Writer, b Book, scratch string, progress func(pages int)) error {
	defer p.Close() // the child never gives memory back

	var marks []bookmark
	var bound int
	for _, part := range b.Parts {
		marks = append(marks, bookmark{part.Name, bound})
		_, err := p.call(ctx, request{Task: appendTask, Source: part, Total: b.Pages}, func(r reply) error {
			if r.Bound > bound {
				bound = r.Bound
				progress(bound)
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	if bound != b.Pages { // the contents would be wrong
		return ErrDamaged.about(b.Title)
	}

	draft, err := os.CreateTemp(scratch, disk.Beside)
	if err != nil {
		return err
	}
	defer func() {
		p.Close() // Windows cannot remove an open file
		_ = disk.Remove(draft.Name())
	}()
	whole := Source{Name: b.Title, Path: draft.Name()}
	_, err = p.call(ctx, request{Task: saveTask, Source: whole}, copyTo(draft))
	if err := errors.Join(err, draft.Close()); err != nil {
		return err
	}

	// The draft still has the text of comments, in objects to which nothing refers.
	out := &outlineWriter{w: w}
	if _, err := p.call(ctx, request{Task: resaveTask, Source: whole}, copyTo(out)); err != nil {
		return err
	}
	return out.appendOutline(b.Title, marks)
}

// A bookmark leads to the page with the given index.
type bookmark struct {
	title string
	page  int
}

// An outlineWriter passes on a document that PDFium has created, and then appends bookmarks as an
// incremental update. PDFium cannot write them.
type outlineWriter struct {
	w          io.Writer
	size       int
	head, tail []byte // the list of pages is near the start, and the trailer is at the end
}

func (o *outlineWriter) Write(data []byte) (int, error) {
	const headSize, tailSize = 4 << 20, 4 << 10
	o.size += len(data)
	o.head = append(o.head, data[:min(len(data), headSize-len(o.head))]...)
	o.tail = append(o.tail, data[max(0, len(data)-tailSize):]...)
	o.tail = o.tail[max(0, len(o.tail)-tailSize):]
	return o.w.Write(data)
}

var (
	pagesPattern     = lazy.Regexp(`(\d+) 0 obj\s*<</Count \d+/Kids\[([^\]]*)\]`)
	referencePattern = lazy.Regexp(`\d+ 0 R`)
	trailerPattern   = lazy.Regexp(`(?s)trailer.*/Size (\d+).*(/ID\s*\[[^\]]*\]).*startxref\s+(\d+)\s+%%EOF\s*$`)
)

// appendOutline writes the bookmarks, and a catalogue that shows them and makes no claim to be PDF/A.
func (o *outlineWriter) appendOutline(title string, marks []bookmark) error {
	tree, trailer := pagesPattern().FindSubmatch(o.head), trailerPattern().FindSubmatch(o.tail)
	if tree == nil || trailer == nil {
		return ErrDamaged.about(title)
	}
	pages := referencePattern().FindAll(tree[2], -1)
	if len(pages) <= marks[len(marks)-1].page {
		return ErrDamaged.about(title)
	}

	catalogue, _ := strconv.Atoi(string(trailer[1])) // the pattern allows only digits
	info, outline, first := catalogue+1, catalogue+2, catalogue+3
	objects := []string{
		fmt.Sprintf("/Type/Catalog/Pages %s 0 R/PageMode/UseOutlines/Outlines %d 0 R", tree[1], outline),
		"/Title" + textString(title),
		fmt.Sprintf("/Type/Outlines/Count %d/First %d 0 R/Last %d 0 R", len(marks), first, first+len(marks)-1),
	}
	for i, mark := range marks {
		entry := fmt.Sprintf("/Title%s/Parent %d 0 R/Dest[%s/Fit]", textString(mark.title), outline, pages[mark.page])
		if i > 0 {
			entry += fmt.Sprintf("/Prev %d 0 R", first+i-1)
		}
		if i < len(marks)-1 {
			entry += fmt.Sprintf("/Next %d 0 R", first+i+1)
		}
		objects = append(objects, entry)
	}

	var update bytes.Buffer
	index := fmt.Appendf(nil, "xref\n0 1\n0000000000 65535 f \n%d %d\n", catalogue, len(objects))
	for i, entries := range objects {
		index = fmt.Appendf(index, "%010d 00000 n \n", o.size+update.Len())
		fmt.Fprintf(&update, "%d 0 obj\n<<%s>>\nendobj\n", catalogue+i, entries)
	}
	fmt.Fprintf(&update, "%strailer\n<</Size %d/Root %d 0 R/Info %d 0 R%s/Prev %s>>\nstartxref\n%d\n%%%%EOF\n",
		index, catalogue+len(objects), catalogue, info, trailer[2], trailer[3], o.size+update.Len())
	_, err := update.WriteTo(o.w)
	return err
}

// textString returns s as a PDF string in hexadecimal, in which no character has a special meaning.
func textString(s string) string {
	var b strings.Builder
	for _, unit := range utf16.Encode([]rune(s)) {
		fmt.Fprintf(&b, "%04X", unit)
	}
	return "<FEFF" + b.String() + ">"
}
