package procedure_test

import (
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// flatOwners returns a running meeting of five people, two of whom are called Hùng.
func flatOwners(more ...meeting.Body) []meeting.Body {
	return append(storytest.MeetingOfPeople("Lê Văn Hùng, Căn hộ 301", "Tô Mạnh Hùng, Căn hộ 3",
		"Hồ Sỹ Vinh, Căn hộ 502", "Bùi Thị Nga, Căn hộ 604", "Tạ Hoài Nam, Căn hộ 705"), more...)
}

func TestSpeakerPicker_FindsMemberByFlat(t *testing.T) {
	t.Parallel()
	for typed, want := range map[string]meeting.ID{
		"Hùng 301": story.MemberID(1), "ông Hùng 3": story.MemberID(2),
		"Hùng 3 lần vắng": "", "Hùng 502": "", "Hùng 30": "", "Trần Hùng 301": "",
	} {
		s := story.Open(t, flatOwners()).Choose(text.SpeechAdd).Press(typed, "enter")
		var got meeting.ID
		if speeches := s.M().Speeches; len(speeches) > 0 {
			got = speeches[0].Unit
		}
		s.Assert(got == want, "%q queues the member %q, want %q", typed, got, want)
	}
}

func TestNomineePicker_FindsMemberByFlat(t *testing.T) {
	t.Parallel()
	s := story.Open(t, flatOwners()).Show(ui.NominationsScreen).Sign("+")
	s.Press("Hùng 301", "enter", "Hùng 3 lần vắng", "enter")
	nominees := s.M().Elections[0].Nominees
	s.Assert(len(nominees) == 1 && nominees[0].Unit == story.MemberID(1), "the nominees are %v", nominees)
}

func TestSpeakerPicker_ShowsFlatsOfNamesakesOnlyToSecretary(t *testing.T) {
	t.Parallel()
	s := story.Open(t, flatOwners()).Choose(text.SpeechAdd)
	s.WantRow("Lê Văn Hùng", "Căn hộ 301")
	s.WantNot("Căn hộ 502")

	s = story.OpenMirrored(t, flatOwners()).Choose(text.SpeechAdd).Press("Hùng")
	s.Want("Lê Văn Hùng")
	s.WantNot("Căn hộ")
	s.Press("f9").WantNot("Căn hộ")
}

// remarksOfOwners returns [flatOwners] after the close, with remarks that name people in short.
func remarksOfOwners() []meeting.Body {
	return flatOwners(storytest.TypedText(story.ItemID(1),
		"Ông Vinh: đề nghị sửa thang máy.", "Chị Nga và ông Vinh nhất trí.", "Ông Hùng và ông Nga hỏi thêm.",
	), meeting.Closed{Draft: true})
}

func TestTidy_WritesOutTickedNamesAfterAnyHonorific(t *testing.T) {
	t.Parallel()
	s := story.Open(t, remarksOfOwners())
	s.WantNoEvents(func() { tidy(s).Press("f4") })

	tidy(s).Want("[ ] Ông Vinh → Ông Hồ Sỹ Vinh", "và ông [Vinh] nhất trí", "[ ] Chị Nga → Chị Bùi Thị Nga")
	s.WantNot("Hùng →", "Ông Nga →")
	s.Press("space", "f4").WantMinutes("Ông Hồ Sỹ Vinh: đề nghị sửa thang máy.",
		"Chị Nga và ông Hồ Sỹ Vinh nhất trí.", "Ông Hùng và ông Nga hỏi thêm.")
}

func TestTidy_MirrorHidesNamesAfterHonorifics(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, remarksOfOwners())
	s.WantNoEvents(func() {
		tidy(s).WantNot("Vinh", "Nga")
		s.Press("ctrl+a", "enter")
	})
}

// hospitals returns a planned conference of five hospitals.
func hospitals() []meeting.Body {
	return story.WithSetup(story.Created(5), func(s *meeting.Setup) {
		for i, subject := range []string{"Mắt", "Phổi", "Da liễu", "Nhi Sông Mây", "Nhi Núi Gió"} {
			s.Units[i].Name = "Bệnh viện " + subject
		}
	})
}

func TestScoreSheet_ConfirmsShortNamesOnOneList(t *testing.T) {
	t.Parallel()
	for _, l := range []lang.Lang{lang.English, lang.Vietnamese} {
		s := story.OpenIn(t, l, hospitals())
		s.Resize(80, 24)
		previewScores(s, "Đơn vị|Tổng điểm", "BV Phổi|94", "BV Da liễu|91", "BV Mắt|95")
		s.WantNoEvents(func() {
			s.Press("f4", "esc", "f4").Want("[✓] BV Phổi → Bệnh viện Phổi", "[✓] BV Mắt → Bệnh viện Mắt")
			s.Press("f4")
		})

		s.Press("f4")
		s.Assert(len(s.M().Units) == 5, "the members are %q", namesOfMembers(s.M()))
		wantTotal(s, "Bệnh viện Phổi", "94")
		wantTotal(s, "Bệnh viện Da liễu", "91")
		wantTotal(s, "Bệnh viện Mắt", "95")
	}
}

func TestScoreSheet_AsksAboutUntickedAndDoubtfulRows(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, hospitals())
	previewScores(s, "Đơn vị|Tổng điểm",
		"BV Phổi|94", "BV Mắt|95", "BV Nhi|90", "BV Da liễu|91", "BV DL|92", "Bệnh viện Nhi Núi Gió|89")
	s.WantNoEvents(func() {
		s.Press("f4").WantNot("BV Nhi →", "→ Bệnh viện Da liễu")
		s.Press("space", "f4")
		for _, row := range []string{"BV Phổi", "BV Nhi", "BV Da liễu", "BV DL"} {
			s.Want("“" + row + "”?")
			s.Assert(!slices.Contains(s.Listed(), "Bệnh viện Mắt"), "a member with a row is offered")
			s.ChooseRow(text.RepeatSkip[lang.English])
		}
	})

	wantTotal(s.Press("f4"), "Bệnh viện Mắt", "95")
	wantTotal(s, "Bệnh viện Phổi", "0")
}

func TestScoreSheet_MirrorConfirmsNoPairUnseen(t *testing.T) {
	t.Parallel()
	s := previewScores(story.OpenMirrored(t, hospitals()), "Đơn vị|Tổng điểm", "BV Mắt|95")
	s.WantNoEvents(func() {
		s.Press("f4").WantNot("BV Mắt")
		s.Press("f9").WantNot("BV Mắt →")
		s.Press("f4").Want("Dòng 2, “BV Mắt”, là")
	})
}
