package procedure_test

import (
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestAgenda_EnterRunsItemsInOrder(t *testing.T) {
	s := story.Open(t, story.Created(5))
	s.Want("Chưa khai mạc")
	s.Press("enter")
	s.Assert(s.M().RunningItem().ID == story.ItemID(1), "the first item is not running")
	s.WantRow("▶  1 Ổn định", "14:00")
	s.FinishItem().Press("enter")
	m := s.M()
	s.Assert(m.RunningItem().ID == story.ItemID(2) && m.Item(story.ItemID(1)).State() == meeting.ItemDone,
		"want the first item done and the second running")
	s.WantRow("Ổn định", "✓")

	s.WaitMinutes(14)
	s.Press("up") // restarting an earlier item ends the running one
	s.Press("enter")
	m = s.M()
	s.Assert(m.RunningItem().ID == story.ItemID(1) && len(m.Item(story.ItemID(1)).Spans) == 2,
		"the first item was not begun again")
	s.WantRow("✓  2 Báo cáo", "14:0")
}

func TestAgenda_ShowsDelay(t *testing.T) {
	s := story.Open(t, story.Created(5)).Press("enter")
	s.WantNot("chậm")
	s.WaitMinutes(25) // 15 minutes longer than planned
	s.Press("down")
	s.WantText(text.Late, "15 phút")
	s.Press("up").FinishItem().Press("enter").FinishItem()
	s.Assert(s.M().RunningItem() == nil, "an item is still running")
	s.WaitMinutes(1)
	s.Sign("-").Press("enter")
	s.Fill("hết giờ")
	s.Assert(s.M().Item(story.ItemID(3)).Reason == "hết giờ", "the reason for skipping was not saved")
	s.WantRow("Thảo luận", "–")
	s.Press("up")
	s.Want("hết giờ")
	s.WantNot("chậm")
}

func TestAgenda_MovesAddsAndEditsItems(t *testing.T) {
	s := story.Open(t, story.Created(5)).Press("down", "ctrl+down")
	s.Assert(s.M().Items[2].ID == story.ItemID(2), "the item was not moved down")
	s.Press("ctrl+up", "ctrl+up")
	s.Assert(s.M().Items[0].ID == story.ItemID(2), "the cursor did not follow the item")
	s.Press("ctrl+up")
	s.WantError(text.ErrEdge)

	s.Press("+")
	s.Fill("Chào cờ", "Chủ trì", "3")
	added := s.M().Items[1]
	s.Assert(added.Name == "Chào cờ" && added.Minutes == 3 && !added.Inserted,
		"the item was not inserted after the cursor: %+v", added)
	s.Press("ctrl+e")
	s.Fill("Chào cờ, hát Quốc ca", story.Keep, "5")
	s.Assert(s.M().Items[1].Name == "Chào cờ, hát Quốc ca" && s.M().Items[1].Minutes == 5, "the item was not changed")
	s.Want("Chào cờ, hát Quốc ca")

	s.Press("+")
	s.Fill("Văn nghệ", "", "mười")
	s.WantError(text.ErrNumber, "mười")
	s.Press("shift+tab") // the form is still open
	s.Assert(len(s.M().Items) == 6, "an item with an invalid duration was added")
}

// Once the meeting has begun, an item can only be skipped or left out.
func TestAgenda_RemovesItemOnlyBeforeMeeting(t *testing.T) {
	s := story.Open(t, story.Created(5)).SelectItem(4)
	last, n := s.M().Items[len(s.M().Items)-1], len(s.M().Items)
	s.Press("delete")
	s.Assert(len(s.M().Items) == n-1 && s.M().Item(last.ID) == nil, "the item was not removed")
	s.Press("f3")
	s.WantRow("xóa mục", last.Name)
	s.Press("esc", "ctrl+z")
	s.Assert(s.M().Item(last.ID) != nil, "undo did not restore the item")
	s.Press("home", "enter")
	s.WantNoEvents(func() { s.Press("delete").WantText(text.ItemLeaveOutTitle) })
}

func TestAgenda_SavesNote(t *testing.T) {
	s := story.Open(t, story.Created(5)).Press("space", "Hội nghị nghe báo cáo.\nCác đơn vị nhất trí.", "ctrl+s")
	s.Assert(s.ItemText(0) == "Hội nghị nghe báo cáo.\nCác đơn vị nhất trí.",
		"the note is %q", s.ItemText(0))
	s.Want("Hội nghị nghe báo cáo.", "Các đơn vị nhất trí.")
}

func TestAgenda_SkipsRunningItem(t *testing.T) {
	s := story.Open(t, story.Created(5)).Press("enter").Sign("-").Press("enter", "enter")
	s.Assert(s.M().RunningItem() == nil, "the item is still running")
	s.WantMinutes("Không tiến hành.")
}

// If the meeting's date is not today, it may have been mistyped. The agenda
// shows that date instead of a delay of thousands of hours.
func TestAgenda_ShowsDateIfNotToday(t *testing.T) {
	s := story.Open(t,
		story.WithSetup(story.Created(5), func(s *meeting.Setup) { s.Info.Start = s.Info.Start.AddDate(-1, 0, 0) }))
	s.Want("Thứ Tư, 18/12/2019, 14:00–")
	s.Press("enter", "down", "enter").WantText(text.OtherDay, "18/12/2019") // it is held now, not written up
	s.WantNot("giờ 0", "chậm")
}

func TestClosing_WarnsOfUnfilledSeatWithoutTie(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 3, "add", "add", "add", "add", "add")).Show(ui.VoteScreen).Press("enter")
	s.Declare().Press("f8").Want("1 chỉ tiêu còn lại")
}

func TestClosing_WarnsOfOpenSeatsAndUnsignedPledge(t *testing.T) {
	s := story.Open(t, story.Tied(t)).Show(ui.VoteScreen).Press("enter")
	s.Declare()
	s.Press("f8")
	s.Want("Kết quả bằng nhau", "0/5 đơn vị")
}

func TestAgenda_BeginsAtFirstItemWhereverCursorIs(t *testing.T) {
	s := story.Open(t, story.Created(5)).SelectItem(4).Press("enter")
	s.Assert(s.M().RunningItem().ID == story.ItemID(1), "the running item is %s", s.M().RunningItem().Name)
	s.Want("▶  1 Ổn định tổ chức")
	s.WantNot("▸") // the cursor is on the running item
}

func TestAgenda_SkipSelectsNextItem(t *testing.T) {
	s := story.Open(t, story.Created(5)).Press("enter").FinishItem().Sign("-").Press("enter")
	s.Fill("gửi văn bản")
	s.WantRow("▸", "Thảo luận")
	s.Press("enter")
	s.Assert(s.M().RunningItem().ID == story.ItemID(3) && s.M().Item(story.ItemID(2)).Skipped,
		"the running item is %s", s.M().RunningItem().Name)
}

// atPreviousMinutes returns the events of a meeting whose running item is the
// approval of the previous meeting's minutes.
func atPreviousMinutes() []meeting.Body {
	last := story.Conference(5).Items[1]
	last.Name, last.Type = "Thông qua biên bản ngày 05/11/2020", meeting.LastTime
	return append(story.Begun(5, 5), meeting.ItemChanged{NewItem: last}, meeting.ItemBegun{Item: last.ID})
}

// The item's note defaults to a sentence that approves the minutes.
func TestPreviousMinutes_Approved(t *testing.T) {
	s := story.Open(t, atPreviousMinutes()).Show(ui.AgendaScreen).Press("space")
	s.Want("Biên bản ngày 05/11/2020 được thông qua.")
	s.Press("enter")
	s.WantMinutes("Biên bản ngày 05/11/2020 được thông qua.")
}

// While this item is running, F6 corrects the previous minutes, not those of
// the current meeting.
func TestPreviousMinutes_Corrected(t *testing.T) {
	s := story.Open(t, atPreviousMinutes()).Press("f6")
	s.WantNoEvents(func() { s.Press("ctrl+s") }) // no correction has been typed yet
	s.Press("có mặt 12 đơn vị, không phải 13.", "ctrl+s")
	s.Assert(len(s.M().FormalCorrections) == 0, "today's minutes were corrected")
	s.WantMinutes("Biên bản ngày 05/11/2020 được thông qua, sau khi sửa: có mặt 12 đơn vị, không phải 13.")
}

func TestPreviousMinutes_WarnsBeforeSigningIfNotApproved(t *testing.T) {
	s := story.Open(t, atPreviousMinutes()).Press("f8", "enter", "f8")
	s.Want("Thông qua biên bản ngày 05/11/2020: chưa ghi là đã")
	s.Press("esc").Show(ui.AgendaScreen).Press("home", "down", "space", "ctrl+s", "f8")
	s.WantNot("chưa ghi là đã")
}

// An approval during another item counts too, although the minutes print it
// where it was typed.
func TestPreviousMinutes_NoWarningIfApprovedLater(t *testing.T) {
	s := story.Open(t,
		append(atPreviousMinutes(), meeting.ItemBegun{Item: story.ItemID(3)},
			meeting.DecisionMade{ID: "d1", Text: "Thông qua biên bản ngày 05/11/2020"}))
	s.Press("f8", "enter", "f8")
	s.WantNot("chưa ghi là đã")
	s.Want("Biên bản còn thiếu")
}

// An accidental Enter ends an item and moves the cursor on. Undo must move it
// back, so that the next note goes to the right item.
func TestAgenda_UndoSelectsRunningItem(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Show(ui.AgendaScreen).FinishItem()
	s.Assert(s.M().RunningItem() == nil, "the first item is still running")
	s.Press("ctrl+z", "space", "Đủ thành phần", "ctrl+s")
	s.Assert(s.ItemText(0) == "Đủ thành phần", "the items are %+v", s.M().Items[:2])
}

func TestApproval_KeepsSentenceTypedMeanwhileAndCanBeReworded(t *testing.T) {
	const approval = "Biên bản ngày 05/11/2020 được thông qua."
	for _, c := range []struct {
		keys []string
		want string
	}{
		{[]string{"enter"}, approval},
		{[]string{"Thư ký đọc biên bản.", "enter", "f4", "enter"}, "Thư ký đọc biên bản.\n" + approval},
		{[]string{"ctrl+e", "ctrl+u", "Chưa thông qua.", "ctrl+s"}, "Chưa thông qua."},
	} {
		s := story.Open(t, atPreviousMinutes()).Show(ui.AgendaScreen).Press("space").Press(c.keys...)
		s.Assert(s.ItemText(1) == c.want, "after %q, the item has %q", c.keys, s.ItemText(1))
	}
}

func TestAgenda_WithoutDurationsHasNoPlannedEnd(t *testing.T) {
	created := story.Conference(5)
	for i := range created.Items {
		created.Items[i].Minutes = 0
	}
	s := story.Open(t, []meeting.Body{created})
	s.Want("Chưa khai mạc", ", 14:00")
	s.WantNot("14:00–")
	s.Press("enter").WantNot("kế hoạch")
}
