package attendance

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/parse/who"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// The secretary can type the reason for an absence straight after marking the apologies. It goes in the
// search for a name, because a dialog of its own would cost a key for each apology without a reason.

// awaitsExcuse reports whether u has just been marked as having sent apologies, and has given no reason.
func awaitsExcuse(c *ui.Context, u *meeting.Unit) bool {
	isUnexplained := u.Status == meeting.Excused && c.Meeting.Participation(u.ID).Excuse == ""
	return isUnexplained && recentMark(c, u, meeting.Excused) != nil
}

// excusePicker returns the search among members, in which any other words are the reason why u is absent.
func excusePicker(c *ui.Context, u *meeting.Unit, members []dialog.Option) *dialog.Pick {
	record := func(excuse string) request.Request {
		p := meeting.PersonParticipation{ID: u.ID, Participation: c.Meeting.Participation(u.ID)}
		p.Excuse = name.Normalize(excuse)
		return ui.RecordOf(meeting.ParticipationSet{People: []meeting.PersonParticipation{p}})
	}

	names, meaning := who.New(who.Members(c.Meeting)), c.T(text.ExcuseOf, u.Name)
	read := func(typed string, _ []string) dialog.Reading {
		choices := []dialog.Option{{Label: meaning, Result: record(typed)}}
		if isShapedLikeExcuse(typed) && names.Find(typed).Fit == who.None {
			return dialog.Reading{Kind: dialog.Answer, Choices: choices}
		}
		return dialog.Reading{
			Kind: dialog.Doubtful, Choices: choices, Question: c.T(text.ExcuseQuestion), Yes: text.ExcuseGive,
		}
	}

	return dialog.NewPick(c.T(text.ExcuseOrName), members, record).
		ForNames(who.List{Meeting: c.Meeting, ByAttendee: true}).ReadBy(read).PrivateText()
}

var (
	// excuseStarts are the first words of the usual reasons for an absence.
	excuseStarts = strings.Fields("đi bận nghỉ bị ốm nằm away ill sick unwell")
	// sentenceStarts may start a reason too, or a sentence such as "At 7pm the Chair opened the meeting".
	sentenceStarts = strings.Fields("do vì đang dự on at off working family")
)

// isShapedLikeExcuse reports whether typed is a few words that start as a reason does, such as "đi công tác".
func isShapedLikeExcuse(typed string) bool {
	words := strings.Fields(name.Fold(typed))
	startsAs := func(starts []string, mostWords int) bool {
		return len(words) > 0 && len(words) <= mostWords && slices.Contains(starts, words[0])
	}
	return startsAs(excuseStarts, 8) || startsAs(sentenceStarts, 4)
}
