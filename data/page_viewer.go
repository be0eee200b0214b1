package data

import (
	"context"
	"errors"
	"image"
	"slices"
	"time"

	"thuky/data/attachments"
	"thuky/data/pdfium"
	"thuky/meeting"
)

// A PageViewer draws the pages of attachments for all the displays of one process. It starts PDFium only
// when the first page is asked for.
type PageViewer struct {
	folders []attachments.Folder
	open    context.Context
	close   context.CancelFunc

	turn    chan struct{} // holds a token while the fields below are in use
	reader  pdfium.Process
	recent  []drawnPage       // newest first
	tooHard map[pageKey]error // the pages that must not be tried again
	checked string            // the path of the last file whose hash was checked
}

type pageKey struct {
	sum  string
	page int
}

type drawnPage struct {
	pageKey
	picture *image.RGBA
}

// NewPageViewer returns a PageViewer for the attachments beside the given databases. The caller must close it.
func NewPageViewer(databases ...string) *PageViewer {
	v := &PageViewer{turn: make(chan struct{}, 1), tooHard: map[pageKey]error{}}
	v.open, v.close = context.WithCancel(context.Background())
	for _, path := range databases {
		v.folders = append(v.folders, attachments.Beside(path))
	}
	return v
}

// Page returns the page of a with the given index, which the caller must not modify. If ctx ends, a page
// that is being drawn gets one more second, because that is usually quicker than restarting PDFium.
func (v *PageViewer) Page(ctx context.Context, a meeting.Attachment, page int) (*image.RGBA, error) {
	select {
	case v.turn <- struct{}{}:
		defer func() { <-v.turn }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	if err := errors.Join(ctx.Err(), v.open.Err()); err != nil {
		return nil, err
	}

	const pagesKept = 3
	key := pageKey{a.File.Sum, page}
	if at := slices.IndexFunc(v.recent, func(d drawnPage) bool { return d.pageKey == key }); at >= 0 {
		return v.recent[at].picture, nil
	}
	if err := v.tooHard[key]; err != nil {
		return nil, err
	}

	drawing, cancel := context.WithCancel(v.open)
	defer cancel()
	defer context.AfterFunc(ctx, func() { time.AfterFunc(time.Second, cancel) })()
	picture, err := v.draw(drawing, a, page)
	if errors.Is(err, pdfium.ErrTooSlow) || errors.Is(err, pdfium.ErrTooHeavy) {
		v.tooHard[key] = err
	}
	if err == nil {
		v.recent = append([]drawnPage{{key, picture}}, v.recent[:min(len(v.recent), pagesKept-1)]...)
	}
	return picture, err
}

func (v *PageViewer) draw(ctx context.Context, a meeting.Attachment, page int) (*image.RGBA, error) {
	at := max(0, slices.IndexFunc(v.folders, func(f attachments.Folder) bool { return f.Has(a.File) }))
	path := v.folders[at].Path(a.File)
	if path != v.checked {
		if err := v.folders[at].Check(a); err != nil {
			return nil, err
		}
		v.checked = path
	}

	picture, err := v.reader.Draw(ctx, pdfium.SourceOf(a, path), page)
	if err != nil {
		v.checked = "" // the file may have gone
	}
	return picture, err
}

// Close ends PDFium. It does not wait if that is still starting.
func (v *PageViewer) Close() {
	v.close()
	ended := make(chan struct{})
	go func() {
		v.turn <- struct{}{}
		v.reader.Close()
		<-v.turn
		close(ended)
	}()

	select {
	case <-ended:
	case <-time.After(time.Second / 2):
	}
}
