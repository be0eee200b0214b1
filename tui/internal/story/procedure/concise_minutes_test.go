package procedure_test

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/minutes"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// withConciseMinutes returns bodies, the choice of concise minutes, and then more.
func withConciseMinutes(bodies []meeting.Body, more ...meeting.Body) []meeting.Body {
	return slices.Concat(bodies, []meeting.Body{meeting.MinutesStyleSet{Style: meeting.ConciseMinutes}}, more)
}

// conferenceDuring returns a conference of five with concise minutes, in which an item of
// the given type and name is running.
func conferenceDuring(itemType meeting.ItemType, name string, more ...meeting.Body) []meeting.Body {
	bodies := story.WithSetup(story.Begun(5, 5), func(s *meeting.Setup) {
		s.Items[1].Type, s.Items[1].Name = itemType, name
	})
	return append(withConciseMinutes(bodies, meeting.ItemBegun{Item: story.ItemID(2)}), more...)
}

func TestConciseMinutes_ReportWithdrawal(t *testing.T) {
	t.Parallel()
	nominee := meeting.NewNominee{ID: "n", Name: "Phòng Lan", By: "Phòng Sen"}
	s := story.Open(t, conferenceDuring(meeting.Nomination, "Đề cử",
		meeting.Nominated{Election: story.Conference(5).Elections[0].ID, NewNominee: nominee}))
	s.Show(ui.NominationsScreen).Sign("-").Press("nhường đơn vị bạn", "enter")
	s.WantMinutes("Phòng Lan (đề cử: Phòng Sen) xin rút (lý do: nhường đơn vị bạn).")
}

func TestConciseMinutes_AmericanMotionHasAbstentionsAndExtract(t *testing.T) {
	t.Parallel()
	bodies := story.InEnglish(t, conferenceDuring(meeting.Other, "Website"))
	s := story.OpenIn(t, lang.English,
		story.WithSetup(bodies, func(s *meeting.Setup) { s.Info.Locale.Language = meeting.America }))
	s.Press("f5", "That the minutes be published on the website once approved", "ctrl+s").CountHands("3 0 2")
	s.WantMinutes("” was adopted, 3-0, 2 abstaining.")
	s.Assert(len(paper.KindNamed("extract").Build(s.M())) == 1, "the decision has no extract")
}

func TestConciseMinutes_OnlyProposedMotionHasClerksSentence(t *testing.T) {
	t.Parallel()
	bodies := conferenceDuring(meeting.Other, "Khai mạc; thông qua chương trình")
	for votes, want := range map[string]string{
		"5 0 0": "Hội nghị nhất trí thông qua chương trình (05/05 đơn vị tán thành).",
		"4 0 1": "Hội nghị biểu quyết thông qua chương trình (04/05 đơn vị tán thành, 01 không có ý kiến).",
		"+":     "Hội nghị thông qua chương trình.",
		"1 4 0": "Hội nghị biểu quyết không thông qua chương trình (01/05",
	} {
		s := story.Open(t, bodies)
		s.Press("f4").CountHands(votes)
		s.WantMinutes(want)
	}
}

func TestNews_ProposedMotionIsOneSentence(t *testing.T) {
	t.Parallel()
	s := story.Open(t, conferenceDuring(meeting.Other, "Thông qua kế hoạch"))
	s.Press("f4").CountHands("5 0 0")
	news := export.Text(paper.KindNamed("news").Build(s.M())[0])
	s.Assert(strings.Contains(news, "Hội nghị thông qua kế hoạch."), "the news item reads %s", news)
}

func TestGuests_IntroductionWritesNoSentence(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, story.Introducing())
	s.WantNoEvents(func() { s.Press("f4", "enter", "f4", "enter") })
	s.WantRoomOnTop("guest", s.M().Guests[1].Person.Called())
}

// speechWithNote returns the events of a finished speech.
func speechWithNote(id meeting.ID, speaker, note string) []meeting.Body {
	return []meeting.Body{
		meeting.SpeechQueued{ID: id, Speaker: speaker},
		meeting.SpeechBegun{Speech: id},
		meeting.SpeechNoted{Speech: id, Note: note, Markup: true},
		meeting.SpeechEnded{Speech: id},
	}
}

func TestTidy_KeepsIndentsOfSpeeches(t *testing.T) {
	t.Parallel()
	s := story.Open(t, slices.Concat(conferenceDuring(meeting.Discussion, "Thảo luận"),
		speechWithNote("s1", "Ông Lê Mẫu", "Có hai đề nghị:\n- mua thêm máy in;\n- sửa lại kho."),
		speechWithNote("s2", "Bà Vũ Thử", "nhất trí với báo cáo")))
	bullets := func() (items []document.Item) {
		for _, b := range paper.Minutes(s.M()).Body {
			if item, ok := b.(document.Item); ok {
				items = append(items, document.Item{Marker: item.Marker, Level: item.Level})
			}
		}
		return items
	}
	before := bullets()
	s.Press("f2", "soat chu hoa", "enter", "enter").WantMinutes("Mua thêm máy in;", "Nhất trí với báo cáo.")
	s.Assert(reflect.DeepEqual(before, bullets()), "the bullets %v became %v", before, bullets())
}

func TestDirections_DoNotRepeatSpeakerAndReachNews(t *testing.T) {
	t.Parallel()
	const guest = "đồng chí Mai Văn Tý, Thứ trưởng"
	bodies := story.WithSetup(conferenceDuring(meeting.Report, "Báo cáo năm", meeting.ItemBegun{Item: story.ItemID(3)}),
		func(s *meeting.Setup) { s.Items[2].Type = meeting.Directing })
	s := story.Open(t, slices.Concat(bodies, speechWithNote("s", guest, "Chúc mừng Cụm."), []meeting.Body{
		meeting.ActionGiven{ID: "d", By: guest, Text: "Đổi mới thi đua."},
		meeting.PledgeSigned{Units: []meeting.ID{story.MemberID(1), story.MemberID(2)}},
		meeting.HeadsAnnounced{ID: "h", Year: 2021, Head: meeting.Person{Name: "Lê Mẫu"}},
	}))
	s.WantMinutes("Thứ trưởng, phát biểu: Chúc mừng Cụm. Ý kiến chỉ đạo:")
	news := strings.Join(strings.Fields(export.Text(paper.KindNamed("news").Build(s.M())[0])), " ")
	for _, want := range []string{"đã nghe “Báo cáo năm”", "Lê Mẫu", "02/05 đơn vị đã ký", guest, "Đổi mới thi đua"} {
		s.Assert(strings.Contains(news, want), "the news item lacks %q: %s", want, news)
	}
}

func TestHonorifics_OneFormIsProposedIfMixed(t *testing.T) {
	t.Parallel()
	s := story.Open(t, append(story.WithSetup(story.Begun(2, 2), func(s *meeting.Setup) {
		s.Guests = []meeting.Guest{{ID: "g", Person: meeting.Person{Honorific: "đồng chí", Name: "Mai Văn Tý"}}}
		s.Officers = []meeting.Officer{
			{ID: "o", Role: meeting.Chair, Person: meeting.Person{Honorific: "bà", Name: "Vũ Thị Thử"}},
			{ID: "p", Role: meeting.Secretary, Person: meeting.Person{Honorific: "ông", Name: "Lê Văn Mẫu"}},
		}
	}), meeting.Closed{Draft: true}))
	s.WantText(text.DueHonorifics)
	s.Press("f4", "enter").WantMinutes("Đồng chí Vũ Thị Thử")
}

func TestHonorifics_ReachSpeechesThatWereTidiedEarlier(t *testing.T) {
	t.Parallel()
	guest := meeting.Guest{ID: "g9", Person: meeting.Person{Honorific: "bà", Name: "Vũ Thị Thử"}}
	s := story.Open(t, slices.Concat(
		conferenceDuring(meeting.Discussion, "Thảo luận", meeting.GuestAdded{Guest: guest}),
		speechWithNote("s1", "Vũ Thị Thử", "nêu ý kiến"), speechWithNote("s2", "Vũ Thị Thử", "nói thêm")))
	tidy := []string{"f2", "soat chu hoa", "enter", "enter", "esc"}
	s.Press(tidy...).WantMinutes("Bà Vũ Thị Thử phát biểu: Nói thêm.")
	s.Backend.Record(t, story.MeetingID, s.Clock,
		meeting.HouseStyleSet{Address: meeting.Comrades})
	s.Restart()
	warned := minutes.EntriesWithWarnings(paper.MinutesSections(s.M()))
	s.Assert(warned == nil, "there are warnings: %v", warned)
	s.Press(tidy...).WantMinutes("Đồng chí Vũ Thị Thử phát biểu: Nói thêm.")
}

func TestSpeech_FirstLineIsBesideItsSpeaker(t *testing.T) {
	t.Parallel()
	s := story.Open(t, slices.Concat(conferenceDuring(meeting.Discussion, "Thảo luận"),
		speechWithNote("s1", "Ông Lê Mẫu", "Có hai đề nghị:\n- mua máy in;\n- sửa kho.")))
	minutes := export.Text(paper.Minutes(s.M()))
	s.Assert(strings.Contains(minutes, "Lê Mẫu phát biểu: Có hai đề nghị:\n"), "the minutes are %s", minutes)
}

func TestHeads_MissingDateIsReportedButNoSigner(t *testing.T) {
	t.Parallel()
	heads := meeting.Heads{ID: "h", Year: 2021, Head: meeting.Person{Name: "Lê Mẫu"}, Number: "5/QĐ"}
	s := story.Open(t, conferenceDuring(meeting.NewHeads, "Công bố", meeting.HeadsAnnounced{Heads: heads},
		meeting.DecisionMade{ID: "d", Text: "Mua máy in."}, meeting.Closed{Draft: true}))
	s.WantMinutes("5/QĐ ngày …… cử Lê Mẫu làm Trưởng Cụm năm 2021. Mua máy in.")
	s.Press("f7", "thieu so hoac ngay", "enter").Press("1/12/2020", "ctrl+s")
	s.WantMinutes("năm 2020 cử Lê Mẫu")
	s.Press("f7").WantNot("thiếu số")
}

func TestConciseMinutes_UncountedMotionClaimsNoFigures(t *testing.T) {
	t.Parallel()
	for sign, want := range map[string]string{
		"+": "Hội nghị thông qua: Bầu Tổ kiểm phiếu.",
		"-": "Hội nghị không thông qua: Bầu Tổ kiểm phiếu.",
	} {
		s := story.Open(t, append(story.Begun(5, 5), storytest.ConciseStyle))
		s.Press("f5", "Bầu Tổ kiểm phiếu", "ctrl+s").CountHands(sign)
		s.WantMinutes(want)
	}
}

func TestConciseMinutes_GoToGuestWhoGaveDirections(t *testing.T) {
	t.Parallel()
	guest := meeting.Person{Honorific: "đồng chí", Name: "Đặng Văn Mẫu", Office: "Thứ trưởng"}
	bodies := append(story.Begun(5, 5), storytest.ConciseStyle,
		meeting.GuestAdded{ID: "g9", Person: guest},
		meeting.ActionGiven{ID: "d1", By: guest.Name, Text: "Đổi mới thi đua"})
	want := append([]string{"Đồng chí Đặng Văn Mẫu, Thứ trưởng (để báo cáo)"}, meeting.DefaultRecipients()...)
	if got := paper.Minutes(story.Open(t, bodies).M()).Receivers; !slices.Equal(got, want) {
		t.Errorf("the default list became %q, want %q", got, want)
	}

	own := []string{"Như thành phần dự", "Lưu: hồ sơ Cụm"}
	bodies = story.WithSetup(bodies, func(s *meeting.Setup) { s.Info.Receiver = own })
	if got := paper.Minutes(story.Open(t, bodies).M()).Receivers; !slices.Equal(got, own) {
		t.Errorf("the secretary's list became %q", got)
	}
}
