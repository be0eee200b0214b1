package attendance

import (
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// An owner of several flats or holdings has a row and a card for each, under names
// that differ only in their qualifier. So do different people with the same name.
// The door therefore offers the other rows, and marks only those that the user chooses.

// doorMove is one person's arrival or departure at the door.
type doorMove struct {
	status  meeting.Status // Present or Left
	members []meeting.ID   // the rows that have been marked for them so far
}

// record returns a request that gives the status of mv to further rows. It then
// offers any other rows with the same name, or else waits for the next person.
func (mv doorMove) record(members ...meeting.ID) ui.Record {
	next := doorMove{mv.status, slices.Concat(mv.members, members)}
	marked := meeting.UnitsMarked{Units: members, Status: mv.status}
	return ui.RecordOf(marked).AndThen(ui.WithContext(func(c *ui.Context) request.Request {
		if others := next.namesakes(c.Meeting); len(others) > 0 {
			return ui.OpenDialog{Dialog: next.namesakePicker(c, others)}
		}
		return next.reopenDoor(c)
	}))
}

// namesakes returns the members with the same name as the person in mv who could
// arrive or leave with them.
func (mv doorMove) namesakes(m *meeting.Meeting) (others []*meeting.Unit) {
	own := name.Fold(name.Bare(m.Unit(mv.members[0]).Name))
	for _, u := range m.Units {
		canMove := u.Resigned == nil && (u.Status == meeting.Present) != (mv.status == meeting.Present)
		if canMove && name.Fold(name.Bare(u.Name)) == own {
			others = append(others, u)
		}
	}
	return others
}

// namesakePicker returns the dialog that asks which of the other members belong to
// the person in mv. The first option marks none, so that an extra Enter does no harm.
func (mv doorMove) namesakePicker(c *ui.Context, others []*meeting.Unit) dialog.Dialog {
	given := proxiesAndPostalVotesByGiver(c.Meeting)
	all := dialog.Option{Label: c.T(text.DoorAllNamesakes)} // a number in it would match a typed card number
	var (
		ids     []meeting.ID
		votes   meeting.Votes
		options []dialog.Option
	)

	for _, u := range others {
		o := memberArrivalOption(c, u, given[u.ID])
		o.Result = mv.record(u.ID)
		if o.Note == c.T(text.DoorLapses) {
			all.Note = o.Note
		} else {
			o.Note = ""
		}
		ids, votes, options = append(ids, u.ID), votes+c.Meeting.VotesOf(u), append(options, o)
	}

	if len(others) > 1 {
		all.Detail, all.Result = voteCountLabelIfWeighted(c, votes), mv.record(ids...)
		options = slices.Insert(options, 0, all)
	}
	none := dialog.Option{
		Label: c.T(text.DoorNoNamesake), Result: ui.WithContext(mv.reopenDoor),
		Note: strings.TrimSpace(mv.describe(c) + " " + c.T(text.DoorNamesakeHint)),
	}

	title := text.DoorNamesakesCame
	if mv.status == meeting.Left {
		title = text.DoorNamesakesLeft
	}
	person := name.Bare(c.Meeting.Unit(mv.members[0]).Name)
	return dialog.NewPick(c.T(title, person), slices.Insert(options, 0, none), nil)
}

// reopenDoor returns a request that waits for the next person, and reports mv.
func (mv doorMove) reopenDoor(c *ui.Context) request.Request {
	return ui.OpenDialog{Dialog: doorRegistrationPicker(c, mv.describe(c)).Reopened()}
}

// describe returns a sentence with the cards and votes that the person in mv now
// has, or "" if they have no card.
func (mv doorMove) describe(c *ui.Context) string {
	return describeRegistration(c, func(holder meeting.Party) bool { return slices.Contains(mv.members, holder.Unit) })
}

// describeRegistration returns a sentence with the numbers of the voting cards whose
// holder satisfies isArrival, and the sum of their votes. It returns "" if there are none.
func describeRegistration(c *ui.Context, isArrival func(holder meeting.Party) bool) string {
	cards := slices.DeleteFunc(c.Meeting.Cards(), func(card meeting.Card) bool { return !isArrival(card.Holder) })
	if len(cards) == 0 {
		return ""
	}
	var (
		numbers []string
		votes   meeting.Votes
	)
	for _, card := range cards {
		numbers, votes = append(numbers, strconv.Itoa(int(card.Number))), votes+card.Votes
	}
	holder, total := c.Meeting.CardHolderName(cards[0]), text.DescribeVotes(c, c.Meeting.Weighting, votes)
	if len(cards) == 1 {
		return c.T(text.DoorRegistered, holder, int(cards[0].Number), total)
	}
	return c.T(text.DoorRegisteredCards, name.Bare(holder), strings.Join(numbers, ", "), total)
}
