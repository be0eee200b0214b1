package procedure_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// plannedCluster returns a planned conference without awards, whose items have the given headings.
func plannedCluster(headings ...string) []meeting.Body {
	return story.WithSetup(meetingOfType(meeting.Templates()[0], meeting.ConciseMinutes), func(s *meeting.Setup) {
		s.Info.Start, s.Info.Place, s.Items, s.Elections = story.StartTime, "Hội trường Gió", nil, nil
		for i, heading := range headings {
			s.Items = append(s.Items,
				meeting.NewItem{ID: story.ItemID(i + 1), Name: heading, Type: meeting.TypeOfNewItem(heading)})
		}
	})
}

// atHeading opens a conference with two guests at an item with the given heading.
func atHeading(t *testing.T, heading string) *story.Story {
	t.Helper()
	created := story.WithSetup(plannedCluster(heading, "Việc khác"), func(s *meeting.Setup) { s.Guests = twoGuests() })
	return story.OpenIn(t, lang.English, openingEvents(created, false))
}

func TestPledge_IsSignedUnlessHeadingOnlyReviewsIt(t *testing.T) {
	t.Parallel()
	m := storytest.BuildMeeting(t, plannedCluster("Khai mạc"))
	for want, headings := range map[meeting.ItemType][]string{
		meeting.Pledging: {
			"Giao ước thi đua năm tới", "Phát động và giao ước thi đua", "Ký kết nội dung giao ước thi đua",
			"Ký kết thực hiện giao ước thi đua", "Thông qua nội dung giao ước thi đua và ký kết",
			"Ký kết Quy chế phối hợp và giao ước thi đua", "Đánh giá phong trào, ký kết nội dung giao ước thi đua",
			"Báo cáo dự thảo giao ước thi đua và ký kết", "ĐÁNH GIÁ PHONG TRÀO, KÍ GIAO ƯỚC",
			"Danh gia phong trao, ky giao uoc",
		},
		meeting.FollowUp: {
			"Tình hình thực hiện giao ước thi đua", "Đánh giá giữa kỳ thực hiện giao ước",
			"Kiểm điểm việc thực hiện giao ước đã ký kết",
		},
		meeting.Report: {"Báo cáo kết quả thực hiện giao ước thi đua", "Báo cáo định kỳ về giao ước"},
		meeting.Other:  {"Kết quả giao ước thi đua"},
	} {
		for _, heading := range headings {
			rows := m.GuessBusiness(meeting.NewItem{ID: "new", Name: heading, Type: meeting.Other})
			signs := slices.ContainsFunc(rows, func(p meeting.PlanRow) bool { return p.Type == meeting.Pledging })
			if got := meeting.TypeOfNewItem(heading); got != want || signs != (want == meeting.Pledging) {
				t.Errorf("%q has the type %q and the rows %v, want %q", heading, got, rows, want)
			}
		}
	}
}

func TestAwards_AreNamedWithoutRecipients(t *testing.T) {
	t.Parallel()
	m := storytest.BuildMeeting(t, plannedCluster("Khai mạc"))
	for _, c := range [][2]string{
		{"Bình xét danh hiệu Lao động tiên tiến", "Lao động tiên tiến"},
		{"Bình xét Tập thể lao động tiên tiến", "Tập thể lao động tiên tiến"},
		{"Bình xét Lao động tiên tiến, Chiến sĩ thi đua cơ sở", "Lao động tiên tiến; Chiến sĩ thi đua cơ sở"},
		{"Biểu quyết đề nghị công nhận danh hiệu “Lao động tiên tiến”", "Lao động tiên tiến"},
		{"Suy tôn 01 đơn vị tặng Cờ thi đua và 03 đơn vị tặng Bằng khen", "Cờ thi đua; Bằng khen"},
		{"Bình xét 02 tập thể đề nghị tặng Bằng khen, 05 cá nhân đề nghị tặng Giấy khen", "Bằng khen; Giấy khen"},
		{"Bình xét đề nghị Chính phủ tặng Cờ thi đua, UBND tỉnh tặng Cờ thi đua", "Cờ thi đua; UBND tỉnh tặng Cờ thi đua"},
		{"Nghe báo cáo kết quả bình xét của các tổ, bình xét Chiến sĩ thi đua cơ sở", "Chiến sĩ thi đua cơ sở"},
		{"Trao danh hiệu Lao động tiên tiến", ""},
		{"Tham luận của đại diện lao động tiên tiến", ""},
		{"Công bố quyết định công nhận Lao động tiên tiến", ""},
	} {
		var offers []string
		for _, p := range m.GuessBusiness(meeting.NewItem{ID: "new", Name: c[0], Type: meeting.Other}) {
			if p.OffersElection() {
				offers = append(offers, p.Offer)
			}
		}
		if got := strings.Join(offers, "; "); got != c[1] {
			t.Errorf("%q offers %q, want %q", c[0], got, c[1])
		}
	}
}

func TestDirections_ProposeOnlyGuestWhomHeadingNames(t *testing.T) {
	t.Parallel()
	for _, who := range []string{"Thứ trưởng Mai Văn Khách", "đ/c MAI VĂN KHÁCH, Thứ trưởng"} {
		s := atHeading(t, "Phát biểu chỉ đạo của "+who).Press("f4", "enter", "Cần nhân rộng các điển hình.", "f4")
		wantAssigners(s.Press("ctrl+y"), "Mai Văn Khách")
	}

	for _, who := range []string{"Lãnh đạo Bộ", "Hồ Văn Tinh", "Hồ Văn Tín", "Mai Văn Khách và Hồ Văn Tin"} {
		s := atHeading(t, "Phát biểu chỉ đạo của "+who)
		s.WantNoEvents(func() { s.Press("f4", "enter") })
	}
}

func TestConclusion_IsMinutedAsSuchWithItsQuarter(t *testing.T) {
	t.Parallel()
	for speaker, want := range map[string]string{"Đỗ Thị Xuyến": "phát biểu kết luận", "khach": "phát biểu chỉ đạo"} {
		s := atHeading(t, "Kết luận của Cụm trưởng")
		s.Press("f4", speaker, "enter", "Soạn quy chế, hoàn thành trong quý II/2021.", "f4", "ctrl+y")
		wantPrinted(t, s, want+": Soạn quy chế")
		s.Assert(s.M().Actions[0].Due == "quý II/2021", "the action is %+v", s.M().Actions[0])
	}
}

// Earlier releases wrote "phát biểu chỉ đạo" for a conclusion, which a secretary may have reworded.
func TestConclusion_RewordedEarlierGetsNoWarning(t *testing.T) {
	t.Parallel()
	m := atHeading(t, "Kết luận của Cụm trưởng").Press("f4", "Đỗ Thị Xuyến", "enter", "Soạn quy chế.", "f4").M()
	edit := meeting.EntryEdit{Key: meeting.SpeechKey(m.Speeches[0].ID)}
	edit.Was, edit.Lines = []string{"Đỗ Thị Xuyến phát biểu chỉ đạo:"}, []string{"Đỗ Thị Xuyến chốt lại:"}
	storytest.TryToRecord(m, meeting.MinutesEdited{Entries: []meeting.EntryEdit{edit}})
	storytest.WantText(t, storytest.PlainText(paper.Minutes(m)), "chốt lại")

	for _, section := range paper.MinutesSections(m) {
		for _, e := range section.Entries {
			if e.Warning != minutes.NoWarning {
				t.Errorf("%s has the warning %v", e.Key, e.Warning)
			}
		}
	}
}

func TestProposal_QuotesNoMotion(t *testing.T) {
	t.Parallel()
	m := storytest.BuildMeeting(t, openingEvents(plannedCluster("Thảo luận"), false))
	for id, words := range map[meeting.ID]string{
		"refusal": "Đề nghị chưa xét tặng Bằng khen cho Vụ Gió", "scores": "Đề nghị công nhận kết quả chấm điểm",
	} {
		storytest.TryToRecord(m, meeting.RoundOpened{ID: id, Question: words, Rule: new(m.LikelyMotionRule())})
		storytest.CountAndDeclare(m, m.Round(id))
	}

	storytest.WantText(t, storytest.PlainText(paper.Minutes(m)), "chưa xét", "chấm điểm")
	if proposals := paper.Proposal(m); len(proposals) > 0 {
		t.Errorf("the motions make a proposal:\n%s", storytest.PlainText(proposals[0]))
	}
}

func TestAttachments_KeepAnnexOfThosePresent(t *testing.T) {
	t.Parallel()
	created := meetingOfType(standardType(meeting.Vietnam, "hoi-dong"), meeting.ConciseMinutes)
	created = story.WithSetup(created, func(s *meeting.Setup) {
		s.Units = nil
		for i := range 23 {
			s.Units = append(s.Units, meeting.NewUnit{ID: story.MemberID(i + 1), Name: "Lê Văn " + string(rune('A'+i))})
		}
	})
	begun := meeting.ItemBegun{Item: created[0].(meeting.Created).Items[0].ID}
	s := story.Open(t, append(created, begun, storytest.MarkPresent(23)))
	wantPrinted(t, s, "!Lê Văn W")

	s.Find(text.AttachedName.Label[lang.Vietnamese])
	wantPrinted(t, s.Press("tab", "right", "f4"), "xem Phụ lục", "Lê Văn W")
}
