package screen_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestTheAgendaRunsItemAfterItem(t *testing.T) {
	s := story.On(t, story.Created(5))
	s.Want("Chưa khai mạc")
	s.Press("enter")
	s.That(s.M().RunningItem().ID == story.Item(1), "the first item does not run")
	s.Row("▶  1 Ổn định", "14:00")
	s.Press("enter", "enter") // it is finished, the cursor goes on to the next, that begins
	m := s.M()
	s.That(m.RunningItem().ID == story.Item(2) && m.Item(story.Item(1)).State() == meeting.ItemDone,
		"the second item does not run alone")
	s.Row("Ổn định", "✓")

	s.WaitMinutes(14)
	s.Press("up") // an earlier item may be begun again: the running one is over then
	s.Press("enter")
	m = s.M()
	s.That(m.RunningItem().ID == story.Item(1) && len(m.Item(story.Item(1)).Spans) == 2,
		"the first item was not begun again")
	s.Row("✓  2 Báo cáo", "14:0")
}

func TestTheDelayIsToldInWords(t *testing.T) {
	s := story.On(t, story.Created(5)).Press("enter")
	s.WantNot("chậm")
	s.WaitMinutes(25) // 15 more than planned
	s.Press("down")
	s.Says(text.Late, "15 phút")
	s.Press("up", "enter", "enter", "enter")
	s.That(s.M().RunningItem() == nil, "something runs")
	s.WaitMinutes(1)
	s.Press("-")
	s.Fill("hết giờ")
	s.That(s.M().Item(story.Item(3)).Reason == "hết giờ", "skipping has no reason")
	s.Row("Thảo luận", "–")
	s.Press("up")
	s.Want("hết giờ")
	s.WantNot("chậm")
}

func TestTheAgendaIsReorderedAndChanged(t *testing.T) {
	s := story.On(t, story.Created(5)).Press("down", "ctrl+down")
	s.That(s.M().Items[2].ID == story.Item(2), "the item was not moved down")
	s.Press("ctrl+up", "ctrl+up")
	s.That(s.M().Items[0].ID == story.Item(2), "the cursor did not go with the item")
	s.Press("ctrl+up")
	s.Explains(text.ErrEdge)

	s.Press("+")
	s.Fill("Chào cờ", "Chủ trì", "3")
	added := s.M().Items[1]
	s.That(added.Name == "Chào cờ" && added.Minutes == 3 && !added.Inserted,
		"the item was not inserted after the cursor: %+v", added)
	s.Press("down", "ctrl+e")
	s.Fill("Chào cờ, hát Quốc ca", story.AsItIs, "5")
	s.That(s.M().Items[1].Name == "Chào cờ, hát Quốc ca" && s.M().Items[1].Minutes == 5, "the item was not changed")
	s.Want("Chào cờ, hát Quốc ca")

	s.Press("+")
	s.Fill("Văn nghệ", "", "mười")
	s.Explains(text.ErrNumber, "mười")
	s.Press("shift+tab") // the cursor stands in the field before it, and the form is open still
	s.That(len(s.M().Items) == 6, "an item of ten words was inserted")
}

// An item is removed before the meeting, and only skipped in it.
func TestAnItemIsRemovedBeforeTheMeeting(t *testing.T) {
	s := story.On(t, story.Created(5)).Press("end")
	last, n := s.M().Items[len(s.M().Items)-1], len(s.M().Items)
	s.Press("delete")
	s.That(len(s.M().Items) == n-1 && s.M().Item(last.ID) == nil, "the item is there")
	s.Press("f3")
	s.Row("xóa mục", last.Name)
	s.Press("esc", "ctrl+z")
	s.That(s.M().Item(last.ID) != nil, "the item is not there again")
	s.Press("enter")
	s.Refuses("delete", meeting.ErrPlanFixed)
}

func TestWhatHappensInAnItemIsNoted(t *testing.T) {
	s := story.On(t, story.Created(5)).Press("space", "Hội nghị nghe báo cáo.\nCác đơn vị nhất trí.", "ctrl+s")
	s.That(s.M().Items[0].Note == "Hội nghị nghe báo cáo.\nCác đơn vị nhất trí.", "the note is %q", s.M().Items[0].Note)
	s.Want("Hội nghị nghe báo cáo.", "Các đơn vị nhất trí.")

	s.Press("space", " Thêm.")
	s.Unchanged(func() { s.Press("esc"); s.Says(text.FormLeave); s.Press("esc") })
	s.WantNot(text.FormLeave[lang.Vietnamese])
}

func TestAnItemThatIsOverIsNotSkipped(t *testing.T) {
	s := story.On(t, story.Created(5)).Press("enter")
	s.Refuses("-", meeting.ErrItemRunning)
	s.That(strings.Contains(s.Line("!"), text.Capitalise(text.ItemSkip[lang.Vietnamese])),
		"the reason does not say what it is about")
}

// A meeting whose date is not today's is not said to be thousands of hours late: its date is told, which may be mistyped.
func TestAMistypedDateIsSeen(t *testing.T) {
	s := story.On(t,
		story.With(story.Created(5), func(s *meeting.Setup) { s.Info.Start = s.Info.Start.AddDate(-1, 0, 0) }))
	s.Want("14:00 18/12/2019")
	s.Press("enter").Says(text.OtherDay, "18/12/2019")
	s.WantNot("giờ 0", "chậm")
}

func TestAdjourningNamesOpenSeatsAndAnUnsignedPledge(t *testing.T) {
	s := story.On(t, story.Tied(t)).Press("5", "enter")
	s.Declare()
	s.Press("f8")
	s.Want("chỉ tiêu còn lại", "0 trên 5 đơn vị")
}

func TestTheMeetingIsOpenedAtItsFirstItem(t *testing.T) {
	s := story.On(t, story.Created(5)).Press("end", "enter")
	s.That(s.M().RunningItem().ID == story.Item(1), "%s runs", s.M().RunningItem().Name)
	s.Row("▸", "Ổn định tổ chức")
}

func TestAfterASkippedItemTheNextOneIsBegun(t *testing.T) {
	s := story.On(t, story.Created(5)).Press("enter", "enter", "-")
	s.Fill("gửi văn bản")
	s.Row("▸", "Thảo luận")
	s.Press("enter")
	s.That(s.M().RunningItem().ID == story.Item(3) && s.M().Item(story.Item(2)).Skipped, "%s runs",
		s.M().RunningItem().Name)
}

// lastTime is where the minutes of the last meeting are before this one.
func lastTime() []meeting.Body {
	last := story.Conference(5).Items[1]
	last.Name, last.Part = "Thông qua biên bản ngày 05/11/2020", meeting.LastTime
	return append(story.Begun(5, 5), meeting.ItemChanged{NewItem: last}, meeting.ItemBegun{Item: last.ID})
}

// The minutes of the last meeting are an item of the next one's agenda: one key has them approved, or says what is corrected.
func TestTheMinutesOfLastTimeAreApproved(t *testing.T) {
	s := story.On(t, lastTime()).Press("1", "space")
	s.Want("Biên bản ngày 05/11/2020 được thông qua.")
	s.Press("ctrl+s")
	s.Minute("Biên bản ngày 05/11/2020 được thông qua.")
}

// While they are before the meeting, a correction is one of them, not of today's.
func TestTheMinutesOfLastTimeAreCorrected(t *testing.T) {
	s := story.On(t, lastTime()).Press("f6")
	s.Unchanged(func() { s.Press("ctrl+s") }) // nothing is corrected yet
	s.Press("có mặt 12 đơn vị, không phải 13.", "ctrl+s")
	s.That(len(s.M().Amendments) == 0, "today's minutes were corrected")
	s.Minute("Biên bản ngày 05/11/2020 được thông qua, sau khi sửa: có mặt 12 đơn vị, không phải 13.")
}

// Where nobody has said that the last minutes are approved, she is told before it is too late.
func TestMinutesThatWereNotApprovedAreMissed(t *testing.T) {
	s := story.On(t, lastTime()).Press("f8", "enter", "f8")
	s.Want("Thông qua biên bản ngày 05/11/2020: chưa ghi là đã")
	s.Press("esc", "1", "home", "down", "space", "ctrl+s", "f8")
	s.WantNot("chưa ghi là đã")
}

// They are not missed where that was decided during another item: the minutes tell it under theirs.
func TestMinutesThatWereApprovedLaterAreNotMissed(t *testing.T) {
	s := story.On(t,
		append(lastTime(), meeting.ItemBegun{Item: story.Item(3)},
			meeting.DecisionMade{ID: "d1", Text: "Thông qua biên bản ngày 05/11/2020"}))
	s.Press("f8", "enter", "f8")
	s.WantNot("chưa ghi là đã")
}

// One Enter too many ends an item. Taken back, the cursor is on it again: what is noted then is about that item.
func TestUndoGoesBackToTheItemThatRuns(t *testing.T) {
	s := story.On(t, story.Begun(5, 5)).Press("1", "enter")
	s.That(s.M().RunningItem() == nil, "the first item runs")
	s.Press("ctrl+z", "space", "Đủ thành phần", "ctrl+s")
	s.That(s.M().Items[0].Note == "Đủ thành phần", "the items are %+v", s.M().Items[:2])
}

// What is proposed gives way to what is typed; an arrow keeps it, to be gone on with.
func TestAProposedNoteGivesWay(t *testing.T) {
	for _, c := range []struct{ first, want string }{
		{"", "Chưa thông qua."}, {"right", "Biên bản ngày 05/11/2020 được thông qua.Chưa thông qua."},
	} {
		s := story.On(t, lastTime()).Press("1", "space")
		s.Says(text.FormSelected)
		if c.first != "" {
			s.Press(c.first)
		}
		s.Press("Chưa thông qua.", "ctrl+s")
		note := s.M().Items[1].Note
		s.That(note == c.want, "the note is %q", note)
		s.Press("1", "home", "down", "space", "!", "ctrl+s") // what somebody has said is gone on with
		s.That(s.M().Items[1].Note == c.want+"!", "the note is %q", s.M().Items[1].Note)
	}
}
