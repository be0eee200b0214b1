package voting_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper"
	"thuky/meeting/tally"
	"thuky/meeting/tally/graded"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// toRate returns the events of a running meeting of the given size with one list of
// names, which still has the rule of an award.
func toRate(members int, title string, names ...string) []meeting.Body {
	bodies := story.WithSetup(story.Begun(members, members), func(s *meeting.Setup) {
		s.Elections = s.Elections[:1]
		s.Elections[0].Name = title
	})
	for _, name := range names {
		nominee := meeting.NewNominee{ID: meeting.ID(fmt.Sprint("name", len(bodies))), Name: name}
		bodies = append(bodies, meeting.Nominated{Election: story.MinistryAward, NewNominee: nominee})
	}
	return append(bodies, meeting.NominationsClosed{Election: story.MinistryAward},
		meeting.ItemBegun{Item: story.ItemID(4)})
}

// choosePreset applies the ready-made rule that the query finds.
func choosePreset(s *story.Story, query string) {
	s.Show(ui.NominationsScreen).Press("ctrl+r").Type(query)
	s.Press("enter", "enter")
}

// typePapers enters graded ballot papers as the tellers read them. "!" is a paper
// that they rejected.
func typePapers(s *story.Story, papers string) {
	s.EnterPapers(strings.Fields(papers)...)
}

// wantNotInDocuments fails the test if any document of m contains one of the texts.
func wantNotInDocuments(t *testing.T, m *meeting.Meeting, texts ...string) {
	t.Helper()
	for _, kind := range paper.Kinds() {
		all := fmt.Sprint(kind.Build(m))
		for _, unwanted := range texts {
			if at := strings.Index(all, unwanted); at >= 0 {
				t.Errorf("%s has %q: %s", kind.Name, unwanted, all[max(0, at-80):min(len(all), at+80)])
			}
		}
	}
}

var electionWords = []string{"ề nghị tặng", "ĐỀ NGHỊ TẶNG", "được chọn:", "được bầu", "trúng cử", "Cần 0", "Không đạt"}

func TestGraded_PartyCell(t *testing.T) {
	s := story.Open(t, toRate(9, "Xếp loại đảng viên", "An", "Bình", "Chi", "Dũng", "Hà"))
	s.Show(ui.NominationsScreen).Press("ctrl+r").Type("xep loai")
	s.Want("đề xuất")
	s.Press("enter", "enter").Want("thể lệ đề xuất")
	wantInDocuments(t, paper.Ballots(s.M()), "PHIẾU XẾP LOẠI ĐẢNG VIÊN", "Mỗi dòng chỉ đánh dấu X vào một ô.",
		"{Xuất sắc ", "{Không hoàn thành ")
	wantInDocuments(t, paper.KindNamed("tally").Build(s.M()), "[1 An Xuất sắc □□□□□  □□□□ ] [  Tốt □")

	s.IssuePapers("9")
	s.Want("1 Xuất sắc · 2 Tốt · 3 Hoàn thành · 4 Không hoàn thành")
	typePapers(s, "11122 11113 11123 112.3 12132 21213 11223 22134 !")
	s.Declare()
	s.Want("Mỗi mức cần 5/9 phiếu", "! An và Bình cùng được 6 phiếu")
	s.WantRow("Tốt (do giới hạn)", "Chi", "5")
	s.WantRoom("result", "An: Bằng phiếu 6 · 2 · 0 · 0 · 0", "Hà: Hoàn thành 0 · 2 · 5 · 1 · 0")
	rows := []string{
		"[1 An 6 (66,67%) 2 (22,22%) 0 0 0 Bằng phiếu]",
		"[2 Bình 6 (66,67%) 2 (22,22%) 0 0 0 Bằng phiếu]",
		"[3 Chi 5 (55,56%) 3 (33,33%) 0 0 0 Tốt (do giới hạn)]",
		"[4 Dũng 2 (22,22%) 3 (33,33%) 2 (22,22%) 0 1 Tốt]",
		"[5 Hà 0 2 (22,22%) 5 (55,56%) 1 (11,11%) 0 Hoàn thành]",
		"Mức Hoàn thành tốt nhiệm vụ: Chi; Dũng.", "Do mức Xuất sắc chỉ lấy 01 trường hợp",
		"An và Bình cùng được 06 phiếu mức Xuất sắc, nhưng chỉ có 01 chỉ tiêu.",
		"phần lẻ từ 0,5 được làm tròn lên",
	}
	wantInDocuments(t, paper.Counts(s.M()), rows...)
	wantInDocuments(t, []paper.Document{paper.Minutes(s.M())}, rows...)
	s.Press("down", "down", "down").Want("Có 5/9 phiếu từ mức Tốt trở lên.")

	s.Assert(strings.Contains(s.NextStepLine(), "Quyết định mức còn lại"), "the next step is %q", s.NextStepLine())
	s.Press("f4", "right", "tab", "right", "right", "tab").Type("An có sáng kiến")
	s.Press("enter")
	s.WantNot("! An và Bình", "BẰNG PHIẾU")
	s.WantRoom("result", "An: Xuất sắc (theo quyết định) 6 · 2 · 0 · 0 · 0")
	s.WantMinutes("Mức Hoàn thành xuất sắc nhiệm vụ: An. Mức Hoàn thành tốt nhiệm vụ: Bình; Chi; Dũng.",
		"Hội nghị quyết định mức của An: Xuất sắc; Bình: Tốt. Lý do: An có sáng kiến.")
	wantInDocuments(t, paper.KindNamed("conclusions").Build(s.M()),
		"Hội nghị quyết định mức của An: Xuất sắc; Bình: Tốt. Lý do:")
	wantNotInDocuments(t, s.M(), electionWords...)
}

func TestGraded_MeetingChangesLevel(t *testing.T) {
	s := story.Open(t, toRate(3, "Xếp loại", "An", "Bình"))
	choosePreset(s, "xep loai")
	s.IssuePapers("3")
	typePapers(s, "23 23 22")
	s.Declare()
	s.Press("space").WantNot("vượt")
	s.Press("left").Want("1 trường hợp, vượt") // before it is saved
	s.Press("ctrl+s").WantError(meeting.ErrReason)
	s.Fill("Cứu được lô hàng")
	s.Want("Xuất sắc (theo quyết định)", "1 trường hợp, vượt")
	minutes := fmt.Sprint(paper.Minutes(s.M()))
	s.Assert(strings.Count(minutes, "Lý do: Cứu được lô hàng.") == 2, "the vote or its decision lacks the reason: %s",
		minutes)
	public := fmt.Sprint(paper.Reading(s.M()), paper.KindNamed("news").Build(s.M()))
	s.Assert(!strings.Contains(public, "Cứu được"), "the reason is made public: %s", public)
	s.Press("ctrl+z")
	s.Assert(slices.Equal(s.M().Rounds[0].CandidateGrades(), []int{2, 3}), "the levels are %v",
		s.M().Rounds[0].CandidateGrades())
}

func TestGraded_MenuFindsCorrection(t *testing.T) {
	for l, query := range map[lang.Lang]string{lang.Vietnamese: "sua phieu", lang.English: "correct ballot paper"} {
		s := story.OpenIn(t, l, story.Counting(5, 5, 2, "a-"))
		s.Show(ui.VoteScreen).Press("enter", "f2").Type(query)
		s.WantRow(name.Capitalise(text.PaperBack.Label.In(l)), "PgUp")
	}
}

func TestGraded_Confidence(t *testing.T) {
	s := story.Open(t, toRate(12, "Lấy phiếu tín nhiệm", "Lan", "Minh", "Nam"))
	choosePreset(s, "tin nhiem")
	s.WantNot("đề xuất")
	s.IssuePapers("12")
	typePapers(s, "333 333 333 333 333 333 133 123 122 .21 2*2 !")
	s.Declare()
	texts := []string{
		"[1 Lan 3 (25%) 1 (8,33%) 6 (50%) 1 ]",
		"[2 Minh 0 3 (25%) 7 (58,33%) 1 Có thể xin từ chức]",
		"[3 Nam 1 (8,33%) 2 (16,67%) 8 (66,67%) 0 Xem xét miễn nhiệm]",
		"Minh có 07/12 phiếu mức Tín nhiệm thấp (58,33%), trên 1/2: có thể xin từ chức.",
		"Nam có 08/12 phiếu mức Tín nhiệm thấp (66,67%), từ 2/3 trở lên: xem xét miễn nhiệm.",
		"Nghị quyết 96/2023/QH15",
	}
	wantInDocuments(t, paper.Counts(s.M()), texts...)
	wantInDocuments(t, []paper.Document{paper.Minutes(s.M())}, texts...)
	wantInDocuments(t, paper.Ballots(s.M()), "PHIẾU TÍN NHIỆM")
	wantNotInDocuments(t, s.M(), electionWords...)
}

func TestGraded_ScoresFromTotalsInEnglish(t *testing.T) {
	bodies := story.WithSetup(toRate(5, "Venue scores", "Barn", "Mill"), func(s *meeting.Setup) {
		s.Info.Locale.Language, s.Elections[0].Rule.Method = meeting.Britain, meeting.SecretTotals
	})
	s := story.OpenIn(t, lang.English, bodies)
	choosePreset(s, "scores")
	s.Find("voting method")
	s.Press("left", "ctrl+s")
	wantInDocuments(t, paper.Ballots(s.M()), "Mark one box in each row.")
	s.IssuePapers("5")
	s.Press("enter")
	s.Fill("5", "0", story.Keep, "0", "1 2 0 0 ", "4 1 1 0 0")
	s.Want("Type 5 numbers")
	s.Fill("1 2 0 0 1", story.Keep)
	s.Want("The total is 6, which is more than 5.")
	s.Fill("4 1 0 0 0")
	s.Want("Barn: 1 valid ballot paper gave no level.")
	s.Press("enter")
	s.Declare()
	wantInDocuments(t, []paper.Document{paper.Minutes(s.M())},
		"[1 Barn 1 2 0 0 1 1 10 2.50 Rank 2]", "[2 Mill 4 1 0 0 0 0 19 3.80 Rank 1]")
	wantInDocuments(t, paper.Reading(s.M()), "[2 Mill 4 1 0 0 0 0 19 3.80 Rank 1]")
	wantNotInDocuments(t, s.M(), "elected", "chosen", "Needed", "Seats", "Too few")
}

func TestGraded_GuardsEntryAgainstShiftedDigits(t *testing.T) {
	s := story.Open(t, toRate(3, "Xếp loại", "An", "Bình", "Chi"))
	choosePreset(s, "xep loai")
	s.IssuePapers("3")
	s.Press("1", "2", "3", "4", "enter").Want("Đã gõ đến tên cuối cùng")
	s.Press("esc", "141", "enter", "2")
	s.Restart()
	s.Press("3", "enter").WantText(text.AskStopsShort, 2)
	s.Press("esc", ".", "enter")
	papers := fmt.Sprintf("%v %v", s.M().Rounds[0].Papers[0].Marks, s.M().Rounds[0].Papers[1].Marks)
	s.Assert(papers == "[[1] [4] [1]] [[2] [3] .]", "the papers are %s", papers)
}

func TestGraded_EditsRule(t *testing.T) {
	s := story.Open(t, toRate(3, "Xếp loại", "An", "Bình"))
	choosePreset(s, "xep loai")
	s.Find("các mức")
	s.Press("tab", "A", "tab", "tab", "2", "ctrl+s")
	s.Want("Hãy ghi từ 2 đến 9 mức")
	s.Press("up", "up", "ctrl+u", "A, B, C", "tab", "tab", "tab", "1", "tab", ">=50%: nhắc nhở", "ctrl+s")
	rule := s.M().Elections[0].Rule
	const want = `{"levels":["A","B","C"],"alerts":[{"text":"nhắc nhở","threshold":"50/100","strict":false}]}`
	s.Assert(rule.Options == want && rule.Quota == 2 && rule.Marks == 1, "the rule is %+v", rule)
	s.Want("mức A không quá 2 tên")
}

func TestGraded_ConciseMinutesGiveTableAndDecision(t *testing.T) {
	concise := meeting.MinutesStyleSet{Style: meeting.ConciseMinutes}
	s := story.Open(t, append(toRate(3, "Xếp loại đảng viên", "An", "Bình"), concise))
	choosePreset(s, "xep loai")
	s.IssuePapers("3")
	typePapers(s, "23 23 2.")
	s.Declare()
	wantInDocuments(t, []paper.Document{paper.Minutes(s.M())}, "[2 Bình 0 0 02 0 01 Hoàn thành]")
	s.WantMinutes("Kết quả: 01/02 người Hoàn thành tốt nhiệm vụ; 01/02 người Hoàn thành nhiệm vụ.")
	wantNotInDocuments(t, s.M(), electionWords...)
}

func TestGraded_CorrectionAndSecondCountOnDevice(t *testing.T) {
	s := story.Open(t, toRate(3, "Xếp loại", "An", "Bình"))
	choosePreset(s, "xep loai")
	s.IssuePapers("3")
	typePapers(s, "23 23 3.")
	s.Press("pgup", "2", "enter")
	s.WantRoom("counting", "1 An 0 · 3 · 0 · 0 · 0")
	teller := openDevice(s, meeting.TellerSeat)
	teller.Press("enter", "down", "enter") // the papers are numbered
	typePapers(teller, "23 23 24")
	teller.Press("enter")
	s.Restart()
	s.Press("f4").Want("Lần một: 2.", "Lần hai: 24")
	s.Press("down", "enter")
	s.Fill("đã xem lại phiếu")
	s.Press("ctrl+r", "enter", "enter")
	wantInDocuments(t, paper.Counts(s.M()), "lần thứ nhất để trống, lần thứ hai Không hoàn thành")
	wantInDocuments(t, paper.KindNamed("log").Build(s.M()), "chữ số là mức được chọn", "[1 2 –] [2 2 3] [3 2 3]")
}

func useLevels(r *meeting.Rule) {
	r.Rule = ballot.DefinitionNamed(graded.Paper).ConvertRuleToThisBallotType(lang.Vietnamese, r.Rule)
}

func TestGraded_MirroredMode(t *testing.T) {
	bodies := story.WithSetup(story.WithRule(useLevels), func(s *meeting.Setup) { s.Elections[1].From = "" })
	s := story.OpenMirrored(t, append(bodies, issued(5)...)).Show(ui.VoteScreen).Press("enter")
	s.WantStrip("Các mức", "gõ một chữ số cho mỗi tên")
	s.Press("2", "1", "2").WantStrip("› 212", "hợp lệ, 3/3 tên có mức")
	s.Press("enter").WantStrip("212 ✓")
	typePapers(s, "223 223 223 223")
	s.Declare()
	s.WantRow("Hoàn thành", "0 · 1 · 4")
}

func TestGraded_PrintsPercentagesBesideJobTitles(t *testing.T) {
	for levels, want := range map[string]string{
		"A; B; C":    "Kế toán 1 (33,33%) 2 (66,67%) 0 0]",
		"A; B; C; D": "A 1 (33,33%); B 2 (66,67%); C 0; D 0.", // below the table, which would be too wide
	} {
		bodies := story.WithSetup(story.Begun(3, 3), func(s *meeting.Setup) {
			s.Info.Settings.Persons, s.Units[0].Representative = true, meeting.Person{
				Name: s.Units[0].Name, Office: "Kế toán",
			}
			options := graded.Options{Levels: strings.Split(levels, "; "), Decide: graded.None}
			s.Elections[0].Rule.Rule, _ = options.ApplyToRule(tally.Default(tally.Returned))
			s.Elections[1].From = ""
		})
		nominee := meeting.NewNominee{ID: "n1", Unit: story.MemberID(1)}
		s := story.Open(t, append(bodies, meeting.Nominated{Election: story.MinistryAward, NewNominee: nominee},
			meeting.NominationsClosed{Election: story.MinistryAward}, meeting.ItemBegun{Item: story.ItemID(4)}))
		s.IssuePapers("3")
		typePapers(s, "1 2 2")
		s.Declare()
		wantInDocuments(t, paper.Counts(s.M()), want)
	}
}

func TestGraded_UndoStartsBallotPaperFromFirstLine(t *testing.T) {
	for _, typedFirst := range []string{"44", "444"} {
		s := story.Open(t, toRate(3, "Xếp loại", "An", "Bình", "Chi"))
		choosePreset(s, "xep loai")
		s.IssuePapers("3")
		s.Press(strings.Split(typedFirst, "")...).Press("ctrl+z", "1", "2", "3", "enter")
		typePapers(s, "123")
		papers := s.M().Rounds[0].Papers
		s.Assert(len(papers) == 2 && slices.Equal(papers[0].Marks, papers[1].Marks),
			"after %s and Ctrl+Z, the ballot papers are %v", typedFirst, papers)
	}
}

func TestGraded_OffersBackspaceOnlyAfterMark(t *testing.T) {
	s := story.Open(t, toRate(5, "Xếp loại", "An", "Bình"))
	choosePreset(s, "xep loai")
	s.IssuePapers("5")
	offered := func() bool { return slices.Contains(s.App.Controls().Keys(), "backspace") }
	s.Assert(!offered(), "Backspace is offered on an unmarked ballot paper")
	s.Press("1", "down")
	s.Assert(offered(), "Backspace is not offered after a mark")
}

func TestGraded_KeepsWinnerOfOfficeOnItsList(t *testing.T) {
	rule := meeting.MotionRule()
	rule.Quota = 1
	rated := meeting.Rule{Method: meeting.SecretPapers, Rule: tally.Default(tally.Members)}
	rated.Paper, rated.Both = graded.Paper, tally.BothName
	rated.Options = tally.MustEncodeObject(graded.Options{Levels: []string{"Gold", "Silver"}})
	s := story.Open(t, storytest.WithCandidates(story.Begun(5, 5), []meeting.NewElection{
		{ID: "rated", Name: "Rating", Office: meeting.DeputyOffice, Rule: rated},
		{ID: "chair", Name: "Convenor", Office: meeting.DeputyOffice, Rule: rule},
	}, 3, 1))
	s.Show(ui.NominationsScreen).Press("right").Sign("=").Press("enter", "down", "enter").Declare()
	s.Assert(len(s.M().Winners(s.M().Election("chair"))) == 1, "nobody was elected")
	s.Show(ui.NominationsScreen).Press("left")
	s.Assert(!slices.Contains(s.App.Controls().Keys(), "ctrl+d"), "Ctrl+D offers to drop the winner")
	s.Press("ctrl+d")
	s.Assert(len(s.M().Candidates(s.M().Election("rated"))) == 3, "the winner is no longer rated")
}
