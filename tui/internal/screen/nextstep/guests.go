package nextstep

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// GuestToIntroduce returns the index of the first guest, in protocol order, who
// is not among introduced. It returns -1 if there is none, if the running item
// is not the one for introductions, or if due, the meeting's next step, cannot
// wait.
func GuestToIntroduce(m *meeting.Meeting, due meeting.Due, introduced []meeting.ID) int {
	running := m.RunningItem()
	if running == nil || running.Part != meeting.Opening || running != introductionItem(m) {
		return -1
	}
	if due.Duty == meeting.MarkAttendance || m.Speaking() != nil || len(m.OpenRounds()) > 0 {
		return -1
	}
	return slices.IndexFunc(m.Guests, func(g meeting.Guest) bool { return !slices.Contains(introduced, g.ID) })
}

// introductionItem returns the opening item whose name mentions guests, or else
// the first opening item. It returns nil if there is no opening item.
func introductionItem(m *meeting.Meeting) (first *meeting.Item) {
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

// IntroductionPicker returns a list of the guests, with the cursor at index
// next. Choosing a guest shows them in the room view and calls shown. It records
// nothing.
func IntroductionPicker(c *ui.Context, next int, shown func(guest meeting.ID)) dialog.Dialog {
	var options []dialog.Option
	for _, g := range c.Meeting.Guests {
		show := ui.ShowScene{
			Scene: roomview.Scene{Kind: roomview.Guest, ID: g.ID}, Then: request.Call(func() { shown(g.ID) }),
		}
		options = append(options, dialog.Option{Label: text.Capitalise(g.Person.String()), Result: show})
	}
	return dialog.NewPick(c.T(text.GuestIntroduceWho), options, nil).StartAt(next)
}
