package procedure_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestAttendance_MarkingUpdatesQuorum(t *testing.T) {
	s := story.Open(t, story.Created(5)).Show(ui.AttendanceScreen)
	wantQuorum := func(present int, outcome string) {
		t.Helper()
		s.WantRow(text.QuorumLine.In(lang.Vietnamese, present, 5), "cần 4 (2/3)", outcome)
	}
	s.WantNot(text.QuorumMissing.In(lang.Vietnamese, 4))
	s.Press("space", "space", "space") // each press moves to the next member
	wantQuorum(3, text.QuorumMissing.In(lang.Vietnamese, 1))
	s.Press("ctrl+a")
	wantQuorum(5, text.QuorumMet[lang.Vietnamese])
	s.Assert(s.M().Present() == 5, "not all are present")
	s.WantRefused("ctrl+a", meeting.ErrNoChange)

	s.Press("home", "space") // before the meeting, Space just clears the mark
	s.Assert(s.M().Units[0].Status == meeting.Unmarked, "the first member is %q", s.M().Units[0].Status)
	wantQuorum(4, text.QuorumMet[lang.Vietnamese])
}

func TestAttendance_ExcusesMember(t *testing.T) {
	s := story.Open(t, story.Created(5)).Show(ui.AttendanceScreen).Press("down", "enter", "down", "down", "enter")
	s.Assert(s.M().Units[1].Status == meeting.Excused, "the member is %q", s.M().Units[1].Status)
	s.WantRow("Vụ Tổ chức cán bộ", "○", text.Statuses[meeting.Excused][lang.Vietnamese])
	s.Press("enter", "down", "down", "down", "down") // a member who never arrived cannot leave
	s.WantRefused("enter", meeting.ErrUnitAway, "Vụ Tổ chức cán bộ")
}

func TestAttendance_LateArrivalAndEarlyDeparture(t *testing.T) {
	s := story.Open(t, story.Begun(5, 4))
	s.WaitMinutes(12)
	s.FinishItem() // the roll call is over at 14:12
	s.WaitMinutes(8)
	s.Show(ui.AttendanceScreen).Press("end", "space")
	s.WantRow("Cục Công nghệ thông tin", text.ArrivedAt.In(lang.Vietnamese, "14:20"))
	s.WaitMinutes(30)
	s.WantNoEvents(func() { s.Press("home", "space", "esc") }) // cancel the question, so the member stays
	s.Press("space")
	s.Want("Văn phòng Bộ đã ra về?")
	s.Press("enter")
	s.WantRow("Văn phòng Bộ", text.LeftAt.In(lang.Vietnamese, "14:50"))
	m := s.M()
	s.Assert(m.Units[0].Status == meeting.Left && m.Late(m.Units[4]) && m.Present() == 4, "attendance is wrong")

	// Correct the time of departure.
	s.Press("ctrl+t", "enter")
	s.Fill("14:45")
	s.WantRow("Văn phòng Bộ", text.LeftAt.In(lang.Vietnamese, "14:45"))
}

// All members were marked present at once, but one had arrived later. Another
// is marked as leaving and returning, but had never left.
func TestAttendance_CorrectsArrivalTime(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	s.WaitMinutes(12)
	s.FinishItem() // the roll call is over at 14:12
	s.WaitMinutes(18)
	s.Show(ui.AttendanceScreen).Press("down", "enter", "gio den", "enter")
	s.Fill("14:20")
	s.WantRow("Vụ Tổ chức cán bộ", text.ArrivedAt.In(lang.Vietnamese, "14:20"))
	s.WantMinutes("Từ 14 giờ 20 có mặt 05 đơn vị")

	s.Show(ui.AttendanceScreen).Press("home").Sign("-").Press("space", "enter", "gio den", "enter")
	s.Fill("14:00")
	s.Press("7", "home")
	s.WantNot("Ra về", "trở lại")
}

func TestAttendance_NamesSubstitute(t *testing.T) {
	s := story.Open(t, story.Created(5)).Show(ui.AttendanceScreen).Press("enter", "end", "uy quyen", "enter")
	s.Fill("", "", "Phó Vụ trưởng", "Giấy ủy quyền số 05")
	u := s.M().Units[0]
	s.Assert(u.Substitute.Office == "Phó Vụ trưởng" && u.Authority == "Giấy ủy quyền số 05",
		"the substitute is %+v", u.Substitute)
	s.Want(text.ByAuthority[lang.Vietnamese] + " Phó Vụ trưởng")
}

func TestGuests_AddReorderAndRemove(t *testing.T) {
	s := story.Open(t, story.Created(5)).Show(ui.AttendanceScreen).Press("right", "+")
	s.Fill(story.Keep, "", "Đại diện Văn phòng Chính phủ")
	s.Assert(len(s.M().Guests) == 3, "no guest was added")
	s.Press("end", "ctrl+up", "ctrl+up")
	s.Assert(s.M().Guests[0].Person.Office == "Đại diện Văn phòng Chính phủ", "the order is %+v", s.M().Guests)
	s.Press("ctrl+up")
	s.WantError(text.ErrEdge)
	s.Press("end", "-")
	s.Assert(len(s.M().Guests) == 2, "the guest was not removed")
	s.Assert(s.M().Quorum().Members == 5, "a guest counts towards the quorum")
}

func TestOfficers_AddAndRemove(t *testing.T) {
	s := story.Open(t, story.Created(5)).Show(ui.AttendanceScreen).Press("left", "+")
	s.Want(text.Roles[meeting.Secretary][lang.Vietnamese]) // the form suggests the role that is still vacant
	s.FirstField()
	s.Press("right", "right") // teller
	s.Fill(story.Keep, "", "", "Đại diện Vụ Hợp tác quốc tế")
	s.Assert(len(s.M().With(meeting.Teller)) == 1, "no teller was added: %+v", s.M().Officers)
	s.WantRow("Đại diện Vụ Hợp tác", text.Roles[meeting.Teller][lang.Vietnamese])
	s.Press("end", "-")
	s.Assert(len(s.M().With(meeting.Teller)) == 0, "the teller is still there")
}

func TestMembers_AddEditAndRemoveBeforeMeeting(t *testing.T) {
	s := story.Open(t, story.Created(5)).Show(ui.AttendanceScreen).Press("+")
	s.Fill("thanh  tra bộ") // an existing member, with different case and spacing
	s.WantError(meeting.ErrSameName, "Thanh tra Bộ")
	s.Fill("Cục Bổ trợ tư pháp")
	s.Assert(len(s.M().Units) == 6, "no member was added")
	s.Press("end", "ctrl+e")
	s.Fill(story.Keep, "", "", "Cục trưởng")
	s.Assert(s.M().Units[5].Representative.Office == "Cục trưởng",
		"the representative is %+v", s.M().Units[5].Representative)
	s.Press("delete")
	s.Assert(len(s.M().Units) == 5, "the member was not removed")
}

func TestAttendance_EditsGuestsAndOfficers(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Show(ui.AttendanceScreen).Press("right", "ctrl+e")
	s.Fill("đồng chí", "Phan Chí Hiếu", "Thứ trưởng Bộ Tư pháp")
	s.Want("đồng chí Phan Chí Hiếu, Thứ trưởng Bộ Tư pháp")
	s.Press("right", "ctrl+e", "up", "up", "right") // the chair becomes the secretary
	s.Press("ctrl+s")
	s.Assert(s.M().Officers[0].Role == meeting.Secretary, "the officers are %v", s.M().Officers)
	s.Sign("+").Press("tab", "Đại diện Văn phòng Bộ", "ctrl+s")
	s.Assert(len(s.M().With(meeting.Chair)) == 1, "the officers are %v", s.M().Officers)
	s.Press("home", "ctrl+down")
	s.Assert(s.M().Trail()[len(s.M().Trail())-1].Body.Kind() == "officer-moved/1", "nothing was moved")
}

// An extra press of Space undoes the previous one or is refused. It never marks
// a member who was already present as having left.
func TestAttendance_ExtraSpaceMarksNobodyAsLeft(t *testing.T) {
	s := story.Open(t, story.Begun(5, 3))
	status := func(i int) meeting.Status { return s.M().Units[i].Status }
	s.WaitMinutes(10)
	s.FinishItem().Show(ui.AttendanceScreen).Press("end", "space") // the last member arrives
	s.Assert(status(4) == meeting.Present, "the status is %q", status(4))
	s.WantRefused("space", text.ErrMarked, "Cục Công nghệ thông tin")
	s.Press("up", "space") // the fourth arrives; the fifth is already present
	s.WantNoEvents(func() { s.Press("space", "space") })
	s.Assert(status(3) == meeting.Present && status(4) == meeting.Present,
		"the statuses are %q and %q", status(3), status(4))

	s.Press("home").Sign("-") // the first member leaves
	s.Assert(status(0) == meeting.Left, "the status is %q", status(0))
	s.Press("space")
	s.Assert(status(0) == meeting.Present && len(s.M().Units[0].Moves) == 1, "the status is %q", status(0))
	s.Sign("-")
	s.Assert(status(0) == meeting.Left, "the status is %q", status(0))
	s.Assert(status(1) == meeting.Present && status(2) == meeting.Present, "others left too")

	s.Press("ctrl+a", "end", "up", "space") // mark everyone present, then unmark the fourth
	s.Assert(status(3) == meeting.Unmarked && status(4) == meeting.Present,
		"the statuses are %q and %q", status(3), status(4))
}

// British English calls the status "apologies", but an American user searches
// for "excused".
func TestAttendance_FindsStatusBySynonym(t *testing.T) {
	s := story.Open(t, story.InEnglish(t, story.Created(5)), func(o *tui.Options) { o.Lang = lang.English }).
		Show(ui.AttendanceScreen).Press("enter", "exc", "enter")
	s.Assert(s.M().Units[0].Status == meeting.Excused, "the status is %q", s.M().Units[0].Status)
}

// A member's phone number must not appear while the room shares the secretary's
// screen.
func TestMembers_PhoneHiddenOnSharedScreen(t *testing.T) {
	s := story.Open(t, story.Begun(3, 3)).Show(ui.AttendanceScreen).Press("ctrl+e")
	s.Fill(story.Keep, story.Keep, story.Keep, story.Keep, "hỏi văn thư")
	s.WantError(text.ErrPhone, "hỏi văn thư")
	s.Press("ctrl+u", "024 1080", "ctrl+s")
	u := s.M().Units[0]
	s.Assert(u.Phone == "024 1080" && u.Name == "Văn phòng Bộ" && u.Status == meeting.Present, "the member is %+v", u)
	s.WantText(text.PhoneOf, "024 1080")
	s.UseOneScreen()
	s.WantNot("024 1080")
	s.Press("ctrl+e")
	s.WantNot(text.Phone[lang.Vietnamese])
}
