package votes

import (
	"slices"
	"sync"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/attendance"
	"thuky/meeting/paper/prose"
	"thuky/meeting/paper/terms"
)

// A Writer reports votes in one document.
type Writer struct {
	*prose.Writer
	Options
	terms           *terms.Writer
	attendance      *attendance.Writer
	keptAsHeld      func() []meeting.ID // [meeting.Meeting.VotesKeptAsHeld], which reads the whole record
	describedSheets []meeting.ID        // combined ballot papers that this document has already described
}

// Options controls how a document reports its votes. The zero value gives every
// step and figure, as the tellers' documents do.
type Options struct {
	Concise          bool // give outcomes, not steps
	ForReading       bool // leave out the rule, who was present, and reasons about a candidate
	OmitsCorrections bool // leave out the tellers' entry mistakes
	IsNews           bool // report resolutions in prose
	GivesEveryPost   bool // give the posts of winners who are not at the meeting, too

	// Minutes holds the reports. It is nil in the tellers' documents.
	Minutes Minutes
}

// Minutes writes the passages that surround the report of a vote, and holds its
// annexes.
type Minutes interface {
	// WriteCandidatesBeforeVote lists the candidates of r, unless the minutes
	// list them elsewhere.
	WriteCandidatesBeforeVote(r *meeting.Round)
	// HasOpeningAbove reports whether an earlier passage has the opening of the vote r.
	HasOpeningAbove(r *meeting.Round) bool
	// HasHeadingAbove reports whether an earlier passage has the subheading of the election r.
	HasHeadingAbove(r *meeting.Round) bool
	// WriteNotesOnDecision writes who carries out the decision that r made, and whether it
	// still stands, unless the minutes say so elsewhere.
	WriteNotesOnDecision(r *meeting.Round)
	// ListNeedsAnnex reports whether a list of the given length belongs in an
	// annex.
	ListNeedsAnnex(rows int) bool
	// AddAnnex adds an annex to the passage with the given key, and calls write
	// for its content. It returns a reference such as "see the annex".
	AddAnnex(key meeting.EntryKey, keySuffix, title string, write func()) (reference string)
}

// NewWriter returns a Writer for the document that p builds.
func NewWriter(p *prose.Writer, o Options) *Writer {
	return &Writer{
		Writer: p, Options: o, terms: terms.NewWriter(p), attendance: attendance.NewWriter(p),
		keptAsHeld: sync.OnceValue(p.M.VotesKeptAsHeld),
	}
}

// newWriter returns a Writer for a sentence that belongs to no document.
func newWriter(m *meeting.Meeting) *Writer { return NewWriter(prose.NewWriter(m), Options{}) }

// ContinueFrom makes w leave out what earlier has already described. Whatever w
// then describes has no effect on earlier.
func (w *Writer) ContinueFrom(earlier *Writer) {
	w.describedSheets = slices.Clip(earlier.describedSheets)
}

// localise is like [prose.Formatter.Localise], but no term can change an outcome.
func (w *Writer) localise(t lang.Text, args ...any) string {
	return w.ForResults().Localise(t, args...)
}

// T implements [lang.Speaker] by calling [Writer.localise].
func (w *Writer) T(t lang.Text, args ...any) string { return w.localise(t, args...) }

// localiseDecision is like Localise for a sentence in which the meeting decides something. It names the
// deciding body instead, if the secretary gave one.
func (w *Writer) localiseDecision(t lang.Text, args ...any) string {
	return w.ForResults().ForDecidingBody().Localise(t, args...)
}
