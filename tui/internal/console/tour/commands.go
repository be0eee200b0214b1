package tour

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/tally"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/screen/vote"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/request"
)

// samplePapers holds the numbers of the candidates for whom each ballot paper votes.
var samplePapers = strings.Fields("1235 1235 2345 1235 123 235 1235 1235 1234 1234 1245 1235")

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

	e := c.Meeting.Elections[0]
	if declaredRound(c.Meeting) == nil {
		actions = append(actions, returnAction(c, e))
	}
	if missing := missingNominees(c, e); missing != nil {
		actions = append(actions, nominateAction(c, e, missing))
	}
	r := ui.OrZero(c.Meeting.LastRound(e))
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

// returnAction returns the command that leads back to the nominations for e, or to its vote.
func returnAction(c *ui.Context, e *meeting.Election) ui.Action {
	if r := c.Meeting.LastRound(e); r != nil && r.State == meeting.Open {
		return ui.RequestAction(text.TourReturn, ui.GoTo{Screen: ui.VoteScreen, Round: r.ID})
	}
	if !e.Closed {
		return ui.RequestAction(text.TourReturn, ui.GoTo{Screen: ui.NominationsScreen, Election: e.ID})
	}
	open := vote.StartAction(c, e)
	open.Command = text.TourReturn
	return open
}

// A nominee is a sample nominee, with the member that it finds.
type nominee struct {
	text.TourNominee
	member meeting.ID
}

// missingNominees returns the sample nominees that would make up the list of e. It returns nil if e has enough,
// or takes no more.
func missingNominees(c *ui.Context, e *meeting.Election) (missing []nominee) {
	m := c.Meeting
	for _, sample := range text.TourNominees {
		finds := func(u *meeting.Unit) bool { return name.Match(u.Name, sample.Finds[c.Locale.Lang()]) }
		at := slices.IndexFunc(m.Units, finds)
		if at < 0 || e.Closed || len(m.Candidates(e))+len(missing) >= len(text.TourNominees) {
			continue
		}
		if !slices.ContainsFunc(e.Nominees, func(n *meeting.Nominee) bool { return n.Unit == m.Units[at].ID }) {
			missing = append(missing, nominee{sample, m.Units[at].ID})
		}
	}
	return missing
}

// nominateAction returns the command that nominates those missing for e, and closes its nominations.
func nominateAction(c *ui.Context, e *meeting.Election, missing []nominee) ui.Action {
	return ui.Action{Command: text.TourNominate, Do: func() request.Request {
		var bodies []meeting.Body
		for _, n := range missing {
			bodies = append(bodies, meeting.Nominated{Election: e.ID, ID: c.NewID(), Unit: n.member})
		}
		return ui.RecordOf(meeting.AsOneAction(append(bodies, meeting.NominationsClosed{Election: e.ID})...)...)
	}}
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
