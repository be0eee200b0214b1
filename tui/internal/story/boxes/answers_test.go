package boxes_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/seeded"
	"thuky/tui/internal/screen/nominations"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func minutesOf(s *story.Story) string { return storytest.PlainText(paper.Minutes(s.M())) }

func wantHeadCount(s *story.Story, present int, proxies meeting.People) {
	s.T.Helper()
	m := s.M()
	got := m.CountAbsentMembersVotingBy(meeting.ByProxy)
	s.Assert(m.HeadCount().Present == present && got == proxies, "%+v, with %d proxies", m.HeadCount(), got)
}

func TestHeadCount_TakesProxies(t *testing.T) {
	t.Parallel()
	h := newSitting(t, "club", debateItem)
	s := typeLines(h.open().Choose(text.HeadCountName), "21").Press("9", "f4")
	wantHeadCount(s, 21, 9)
	wantHeadCount(s.Choose(text.HeadCountName).Answer(text.CountProxiesLabel, "11").Press("f4"), 21, 11)
	wantHeadCount(s.Choose(text.HeadCountName).Answer(text.CountProxiesLabel, "4").Press("f4"), 21, 4)
	wantHeadCount(s.Press("ctrl+z"), 21, 11)
	wantHeadCount(s.Choose(text.HeadCountName).Answer(text.CountProxiesLabel, "-3").Press("f4"), 21, 11)
}

func TestHeadCount_ReadsBothNumbersInOneLine(t *testing.T) {
	t.Parallel()
	for list, typed := range map[string]string{"club": "21 in person, 9 by proxy", "school": "21; ủy quyền 09"} {
		s := typeLines(newSitting(t, list, debateItem).open().Choose(text.HeadCountName), typed)
		s.Assert(shows(s, text.CountProxiesLabel) && len(typedLines(s)) == 0, "%q is not read", typed)
		wantHeadCount(s.Press("f4"), 21, 9)
		printed := map[string]string{"club": "by proxy: 9", "school": "quyền biểu quyết: 09"}
		storytest.WantText(t, minutesOf(s), printed[list])
		wantHeadCount(s.Press("ctrl+z"), 0, 0)
	}
}

func TestWhatWasDecided_OffersNoSeconder(t *testing.T) {
	t.Parallel()
	for typed, printed := range map[string]string{
		"died for lack of a second": "Died for lack of a second.", "it fell": "It fell (no seconder).",
		"fell at second reading": "Fell at second reading (no seconder).",
	} {
		s := typeLines(atResult(t, "club"), typed)
		s.Want("No seconder")
		row := len(answerNames)
		if strings.HasSuffix(typed, "a second") { // it then comes first
			row = 0
		}
		chooseRow(s, row).Press("enter").Declare()
		s.Assert(s.M().Rounds[0].State == meeting.NoDecision, "%q is %s", typed, s.M().Rounds[0].State)
		storytest.WantText(t, minutesOf(s), printed)
	}
}

func TestWhatWasDecided_OmitsNoSeconderAfterSeconder(t *testing.T) {
	t.Parallel()
	s := newSitting(t, "club", debateItem).open().Press("f5", "Xyz").Answer(text.SecondedBy, "Gus Pike")
	typeLines(s.Press("f5"), "it fell").Want("What was decided?")
	s.WantNot("No seconder")
}

func TestRecordedVote_StartsRollCall(t *testing.T) {
	t.Parallel()
	fromMenu := func(s *story.Story) *story.Story { return typeLines(s.Press("f2"), "recorded vote") }
	for way, keys := range map[string]func(*story.Story){
		"Result":         func(s *story.Story) { typeLines(s.Press("f5", "Xyz", "f5"), "recorded vote") },
		"menu":           func(s *story.Story) { fromMenu(s).Press("Xyz", "f4") },
		"menu in debate": func(s *story.Story) { fromMenu(s.Press("f5", "Xyz", "f4")).Press("f4") },
	} {
		s := newSitting(t, "club", debateItem).open()
		keys(s)
		rounds := s.M().Rounds
		s.Assert(len(rounds) == 1 && rounds[0].Method == meeting.RollCallVote, "%s starts no roll call", way)
	}
}

func TestBallotItem_DoesNotTakeOverShowOfHands(t *testing.T) {
	t.Parallel()
	for heading, isSecret := range map[string]bool{"Bỏ phiếu kín bình xét": true, "Bình xét": false} {
		h := storytest.PasteAgenda(t, lang.Vietnamese, "year-end",
			"1. Khai mạc", "2. Bình xét 01 Cờ thi đua", "3. "+heading+" 01 Bằng khen")
		s := h.Begin(1, 2).Nominate(1, 2).Open()
		storytest.PressNextUntil(s, "Open")
		s.Press("f4")
		storytest.Choose(s, "Method", "show of hands")
		typeLines(s.Press("f4"), "9", "3").Declare()

		storytest.PressNextUntil(s, "Open")
		s.Press("f4")
		method := storytest.FocusField(s, "Method")
		s.Assert(strings.Contains(method, "secret") == isSecret, "under %q, the method is %q", heading, method)
	}
}

func TestNamesBallot_LeavesEverydayHeadingsAlone(t *testing.T) {
	t.Parallel()
	const headings = `Election of the Treasurer|Election of officers|Nominations|Vote of thanks|Voting|Balloon race|
		Ballroom hire|Football club|Election by show of hands|Election (show of hands, or ballot if demanded)|
		Election without a ballot|Chair (no ballot needed)|Secretary's report|Secret Santa|Awards|Co-option|Polling day|
		Appointment of auditors|Tellers|Results|Bình xét Cờ thi đua|Bầu Thư ký|Bầu Đoàn Chủ tịch|Đề cử, ứng cử|
		Biểu quyết giơ tay|Bầu Tổ trưởng (không bỏ phiếu)|Bỏ phiếu hoặc giơ tay|Bầu Ban kiểm phiếu|Phiếu khảo sát|
		Phát hành trái phiếu|Cổ phiếu thưởng|Bổ sung ủy viên|Họp kín|Bãi bỏ quy chế|Suy tôn Cụm trưởng|Xét khen thưởng|
		Hiệp thương nhân sự|Giới thiệu nhân sự|Công bố kết quả|Thông qua danh sách`
	for heading := range strings.SplitSeq(headings, "|") {
		if nominations.NamesBallot(heading) {
			t.Errorf("%q is taken for a ballot", heading)
		}
	}
}

// atClosing returns a story at the closing question, after lines were typed under the last item.
func atClosing(t *testing.T, list string, lines ...string) *story.Story {
	t.Helper()
	h := newSitting(t, list, debateItem)
	h.Begin(3)
	return typeLines(h.open(), lines...).Press("f8")
}

func TestClosing_AcceptsTypedDateAndPrintsItOnce(t *testing.T) {
	t.Parallel()
	for _, c := range seeded.Sample([]struct{ list, sentence, day, time string }{
		{"club", "The next annual meeting will be 10 March 2021.", "10 March", ""},
		{"school", "Dự kiến họp lại lúc 14 giờ ngày 10/3/2021.", "2021.", "14:00"},
		{"club", "Monday does not suit, so we meet on 10 March at 7.30pm.", "10 March", "19:30"},
		{"club", "The next meeting is on 10 March.", "10 March", ""},
	}) {
		s := atClosing(t, c.list, "Alpha.", c.sentence, "Omega.")
		s.WantWrapped(c.sentence)
		s.Assert(s.M().NextDate == meeting.NextDate{}, "%q is recorded unasked", c.sentence)

		s.Press("f6", "f4")
		m := s.M()
		s.Assert(m.Finishing() && m.NextDate == meeting.NextDate{Date: "2021-03-10", Time: c.time}, "%+v", m.NextDate)
		storytest.WantText(t, minutesOf(s), "Alpha.\n"+c.sentence+"\nOmega.", "!will be held", "!Lần họp tiếp theo")
	}
}

func TestClosing_RepeatedDateOfNextMeetingPrintsOnce(t *testing.T) {
	t.Parallel()
	s := atClosing(t, "club", "The next annual meeting will be 10 March 2021.").Press("10 March\n", "f4")
	s.Assert(s.M().NextDate == meeting.NextDate{Date: "2021-03-10"}, "the date is %+v", s.M().NextDate)
	storytest.WantText(t, minutesOf(s), "!will be held")
}

func TestClosing_TypedDateKeepsItsSentenceIfAnotherGroupMeetsAgain(t *testing.T) {
	t.Parallel()
	for _, when := range []string{"10 March", "10 March at 6pm"} {
		s := atClosing(t, "club", "The subcommittee will meet again on "+when+".").Press("10 March\n", "f4")
		s.Assert(s.M().NextDate == meeting.NextDate{Date: "2021-03-10"}, "the date is %+v", s.M().NextDate)
		storytest.WantText(t, minutesOf(s), "will be held")
	}
}

func TestClosing_TypedDateTakesNothingFromOfferedSentence(t *testing.T) {
	t.Parallel()
	s := atClosing(t, "club", "The fete committee will meet on 10 March at 10am.").Press("10 March\n", "f4")
	s.Assert(s.M().NextDate == meeting.NextDate{Date: "2021-03-10"}, "the date is %+v", s.M().NextDate)
	storytest.WantText(t, minutesOf(s), "will be held")
}

func TestClosing_AcceptedDateFollowsItsSentence(t *testing.T) {
	t.Parallel()
	s := atClosing(t, "club", "We meet again on 10 March 2021").Press("f6", "esc")
	s.Press("end", "backspace", "2", "f8")
	s.Assert(s.M().NextDate.Date == "2022-03-10", "the date is %+v", s.M().NextDate)
}

func TestClosing_QuotesNoSecretLine(t *testing.T) {
	t.Parallel()
	const line = "We meet the quokka on 10 March."
	h := newSitting(t, "club", debateItem)
	h.Begin(3).Write(3, line)
	s := h.open()
	s.UseOneScreen()
	s.Press("f8").Want("10 Mar 2021")
	s.WantNot("quokka")

	h.Record(meeting.ConfidentialitySet{Item: h.M.Items[2].ID, Confidential: true})
	h.open().Press("f8").WantNot("F6")
}

func TestClosing_OffersNoOtherDate(t *testing.T) {
	t.Parallel()
	const lines = `The fete is on 5 June.|Ada is away until 22 March.|Reports are due by 20 February.|
		The meeting closed at 8.30 pm.|The last meeting was on 3 November.|We met the council on 2 December.|
		Minutes of the meeting of 4 October were tabled.|The meeting wants quotes by 9 February.|
		We meet on 9 February or 16 February.|The meeting on 10 March is cancelled.|Next meeting to be agreed.|
		We meet on Tuesdays.|The meeting of 5 May 2019 set the fee.|The hall is booked for 10 March.|
		Fees rise on 1 April.|The meeting raised 3.50 each.|The meeting ran 2-3 minutes over.|
		Papers go out before the meeting on 10 March.|The meeting thanked 12 helpers.|We may meet in March.|
		Hạn nộp báo cáo là ngày 20/2.|Liên hoan vào ngày 5/6.|Cuộc họp kết thúc lúc 16 giờ.|
		Cuộc họp trước diễn ra ngày 3/11.|Gửi tài liệu họp trước ngày 10/3.|Họp ngày 9/2 hoặc 16/2.|
		Hủy cuộc họp ngày 10/3.|Chưa định ngày họp, có thể 10/3.|Biên bản họp ngày 4/10 đã ký.|Họp vào thứ Hai.|
		Cuộc họp ngày 5/5/2019 đã chốt mức thu.|Nghỉ Tết từ ngày 8/2.|Có 12/12 đại biểu dự họp.|
		Cuộc họp có 9/12 ý kiến tán thành.|2/3 số lớp đã nộp.|Khai giảng ngày 5/9.|Họp phụ huynh xong rồi.|
		Thu quỹ 2.5 triệu tại cuộc họp.|Half the meeting, 1/2 at least, agreed.|3/4 of the roof is done.`
	for _, line := range seeded.Sample(strings.Split(lines, "|")) {
		h := newSitting(t, "club", debateItem)
		h.Begin(3).Write(3, strings.TrimSpace(line))
		if s := h.open().Press("f8"); strings.Contains(s.Screen(), "F6") {
			t.Errorf("%q is offered", strings.TrimSpace(line))
		}
	}
}

func TestClosing_KeepsWordsAfterDateInItsField(t *testing.T) {
	t.Parallel()
	s := typeLines(atClosing(t, "club"), "10 March if the hall is free")
	s.Want("Close the meeting?", "10 March if the hall is free", "! ")
	s.WantNot("Enter", "F4")

	storytest.WantText(t, minutesOf(typeLines(s, "Ben thanked the chair.")), "\nBen thanked the chair.", "!10 March")
	storytest.WantText(t, minutesOf(s.Press("ctrl+n")), "\n10 March if the hall is free")
}

func TestClosing_LeavesEverydayRemarksToTheMinutes(t *testing.T) {
	t.Parallel()
	const remarks = `Cllr Ashe left at 8.15|Ann asked for 2 more minutes|Item 4 was deferred to June|
		Mr Holt thanked Ann|Flat 7 objected to the date|£500 was pledged on the night|Two members left early|
		About 30 members stayed on|
		Action: Clerk to write by 3 March|Agreed to wait 5 minutes|Q3 figures were tabled|- 3 members came late|
		3 members left the room.|2 papers were torn!|10 minutes' break?|4 points were raised:|1. The roof leaks.|
		7.30pm was agreed.|2027 will be harder.|50% of the hall is booked.|21 were present, and 9 sent proxies.|
		There was no other business|The chair thanked everybody for coming|Tea was served in the hall|
		Ben will book the hall for 10 March|No date could be agreed|Chủ trì cảm ơn các đơn vị|
		Đ/c Lan ra ngoài lúc 15 giờ|Có 2 đại biểu về sớm|Hội nghị nghỉ 10 phút|Giao Văn phòng báo cáo trước 15/3|
		Vụ 1 xin phát biểu thêm|- 2 đơn vị xin rút|2 đơn vị được chúc mừng.|03 đại biểu ra ngoài.|
		100% đại biểu nhất trí.|15 giờ, hội nghị tiếp tục.|Không còn ý kiến khác|Thư ký đọc lại biên bản|
		Các đại biểu chụp ảnh lưu niệm|3 members offered to wash up|2 ý kiến đề nghị họp sớm hơn|
		2/3 số lớp đã nộp báo cáo|10/12 đại biểu dự liên hoan|10 March was agreed.|2 may stay on to tidy the hall.|
		1,500 pounds were raised|7.30pm suits most members|12 tháng qua có nhiều tiến bộ|
		2/3 of the boats are out|3/4 of the roof is done|9-2 on the last vote|2.5 of the budget is left`
	for _, remark := range seeded.Sample(strings.Split(remarks, "|")) {
		remark = strings.TrimSpace(remark)
		s := typeLines(atClosing(t, "club"), remark)
		s.Assert(strings.Contains(storytest.RecordText(s), remark[len(remark)-12:]), "%q is not written", remark)
	}
}
