package projector_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/charmbracelet/x/exp/golden"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// The golden files hold the JSON that browsers receive for every state. It is
// in the meeting's language, whatever the console's language is.
func TestDescribe_EveryState(t *testing.T) {
	for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
		t.Run(l.String(), func(t *testing.T) {
			var all strings.Builder
			for _, v := range story.RoomScenarios(t) {
				s := v.Open(t, l).Press("ctrl+l")
				state, _, _ := strings.Cut(strings.Replace(v.Name, "time-up", "time_up", 1), "-")
				s.WantRoomOnTop(strings.Replace(state, "_", "-", 1))
				p, _ := s.App.RoomPicture()
				p.Footer.Time = ""
				encoded, _ := json.Marshal(p)
				fmt.Fprintf(&all, "%s\n", encoded)
			}
			golden.RequireEqual(t, all.String())
		})
	}
}

func TestRollCall_ReportsNoQuorumOnlyAfterCalling(t *testing.T) {
	s := story.Open(t, story.Begun(5, 2))
	p, _ := s.App.RoomPicture()
	s.Assert(!strings.Contains(p.String(), "Cần thêm"), "while names are called the hall sees\n%s", p)
	away := meeting.UnitsMarked{
		Units: []meeting.ID{story.MemberID(3), story.MemberID(4), story.MemberID(5)}, Status: meeting.Absent,
	}
	story.Open(t, append(story.Begun(5, 2), away)).WantRoom("roll", "Có mặt 2/5", "Cần thêm 2 đơn vị để họp")

	vote := meeting.NewItem{ID: "i9", Name: "Biểu quyết quy chế", Type: meeting.Other}
	s = story.Open(t, append(story.Begun(5, 2), meeting.ItemInserted{NewItem: vote}, meeting.ItemBegun{Item: vote.ID}))
	s.Press("f4", "enter").WantRoom("roll", "Cần thêm 2 đơn vị để họp")
}

// The guest is introduced although nobody added them to the list of speakers.
func TestSpeaker_GuestIntroducedAtTheirItem(t *testing.T) {
	guests := []meeting.Guest{
		{ID: "g1", Person: meeting.Person{Honorific: "đồng chí", Name: "Trần Văn Mẫu", Office: "Thứ trưởng"}},
		{ID: "g2", Person: meeting.Person{Honorific: "bà", Name: "Lê Thị Thử", Office: "Chủ tịch Công đoàn"}},
	}
	at := func(it meeting.NewItem) *story.Story {
		it.ID = "i9"
		begun := story.WithSetup(story.Begun(5, 5), func(s *meeting.Setup) { s.Guests = guests })
		return story.Open(t, append(begun, meeting.ItemInserted{NewItem: it}, meeting.ItemBegun{Item: it.ID}))
	}
	s := at(meeting.NewItem{Name: "Phát biểu chỉ đạo", Who: "Lãnh đạo Bộ", Type: meeting.Directing})
	s.WantNoEvents(func() { s.Press("f4") })
	s.WantRoom("item")
	s.Press("down", "enter").WantRoom("guest", "Phát biểu chỉ đạo", "Đồng chí", "Trần Văn Mẫu", "Thứ trưởng")
	s.Press("Trồng cây.", "enter").WantRoom("guest", "Trần Văn Mẫu") // the guest stays on screen

	at(meeting.NewItem{Name: "Chào mừng", Who: "Chủ tịch Công đoàn", Type: meeting.Directing}).
		Press("f4", "le thi", "enter").WantRoom("guest", "Lê Thị Thử")
	at(meeting.NewItem{Name: "Kết luận", Who: "Chủ trì", Type: meeting.Directing}).WantNot("Trần Văn Mẫu")
}

func TestSpeaker_ShowsRepresentativeButNoOvertime(t *testing.T) {
	s := story.Open(t, story.WithSetup(story.SpeakersQueued(), func(s *meeting.Setup) {
		s.Units = slices.Clone(s.Units)
		s.Units[0].Representative = meeting.Person{Honorific: "bà", Name: "Lê Thị Thử"}
	})).Show(ui.SpeakersScreen).Press("enter")
	s.Wait(28)
	s.WantRoom("member", "Lê Thị Thử", story.MemberNames[0], "còn 4:32")
	s.WaitMinutes(20)
	p, _ := s.App.RoomPicture()
	s.Assert(p.String() == "Phát biểu\nBà\nLê Thị Thử\nHết giờ\n"+story.MemberNames[0], "slide:\n%s", p)
}

// The visibility is chosen when the vote opens. The record stores that totals
// are hidden, so that another computer can continue without showing them.
func TestCountVisibility_ChosenWhenVoteOpens(t *testing.T) {
	for presses, want := range [][]string{
		{"counting", "1 " + story.MemberNames[0] + " 1", "Đã kiểm 1/5 phiếu, ngưỡng đạt 3 phiếu"},
		{"sealed", "Đang kiểm phiếu", "1/5 phiếu"},
		{"unseen", "Đang kiểm phiếu"},
	} {
		s := story.Open(t, story.Nominated(5, 5, 3)).Show(ui.VoteScreen).Press("enter", "shift+tab").
			Press(slices.Repeat([]string{"right"}, presses)...)
		chosen := strings.TrimSpace(strings.Trim(s.LineWith(text.CountVisibilityLabel[lang.Vietnamese]), " │"))
		s.Press("ctrl+s", "1", "enter")
		s.Restart()
		s.WantRoom(want[0], want[1:]...)
		p, _ := s.App.RoomPicture()
		sealed := s.M().Rounds[0].Sealed
		s.Assert(sealed == (presses > 0) && (presses < 2 || len(p.Details) == 0), "the room sees\n%s", p)
		// The same visibility is offered for the next vote.
		s.Choose(text.VoteStop)
		s.Press("in nhầm phiếu", "ctrl+s", "esc", "down", "enter", "shift+tab").Want(chosen)
	}
	s := story.Open(t, story.WithRule(func(r *meeting.Rule) { r.Sealed = true })).Show(ui.VoteScreen).
		Press("enter", "shift+tab")
	_, field := dialog.FormIn(s.App.Controls().Dialog()).Focused()
	isLive := func(choice string) bool { return choice == text.CountVisibilities[""][lang.Vietnamese] }
	s.Assert(len(field.Choice.Options) == len(text.CountVisibilities)-1 &&
		!slices.ContainsFunc(field.Choice.Options, isLive),
		"a rule that seals the count offers %q", field.Choice.Options)
}

func TestStayAwakeAdvice_ShownOnce(t *testing.T) {
	hall := func(o *tui.Options) { o.RoomPublisher = &story.RoomRecorder{} }
	s := story.Open(t, story.Created(5), hall)
	s.Want("ắm sạc")
	s.Press("down")
	s.Restart(hall)
	s.WantNot("ắm sạc")
	week := story.WithSetup(story.Created(5), func(s *meeting.Setup) { s.Info.Start = s.Info.Start.AddDate(0, 0, 7) })
	story.Open(t, week, hall).WantNot("ắm sạc")
}

// In a roll-call vote, members who have not been called yet must not appear as
// abstentions.
func TestRollCallVote_UncalledMembersDoNotAbstain(t *testing.T) {
	rule := meeting.MotionRule()
	rule.Method = meeting.RollCallVote
	bodies := append(story.Begun(13, 12),
		meeting.RoundOpened{ID: "m1", Question: "Thông qua chương trình Hội nghị", Rule: &rule})
	for i, m := range story.Marks("aaad-") {
		bodies = append(bodies, meeting.VoteCast{Round: "m1", Unit: story.MemberID(i + 1), Marks: tally.Marks{m}})
	}
	story.Open(t, bodies).WantRoom("motion", "3 đồng ý, 1 không đồng ý, 1 không ý kiến", "Đã gọi 5/12 đơn vị")
}

func TestAutoScene_DefersEventsDuringSpeech(t *testing.T) {
	speech := func(id meeting.ID, during ...meeting.Body) []meeting.Body {
		queued := meeting.SpeechQueued{ID: id, Speaker: "Thanh tra Bộ", Seconds: 300}
		return slices.Concat([]meeting.Body{queued, meeting.SpeechBegun{Speech: id}}, during,
			[]meeting.Body{meeting.SpeechEnded{Speech: id}})
	}
	decided := meeting.DecisionMade{ID: "d1", Text: "Phát động phong trào thi đua về chuyển đổi số."}
	for _, c := range []struct {
		state  string
		bodies []meeting.Body
	}{
		{"member", speech("s1", decided)[:3]},
		{"decision", speech("s1", decided)},
		{"decision", speech("s1", decided, meeting.SpeechPaused{Speech: "s1"}, meeting.SpeechBegun{Speech: "s1"})},
		{"item", speech("s1")},
		{"item", append([]meeting.Body{decided}, speech("s1")...)},
		{"item", append(speech("s1", decided), speech("s2")...)},
	} {
		story.Open(t, append(append(story.Begun(13, 12), meeting.ItemBegun{Item: story.ItemID(3)}), c.bodies...)).
			WantRoom(c.state)
	}
}

// An event in the format of an earlier version produces the same picture.
func TestDescribe_HeadsAnnouncedInOldFormat(t *testing.T) {
	heads := meeting.Heads{ID: "h1", Year: 2021, Head: meeting.Person{Name: "Trần Văn Mẫu"}}
	story.Open(t, append(story.Begun(13, 12), meeting.HeadsAnnouncedFirst{Heads: heads})).
		WantRoom("heads", "Trưởng Cụm năm 2021", "Trần Văn Mẫu")
}

// After a run-off, the winners of both rounds appear together without a round
// number, and the first round no longer shows an open tie.
func TestResult_CombinesWinnersOfTwoRounds(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 3, "aa-", "a-a", "aa-", "a-a", "-aa")).Show(ui.VoteScreen).Press("enter")
	s.Declare()
	s.Press("enter", "enter").WantRoom("tie", "= "+story.MemberNames[1]+" 3")
	s.Press("enter", "enter", "ctrl+s")
	s.EnterPapers("1", "1", "1", "2", "2")
	s.WantRoom("counting", "Đang kiểm phiếu: Cờ thi đua Ngành · lần 2")
	runOff, _ := s.App.RoomPicture()
	s.Assert(runOff.Rows[0].Mark == "1." && runOff.Rows[0].Value == "3 phiếu", "the rows are %+v", runOff.Rows)
	s.Declare().Press("enter", "enter")
	s.WantRoom("winners", "Đề nghị tặng Cờ thi đua Ngành", story.MemberNames[0], story.MemberNames[1])
	s.Press("f9").WantStrip("Lần 2 · 1 đạt")
	s.WantNot("Ngành · lần 2")
	first := roomview.Describe(lang.Vietnamese, roomview.State{
		M: s.M(), Choice: roomview.PinScene(s.M(), roomview.Scene{Kind: roomview.Result, ID: "r1"}),
	})
	s.Assert(first.State == "result", "of the first round the hall sees\n%s", first)
}
