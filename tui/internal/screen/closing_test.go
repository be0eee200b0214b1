package screen_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// What cannot happen any more once the meeting has closed is told in the question that closes it, and what its minutes still lack in
// the one that says they are signed, each with what to do. Until then it is set down as before; after that with a reason.
func TestWhatWasForgottenIsFinishedUntilTheMinutesAreSigned(t *testing.T) {
	bodies := story.With(story.Begun(5, 4), func(s *meeting.Setup) { s.Info.Pledge, s.Info.Place = "", "" })
	s := story.On(t, append(bodies, meeting.PledgeSigned{Units: []meeting.ID{story.Unit(1), story.Unit(2)}})).
		Press("f8")
	s.Says(text.Missing)
	s.Says(text.MissingMarks, 1)
	s.Says(text.MissingSignatures, 2, 4)
	s.Press("enter")
	s.That(s.M().Phase() == meeting.Ended, "the meeting has not closed")
	s.Press("f8")
	s.Says(text.MissingHeading)
	s.Says(text.MissingText, 2)
	s.Says(text.MissingPlace)
	s.Says(text.MissingSecretary)
	s.Press("esc", "f2", "giao uoc", "enter")
	s.Paste("Các đơn vị thi đua:\n1. Hoàn thành nhiệm vụ.")
	s.Press("ctrl+s")
	i := s.M().Info
	s.That(i.Pledge == "Các đơn vị thi đua:\n1. Hoàn thành nhiệm vụ." && strings.HasPrefix(i.Title, "Hội nghị"),
		"the meeting is %+v", i)
	s.Find("sua thong tin")
	s.WantNot(text.NewStart[lang.Vietnamese], text.NewQuorum[lang.Vietnamese])
	s.Fill(story.AsItIs, story.AsItIs, "Phòng họp 2", story.AsItIs, story.AsItIs, story.AsItIs, story.AsItIs, "05")
	s.Press("2", "right", "right", "+")
	s.Fill(story.AsItIs, "Bà", "Lê Thị Minh", "Chuyên viên")
	s.Press("1", "home", "space", "Các đơn vị ổn định chỗ ngồi.", "ctrl+s")
	s.Minute("Phòng họp 2", "Lê Thị Minh", "ổn định chỗ ngồi")
	s.WantNot("Đính chính")
	s.Press("f8")
	s.WantNot(text.MissingHeading[lang.Vietnamese])
	s.Press("enter")
	s.That(!s.M().Signing.IsZero() && len(s.M().Amendments) == 0, "it is not signed: %+v", s.M().Amendments)
	s.Unchanged(func() { s.Press("1", "space") })
	s.Explains(meeting.ErrAdjourned)
	s.Press("ctrl+z") // it was not signed after all
	s.Says(text.UnsignTitle)
	s.Press("enter")
	s.That(s.M().Finishing(), "it is signed")
}

// An English meeting has a pledge once it has a text.
func TestAPledgeIsWrittenInEnglishToo(t *testing.T) {
	bodies := story.With(story.InEnglish(t, story.Begun(5, 4)), func(s *meeting.Setup) { s.Info.Pledge = "" })
	s := story.On(t, bodies, func(o *tui.Options) { o.Lang = lang.English })
	s.Find("pledge")
	s.Press("We share what we learn.", "ctrl+s")
	s.That(s.M().Info.Pledge == "We share what we learn.", "the pledge is %q", s.M().Info.Pledge)
	s.Press("6", "right", "ctrl+e") // it has a part of its own now
	s.Want("We share what we learn.")
}

// Five things were forgotten. The conference is closed, finished, signed and corrected once; then next year's secretary takes it over on
// another computer, and begins the next one from it.
func TestFromTheGavelToTheNextSecretary(t *testing.T) {
	bodies := story.With(story.Begun(5, 5), func(s *meeting.Setup) {
		s.Info.Pledge, s.Info.Place, s.Info.Number = "", "", ""
	})
	s := story.On(t,
		append(bodies, meeting.PledgeSigned{
			Units: []meeting.ID{story.Unit(1), story.Unit(2), story.Unit(3), story.Unit(4), story.Unit(5)},
		}))
	s.Press("f8", "enter")
	mend := func(words string, values ...string) {
		s.Press("f7")
		s.Type(words)
		s.Press("enter")
		s.Fill(values...)
	}
	mend("nội dung", "Các đơn vị thi đua lập thành tích.")           // the text of the pledge
	mend("thư ký", story.AsItIs, "Bà", "Lê Thị Minh", "Chuyên viên") // who writes the minutes
	mend("địa điểm", "Phòng họp 2")
	mend("có số", "05")
	s.Press("1", "home", "space", "Ổn định chỗ ngồi.", "ctrl+s", "6", "left", "+")
	s.Fill("Báo cáo quý I", "Các đơn vị")
	s.Press("f8")
	s.WantNot(text.MissingHeading[lang.Vietnamese])
	s.Press("enter", "f6")
	s.Fill("Tên đúng là Vụ Tổ chức.", "ghi nhầm", "Chủ tọa")
	m := s.M()
	s.That(len(m.Amendments) == 1 && m.Info.Number == "05" && m.Info.Place == "Phòng họp 2" && len(m.Directives) == 1,
		"the minutes are of %+v", m.Info)
	s.Press("f7", "bản đã ký", "enter", "enter")
	s.That(s.M().SignedCopy.File == "quét.pdf", "no copy of the signed minutes is kept")
	m = s.M()
	s.Press("f8")
	s.Says(text.HandedOver)

	there := story.On(t, nil)
	there.Desk.Handed = s.Desk.Handed
	there.Press("down", "down", "down", "enter")
	there.Says(text.TakeOverPick)
	there.Press("enter")
	there.Says(text.TakenOverTitle)
	there.Want("kiểm tra đúng", m.Head().Hash.Fingerprint())
	there.Press("enter", "ctrl+s")
	all := there.Ids()
	s.That(len(all) == 2, "there are %v", all)
	next := there.Desk.Fold(t, all[1])
	s.That(next.Info.Year == 2021 && len(next.Units) == 5 && len(next.Carried()) == 1, "the next one is %+v", next.Info)
}

// A chair who is excused does not chair: it is told at once, with the key that names another, and where nobody minded it the question
// that closes the meeting lists it.
func TestAnOfficerWhoIsAwayIsReplaced(t *testing.T) {
	s := story.On(t, story.GiaoBan(t)).Press("1", "enter", "2", "home", "enter", "down", "enter")
	s.Want("Trần Văn An vắng, mà đang được ghi là Chủ trì: Ctrl+K ở dòng ấy")
	s.Press("f8")
	s.Want("Biên bản còn thiếu, bổ sung được cả sau khi kết thúc:")
	s.Says(text.MissingPresence, "Trần Văn An")
	s.Says(text.MissingSecretary)
	s.Press("esc", "ctrl+k", "hanh", "ctrl+s")
	s.WantNot("Ctrl+K")
	chair := s.M().With(meeting.Chair)
	s.That(len(chair) == 1 && chair[0].Person == meeting.Person{
		Honorific: "bà", Name: "Nguyễn Thị Hạnh", Office: "Trưởng phòng Tổ chức",
	},
		"the chair is %+v", chair)
	s.Press("f8")
	s.WantNot("Trần Văn An vắng")
}
