package procedure_test

import (
	"math/rand/v2"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/seeded"
	"thuky/tui/internal/parse/label"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// abbreviatedUnits holds abbreviations of the Vietnamese departments, each with its name in full.
var abbreviatedUnits = [][2]string{
	{"Vụ PLQT", "Vụ Pháp luật quốc tế"},
	{"Sở GDĐT", "Sở Giáo dục và Đào tạo"},
	{"Sở GD&ĐT", "Sở Giáo dục và Đào tạo"},
	{"Cục TL", "Cục Thủy lợi"},
}

// linesWithoutUnits holds everyday lines in which nothing may be written out.
var linesWithoutUnits = []string{
	"Đẩy mạnh công tác PLQT trong năm tới.", "Rà soát ngành GDĐT.", "Mua sắm TTB cho hội trường.",
	"Theo Kế hoạch số 12/KH-SGDĐT ngày 5/3.", "Theo Công văn số 12/Sở GDĐT ngày 5/3.", "Theo số 7/KH-Vụ PLQT.",
	"Báo đăng bài “Vụ PLQT đi đầu” hôm qua.", `Khẩu hiệu "Sở GDĐT vì học sinh" được giữ.`, "Gửi SGDĐT trước 15/3.",
	"Vụ Pháp luật quốc tế báo cáo.", "Sở Giáo dục và Đào tạo báo cáo.", "Sở Giáo dục báo cáo.", "Sở GD báo cáo.",
	"Vụ PL báo cáo.", "Phòng GDĐT huyện báo cáo.", "Bộ GDĐT đã trả lời.", "Sở GDĐT Sơn Hải đến dự.",
	"Sở GDĐT tỉnh bạn đến dự.", "Vụ TCCB chưa gửi số liệu.", "Chế độ BHXH cho lao động hợp đồng.",
	"Khối đã báo cáo TT tỉnh.", "Gửi VP UBND trước thứ Sáu.", "TL. Giám đốc ký thay.", "Tài liệu TL số 3 đã phát.",
	"Các vụ, cục nhất trí.", "Vụ việc PLQT đã xong.", "Nhiệm vụ PLQT năm nay nặng hơn.", "Phục vụ PLQT là chính.",
	"Cơ sở GDĐT phải báo cáo.", "Các cơ sở GD&ĐT ngoài công lập.", "Trụ sở GDĐT cũ đã bán.", "Chi cục TL báo cáo.",
	"Tổng cục TL đã trả lời.", "Dịch vụ PLQT còn ít.", "VỤ PHÁP LUẬT QUỐC TẾ", "Cục Thủy LỢI báo cáo.",
	"Viện dẫn ĐĐ là chưa đúng.", "Đ/c Hà (PLQT) phát biểu.", "Xem tệp Vụ PLQT/2020.", "Sở, ngành GDĐT cùng làm.",
}

func TestAbbreviations_LeaveEverydayLinesAlone(t *testing.T) {
	t.Parallel()
	members := label.People(awardsConference(t, lang.Vietnamese).M)
	for _, line := range linesWithoutUnits {
		if found := members.Abbreviations(line); found != nil {
			t.Errorf("%q has %v", line, found)
		}
	}
}

func TestAbbreviations_IncludeComradesAndProvincialInitials(t *testing.T) {
	t.Parallel()
	addUnits := func(s *meeting.Setup) {
		s.Info.Settings.Persons, s.Units = false, []meeting.NewUnit{
			{ID: story.MemberID(1), Name: "Công an tỉnh", Representative: meeting.Person{Name: "Lê Văn Bưởi"}},
			{ID: story.MemberID(2), Name: "Thanh tra tỉnh", Representative: meeting.Person{Name: "Tạ Minh Khoai"}},
			{
				ID: story.MemberID(3), Name: "Viện kiểm sát nhân dân tỉnh",
				Representative: meeting.Person{Name: "Vũ Thị Bưởi"},
			},
		}
	}

	h := storytest.PasteAgendaFor(t, lang.Vietnamese, "year-end", addUnits, "1. Sân diều", "2. Bế mạc")
	chair := meeting.Officer{ID: "chair", Role: meeting.Chair, Person: meeting.Person{Name: "Đại tá Tạ Minh Khoai"}}
	people := label.People(h.Record(meeting.OfficerAdded{Officer: chair}).M)
	for line, want := range map[string]string{
		"Đ/c Khoai đề nghị CA tỉnh phối hợp.": "Đồng chí Tạ Minh Khoai;Công an tỉnh;",
		"Gửi VKSND tỉnh và đ/c Minh Khoai.":   "Viện kiểm sát nhân dân tỉnh;đồng chí Tạ Minh Khoai;",
		"Đ/c Khoai (Thanh tra tỉnh) hỏi.":     "Đồng chí Tạ Minh Khoai;",
		"Đ/c Bưởi (Công an tỉnh) hỏi.":        "Đồng chí Lê Văn Bưởi;",

		"Đ/c Khoai (Công an tỉnh) hỏi.": "", "Đ/c Khoai (khách mời) hỏi.": "", "Đ/c Bưởi hỏi.": "",
		"Đ/c Tạ Minh Khoai hỏi.": "", "Đ/c Lê Khoai hỏi.": "", "Ông Khoai hỏi.": "", "Báo cáo TT tỉnh ủy.": "",
		"Báo cáo TT Tỉnh ủy.": "", "Mời CA tỉnh Sơn Hải.": "", "Mời CA tỉnh bạn.": "", "Mời CA xã.": "", "Mời CA.": "",
	} {
		got := ""
		for _, a := range people.Abbreviations(line) {
			got += a.InFull + ";"
		}
		if got != want {
			t.Errorf("%q has %q, want %q", line, got, want)
		}
	}
}

func TestNextStep_OffersNamesOnceAlthoughPunctuationIsRight(t *testing.T) {
	t.Parallel()
	step := text.TidyNamesDue[lang.English]
	s := stepTo(openDraft(awardsConference(t, lang.Vietnamese).Write(1, "Cần hỏi Vụ PLQT.")).Story, step)
	s.Press("f4").Want("Vụ PLQT → Vụ Pháp luật quốc tế")
	s.Press("enter").WantNot(step)
}

// tidy chooses the command that tidies the minutes.
func tidy(s *story.Story) *story.Story { s.T.Helper(); return s.Choose(text.TidyName) }

func TestTidy_WritesOutExactlyTheTickedNames(t *testing.T) {
	t.Parallel()
	for _, seed := range seeded.Sample([]uint64{1, 2, 3, 4, 5, 6, 7, 8}) {
		random := rand.New(rand.NewPCG(seed, 0))
		h := awardsConference(t, lang.Vietnamese)
		keys, replacements := []string(nil), []string(nil)
		for _, i := range random.Perm(len(abbreviatedUnits)) {
			short, full := abbreviatedUnits[i][0], abbreviatedUnits[i][1]
			h.Write(1, "Ý kiến của "+short+" và của "+short+" về “"+short+"” đã rõ.")
			h.Write(1, linesWithoutUnits[random.IntN(len(linesWithoutUnits))]+" Hết.")
			if keys == nil || random.IntN(2) == 0 {
				keys, replacements = append(keys, "space"), append(replacements, "của "+short, "của "+full)
			}
			keys = append(keys, "down")
		}

		s := openDraft(h).Story
		before := wordsOf(s.M())
		s.WantNoEvents(func() { tidyAbbreviations(s) })

		if isAsked(tidy(s), text.AbbreviationsAsk) {
			s.Press("f4")
		}
		s.Want("Vụ PLQT → Vụ Pháp luật quốc tế", "Ý kiến của [Vụ PLQT] và của")
		s.Press(keys...).Press("enter")
		want := strings.NewReplacer(replacements...).Replace(before)
		s.Assert(wordsOf(s.M()) == want, "seed %d: the documents are now\n%s", seed, wordsOf(s.M()))
		s.Press("ctrl+z")
		s.Assert(wordsOf(s.M()) == before, "seed %d: one undo has not restored the text", seed)
	}
}

func TestTidy_OffersNamesAfterCapitalsOnceClosed(t *testing.T) {
	t.Parallel()
	h := awardsConference(t, lang.Vietnamese).Write(1, "đ/c Mận đề nghị Sở GDĐT rà soát ngành GDĐT")
	tidy(h.Copy().Open()).Press("enter").WantNot(text.TidyNames[lang.English])

	s := tidy(openDraft(h).Story).Press("enter", "f4") // past the form for “đ/c” and “GDĐT”
	s.Want(text.TidyNames[lang.English])
	s.Press("space", "enter").WantMinutes("Đ/c Mận đề nghị Sở Giáo dục và Đào tạo rà soát ngành GDĐT.")
}

func TestTidy_WritesOutNamesInSpeechesAndActions(t *testing.T) {
	t.Parallel()
	h := awardsConference(t, lang.Vietnamese).Record(
		meeting.SpeechQueued{ID: "s", Speaker: "Bà Mai"},
		meeting.SpeechBegun{Speech: "s"},
		meeting.SpeechNoted{Speech: "s", Note: "Cần hỏi Vụ PLQT.", Markup: true}, meeting.SpeechEnded{Speech: "s"},
		meeting.ActionGiven{ID: "d", Text: "Gửi số liệu cho Vụ PLQT."})
	s := tidy(openDraft(h).Story).Press("space", "enter")
	storytest.WantText(t, textOf(s.M(), "minutes", "follow-ups", "conclusions"),
		"Cần hỏi Vụ Pháp luật quốc tế.", "cho Vụ Pháp luật quốc tế", "!PLQT")
}

func TestTidy_MirroredWritesOutNothingUnseen(t *testing.T) {
	t.Parallel()
	s := awardsConference(t, lang.Vietnamese).Write(1, "Cần hỏi Vụ PLQT.").Record(meeting.Closed{Draft: true}).Open()
	s.UseOneScreen()
	s.WantNoEvents(func() { tidy(s).Press("space", "enter") })
	s.WantNoEvents(func() { tidy(s).Press("f9").KeepProjectorOn().Press("ctrl+a", "enter") })

	tidy(s).Press("right").Want("Cần hỏi [Vụ PLQT]")
	s.Press("space", "enter")
	storytest.WantText(t, textOf(s.M(), "minutes"), "Cần hỏi Vụ Pháp luật quốc tế.")
}
