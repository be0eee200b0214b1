// Package tour leads a newcomer through the demo, from the nominations to the PDF.
//
// It shows one tip at a time, which it works out afresh from the record and the focus. It handles no key,
// so the tip stays right whatever the newcomer does instead.
//
// Its tests are in tui/command/demo_tour_test.go.
package tour

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/due"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/tally"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/screen/vote"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// DraftKey is the key of the draft that holds a [Tour].
const DraftKey = "tour"

// samplePapers holds the numbers of the candidates for whom each ballot paper votes.
var samplePapers = strings.Fields("1235 1235 2345 1235 123 235 1235 1235 1234 1234 1245 1235")

// typedPapers is how many of them the tips ask the newcomer to type.
const typedPapers = 3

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

// NoteExport notes that the documents of m have just been exported.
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
	HasLine     bool // letters have been typed outside any field
}

// Tips returns the sentences to show: any welcome, and then what to do next. It returns nil if there is no tour.
func (t *Tour) Tips(c *ui.Context, focus func() Focus) []string {
	if t.start == 0 || t.isHidden || c.IsPast || len(c.Meeting.Elections) == 0 {
		return nil
	}

	tip := t.tip(c, focus())
	if t.IsAtStart(c.Meeting) {
		return []string{c.T(text.TourWelcome), tip}
	}
	return []string{tip}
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
	} else if f.HasLine && key == "F4" {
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
	nominee, why := nextNominee(c, e)

	switch {
	case len(c.NameLines()) > 0 && f.Dialog == nil, len(c.NameLines()) > 0 && isInBox:
		return c.T(text.TourPress, "Shift+F4", c.T(text.TourAsksAboutLine))
	case len(c.NameLines()) > 0 && f.Dialog.Traits().IsOneOff:
		return c.T(text.TourPress, "Del", c.T(text.TourDeletesLine))
	case m.Phase() == meeting.Ended, slices.Index(m.Items, m.RunningItem()) > ballot, m.IsPostponed(e),
		m.Vacancy(e) != nil:
		return press(c, f, "Ctrl+Z", text.TourUndoes)
	case nominee != "" && (isInBox || isOnList):
		return c.T(text.TourType, nominee, c.T(why))
	case nominee != "":
		return search(c, f, text.TourFindNominate, text.TourReturnsToNames)
	case isInBox:
		return c.T(text.TourPress, "F4", c.T(text.TourClosesList))
	case f.Step.Duty == due.OpenVote, f.Step.Duty == due.DeclareElected:
		return c.T(text.TourPress, "F4", c.T(text.TourOpensBallot))
	}
	return press(c, f, "F4", text.TourTakesStep)
}

// nextNominee returns the words that find a further sample nominee for e, and what they teach. It returns ""
// if e has enough nominees, or takes no more.
func nextNominee(c *ui.Context, e *meeting.Election) (typed string, why lang.Text) {
	m := c.Meeting
	if e.Closed || len(m.Candidates(e)) >= len(text.TourNominees) {
		return "", why
	}

	for _, sample := range text.TourNominees {
		stands := func(x meeting.Candidate) bool { return name.Match(x.Name, sample.Finds[c.Locale.Lang()]) }
		if !slices.ContainsFunc(m.Candidates(e), stands) {
			return sample.Typed[c.Locale.Lang()], sample.Why
		}
	}
	return "", why
}

func tipForCount(c *ui.Context, f Focus, r *meeting.Round) string {
	entered := len(r.Papers)
	switch {
	case r.Method != meeting.SecretPapers:
		return press(c, f, "Ctrl+Z", text.TourNeedsPapers)
	case f.Step.Duty == due.IssuePapers:
		return c.T(text.TourType, strconv.Itoa(len(samplePapers)), c.T(text.TourIssues))
	case f.Next.Duty == due.DeclareResult && dialog.TraitsOf(f.Dialog).IsQuestion:
		return c.T(text.TourPress, "Enter", c.T(text.TourDeclares))
	case f.Next.Duty == due.DeclareResult:
		return press(c, f, "F4", text.TourChecksResult)
	case f.Next.Duty == due.IssuePapers, f.Screen != ui.VoteScreen, f.Vote != r.ID:
		return press(c, f, "F4", text.TourTakesStep)
	case !f.ShowsSlide && entered == 0:
		return press(c, f, "F9", text.TourShowsSlide)
	case entered >= typedPapers:
		return search(c, f, text.TourFindPapers, text.TourEntersRest)
	case f.Dialog != nil:
		return press(c, f, "", text.TourCloses)
	}
	return c.T(text.TourType, samplePaper(r, entered), c.T(text.TourPapers[entered]))
}

// samplePaper returns the sample ballot paper with the given index, without any numbers that r lacks.
func samplePaper(r *meeting.Round, index int) string {
	paper := strings.Map(func(digit rune) rune {
		if int(digit-'0') > len(r.Candidates) {
			return -1
		}
		return digit
	}, samplePapers[index%len(samplePapers)])
	return cmp.Or(paper, "1")
}

func (t *Tour) tipAfterResult(c *ui.Context, f Focus, r *meeting.Round) string {
	_, hasWinner := vote.RevealAction(c, r)
	switch {
	case hasWinner && f.ShowsSlide && f.Screen == ui.VoteScreen:
		return press(c, f, "Enter", text.TourReveals)
	case t.exportedAfter == r.ID:
		return search(c, f, text.TourFindOwn, text.TourEnds)
	case t.shownAfter != r.ID && len(roomview.ShowableAttachments(c.Meeting)) > 0:
		return search(c, f, text.TourFindSlides, text.TourShowsPage)
	case f.IsExporting:
		return c.T(text.TourPress, "Enter", c.T(text.TourWrites))
	case f.ShowsSlide:
		return press(c, f, "F9", text.TourLeavesSlide)
	}
	return press(c, f, "F7", text.TourExports)
}

// Actions returns the commands of the tour, or nil if there is none. showSlide makes the slide cover the console.
func (t *Tour) Actions(c *ui.Context, showSlide request.Request) []ui.Action {
	if t.start == 0 || len(c.Meeting.Elections) == 0 {
		return nil
	}

	toggle := ui.RequestAction(text.TourHide, request.Call(func() { t.isHidden = !t.isHidden }))
	if t.isHidden {
		toggle.Command = text.TourShow
	}
	actions := []ui.Action{toggle}

	r := ui.OrZero(c.Meeting.LastRound(c.Meeting.Elections[0]))
	if rest := remainingPapers(&r); rest != nil {
		actions = append(actions, ui.RequestAction(text.TourEnterPapers, ui.RecordOf(meeting.AsOneAction(rest...)...)))
	}
	if files := roomview.ShowableAttachments(c.Meeting); len(files) > 0 {
		note := request.Call(func() { t.shownAfter = ui.OrZero(declaredRound(c.Meeting)).ID })
		show := request.Batch{note, showSlide, ui.ShowText{Scene: roomview.FileScene(files[0].ID)}}
		actions = append(actions, ui.RequestAction(text.TourShowSlides, show))
	}
	return actions
}

// remainingPapers returns the payloads that enter a sample for each ballot paper that r still awaits.
func remainingPapers(r *meeting.Round) (bodies []meeting.Body) {
	if r.State != meeting.Open || r.Method != meeting.SecretPapers || r.Issued == nil {
		return nil
	}

	for index := len(r.Papers); index < *r.Issued; index++ {
		marks := slices.Repeat(tally.Marks{tally.None}, len(r.Candidates))
		for _, digit := range samplePaper(r, index) {
			marks[digit-'1'] = tally.Agree
		}
		bodies = append(bodies, meeting.PaperSealed{Round: r.ID, Marks: marks})
	}
	return bodies
}
