package vote

import (
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
)

// This file tells the user when marks make a ballot paper invalid. Enter records
// such a paper like any other, so a mistyped number would otherwise cost a vote
// unnoticed.

// invalidPaperAlert returns a sentence that says that the marks on p, the
// ballot paper on screen, make it invalid, and how to correct them. If they do
// not, it says the same of the ballot paper that was just recorded. It returns
// "" if neither is invalid or the marks are hidden.
func (v *Screen) invalidPaperAlert(c *ui.Context, r *meeting.Round, p meeting.Paper) string {
	switch invalid := !isUnmarked(p) && isVisiblyInvalid(c, r, p); {
	case remoteTellerName(c, r) != "":
		return ""
	case v.entry.earlier != nil && invalid:
		return c.T(text.AlertEarlierInvalid, p.Number)
	case v.entry.earlier != nil:
		return ""
	case invalid && !v.mayNeedMoreMarks(r, p):
		return c.T(text.AlertInvalid, p.Number)
	case !hasJustRecordedInvalidPaper(c, r):
		return ""
	case isUntouched(p) && v.entry.typedCard == "":
		return c.T(text.AlertRecordedInvalid, len(r.Papers), "Ctrl+Z")
	}
	return c.T(text.AlertRecordedInvalid, len(r.Papers), "PgUp") // Ctrl+Z would clear p instead
}

// mayNeedMoreMarks reports whether the ballot paper p may be invalid only
// because the user has not finished it. For example, a paper on which names are
// crossed out has too many votes until the last of them is typed.
func (v *Screen) mayNeedMoreMarks(r *meeting.Round, p meeting.Paper) bool {
	return v.isBallotPaperUnfinished(r, p) || !slices.Equal(r.Whole(p).Marks, p.Marks)
}

// hasJustRecordedInvalidPaper reports whether the meeting's last action was that
// this user recorded a ballot paper in the first count of r, and its marks make
// it invalid.
func hasJustRecordedInvalidPaper(c *ui.Context, r *meeting.Round) bool {
	last, err := c.Meeting.LastAction()
	if err != nil {
		return false
	}
	recorded, _ := last.Body.(meeting.PaperSealed)
	own, err := c.Meeting.LastActionAt(c.Machine)
	isOwn := err == nil && own.Event.Seq == last.Event.Seq
	return recorded.Round == r.ID && isOwn && isVisiblyInvalid(c, r, r.Papers[len(r.Papers)-1])
}

// isVisiblyInvalid reports whether the marks on the ballot paper p make it
// invalid as a whole, and the screen may say so without being asked.
func isVisiblyInvalid(c *ui.Context, r *meeting.Round, p meeting.Paper) bool {
	return !areMarksUnseen(c, r) && p.Spoiled == "" && r.Invalid(r.Whole(p)) != ""
}

// mayLabelsDescribeMarks reports whether the labels of keys may depend on the
// marks of a ballot paper in r. The audience can read those labels even if the
// vote is confidential.
func mayLabelsDescribeMarks(c *ui.Context, r *meeting.Round) bool {
	return !c.VisibleToRoom || !c.Meeting.Secrets().IsConfidential(r.ID)
}

// areMarksUnseen reports whether the user may not see the marks that she types
// for r. That happens in a sealed count, in which the secretary's controls hide
// the marks from the audience. It returns false on a teller's device, which
// always shows the marks.
func areMarksUnseen(c *ui.Context, r *meeting.Round) bool {
	return c.Device == "" && (r.Sealed || (hidesMarksFromAudience(r) && c.VisibleToRoom))
}

// isInvalidUnseen reports whether the ballot paper p is wholly or partly
// invalid because of marks that the user may not see.
func isInvalidUnseen(c *ui.Context, r *meeting.Round, p meeting.Paper) bool {
	if !areMarksUnseen(c, r) || p.Spoiled != "" {
		return false
	}
	p = r.Whole(p)
	return r.Invalid(p) != "" || describeInvalidPart(c, r, p) != ""
}
