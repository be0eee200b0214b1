package nominations

import (
	"cmp"
	"strconv"

	"thuky/meeting"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// many are the ways to put several names forward as one action: the best by score, and those who registered.
func (n *Screen) many(c *ui.Context, t *meeting.Title) []ui.Action {
	if !c.Meeting.About(meeting.Scores) {
		return nil
	}
	why := c.CheckFunc(meeting.NominatedAll{Title: t.ID, Nominees: []meeting.NewNominee{{ID: "probe", Name: "?"}}})
	top, _ := c.Meeting.TopByScore(t, len(c.Meeting.Units))
	none := func() error {
		switch {
		case len(c.Meeting.Ranking()) == 0:
			return text.ErrUnscored
		case len(top) == 0:
			return text.ErrAllOn
		}
		return nil
	}
	byScore := ui.DialogAction([]string{"ctrl+n"}, text.NominateTop, ui.FirstReason(why, none), func() dialog.Dialog {
		return topForm(c, t)
	})
	lines := c.Meeting.RegisteredFor(t)
	registered := ui.Action{
		Keys:           []string{"ctrl+d"},
		Name:           text.NominateRegistered,
		DisabledReason: why,
		Do: func() request.Request {
			b := meeting.NominatedAll{Title: t.ID}
			for _, r := range lines {
				b.Nominees = append(b.Nominees, c.Meeting.Nominate(r, c.NewID()))
			}
			return ui.Record{Body: b, Then: ui.Notify{Text: c.T(text.NominatedMany, len(lines))}}
		},
	}
	if len(lines) == 0 {
		registered.DisabledReason = ui.FirstReason(why, ui.FixedReason(text.ErrAllOn))
	}
	return []ui.Action{byScore, registered}
}

// topForm asks how many of the best are nominated: at first as many as the title has places.
func topForm(c *ui.Context, t *meeting.Title) dialog.Dialog {
	return c.NewForm(c.T(text.NominateTop)+": "+t.Name, []dialog.Field{
		{Label: text.NominateTopCount, Value: strconv.Itoa(t.Rule.Quota), Hint: c.T(text.NominateTopHint)},
		people.NameField(c, dialog.Field{Label: text.NominatedBy, Value: c.InMeetingLanguage(text.ByScore)}),
	}, func(v []string) (meeting.Body, error) {
		n, err := ui.ParseInt(v[0])
		if err != nil {
			return nil, err
		}
		top, _ := c.Meeting.TopByScore(t, n)
		b := meeting.NominatedAll{Title: t.ID}
		for _, u := range top {
			b.Nominees = append(b.Nominees, meeting.NewNominee{ID: c.NewID(), Unit: u.ID, By: v[1]})
		}
		return b, nil
	})
}

// scoreWords are a unit's points and place, empty where it has none.
func scoreWords(c *ui.Context, scored map[meeting.ID]meeting.Ranked, unit meeting.ID) string {
	r, ok := scored[unit]
	if !ok {
		return ""
	}
	return c.T(text.ScoreRank, text.FormatPoints(c.Lang, r.Total), r.Rank)
}

// knownOf is what there is to know of a unit before it is nominated: that it was struck out, else its points.
func knownOf(c *ui.Context, t *meeting.Title, scored map[meeting.ID]meeting.Ranked, unit meeting.ID) string {
	if struck := c.Meeting.StruckFrom(t.ID, unit); struck != nil {
		return c.T(text.StruckOut, c.PrivateNote(struck.Reason))
	}
	return cmp.Or(held(c, t, meeting.Candidate{Name: people.MemberName(c.Meeting, unit), Unit: unit}),
		scoreWords(c, scored, unit))
}
