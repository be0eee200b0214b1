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

const officialHead = "| SỞ MÂY<br>CỤM THI ĐUA SỐ 9 | " +
	"CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM<br>Độc lập - Tự do - Hạnh phúc" +
	"<br>Huế, ngày 14 tháng 12 năm 2020 |\nCHƯƠNG TRÌNH\nHội nghị tổng kết của Sở Mây\n" +
	"(Từ 14 giờ 30, ngày 30/12/2020, tại Hội trường A)\n"

// createConference creates a conference from a pasted programme, with the details that it proposes.
// keys are pressed in the preview.
func createConference(t *testing.T, programme string, keys ...string) *story.Story {
	t.Helper()
	s := story.Open(t, nil).Press("+", "enter")
	s.Paste(programme)
	s.Press(keys...).Press("home", "f4", "f4")
	s.Restart(func(o *tui.Options) { o.MeetingID = s.MeetingIDs()[0] })
	return s
}

func headOf(i meeting.Info) string {
	start := i.Start.In(i.Locale.Zone()).Format("15:04 2/1")
	return strings.Join([]string{i.Organisation, i.Superior, i.City, start, i.Place}, " | ")
}

func TestNewMeeting_ProposesLetterheadAndPlaceAfterDate(t *testing.T) {
	t.Parallel()
	s := createConference(t, officialHead+"1. Khai mạc\n2. Bế mạc")

	got := headOf(storytest.LastMeeting(s).Info)
	s.Assert(got == "Cụm thi đua số 9 | Sở Mây | Huế | 14:30 30/12 | Hội trường A", "the details are %q", got)
}

func TestPastedProgramme_ReplacesPlaceButFillsOnlyEmptyLetterhead(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.WithSetup(story.Created(5), func(setup *meeting.Setup) {
		i := &setup.Info
		i.Organisation, i.Superior, i.City, i.Place = "Cụm Gió", "", "Vinh", "Hội trường Cũ"
	})).Show(ui.AgendaScreen)
	s.Paste(officialHead + "1. Khai mạc\n2. Bế mạc")
	s.Press("f4").WantText(text.ProgrammeDetails)

	got := headOf(s.Press("f4").M().Info)
	s.Assert(got == "Cụm Gió | Sở Mây | Vinh | 14:30 30/12 | Hội trường A", "the details are %q", got)
}

func TestNextMeeting_TakesRoomFromLineOfDate(t *testing.T) {
	t.Parallel()
	s := story.Open(t, append(story.Begun(5, 5), meeting.Closed{}), story.StartAtHome).Press("f4")
	s.Paste("Hội nghị tổng kết năm sau\n(Từ 14 giờ 30, ngày 29 tháng 12 năm 2021, tại Phòng họp Mới)\n" +
		"1. Khai mạc\n2. Bế mạc")

	i := storytest.LastMeeting(s.Press("f4", "f4")).Info
	s.Assert(i.Place == "Phòng họp Mới" && i.Start.Year() == 2021, "the details are %q", headOf(i))
}

func TestPlaceField_TakesEndOfSentence(t *testing.T) {
	t.Parallel()
	s := startNewMeeting(t, 0, "AGM 2031 Agenda", "Kite Club",
		"Our meeting will be held at 11:00 on Saturday March 8 2031, in the Boat House.",
		"AGENDA", "1. Apologies", "2. Roof report")
	storytest.FocusField(s, text.NewPlace[lang.English])

	s.Press("f6", "boat", "enter").WantRow("▸ Place", "The Boat House")
}

func TestGuestForm_TakesOfficeApartFromName(t *testing.T) {
	t.Parallel()
	for _, written := range []string{"Đ/c Mai Văn Khách - Thứ trưởng", "Thứ trưởng Mai Văn Khách"} {
		s := createConference(t, officialHead+"TT\tNội dung\tNgười thực hiện\n1\tKhai mạc\tVụ Một\n"+
			"2\tPhát biểu chỉ đạo\t"+written+"\n3\tBế mạc\tVụ Một")
		storytest.OpenChecklistRow(s, text.GuestsSection).Press("f6", "mai van", "enter", "f4")

		m := storytest.LastMeeting(s)
		guest := m.Guests[0].Person
		s.Assert(guest.Name == "Mai Văn Khách" && guest.Office == "Thứ trưởng", "%q gives %+v", written, guest)
		s.Assert(m.Items[1].Who == strings.Replace(written, " -", ",", 1), "the presenter is %q", m.Items[1].Who)
	}
}

func TestClosing_NamesElectionWithoutSeats(t *testing.T) {
	t.Parallel()
	m := planOwnAgenda(t, "annual", "1. Election of Trustees", "2. Roof").Press("home", "f4").M()
	var bodies []meeting.Body
	for _, step := range m.Trail() {
		bodies = append(bodies, step.Body)
	}
	for _, it := range m.Items {
		bodies = append(bodies, meeting.ItemBegun{Item: it.ID})
	}

	story.OpenIn(t, lang.English, bodies).Choose(text.CloseMeetingName).Want("Not put to the vote: Trustees")
}

func TestChecklist_GivesMajorityWithoutConfirmingIt(t *testing.T) {
	t.Parallel()
	const items = "1. Khai mạc\n2. Bỏ phiếu suy tôn 01 đơn vị đề nghị tặng Cờ thi đua\n3. Bế mạc"
	s := createConference(t, officialHead+items, "end", "up", "1")
	s.Resize(80, 40)
	s.WantRow("Danh hiệu", "chọn 1 · quá nửa · Cờ thi đua")

	sample := story.Open(t, nil)
	sample.CreateMeeting(story.Keep, "Cụm Mây")
	sample.Resize(80, 40)
	sample.WantRow("Danh hiệu", "mẫu: chọn 1 · quá nửa")
}

func TestOpenFile_OffersFirstListWithScoresAsMembers(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Created(0))
	s.SetRosterFile("/nhà/a.xlsx",
		story.Roster([]string{"Đơn vị", "Điểm"}, []string{"Vụ Mây", "95"}, []string{"Vụ Gió", "90"}))

	s.Choose(text.OpenFileName).Press("enter").WantText(text.FileMembersNote)
	m := s.Press("enter", "2", "enter").M()
	s.Assert(len(m.Units) == 2 && len(m.Ranking()) == 2, "the members are %v, the ranking %v", m.Units, m.Ranking())
}
