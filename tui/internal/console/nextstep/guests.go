package nextstep

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// nextGuestToIntroduce returns the index in m.Guests of the next guest to introduce
// to the audience. Guests are in order of precedence. It skips those who were
// introduced or sent apologies, and returns -1 if none remain.
//
// It also returns -1 if now is not the time: the agenda item for introductions
// is not running, attendance must be taken first, someone is speaking, or a
// vote is open.
func nextGuestToIntroduce(m *meeting.Meeting, due meeting.Due, introduced []meeting.ID) (index int) {
	running := m.RunningItem()
	if running == nil || running.Part != meeting.Opening || running != itemForIntroducingGuests(m) {
		return -1
	}
	if due.Duty == meeting.MarkAttendance || m.Speaking() != nil || len(m.OpenRounds()) > 0 {
		return -1
	}
	return slices.IndexFunc(m.Guests, func(g meeting.Guest) bool {
		return !slices.Contains(introduced, g.ID) && m.Participation(g.ID).Channel != meeting.ByApology
	})
}

// itemForIntroducingGuests returns the agenda item during which guests are
// introduced. That is the first item of type Opening whose name mentions
// guests, or else the first of that type. It returns nil if there is no such
// item.
func itemForIntroducingGuests(m *meeting.Meeting) (first *meeting.Item) {
	for _, it := range m.Items {
		if it.Part != meeting.Opening || it.Skipped {
			continue
		}
		inName := func(words string) bool { return strings.Contains(name.Search(it.Name), words) }
		if slices.ContainsFunc([]string{"dai bieu", "khach", "guest"}, inName) {
			return it
		}
		if first == nil {
			first = it
		}
	}
	return first
}

// introduceGuest returns a request that asks which guest to introduce, unless there is
// only one. It then displays the guest's name to the audience, calls onShown, and names
// the guest in the minutes.
func introduceGuest(c *ui.Context, selectedIndex int, onShown func(guest meeting.ID)) request.Request {
	var options []dialog.Option
	for _, g := range c.Meeting.Guests {
		show := ui.ShowScene{
			Scene: roomview.Scene{Kind: roomview.Guest, ID: g.ID}, Then: request.Call(func() { onShown(g.ID) }),
		}
		introduce := ui.WithContext(func(c *ui.Context) request.Request { return minuteIntroduction(c, g, show) })
		options = append(options, dialog.Option{Label: text.Capitalise(g.Person.String()), Result: introduce})
	}
	if len(options) == 1 {
		return options[0].Result
	}
	return ui.OpenDialog{Dialog: dialog.NewPick(c.T(text.GuestIntroduceWho), options, nil).StartAt(selectedIndex)}
}

// minuteIntroduction returns a request that names the guest g in the minutes of the
// running item, and then handles show. The guests share one sentence, which the
// secretary can edit like any text. A guest whom the item already names is not added.
func minuteIntroduction(c *ui.Context, g meeting.Guest, show request.Request) request.Request {
	it := c.Meeting.RunningItem()
	person := c.Meeting.PersonAsNamedInDocuments(meeting.Participant{Person: g.Person, Guest: true})
	if it == nil || strings.Contains(c.Meeting.ItemText(it), cmp.Or(person.Name, person.Office)) {
		return show
	}
	if c.Meeting.Info.Locale.Lang() == lang.Vietnamese && name.LeadingAcademicTitles(person.Called()) == "" {
		person.Honorific = strings.ToLower(person.Honorific)
	}
	lead, guest := c.InMeetingLanguage(text.GuestsIntroduced), strings.TrimSuffix(person.String(), ".")+"."
	edit := c.EventPrependingMinutesText(it, lead+" "+guest)
	if lines := strings.Split(c.FirstTypedMinutesText(it), "\n"); strings.HasPrefix(lines[0], lead) {
		lines[0] = strings.TrimSuffix(lines[0], ".") + "; " + guest
		edit = c.EventReplacingFirstTypedMinutesText(it, strings.Join(lines, "\n"))
	}
	return ui.Record{Body: edit, Then: show, TypedIn: meeting.ItemSection(it.ID)}
}
