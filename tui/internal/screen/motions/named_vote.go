package motions

import (
	"cmp"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/paper/minutes"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// namedVoteForm returns the form that minutes a member's request to have an abstention on the motion r
// recorded. It writes an ordinary paragraph, and changes no count.
func namedVoteForm(c *ui.Context, r *meeting.Round) dialog.Dialog {
	field := people.PresentMemberField(c, dialog.Field{Label: text.DivideBy, Hint: c.T(text.NamedVoteHint)})
	return c.FieldForm(name.Capitalise(c.T(text.NamedVote.Label)), field, func(member string) (request.Request, error) {
		if member == "" {
			return nil, &meeting.Refusal{Why: meeting.ErrEmpty}
		}

		key := meeting.VoteKey(cmp.Or(r.Amends, r.ID))
		section, _ := minutes.FindEntry(c.Entries(), key)
		return ui.AppendToMinutes{
			Section: cmp.Or(ui.OrZero(section).ID, meeting.ItemSection(r.Item)), Entry: key,
			Text: c.InMeetingLanguage(text.NamedVoteSentences[r.Amends != ""], member),
		}, nil
	})
}
