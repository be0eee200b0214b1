package attendance

import (
	"slices"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/parse/dates"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/screen/writeup"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// StayForm returns a form that corrects when u arrived and, if u has
// left, when u left.
func StayForm(c *ui.Context, u *meeting.Unit) dialog.Dialog {
	if c.Meeting.IsEnteredAfterMeeting() {
		return giveTimePicker(c, u)
	}

	type stay = meeting.StayCorrected
	timeQuestion := func(label lang.Text, old time.Time, set func(*stay, time.Time)) ui.Question[stay] {
		return ui.ParsedQuestion(label, c.FormatTime(old), "", func(b *stay, s string) error {
			if s == c.FormatTime(old) { // unchanged, so keep the seconds
				return nil
			}
			typed, err := dates.ParseCorrectedTime(c.Locale, s, old)
			set(b, typed.UTC())
			return err
		})
	}

	came, left := u.Arrived(), time.Time{}
	questions := []ui.Question[stay]{timeQuestion(text.CameLabel, came, func(b *stay, at time.Time) { b.Came = at })}
	if u.Status == meeting.Left {
		left = u.Moves[len(u.Moves)-1].At
		questions = append(questions, timeQuestion(text.LeftLabel, left, func(b *stay, at time.Time) { b.Left = at }))
	}

	title, initial := name.Capitalise(c.T(text.StayEdit))+": "+u.Name, stay{Unit: u.ID, Came: came, Left: left}
	return ui.QuestionForm(c.Explain, title, questions, initial, func(b stay) (request.Request, error) {
		record, err := c.CheckedRecord(b)
		passesVote := hasVoteBetween(c.Meeting, came, b.Came) || hasVoteBetween(c.Meeting, left, b.Left)
		if err != nil || c.IsPast || !passesVote {
			return record, err
		}

		draft := c.NewCorrection()
		draft.CorrectStay(b)
		return ui.ReviewCorrection{Draft: draft}, nil
	})
}

// hasVoteBetween reports whether a vote opened between two times, which may be in either order.
func hasVoteBetween(m *meeting.Meeting, a, b time.Time) bool {
	return slices.ContainsFunc(m.Rounds, func(r *meeting.Round) bool {
		return r.Opened.Before(a) != r.Opened.Before(b)
	})
}

// giveTimePicker returns a dialog that lists the arrivals and departures of u in
// a meeting that is written up, and asks for the time of one.
func giveTimePicker(c *ui.Context, u *meeting.Unit) dialog.Dialog {
	return writeup.EventTimePicker(c, func(s meeting.Step) string {
		marked, ok := s.Body.(meeting.UnitsMarked)
		if !ok || !slices.Contains(marked.Units, u.ID) {
			return ""
		}
		return ui.JoinParts(u.Name, c.T(text.Statuses[marked.Status]))
	})
}
