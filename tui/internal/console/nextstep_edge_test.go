package console_test

import (
	"strings"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

var secretaryNamed = meeting.OfficerAdded{
	ID: "o9", Role: meeting.Secretary, Person: meeting.Person{Name: "Lê Thị Bình"},
}

func TestNextStep_HandlesEmptyAgenda(t *testing.T) {
	s := story.Open(t, append(story.Created(5), secretaryNamed)).Press("delete", "delete", "delete", "delete", "delete")
	s.Assert(len(s.M().Items) == 0, "the agenda is not empty")
	s.Want("Chưa có mục nào", "F4  Chọn cách xưng hô")
}

func TestNextStep_TreatsElectionAsVoteNotMotion(t *testing.T) {
	bodies := story.Nominated(5, 5, 3)
	c := bodies[0].(meeting.Created)
	c.Items[3].Name = "Bầu Ban Chấp hành"
	s := story.Open(t, bodies)
	s.Want("F4  Bỏ phiếu")
}

func TestNextStep_DoesNotSkipResult(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 2, "a-", "a-", "a-", "a-", "a-")).Press("f4", "esc")
	s.Want("F4  Công bố kết quả")
}

func TestNextStep_DeclaresOnlyEnteredVote(t *testing.T) {
	s := story.Open(t,
		append(story.Begun(5, 5), meeting.RoundOpened{ID: "m1", Question: "Motion one", Rule: story.HandsRule()},
			meeting.RoundOpened{ID: "m2", Question: "Motion two", Rule: story.HandsRule()}))
	s.Show(ui.VoteScreen).Press("f4", "f4")
	s.Type("5")
	m := s.Press("ctrl+s").Declare().M()
	states := []meeting.RoundState{m.Round("m1").State, m.Round("m2").State}
	s.Assert(states[0] == meeting.Open && states[1] == meeting.Declared, "the votes are %v", states)
}

func TestNextStep_HeldKeyTakesOneStep(t *testing.T) {
	for _, view := range [][]string{nil, {"f9"}} {
		want := story.Open(t, story.Begun(5, 5)).Press(view...).Press("f4").Backend.EventCount()
		s := story.Open(t, story.Begun(5, 5)).WithTimers().Press(view...)
		s.Hold("f4", 500)
		s.Assert(s.Backend.EventCount() == want, "there are %d events, want %d", s.Backend.EventCount(), want)
	}
}

func TestNextStep_SuggestsNoMotionWithoutQuorum(t *testing.T) {
	c := story.Conference(5)
	c.Items[1].Name = "Thông qua chương trình"
	s := story.Open(t, []meeting.Body{
		c, meeting.ItemBegun{Item: story.ItemID(1)}, storytest.MarkPresent(1), meeting.ItemBegun{Item: story.ItemID(2)},
	})
	s.Press("f4", "f4", "esc", "f4")
	s.WantNot("F4  Biểu quyết")
	s.Want("Chưa đủ số đơn vị để họp")
}

func TestNextStep_SuggestsEachMotionOfItem(t *testing.T) {
	c := story.Conference(5)
	c.Items[1].Name = "Khai mạc; bầu Đoàn Chủ tịch, thư ký; thông qua chương trình"
	s := story.Open(t, []meeting.Body{
		c, meeting.ItemBegun{Item: story.ItemID(1)}, storytest.MarkPresent(5), meeting.ItemBegun{Item: story.ItemID(2)},
	}).Press("f4")
	s.Type("5")
	s.Press("f4", "enter")
	s.Want("F4  Biểu quyết")
}

func TestNextStep_CountsUnsignedMemberAfterSignerLeaves(t *testing.T) {
	bodies := story.Begun(5, 5)
	for i := 2; i <= 5; i++ {
		bodies = append(bodies, meeting.ItemBegun{Item: story.ItemID(i)})
	}
	s := story.Open(t,
		append(bodies, meeting.PledgeSigned{Units: storytest.MarkPresent(4).Units},
			meeting.UnitsMarked{Units: []meeting.ID{story.MemberID(1)}, Status: meeting.Left}))
	s.Want("F4  Giao ước: 1")
}

func TestRightClick_DoesNotPasteUnderRoomView(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5), func(o *tui.Options) {
		o.Clipboard = func() (string, error) { return "DAN", nil }
	})
	s.Show(ui.AgendaScreen).Press("space", "f9")
	s.Send(tea.MouseClickMsg{X: 3, Y: 3, Button: tea.MouseRight})
	s.Press("f9")
	s.WantNot("DAN", "Ctrl+V")

	s.Press("x").Send(tea.MouseClickMsg{X: 3, Y: 3, Button: tea.MouseRight})
	s.Press("enter").Want("DAN")
}

func TestMouse_QuickClicksOnTwoTargetsBothCount(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	storytest.ClickText(s, "Điểm danh")
	for y, line := range strings.Split(s.Screen(), "\n") {
		if strings.Contains(line, " 4 Thanh tra") {
			s.Advance(300 * time.Millisecond)
			s.Send(tea.MouseClickMsg{X: 30, Y: y, Button: tea.MouseLeft})
		}
	}
	s.WantRow("▸  4 ", "✓ có mặt")
}

func TestNextStep_ReplacesAbsentTeller(t *testing.T) {
	c := story.Conference(5)
	c.Items[1].Type, c.Items[1].Name = meeting.Tellers, "Bầu Tổ kiểm phiếu"
	bodies := []meeting.Body{
		c,
		meeting.OfficerAdded{
			ID: "o7", Role: meeting.Teller, Person: c.Units[4].Representative,
		},
		meeting.ItemBegun{Item: story.ItemID(1)},
		storytest.MarkPresent(4),
		meeting.UnitsMarked{Units: []meeting.ID{story.MemberID(5)}, Status: meeting.Excused},
		meeting.ItemBegun{Item: story.ItemID(2)},
	}
	s := story.Open(t, bodies)
	s.Want("F4  Thay người kiểm phiếu vắng mặt")
	s.Press("f4", "Vũ Thị Nga", "f4")
	s.Want("F4  Biểu quyết: Bầu Tổ kiểm phiếu")
	for _, o := range s.M().With(meeting.Teller) {
		s.Assert(o.Person.Called() != c.Units[4].Representative.Called(), "%s is still a teller", o.Person)
	}
}

func TestNextStep_StaysOnUnfinishedAttendance(t *testing.T) {
	apology := meeting.UnitsMarked{Units: []meeting.ID{story.MemberID(1)}, Status: meeting.Excused}
	s := story.OpenIn(t, lang.English, append(story.Committee(5)[:2], apology)).Show(ui.AttendanceScreen)
	s.WantNoEvents(func() {
		for range 2 {
			s.Want("Mark the 4 remaining members")
			s.Press("f4", "esc")
		}
		s.Press("f4")
		s.Want("Mark 4 members present", "Priya Nair")
	})
	s.Press("enter")
	m := s.M()
	s.Assert(m.Present() == 4 && m.Counted(meeting.Excused) == 1, "%d are present", m.Present())
	s.Want("Start item 2")
}
