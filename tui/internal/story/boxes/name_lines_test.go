package boxes_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// The answers that are no reading of a line.
const (
	asRemark = "remark"
	asSlip   = "slip"
)

func questionIn(s *story.Story) *dialog.NameQuestion {
	q, _ := s.App.Controls().Dialog().(*dialog.NameQuestion)
	return q
}

// answer answers the open question with the first reading whose label starts with want.
func answer(s *story.Story, want string) {
	s.T.Helper()
	if key := map[string]string{asRemark: "ctrl+n", asSlip: "delete"}[want]; key != "" {
		s.Press(key)
		return
	}

	for _, o := range questionIn(s).Names {
		s.Press("down")
		if strings.HasPrefix(o.Label, want) {
			s.Press("enter")
			return
		}
	}
	s.T.Fatalf("no reading is %q\n%s", want, s.Screen())
}

// settle gives the answer for each marked line.
func settle(s *story.Story, answers map[string]string) *story.Story {
	s.T.Helper()
	for range s.M().NameLines() {
		if questionIn(s) == nil {
			s.Press("shift+f4")
		}
		s.Assert(questionIn(s) != nil, "Shift+F4 asks nothing")
		answer(s, answers[questionIn(s).Words])
	}
	return s
}

func atSpeakers(t *testing.T, list string) *story.Story {
	t.Helper()
	return newSitting(t, list, debateItem).open().Show(ui.SpeakersScreen)
}

func speakers(s *story.Story) string {
	return ui.JoinNames(s.M().Speeches, func(sp *meeting.Speech) string { return sp.Speaker })
}

func guests(s *story.Story) string {
	return ui.JoinNames(s.M().Guests, func(g meeting.Guest) string { return g.Person.String() })
}

func printedMinutes(s *story.Story) string { return storytest.PlainText(paper.Minutes(s.M())) }

func mirroredNominees(t *testing.T, list string) *story.Story {
	t.Helper()
	s := newSitting(t, list, electionItem).open()
	s.UseOneScreen()
	return s.Press("f4")
}

func TestNameLines_NomineesKeepTheirOrder(t *testing.T) {
	t.Parallel()
	const remark, sentence = "A member asked how long the term is", "The chair said two years."
	s := atNomineePicker(t, "club")
	typeLines(s, "Edwin volunteered", "una de Voss", "cyril", remark, sentence, "diana")
	wantTypedLines(s, "Edwin volunteered", "una de Voss", remark, sentence)

	settle(s, map[string]string{"Edwin volunteered": "Edwin Lake", "una de Voss": "“una de V", remark: asRemark})
	wantNominees(s, "@Edwin Lake + una de Voss + @Cyril Marsh + @Diana Frost")
	wantTypedLines(s, remark, sentence)
	s.Want("Nominate: Treasurer")
}

func TestNameLines_ListShowsThemInTheirPlaces(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ list, doubtful, sure, remark string }{
		{"club", "Tandy", "flora", "Gus declined"}, {"school", "ông Bảo", "khoi", "Không ai ứng cử thêm"},
	} {
		s := typeLines(atNomineePicker(t, c.list), c.doubtful, c.sure, c.remark).Press("f4")
		s.Golden(c.list)

		s = mirroredNominees(t, c.list)
		s.Resize(68, 18)
		typeLines(s, c.doubtful, c.sure, c.remark).Press("f4", "down").Golden(c.list + "-mirrored")
	}
}

func TestNameLines_NamesakeIsNotJoinedToNextName(t *testing.T) {
	t.Parallel()
	s := typeLines(atNomineePicker(t, "club"), "Tandy", "Pike", "flora").Press("f4", "down", "down", "enter")
	wantNominees(s, "@June Tandy + @Gus Pike + @Flora Wren")
	wantTypedLines(s)
}

func TestNameLines_BallotKeepsOrderAfterKill(t *testing.T) {
	t.Parallel()
	const sponsored, outsider = "Khôi, do đ/c Bảo giới thiệu", "Trung tâm Lưu trữ tỉnh"
	const remark = "có người nộp hồ sơ muộn"
	s := mirroredNominees(t, "school")
	for _, l := range []string{sponsored, "Lê Văn Dũng", outsider, remark, "Phạm Thu Hà"} {
		typeLines(s, l).WantNot("đ/c Bảo", "Lưu trữ", "hồ sơ muộn")
	}
	kill(s)
	s.WantNot("đ/c Bảo", "Lưu trữ", "hồ sơ muộn")

	settle(s, map[string]string{sponsored: "Tạ Minh Khôi", outsider: "“" + outsider, remark: asRemark})
	wantNominees(s, "@Tạ Minh Khôi < Trần Quốc Bảo + @Lê Văn Dũng + "+outsider+" + @Phạm Thu Hà")
	wantTypedLines(s, remark)
}

func TestNameLines_HeadTellerWithFurtherWords(t *testing.T) {
	t.Parallel()
	s := typeLines(atHeadTeller(t), "Bảo làm trưởng ban", "Vũ Thị Mít", "Đại hội nhất trí cao")
	settle(s, map[string]string{"Bảo làm trưởng ban": "Trần Quốc Bảo", "Đại hội nhất trí cao": asRemark})
	wantRoles(s, "Trần Quốc Bảo", "Vũ Thị Mít")
	wantTypedLines(s, "Đại hội nhất trí cao")
}

func TestNameLines_SpeakersKeepTheirOrderAndHonorific(t *testing.T) {
	t.Parallel()
	const guest = "Vi Văn Sáu, Phó Chủ tịch Hội Nông dân xã"
	s := typeLines(atSpeakers(t, "school"), "ông Bảo", "chị Hà", guest, "Lê Văn Dũng")
	s.Press("f4", "ctrl+y", "ctrl+y", "ctrl+y")
	storytest.WantText(t, strings.ReplaceAll(speakers(s), ";", ","),
		"ông Trần Quốc Bảo, Phạm Thu Hà, "+guest+", Lê Văn Dũng")
	wantTypedLines(s)
}

func TestNameLines_GuestsKeepTheirOrder(t *testing.T) {
	t.Parallel()
	s := typeLines(atGuests(t, "school"),
		"Ông Trần Văn Ổi, Phó Chủ tịch UBND xã Mây Trắng", "Bà Lê Thị Na, cán bộ nông nghiệp")
	s.Press("ctrl+y").Want("F4  Xem lại dòng đang chờ")
	listed := s.Press("f4", "ctrl+y").M().Guests
	s.Assert(len(listed) == 2 && listed[1].Person.Office == "cán bộ nông nghiệp", "the guests are %v", listed)
	wantTypedLines(s)
}

func TestNameLines_NamesTypedPastQuestionAreNotNominated(t *testing.T) {
	t.Parallel()
	s := typeLines(atNomineePicker(t, "school"), "ông Bảo", "khoi", "Lê Văn Dũng").Press("f4", "f4")
	wantNominees(typeLines(s, "Phạm Thu Hà", "Vũ Thị Mít"), "@Tạ Minh Khôi + @Lê Văn Dũng")

	s.Press("ctrl+y", "ctrl+y").WantText(text.NameIsStray) // a stray line has no guess
	s.Press("delete", "delete", "delete")
	wantNominees(s, "@Trần Quốc Bảo + @Tạ Minh Khôi + @Lê Văn Dũng")
	wantTypedLines(s)
}

func TestNameLines_RemarkCostsF4NoPress(t *testing.T) {
	t.Parallel()
	for _, remark := range []string{"Ada thanked both candidates", "No other candidates", "Gus declined"} {
		s := typeLines(atNomineePicker(t, "club"), "flora", remark).Press("f4")
		s.Assert(s.M().Elections[0].Closed, "F4 has stopped at %q", remark)
		wantTypedLines(s, remark)
	}
}

func TestNameLines_VoteFormListsLineAndTakesItsAnswer(t *testing.T) {
	t.Parallel()
	s := typeLines(atNomineePicker(t, "club"), "Edwin volunteered", "flora").Press("f4", "f4")
	s.Want("unopposed", "Shift+F4", "“Edwin volunteered”")

	s.Press("shift+f4", "down", "enter").WantNot("unopposed", "Shift+F4")
	wantNominees(s, "@Edwin Lake + @Flora Wren")
	s.Assert(s.M().Elections[0].Closed, "nominations have reopened")
	storytest.WantText(t, printedMinutes(s), "Edwin Lake and Flora Wren", "!volunteered", "!reopened")

	s.Press("ctrl+z")
	wantNominees(s, "@Flora Wren")
	wantTypedLines(s, "Edwin volunteered")
}

func TestNameLines_LapseWhenVoteOpensOrItemEnds(t *testing.T) {
	t.Parallel()
	s := typeLines(atNomineePicker(t, "club"), "Gus declined", "flora").Press("f4", "f4", "enter")
	s.Assert(len(s.M().Rounds) == 1 && len(s.M().NameLines()) == 0, "the line outlasts the vote")

	s = typeLines(atSpeakers(t, "club"), "It went on").Press("f4")
	s.Assert(s.M().RunningItem().ID == s.M().Items[2].ID && len(s.M().NameLines()) == 0, "the line outlasts its item")
	wantTypedLines(s, "It went on")
}

func TestNameLines_BackspaceOrFullStopResumesLine(t *testing.T) {
	t.Parallel()
	s := typeLines(atNomineePicker(t, "club"), "Tandyy").Press("backspace", " June", "enter")
	typeLines(s, "Gus declined", ".")
	wantNominees(s, "@June Tandy")
	wantTypedLines(s, "Gus declined.")
	s.Assert(len(s.M().NameLines()) == 0, "a finished sentence is marked")
}

func TestNameLines_SentencesAndLabelledLinesGetNoMark(t *testing.T) {
	t.Parallel()
	s := typeLines(atNomineePicker(t, "club"), "It rained.", "Action: Diana to pay the bill", "flora", "Zoe Quill")
	s.WantNot("Shift+F4", "? “")
	s.Assert(len(s.M().NameLines()) == 0 && len(s.M().Actions) == 1, "the marks are %v", s.M().NameLines())
}

func TestNameLines_EscBeforeEnterDiscardsName(t *testing.T) {
	t.Parallel()
	wantTypedLines(atNomineePicker(t, "club").Press("Ilse van der Meer", "esc"))
	wantTypedLines(atNomineePicker(t, "club").Press("Gus declined", "esc"), "Gus declined")
}

func TestNameLines_TabLeadsToProposer(t *testing.T) {
	t.Parallel()
	for _, keys := range [][]string{{"enter", "tab"}, {"tab", "tab"}, {"tab", "ctrl+y"}} {
		s := atNomineePicker(t, "school").Press("ông Bảo").Press(keys...)
		wantNominees(typeLines(s, "khoi"), "@Trần Quốc Bảo < Tạ Minh Khôi")
	}

	s := atNomineePicker(t, "school").Press("ông Bảo", "tab")
	wantNominees(typeLines(s, "khoi"), "") // the proposer does not stand
}

func TestNameLines_ProposerBelongsToNomineeBefore(t *testing.T) {
	t.Parallel()
	const sponsors = "Proposed by Ada, seconded by Ben"
	s := typeLines(atNomineePicker(t, "club"), "cyril", sponsors, "flora")
	settle(s, map[string]string{sponsors: "Cyril Marsh"})
	wantNominees(s, "@Cyril Marsh < Ada Reed ^ Ben Holt + @Flora Wren")
}

func TestNameLines_MinutesReadAsIfEnterHadTakenThem(t *testing.T) {
	t.Parallel()
	for _, lines := range [][]string{
		{"?", "flora", "It rained."},
		{"flora", "?", "cyril"},
		{"flora", "It rained.", "?", "cyril"},
		{"flora", "?", "It rained.", "cyril"},
	} {
		hold := func(typed string) string {
			s := atNomineePicker(t, "club")
			for _, l := range lines {
				typeLines(s, strings.Replace(l, "?", typed, 1))
			}
			return printedMinutes(settle(s, map[string]string{typed: "Diana Frost"}).Press("f4"))
		}
		if late, sure := hold("Dianna Frost"), hold("Diana Frost"); late != sure {
			t.Errorf("for %q, the minutes are\n%s\nwant\n%s", lines, late, sure)
		}
	}
}

func TestNameLines_RoomReadsNoWordsUntilAsked(t *testing.T) {
	t.Parallel()
	s := typeLines(mirroredNominees(t, "club"), "Diana Frost grudgingly agreed")
	s.WantNot("Frost", "grudgingly")
	s.Press("f9").WantNot("Frost", "grudgingly")
	s.Press("f9", "down").Want("[Diana Frost]")
	s.WantNot("grudgingly")
	s.Press("ctrl+r").Want("grudgingly")

	s = typeLines(mirroredNominees(t, "club"), "Diana Frost willing to stand").Press("ctrl+y")
	wantNominees(s, "@Diana Frost")
}

func TestNameLines_ConfidentialStripOffersOnlyRemarkAndDelete(t *testing.T) {
	t.Parallel()
	h := newSitting(t, "club", electionItem)
	h.Record(meeting.ConfidentialitySet{Item: h.M.Items[1].ID, Confidential: true})
	s := h.open()
	s.UseOneScreen()
	typeLines(s.Press("f4"), "Tandy", "flora").Press("f4", "ctrl+r", "down", "enter", "ctrl+y")
	s.Want("Ctrl+N", "Del", text.NameNeedsF9[lang.English])
	s.WantNot("Tandy", "Flora", "Ctrl+Y")
	wantNominees(s, "@Flora Wren")
}

func TestNameLines_MouseAnswersAndSkipsMarkedRows(t *testing.T) {
	t.Parallel()
	s := typeLines(atNomineePicker(t, "club"), "cyril", "Gus declined", "flora").Press("esc")
	storytest.ClickText(s, "Cyril Marsh")
	s.Want("▸  1 Cyril Marsh")

	storytest.ClickText(s.Press("shift+f4"), "A remark")
	s.Assert(len(s.M().NameLines()) == 0, "the button does not answer")
}

func TestNameLines_AreMarkedAfterNominationsReopen(t *testing.T) {
	t.Parallel()
	h := newSitting(t, "club", lang.Text{"", "Election of 2 committee members"})
	s := typeLines(h.open().Press("f4"), "flora").Press("f4", "f4", "enter")
	s.Show(ui.NominationsScreen).Choose(text.NominationsReopen)
	wantNominees(typeLines(s.Press("esc").Show(ui.NominationsScreen), "Tandy").Press("down", "enter"),
		"@Flora Wren + @Peter Tandy")
}

func TestNameLines_LineOfSeveralPeopleLosesNobody(t *testing.T) {
	t.Parallel()
	s := typeLines(atHeadTeller(t), "ông Bảo, chị Hà", "Vũ Thị Mít").Press("f4", "ctrl+y")
	wantRoles(s, "Trần Quốc Bảo", "Phạm Thu Hà, Vũ Thị Mít")
	wantTypedLines(s)

	s = typeLines(atSpeakers(t, "club"), "Flora and Tandy").Press("ctrl+y", "down", "enter")
	s.Assert(speakers(s) == "Flora Wren", "the speakers are %q", speakers(s))
	wantTypedLines(s, "Flora and Tandy")
}

func TestNameLines_GuessDropsNoWords(t *testing.T) {
	t.Parallel()
	const sponsored, remark = "Cllr Reed proposed Cllr Lake", "Bảo đề nghị sửa mái trước tháng 5"
	wantTypedLines(typeLines(atNomineePicker(t, "club"), "Edwin Lake", sponsored).Press("ctrl+y"), sponsored)
	wantTypedLines(typeLines(atSpeakers(t, "school"), remark).Press("ctrl+y"), remark)
}

func TestNameLines_UndoWorksInTellersForm(t *testing.T) {
	t.Parallel()
	s := typeLines(atHeadTeller(t), "ông Bảo").Press("delete", "ctrl+z")
	wantTypedLines(s, "ông Bảo")
	wantRoles(typeLines(s.Press("f4", "ctrl+y"), "Vũ Thị Mít"), "Trần Quốc Bảo", "Vũ Thị Mít")
}
