package typing_test

import (
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
	"thuky/tui"
	"thuky/tui/internal/editor"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// carryMotion moves a motion with F5, and declares it carried by 4 votes to 1.
func carryMotion(s *story.Story, question string) {
	s.T.Helper()
	s.Press("f5", question, "ctrl+s")
	if strings.Contains(s.Screen(), text.AskWhichItem[lang.Vietnamese]) { // the running item comes second
		s.Press("down", "down", "enter")
	}
	s.Press("4 1", "f4", "enter")
}

// chooseInEntryMenu chooses an option for the entry that has the cursor.
func chooseInEntryMenu(s *story.Story, option lang.Text) {
	s.T.Helper()
	s.Press("ctrl+e", option[lang.Vietnamese], "enter")
}

func TestEditor_LetterStartsTyping(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport())
	s.Type("Đã thu 120% kế hoạch?\n- 3 việc xong\n+ còn 1")
	s.Want("Đã thu 120% kế hoạch?", "  + còn 1")
	s.Assert(s.View().Cursor != nil, "the cursor is hidden")
	s.Press("esc")
	storytest.WantEntries(s, storytest.ReportItem, "Đã thu 120% kế hoạch?", "- 3 việc xong", "+ còn 1")

	s.Type("Đoạn mới")
	s.Press("ctrl+s", "space", " nữa", "esc").Show(ui.AttendanceScreen)
	storytest.WantEntries(s, storytest.ReportItem, "Đã thu 120% kế hoạch?", "- 3 việc xong", "+ còn 1", "Đoạn mới nữa")
	s.Want("5 / 5")
}

func TestEditor_TextAndDecisionsAlternate(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport())
	s.Type("Trước")
	carryMotion(s, "Thông qua báo cáo")
	s.Type("Giữa")
	s.Press("enter", "ctrl+d", "Gửi báo cáo lên Bộ", "ctrl+s")
	s.Type("Sau")
	s.Find(text.ActionAdd.Label[lang.Vietnamese])
	s.Press("esc", " cùng", "esc")
	storytest.WantEntries(s, storytest.ReportItem, "Trước", "[vote]", "Giữa", "[action]", "Sau cùng")
}

func TestEditor_MotionIsDiscussedBeforeItIsCounted(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport())
	s.Press("space", "f5", "Thông qua báo cáo", "ctrl+s", "esc")
	s.Type("Có 2 ý kiến")
	s.Press("f4", "4", " 1", "f4", "enter")
	s.Press("Sau đó", "esc")
	storytest.WantEntries(s, storytest.ReportItem, "[motion]", "Có 2 ý kiến", "[vote]", "Sau đó")
	s.WantMinutes("Nội dung đưa ra Hội nghị: “Thông qua báo cáo”. Có 2 ý kiến")
	s.Assert(s.M().Rounds[0].State != meeting.Open, "the vote is still open")
}

func TestEditor_FollowsNextItem(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Begun(5, 5))
	s.Press("Mục một", "f4", "Mục hai", "f4")
	s.Assert(s.M().RunningItem().ID == story.ItemID(3), "the discussion has not begun")
	s.Press("Mục ba nữa", "esc")
	storytest.WantEntries(s, storytest.ReportItem, "Mục hai")
	storytest.WantEntries(s, meeting.ItemSection(story.ItemID(3)), "Mục ba nữa")
}

func TestEditor_RecoversTextAfterKill(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport())
	s.Press("Đã ghi", "esc", "Đang gõ dở")
	storytest.WantEntries(s, storytest.ReportItem, "Đã ghi")
	s.Restart()
	s.Want("khôi phục", "Đang gõ dở")
	storytest.WantEntries(s, storytest.ReportItem, "Đã ghi", "Đang gõ dở")
	s.WantNoEvents(func() { s.Restart() })
	s.WantNot("khôi phục")
}

// Earlier versions kept the draft of an item's note under its own key.
func TestEditor_RecoversDraftsOfNotes(t *testing.T) {
	t.Parallel()
	speech := meeting.SpeechQueued{ID: "s1", Speaker: "Khách mời"}
	s := story.Open(t, append(storytest.AtReport(), meeting.ItemNoted{Item: story.ItemID(2), Note: "Cũ"}, speech))
	s.Show(ui.SpeakersScreen).Press("ctrl+n", "Lời phát biểu")
	s.Backend.Drafts[story.MeetingID+"/"+ui.NoteDraftKey(story.ItemID(2))] = []byte("Cũ và mới")
	s.Restart()
	storytest.WantEntries(s, storytest.ReportItem, "Cũ và mới")
	s.Assert(s.M().Speeches[0].Note == "Lời phát biểu", "the speech's note is %q", s.M().Speeches[0].Note)
	s.Want("khôi phục")
}

func TestEditor_RecordsEveryMinuteWithoutDisturbing(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport())
	s.Restart(s.ManualTimers)
	s.Type("Một ")
	s.Wait(59)
	s.WantNoEvents(s.FireTimers)
	s.Wait(1)
	s.FireTimers()
	storytest.WantEntries(s, storytest.ReportItem, "Một")
	s.Press("hai", "enter", "enter")
	s.Wait(60)
	s.FireTimers()
	s.Press("ba", "esc")
	storytest.WantEntries(s, storytest.ReportItem, "Một hai", "", "ba")
}

func TestEditor_KeepsTextAfterFailedSave(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport())
	s.Type("Không được mất")
	s.Backend.Fail(story.Failure{Err: story.ErrDisk})
	s.Press("esc")
	s.WantText(text.SaveFailed)
	s.Backend.Fail()
	s.Press("esc")
	s.Want("Không được mất")
	s.Press("f4") // any other event records the text first
	storytest.WantEntries(s, storytest.ReportItem, "Không được mất")
}

func TestEditor_UndoTakesNewestOfTypingAndAction(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport())
	s.Type("Một hai")
	s.Press("enter", "ctrl+d", "Gửi báo cáo", "ctrl+s", "Ba")
	s.WantText(text.UndoTyping.Label)
	s.Press("ctrl+z")
	s.WantNot(text.UndoTyping.Label[lang.Vietnamese], "Ba ")
	s.Press("ctrl+z")
	storytest.WantEntries(s, storytest.ReportItem, "Một hai")
	s.Press("ctrl+z", "f1", "esc")
	storytest.WantEntries(s, storytest.ReportItem, "Một")
	s.Press("ctrl+y", "ctrl+y", "ctrl+y", "esc")
	storytest.WantEntries(s, storytest.ReportItem, "Một hai", "[action]", "Ba")
}

func TestEditor_MovesEntries(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport())
	s.Type("Một\nHai")
	carryMotion(s, "Thông qua báo cáo")
	s.Press("up", "ctrl+up", "f1", "esc")
	storytest.WantEntries(s, storytest.ReportItem, "Một", "[vote]", "Hai")
	s.Press("ctrl+down", "ctrl+down", "f1", "esc")
	storytest.WantEntries(s, storytest.ReportItem, "Một", "Hai")
	storytest.WantEntries(s, meeting.ItemSection(story.ItemID(3)), "[vote]")
	chooseInEntryMenu(s, text.EntryMove)
	s.Press("be mac", "enter")
	storytest.WantEntries(s, meeting.ItemSection(story.ItemID(5)), "[vote]")
}

func TestEditor_KeepsResultApartFromTypedText(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport())
	s.Type("Trước")
	carryMotion(s, "Thông qua báo cáo")
	s.Press("Sau", "home", "backspace").WantError(text.ErrLinesStayApart)
	s.Press("left", "Giữa", "esc") // while the meeting is open, the end of a result takes no text
	s.Assert(s.M().Wording(meeting.VoteKey(s.M().Rounds[0].ID)).Lines == nil, "the result is reworded")
	s.WantMinutes("Giữa")
}

func TestEditor_SaysWhyEntryCannotChange(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Counting(5, 5, 2)).Show(ui.MinutesScreen)
	s.Press("ctrl+f", "Địa điểm", "esc", "ctrl+a", "delete", "down", "up", "right", "backspace")
	s.WantError(text.ErrEntryOmitted)
	_, vote := minutes.FindEntry(paper.MinutesSections(s.M()), meeting.VoteKey(s.M().Rounds[0].ID))
	s.Press("ctrl+f", story.Truncate(vote.GeneratedLines[1], 20), "esc")
	for _, keys := range [][]string{{"backspace"}, {"tab"}, {"ctrl+a", "delete"}, {"ctrl+a", "ctrl+x"}} {
		s.WantNoEvents(func() { s.Press(keys...).WantError(text.ErrEntryLocked) })
	}
}

func TestEditor_WarnsAboutOwnWords(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport())
	s.Press("space")
	carryMotion(s, "Thông qua báo cáo")
	s.Press("up")
	s.Press("ctrl+a", "Thông qua với 37 phiếu").Want("Theo hồ sơ:")
	s.Press("esc")
	summary := text.WarningSummaries[minutes.FiguresDiffer].In(lang.Vietnamese, "2. Báo cáo tổng kết")
	s.Press("f8").Want(summary)
	s.Press("esc", "f7", "kiem tra", "enter")
	s.Want(story.Truncate(text.EntryWarnings[minutes.FiguresDiffer][lang.Vietnamese], 30))
	chooseInEntryMenu(s, text.EntryKeepMine)
	s.Assert(len(minutes.EntriesWithWarnings(paper.MinutesSections(s.M()))) == 0, "the warning stays")
	s.Press("esc")
	s.WantMinutes("Thông qua với 37 phiếu")
	s.Assert(s.M().Rounds[0].Verdict.Names[0].Agree == 4, "the record has changed")

	s.Press("ctrl+f", "37 phiếu", "esc")
	chooseInEntryMenu(s, text.EntryUseRecord)
	s.Press("ctrl+a", "delete")
	s.Press("esc")
	s.Assert(!strings.Contains(s.MinutesText(), "biểu quyết giơ tay"), "the vote is still printed")
	s.Press("f8").Want("bị bỏ khỏi biên bản")
}

func TestEditor_RewordsTitleAndAttendance(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport())
	s.Show(ui.MinutesScreen).Press("ctrl+n", "ctrl+home")
	s.Press("ctrl+a", "TRÍCH BIÊN BẢN", "ctrl+f", "Có mặt", "esc")
	s.Press("ctrl+a", "Đủ các đơn vị", "esc")
	s.WantMinutes("TRÍCH BIÊN BẢN", "Đủ các đơn vị")
}

func TestEditor_FindsAndReplaces(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport())
	s.Type("Quỷ lớp, quỷ đội\nquỷ chung")
	carryMotion(s, "Lập quỷ mới")
	s.Press("esc").Show(ui.MinutesScreen).Press("ctrl+f", "quỷ").
		Want("1/5") // the list of decisions repeats the motion
	s.Press("ctrl+r", "Quỹ", "enter").Want("Quỹ lớp, quỷ đội", "1/4")
	s.Press("ctrl+u", "quỹ", "ctrl+a", "enter")
	s.WantText(text.Replaced, 4)
	storytest.WantEntries(s, storytest.ReportItem, "Quỹ lớp, quỹ đội", "quỹ chung", "[vote]")
	s.Press("esc")
	s.WantMinutes("quỹ mới")
}

func TestEditor_ConfirmsLastReplacement(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport())
	s.Type("Quỷ lớp")
	s.Press("ctrl+f", "quỷ", "tab", "Quỹ", "enter").Want("Quỹ lớp")
	s.WantText(text.FindNoMore)
	s.Press("tab", "x")
	s.WantText(text.FindNothing)
}

func TestEditor_PastesTablesAndLists(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport())
	s.Type("Số liệu:")
	s.Paste("Khoản\tTiền\r\rĐèn\t-120\r\r")
	s.Type("| Quạt\t30\n")
	s.Paste("Một câu bị\nngắt dòng")
	s.Find(text.EditorJoin.Label[lang.Vietnamese])
	s.Press("enter", "tab", "Ý một", "enter", "Ý nhỏ", "tab")
	s.Want("│ Đèn   │ -120 │")
	s.Press("esc")
	storytest.WantEntries(s, storytest.ReportItem, "Số liệu:", "| Khoản | Tiền |", "|---|---|", "| Đèn | -120 |",
		"| Quạt | 30",
		"Một câu bị ngắt dòng", "- Ý một", "+ Ý nhỏ")
}

func TestEditor_RejectsOversizedPaste(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport()).Press("Một")
	s.Paste(strings.Repeat("x", editor.MaxPaste+1))
	s.WantError(text.ErrPasteSize, editor.MaxPaste+1, editor.MaxPaste)
	s.Press("esc", "esc")
	storytest.WantEntries(s, storytest.ReportItem, "Một")
}

func TestEditor_CutsAndPastes(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport())
	s.Press("Một hai", "ctrl+x")
	s.WantError(text.ErrNoSelection)
	s.Press("shift+left", "shift+left", "shift+left", "ctrl+x", "home", "ctrl+v", "space", "esc")
	storytest.WantEntries(s, storytest.ReportItem, "hai Một")
}

func TestEditor_IncludesReports(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport())
	s.Backend.Reports = map[string]string{"quy.md": "# Báo cáo quỹ\n- Thu 5\n- Chi 3"}
	s.Press("Báo cáo:", "ctrl+o", "enter")
	storytest.WantEntries(s, storytest.ReportItem, "Báo cáo:", "Báo cáo quỹ", "- Thu 5", "- Chi 3")
	s.Press("ctrl+e", "enter")
	storytest.WantEntries(s, storytest.ReportItem, "Báo cáo:", "- Thu 5", "- Chi 3")
	s.WantNoEvents(func() { s.Press("ctrl+o", "khong-co.docx", "enter") })
	s.WantText(text.IncludeFailed)
}

func TestEditor_WorksUntilSigning(t *testing.T) {
	t.Parallel()
	s := story.Open(t, append(storytest.AtReport(), meeting.Closed{Draft: true}))
	s.Show(ui.AgendaScreen).Press("home", "down", "Bổ sung", "f8", "ctrl+y")
	storytest.WantEntries(s, storytest.ReportItem, "Bổ sung")
	s.Assert(!s.M().Signing.IsZero(), "the minutes are not signed")
	s.WantRefused("a", text.ErrMinutesSigned)
}

func TestEditor_HidesTextOnMirroredScreen(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, storytest.AtReport())
	s.Type("Bí mật")
	s.Assert(!strings.Contains(ansi.Strip(s.View().Content), "mật"), "the room can read the text")
	s.Press("ctrl+r")
	s.WantStrip("Bí mật")
}

func TestEditor_TwoMachinesLoseNothing(t *testing.T) {
	t.Parallel()
	for _, paused := range []bool{false, true} { // the other edit arrives before or during the save
		machines := storytest.StartMachines(t, storytest.AtReport(), "a", "b")
		a, b := machines[0], machines[1]
		a.Press("Chung", "esc")
		b.Want("Chung")
		b.Backend.Paused = paused
		a.Press("space", " của A")
		b.Press("space", " của B")
		a.Press("esc")
		b.Press("esc")
		storytest.WantEntries(b.Story, storytest.ReportItem, "Chung của A", "Chung của B")
		b.Want(story.Truncate(text.EditConflictCopied[lang.Vietnamese], 30))
	}
}

func TestEditor_KeepsTextTypedWhileAnotherMachineSigns(t *testing.T) {
	t.Parallel()
	machines := storytest.StartMachines(t, append(storytest.AtReport(), meeting.Closed{Draft: true}), "a", "b")
	a, b := machines[0], machines[1]
	b.Show(ui.AgendaScreen).Press("Ghi muộn")
	a.Press("f8", "ctrl+y")
	b.Press("f1")
	b.Want(text.RefusedTextTitle[lang.Vietnamese], "Ghi muộn")
	kept := b.Backend.Drafts[story.MeetingID+"/"+ui.RefusedTextDraftKey+"@b"]
	b.Assert(string(kept) == "Ghi muộn", "the draft is %q", kept)
}

func TestEditor_ExternalEditorIsNotOfferedWithoutOption(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport(), func(o *tui.Options) { o.ExternalEditor = false })
	s.Press("Một", "f2", "$EDITOR")
	s.WantError(text.ErrNoExternalEditor)
}

func TestEditor_ConsolePasteRunsNoCommands(t *testing.T) {
	for _, paste := range []string{"- Thu 5\r- Chi 3", "1. Thu 5\r2. Chi 3", "\r“Trích”\rHết"} {
		s := storytest.OnWindowsConsole(t, storytest.AtReport())
		s.WantNoEvents(func() { storytest.SendBurst(s, paste) })
		s.Press("esc")
		storytest.WantEntries(s, storytest.ReportItem, strings.Split(strings.TrimSpace(paste), "\r")...)
	}
}

func TestEditor_FailedAutosaveDoesNotInterruptTyping(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport())
	s.Restart(s.ManualTimers)
	s.Type("Một ")
	s.Backend.Fail(story.Failure{Err: story.ErrDisk})
	s.Wait(60)
	s.HoldCommands()
	s.FireTimers()
	s.Type("hai ")
	s.ReleaseCommands()
	s.WantText(text.SaveFailed)
	s.Type("ba")
	s.Backend.Fail()
	s.Press("esc")
	storytest.WantEntries(s, storytest.ReportItem, "Một hai ba")
}

func TestEditor_UnsavedTextAllowsQuittingButNotLeaving(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport())
	s.Backend.Fail(story.Failure{Err: story.ErrDisk}, story.Failure{Err: story.ErrDisk})
	s.Press("Không được mất", "f7", "esc", "ctrl+q")
	s.WantText(text.QuitQuestion)
	s.Want(story.Truncate(text.TextNotRecorded[lang.Vietnamese], 30))
	s.Press("esc")
	s.Backend.Fail()
	s.Find(text.HomeName.Label[lang.Vietnamese])
	storytest.WantEntries(s, storytest.ReportItem, "Không được mất")
}

func TestEditor_CursorStaysInOwnVersionAfterConflict(t *testing.T) {
	t.Parallel()
	machines := storytest.StartMachines(t, storytest.AtReport(), "a", "b")
	a, b := machines[0], machines[1]
	a.Press("Chung", "esc")
	b.Want("Chung")
	b.Press("space", " của B")
	a.Press("space", " của A", "esc")
	b.Wait(60)
	b.Press(" gõ tiếp", "esc")
	storytest.WantEntries(b.Story, storytest.ReportItem, "Chung của A", "Chung của B gõ tiếp")
}

func TestEditor_AddsActionUnderItemWithCursor(t *testing.T) {
	t.Parallel()
	for _, events := range [][]meeting.Body{
		storytest.AtReport(),
		append(storytest.AtReport(), meeting.Closed{Draft: true}),
	} {
		s := story.Open(t, events)
		s.Show(ui.AgendaScreen).SelectItem(3).
			Press("space", "Trước", "enter", "ctrl+d", "Gửi báo cáo", "ctrl+s", "Sau", "esc")
		storytest.WantEntries(s, meeting.ItemSection(story.ItemID(4)), "Trước", "[action]", "Sau")
	}
}

func TestEditor_KeepsDraftOfAnotherRecord(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport())
	s.Press("Một", "esc", "Chưa ghi")
	s.Backend.Records[story.MeetingID] = s.Backend.Records[story.MeetingID][:len(storytest.AtReport())]
	for range 2 {
		s.Restart()
		s.Want(text.RefusedTextTitle[lang.Vietnamese], "Chưa ghi")
	}
	s.Press("ctrl+y")
	s.Restart()
	s.WantNot("Chưa ghi")
}

func TestEditor_RoomDoesNotSeeRecoveredText(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport()).Press("Bí mật")
	s.Restart()
	s.Resize(160, 33)
	s.Press("f9").Want("khôi phục")
	s.WantNot("Bí mật")
}

func TestEditor_AddsAnnexesInOrder(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport()).Press("space")
	for _, title := range []string{"Một", "Hai"} {
		s.Find(text.AnnexAdd.Label[lang.Vietnamese])
		s.Press("f1", "esc", title)
	}
	s.Press("esc")
	storytest.WantEntries(s, meeting.AnnexSection, "Một", "Hai")
}

func TestEditor_ContinuesRunningItemAfterKill(t *testing.T) {
	t.Parallel()
	for _, screen := range []string{"1", "7"} {
		s := story.Open(t, storytest.AtReport()).Sign(screen).Press("Đang g")
		s.Restart()
		s.Press("õ dở", "esc")
		storytest.WantEntries(s, storytest.ReportItem, "Đang gõ dở")
	}
}

func TestEditor_QuickNextStepCountsAfterTyping(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Begun(5, 5)).Press("Một", "f4")
	s.Type("Hai")
	s.Program.Press("f4")
	s.Press("Ba", "esc")
	storytest.WantEntries(s, meeting.ItemSection(story.ItemID(3)), "Ba")
}

func TestEditor_ContinuesListWithoutRecordingBareMarker(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport())
	s.Press("space", "1. Một", "enter", "f1", "esc")
	storytest.WantEntries(s, storytest.ReportItem, "1. Một")
	s.Press("Hai", "enter")
	s.Paste("Ba\n- Bốn")
	s.Press("enter")
	s.Restart()
	storytest.WantEntries(s, storytest.ReportItem, "1. Một", "2. Hai", "Ba", "- Bốn")
}

func TestEditor_EnterLeavesTextOfAction(t *testing.T) {
	t.Parallel()
	for want, keys := range map[string][]string{
		"Gửi":       {"Gửi", "enter"},
		"Gửi:\n- A": {"Gửi:", "enter", "- A", "tab"},
		"A\nB\nC":   {"A", "ctrl+j", "B", "enter", "C", "tab"},
	} {
		s := story.Open(t, storytest.AtReport()).Press("space", "ctrl+d").Press(keys...).Press("Thanh tra Bộ", "ctrl+s")
		got := s.M().Actions[0]
		s.Assert(got.Text == want && got.Owner == "Thanh tra Bộ", "the action is %+v", got)
	}
}

func TestEditor_SelectionSurvivesLeavingUnsavedEntry(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport())
	s.Type("Một")
	carryMotion(s, "Lập quỹ")
	s.Press("Hai", "shift+pgup", "delete", "esc")
	storytest.WantEntries(s, storytest.ReportItem, "[vote]")
}
