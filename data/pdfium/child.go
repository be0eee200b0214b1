package pdfium

import (
	"bufio"
	"context"
	"encoding/gob"
	"errors"
	"io"
	"os"
	"os/signal"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"time"

	library "github.com/klippa-app/go-pdfium"
	pdferrors "github.com/klippa-app/go-pdfium/errors"
	"github.com/klippa-app/go-pdfium/references"
	"github.com/klippa-app/go-pdfium/requests"
	"github.com/klippa-app/go-pdfium/webassembly"
	"github.com/tetratelabs/wazero"
	"github.com/tetratelabs/wazero/api"
	"github.com/tetratelabs/wazero/experimental"

	"thuky/data/regular"
)

// childVariable names the environment variable that makes a process the child.
const childVariable = "THUKY_PDF_READER"

// maxMemory is the most bytes that PDFium may use.
const maxMemory = 1 << 30

// init turns the process into the child before main can run. Every program that imports this package
// can therefore serve as its own child, including a test.
func init() {
	if os.Getenv(childVariable) != "" {
		serve(os.Stdin, os.Stdout)
		os.Exit(0)
	}
}

// A child answers the requests of its parent.
type child struct {
	library.Pdfium
	replies *gob.Encoder

	shown *document                // the last source that was drawn, or nil
	book  references.FPDF_DOCUMENT // the document that is being bound, or ""
	bound int                      // the number of its pages
}

// serve answers requests. It ends the process as soon as the parent has gone, even in the middle of a page.
func serve(in io.Reader, out io.Writer) {
	signal.Ignore(os.Interrupt)                  // Ctrl+C is for the parent
	runtime.GOMAXPROCS(max(2, runtime.NumCPU())) // the goroutine below must run beside WebAssembly
	queue := make(chan request, 1)
	go func() {
		for messages := gob.NewDecoder(in); ; {
			var r request
			if messages.Decode(&r) != nil {
				os.Exit(0)
			}
			queue <- r
		}
	}()

	instance, err := load()
	if err != nil {
		return
	}

	// A collection would wait for WebAssembly, and stop that goroutine meanwhile. So it runs between pages.
	debug.SetGCPercent(-1)
	debug.SetMemoryLimit(2 * maxMemory)
	c := &child{Pdfium: instance, replies: gob.NewEncoder(out)}
	c.send(reply{Done: true})
	for r := range queue {
		c.send(c.answer(r))
		runtime.GC()
	}
}

// load starts PDFium. It keeps the compiled code in the user's cache folder, if it can.
func load() (library.Pdfium, error) {
	const pageSize = 64 << 10
	config := wazero.NewRuntimeConfig().
		WithCoreFeatures(api.CoreFeaturesV2 | experimental.CoreFeaturesExceptionHandling).
		WithMemoryLimitPages(maxMemory / pageSize)

	if dir, err := os.UserCacheDir(); err == nil {
		dir = filepath.Join(dir, "thuky", "pdfium")
		if cache, err := wazero.NewCompilationCacheWithDir(dir); err == nil {
			if instance, err := loadWith(config.WithCompilationCache(cache)); err == nil {
				return instance, nil
			}
			_ = os.RemoveAll(dir) // it may be damaged, and the next start fills it again
		}
	}
	return loadWith(config)
}

func loadWith(config wazero.RuntimeConfig) (library.Pdfium, error) {
	allocate := func(_, limit uint64) experimental.LinearMemory { return memory(make([]byte, 0, limit)) }
	pool, err := webassembly.Init(webassembly.Config{
		Context:  experimental.WithMemoryAllocator(context.Background(), experimental.MemoryAllocatorFunc(allocate)),
		FSConfig: wazero.NewFSConfig(), // the default would mount the whole disk
		MaxTotal: 1, RuntimeConfig: config, Stdout: io.Discard, Stderr: io.Discard,
	})
	if err != nil {
		return nil, err
	}
	return pool.GetInstance(time.Minute)
}

// A memory is allocated once. Growing it by copying would need three times the limit.
type memory []byte

func (m memory) Reallocate(size uint64) []byte {
	if size > uint64(cap(m)) {
		return nil
	}
	return m[:size]
}

func (memory) Free() {}

func (c *child) send(r reply) {
	if c.replies.Encode(r) != nil { // the parent has gone
		os.Exit(0)
	}
}

// answer carries out a request, and returns its last reply.
//
// Drawing and binding take dozens of calls that fail only if PDFium has trapped or a page is unreadable.
// Each is wrapped in must, which unwinds to here. The parent then ends this process.
func (c *child) answer(r request) (last reply) {
	defer func() {
		last.Done = true
		if cause := recover(); cause != nil {
			err, _ := cause.(error)
			last = reply{Done: true, Failure: failureOf(err)}
		}
	}()

	switch r.Task {
	case inspectTask:
		last.Summary = c.inspect(r.Source)
	case drawTask:
		last.Page = c.draw(r.Source, r.Page)
	case appendTask:
		c.appendPages(r.Source, r.Total)
	case saveTask:
		c.save(c.book, dataWriter{c})
		must(c.FPDF_CloseDocument(&requests.FPDF_CloseDocument{Document: c.book}))
	case resaveTask:
		c.save(c.open(r.Source).ref, dataWriter{c})
	}
	return last
}

// must returns v, or else abandons the request; see [child.answer].
func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func failureOf(err error) failure {
	if f, ok := errors.AsType[failure](err); ok {
		return f
	}
	switch {
	case errors.Is(err, pdferrors.ErrPassword), errors.Is(err, pdferrors.ErrSecurity):
		return ErrLocked
	case errors.Is(err, pdferrors.ErrPage), errors.Is(err, pdferrors.ErrFormat), errors.Is(err, pdferrors.ErrFile):
		return ErrDamaged
	}
	return ErrTooHeavy
}

// orDamaged is like [must] for a call that fails because of the file.
func orDamaged[T any](v T, err error) T {
	if err != nil && failureOf(err) != ErrLocked {
		err = ErrDamaged
	}
	return must(v, err)
}

// A document is an open source.
type document struct {
	ref   references.FPDF_DOCUMENT
	path  string
	pages int
	file  io.Closer // nil if PDFium has the whole content
}

func (d *document) page(index int) requests.Page {
	return requests.Page{ByIndex: &requests.PageByIndex{Document: d.ref, Index: index}}
}

func (c *child) open(s Source) *document {
	d, content := &document{path: s.Path}, s.Content
	if s.IsPicture {
		content = pictureAsPDF(orDamaged(os.ReadFile(s.Path)))
	}

	how := &requests.OpenDocument{File: &content}
	if content == nil {
		f := orDamaged(regular.Open(s.Path))
		how, d.file = &requests.OpenDocument{FileReader: f, FileReaderSize: orDamaged(f.Stat()).Size()}, f
	}
	d.ref = orDamaged(c.OpenDocument(how)).Document
	d.pages = must(c.FPDF_GetPageCount(&requests.FPDF_GetPageCount{Document: d.ref})).PageCount
	return d
}

func (c *child) close(d *document) {
	must(c.FPDF_CloseDocument(&requests.FPDF_CloseDocument{Document: d.ref}))
	if d.file != nil {
		_ = d.file.Close() // it was only read
	}
}

// save writes a document to out.
func (c *child) save(d references.FPDF_DOCUMENT, out io.Writer) {
	w := bufio.NewWriterSize(out, chunkSize)
	must(c.FPDF_SaveAsCopy(&requests.FPDF_SaveAsCopy{Document: d, FileWriter: w}))
	must(0, w.Flush())
}

const chunkSize = 256 << 10

// A dataWriter sends its bytes to the parent, in replies of at most chunkSize.
type dataWriter struct{ *child }

func (w dataWriter) Write(data []byte) (int, error) {
	for rest := data; len(rest) > 0; rest = rest[min(len(rest), chunkSize):] {
		w.send(reply{Data: rest[:min(len(rest), chunkSize)]})
	}
	return len(data), nil
}
