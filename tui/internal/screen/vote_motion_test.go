package screen_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// Who knows nothing of amendments is asked for nothing more than the text and the hands.
func TestAPlainMotionTakesItsTextAndTheHands(t *testing.T) {
	s := story.On(t, story.Begun(5, 5)).Press("f5", "Thông qua chương trình", "ctrl+s")
	s.Hands("4 1")
	s.Says(text.MotionCarried)
	s.That(s.Presses == 6, "it took %d keys", s.Presses)
	s.Press("f5")
	s.WantNot(text.AmendedText[0])
	s.Press("esc", "enter") // as when it had been read
	s.That(len(s.M().Rounds) == 1, "the rounds are %+v", s.M().Rounds)
}

func TestABarInAMotionLosesNothing(t *testing.T) {
	inBoth(t, func(t *testing.T, l lang.Lang) {
		for _, typed := range []string{"That x | # h", "That a | b | c | d be bought", "That x | ?"} {
			s := story.Speaking(t, l, story.Begun(5, 5)).Press("f5", typed, "ctrl+s")
			r := s.M().Rounds[0]
			s.That(r.Subject == typed && r.Mover == "", "%q was put as %q, moved by %q", typed, r.Subject, r.Mover)
		}
	})
}

func TestAMotionIsAmendedBeforeItIsVotedOn(t *testing.T) {
	s := story.On(t, story.Begun(5, 5)).Press("f5")
	s.WantNot(text.MovedBy[0]) // nobody asks a cluster who moved a motion
	s.Press("Mua 02 máy tính cho Văn phòng | Vụ Tổ chức cán bộ", "ctrl+s", "esc", "f5")
	s.Says(text.AmendmentKey)
	s.Press("esc", "ctrl+e")
	s.Refuses("ctrl+s", meeting.ErrNoChange) // there is no amendment yet
	s.Says(text.MovedBy)                     // since it was said of the motion
	s.Press("Mua 03 máy tính cho Văn phòng Cụm", "ctrl+s")
	s.Press("esc", "esc", "up") // the motion waits
	s.Row("▸", "Mua 02")
	s.Press("enter", "enter")
	s.Type("5")
	s.Refuses("enter", meeting.ErrAmendment, "thay “02 máy tính”")
	s.Press("esc", "esc", "esc", "down", "enter", "enter")
	s.Hands("3 2")
	s.Says(text.AmendmentCarried)
	s.Press("enter")
	s.Says(text.RoomWouldSee, text.SceneHands[0]+" · Mu")
	s.Want("▌ Mua 03 máy tính")
	s.Hands("5")
	s.Says(text.MotionCarried)
	s.Want("F9 phòng xem: kết quả")
	s.That(len(s.M().Decisions) == 1, "the decisions are %+v", s.M().Decisions)
	s.Minute("Nội dung đưa ra Hội nghị: “Mua 02 máy tính cho Văn phòng”. Người đề xuất: Vụ Tổ chức cán bộ.",
		"về đề nghị sửa đổi: thay “02 máy tính” bằng “03 máy tính” và “Văn phòng” bằng “Văn phòng Cụm”.",
		"Đồng ý: 03; không đồng ý: 02",
		"“Mua 03 máy tính cho Văn phòng Cụm”", "Đồng ý: 05", "1. Thông qua: Mua 03 máy tính cho Văn phòng Cụm.")
}

func TestAMotionIsWithdrawnOrPutOff(t *testing.T) {
	s := story.On(t, story.Begun(5, 5))
	for way := range 2 {
		s.Press("f5", "Đổi tên Cụm", "ctrl+s", "esc")
		s.Want("Del rút, hoãn")
		s.Press("delete")
		if way == 1 {
			s.Press("right", "tab", "Hội nghị sơ kết")
		}
		s.Press("ctrl+s")
		s.Says(text.RoundStates[s.M().Rounds[way].State])
	}
	s.That(s.M().Rounds[0].State == meeting.Dropped && s.M().Rounds[1].Until == "Hội nghị sơ kết",
		"the motions are %+v, %+v", s.M().Rounds[0], s.M().Rounds[1])
	s.Minute("Nội dung đưa ra Hội nghị: “Đổi tên Cụm”. Người đề xuất đã rút nội dung này.",
		"Hội nghị hoãn nội dung này đến Hội nghị sơ kết.")
	s.Press("ctrl+z")
	s.That(s.M().Rounds[1].State == meeting.Open, "it cannot be taken back")
}

func TestTheChairDecidesATie(t *testing.T) {
	s := story.On(t, story.Begun(5, 5)).Press("f5", "Đổi tên Cụm", "tab", "tab", "right", "ctrl+s", "2 2", "enter",
		"enter")
	s.Says(text.CastingWait)
	s.Press("-", "+")
	s.Says(text.CastingGiven)
	s.Press("enter", "enter")
	r := s.M().Rounds[0]
	s.That(r.Verdict.Names[0].Passes && r.Verdict.Names[0].Agree == 2, "the motion is %+v", r.Verdict)
	s.Minute("Số ý kiến ngang nhau nên quyết định theo ý kiến của chủ tọa: đồng ý. Hội nghị thông qua.")
	s.Press("f5") // the next motion is by the same rule
	s.Want("bằng nhau: chủ trì ◂ ▸")
}

func TestHandsAreSeenAndNotCounted(t *testing.T) {
	s := story.On(t, story.Begun(5, 5)).Press("f5", "Đổi tên Cụm", "ctrl+s")
	s.Hands("+")
	s.Says(text.MotionCarried)
	s.Minute("Chủ tọa kết luận theo số giơ tay, không đếm. Hội nghị thông qua.")
	s.Press("f3")
	s.Want("không đếm, đa số giơ tay đồng ý: Đổi tên Cụm")
}

// Of a council all members vote, those away in writing: there are more votes than members in the room.
func TestVotesOutnumberThosePresent(t *testing.T) {
	bodies := story.Nominated(13, 9, 2)
	title := story.Conference(13).Titles[0]
	title.Rule.Threshold, title.Rule.Strict = tally.Fraction{Num: 9, Den: 10}, false
	s := story.On(t, append(bodies, meeting.TitleChanged{NewTitle: title})).Press("5", "enter")
	s.Fill(story.AsItIs, "3")
	s.Press("enter", "enter")
	for range 12 {
		s.Enter("1")
	}
	s.Declare()
	v := s.M().Rounds[0].Verdict
	s.That(v.Returned == 12 && v.Balanced && v.Names[0].Agree == 12 && v.Names[0].Passes, "the verdict is %+v", v)
	s.Minute("có mặt khi bỏ phiếu: 09; vắng mặt, gửi phiếu bằng văn bản: 03; tham gia bỏ phiếu: 12.",
		"Số phiếu phát ra: 12; thu về: 12")
}

// Who is elected to an office is not proposed for it, whether the kind of title was said or its name tells.
func TestWhoIsElectedIsElected(t *testing.T) {
	s := story.On(t, story.Begun(5, 5)).Press("4", "ctrl+o")
	s.Fill("Ban Chấp hành")
	for _, who := range []string{"van phong bo", "thanh tra"} {
		s.Press("+")
		s.Type(who)
		s.Press("enter", "enter")
	}
	s.Press("space", "5", "end", "enter")
	s.Fill("0")
	s.Press("enter", "enter")
	s.Enter("1", "1", "1", "1", "2")
	s.Declare()
	s.Says(text.ElectedOffice, "Văn phòng Bộ")
	s.Minute("Hội nghị bầu 01 đơn vị giữ nhiệm vụ thành viên Ban Chấp hành: Văn phòng Bộ")
	s.That(s.M().NextHeads() == nil, "a committee heads the cluster: %+v", s.M().NextHeads())
	s.Press("5")
	s.Row("Ban Chấp hành   ", "1 trúng cử")
}

// The hall sees what it votes on next, and no numbers where nobody was counted.
func TestTheHallSeesWhatBecameOfAMotion(t *testing.T) {
	s := story.On(t, story.Begun(5, 5)).Press("f5", "Mua 02 máy tính", "ctrl+s", "esc", "f5", "esc", "ctrl+e",
		"Mua 03 máy tính", "ctrl+s")
	s.Hands("3 2")
	s.Hall("decided", text.RoomNext.In(lang.Vietnamese, "Mua 03 máy tính"))
	s.Press("enter")
	s.Hands("+")
	s.Says(text.MotionCarried)
	p, _ := s.App.Picture()
	s.That(p.String() == "Mua 03 máy tính\nĐã thông qua", "the hall sees\n%s", p)
}

// A member of a body of persons is found by a part of her name, as people write names; nobody seconds her own motion, and a count
// is no name.
func TestWhoMovesAMotionIsAMember(t *testing.T) {
	s := story.On(t, story.Committee(5)).Press("f5")
	moved := func(mover, seconder string) {
		s.First()
		s.Fill("That the rent be raised", mover, seconder)
	}
	s.Unchanged(func() { moved("Ruth", "pemberton") })
	s.Explains(meeting.ErrSeconder, "Ruth Pemberton")
	s.Unchanged(func() { moved("Ruth", "6") })
	moved("Ruth", "Nair")
	r := s.M().Rounds[0]
	s.That(r.Mover == "Ruth Pemberton" && r.Seconder == "Priya Nair", "moved by %q, seconded by %q", r.Mover,
		r.Seconder)
}

// A name that no member has is a slip as a rule: whose it may be is offered. A guest may move a motion all the same, and so is it
// with who is not there.
func TestAMoverWhoIsNoMemberIsToldOf(t *testing.T) {
	s := story.On(t, story.Committee(4)).Press("f5", "That the rent be raised", "tab", "Peter Ahsdown", "tab", "whitby")
	s.Unchanged(func() { s.Press("ctrl+s") }) // the seconder, typed without a look, has not taken the mover's place
	s.Want("Chưa thấy ai tên “Peter Ahsdown”", "→ Peter Ashdown")
	s.Press("right")
	s.Refuses("ctrl+s", text.ErrNotThere, "Joan Whitby")
	s.Press("ctrl+u", "The Mayor")
	s.Unchanged(func() { s.Press("ctrl+s", "ctrl+s", "f4") })
	s.Press("enter", "ctrl+s")
	r := s.M().Rounds[0]
	s.That(r.Mover == "Peter Ashdown" && r.Seconder == "The Mayor", "moved by %q, seconded by %q", r.Mover, r.Seconder)
	s.Press("esc", "esc", "4", "+", "enter") // and so it is with who nominates
	s.Type("Prya Nair")
	s.Unchanged(func() { s.Press("enter") })
	s.Want("→ Priya Nair")
	s.Type("Whitby Harbour Board") // what is typed next does not run into the name
	s.Press("enter", "enter")
	by := s.M().Titles[0].Nominees[0].By
	s.That(by == "Whitby Harbour Board", "nominated by %q", by)
}

// A motion that was put off is on the agenda of the next meeting, and is put there as it was worded.
func TestTheNextMeetingTakesUpWhatWasPutOff(t *testing.T) {
	const moved = "That the accounts for 2020 be approved"
	rule := meeting.MotionRule()
	s := story.On(t,
		append(story.Committee(5), meeting.RoundOpened{ID: "m1", Question: moved, Rule: &rule},
			meeting.MotionLeft{Round: "m1", State: meeting.PutOff}, meeting.Closed{}),
		story.Unnamed)
	s.Press("down", "down", "down", "enter", "enter", "ctrl+s", "2", "ctrl+a", "1", "enter", "down", "enter")
	s.Row("▶", "Postponed motion")
	s.Press("f5")
	s.Row(moved, text.Question[0])
	s.Press("ctrl+s")
	m := s.Desk.Fold(t, s.Ids()[1])
	s.That(len(m.Rounds) == 1 && m.Rounds[0].Subject == moved, "the motions are %+v", m.Rounds)
}

// Who moved a motion and who seconded it is set right after the result, and the minutes say it as if it had always stood there.
func TestWhoMovedAMotionIsCorrected(t *testing.T) {
	s := story.On(t, story.Committee(5)).Press("f5")
	s.Fill("That the rent be raised", "Peter", "Nair")
	s.Hands("4 1")
	s.Press("ctrl+e")
	s.Row(text.MovedBy[0], "Peter Ashdown")
	s.Fill("Helen")
	s.Minute("RESOLVED: That the rent be raised. Proposed Helen Carter, seconded Priya Nair.")
	s.That(len(s.M().Amendments) == 0, "it is told as a correction")
	s.Press("ctrl+z")
	s.Minute("Proposed Peter Ashdown")
	s.Press("5", "esc", "ctrl+e") // from the list too
	s.Fill("Ruth", "")
	s.Press("f3")
	s.Want("Ashdown → Ruth Pemberton")
}

// Where nobody was counted there is no number to be seen, on the secretary's screen either.
func TestNobodySeesACountThatWasNotTaken(t *testing.T) {
	s := story.On(t, story.Begun(5, 5)).Press("f5")
	s.Fill("Thông qua báo cáo")
	s.Press("enter")
	s.Type("+")
	s.Press("enter")
	s.Want("✓ Hội nghị thông qua.")
	s.WantNot("████", "····")
}

// Hands that do not add up are told of as hands.
func TestHandsThatDoNotAddUp(t *testing.T) {
	s := story.On(t, story.Begun(5, 5)).Press("f5")
	s.Fill("Thông qua báo cáo")
	s.Press("enter", "2 1 1")
	s.Refuses("enter", text.ErrHands, 4, 5)
}

// An item proposes what is decided in it, once, with those who are named for it.
func TestAnItemProposesItsMotion(t *testing.T) {
	it := story.Conference(5).Items[1]
	it.Name = "Khai mạc; bầu Tổ kiểm phiếu, phổ biến thể lệ; thông qua chương trình"
	s := story.On(t, append(story.Begun(5, 5), meeting.ItemChanged{NewItem: it}, meeting.ItemBegun{Item: it.ID})).
		Press("f5")
	s.Want("Bầu Tổ kiểm phiếu gồm Đại diện Thanh tra Bộ ..")
	s.Press("ctrl+s")
	s.Hands("5")
	s.Press("f5")
	s.Want("Thông qua chương trình")
	s.Press("esc")

	// Whom a ballot is to elect, nobody knows yet.
	it.Name = "Bầu Ban Chấp hành"
	s = story.On(t, append(story.Begun(5, 5), meeting.ItemChanged{NewItem: it}, meeting.ItemBegun{Item: it.ID})).
		Press("f5")
	s.Want("Bầu Ban Chấp hành")
	s.WantNot(" gồm ")
}

// The words only propose what a motion is about: a programme of work is business, though it reads like the meeting's agenda.
func TestWhatAMotionIsAboutIsSaid(t *testing.T) {
	s := story.On(t, story.Begun(5, 5)).Press("f5", "Mua máy")
	s.WantNot(text.MatterLabel[0])
	s.Press("esc", "esc", "f5", "Thông qua chương trình công tác năm 2021")
	s.Says(text.Matters[meeting.OwnAgenda])
	s.Press("shift+tab", "left", "ctrl+s")
	s.Hands("5")
	s.Press("f5", "Thông qua chương trình Hội nghị", "ctrl+s")
	s.Hands("5")
	m := s.M()
	s.That(m.Rounds[0].About == meeting.Business && m.Rounds[1].About == meeting.OwnAgenda, "they are %+v, %+v",
		m.Rounds[0], m.Rounds[1])
	s.That(!m.Procedural(m.Decisions[0]) && m.Procedural(m.Decisions[1]), "the text has decided, not what was stored")
}

func TestWhoMayGetAnAwardIsStoredAsItIsMade(t *testing.T) {
	s := story.On(t, story.Begun(5, 5)).Press("4", "ctrl+o", "Chiến sĩ thi đua cơ sở", "tab", "tab", "left")
	s.Press("shift+tab", "shift+tab", "shift+tab", "shift+tab", "shift+tab", "shift+tab")
	s.Row(text.RecipientsLabel[0], "cá nhân")
	s.Press("ctrl+s", "ctrl+e", "Giải thưởng của Cụm", "ctrl+s")
	made := s.M().Titles[len(s.M().Titles)-1]
	s.That(made.Name == "Giải thưởng của Cụm" && made.For == meeting.Individuals, "it is %+v", made.NewTitle)
}
