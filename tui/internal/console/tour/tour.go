// Package tour leads a newcomer through the demo, from the nominations to the PDF.
//
// It shows one tip at a time, which it works out afresh from the record and the focus. It handles no key,
// so the tip stays right whatever the newcomer does instead.
//
// Its tests are in tui/command/demo_tour_test.go.
package tour

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/due"
	"thuky/meeting/lang"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/screen/vote"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// DraftKey is the key of the draft that holds a [Tour].
const DraftKey = "tour"

// The tips ask the newcomer to type this many nominees and ballot papers. A command enters the rest.
const (
	typedNominees = 2
	typedPapers   = 3
)

// A Tour holds the little that the record cannot say. The zero value shows nothing, as in a real meeting.
type Tour struct {
	start    uint64 // the last event before the tour; 0 if there is no tour
	isHidden bool
	// These are the votes whose results had been declared when the sample page was last shown, and when the
	// minutes were last exported.
	shownAfter, exportedAfter meeting.ID
}

// Begin returns a tour of m, which is about to take its first nomination.
func Begin(m *meeting.Meeting) Tour { return Tour{start: m.Head().Seq} }

// Restore returns the tour that [Tour.Draft] has encoded, or the zero Tour if draft is empty.
func Restore(draft string) (t Tour) {
	_, _ = fmt.Sscanf(draft, draftFormat, &t.start, &t.isHidden, &t.shownAfter, &t.exportedAfter) // any start will do
	return t
}

const draftFormat = "%d %t %q %q"

// Draft returns t, encoded for [Restore]. It returns "" if there is no tour.
func (t *Tour) Draft() string {
	if t.start == 0 {
		return ""
	}
	return fmt.Sprintf(draftFormat, t.start, t.isHidden, t.shownAfter, t.exportedAfter)
}

// IsAtStart reports whether t is under way, and m has no event of the newcomer's yet.
func (t *Tour) IsAtStart(m *meeting.Meeting) bool { return t.start != 0 && m.Head().Seq == t.start }

// NoteExport notes that the minutes of m have just been exported.
func (t *Tour) NoteExport(m *meeting.Meeting) {
	if t.start != 0 && len(m.Elections) > 0 {
		t.exportedAfter = ui.OrZero(declaredRound(m)).ID
	}
}

// declaredRound returns the first vote on the first award of m that has been declared, or nil.
func declaredRound(m *meeting.Meeting) *meeting.Round {
	if rounds := m.DeclaredOn(m.Elections[0]); len(rounds) > 0 {
		return rounds[0]
	}
	return nil
}

// A Focus describes where the newcomer is.
type Focus struct {
	Dialog   dialog.Dialog // nil if none is open
	Step     due.Step      // the step that it performs, if any
	Next     due.Step      // the step that F4 would take
	Screen   int
	Election meeting.ID // the one that the Candidates screen shows
	Vote     meeting.ID // the one that the Vote screen shows
	// ShowsSlide is true if the room's slide covers the console.
	ShowsSlide  bool
	IsExporting bool // the dialog starts an export
	CanLeave    bool // the demo has a database of its own
	HasLine     bool // letters have been typed outside any field
}

// Tips returns the sentences to show: any welcome, and then what to do next. It returns nil if there is no tour.
func (t *Tour) Tips(c *ui.Context, focus func() Focus) []string {
	if t.start == 0 || t.isHidden || c.IsPast || len(c.Meeting.Elections) == 0 {
		return nil
	}

	f := focus()
	switch {
	case !t.IsAtStart(c.Meeting):
		return []string{t.tip(c, f)}
	case dialog.TraitsOf(f.Dialog).IsMenu && f.Screen == ui.NominationsScreen:
		return []string{c.T(text.TourPress, "Esc", c.T(text.TourLeavesMenu))}
	}
	return []string{c.T(text.TourWelcome), t.tip(c, f)}
}

// tip says what to do next, and why.
func (t *Tour) tip(c *ui.Context, f Focus) string {
	if f.HasLine && f.Dialog != nil {
		return c.T(text.TourPress, "Esc", c.T(text.TourClearsLine))
	}

	e, declared := c.Meeting.Elections[0], declaredRound(c.Meeting)
	if declared != nil {
		return t.tipAfterResult(c, f, declared)
	}
	if r := c.Meeting.LastRound(e); r != nil && r.State == meeting.Open {
		return tipForCount(c, f, r)
	}
	return tipBeforeVote(c, f, e)
}

// press returns the tip to press key on a screen, or to close the dialog that is in its way.
func press(c *ui.Context, f Focus, key string, why lang.Text) string {
	if f.Dialog != nil {
		key, why = "Esc", text.TourCloses
	} else if f.HasLine && (key == "F4" || key == "Enter") {
		key, why = "Esc", text.TourClearsLine
	}
	return c.T(text.TourPress, key, c.T(why))
}

// search returns the tip to choose the command that query finds in the menu.
func search(c *ui.Context, f Focus, query, why lang.Text) string {
	switch {
	case f.Dialog == nil:
		return c.T(text.TourSearch, c.T(query), c.T(why))
	case f.Dialog.Traits().IsMenu:
		return c.T(text.TourType, c.T(query), c.T(why))
	}
	return press(c, f, "", why)
}

func tipBeforeVote(c *ui.Context, f Focus, e *meeting.Election) string {
	m := c.Meeting
	isInBox := dialog.TraitsOf(f.Dialog).NameBox.List == meeting.NameList(e.ID)
	isOnList := f.Dialog == nil && f.Screen == ui.NominationsScreen && f.Election == e.ID
	ballot := slices.Index(m.Items, m.Item(m.ItemForElection(e.ID)))
	missing, running := missingNominees(c, e), slices.Index(m.Items, m.RunningItem())
	hasPassedVote := e.Closed && running == ballot && f.Next.Election != e

	switch {
	case len(c.NameLines()) > 0 && f.Dialog == nil, len(c.NameLines()) > 0 && isInBox:
		return c.T(text.TourPress, "Shift+F4", c.T(text.TourAsksAboutLine))
	case len(c.NameLines()) > 0 && f.Dialog.Traits().IsOneOff:
		return c.T(text.TourPress, "Del", c.T(text.TourDeletesLine))
	case m.Phase() == meeting.Ended, running > ballot, m.IsPostponed(e), m.Vacancy(e) != nil:
		return press(c, f, "Ctrl+Z", text.TourUndoes)
	case missing != nil && len(m.Candidates(e)) >= typedNominees:
		if isInBox {
			f.Dialog = nil // the menu opens from it
		}
		return search(c, f, text.TourFindRest, text.TourNominatesRest)
	case missing != nil && (isInBox || isOnList):
		return c.T(text.TourType, missing[0].Typed[c.Locale.Lang()], c.T(missing[0].Why))
	case isInBox:
		return c.T(text.TourPress, "F4", c.T(text.TourClosesList))
	case missing == nil && (f.Step.Duty == due.OpenVote || f.Step.Duty == due.DeclareElected):
		return c.T(text.TourPress, "F4", c.T(text.TourOpensBallot))
	case missing != nil, hasPassedVote:
		return search(c, f, text.TourFindReturn, text.TourReturns)
	}
	return press(c, f, "F4", text.TourTakesStep)
}

func tipForCount(c *ui.Context, f Focus, r *meeting.Round) string {
	entered, isOnVote := len(r.Papers), f.Screen == ui.VoteScreen && f.Vote == r.ID
	isComplete := r.Issued != nil && entered >= *r.Issued
	switch {
	case r.Method != meeting.SecretPapers:
		return press(c, f, "Ctrl+Z", text.TourNeedsPapers)
	case f.Step.Duty == due.IssuePapers:
		return c.T(text.TourType, strconv.Itoa(len(samplePapers)), c.T(text.TourIssues))
	case f.Next.Duty == due.IssuePapers:
		return press(c, f, "F4", text.TourTakesStep)
	case !isOnVote:
		return search(c, f, text.TourFindReturn, text.TourReturns)
	case isComplete && dialog.TraitsOf(f.Dialog).IsQuestion:
		return c.T(text.TourPress, "F4", c.T(text.TourDeclares))
	case isComplete:
		return press(c, f, "Enter", text.TourChecksResult)
	case !f.ShowsSlide && entered == 0:
		return press(c, f, "F9", text.TourShowsSlide)
	case entered >= typedPapers && r.Issued != nil:
		return search(c, f, text.TourFindRest, text.TourEntersRest)
	case f.Dialog != nil:
		return press(c, f, "", text.TourCloses)
	}

	const mostWithoutSpaces = 9 // candidates
	typed := samplePaper(r, entered)
	if len(r.Candidates) > mostWithoutSpaces {
		typed = strings.Join(strings.Split(typed, ""), " ")
	}
	return c.T(text.TourType, typed, c.T(text.TourPapers[entered%typedPapers]))
}

func (t *Tour) tipAfterResult(c *ui.Context, f Focus, r *meeting.Round) string {
	_, hasWinner := vote.RevealAction(c, r)
	top := dialog.TraitsOf(f.Dialog)
	switch {
	case hasWinner && f.ShowsSlide && f.Screen == ui.VoteScreen:
		return press(c, f, "Enter", text.TourReveals)
	case f.IsExporting && t.exportedAfter != r.ID:
		return c.T(text.TourPress, "Enter", c.T(text.TourWrites))
	case t.exportedAfter == r.ID && top.IsList && !top.IsMenu:
		return c.T(text.TourPress, "Esc", c.T(text.TourOpensPDF))
	case t.shownAfter != r.ID && len(roomview.ShowableAttachments(c.Meeting)) > 0:
		return search(c, f, text.TourFindSlides, text.TourShowsPage)
	case t.exportedAfter == r.ID && f.CanLeave:
		return search(c, f, text.TourFindOwn, text.TourEnds)
	case t.exportedAfter == r.ID:
		return search(c, f, text.TourFindHome, text.TourEnds)
	case f.ShowsSlide:
		return press(c, f, "F9", text.TourLeavesSlide)
	}
	return press(c, f, "F7", text.TourExports)
}
