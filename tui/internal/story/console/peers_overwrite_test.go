package console_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

const overwriteWarning = "vừa sửa nội dung này"

// editFirstMember opens the form of the first member, and changes one field.
func editFirstMember(m *storytest.Machine, field lang.Text, value string) *story.Story {
	m.T.Helper()
	return m.GoTo(ui.AttendanceScreen).Press("home", "ctrl+e").Answer(field, value)
}

func TestPeers_WarnBeforeOverwritingUndoneMember(t *testing.T) {
	machines := storytest.StartMachines(t, story.Begun(5, 5), "a", "b")
	a, b := machines[0], machines[1]
	editFirstMember(a, text.Formerly, "Ban Diều").Press("ctrl+s")
	editFirstMember(b, text.Phone, "0123 456")
	a.Press("ctrl+z")

	b.WantNoEvents(func() { b.Press("ctrl+s") })
	b.Want(overwriteWarning)
}

// After the close, an edit of a member is a correction, which has a preview.
func TestPeers_WarnBeforeOverwritingCorrectedMember(t *testing.T) {
	machines := storytest.StartMachines(t, append(story.Begun(5, 5), meeting.Closed{Draft: true}), "a", "b")
	a, b := machines[0], machines[1]
	editFirstMember(b, text.Phone, "0123 456")
	editFirstMember(a, text.Phone, "0123 789").Press("ctrl+s", "f4")
	first := a.M().Units[0].Phone
	a.Assert(first != "", "the correction was not saved")

	b.Press("ctrl+s").Want(overwriteWarning)
	b.Press("ctrl+s", "f4")
	b.Assert(b.M().Units[0].Phone != first, "saving again did not replace the details")
}

// The chair's position is in two lists, so that a change to it has a preview.
func TestPeers_WarnBeforeOverwritingMemberWhoChairs(t *testing.T) {
	bodies := story.WithSetup(story.Begun(5, 5), func(s *meeting.Setup) {
		chair := meeting.Person{Honorific: "Bà", Name: "Lê Thị Diều", Office: "Vụ trưởng"}
		s.Units[0].Representative, s.Officers[0].Person = chair, chair
	})
	machines := storytest.StartMachines(t, bodies, "a", "b")
	a, b := machines[0], machines[1]
	editFirstMember(b, text.Office, "Cục trưởng")
	editFirstMember(a, text.Formerly, "Ban Diều").Press("ctrl+s")

	b.Press("ctrl+s").Want(overwriteWarning)
	b.Press("ctrl+s").Want("Sẽ thay đổi như sau")
}
