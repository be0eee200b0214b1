// Package pdfium inspects, draws and binds PDFs and pictures with PDFium, which is built in as WebAssembly.
//
// PDFium runs in a child process, which is this program started again. WebAssembly cannot be
// interrupted, so a heavy page would otherwise stop the garbage collector, and with it the screen.
// The child reads only the files that it is told to, and PDFium itself sees no file system.
//
// process.go and bind.go run in the parent. The files whose names start with "child" run in the child.
package pdfium

import (
	"context"
	"encoding/gob"
	"errors"
	"image"
	"io"
	"os"
	"os/exec"
	"time"

	"thuky/data/fault"
	"thuky/meeting"
	"thuky/meeting/lang"
)

// A failure is the reason why a file cannot be used. The zero value means success.
type failure int

// Every error about a file wraps one of these reasons.
const (
	ErrDamaged failure = iota + 1
	ErrLocked
	ErrTooLong
	ErrTooHeavy
	ErrTooSlow
	errNotStarted
)

func (f failure) Error() string { return f.about("the file").Error() }

var failures = map[failure]lang.Text{
	ErrDamaged: {
		"Tệp “%s” bị hỏng nên không đọc được. Hãy xin lại tệp, hoặc mở rồi lưu lại thành PDF.",
		"“%s” is damaged and cannot be read. Ask for the file again, or open it and save it as a new PDF.",
	},
	ErrLocked: {
		"Tệp “%s” có mật khẩu. Hãy mở tệp rồi lưu một bản không có mật khẩu.",
		"“%s” needs a password. Open it and save a copy without one.",
	},
	ErrTooLong: {
		"Tệp “%s” có hơn 2.000 trang. Hãy tách thành các tệp ngắn hơn.",
		"“%s” has more than 2,000 pages. Split it into shorter files.",
	},
	ErrTooHeavy: {
		"Tệp “%s” cần quá nhiều bộ nhớ. Hãy lưu một bản nhẹ hơn, hoặc mở bằng phần mềm khác.",
		"“%s” needs too much memory. Save a simpler copy, or open it in another program.",
	},
	ErrTooSlow: {
		"Một trang của tệp “%s” mất quá lâu để đọc. Hãy lưu một bản nhẹ hơn, hoặc mở bằng phần mềm khác.",
		"A page of “%s” takes too long to read. Save a simpler copy, or open it in another program.",
	},
	errNotStarted: {
		"Chưa đọc được “%s” vì phần đọc PDF không khởi động được. Hãy đóng bớt phần mềm khác rồi thử lại.",
		"Cannot read “%s”, because the PDF reader did not start. Close other programs, then try again.",
	},
}

// about returns the error that reports f for the file with the given name.
func (f failure) about(name string) error {
	return lang.Errorf(f, failures[f], fault.OneLine(name))
}

// A Source is a PDF or a picture.
type Source struct {
	Name      string // how messages and bookmarks refer to it
	Path      string // of the file, unless Content is set
	Content   []byte
	IsPicture bool
}

// SourceOf returns the Source for an attachment whose bytes are at path.
func SourceOf(a meeting.Attachment, path string) Source {
	return Source{Name: a.Title, Path: path, IsPicture: a.File.IsPicture()}
}

// A Summary describes the pages of a Source.
type Summary struct {
	Pages    int
	Portrait string // see [meeting.File]
	// LacksFonts is true if the first pages have letters beyond Latin-1 in a font that the
	// file does not embed. PDFium leaves those blank.
	LacksFonts bool
	// HidesLayers is true if the file has a layer that may be hidden. Do not bind such a file: the list
	// of layers would be lost, and all of them would appear.
	HidesLayers bool
}

// A task is a type of request.
type task int

const (
	inspectTask task = iota
	drawTask
	appendTask // add the pages of a source to the document that is being bound
	saveTask   // send that document
	resaveTask // send a source without its unused objects
)

// A request is a message to the child.
type request struct {
	Task   task
	Source Source
	Page   int // the index of the page to draw
	Total  int // the number of pages of the bound document
}

// A reply is a message from the child. A request gets any number of them, of which the last is Done.
type reply struct {
	Done    bool
	Failure failure
	Summary Summary
	Page    *image.RGBA
	Bound   int    // the number of pages that the bound document has so far
	Data    []byte // the next bytes of a document
}

// DefaultPatience is how long the child may work on one page.
const DefaultPatience = 20 * time.Second

// A Process is the child, which starts when it is first needed and again after a failure. The zero
// value is ready for use, by one goroutine at a time. Call Close to end the child.
type Process struct {
	Patience time.Duration // replaces DefaultPatience, unless it is 0

	cmd      *exec.Cmd
	requests *gob.Encoder
	replies  *gob.Decoder
}

// Inspect returns the Summary of s, or an error if s cannot be shown and bound.
func (p *Process) Inspect(ctx context.Context, s Source) (Summary, error) {
	r, err := p.call(ctx, request{Task: inspectTask, Source: s}, nil)
	return r.Summary, err
}

// The largest size at which a page is drawn, in pixels. A portrait page has the full width.
const screenWidth, screenHeight, portraitHeight = 1920, 1080, 4320

// Draw returns the page of s with the given index, on white.
func (p *Process) Draw(ctx context.Context, s Source, page int) (*image.RGBA, error) {
	r, err := p.call(ctx, request{Task: drawTask, Source: s, Page: page}, nil)
	return r.Page, err
}

// Close ends the child, if it is running.
func (p *Process) Close() {
	if p.cmd != nil {
		_ = p.cmd.Process.Kill() // it has nothing to save, and may have ended already
		_ = p.cmd.Wait()
		p.cmd = nil
	}
}

// call sends a request, and returns its last reply. It passes the earlier ones to onReply, which may be nil.
// After any error the child is ended, because PDFium may be left in disorder.
func (p *Process) call(ctx context.Context, req request, onReply func(reply) error) (last reply, err error) {
	err = p.start()
	if err == nil {
		last, err = p.exchange(ctx, req, onReply)
	}
	if err == nil {
		return last, nil
	}

	p.Close()
	if f, ok := errors.AsType[failure](err); ok {
		err = f.about(req.Source.Name)
	}
	return reply{}, err
}

func (p *Process) exchange(ctx context.Context, req request, onReply func(reply) error) (reply, error) {
	if p.requests.Encode(req) != nil {
		return reply{}, errNotStarted
	}

	patience := p.Patience
	if patience == 0 {
		patience = DefaultPatience
	}
	for {
		r, err := p.receive(ctx, patience)
		if err == nil && !r.Done && onReply != nil {
			err = onReply(r)
		}
		if err != nil || r.Done {
			return r, err
		}
	}
}

// receive returns the next reply. It kills the child if that takes too long, or if ctx ends.
func (p *Process) receive(ctx context.Context, patience time.Duration) (r reply, err error) {
	limited, cancel := context.WithTimeout(ctx, patience)
	defer cancel()

	child := p.cmd.Process
	stop := context.AfterFunc(limited, func() { _ = child.Kill() }) // it may have ended already
	err = p.replies.Decode(&r)

	switch isSpared := stop(); {
	case !isSpared && ctx.Err() != nil:
		return r, ctx.Err()
	case !isSpared:
		return r, ErrTooSlow
	case err != nil: // the child ran out of memory
		return r, ErrTooHeavy
	case r.Failure != 0:
		return r, r.Failure
	}
	return r, nil
}

// start starts the child unless it is running, and waits until it has loaded PDFium.
func (p *Process) start() error {
	if p.cmd != nil {
		return nil
	}
	program, err := os.Executable()
	cmd := exec.Command(program)
	cmd.Env = append(os.Environ(), childVariable+"=1")
	in, inErr := cmd.StdinPipe()
	out, outErr := cmd.StdoutPipe()
	if errors.Join(err, inErr, outErr) != nil || cmd.Start() != nil {
		return errNotStarted
	}
	p.cmd, p.requests, p.replies = cmd, gob.NewEncoder(in), gob.NewDecoder(out)

	// The first start on a computer compiles PDFium. Nothing cancels that, or it might never finish.
	const startPatience = 5 * time.Minute
	if _, err := p.receive(context.Background(), startPatience); err != nil {
		return errNotStarted
	}
	return nil
}

// copyTo returns a function that writes the data of each reply to w.
func copyTo(w io.Writer) func(reply) error {
	return func(r reply) error {
		_, err := w.Write(r.Data)
		return err
	}
}
