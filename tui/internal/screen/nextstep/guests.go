package nextstep

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// NextGuestToIntroduce returns the index in m.Guests of the next guest to introduce
// to the audience. Guests are in order of precedence. It skips those who were
// introduced or sent apologies, and returns -1 if none remain.
//
// It also returns -1 if now is not the time: the agenda item for introductions
// is not running, attendance must be taken first, someone is speaking, or a
// vote is open.
func NextGuestToIntroduce(m *meeting.Meeting, due meeting.Due, introduced []meeting.ID) (index int) {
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

// GuestIntroductionPicker returns a dialog for choosing the guest to introduce.
// Choosing a guest displays their name to the audience, and calls onShown. It
// records no event.
func GuestIntroductionPicker(c *ui.Context, selectedIndex int, onShown func(guest meeting.ID)) dialog.Dialog {
	var options []dialog.Option
	for _, g := range c.Meeting.Guests {
		show := ui.ShowScene{
			Scene: roomview.Scene{Kind: roomview.Guest, ID: g.ID}, Then: request.Call(func() { onShown(g.ID) }),
		}
		options = append(options, dialog.Option{Label: text.Capitalise(g.Person.String()), Result: show})
	}
	return dialog.NewPick(c.T(text.GuestIntroduceWho), options, nil).StartAt(selectedIndex)
}
