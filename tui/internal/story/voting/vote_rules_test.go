package voting_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestSealedCount_HiddenUntilDeclared(t *testing.T) {
	s := story.Open(t, story.WithRule(func(r *meeting.Rule) { r.Sealed = true }))
	s.IssuePapers("5")
	s.EnterPapers("1", "1", "1", "1", "2")
	s.WantText(text.SealedNote)
	s.WantNot("····", "hợp lệ 5")
	s.Press("ctrl+r")
	s.WantText(text.SealedNote)
	s.WantNot("80%", "✓ Văn phòng Bộ")
	s.Press("enter") // the confirmation does not reveal the result either
	s.WantNot("Đề nghị tặng", "✓ Văn phòng Bộ")
	s.Press("enter")
	s.Want("✓ Văn phòng Bộ", "80%")
}

func TestTie_SettledByEachMethod(t *testing.T) {
	for way, c := range map[meeting.Way]struct {
		choose func(s *story.Story)
		words  string
	}{
		meeting.HigherScore: {
			func(s *story.Story) { s.Press("right"); s.Fill(story.Keep, "Điểm cao hơn 2 điểm") },
			"Điểm cao hơn 2 điểm",
		},
		meeting.ChairWay: {
			func(s *story.Story) { s.Press("right"); s.Fill(story.Keep, "Chủ trì kết luận") }, "Chủ trì kết luận",
		},
		meeting.Lot: {func(s *story.Story) {
			s.Press("right")
			s.Fill(story.Keep, "Bốc thăm tại chỗ", "Đại diện Thanh tra Bộ")
		}, "Đại diện Thanh tra Bộ"},
		meeting.ChairVote: {func(s *story.Story) {
			s.Press("right")
			s.Fill(story.Keep, "Chủ trì đồng ý cho Văn phòng Bộ")
		}, "theo phiếu của chủ tọa"},
		meeting.Council:   {func(s *story.Story) { s.Fill("Hội đồng quyết định") }, "Hội đồng quyết định"},
		meeting.LeaveOpen: {func(s *story.Story) { s.Fill("Để trống năm nay") }, "Để trống năm nay"},
	} {
		t.Run(string(way), func(t *testing.T) {
			s := story.Open(t, story.Tied(t)).Show(ui.VoteScreen).Press("enter")
			s.Declare()
			s.Press("enter")
			s.Type(text.Ways[way][lang.Vietnamese])
			s.Press("enter")
			s.WantNoEvents(func() { c.choose(s) })
			s.WantText(text.DeclareQuestion)
			s.Press("enter")
			got := s.M().Rounds[0].Settlement
			s.Assert(got != nil && got.Way == way && len(s.M().Decisions) == 1, "the settlement is %+v", got)
			s.Want("Đã xử lý")
			s.WantMinutes(c.words)
		})
	}
}

// A council with no scores and no superior is not offered the higher score or a
// referral as a way to settle a tie.
func TestTie_OffersOnlyApplicableMethods(t *testing.T) {
	s := story.Open(t,
		story.WithSetup(story.AsCouncil(t, story.Tied(t)), func(s *meeting.Setup) { s.Info.Superior = "" })).
		Show(ui.VoteScreen).Press("enter")
	s.Declare()
	s.Press("enter")
	s.Want("Bốc thăm", "Để trống chỉ tiêu còn lại")
	s.WantNot("điểm cao hơn", "Chuyển Hội đồng")
}

// The table of results must show who won the seat, without the text around it.
func TestLot_WinnerAppearsInResultTable(t *testing.T) {
	s := openLotForm(t)
	s.Press("right", "right")
	s.Fill(story.Keep, "Bốc thăm tại chỗ", "Đại diện Thanh tra Bộ")
	s.Press("enter")
	s.WantRow("Vụ Tổ chức cán bộ", "✓")
	s.WantNot("Bằng phiếu", "=")
	for _, d := range append(paper.Counts(s.M()), paper.Minutes(s.M())) {
		s.Assert(slices.ContainsFunc(d.Body, func(b paper.Block) bool {
			t, ok := b.(paper.Table)
			if !ok || len(t.Rows) != 3 {
				return false
			}
			outcome := func(row int) string { return t.Rows[row][len(t.Rows[row])-1] }
			return outcome(0) == "Không được chọn" && outcome(1) == "Được chọn, bốc thăm"
		}), "%s does not say who won", d.Heading)
	}
}

// openLotForm declares a tied result and opens the form that settles it by lot.
func openLotForm(t *testing.T) *story.Story {
	t.Helper()
	s := story.Open(t, story.Tied(t)).Show(ui.VoteScreen).Press("enter")
	s.Declare()
	s.Press("enter", "boc tham", "enter")
	return s
}

func TestLot_NeedsWitnesses(t *testing.T) {
	s := openLotForm(t)
	s.Press("right")
	s.WantNoEvents(func() { s.Fill(story.Keep, "", "Bốc thăm tại chỗ") })
	s.WantError(meeting.ErrWitness)
}

// The form suggests no winner, because a lot cannot be known in advance. The
// entry must be confirmed before the room sees it.
func TestLot_HasNoDefaultWinner(t *testing.T) {
	s := openLotForm(t)
	s.WantRow("▸", "Chỉ tiêu 1")
	seat := s.LineWith("Chỉ tiêu 1")
	s.Assert(!strings.Contains(seat, "Văn phòng Bộ") && !strings.Contains(seat, "Vụ Tổ chức"), "it proposes %q", seat)
	s.Press("enter", "Đại diện Thanh tra Bộ", "enter", "Bốc thăm tại chỗ")
	s.WantNoEvents(func() { s.Press("ctrl+s") })
	s.WantRow("! ", "Chỉ tiêu 1")
	s.Press("right", "right")
	s.WantNoEvents(func() { s.Press("ctrl+s") })
	s.Want(": Vụ Tổ chức cán bộ (", "Lý do: Bốc thăm tại chỗ")
	s.Press("esc", "left") // choose the other candidate; the typed text is kept
	s.Want("Bốc thăm tại chỗ")
	s.Press("ctrl+s", "enter")
	got := s.M().Rounds[0].Settlement
	s.Assert(got != nil && len(got.Names) == 1 && got.Names[0] == "Văn phòng Bộ", "the settlement is %+v", got)
}

func TestHands_AsteriskCountsRestAsInFavour(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Press("f5")
	s.Fill("Thông qua chương trình")
	s.Press("enter")
	s.Fill("* 1 1")
	got := s.M().Rounds[0].Totals.Names[0]
	s.Assert(got == tally.Votes{Agree: 3, Disagree: 1, None: 1, Computed: tally.Agree}, "the votes are %+v", got)
	s.Declare()
	s.Want("Còn lại đồng ý.")
	s.WantMinutes("Số đồng ý là số còn lại, không đếm riêng.")
}

func TestHands_ConciseMinutesExplainFigureFoundBySubtraction(t *testing.T) {
	for votes, want := range map[string]bool{"5": false, "*": false, "* 1": true, "* 0 1": true} {
		bodies := append(story.Begun(5, 5), meeting.MinutesStyleSet{Style: meeting.ConciseMinutes})
		s := story.Open(t, bodies).Press("f5")
		s.Fill("Thông qua chương trình")
		s.CountHands(votes)
		s.WantMinutes("tán thành")
		got := strings.Contains(s.MinutesText(), "không đếm riêng")
		s.Assert(got == want, "after %q, the minutes are:\n%s", votes, s.MinutesText())
	}
}

func TestRollCall_MemberChangesVote(t *testing.T) {
	s := story.Open(t, story.Begun(5, 4)).Press("f5", "Thông qua chương trình", "tab", "right", "ctrl+s", "down")
	r := s.M().Rounds[0]
	s.Assert(r.Method == meeting.RollCallVote && len(r.Electorate) == 4, "the round is %+v", r)
	s.Press("enter", "enter", "enter").Sign("-").Press("up").Sign("-").Press("home").Sign("-")
	v := s.M().Rounds[0]
	s.Assert(len(v.Votes) == 4 && v.Votes[0].Changes == 1, "the votes are %+v", v.Votes)
	s.Declare()
	storytest.WantNotInMinutes(s, "Đổi ý kiến")
}

// An extra Enter after the last member must not change that member's vote from
// against to for.
func TestRollCall_ExtraEnterKeepsLastAnswer(t *testing.T) {
	s := story.Open(t, story.Begun(5, 4)).
		Press("f5", "Thông qua chương trình", "tab", "right", "ctrl+s", "down", "enter", "enter", "enter").Sign("-")
	s.WantNoEvents(func() { s.Press("enter") })
	s.WantText(text.DeclareQuestion)
	s.Press("esc", "end").Sign("+")
	v := s.M().Rounds[0].Votes[3]
	s.Assert(v.Marks[0] == tally.Agree && v.Changes == 1, "the last member's vote is %+v", v)
}

func TestConsensus_PassesWithoutCount(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).
		Press("f5", "Thông qua chương trình", "tab", "right", "right", "ctrl+s", "down")
	s.WantText(text.AskWait)
	s.Press("enter", "enter", "enter", "enter")
	r := s.M().Rounds[0]
	s.Assert(r.State == meeting.Declared && r.Verdict.Names[0].Passes && r.Verdict.Names[0].Agree == 0,
		"the consensus is %+v", r.Verdict)
	s.WantRoom("decided", "Thông qua chương trình", "Đã thông qua")
	s.WantMinutes("nhất trí")
}

func TestRuleProfile_AppliedAndSaved(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Show(ui.NominationsScreen).
		Press("ctrl+r", "vien kiem sat", "esc", "ctrl+r", "kiem sat", "enter")
	rule := s.M().Titles[0].Rule
	s.Assert(rule.Threshold == tally.Fraction{Num: 4, Den: 5} && !rule.Strict && rule.Quota == 2,
		"the rule is %+v", rule)
	s.Want("Đã lấy thể lệ Kiểm sát", "Cần đạt: quá nửa → 4/5", "Căn cứ: – → ")
	s.Press("esc")
	s.Want("01/2019/TT-VKSTC")
	s.Press("ctrl+k")
	s.Fill("Thể lệ Cụm 1")
	s.WantText(text.ProfileSaved)
	s.Restart()
	s.Show(ui.NominationsScreen).Press("right", "ctrl+r")
	s.Want("Thể lệ Cụm 1")
}

// A user's own profile also has seats, marks and a ceiling. All of them are
// applied, and the changes are listed.
func TestRuleProfile_AppliesEveryField(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	rule := s.M().Titles[0].Rule
	rule.Quota, rule.Marks = 3, 4
	profiles, err := json.Marshal([]meeting.Profile{
		{Name: "Cụm 1", Rule: rule, Ceiling: meeting.Ceiling{Share: tally.Fraction{Num: 1, Den: 5}, Source: "Quy chế"}},
	})
	s.Assert(err == nil, "%v", err)
	s.Backend.Settings["profiles"] = profiles
	s.Restart()
	s.Show(ui.NominationsScreen).Press("ctrl+r", "cum 1", "enter")
	title := s.M().Titles[0]
	s.Assert(title.Rule.Quota == 3 && title.Rule.Marks == 4 && title.Ceiling.Source == "Quy chế",
		"the award is %+v", title)
	s.Want("Chỉ tiêu: 2 → 3", "Số được chọn mỗi phiếu: 2 → 4", "Mức khuyến nghị: – → 1/5")
}

func TestRollCall_SwitchesToAlphabeticalOrder(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Press("f5", "Thông qua chương trình", "tab", "right", "ctrl+s", "down")
	s.WantRow("▸", "Văn phòng Bộ")
	s.Press("ctrl+o")
	s.WantRow("▸", "Cục Công nghệ thông tin")
	s.Press("enter")
	s.Assert(s.M().Rounds[0].Votes[0].Unit == story.MemberID(5), "the votes are %+v", s.M().Rounds[0].Votes)
}

func TestCeiling_WarnsWithoutBlocking(t *testing.T) {
	bodies := story.WithRule(func(*meeting.Rule) {})
	title := bodies[len(bodies)-1].(meeting.TitleChanged).NewTitle
	title.Ceiling = meeting.Ceiling{Share: tally.Fraction{Num: 1, Den: 10}, Source: "quy định thử"}
	s := story.Open(t, append(bodies, meeting.TitleChanged{NewTitle: title}))
	s.IssuePapers("5")
	s.EnterPapers("1", "1", "1", "1", "1")
	s.Declare()
	s.Want("✓ Văn phòng Bộ", "1/5", "quy định thử", "không chặn")
	s.WantMinutes("Đề nghị tặng Cờ thi đua")
	s.Assert(!strings.Contains(s.MinutesText(), "quy định thử"), "the warning appears in the minutes")
}

func TestElection_WinnerBecomesNextYearsHead(t *testing.T) {
	bodies := story.WithRule(func(*meeting.Rule) {})
	title := bodies[len(bodies)-1].(meeting.TitleChanged).NewTitle
	title.Name, title.Office = "Trưởng Cụm năm 2021", meeting.HeadOffice
	s := story.Open(t, append(bodies, meeting.TitleChanged{NewTitle: title}))
	s.IssuePapers("5")
	s.EnterPapers("1", "1", "1", "1", "1")
	s.Declare()
	s.Want("1 ĐƯỢC BẦU", "✓ Văn phòng Bộ")
	h := s.M().NextHeads()
	s.Assert(h != nil && h.Head.Name == "Văn phòng Bộ" && h.Year == 2021, "the heads are %+v", h)
	s.WantMinutes("bầu")
}

func TestBallot_CountsAbsenteeVoters(t *testing.T) {
	bodies := story.Begun(6, 4)
	bodies = append(bodies, story.Nominated(6, 4, 2)[len(bodies):]...)
	s := story.Open(t, bodies).Show(ui.VoteScreen).Press("enter")
	s.WantNoEvents(func() { s.Answer(text.WrittenLabel, "3").Press("ctrl+s") }) // only two are absent
	s.Press("backspace", "2", "ctrl+s")
	r := s.M().Rounds[0]
	s.Assert(r.Voters() == 6 && r.Present == 4, "the round is %+v", r)
	s.Assert(*r.Issued == 6, "%d papers were issued", *r.Issued) // as many as there are voters
}

// The text of a motion defaults to the decision in the running item's name. It
// is empty if the name contains none.
func TestMotion_SuggestedByItemName(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	for name, want := range map[string]string{
		"Giới thiệu chủ trì, thư ký; thông qua chương trình": "Nội dung Thông qua chương trình",
		"Bầu Tổ kiểm phiếu":                                  "Nội dung Bầu Tổ kiểm phiếu",
		"Báo cáo kết quả":                                    "Nội dung Kết quả",
	} {
		s.Show(ui.AgendaScreen).Press("ctrl+e")
		s.Fill(name)
		s.Press("f5")
		s.WantWrapped(want)
		s.Press("esc", "esc")
	}
}

// A misspelt witness is queried, but the tellers as a group are accepted.
func TestLot_ChecksWitnessName(t *testing.T) {
	s := openLotForm(t)
	s.Press("right", "enter", "Thanh tra Bọo")
	s.WantRefused("ctrl+s", text.ErrNoMember, "Thanh tra Bọo")
	s.Press("ctrl+u", "Tổ kiểm phiếu", "ctrl+s")
	s.WantText(text.DeclareQuestion)
}
