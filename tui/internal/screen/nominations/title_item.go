package nominations

import (
	"cmp"
	"errors"
	"slices"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// AddTitle returns a request that adds an election or award under the item of p. If p is an
// offer, the form proposes its name, and the election takes over its rows.
func AddTitle(c *ui.Context, p meeting.Placement) ui.BuildDialog {
	if p.Offer != "" {
		p = VoteOf(c.Meeting, p)
	}
	return func() dialog.Dialog { return titleFormAt(c, nil, p) }
}

// VoteOf returns the row for the vote in the election of p. Its Item is empty if it has none.
func VoteOf(m *meeting.Meeting, p meeting.Placement) meeting.Placement {
	vote := meeting.Placement{Part: meeting.Balloting, Title: p.Title, Offer: p.Offer}
	for _, row := range m.Plan() {
		if row.Under("") == vote {
			return row
		}
	}
	return vote
}

// An itemQuestion asks under which agenda item an election is held. The answer is recorded
// in an event of its own.
type itemQuestion struct {
	TitleQuestion
	items []meeting.ID // one for each choice
	vote  meeting.Placement
}

// newItemQuestion returns the question for an election whose vote is, or is proposed to be, at
// the given place. A meeting without an agenda hides it.
func newItemQuestion(c *ui.Context, vote meeting.Placement) itemQuestion {
	m, q := c.Meeting, itemQuestion{vote: vote}
	for _, it := range m.Items {
		q.items = append(q.items, it.ID)
	}
	q.items = append(q.items, "")
	label := func(item meeting.ID) string {
		if item == "" {
			return c.T(text.NotOnAgenda)
		}
		return m.Item(item).Heading()
	}
	q.TitleQuestion = ui.ChoiceQuestion(text.UnderItem, "", q.items, vote.Item, label,
		func(*meeting.NewTitle, meeting.ID) {})
	q.Hidden = m.HasOpenAgenda()
	return q
}

// offerNamed returns the vote that the agenda offers for an election with the given name, or
// the zero Placement.
func offerNamed(m *meeting.Meeting, election string) meeting.Placement {
	for _, row := range m.Plan() {
		if row.Part == meeting.Balloting && row.Offer != "" && name.Search(row.Offer) == name.Search(election) {
			return row
		}
	}
	return meeting.Placement{}
}

// followingName returns the question so that it proposes the item that offers an election with
// the typed name.
func (q itemQuestion) followingName(m *meeting.Meeting, typed TitleQuestion) TitleQuestion {
	q.DeriveValue = func(values []string) string {
		if offer := offerNamed(m, typed.Text(values)); offer.Item != "" && q.vote.Offer == "" {
			return q.Choices[slices.Index(q.items, offer.Item)]
		}
		return q.Value
	}
	return q.TitleQuestion
}

// record adds the chosen item to the request that saves the election n. err is the error from
// building that request.
func (q itemQuestion) record(
	c *ui.Context, values []string, n meeting.NewTitle, save request.Request, err error,
) (request.Request, error) {
	m, item := c.Meeting, q.items[ui.ChoiceIndex(q.Choices, q.Text(values))]
	offer := cmp.Or(q.vote.Offer, offerNamed(m, n.Name).Offer)
	placed, t := m.EventToPlaceElection(n.ID, item, offer), m.Title(n.ID)
	switch isUnmoved := t != nil && item == q.vote.Item && offer == ""; {
	case q.Hidden, isUnmoved && (m.StoresPlan() || t.Name == n.Name):
		return save, err
	case isUnmoved: // a plan that is not stored would follow the new name
		placed = m.EventToPlace()
	case errors.Is(err, meeting.ErrNoChange):
		return c.CheckedRecord(placed)
	}
	placed.With = true
	switch save := save.(type) {
	case ui.Record:
		return ui.RecordAll{Bodies: append(save.Bodies(), placed), Then: save.Then}, nil
	case ui.RecordAll:
		save.Bodies = slices.Insert(save.Bodies, 1, meeting.Body(placed))
		return save, nil
	}
	return save, err
}
