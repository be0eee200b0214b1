package procedure_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// The dialog that closes the meeting lists unfinished business, and the dialog
// that signs the minutes lists missing details, each with a remedy. Until the
// minutes are signed, details can be added freely. After that, a change needs a
// reason.
func TestClosing_DetailsCanBeAddedUntilSigned(t *testing.T) {
	bodies := story.WithSetup(story.Begun(5, 4), func(s *meeting.Setup) { s.Info.Pledge, s.Info.Place = "", "" })
	s := story.Open(t, append(bodies, meeting.PledgeSigned{Units: []meeting.ID{story.MemberID(1), story.MemberID(2)}})).
		Press("f8")
	s.WantText(text.Missing)
	s.WantText(text.MissingMarks, 1)
	s.WantText(text.MissingSignatures, 2, 4)
	s.Press("enter")
	s.Assert(s.M().Phase() == meeting.Ended, "the meeting has not closed")
	s.Press("f8")
	s.WantText(text.MissingHeading)
	s.WantText(text.MissingText, 2)
	s.WantText(text.MissingPlace)
	s.WantText(text.MissingSecretary)
	s.Press("esc", "f2", "giao uoc", "enter")
	s.Paste("Các đơn vị thi đua:\n1. Hoàn thành nhiệm vụ.")
	s.Press("ctrl+s")
	i := s.M().Info
	s.Assert(i.Pledge == "Các đơn vị thi đua:\n1. Hoàn thành nhiệm vụ." && strings.HasPrefix(i.Title, "Hội nghị"),
		"the meeting is %+v", i)
	s.Find("sua thong tin")
	s.WantNot(text.NewStart[lang.Vietnamese], text.NewQuorum[lang.Vietnamese])
	s.Fill(story.Keep, story.Keep, "Phòng họp 2", story.Keep, story.Keep, story.Keep, story.Keep, "05")
	s.Show(ui.AttendanceScreen).Press("right", "right", "+")
	s.Fill(story.Keep, "Bà", "Lê Thị Minh", "Chuyên viên")
	s.Show(ui.AgendaScreen).Press("home", "space", "Các đơn vị ổn định chỗ ngồi.", "ctrl+s")
	s.WantMinutes("Phòng họp 2", "Lê Thị Minh", "ổn định chỗ ngồi")
	s.WantNot("Đính chính")
	s.Press("f8")
	s.WantNot(text.MissingHeading[lang.Vietnamese])
	s.Press("ctrl+y")
	s.Assert(!s.M().Signing.IsZero() && len(s.M().FormalCorrections) == 0,
		"want signed minutes with no corrections, got %+v", s.M().FormalCorrections)
	s.WantNoEvents(func() { s.Show(ui.AgendaScreen).Press("space") })
	s.WantError(text.ErrMinutesSigned)
	s.Press("esc", "ctrl+z") // undo the signing
	s.WantText(text.UnsignTitle)
	s.Press("enter")
	s.Assert(s.M().Finishing(), "the minutes are still signed")
}

// An English meeting has no pledge tab until the pledge has a text.
func TestPledge_AvailableInEnglish(t *testing.T) {
	bodies := story.WithSetup(story.InEnglish(t, story.Begun(5, 4)), func(s *meeting.Setup) { s.Info.Pledge = "" })
	s := story.Open(t, bodies, func(o *tui.Options) { o.Lang = lang.English })
	s.Find("pledge")
	s.Press("We share what we learn.", "ctrl+s")
	s.Assert(s.M().Info.Pledge == "We share what we learn.", "the pledge is %q", s.M().Info.Pledge)
	s.Show(ui.DecisionsScreen).Press("right", "ctrl+e") // the pledge now has its own tab
	s.Want("We share what we learn.")
}

// A conference closes with five details missing. They are added, and the
// minutes are signed and corrected once. Next year's secretary then imports the
// record on another computer and creates the next meeting from it.
func TestClosing_ThroughSigningAndHandover(t *testing.T) {
	bodies := story.WithSetup(story.Begun(5, 5), func(s *meeting.Setup) {
		s.Info.Pledge, s.Info.Place, s.Info.Number = "", "", ""
	})
	s := story.Open(t,
		append(bodies, meeting.PledgeSigned{
			Units: []meeting.ID{
				story.MemberID(1), story.MemberID(2), story.MemberID(3), story.MemberID(4), story.MemberID(5),
			},
		}))
	s.Press("f8", "enter")
	addDetail := func(query string, values ...string) {
		s.Press("f7")
		s.Type(query)
		s.Press("enter")
		s.Fill(values...)
	}
	addDetail("nội dung", "Các đơn vị thi đua lập thành tích.")         // the text of the pledge
	addDetail("thư ký", story.Keep, "Bà", "Lê Thị Minh", "Chuyên viên") // the secretary
	addDetail("địa điểm", "Phòng họp 2")
	addDetail("có số", "05")
	s.Show(ui.AgendaScreen).Press("home", "space", "Ổn định chỗ ngồi.", "ctrl+s").Show(ui.DecisionsScreen).
		Press("left", "+")
	s.Fill("Báo cáo quý I", "Các đơn vị")
	s.Press("f8")
	s.WantNot(text.MissingHeading[lang.Vietnamese])
	s.Press("ctrl+y", "f6")
	s.Fill("Tên đúng là Vụ Tổ chức.", "ghi nhầm", "Chủ tọa")
	m := s.M()
	s.Assert(len(m.FormalCorrections) == 1 && m.Info.Number == "05" && m.Info.Place == "Phòng họp 2" &&
		len(m.Actions) == 1,
		"the meeting is %+v", m.Info)
	s.Find("lưu bản đã ký")
	s.Press("enter", "enter", "enter")
	s.Assert(len(s.M().AttachmentsOf(meeting.Owner{Document: "minutes"})) == 1, "the signed minutes were not recorded")
	m = s.M()
	s.Press("f8", "ctrl+y")
	s.WantText(text.HandedOver)

	successor := story.Open(t, nil)
	successor.Backend.Handovers = s.Backend.Handovers
	for range 100 { // real IDs are random, but each fake computer counts from 1
		successor.Backend.NewID()
	}
	successor.Press("end", "up", "enter")
	successor.WantText(text.OpenFilePick)
	successor.Press("thuky", "enter")
	successor.WantText(text.TakenOverTitle)
	successor.Want("kiểm tra đủ", m.Head().Hash.Fingerprint())
	successor.Press("enter", "f4", "f4", "17/12/2021", "ctrl+s")
	ids := successor.MeetingIDs()
	s.Assert(len(ids) == 2, "the meetings are %v", ids)
	next := successor.Backend.Replay(t, ids[1])
	s.Assert(next.Info.Year == 2021 && len(next.Units) == 5 && len(next.Carried()) == 1,
		"the next meeting is %+v", next.Info)
}

// Excusing the chair shows a warning at once, with the key that names a
// replacement. If it is ignored, the dialog that closes the meeting repeats it.
func TestOfficers_AbsentChairIsReplaced(t *testing.T) {
	s := story.Open(t, story.StaffMeeting(t)).Show(ui.AgendaScreen).Press("enter").Show(ui.AttendanceScreen).
		Press("home", "enter", "down", "down", "enter")
	s.WantMessage(text.OfficerAway.In(lang.Vietnamese, "Trần Văn An", "Chủ trì"))
	s.Press("f8")
	s.Want("vẫn bổ sung được:")
	s.Want("Trần Văn An vắng mặt nhưng")
	s.WantText(text.MissingSecretary)
	s.Press("esc", "ctrl+k", "hanh", "ctrl+s")
	s.WantNot("Ctrl+K")
	chair := s.M().With(meeting.Chair)
	want := meeting.Person{Honorific: "bà", Name: "Nguyễn Thị Hạnh", Office: "Trưởng phòng Tổ chức"}
	s.Assert(len(chair) == 1 && chair[0].Person == want, "the chair is %+v", chair)
	s.Press("f8")
	s.WantNot("Trần Văn An vắng")
}

func TestClosing_WarnsOfPlaceholderForOrganisation(t *testing.T) {
	bodies := story.Begun(5, 5)
	created := bodies[0].(meeting.Created)
	created.Info.Organisation = "Cơ quan"
	bodies[0] = created
	story.Open(t, bodies).Press("f8", "enter", "f8").WantText(text.MissingOrganisation)
	story.Open(t, story.Begun(5, 5)).Press("f8", "enter", "f8").WantNot(text.MissingOrganisation[lang.Vietnamese])
}

func TestClosingItem_OffersDraftMinutesBeforeTheirAdoption(t *testing.T) {
	t.Parallel()
	bodies := storytest.AtItemOfType(meeting.Closing, "Thông qua biên bản; bế mạc")
	s := story.OpenMirrored(t, bodies).Press("f4")
	s.WantText(text.DueReadMinutes)
	s.WantNoEvents(func() { s.Press("f4").WantRoomOnTop("text", "Dự thảo biên bản") })
	s.Press("pgdown").Want("Trang 2/", "PgDn", "F4  Biểu quyết")

	story.Open(t, storytest.AtItemOfType(meeting.Closing, "Thông qua nghị quyết; bế mạc")).Press("f4").
		Want("F4  Biểu quyết")
}

func TestClosingItem_GoesToAdoptionWithoutAudience(t *testing.T) {
	t.Parallel()
	story.Open(t, storytest.AtItemOfType(meeting.Closing, "Thông qua biên bản; bế mạc")).Press("f4").
		Want("F4  Biểu quyết")
}
