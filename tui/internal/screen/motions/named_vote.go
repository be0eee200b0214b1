package motions

import (
	"cmp"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// namedVoteForm returns the form that minutes a member's request to have an abstention or a vote against
// the motion r recorded. It writes an ordinary paragraph, and changes no count.
func namedVoteForm(c *ui.Context, r *meeting.Round) dialog.Dialog {
	type answers struct {
		member string
		side   lang.Text
	}
	member := ui.TextQuestion(text.DivideBy, "", "", func(a *answers) *string { return &a.member })
	member.Field = people.PresentMemberField(c, member.Field)
	side := ui.ChoiceQuestion(text.NamedVoteSide, c.T(text.NamedVoteHint),
		[]lang.Text{text.NamedAbstention, text.NamedAgainst}, text.NamedAbstention,
		func(t lang.Text) string { return c.T(t) }, func(a *answers, t lang.Text) { a.side = t })

	submit := func(a answers) (request.Request, error) {
		if a.member == "" {
			return nil, member.Refuse(&meeting.Refusal{Why: meeting.ErrEmpty})
		}

		sentence := text.NamedVoteSentence
		if r.Amends != "" {
			sentence = text.NamedVoteOnAmendment
		}
		key := meeting.VoteKey(cmp.Or(r.Amends, r.ID))
		section, _ := paper.FindEntry(c.Entries(), key)
		return ui.AppendToMinutes{
			Section: cmp.Or(ui.OrZero(section).ID, meeting.ItemSection(r.Item)), Entry: key,
			Text: c.InMeetingLanguage(sentence, a.member, c.InMeetingLanguage(a.side)),
		}, nil
	}
	title := text.Capitalise(c.T(text.NamedVote.Label))
	return ui.QuestionForm(c.Explain, title, []ui.Question[answers]{member, side}, answers{}, submit)
}
