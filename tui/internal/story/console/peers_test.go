package console_test

import (
	"encoding/json"
	"slices"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/roster"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestPeers_ShowEachOthersEvents(t *testing.T) {
	machines := storytest.StartMachines(t, story.Begun(5, 5), "ban-thu-ky", "phong-kiem-phieu")
	here, there := machines[0], machines[1]
	here.Press("down", "enter")
	there.Want("▶ 2 · Báo cáo tổng kết", "máy ban-thu-ky")
	there.Find("ghi diễn biến")
	there.Type("Hội nghị vỗ tay")
	here.Press("down", "enter")
	there.Want("Hội nghị vỗ tay") // the input is kept
	there.Press("ctrl+s")
	here.Press("f3")
	here.Want("Hội nghị vỗ tay")
}

// An import is one action, although it records several events.
func TestPeers_ReportImportAsOneChange(t *testing.T) {
	machines := storytest.StartMachines(t, story.Created(5), "a", "b")
	a, b := machines[0], machines[1]
	checkReported := func(key, words string) {
		t.Helper()
		b.Press(key)
		a.Want("máy b: " + words)
	}
	b.Show(ui.AttendanceScreen).Press("ctrl+o", "enter", "enter", "giu lai ca", "enter", "6", "enter")
	checkReported("enter", "lấy danh sách")
	a.Show(ui.ScoresScreen)
	a.Want("95,25")
	checkReported("ctrl+z", "hoàn tác")
	checkReported("ctrl+y", "làm lại")
	a.Want("95,25")
}

// One teller saves a ballot paper before receiving the other's.
func TestPeers_TwoTellersShareOneCount(t *testing.T) {
	machines := storytest.StartMachines(t, story.Counting(5, 5, 3), "a", "b")
	for _, m := range machines {
		m.Show(ui.VoteScreen).Press("enter")
	}
	a, b := machines[0], machines[1]
	b.Backend.Paused = true
	b.Press("2")
	a.Press("1", "enter")
	b.Press("enter", "3")
	b.Backend.Paused = false
	a.Press("1", "2", "enter")
	b.Want("thu về 3")
	b.Press("enter")
	papers := b.M().Round("r1").Papers
	var read []string
	for _, p := range papers {
		marked, _ := p.Marks.MarshalText()
		read = append(read, string(marked))
	}
	b.Assert(slices.Equal(read, encodeMarks(t, "add", "dad", "aad", "dda")), "the papers are %q", read)
}

// encodeMarks converts ballot papers from the notation of story.Marks to their
// stored form.
func encodeMarks(t *testing.T, papers ...string) (all []string) {
	t.Helper()
	for _, p := range papers {
		text, err := story.Marks(p).MarshalText()
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, string(text))
	}
	return all
}

func TestPeers_ReportConflict(t *testing.T) {
	machines := storytest.StartMachines(t, story.Begun(5, 5), "a", "b")
	a, b := machines[0], machines[1]
	b.Backend.Paused = true
	a.Press("down", "enter")
	b.WantNoEvents(func() { b.Press("down", "enter") })
	b.WantText(text.OthersFirst, "")
	b.Want("▶ 2 · Báo cáo tổng kết")
}

func TestPeers_ReportKeysDroppedAfterConflict(t *testing.T) {
	machines := storytest.StartMachines(t, story.Begun(5, 5), "a", "b")
	a, b := machines[0], machines[1]
	b.Backend.Paused = true
	a.Press("down", "enter")
	b.Press("down")
	b.TypeBurst("\r2")
	b.Want("Các phím gõ sau đó chưa được nhận")
}

func TestPeers_UndoAffectsOnlyOwnEvent(t *testing.T) {
	machines := storytest.StartMachines(t, story.Begun(5, 5), "a", "b")
	a, b := machines[0], machines[1]
	a.Show(ui.AttendanceScreen).Press("end").Sign("-") // a member has left
	b.Show(ui.AttendanceScreen).Want("4 / 5 có mặt")
	b.Show(ui.AgendaScreen)
	b.Press("down", "enter")
	a.Want("▶ 2 · Báo cáo tổng kết")
	a.Press("ctrl+z")
	b.Show(ui.AttendanceScreen).Want("5 / 5 có mặt", "▶ 2 · Báo cáo tổng kết")
}

func TestPeers_AgendaCursorFollowsEventsFoundOnSave(t *testing.T) {
	machines := storytest.StartMachines(t, story.Begun(5, 5), "a", "b")
	a, b := machines[0], machines[1]
	b.Show(ui.AttendanceScreen).Press("end")
	b.Backend.Paused = true
	a.Press("down", "enter")
	b.Sign("-").Show(ui.AgendaScreen)
	b.Want("▶  2 Báo cáo tổng kết")
	b.WantNot("▸") // the cursor is on the running item
	b.Assert(b.M().Present() == 4, "%d are present", b.M().Present())
}

func TestPeers_RedoAfterConflictUndoesNothing(t *testing.T) {
	machines := storytest.StartMachines(t, story.Begun(5, 5), "a", "b")
	a, b := machines[0], machines[1]
	a.Show(ui.AttendanceScreen).Press(story.Keys("end - up - ctrl+z")...) // two members leave; undo the second
	b.Show(ui.AttendanceScreen).Want("4 / 5 có mặt")
	b.Show(ui.AgendaScreen)
	a.Backend.Paused = true
	b.Press("down", "enter")
	a.WantNoEvents(func() { a.Press("ctrl+y") })
	a.Assert(a.M().Present() == 4, "%d are present", a.M().Present())
}

// Both tellers enter the last ballot paper at once.
func TestPeers_ConfirmExtraPaperAfterConflict(t *testing.T) {
	machines := storytest.StartMachines(t, story.Counting(5, 5, 3, "a--", "a--", "a--", "a--"), "a", "b")
	a, b := machines[0], machines[1]
	for _, m := range machines {
		m.Show(ui.VoteScreen).Press("enter", "2")
	}
	b.Backend.Paused = true
	a.Press("enter")
	b.WantNoEvents(func() { b.Press("enter") })
	b.WantText(text.AskExtra, 5, 6)
}

func TestPeers_KeepExtraPaperInvalidAfterConflict(t *testing.T) {
	machines := storytest.StartMachines(t, story.Counting(5, 5, 3, "a--", "a--", "a--", "a--"), "a", "b")
	a, b := machines[0], machines[1]
	for _, m := range machines {
		m.Show(ui.VoteScreen).Press("enter", "2")
	}
	b.Backend.Paused = true
	a.Press("enter")

	b.Press("ctrl+x", "down", "enter")
	b.WantText(text.AskExtra, 5, 6)
	papers := b.Press("ctrl+y").M().Round("r1").Papers
	b.Assert(len(papers) == 6 && papers[5].Spoiled != "", "the ballot papers are %+v", papers)
}

// Both tellers confirm an extra ballot paper at once, and both papers count.
func TestPeers_CountConfirmedExtraPaperAfterConflict(t *testing.T) {
	machines := storytest.StartMachines(t, story.Counting(5, 5, 3, "a--", "a--", "a--", "a--", "a--"), "a", "b")
	a, b := machines[0], machines[1]
	for _, m := range machines {
		m.Show(ui.VoteScreen).Press("enter", "2", "enter")
	}
	b.Backend.Paused = true
	a.Press("ctrl+y")
	b.Press("ctrl+y")
	b.Assert(len(b.M().Rounds[0].Papers) == 7, "%d papers", len(b.M().Rounds[0].Papers))
}

// The first count is complete, but a paper of the second must not be taken for
// an extra one.
func TestPeers_SecondCountContinuesAfterConflict(t *testing.T) {
	pile := story.Counting(5, 5, 3, "a--", "a--", "a--", "a--", "a--")
	machines := storytest.StartMachines(t, append(pile, meeting.RecountBegun{Round: "r1", Teller: "Lê A"}), "a", "b")
	a, b := machines[0], machines[1]
	b.Show(ui.VoteScreen).Press("enter", "1")
	b.Backend.Paused = true
	a.Show(ui.AttendanceScreen).Press("end").Sign("-")
	b.Press("enter", "1", "enter")
	b.Assert(len(b.M().Rounds[0].Second.Papers) == 2, "%d papers", len(b.M().Rounds[0].Second.Papers))
}

// The teller types the first digit of a number and then views an earlier paper.
func TestBallotPaper_TypedDigitDoesNotCarryOver(t *testing.T) {
	a := storytest.StartMachines(t, story.Counting(13, 13, 13, "a------------"), "a")[0]
	a.Show(ui.VoteScreen).Press("enter", "1", "pgup", "3")
	a.Want(" 3_ [✓]")
}

func TestBallotPaper_MarksSurviveCorrectionOfAnother(t *testing.T) {
	a := storytest.StartMachines(t, story.Counting(5, 5, 3, "a--"), "a")[0]
	a.Show(ui.VoteScreen).Press("enter", "2", "pgup", "3", "enter")
	a.Assert(a.M().Rounds[0].Papers[0].Marks[2] == story.Marks("a")[0], "the paper was not corrected")
	a.WantText(text.PaperNext, 2)
	a.Want(" 2. [✓]")
}

// Queued keys assume that the refused change succeeded.
func TestPeers_DropQueuedKeysAfterConflict(t *testing.T) {
	machines := storytest.StartMachines(t, story.Begun(5, 5), "a", "b")
	a, b := machines[0], machines[1]
	b.Backend.Paused = true
	a.Press("down", "enter")
	b.Press("down")
	b.TypeBurst("\r2") // begin the item that is already running; go to attendance
	b.Press("down")
	b.Want("▶ 2 · Báo cáo tổng kết")
}

// The note is stored, but the connection fails before the reply arrives.
func TestLateSave_RecordsNoteOnce(t *testing.T) {
	machines := storytest.StartMachines(t, story.Begun(5, 5), "a", "b")
	a, b := machines[0], machines[1]
	before := a.Backend.EventCount()
	a.Find("ghi diễn biến")
	a.Type("Hội nghị vỗ tay")
	a.Backend.LoseReply = true
	a.Press("ctrl+s")
	a.WantText(text.SaveFailed)
	a.Press("esc")
	a.Want("Hội nghị vỗ tay") // nothing typed is lost
	a.Backend.Outage = nil
	a.Want(text.SavedAfterAll[0])
	a.WantNot("Ctrl+S") // the form has gone
	b.Press("f3")
	b.Want("Hội nghị vỗ tay")
	a.Assert(a.Backend.EventCount() == before+1, "%d events for one note", a.Backend.EventCount()-before)
}

// The reply to the first Enter is lost, and the user presses it again during
// the outage.
func TestLateSave_CountsRetriedPaperOnce(t *testing.T) {
	a := storytest.StartMachines(t, story.Counting(5, 5, 3), "a")[0]
	a.Show(ui.VoteScreen).Press("enter", "1")
	a.Backend.LoseReply = true
	a.Press("enter", "esc", "enter")
	a.WantText(text.SaveFailed)
	a.Backend.Outage = nil
	a.Want("thu về 1")
	a.WantNot(text.SaveFailed[lang.Vietnamese])
	a.WantNoEvents(func() { a.Press("enter") })
	a.WantText(a.M().Round("r1").BallotType().KeysForTypingPaper().AskUnmarked, 2)
}

func TestLateSave_KeepsTextTypedSince(t *testing.T) {
	a := storytest.StartMachines(t, story.Begun(5, 5), "a")[0]
	a.Find("ghi diễn biến")
	a.Type("Hội nghị vỗ tay")
	a.Backend.LoseReply = true
	a.Press("ctrl+s", "esc", " rất lâu")
	a.Backend.Outage = nil
	a.Want("đã có trong hồ sơ", "Hội nghị vỗ tay rất lâu")
	a.Press("ctrl+s")
	a.Assert(a.ItemText(0) == "Hội nghị vỗ tay rất lâu", "the note is %q", a.ItemText(0))
}

// The next note is saved before the machine learns that the first one arrived.
func TestLateSave_DoesNotSwallowNextSave(t *testing.T) {
	a := storytest.StartMachines(t, story.Begun(5, 5), "a")[0]
	a.Find("ghi diễn biến")
	a.Type("Hội nghị vỗ tay")
	a.Backend.LoseReply, a.Backend.Paused = true, true
	a.Press("ctrl+s", "esc", "esc", "esc")
	a.Backend.Outage = nil
	a.Press("down", "space", "Báo cáo đã gửi trước", "ctrl+s")
	first, second := a.ItemText(0), a.ItemText(1)
	a.Assert(first == "Hội nghị vỗ tay" && second == "Báo cáo đã gửi trước", "the notes are %q and %q", first, second)
}

func TestPeers_ReportOutageUntilItEnds(t *testing.T) {
	a := storytest.StartMachines(t, story.Begun(5, 5), "a")[0]
	a.Backend.Outage = storytest.ErrUnreachable
	a.Want(storytest.ErrUnreachable.Error())
	a.Press("down", "enter")
	a.WantText(text.SaveFailed)
	a.Press("esc")
	a.Backend.Outage = nil
	a.Press("enter")
	a.Want("▶ 2 · Báo cáo tổng kết")
	a.WantNot(storytest.ErrUnreachable.Error())
}

func TestPeers_WarnOfClockOffsetBeforeMeeting(t *testing.T) {
	d, clock := story.NewBackend(), &story.Clock{}
	d.AddMeetings(t, clock, story.Created(5)...)
	m := storytest.StartMachine(t, clock, &storytest.PeerBackend{Backend: d, Name: "a", ClockLag: 3 * time.Minute})
	m.Want("chậm 03:00")
	m.Press("enter", "enter") // no projector
	m.WantNot("chậm 03:00")
	m.Press("f1", "end")
	m.Want("chậm 03:00")
}

func TestPeers_NewMeetingAppearsInList(t *testing.T) {
	d, clock := story.NewBackend(), &story.Clock{}
	d.AddMeetings(t, clock, story.Created(5)...)
	m := storytest.StartMachine(t, clock, &storytest.PeerBackend{Backend: d, Name: "a"}, story.StartAtHome)
	m.Press("down") // select the row for a new meeting
	d.Record(t, "2021-thu", clock, story.Created(7)...)
	clock.Wait(10)
	m.Press("left")
	m.Press("up", "up").Want("7 đơn vị")
	m.Press("enter").Show(ui.AttendanceScreen)
	m.Want("0 / 7")
}

// Both edit the same note. The second is warned, and may then replace it.
func TestPeers_WarnBeforeOverwriting(t *testing.T) {
	machines := storytest.StartMachines(t, story.Begun(5, 5), "a", "b")
	a, b := machines[0], machines[1]
	for _, m := range machines {
		m.Press("ctrl+e")
		m.Type("Điều của " + m.Backend.Name)
	}
	a.Press("ctrl+s")
	b.Want("sửa mục")
	b.WantNoEvents(func() { b.Press("ctrl+s") })
	b.Want("vừa sửa nội dung này", "Điều của b")
	b.Press("ctrl+s")
	a.Want("Điều của b")
}

func TestPeers_KeepCursorInPlace(t *testing.T) {
	open := story.Nominated(5, 5, 3)
	machines := storytest.StartMachines(t, open[:len(open)-1], "a", "b") // the list is not closed yet
	a, b := machines[0], machines[1]
	for _, m := range machines {
		m.Show(ui.NominationsScreen).Press("home", "down")
	}
	before := a.LineWith("▸ ")
	b.Sign("+").Press("Thanh tra", "enter", "enter")
	a.Want("máy b")
	a.Assert(a.LineWith("▸ ") == before, "the cursor was at %q", before)
}

func TestPeers_FormRefusesRemovedElection(t *testing.T) {
	a := storytest.StartMachines(t, story.Created(5), "a")[0]
	a.Show(ui.ScoresScreen).Press("left").Sign("+").Press("shift+tab", "right") // the second award
	a.Want("● Cờ thi đua Chính phủ")
	a.Backend.Record(t, story.MeetingID, a.Clock, meeting.ElectionRemoved{Election: story.GovernmentAward})
	a.Want("Thư ký: ")
	a.WantRefused("ctrl+s", meeting.ErrUnknown)
}

func TestPeers_CursorFollowsMovedRow(t *testing.T) {
	machines := storytest.StartMachines(t, story.Created(5), "a", "b")
	a, b := machines[0], machines[1]
	for _, m := range machines {
		m.Show(ui.AttendanceScreen).Press("home")
	}
	a.Press("down", "down") // to the third member
	b.Press("delete")
	a.Want("máy b")
	a.Press("space")
	a.Assert(a.M().Unit(story.MemberID(3)).Status == meeting.Present, "the third member is not present")

	for _, m := range machines {
		m.Show(ui.AgendaScreen).Press("end")
	}
	b.Press("ctrl+up", "ctrl+up")
	a.Want("máy b")
	a.Sign("-").Press("enter", "hết giờ", "ctrl+s")
	it := a.M().Items[2]
	a.Assert(it.ID == story.ItemID(5) && it.Skipped, "the third item is %s", it.Name)
}

// Voting rules and column headings are shared, so each machine must add to what
// the others have saved since it started.
func TestPeers_MergeSharedSettings(t *testing.T) {
	machines := storytest.StartMachines(t, story.Nominated(5, 5, 3), "a", "b")
	for _, m := range machines {
		m.Show(ui.NominationsScreen).Press("ctrl+k")
		m.Fill("Thể lệ " + m.Backend.Name)
	}
	for _, m := range machines { // both read a file before either assigns its columns
		m.SetRosterFile("/nhà/a.xlsx",
			story.Roster([]string{"Đơn vị", "Cột lạ " + m.Backend.Name, "SĐT"}, []string{
				"Thanh tra Bộ", "x", map[string]string{"a": "0912345678", "b": "0912345679"}[m.Backend.Name],
			}))
		m.Find("lấy danh sách")
		m.Press("enter")
	}
	for _, m := range machines {
		m.Press("right", "0", "enter")
	}
	saved := machines[0].Backend.Settings
	var rules []meeting.NamedRule
	if err := json.Unmarshal(saved[meeting.NamedRulesKey], &rules); err != nil || len(rules) != 2 {
		t.Errorf("the rules are %s", saved[meeting.NamedRulesKey])
	}
	if headings := roster.ParseNamed(saved[roster.SettingKey]); len(headings) != 2 {
		t.Errorf("the headings are %v", headings)
	}
}

func TestPeers_ShowRemotePaperCorrection(t *testing.T) {
	machines := storytest.StartMachines(t, story.Counting(5, 5, 3, "a--", "-a-"), "a", "b")
	a, b := machines[0], machines[1]
	for _, m := range machines {
		m.Show(ui.VoteScreen).Press("enter", "pgup", "space")
	}
	a.Press("enter")
	b.Want("máy a")
	b.Press("down", "down", "space", "enter", "đọc nhầm nữa", "ctrl+s")
	a.Want("máy b")
	marked, _ := a.M().Round("r1").Papers[1].Marks.MarshalText()
	a.Assert(string(marked) == encodeMarks(t, "aaa")[0], "it is %q", marked)
}

// Another machine moves a criterion while its score is typed, and again while
// it is edited.
func TestPeers_InputFollowsMovedCriterion(t *testing.T) {
	machines := storytest.StartMachines(t, append(story.Created(5), meeting.CriteriaSet{Criteria: []meeting.Criterion{
		{ID: "c1", Name: "Nhiệm vụ", Max: 6000}, {ID: "c2", Name: "Đoàn thể", Max: 4000},
	}}), "a", "b")
	a, b := machines[0], machines[1]
	a.Show(ui.ScoresScreen).Press("enter", "30")
	b.Show(ui.ScoresScreen).Press("right", "home", "ctrl+down")
	a.Want("máy b")
	a.Press("enter", "ctrl+s")
	points, ok := a.M().Score(story.MemberID(1), "c1", meeting.CrossChecked)
	a.Assert(ok && points == 3000, "it has %v points", points)

	a.Press("right", "end", "enter") // the same criterion, now last
	b.Want("máy a")
	b.Press("ctrl+up")
	a.Want("máy b")
	a.Fill("Nhiệm vụ chính trị")
	a.Want("vừa sửa nội dung này")
	a.Press("ctrl+s")
	a.Assert(a.M().Criterion("c1").Name == "Nhiệm vụ chính trị", "the criteria are %+v", a.M().Criteria)

	a.Press("left", "enter", "down")
	a.Type("20") // for the second member
	b.Show(ui.AttendanceScreen).Press("home", "delete")
	a.Want("máy b")
	a.Press("enter", "ctrl+s")
	points, ok = a.M().Score(story.MemberID(2), "c1", meeting.CrossChecked)
	a.Assert(ok && points == 2000, "the second member has %v points", points)
}

// Both notes are kept, whether or not the second machine has received the
// first.
func TestPeers_MergeNotesOnOneSpeech(t *testing.T) {
	for _, deaf := range []bool{false, true} {
		machines := storytest.StartMachines(t,
			append(story.Begun(5, 5),
				meeting.SpeechQueued{ID: "s1", Speaker: "Thanh tra"},
				meeting.SpeechBegun{Speech: "s1"}, meeting.SpeechNoted{Speech: "s1", Note: "Mở đầu."}), "a", "b")
		for _, m := range machines {
			m.Show(ui.SpeakersScreen).Press("ctrl+n")
			m.Type(" Ý của " + m.Backend.Name)
		}
		a, b := machines[0], machines[1]
		b.Backend.Paused = deaf
		a.Press("ctrl+s")
		b.Press("ctrl+s")
		note := b.M().Speeches[0].Note
		b.Assert(note == "Mở đầu. Ý của a\nÝ của b", "the note is %q", note)
	}
}

// The declaring machine has not received the correction, so the conflict
// appears only on saving.
func TestPeers_RefuseResultAfterUnseenCorrection(t *testing.T) {
	machines := storytest.StartMachines(t, story.Counting(5, 5, 3, "a--", "a--", "a--", "a--", "a--"), "a", "b")
	a, b := machines[0], machines[1]
	a.Show(ui.VoteScreen).Press("enter", "f4")
	a.Backend.Paused = true
	b.Show(ui.VoteScreen).Press("enter", "pgup", "2", "enter")
	a.Press("enter")
	a.Want("Vừa có phiếu được nhập hoặc sửa ở máy khác")
}
