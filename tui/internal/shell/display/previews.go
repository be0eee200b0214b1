package display

import (
	"slices"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/roomview/render"
	"thuky/tui/internal/screen/agenda"
	"thuky/tui/internal/screen/preview"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/shell/frame"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/theme"
)

// The panes around the main pane are described once for each change of the record, and
// not for each frame.

// paneInputs holds the values from which a pane was made.
type paneInputs struct {
	head          meeting.Hash
	theme         *theme.Theme
	lang          lang.Lang
	isPublic      bool
	item          meeting.ID
	width, height int
}

type cachedSidebar struct {
	inputs paneInputs
	steps  []ui.Step
	widget.Sidebar
}

type cachedMinutes struct {
	meetingID string
	head      meeting.Hash // from which the sections were written
	sections  []paper.Section

	inputs paneInputs // from which the lines were drawn
	lines  []string
}

// headBeforePapers returns the hash of the latest event of m that does not enter a ballot
// paper. Neither the sidebar nor the minutes report a count before it ends.
func headBeforePapers(m *meeting.Meeting) (head meeting.Hash) {
	trail := m.Trail()
	for i := range slices.Backward(trail) {
		switch trail[i].Body.(type) {
		case meeting.PaperSealed, meeting.PaperRecounted:
		default:
			return trail[i].Event.Hash
		}
	}
	return head
}

// sidebar returns the sidebar. For the audience or an assistant, it describes
// the public view of the meeting.
func (s *moment) sidebar(c *ui.Context) widget.Sidebar {
	cache := &s.lastSidebar
	head := headBeforePapers(s.Screens.Meeting())
	inputs := paneInputs{head: head, theme: c.Theme, lang: c.Lang, isPublic: c.VisibleToRoom || s.Screens.IsDevice()}
	if cache.inputs != inputs || !slices.EqualFunc(cache.steps, c.Steps(), ui.Step.LooksLike) {
		m, steps := c.Meeting, c.Steps()
		if inputs.isPublic {
			m = s.Screens.PublicMeeting()
			steps = s.Secrets.PublicSteps(c, m)
		}
		*cache = cachedSidebar{inputs, c.Steps(), agenda.Sidebar(c.Frame, m, steps)}
	}

	bar := cache.Sidebar
	bar.Note = preview.ExpectedEnd(c)
	return bar
}

// drawSmallSlide returns a copy of the room view for a pane of the given width. It returns nil if there
// is no second screen, or no space.
func (s *moment) drawSmallSlide(c *ui.Context, width int) []string {
	const minWindowHeight = 27
	hasSecondScreen := c.HasProjector && !s.Room.IsMirrored() && !s.Screens.IsDevice()
	if !hasSecondScreen || s.H < minWindowHeight {
		return nil
	}

	inside := s.roomFrame().WithSize(width-2, frame.SlidePaneHeight-2)
	return render.DrawPreview(inside, s.picture(), c.Now.Sub(s.Room.ShownSince()))
}

// drawLiveMinutes fills f with the pane that has the latest lines of the minutes. The caller
// must not modify the result.
func (s *moment) drawLiveMinutes(c *ui.Context, f widget.Frame) []string {
	cache, item := &s.lastMinutes, ui.OrZero(c.CursorItem).ID
	head := headBeforePapers(s.Screens.Meeting())
	if cache.meetingID != c.MeetingID || (cache.head != head && !isMarkingAttendance(c)) {
		*cache = cachedMinutes{meetingID: c.MeetingID, head: head, sections: itemSections(c)}
	}
	inputs := paneInputs{theme: f.Theme, lang: f.Lang, item: item, width: f.W, height: f.H}
	if cache.inputs != inputs {
		const margin = 2
		p := preview.LatestMinutes(f.WithSize(f.W-2-2*margin, f.H-2), c.Meeting, cache.sections, item)
		border := widget.Border{Title: p.Title, Note: p.Note}
		cache.inputs, cache.lines = inputs, border.Draw(f, widget.Indent(p.Lines, margin))
	}
	return cache.lines
}

// itemSections returns the sections of the minutes for the agenda items.
func itemSections(c *ui.Context) []paper.Section {
	if !c.Meeting.Finishing() {
		return paper.ItemSections(c.Meeting)
	}

	// The footer needs the whole minutes anyway, to count the lines to tidy.
	return slices.DeleteFunc(slices.Clone(c.Entries()), func(s paper.Section) bool { return s.Item == nil })
}

// isMarkingAttendance reports whether the latest event marked attendance less than two seconds
// ago. Marks come in quick runs, which must not each wait for the minutes to be written.
// The pane catches up at a later tick of the clock.
func isMarkingAttendance(c *ui.Context) bool {
	trail := c.Meeting.Trail()
	last := trail[len(trail)-1]
	_, isMark := last.Body.(meeting.UnitsMarked)
	return isMark && c.Now.Sub(last.Event.At).Abs() < 2*time.Second
}
