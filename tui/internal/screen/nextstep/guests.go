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

// GuestToIntroduce returns the index in m.Guests of the first guest who has not
// been introduced yet. Guests are in order of precedence.
//
// It returns -1 if there is no such guest or if now is not the time: the agenda
// item for introductions is not running, attendance must be taken first,
// someone is speaking, or a vote is open.
func GuestToIntroduce(m *meeting.Meeting, due meeting.Due, introduced []meeting.ID) int {
	running := m.RunningItem()
	if running == nil || running.Part != meeting.Opening || running != introductionItem(m) {
		return -1
	}
	if due.Duty == meeting.MarkAttendance || m.Speaking() != nil || len(m.OpenRounds()) > 0 {
		return -1
	}
	return slices.IndexFunc(m.Guests, func(g meeting.Guest) bool {
		return !slices.Contains(introduced, g.ID) && m.Participation(g.ID).Channel != meeting.ByApology
	})
}

// introductionItem returns the agenda item during which guests are introduced.
// That is the first item of type Opening whose name mentions guests, or else
// the first of that type. It returns nil if there is no such item.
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

// IntroductionPicker returns a dialog for choosing the guest to introduce, with
// the cursor at the given index. Choosing a guest displays their name to the
// audience and passes their ID to the callback. It records no event.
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
