package voting_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// Support for amendments must not add steps to a simple motion.
func TestMotion_NeedsOnlyTextAndVotes(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Press("f5", "Thông qua chương trình", "ctrl+s")
	s.CountHands("4 1")
	s.WantText(text.MotionCarried)
	s.Assert(s.Presses == 4, "it took %d keys", s.Presses)
	s.Press("f5")
	s.WantNot(text.AmendedText[0])
	s.Press("esc", "enter") // Enter on the declared result opens no new vote
	s.Assert(len(s.M().Rounds) == 1, "the rounds are %+v", s.M().Rounds)
}

func TestMotion_KeepsVerticalBarsInText(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, l lang.Lang) {
		for _, typed := range []string{"That x | # h", "That a | b | c | d be bought", "That x | ?"} {
			s := story.OpenIn(t, l, story.Begun(5, 5)).Press("f5", typed, "ctrl+s")
			r := s.M().Rounds[0]
			s.Assert(r.Subject == typed && r.Mover == "", "%q was put as %q, moved by %q", typed, r.Subject, r.Mover)
		}
	})
}

func TestMotion_AmendedBeforeVote(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).UseSecondScreen().Press("f5")
	s.WantNot(text.MovedBy[0]) // this meeting type does not ask for a mover
	s.Press("Mua 02 máy tính cho Văn phòng").Answer(text.MovedBy, "Vụ Tổ chức cán bộ").Press("ctrl+s", "f5")
	s.WantText(text.AmendmentKey)
	s.Press("esc", "ctrl+e")
	s.WantRefused("ctrl+s", meeting.ErrEmpty) // it has no words, and the text has not been changed
	s.WantText(text.MovedBy)                  // shown because the motion has a mover
	s.Press("up", "Mua 03 máy tính cho Văn phòng Cụm", "ctrl+s")
	s.Press("esc", "up") // select the motion, which waits for the amendment
	s.WantRow("▸", "Mua 02")
	s.Press("enter").WantRefused("5", meeting.ErrAmendment, "Mua 03 máy tính")
	s.Press("esc", "down", "enter", "enter")
	s.CountHands("3 2")
	s.WantText(text.AmendmentCarried)
	s.Press("enter")
	s.Resize(120, 24)
	s.WantText(text.RoomWouldSee, text.SceneHands[0]+" · Mu")
	s.Want("▌ Mua 03 máy tính")
	s.CountHands("5")
	s.WantText(text.MotionCarried)
	s.Want("F9: kết quả")
	s.Assert(len(s.M().Decisions) == 1, "the decisions are %+v", s.M().Decisions)
	s.WantMinutes("Nội dung đưa ra Hội nghị: “Mua 02 máy tính cho Văn phòng”. Người đề xuất: Vụ Tổ chức cán bộ.",
		"Đề nghị sửa đổi: sửa như dưới đây.",
		"Đồng ý: 03; không đồng ý: 02",
		"“Mua 03 máy tính cho Văn phòng Cụm”", "Đồng ý: 05", "1. Mua 03 máy tính cho Văn phòng Cụm.")
}

func TestMotion_WithdrawnOrPostponed(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	for way := range 2 {
		s.Press("f5", "Đổi tên Cụm", "ctrl+s")
		s.WantForSelection(name.Capitalise(text.MotionLeave.Label[lang.Vietnamese]))
		s.WantNoEvents(func() { s.Press("delete", "ctrl+s") })
		s.Press("right")
		if way == 1 {
			s.Press("right", "tab", "Hội nghị sơ kết")
		}
		s.Press("ctrl+s").Declare()
		s.Want(name.Capitalise(text.RoundStates[s.M().Rounds[way].State][lang.Vietnamese]))
	}
	s.Assert(s.M().Rounds[0].State == meeting.Dropped && s.M().Rounds[1].Until == "Hội nghị sơ kết",
		"the motions are %+v, %+v", s.M().Rounds[0], s.M().Rounds[1])
	s.WantMinutes("Nội dung đưa ra Hội nghị: “Đổi tên Cụm”. Người đề xuất đã rút nội dung này.",
		"Hội nghị hoãn nội dung này đến Hội nghị sơ kết.")
	s.Press("ctrl+z")
	s.Assert(s.M().Rounds[1].State == meeting.Open, "the postponement was not undone")
}

func TestMotion_ChairHasCastingVote(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Press("f5", "Đổi tên Cụm")
	s.Answer(text.BaseLabel, "bày tỏ").Answer(text.TiesLabel, "chủ trì quyết").Press("ctrl+s", "2 2", "ctrl+s")
	s.WantText(text.DeclareTied)
	s.Sign("-").Sign("+")
	s.WantText(text.CastingGiven)
	s.Press("ctrl+y")
	r := s.M().Rounds[0]
	s.Assert(r.Verdict.Names[0].Passes && r.Verdict.Names[0].Agree == 2, "the motion is %+v", r.Verdict)
	s.WantMinutes("Số ý kiến ngang nhau nên quyết định theo ý kiến của chủ tọa: đồng ý. Hội nghị thông qua.")
	s.Press("f5", "tab", "tab") // the next motion defaults to the same rule
	s.WantRow("chủ trì quyết định", "◂ ▸")
}

func TestHands_VisibleMajorityWithoutCount(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Press("f5", "Đổi tên Cụm", "ctrl+s", "3 1", "ctrl+s", "esc", "space")
	s.CountHands("+")
	s.WantText(text.MotionCarried)
	s.WantMinutes("Chủ tọa kết luận, không đếm số. Hội nghị thông qua.")
	s.Press("f3")
	s.Want("không đếm, đa số đồng ý: Đổi tên Cụm")
}

// In a council, absent members vote in writing, so there can be more votes than
// members in the room.
func TestBallot_WrittenVotesExceedAttendance(t *testing.T) {
	bodies := story.Nominated(13, 9, 2)
	election := story.Conference(13).Elections[0]
	election.Rule.Threshold, election.Rule.Strict = tally.Fraction{Num: 9, Den: 10}, false
	s := story.Open(t, append(bodies, meeting.ElectionChanged{NewElection: election})).Show(ui.VoteScreen).
		Press("enter")
	s.Answer(text.WrittenLabel, "3").Press("ctrl+s")
	for range 12 {
		s.EnterPapers("1")
	}
	s.Declare()
	v := s.M().Rounds[0].Verdict
	s.Assert(v.Returned == 12 && v.Balanced && v.Names[0].Agree == 12 && v.Names[0].Passes, "the verdict is %+v", v)
	s.WantMinutes("có mặt khi bỏ phiếu: 09; vắng mặt, gửi phiếu bằng văn bản: 03; tham gia bỏ phiếu: 12.",
		"Số phiếu phát ra: 12; thu về: 12")
}

// The written votes that are given on opening a vote are stored as a holding, and
// are undone with the opening.
func TestBallot_RecordsWrittenVotesAsHolding(t *testing.T) {
	s := story.OpenMirrored(t, story.Nominated(13, 9, 2)).Show(ui.VoteScreen).Press("enter")
	s.Answer(text.IssuedLabel, "").Answer(text.WrittenLabel, "3").Press("ctrl+s")
	m := s.M()
	s.Assert(len(m.Holdings) == 1 && m.Rounds[0].Written == 3, "the vote is %+v", m.Rounds)
	s.Want("12 biểu quyết: 9 trực tiếp, 3 gửi phiếu bằng văn bản")
	s.Press("ctrl+z")
	s.Assert(len(s.M().Holdings)+len(s.M().Rounds) == 0, "undo left %+v", s.M().Rounds)
}

// The winner of an office is reported as elected, not as recommended for an
// award. Here the program infers from the name that it is an office.
func TestElection_WinnerReportedAsElected(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Show(ui.NominationsScreen).Press("ctrl+o")
	s.Fill("Ban Chấp hành")
	for _, who := range []string{"van phong bo", "thanh tra"} {
		s.Sign("+")
		s.Type(who)
		s.Press("enter", "enter")
	}
	s.Press("esc", "space").Show(ui.VoteScreen).Press("end", "enter")
	s.Press("ctrl+s")
	s.EnterPapers("1", "1", "1", "1", "2")
	s.Declare()
	s.Want("1 ĐƯỢC BẦU", "✓ Văn phòng Bộ")
	s.WantMinutes("Hội nghị bầu Ban Chấp hành: Văn phòng Bộ")
	s.Assert(s.M().NextHeads() == nil, "the committee was recorded as next year's heads: %+v", s.M().NextHeads())
	s.Show(ui.VoteScreen)
	s.WantRow("Ban Chấp hành   ", "1 trúng cử")
}

// After an amendment, the room view shows the text to be voted on next. It
// shows no numbers for a vote that was not counted.
func TestRoomView_ShowsMotionOutcome(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Press("f5", "Mua 02 máy tính", "ctrl+s", "esc", "f5", "esc", "ctrl+e",
		"up", "Mua 03 máy tính", "ctrl+s")
	s.CountHands("3 2")
	s.WantRoom("decided", text.RoomNext.In(lang.Vietnamese, "Mua 03 máy tính"))
	s.Press("enter")
	s.Press("+", "enter").Declare()
	p, _ := s.App.RoomPicture()
	s.Assert(p.String() == "Mua 03 máy tính\nThông qua", "the room view shows\n%s", p)
}

// In a meeting of people, part of a name is enough to find a member. The mover
// cannot be the seconder, and a number is not accepted as a name.
func TestMotion_MoverAndSeconderMatchMembers(t *testing.T) {
	s := story.Open(t, story.Committee(5)).Press("f5")
	submit := func(mover, seconder string) {
		s.FirstField()
		s.Fill("That the rent be raised", mover, seconder)
	}
	s.WantNoEvents(func() { submit("Ruth", "pemberton") })
	s.WantError(meeting.ErrSeconder, "Ruth Pemberton")
	s.WantNoEvents(func() { submit("Ruth", "6") })
	submit("Ruth", "Nair")
	r := s.M().Rounds[0]
	s.Assert(r.Mover == "Ruth Pemberton" && r.Seconder == "Priya Nair",
		"moved by %q, seconded by %q", r.Mover, r.Seconder)
}

// A near miss or an absent member causes a warning. A new name does not, because a guest may
// move a motion.
func TestMotion_WarnsOfMisspeltOrAbsentMover(t *testing.T) {
	s := story.Open(t, story.Committee(4)).
		Press("f5", "That the rent be raised", "tab", "Peter Ahsdown", "tab", "whitby")
	s.WantNoEvents(func() { s.Press("ctrl+s") }) // the mover is checked even though the focus has moved on
	s.Want("Chưa thấy ai tên “Peter Ahsdown”", "→ Peter Ashdown")
	s.Press("right")
	s.WantRefused("ctrl+s", text.ErrNotThere, "Joan Whitby")
	s.Press("ctrl+u", "The Mayor", "ctrl+s")
	r := s.M().Rounds[0]
	s.Assert(r.Mover == "Peter Ashdown" && r.Seconder == "The Mayor",
		"moved by %q, seconded by %q", r.Mover, r.Seconder)
	s.Press("esc", "esc").Show(ui.NominationsScreen).Sign("+").Press("down", "tab") // a nominator is checked too
	s.Type("Prya Nair")
	s.WantNoEvents(func() { s.Press("enter") })
	s.Want("→ Priya Nair")
	s.Press("ctrl+u", "Whitby Harbour Board")
	s.Press("enter")
	by := s.M().Elections[0].Nominees[0].By
	s.Assert(by == "Whitby Harbour Board", "nominated by %q", by)
}

// A postponed motion becomes an item of the next meeting, where F5 suggests its
// original text.
func TestMotion_PostponedReturnsAtNextMeeting(t *testing.T) {
	const moved = "That the accounts for 2020 be approved"
	rule := meeting.MotionRule()
	s := story.Open(t,
		append(story.Committee(5), meeting.RoundOpened{ID: "m1", Question: moved, Rule: &rule},
			meeting.MotionLeft{Round: "m1", State: meeting.PutOff}, meeting.Closed{}),
		story.StartAtHome)
	storytest.KeepAgenda(s.Press("f4"), "").Press("ctrl+s")
	s.Show(ui.AttendanceScreen).Press("ctrl+a").Show(ui.AgendaScreen).
		Press("enter", "enter", "down", "enter")
	s.WantRow("▶  2", "Postponed motion")
	s.Press("f5")
	s.WantRow(moved, text.Question[0])
	s.Press("ctrl+s")
	m := s.Backend.Replay(t, s.MeetingIDs()[1])
	s.Assert(len(m.Rounds) == 1 && m.Rounds[0].Subject == moved, "the motions are %+v", m.Rounds)
}

// The mover and seconder can be changed after the result. The minutes show the
// new names without mentioning a correction.
func TestMotion_MoverCorrectedAfterResult(t *testing.T) {
	s := story.Open(t, story.Committee(5)).Press("f5")
	s.Fill("That the rent be raised", "Peter", "Nair")
	s.CountHands("4 1")
	s.Press("ctrl+e")
	s.WantRow(text.MovedBy[0], "Peter Ashdown")
	s.Fill("Helen")
	s.WantMinutes("RESOLVED: That the rent be raised. Proposed by Helen Carter, seconded by Priya Nair.")
	s.Assert(len(s.M().FormalCorrections) == 0, "the change was recorded as a correction")
	s.Press("ctrl+z")
	s.WantMinutes("Proposed by Peter Ashdown")
	s.Show(ui.VoteScreen).Press("esc", "ctrl+e") // this also works from the list of votes
	s.Fill("Ruth", "")
	s.Press("f3")
	s.Want("Ashdown → Ruth Pemberton")
}

func TestHands_NoBarsWithoutCount(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Press("f5")
	s.Fill("Thông qua báo cáo")
	s.Press("enter")
	s.Type("+")
	s.Press("enter").Declare()
	s.Want("✓ THÔNG QUA")
	s.WantNot("████", "····")
}

func TestHands_RefusesWrongTotal(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Press("f5")
	s.Fill("Thông qua báo cáo")
	s.Press("enter", "2 2 2")
	s.WantNoEvents(func() { s.Press("enter") })
	s.WantWrapped("! " + text.ExcessHands.In(lang.Vietnamese, 6, 5))
}

// F5 suggests each motion in the item's name once, and adds no names to it.
func TestMotion_SuggestedByItem(t *testing.T) {
	it := story.Conference(5).Items[1]
	it.Name = "Khai mạc; bầu Tổ kiểm phiếu, phổ biến thể lệ; thông qua chương trình"
	s := story.Open(t, append(story.Begun(5, 5), meeting.ItemChanged{NewItem: it}, meeting.ItemBegun{Item: it.ID})).
		Press("f5")
	s.WantRow("Nội dung", "Bầu Tổ kiểm phiếu")
	s.WantNot(" gồm ")
	s.Press("ctrl+s")
	s.CountHands("5")
	s.Press("f5").WantRow("Nội dung", "Thông qua chương trình")
}

// The text only suggests the type of a motion, and the user can change it.
func TestMotion_TypeCanBeOverridden(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Press("f5", "Mua máy")
	s.WantNot(text.MatterLabel[0])
	s.Press("esc", "esc", "f5", "Thông qua chương trình làm việc")
	s.WantText(text.Matters[meeting.OwnAgenda])
	s.Press("shift+tab", "left", "ctrl+s")
	s.CountHands("5")
	s.Press("f5", "Thông qua chương trình Hội nghị", "ctrl+s")
	s.CountHands("5")
	m := s.M()
	s.Assert(m.Rounds[0].About == meeting.Business && m.Rounds[1].About == meeting.OwnAgenda,
		"the votes are %+v, %+v", m.Rounds[0], m.Rounds[1])
	s.Assert(!m.Procedural(m.Decisions[0]) && m.Procedural(m.Decisions[1]),
		"Procedural ignores the stored type of the motion")
}

func TestAward_RecipientTypeSurvivesRenaming(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Show(ui.NominationsScreen).
		Press("ctrl+o", "Chiến sĩ thi đua cơ sở", "tab", "tab", "left")
	s.Press("shift+tab", "shift+tab", "shift+tab", "shift+tab", "shift+tab", "shift+tab")
	s.WantRow(text.RecipientsLabel[0], "cá nhân")
	s.Press("ctrl+s", "ctrl+e", "Giải thưởng của Cụm", "ctrl+s")
	award := s.M().Elections[len(s.M().Elections)-1]
	s.Assert(award.Name == "Giải thưởng của Cụm" && award.For == meeting.Individuals,
		"the award is %+v", award.NewElection)
}
