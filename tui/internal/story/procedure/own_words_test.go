package procedure_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestResultInOwnWords_WaitsForItsOutcome(t *testing.T) {
	t.Parallel()
	h := storytest.PasteAgenda(t, lang.English, "board", "1. To approve a grant to the school", "2. Close")
	s := h.Begin(1).Open()
	s.WantNoEvents(func() { s.Press("f4", "carried with a rider", "f6", "f4") })
	s.WantWrapped(text.OutcomeMissing[lang.English])

	s.Press("down", "f4").Declare()
	storytest.WantDocument(t, paper.KindNamed("conclusions").Build(s.M()), "grant to the school")
}

func TestAgreedHeads_AreNotCalledAppointed(t *testing.T) {
	t.Parallel()
	h := storytest.PasteAgenda(t, lang.Vietnamese, "year-end", "1. Khai mạc", "2. Giới thiệu Trưởng Cụm năm sau")
	heads := meeting.Heads{ID: "heads", Year: 2021, Head: meeting.Person{Name: "Vụ Một"}, Agreed: true}
	h.Begin(1, 2).Record(meeting.HeadsAnnounced{Heads: heads})
	for _, d := range append(paper.KindNamed("conclusions").Build(h.M), paper.Minutes(h.M)) {
		storytest.WantText(t, storytest.PlainText(d), "thống nhất Vụ Một làm", "! cử ")
	}
}

func TestListedPosts_BecomeTermsOfMeeting(t *testing.T) {
	t.Parallel()
	s := story.Open(t, append(story.Created(0), storytest.ConciseStyle))
	s.Show(ui.AttendanceScreen).Choose(text.MembersList)
	s.Paste("Sở Mây (Cụm trưởng)\nSở Gió (CỤM PHÓ)\nSở Nắng")
	s.Press("f4").Want("Cụm trưởng: Sở Mây")
	s.Press("3", "f4")
	s.Assert(s.M().Info.Head == "Cụm trưởng", "the head is called %q", s.M().Info.Head)
	wantListedPosts(t, s.M())
}

func TestListedPosts_BecomeTermsIfFileCreatesMeeting(t *testing.T) {
	t.Parallel()
	s := story.Open(t, nil)
	s.SetRosterFile("/nhà/a.xlsx", story.Roster([]string{"Đơn vị", "Ghi chú"},
		[]string{"Sở Mây", "Cụm trưởng"}, []string{"Sở Gió", "Cụm phó"}, []string{"Sở Nắng", ""}))
	s.Find("tu tep")
	s.Press("enter", "enter").Want("Cụm trưởng: Sở Mây")
	s.Press("3", "enter", "f4").Fill("Cụm thi đua số 9")
	wantListedPosts(t, storytest.LastMeeting(s))
}

// wantListedPosts checks that the planned meeting m calls its heads "Cụm trưởng" and "Cụm phó", and that
// its attendance follows a replacement of that term.
func wantListedPosts(t *testing.T, m *meeting.Meeting) {
	t.Helper()
	h := (&storytest.Sitting{T: t, M: m}).Copy().Begin(1)
	for _, u := range m.Units {
		h.Record(meeting.UnitsMarked{Units: []meeting.ID{u.ID}, Status: meeting.Present})
	}
	storytest.WantText(t, storytest.PlainText(paper.Minutes(h.M)), "Sở Mây (Cụm trưởng)", "Sở Gió (Cụm phó)")
	storytest.WantText(t, storytest.PlainText(paper.KindNamed("invitation").Build(h.M)[0]), "!Trưởng Cụm")

	h.M.HouseStyle.Terms = []meeting.Term{{Old: "Cụm phó", New: "Phó Cụm"}}
	storytest.WantText(t, storytest.PlainText(paper.Minutes(h.M)), "Sở Gió (Phó Cụm)")
}

func TestNoticeOfConclusions_GivesVotesToMeetingAndRestToChair(t *testing.T) {
	t.Parallel()
	const chairConcludes = "chủ trì cuộc họp kết luận"
	for _, key := range []string{"hop-chung", "giao-ban", "giao-ban-thang"} {
		h := storytest.PasteAgenda(t, lang.Vietnamese, key, "1. Báo cáo công tác", "2. Việc khác").Begin(1)
		notice := func(h *storytest.Sitting) string {
			return storytest.PlainText(paper.KindNamed("conclusions").Build(h.M)[0])
		}
		concluded := meeting.DecisionMade{ID: "own", Text: "Sơn lại cổng"}
		storytest.WantText(t, notice(h.Copy().Record(concluded)), "Kết luận của Kim Thị Táo", chairConcludes)

		h.Record(meeting.RoundOpened{ID: "m", Question: "Mua loa mới", Rule: new(meeting.MotionRule())},
			meeting.TotalsEntered{Round: "m", Totals: nineToThree}).Declare("m")
		storytest.WantText(t, notice(h), "Cuộc họp kết luận như sau:\n1. ", "Mua loa",
			"!Kết luận của Kim", "!"+chairConcludes)

		voted, own, _ := strings.Cut(notice(h.Record(concluded)), chairConcludes)
		storytest.WantText(t, voted, "Mua loa mới", "!Sơn lại cổng", "!Kết luận của Kim")
		storytest.WantText(t, own, "2. Sơn lại cổng", "!Mua loa mới")
	}
}

func TestWeightedVote_NamesNoCards(t *testing.T) {
	t.Parallel()
	for method, want := range map[meeting.Method]string{
		meeting.ShowOfHands: "biểu quyết", meeting.RollCallVote: "biểu quyết gọi tên",
	} {
		m := storytest.BuildMeeting(t, storytest.FiveOwners(meeting.Vietnam, tally.None))
		opened := storytest.RoofMotion(method, true)
		h := (&storytest.Sitting{T: t, M: m}).Record(opened)
		storytest.WantText(t, storytest.PlainText(paper.KindNamed("full-record").Build(h.M)[0]), want, "!bằng thẻ")
	}
}

func TestTidying_LeavesAnnexedReportAlone(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport())
	s.Backend.Reports = map[string]string{"report.md": "BÁO CÁO\nTổng kết công tác thi đua\ncác đơn vị đã xong"}
	s.Show(ui.AgendaScreen).Press("space", "đã nghe báo cáo", "enter", "ctrl+o", "report.md", "enter", "esc")
	s.Assert(strings.Contains(s.ItemText(1), "các đơn vị đã xong"), "the report is not included")

	proposals := minutes.ProposeTidying(s.M(), paper.MinutesSections(s.M()))
	s.Assert(len(proposals) == 1 && proposals[0].After[0] == "Đã nghe báo cáo.", "tidying proposes %q", proposals)
}

func TestDemandedPoll_NamesNoCards(t *testing.T) {
	t.Parallel()
	m := storytest.BuildMeeting(t, storytest.FiveOwners(meeting.Vietnam, tally.None))
	h := (&storytest.Sitting{T: t, M: m}).Record(storytest.RoofMotion(meeting.ShowOfHands, false),
		storytest.ForAndAgainst(3, 1), meeting.PollDemanded{Round: "r1"},
		meeting.InterestDeclared{Unit: story.MemberID(3), Item: story.ItemID(2)})

	s := h.Open().Show(ui.VoteScreen).Press("enter").Sign("*").Declare()
	storytest.WantText(t, storytest.PlainText(paper.KindNamed("full-record").Build(s.M())[0]),
		"yêu cầu biểu quyết theo số phiếu", "không tham gia biểu quyết theo số phiếu", "!bằng thẻ")
}
