package exporter

import (
	"errors"
	"slices"
	"strings"
	"sync/atomic"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/request"
)

// EarlierExports is the file access that a [Mover] needs. It is a subset of tui.Backend, which
// documents the methods.
type EarlierExports interface {
	MoveConfidentialExports(m *meeting.Meeting) (moved lang.Text, warning error)
	FindConfidentialExports(m *meeting.Meeting) error
}

// A Mover moves the earlier exports of the open meeting whenever what is confidential in it changes.
// It works in the background, and reports only in the footer, because the secretary may be typing.
type Mover struct {
	files    EarlierExports
	exporter *Exporter

	first, head meeting.Hash // the first and latest events of the open meeting; zero if none is open
	parts       []string     // see meeting.Meeting.ConfidentialParts
	items       int          // the number of confidential items
	textSize    int          // the bytes of text in the meeting; 0 if it withholds nothing

	waiting     []moverJob
	isRunning   atomic.Bool
	lastWarning string // so that each paragraph of a closed session does not repeat it
}

// A moverJob is the work for one state of a meeting.
type moverJob struct {
	meeting   func() *meeting.Meeting // builds a copy
	onlyFinds bool
}

// NewMover returns a Mover that waits for the exports of x.
func NewMover(files EarlierExports, x *Exporter) *Mover { return &Mover{files: files, exporter: x} }

// Follow returns a request that starts any work that is due, or nil if there is none. m is the open
// meeting, or nil. If m has just been opened, its files are only checked.
func (v *Mover) Follow(m *meeting.Meeting) request.Request {
	switch {
	case m == nil || len(m.Trail()) == 0:
		v.first, v.head = meeting.Hash{}, meeting.Hash{}
	case m.Head().Hash != v.head:
		v.queueIfChanged(m)
	}

	if v.exporter.busy { // the export may have begun before the change
		v.lastWarning = ""
		return nil
	}
	if v.isRunning.Load() || len(v.waiting) == 0 {
		return nil
	}
	job := v.waiting[0]
	v.waiting = v.waiting[1:]
	v.isRunning.Store(true)
	return request.Background(func() tea.Msg { return v.run(job) })
}

// queueIfChanged adds a job if m has just been opened and withholds something, or if its
// confidential parts have changed. It also adds one if m withholds something and has lost text, which
// the secretary may have copied into a confidential item first.
func (v *Mover) queueIfChanged(m *meeting.Meeting) {
	first, parts, items := m.Trail()[0].Event.Hash, m.ConfidentialParts(), countConfidentialItems(m)
	isOpening := first != v.first
	if isOpening {
		v.parts, v.textSize = nil, 0
	}
	if isOpening || items > v.items {
		v.lastWarning = ""
	}

	textSize := 0
	if len(parts) > 0 {
		textSize = len(strings.Join(m.Texts(), ""))
	}
	if !slices.Equal(parts, v.parts) || textSize < v.textSize {
		v.waiting = append(v.waiting, moverJob{m.CopyLater(), isOpening})
	}
	v.first, v.head, v.parts, v.items, v.textSize = first, m.Head().Hash, parts, items, textSize
}

func countConfidentialItems(m *meeting.Meeting) (n int) {
	for _, it := range m.Items {
		if _, isConfidential := m.ClosedSession(it.ID); isConfidential {
			n++
		}
	}
	return n
}

// run does a job, and returns the request that reports the outcome.
func (v *Mover) run(job moverJob) ui.WithContext {
	defer v.isRunning.Store(false)

	var moved lang.Text
	var err error
	if job.onlyFinds {
		err = v.files.FindConfidentialExports(job.meeting())
	} else {
		moved, err = v.files.MoveConfidentialExports(job.meeting())
	}

	return func(c *ui.Context) request.Request { return v.report(c, moved, err) }
}

// report returns a request that names the files in warning and moved, or nil if it has nothing new to say.
func (v *Mover) report(c *ui.Context, moved lang.Text, warning error) request.Request {
	left, public := "", text.ExportsMoved
	if warning != nil {
		left, public = text.ExplainAll(c, warning), text.ExportsToCheck
	}
	isRepeated := left == v.lastWarning
	v.lastWarning = left

	if moved == (lang.Text{}) && (left == "" || isRepeated) {
		return nil
	}
	return ui.Warn{Text: c.T(public), PrivateText: name.Normalize(left + " " + c.T(moved))}
}

// explainInPublic returns the lines that explain err on a screen that the audience can see. They
// leave out the names of files that may have confidential text.
func explainInPublic(l lang.Speaker, err error) []string {
	type privateError interface {
		error
		Private() bool
	}
	if _, isPrivate := errors.AsType[privateError](err); isPrivate {
		return []string{l.T(text.ExportsToCheck)}
	}
	return strings.Split(text.ExplainAll(l, err), "\n")
}
