package nominations

import (
	"cmp"
	"errors"
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// AddElection returns a request that adds an election or award under the given item.
func AddElection(c *ui.Context, item meeting.ID) ui.BuildDialog {
	return func() dialog.Dialog { return electionFormAt(c, nil, meeting.PlanRow{Item: item}) }
}

// AddAction returns the action that adds an election or award on any screen. It proposes the
// running item, unless that only prepares for a later vote.
func AddAction(c *ui.Context) ui.Action { return AddAndDecideAction(c, nil) }

// AddAndDecideAction is like [AddAction], but the key that leads to a motion's result saves the form and
// opens resultForm, unless that is nil.
func AddAndDecideAction(c *ui.Context, resultForm func(*ui.Context, *meeting.Election) dialog.Dialog) ui.Action {
	m, it := c.Meeting, c.Meeting.RunningItem()
	probe := meeting.ElectionAdded{ID: "probe", Name: "?", Rule: meeting.MotionRule()}
	action := ui.DialogAction([]string{ui.ElectionKey}, text.ElectionAdd, c.CheckFunc(probe), func() dialog.Dialog {
		if it == nil || m.ItemHas(it, meeting.Nomination) || m.ItemHas(it, meeting.Tellers) {
			return electionForm(c, nil)
		}
		form := electionFormAt(c, nil, meeting.PlanRow{Item: it.ID})
		if resultForm == nil {
			return form
		}
		key := dialog.Key{Name: ui.MotionKey, Description: text.ResultEnter.Short, InFooter: true}
		return form.WithSaveKey(key, func(save request.Request) request.Request {
			return thenAskForResult(save, resultForm)
		})
	})
	action.TakesText = true
	return action
}

// thenAskForResult returns save, which adds an election or asks for its item, followed by resultForm.
func thenAskForResult(
	save request.Request, resultForm func(*ui.Context, *meeting.Election) dialog.Dialog,
) request.Request {
	switch save := save.(type) {
	case ui.OpenDialog:
		if items, ok := save.Dialog.(*dialog.Pick); ok {
			items.ReplaceResults(func(o dialog.Option) request.Request {
				return thenAskForResult(o.Result, resultForm)
			})
		}
	case ui.Record:
		added, _ := ui.FirstRecordedBy[meeting.ElectionAdded](save)
		if then, isPost := save.Then.(request.Batch); isPost && len(then) > 0 {
			save.Then = then[1:] // resultForm replaces the question for a nominee; see recordPost
		}
		return save.AndThen(ui.WithContext(func(c *ui.Context) request.Request {
			if e := c.Meeting.Election(added.ID); e != nil && e.From == "" && !e.GivesEveryCandidateAGrade() {
				return ui.OpenDialog{Dialog: resultForm(c, e)}
			}
			return nil
		}))
	}
	return save
}

// VoteOf returns the row for the vote in the election of p. Its Item is empty if it has none.
func VoteOf(m *meeting.Meeting, p meeting.PlanRow) meeting.PlanRow {
	if p.IsDoubt {
		return p
	}

	vote := meeting.PlanRow{Type: meeting.Balloting, Election: p.Election, Offer: p.Offer}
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
	ElectionQuestion
	items []meeting.ID // one for each choice
	vote  meeting.PlanRow
	after *meeting.Item // the item that a new one would follow; may be nil

	proposesMethod bool // the item's heading may set the method, because no rule has been chosen yet
}

// chosen returns the item that the form's values select.
func (q itemQuestion) chosen(values []string) meeting.ID {
	return q.items[ui.ChoiceIndex(q.Choice.Options, q.Text(values))]
}

// newItem is the choice of an item of the election's own, after the running one.
const newItem meeting.ID = "+"

// newItemQuestion returns the question for an election whose vote is, or is proposed to be, at
// the given place. A new election in a running meeting may get an item of its own. A meeting without
// an agenda offers only that and the heading of the cursor, or else hides the question.
func newItemQuestion(c *ui.Context, vote meeting.PlanRow, isNew bool) itemQuestion {
	m, q := c.Meeting, itemQuestion{vote: vote, after: cmp.Or(c.CursorItem, c.Meeting.RunningItem())}
	isLive := m.Phase() == meeting.Running && !c.IsPast
	offersOwnItem := isNew && isLive && q.after != nil && !q.after.Untitled
	if m.HasOpenAgenda() && offersOwnItem {
		q.vote.Item = q.after.ID
	}

	for _, it := range m.Items {
		if !m.HasOpenAgenda() || it.ID == q.vote.Item {
			q.items = append(q.items, it.ID)
		}
		if offersOwnItem && it.ID == q.after.ID {
			q.items = append(q.items, newItem)
		}
	}
	if !m.HasOpenAgenda() || !offersOwnItem {
		q.items = append(q.items, "")
	}

	label := func(item meeting.ID) string {
		switch item {
		case "":
			return c.T(text.NotOnAgenda)
		case newItem:
			return c.T(text.NewItemChoice)
		}
		return m.Item(item).Heading()
	}

	q.ElectionQuestion = ui.ChoiceQuestion(text.UnderItem, "", q.items, q.vote.Item, label,
		func(*meeting.NewElection, meeting.ID) {}).WithID(text.ItemField)
	q.Hidden = m.HasOpenAgenda() && !offersOwnItem
	return q
}

// recordUnderNewItem returns a request that begins an item for the election n, and then records
// the event payloads that add it.
func (q itemQuestion) recordUnderNewItem(
	c *ui.Context, n meeting.NewElection, added []meeting.Body,
) (request.Request, error) {
	m, heading := c.Meeting, text.NewElectionItem
	switch {
	case n.IsAward():
		heading = text.NewAwardItem
	case n.Office == meeting.Award: // a choice between options
		heading = lang.Same("%s")
	}
	it := meeting.NewItem{ID: c.NewID(), Name: c.InMeetingLanguage(heading, n.Name), Type: meeting.Other}
	return beginItemFor(c, n, it.ID, m.InsertItemAfter(q.after, it), added)
}

// beginItemFor returns a request that records before, begins the item, and adds the election n under it
// with the event payloads in added.
func beginItemFor(
	c *ui.Context, n meeting.NewElection, item meeting.ID, before, added []meeting.Body,
) (request.Request, error) {
	m := c.Meeting
	bodies := slices.Concat(before, []meeting.Body{meeting.ItemBegun{Item: item}}, added)
	if m.HasOpenAgenda() {
		return c.RecordTogether(bodies, ui.EditMinutes{Section: meeting.ItemSection(item)})
	}
	placed := m.EventToPlaceElection(n.ID, item, offerNamed(m, n.Name).Offer)
	return c.RecordTogether(append(bodies, placed), ui.FollowAgenda{})
}

// offerNamed returns the vote that the agenda offers for an election with the given name, or
// the zero PlanRow.
func offerNamed(m *meeting.Meeting, election string) meeting.PlanRow {
	for _, row := range m.Plan() {
		isOffer := row.Type == meeting.Balloting && row.Offer != "" && !row.IsDoubt
		if isOffer && name.Search(row.Offer) == name.Search(election) {
			return row
		}
	}
	return meeting.PlanRow{}
}

// followingName returns the question so that it proposes the item that offers an election with
// the typed name.
func (q itemQuestion) followingName(m *meeting.Meeting, typed ElectionQuestion) ElectionQuestion {
	q.DeriveValue = func(values []string) string {
		if offer := offerNamed(m, typed.Text(values)); offer.Item != "" {
			return q.Choice.Options[slices.Index(q.items, offer.Item)]
		}
		return q.Value
	}
	return q.ElectionQuestion
}

// record adds the chosen item to the request that saves the election n. err is the error from
// building that request. If a new election would go under the running item although the secretary has just
// typed under another, the request asks which she means.
func (q itemQuestion) record(
	c *ui.Context, values []string, n meeting.NewElection, save request.Request, err error,
) (request.Request, error) {
	item := q.chosen(values)
	here, err := q.recordUnder(c, item, n, save, err)
	ahead := c.ItemTypedAhead()
	if err != nil || ahead == nil || c.Meeting.Election(n.ID) != nil || item != c.Meeting.CurrentItem().ID {
		return here, err
	}

	there, err := beginItemFor(c, n, ahead.ID, nil, ui.RecordedBy(save))
	return c.AskWhichItem(here, there, err), nil
}

// recordUnder is like [itemQuestion.record] for the given item, and never asks.
func (q itemQuestion) recordUnder(
	c *ui.Context, item meeting.ID, n meeting.NewElection, save request.Request, err error,
) (request.Request, error) {
	m := c.Meeting
	if item == newItem && err == nil {
		return q.recordUnderNewItem(c, n, ui.RecordedBy(save))
	}
	offer := offerNamed(m, n.Name).Offer
	placed, e := m.EventToPlaceElection(n.ID, item, offer), m.Election(n.ID)
	switch isUnmoved := e != nil && item == q.vote.Item && offer == ""; {
	case m.HasOpenAgenda(), isUnmoved && (m.StoresPlan() || e.Name == n.Name):
		return save, err
	case isUnmoved: // a plan that is not stored would follow the new name
		placed = m.EventToPlace()
	case errors.Is(err, meeting.ErrNoChange):
		return c.CheckedRecord(placed)
	}
	placed.With = true
	record, ok := save.(ui.Record)
	if !ok {
		return save, err
	}

	isLive := m.Phase() == meeting.Running && m.StoresPlan() && !c.IsPast
	isPost := e == nil && n.Office != meeting.Award && n.From == ""
	isUnderRunningItem := m.RunningItem() != nil && item == m.RunningItem().ID
	if isLive && isPost && offer == "" && isUnderRunningItem {
		return recordPost(c, n.ID, record, placed), nil
	}
	record.Bodies = slices.Insert(slices.Clone(record.Bodies), 1, meeting.Body(placed))
	return record, nil
}
