package typing_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/slice"
	"thuky/tui/internal/screen/questions"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

const gus = 6 // the index of Gus Pike among the members of a prepared board

// wantOpen fails the test unless m has open questions about exactly the given doubts.
func wantOpen(s *story.Story, want ...meeting.ParagraphDoubt) {
	s.T.Helper()
	open := questions.Open(storytest.LastMeeting(s), questions.Signing)
	got := slice.Map(open, func(q questions.Question) meeting.ParagraphDoubt { return q.Doubt })
	s.Assert(slices.Equal(got, want), "the open questions are about %v, want %v", got, want)
}

func TestRollQuestion_IsAskedOnceBeforeClosingAndExporting(t *testing.T) {
	t.Parallel()
	for _, key := range []string{"f8", "f7"} {
		for answer, present := range map[string]int{"ctrl+y": boardSize - 1, "ctrl+n": boardSize} {
			s := typeUnderHeading(t, "Hall committee", "Apologies: Gus Pike").Press("esc")
			s.Restart()
			s.Press(key).Want("“Apologies: Gus Pike”")
			s.WantNoEvents(func() { s.Press("enter", "f4") })

			s.Press(answer)
			s.Assert(s.M().Present() == present, "after %s, %d are present", answer, s.M().Present())
			storytest.WantText(t, textUnderItem(s.M(), 2), "Apologies: Gus Pike")
			s.Assert(s.App.Controls().Dialog() != nil, "%s does not go on", key)
			wantOpen(s)

			s.Press("esc", "ctrl+z")
			wantOpen(s, meeting.AttendanceDoubt)
			s.Assert(s.M().Present() == boardSize, "the undo leaves %d present", s.M().Present())
		}
	}
}

func TestRollQuestion_CoversEditOfLineThatCounts(t *testing.T) {
	t.Parallel()
	s := typeUnderHeading(t, "Hall committee", "Present: Gus Pike")
	wantOpen(s)

	s.Press("up", "end", ", Ivy Stone", "down", "esc")
	s.Assert(addedMembers(s) == "", "the edit adds %s", addedMembers(s))
	s.Press("f8", "ctrl+y")
	s.Assert(addedMembers(s) == "Ivy Stone", "the answer adds %q", addedMembers(s))
}

func TestRollQuestion_LapsesIfAttendanceIsCorrected(t *testing.T) {
	t.Parallel()
	s := typeUnderHeading(t, "Kites", "Absent: Gus Pike").Press("esc")
	wantOpen(s, meeting.AttendanceDoubt)
	absent := meeting.UnitsMarked{Units: []meeting.ID{s.M().Units[gus].ID}, Status: meeting.Absent}
	s.Backend.Record(t, story.MeetingID, s.Clock, absent)
	wantOpen(s)
}

func TestRollQuestion_SparesApologiesOfUnmarkedMember(t *testing.T) {
	t.Parallel()
	board := preparedBoard(t, "1. Welcome", "2. Kites").Begin(1)
	board.Record(meeting.UnitsMarked{Units: []meeting.ID{board.M.Units[gus].ID}, Status: meeting.Unmarked})
	s := typeUnderItem(board, 2, "Apologies: Gus Pike")
	wantOpen(s)
	s.Assert(s.M().Units[gus].Status == meeting.Excused, "he is %q", s.M().Units[gus].Status)
}

func TestRollQuestion_PastedPageIsReadLikeTypedOne(t *testing.T) {
	t.Parallel()
	const page = "Present: Ada Reed, Ben Holt\nPresent: Cy Marsh\n# Apologies\nApologies: Di Frost\n" +
		"# Hall committee\nPresent: Ivy Stone\nIt met in May.\n"
	pasted := storytest.TypeOnEmptyPage(t, lang.English)
	pasted.Paste(page)
	for _, s := range []*story.Story{storytest.TypeOnEmptyPage(t, lang.English, page), pasted} {
		m := storytest.LastMeeting(s.Press("esc"))
		s.Assert(m.Present() == 3 && len(m.Units) == 4, "%d of %d are present", m.Present(), len(m.Units))
		wantOpen(s, meeting.AttendanceDoubt)
	}
}

func TestRollQuestion_PrecedesResultAndKeepsItsForm(t *testing.T) {
	t.Parallel()
	for answer, keys := range map[string][]string{"ctrl+y": {"enter", "enter"}, "ctrl+n": nil} {
		s := typeUnderHeading(t, "Kites", "Apologies: Gus Pike (in hospital)")
		storytest.FocusField(s.Press("f5", "That we buy kites"), "Result")
		s.Press("carried", "enter", "enter").Want(text.AttendanceQuestion.Question[lang.English])
		s.Assert(len(s.M().Decisions) == 0, "the result has passed the question")

		m := s.Press(answer).Press(keys...).M()
		s.Assert(len(m.Rounds) == 1 && m.Rounds[0].Carried(), "after %s, the motion is lost", answer)
		s.Assert((m.Units[gus].Status == meeting.Excused) == (answer == "ctrl+y"), "he is %s", m.Units[gus].Status)
	}
}

func TestRollQuestion_YesDuringVoteKeepsReason(t *testing.T) {
	t.Parallel()
	s := typeUnderHeading(t, "Kites")
	s.Press("f5", "That we buy kites", "f4", "Apologies: Gus Pike (in hospital)", "enter", "f4")
	s.Want(text.AttendanceQuestion.Question[lang.English])

	m := s.Press("ctrl+y").M()
	u := m.Units[gus]
	s.Assert(u.Status == meeting.Excused && m.Participation(u.ID).Excuse == "in hospital", "he is %s", u.Status)
	s.Press("11 0", "f4", "enter").WantMinutes("11 of 12", "unanimously (11 votes)")
}

func TestRollQuestion_YesChangesNoEarlierVote(t *testing.T) {
	t.Parallel()
	for line, present := range map[string]int{
		"Present: Gus Pike": boardSize, "Present: Ivy Stone": boardSize, "Apologies: Kit Moss": boardSize - 2,
	} {
		board := preparedBoard(t, "1. Welcome", "2. Kites").Begin(1)
		board.Record(meeting.UnitsMarked{Units: []meeting.ID{board.M.Units[gus].ID}, Status: meeting.Absent})
		s := typeUnderItem(board, 2)
		s.Press("f5", "That we buy kites", "f4", "f4", "11 0", "f4", "enter").WantMinutes("unanimously")

		s.Press(line, "enter", "f8", "ctrl+y").Want("Close the meeting?")
		s.Assert(s.M().Present() == present, "after %q, %d are present", line, s.M().Present())
		s.WantMinutes("unanimously")
	}
}

func TestRollQuestion_YesDuringDebateAddsMember(t *testing.T) {
	t.Parallel()
	s := typeUnderHeading(t, "Kites")
	s.Press("f5", "That we buy kites", "f4", "Present: Ivy Stone", "enter", "f7", "ctrl+y")
	s.Assert(addedMembers(s) == "Ivy Stone", "the answer adds %q", addedMembers(s))
	u := s.M().Units[boardSize]
	s.Assert(u.Status == meeting.Present, "she is %s", u.Status)
}

// belowTitle returns a page with line as the second line of its title.
func belowTitle(t *testing.T, line string) *story.Story {
	t.Helper()
	s := storytest.TypeOnEmptyPage(t, lang.Vietnamese, "BIÊN BẢN HỌP TỔ TOÁN", "Lịch giữ như cũ.")
	return s.Press("ctrl+f", "TỔ TOÁN", "esc", "end", "enter", line, "down", "esc")
}

func TestDateQuestion_IsAskedBeforeClosingAndExporting(t *testing.T) {
	t.Parallel()
	const line = "Về việc tổ chức lễ kỷ niệm ngày 20/11/2020"
	for key, answer := range map[string]string{"f7": "ctrl+y", "f8": "ctrl+n"} {
		s := belowTitle(t, line)
		isDated := func() bool { return storytest.LastMeeting(s).Info.Start.Day() == 20 }
		s.Assert(!isDated(), "the subject dates the meeting")

		s.Press(key).WantText(text.DateQuestion.Question)
		s.Press(answer)
		s.Assert(isDated() == (answer == "ctrl+y"), "after %s, the date is wrong", answer)
		storytest.WantText(t, storytest.MinutesAsMarkdown(t, storytest.LastMeeting(s)), line)
		wantOpen(s)

		s.Press("esc", "ctrl+z")
		s.Assert(!isDated(), "the undo keeps the date")
	}
}

func TestDateQuestion_CoversFirstLineOfText(t *testing.T) {
	t.Parallel()
	const title, subject = "BIÊN BẢN HỌP TỔ TOÁN", "Về việc họp phụ huynh ngày 20/11/2020"
	s := storytest.TypeOnEmptyPage(t, lang.Vietnamese, title, subject, "Lịch giữ như cũ.").Press("esc")
	wantOpen(s, meeting.DateDoubt)
	s.Assert(storytest.LastMeeting(s).Info.Start.Day() != 20, "the subject dates the meeting")
	s.Assert(storytest.LastMeeting(s.Press("f7", "ctrl+y")).Info.Start.Day() == 20, "the answer gives no date")

	s = storytest.TypeOnEmptyPage(t, lang.Vietnamese, title, subject, "Thời gian: 12/11/2020", "").Press("esc")
	wantOpen(s)
	s.Assert(storytest.LastMeeting(s).Info.Start.Day() == 12, "the labelled line gives no date")
}

func TestDateQuestion_SparesDateAndSubjectLines(t *testing.T) {
	t.Parallel()
	for line, isDated := range map[string]bool{
		"Ngày 20/11/2020": true, "Thời gian: 20/11/2020": true, "V/v lễ ngày 20/11/2020": false,
	} {
		s := belowTitle(t, line)
		wantOpen(s)
		s.Assert((storytest.LastMeeting(s).Info.Start.Day() == 20) == isDated, "%q gives the wrong date", line)
	}
}

const (
	praise    = "Biểu dương kết quả của Cụm."
	direction = "Các đơn vị sửa bảng tiêu chí."
	reminder  = "Nộp báo cáo đúng hạn."
)

// duringAddress returns a conference in which a guest has said three paragraphs, and is still speaking.
func duringAddress(t *testing.T) *story.Story {
	t.Helper()
	h := storytest.PasteAgenda(t, lang.Vietnamese, "year-end",
		"1. Báo cáo", "2. Phát biểu chỉ đạo của Lãnh đạo Bộ", "3. Việc khác")
	return h.Begin(1, 2).Open().Press("f4", "Tạ Văn Quý", "enter", praise, "enter", direction, "enter", reminder)
}

func wantActions(s *story.Story, want ...string) {
	s.T.Helper()
	got := slice.Map(s.M().Actions, func(a *meeting.Action) string { return a.Text })
	s.Assert(slices.Equal(got, want), "the actions are %q, want %q", got, want)
}

func TestActionQuestion_TracksOnlyChosenParagraphs(t *testing.T) {
	t.Parallel()
	for keys, want := range map[string][]string{
		"ctrl+y":             {praise, direction, reminder},
		"ctrl+n":             nil,
		"ctrl+e space enter": {direction, reminder},
		"ctrl+e enter esc":   nil,
		"enter esc":          nil,
	} {
		s := duringAddress(t).Press("f4")
		s.Want(text.ActionQuestion.Question[lang.English])
		wantActions(s.Press(strings.Fields(keys)...), want...)
		if strings.HasSuffix(keys, "esc") {
			wantOpen(s, meeting.ActionDoubt)
		} else {
			wantOpen(s)
		}

		s.Press("Chủ trì cảm ơn.", "enter", "esc")
		s.WantMinutes("Quý phát biểu chỉ đạo: " + praise + " " + direction + " " + reminder + " Chủ trì cảm ơn.")
		storytest.WantOnceInDocument(t, paper.KindNamed("conclusions").Build(s.M()), praise, direction, reminder)
		storytest.WantText(t, noticeText(s.M()), "!cảm ơn")
	}
}

func TestActionQuestion_ReopensAfterUndo(t *testing.T) {
	t.Parallel()
	s := duringAddress(t).Press("f4", "ctrl+y", "ctrl+z")
	wantActions(s)
	wantOpen(s, meeting.ActionDoubt)
	wantActions(s.Press("ctrl+y"), praise, direction, reminder)
	s.Press("ctrl+z", "Chủ trì cảm ơn.", "esc").WantMinutes(reminder + " Chủ trì cảm ơn.")
}

func TestActionQuestion_LetsF4AndTypingPass(t *testing.T) {
	t.Parallel()
	s := duringAddress(t).Press("f4", "Chủ trì cảm ơn.", "enter", "f4")
	s.Assert(s.M().RunningItem().ID == s.M().Items[2].ID, "F4 starts no item")
	storytest.WantText(t, s.ItemText(1), "Chủ trì cảm ơn.")

	s.Restart()
	s.Press("f8").Want(praise, reminder)
	s.WantNot("“Chủ trì cảm ơn.”")
}

func TestActionQuestion_LetsPastePass(t *testing.T) {
	t.Parallel()
	s := duringAddress(t).Press("f4")
	s.Paste("Chủ trì cảm ơn.")
	s.Press("esc").WantMinutes("Chủ trì cảm ơn.")
}

func TestActionQuestion_SparesMarkedParagraph(t *testing.T) {
	t.Parallel()
	s := duringAddress(t).Press("enter", "up", "ctrl+d", "f4")
	wantActions(s, reminder)
	wantActions(s.Press("ctrl+n"), reminder)
}

// underConclusion returns a closed meeting of the given type, with the lines under an item with the given heading.
func underConclusion(t *testing.T, kind, heading string, lines ...string) *story.Story {
	t.Helper()
	s := typeUnderItem(storytest.PasteAgenda(t, lang.Vietnamese, kind, "1. Báo cáo", "2. "+heading), 2, lines...)
	s.Backend.ExtraDocuments = []string{"conclusions"}
	s.Press("esc")
	s.Backend.Record(t, story.MeetingID, s.Clock, meeting.Closed{Draft: true})
	s.Restart()
	return s
}

func noticeText(m *meeting.Meeting) string {
	return strings.Join(slice.Map(paper.KindNamed("conclusions").Build(m), storytest.PlainText), "")
}

func TestNoticeQuestion_AdmitsOnlyConfirmedParagraphs(t *testing.T) {
	t.Parallel()
	const dissent, conclusion = "Thầy Na không đồng tình.", "Giữ nguyên lịch thi."
	for heading, kind := range map[string]string{
		"Kết luận": "hoi-dong", "Hiệu trưởng kết luận và dặn dò": "hoi-dong", "Chủ trì kết luận": "giao-ban",
		"Kết luận hội nghị": "year-end",
	} {
		s := underConclusion(t, kind, heading, dissent, conclusion, "Nhiệm vụ: Nộp hồ sơ.")
		storytest.WantText(t, noticeText(s.M()), "Nộp hồ sơ", "!"+dissent, "!"+conclusion)

		s.Press("f7", "de gui", "enter").Want(dissent, conclusion)
		s.Press("enter", "f4")
		s.Assert(len(s.Backend.Exported) == 0, "under %q, the export passes the question", heading)

		s.Press("ctrl+e", "down", "space", "enter")
		s.Assert(len(s.Backend.Exported) == 1, "under %q, the export does not follow", heading)
		storytest.WantText(t, noticeText(s.Backend.Exported[0]), conclusion, "!"+dissent)
		wantOpen(s)
	}
}

func TestNoticeQuestion_ReturnsOnlyForNewWords(t *testing.T) {
	t.Parallel()
	s := underConclusion(t, "hoi-dong", "Kết luận", "giữ nguyên lịch thi")
	s.Press("f7", "de gui", "enter", "ctrl+y", "esc")

	s.Show(ui.MinutesScreen).Press("ctrl+e", "ctrl+f", "lịch thi", "esc", "end", ".", "esc")
	s.WantMinutes("lịch thi.")
	wantOpen(s)

	s.Press("ctrl+e", "ctrl+f", "lịch thi", "esc", "end", " Trừ khối 9.", "esc")
	wantOpen(s, meeting.NoticeDoubt)
	storytest.WantText(t, noticeText(s.M()), "!lịch thi")
}

func TestNoticeQuestion_PrecedesSigningAndCanBeAnsweredAgain(t *testing.T) {
	t.Parallel()
	s := underConclusion(t, "hoi-dong", "Kết luận", "Giữ nguyên lịch thi.")
	s.Choose(text.SignName).WantText(text.NoticeQuestion.Question)
	m := s.Press("ctrl+n", "ctrl+y").M()
	s.Assert(!m.Signing.IsZero() && noticeText(m) == "", "the notice of the signed meeting is %q", noticeText(m))

	s.Press("f7", "chon doan", "enter", "ctrl+y")
	storytest.WantText(t, noticeText(s.M()), "lịch thi")
}

func TestNoticeQuestion_SparesMarkedLinesAndEarlierConclusions(t *testing.T) {
	t.Parallel()
	wantOpen(underConclusion(t, "hoi-dong", "Hiệu trưởng kết luận", "Kết luận: Giữ nguyên lịch thi."))
	wantOpen(underConclusion(t, "hoi-dong", "Đánh giá thực hiện kết luận kỳ trước", "Tổ Toán chưa nộp hồ sơ."))
}

func TestPracticeQuestion_RemovesOnlyChosenLinesTypedSinceOpening(t *testing.T) {
	t.Parallel()
	for keys, left := range map[string][]string{
		"ctrl+y":             {"!kites", "!barn"},
		"ctrl+n":             {"kites", "barn"},
		"ctrl+e space enter": {"!kites", "barn"},
	} {
		board := preparedBoard(t, "1. Welcome", "2. Hall").Write(2, "The hall was booked. The rent is low.")
		s := typeUnderItem(board, 2,
			"", "Agreed: to buy ten kites.", "It is practice.", "Action: Gus to sell the barn.")
		s.Press("ctrl+f", "was booked", "esc", "ctrl+k", "esc")
		s.Assert(len(s.M().Decisions) == 2, "the prepared words are not marked")

		s.Choose(text.ClearRehearsal).Press("ctrl+y").Want("“to buy ten kites.”")
		s.WantNot("“The hall", "“It is practice")
		m := s.Press(strings.Fields(keys)...).M()
		s.Assert(m.Phase() == meeting.Planned, "after %s, the meeting is %s", keys, m.Phase())

		var typed string
		for _, key := range m.EditedEntryKeys() {
			typed += strings.Join(m.Wording(key).Lines, "\n")
		}
		storytest.WantText(t, typed, append(left, "was booked", "rent is low", "It is practice")...)

		m = s.Press("ctrl+z").M()
		isRestored := m.Phase() == meeting.Running && len(m.Decisions) == 2 && len(m.Actions) == 1
		s.Assert(isRestored, "after %s, one undo does not restore everything", keys)
	}
}
