package projector_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// The awardName of storytest.ThreeWinners, and its winners in order of votes.
const (
	awardName = "Cờ thi đua Ngành"
	winner1   = "Vụ Tổ chức cán bộ"
	winner2   = "Văn phòng Bộ"
	winner3   = "Vụ Hợp tác quốc tế"
)

// The room view shows each winner as the chair reads the name, then all of
// them. Space shows the table.
func TestReadOut_ShowsWinnersOneByOne(t *testing.T) {
	s, sees := story.OpenWithRoom(t, storytest.ThreeWinners())
	const votes1, votes2, votes3 = "05 phiếu · 100%", "04 phiếu · 80%", "03 phiếu · 60%"
	checkRoom := func(lines ...string) {
		t.Helper()
		p := sees()
		p.Banner, p.Footnote = "", ""
		s.Assert(p.String() == strings.Join(append([]string{"Đề nghị tặng " + awardName}, lines...), "\n"),
			"the room view shows\n%s", p)
	}
	s.Show(ui.VoteScreen).Press("enter", "ctrl+r", "enter", "enter", "enter")
	checkRoom(winner1, votes1)
	s.Press("enter")
	checkRoom(winner2, "✓ "+winner1, votes2)
	s.WantNoEvents(func() { s.Press("ctrl+z") }) // undoes the name, not the result
	checkRoom(winner1, votes1)
	s.Press("enter", "enter")
	checkRoom(winner3, "✓ "+winner1, "✓ "+winner2, votes3)
	s.Press("enter")
	s.WantNoEvents(func() { s.Press("enter") }) // once too often
	checkRoom(winner1+" "+votes1, winner2+" "+votes2, winner3+" "+votes3)
	s.Press("space")
	checkRoom("✓ "+winner1+" 5", "✓ "+winner2+" 4", "✓ "+winner3+" 3", "Thanh tra Bộ 0",
		"5/5 phiếu hợp lệ, ngưỡng đạt 3 phiếu")
	s.Press("space")
	checkRoom(winner1+" "+votes1, winner2+" "+votes2, winner3+" "+votes3)
	s.Find("doc lai")
	checkRoom(winner1, votes1)
}

func TestReadOut_IsNoStepWithoutProjector(t *testing.T) {
	s := story.Open(t, storytest.ThreeWinners()).Show(ui.VoteScreen).Press("enter", "ctrl+r", "enter", "enter")
	s.Assert(s.M().Rounds[0].State == meeting.Declared, "the result is not declared")
	s.Assert(!strings.Contains(s.NextStepLine(), "Chiếu"), "the next step is %q", s.NextStepLine())
}

// The reading survives the table and a restart, and leaving the screen.
func TestReadOut_ResumesWhereItWas(t *testing.T) {
	s := story.Open(t, storytest.ThreeWinners()).UseSecondScreen()
	s.Show(ui.VoteScreen).Press("enter", "ctrl+r", "enter", "enter", "enter", "enter", "space")
	s.WantRoom("result")
	s.Press("enter").WantRoom("winner", winner3)
	s.Press("ctrl+z")
	s.Restart()
	s.WantRoom("winner", winner2)
	s.Want("F4  " + name.Capitalise(text.ReadNext.In(lang.Vietnamese, 3)))
	s.Show(ui.AgendaScreen).WantRoom("winner", winner2)
	s.Press("f4").WantRoom("winner", winner3)
	s.Press("f4").WantRoom("winners", winner1, winner2, winner3)
}

func TestReadOut_WorksOnSingleScreen(t *testing.T) {
	s := story.Open(t, storytest.ThreeWinners())
	s.UseOneScreen()
	s.Show(ui.VoteScreen).Press("enter", "ctrl+r", "enter", "enter").WantRoomOnTop("announcing", awardName)
	s.WantNot(winner1)
	s.Press("enter").WantRoomOnTop("winner", winner1) // as after a doubled key
	s.Press("enter").WantRoomOnTop("winner", winner2)
	s.Press("enter", "enter").WantRoomOnTop("winners", winner3)
	s.Press("space").WantRoomOnTop("result")
	s.Press("f9").Want("F1")
}

func TestReadOut_LeadsToSettlingTie(t *testing.T) {
	bodies := storytest.ThreeWinners()
	bodies = append(bodies[:len(bodies)-5], meeting.PaperSealed{Round: "r1", Marks: story.Marks("aa-a")},
		meeting.PaperSealed{Round: "r1", Marks: story.Marks("aa-a")},
		meeting.PaperSealed{Round: "r1", Marks: story.Marks("aaa-")},
		meeting.PaperSealed{Round: "r1", Marks: story.Marks("aaa-")},
		meeting.PaperSealed{Round: "r1", Marks: story.Marks("--aa")})
	s := story.Open(t, bodies).Show(ui.VoteScreen).Press("enter", "ctrl+r", "enter", "enter", "enter")
	s.WantRoom("winner", winner2)
	s.Press("enter", "enter").WantRoom("tie",
		"Bằng phiếu: "+awardName, "= "+winner3+" 3", "= Thanh tra Bộ 3", "Còn 1 chỉ tiêu")
	s.Press("enter").Want(name.Capitalise(text.SettleTie[lang.Vietnamese]))
	s.Press("ket luan", "enter", "right")
	s.Fill(story.Keep, "có sáng kiến được nhân rộng")
	s.Press("enter").WantRoom("winner", winner3) // the winner of the tie is read out too
	s.Press("enter").WantRoom("winners", winner2, winner1, winner3,
		winner3+" được chọn theo kết luận của chủ trì")
}

func TestReadOut_ProposesNoAwardIfNobodyWon(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 3, "a--", "a--", "-a-", "-a-", "--a"))
	s.Show(ui.VoteScreen).Press("enter", "ctrl+r", "enter", "enter").
		WantRoom("result", "Kết quả: "+awardName, "Không đơn vị nào đạt")
}

func TestReadOut_ShowsSingleWinnerBeforeTie(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 3, "aa-", "aa-", "a-a", "a-a", "-aa")).UseSecondScreen().
		Show(ui.VoteScreen).Press("enter", "ctrl+r", "enter", "enter", "enter")
	s.WantRoom("winner", winner2)
	s.Press("f4").WantRoom("tie", "= "+winner1+" 3", "= "+winner3+" 3")
}
