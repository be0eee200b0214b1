package prose

import (
	"sync"

	"thuky/meeting"
	"thuky/meeting/phrase"
)

// A Writer builds one document, of any type, from a meeting. Its methods that
// start with "Write" append to the body, and the others return text.
type Writer struct {
	BlockWriter
	M *meeting.Meeting

	// Public and Secrets return M.Public() and M.Secrets(), which they work out only once.
	Public  func() *meeting.Meeting
	Secrets func() meeting.Secrets

	Timeline *meeting.Timeline // of M

	// OwnPhrases replaces standard phrases in this document, in the meeting's
	// language. The organisation's custom wording still takes precedence.
	OwnPhrases phrase.Set
	// UsedPhrases collects the keys of the custom phrases that the document
	// uses, unless it is nil.
	UsedPhrases map[string]bool

	officeHolders map[string]string // cache for officeHolderName
}

// NewWriter returns a Writer for a document of m, with an empty body.
func NewWriter(m *meeting.Meeting) *Writer {
	w := &Writer{Formatter: NewFormatter(m)}
	w.read(m)
	w.clerk = w.clerkTitle()
	return w
}

// read makes m the meeting of w.
func (w *Writer) read(m *meeting.Meeting) {
	w.M, w.Public, w.Secrets = m, sync.OnceValue(m.Public), sync.OnceValue(m.Secrets)
	w.Timeline, w.officeHolders = m.Timeline(), map[string]string{}
}

// Fork returns a Writer with the same wording as w and an empty body. It reads
// m, which is the meeting of w or a filtered copy.
func (w *Writer) Fork(m *meeting.Meeting) *Writer {
	fork := *w
	fork.Body = nil
	if m != w.M {
		fork.read(m)
	}
	return &fork
}

// WritePhrase writes the phrase with the given key as a paragraph.
func (w *Writer) WritePhrase(key string, pairs ...any) { w.WriteParagraph(w.Phrase(key, pairs...)) }

// WriteField writes s after a bold label, which is the phrase with the given
// key.
func (w *Writer) WriteField(key, s string) { w.WriteLabelled(w.Phrase(key), s) }
