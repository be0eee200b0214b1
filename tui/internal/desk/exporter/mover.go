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
	"thuky/meeting/paper"
	"thuky/tui/internal/minutebook"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/request"
)

// EarlierExports is the file access that a [Mover] needs. It is a subset of tui.Backend, which
// documents the methods.
type EarlierExports interface {
	MoveOutdatedExports(m *meeting.Meeting) (moved lang.Text, warning error)
	MoveOutdatedBookExports(
		m *meeting.Meeting, book func() ([]*meeting.Meeting, []paper.Document),
	) (moved lang.Text, warning error)
	FindOutdatedExports(m *meeting.Meeting) error
}

// A Mover moves outdated exports whenever the open meeting is signed, loses an attachment, or what is confidential
// in it changes. It then does so in the other folders of the meeting's book, as it does after an export. It
// works in the background, and reports only in the footer, because the secretary may be typing.
type Mover struct {
	Shelf *minutebook.Shelf // must be set before the first Follow

	files    EarlierExports
	exporter *Exporter

	first, head meeting.Hash // the first and latest events of the open meeting; zero if none is open
	parts       []string     // see meeting.Meeting.ConfidentialParts
	items       int          // the number of confidential items
	textSize    int          // the bytes of text in the meeting; 0 if it withholds nothing
	isSigned    bool
	attachments []meeting.Attachment

	waiting     []moverJob // at most one for each meeting
	isRunning   atomic.Bool
	lastWarning string // so that each paragraph of a closed session does not repeat it
}

// A moverJob is the work that is due for one meeting.
type moverJob struct {
	first   meeting.Hash
	meeting func() *meeting.Meeting // builds a copy of its latest state
	tasks   moverTasks
}

// moverTasks is a set of tasks.
type moverTasks int

const (
	findInMeeting moverTasks = 1 << iota // only name the meeting's outdated files
	moveInMeeting
	moveInBook
)

// NewMover returns a Mover that waits for the exports of x.
func NewMover(files EarlierExports, x *Exporter) *Mover { return &Mover{files: files, exporter: x} }

// Follow returns a request that starts any work that is due, or nil if there is none. m is the open
// meeting, or nil. If m has just been opened, its own files are only checked.
func (v *Mover) Follow(m *meeting.Meeting) request.Request {
	switch {
	case m == nil || len(m.Trail()) == 0:
		v.first, v.head = meeting.Hash{}, meeting.Hash{}
	case m.Head().Hash != v.head:
		v.queue(m, v.tasksAfterChange(m))
	}
	if v.exporter.hasExported && v.first != (meeting.Hash{}) {
		v.queue(m, moveInBook)
	}
	v.exporter.hasExported = false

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

// queue adds tasks, which may be none, for the open meeting m. It brings a waiting job for m up to date,
// because a new export would look outdated beside an earlier state.
func (v *Mover) queue(m *meeting.Meeting, tasks moverTasks) {
	if i := slices.IndexFunc(v.waiting, func(job moverJob) bool { return job.first == v.first }); i >= 0 {
		v.waiting[i] = moverJob{v.first, m.CopyLater(), v.waiting[i].tasks | tasks}
	} else if tasks != 0 {
		v.waiting = append(v.waiting, moverJob{v.first, m.CopyLater(), tasks})
	}
}

// tasksAfterChange notes the new state of m, and returns the tasks that it calls for. Besides a change in
// its confidential parts, it counts a loss of text while m withholds something, because the secretary
// may have copied that text into a confidential item first.
func (v *Mover) tasksAfterChange(m *meeting.Meeting) moverTasks {
	first, parts, items := m.Trail()[0].Event.Hash, m.ConfidentialParts(), countConfidentialItems(m)
	isOpening, isSigned := first != v.first, !m.Signing.IsZero()
	if isOpening || items > v.items {
		v.lastWarning = ""
	}

	textSize := 0
	if len(parts) > 0 {
		textSize = len(strings.Join(m.Texts(), ""))
	}
	hasChanged := !slices.Equal(parts, v.parts) || textSize < v.textSize || isSigned != v.isSigned ||
		slices.ContainsFunc(v.attachments,
			func(a meeting.Attachment) bool { return !slices.Contains(m.Attachments, a) })
	v.attachments = m.Attachments
	v.first, v.head, v.parts, v.items, v.textSize, v.isSigned = first, m.Head().Hash, parts, items, textSize, isSigned

	switch {
	case isOpening && len(parts) > 0:
		return findInMeeting | moveInBook // the program may have stopped before it reached the book
	case !isOpening && hasChanged:
		return moveInMeeting | moveInBook
	}
	return 0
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

	m := job.meeting()
	var own, others lang.Text
	var ownErr, othersErr error
	if job.tasks&moveInMeeting != 0 {
		own, ownErr = v.files.MoveOutdatedExports(m)
	} else if job.tasks&findInMeeting != 0 {
		ownErr = v.files.FindOutdatedExports(m)
	}

	if job.tasks&moveInBook != 0 {
		others, othersErr = v.files.MoveOutdatedBookExports(m, func() ([]*meeting.Meeting, []paper.Document) {
			library, err := v.Shelf.Read()
			if err != nil { // the start screen reports it
				return nil, nil
			}
			return library.Dependants(m)
		})
	}

	return func(c *ui.Context) request.Request {
		return v.report(c, strings.TrimSpace(c.T(own)+" "+c.T(others)), errors.Join(ownErr, othersErr))
	}
}

// report returns a request that names the files in warning and moved, or nil if it has nothing new to say.
func (v *Mover) report(c *ui.Context, moved string, warning error) request.Request {
	left, public := "", text.ExportsMoved
	if warning != nil {
		left, public = text.ExplainAll(c, warning), text.ExportsToCheck
	}
	isRepeated := left == v.lastWarning
	v.lastWarning = left

	if moved == "" && (left == "" || isRepeated) {
		return nil
	}
	return ui.Warn{Text: c.T(public), PrivateText: name.Normalize(left + " " + moved)}
}

// cutNotice separates the message about moved files from the other errors of an export. Either may be nil.
func cutNotice(err error) (notice, rest error) {
	if _, isNotice := err.(interface{ Notice() bool }); isNotice {
		return err, nil
	}
	joined, isJoined := err.(interface{ Unwrap() []error })
	if !isJoined {
		return nil, err
	}

	for _, part := range joined.Unwrap() {
		partNotice, partRest := cutNotice(part)
		notice, rest = errors.Join(notice, partNotice), errors.Join(rest, partRest)
	}
	if notice == nil {
		return nil, err
	}
	return notice, rest
}

// explainInPublic returns the lines that explain err on a screen that the audience can see. They
// leave out the names of files that may have confidential text.
func explainInPublic(l lang.Speaker, err error) []string {
	type privateError interface {
		error
		Private() bool
	}
	if _, rest := cutNotice(err); rest == nil {
		return []string{l.T(text.ExportsMoved)}
	}
	if _, isPrivate := errors.AsType[privateError](err); isPrivate {
		return []string{l.T(text.ExportsToCheck)}
	}
	return strings.Split(text.ExplainAll(l, err), "\n")
}
