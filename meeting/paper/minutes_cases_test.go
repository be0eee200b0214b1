package paper

import (
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/markup"
	"thuky/meeting/tally"
)

// These tests hold whole meetings in the shape of real minutes, with the events
// that an editor would record.

// newCase returns a planned meeting of people, with an agenda that was pasted.
// Its items have the IDs i0, i1 and so on. The first member is the chair, and the
// second the secretary.
func newCase(t *testing.T, info meeting.Info, members []string, agenda ...string) *testMeeting {
	t.Helper()
	y, month, day := info.Start.Date()
	h := &testMeeting{t: t, m: &meeting.Meeting{}, day: time.Date(y, month, day, 0, 0, 0, 0, info.Start.Location())}
	info.Year, info.Quorum, info.Form.Persons = y, tally.Fraction{Num: 1, Den: 2}, true
	s := meeting.Setup{Info: info}
	for i, member := range members {
		s.Units = append(s.Units, meeting.NewUnit{ID: meeting.ID("p" + strconv.Itoa(i+1)), Name: member})
	}
	for i, role := range []meeting.Role{meeting.Chair, meeting.Secretary} {
		s.Officers = append(s.Officers,
			meeting.Officer{ID: meeting.ID(role), Role: role, Person: meeting.Person{Name: members[i]}})
	}
	lines := meeting.ParseAgenda(agenda)
	items := make([]meeting.NewItem, len(lines))
	for i, line := range lines {
		items[i] = meeting.NewItem{ID: itemID(i), Name: line.Name, Part: meeting.PartOf(line.Name)}
	}
	h.at(7, 0, meeting.Created{Setup: s})
	return h.now(h.m.PlanAgenda(items, lines)...)
}

func itemID(index int) meeting.ID { return meeting.ID("i" + strconv.Itoa(index)) }

// mark records the attendance of members, counted from 1.
func (h *testMeeting) mark(status meeting.Status, members ...int) *testMeeting {
	h.t.Helper()
	b := meeting.UnitsMarked{Status: status}
	for _, n := range members {
		b.Units = append(b.Units, h.m.Units[n-1].ID)
	}
	return h.now(b)
}

// next begins the next item, as F4 does, and types lines under it.
func (h *testMeeting) next(lines ...string) *testMeeting {
	h.t.Helper()
	h.now(meeting.ItemBegun{Item: h.m.NextItem().ID})
	if len(lines) == 0 {
		return h
	}
	return h.typeHere(lines...)
}

// typeHere adds a text at the end of the running item.
func (h *testMeeting) typeHere(lines ...string) *testMeeting {
	h.t.Helper()
	return h.write(meeting.ItemSection(h.m.RunningItem().ID), lines...)
}

// consent records a motion that is carried without objection.
func (h *testMeeting) consent(id meeting.ID, text string, motion meeting.Motion) *testMeeting {
	h.t.Helper()
	rule := meeting.Rule{Method: meeting.Consensus, Rule: tally.Default(tally.Present)}
	h.now(meeting.RoundOpened{ID: id, Question: text, Rule: &rule, Motion: motion},
		meeting.ConsensusAsked{Round: id, Agreed: true})
	return h.declare(0, h.minute(), id, "")
}

func (h *testMeeting) checkCase(name string) {
	h.t.Helper()
	if warned := Warnings(Entries(h.m)); len(warned) > 0 {
		h.t.Errorf("%s has warning %d", warned[0].Key, warned[0].Warning)
	}
	checkGolden(h.t, "cases/"+name, Minutes(h.m))
}

func englishInfo(title, organisation, place string, start time.Time) meeting.Info {
	return meeting.Info{
		Title: title, Cluster: organisation, Place: place, Start: start, Head: "Chair", Deputy: "Committee",
		Locale: meeting.LocaleAt(meeting.Britain, start),
	}
}

func TestMinutes_ClubAGM(t *testing.T) {
	agenda := []string{
		"0. Opening", "1. Last year's minutes", "2. Officers' reports and accounts", "1) Captain", "2) Secretary",
		"3) Treasurer", "3. Election of the committee for 2031", "4. Other business", "5. Close",
	}
	info := englishInfo("Annual General Meeting 2031", "Lantern Quay Kite Club", "The Sail Loft",
		time.Date(2031, time.February, 11, 18, 30, 0, 0, time.UTC))
	h := newCase(t, info, []string{
		"Odo Brambleworth", "Caspar Quillby", "Isolde Fennwhistle", "Wren Pebblecombe", "Tobias Larkspindle",
	}, agenda...)
	unopposed := meeting.Rule{Method: meeting.Consensus, Rule: tally.Default(tally.Present)}
	unopposed.Quota = 1
	h.now(meeting.TitleAdded{NewTitle: meeting.NewTitle{
		ID: "captain", Name: "Captain", Office: meeting.HeadOffice, Rule: unopposed,
	}})
	mainItems := slices.Concat(agenda[:3], agenda[6:])
	h.write(meeting.HeadSection, append([]string{"**Called for:** 18:30", "# Agenda"}, mainItems...)...)
	h.mark(meeting.Present, 1, 2, 3, 4).at(18, 36, meeting.ItemBegun{Item: "i0"}).
		typeHere("Odo Brambleworth took the chair and opened the meeting at 18:36.", "# Attendance").
		move("head/attendance", meeting.ItemSection("i0")).typeHere("**Apologies:** none", "**Visitors:** none").
		next("- The minutes of the 2030 meeting had been sent to members: https://example.org/kites/agm-2030").
		consent("minutes", "That they be confirmed",
			meeting.Motion{Mover: "Caspar Quillby", Seconder: "Wren Pebblecombe"}).
		next("Report for 2030: https://example.org/kites/captain-2030.pdf").mark(meeting.Present, 5).
		next("Report for 2030: https://example.org/kites/secretary-2030.pdf").
		next("- https://example.org/kites/accounts-2030.pdf", "- https://example.org/kites/accounts-2030-slides.pdf").
		next("# Late nominations", "None.").
		now(meeting.Nominated{Title: "captain", NewNominee: meeting.NewNominee{ID: "n1", Unit: "p3"}},
			meeting.NominationsClosed{Title: "captain"}, meeting.UnopposedDeclared{ID: "elected", Title: "captain"}).
		next().next().at(19, 12, meeting.Closed{Draft: true}).
		move("end/time", meeting.ItemSection("i8")).
		reword("end/time", "Odo Brambleworth closed the meeting at 7.12 pm.").
		checkCase("club-agm")
}

func TestMinutes_FoundationBoard(t *testing.T) {
	info := englishInfo("Board of Directors", "The Paper Moon Seed Foundation", "by telephone",
		time.Date(2031, time.April, 16, 15, 0, 0, 0, time.UTC))
	h := newCase(t, info,
		[]string{"Philippa Starlingale", "Ambrose Nettlefold", "Cordelia Puffinby", "Lysander Gourdwell"},
		"1. Opening", "2. Attendance", "3. Earlier minutes", "A. 12 February 2031", "B. 12 March 2031",
		"4. Officers' reports", "A. Chair (Philippa Starlingale)", "B. Treasurer (Lysander Gourdwell)",
		"5. Committees' reports", "A. Beans (Hester Podsworth)", "B. Orchards (Quentin Pippinstall)",
		"6. Resolutions", "A. A new convener for the Orchards Committee", "7. Business carried over",
		"8. New business", "A. Letter from the Moonbeam Pickle Company", "9. Notices", "10. Close")
	h.mark(meeting.Present, 1, 2, 3).mark(meeting.Absent, 4).at(15, 9, meeting.ItemBegun{Item: "i0"}).
		typeHere("The meeting was due at 15:00 UTC. The Chair found a quorum and opened it at 15:09.").
		next().move("head/attendance", meeting.ItemSection("i1")).typeHere("**Guests:** none").
		next("The draft is not ready.").omit("roll-call/result").next("The draft is not ready.").
		next("All three seed stores came through the winter without loss.",
			"Growers keep asking whether they may sell what they raise. She will draft an answer.").
		next("No report was received.").
		next("Attachment A.").consent("beans", "That the report be approved", meeting.Motion{}).
		reword("vote/beans", "**Approved without objection.**").
		next("Attachment B.").consent("orchards", "That the report be approved", meeting.Motion{}).
		reword("vote/orchards", "**Approved without objection.**").
		next().vote("convener", "> WHEREAS Quentin Pippinstall has asked to lay down the office of convener; and\n"+
		"> WHEREAS the committee has put forward Sabine Medlarby in his place;\n"+
		"> IT IS RESOLVED that Sabine Medlarby convene the Orchards Committee from 1 May 2031 for three years.", 3, 0).
		next().next("Received; it is filed as letter 31/07.").next().next("The meeting was due to end at 16:00 UTC.").
		at(16, 21, meeting.Closed{Draft: true}).
		write(meeting.AnnexSection, "Attachment A: report of the Beans Committee",
			"We hold 214 kinds of bean, 19 more than a year ago. In March we agreed on our aim:",
			"> To keep every bean we are given alive, and to give it away again.").
		write(meeting.AnnexSection, markup.Paste("Attachment B: report of the Orchards Committee\n- What was done?\n"+
			"  - We grafted 60 pear trees.\n  - We mapped the north orchard.\n- What comes next?\n"+
			"| Date | Place | Event |\n|---|\n| 3 May | Quince Hollow | Blossom count |\n"+
			"| 9 August | Damson Ferry | Budding class |")).
		checkCase("foundation-board")
}

func TestMinutes_SubjectGroup(t *testing.T) {
	info := meeting.Info{
		Title: "Họp tổ chuyên môn tháng 01 năm 2031", Cluster: "Tổ Sử - Địa", Place: "Phòng bản đồ của trường",
		Start: time.Date(2031, time.January, 9, 14, 15, 0, 0, meeting.Zone), Head: "Tổ trưởng", Deputy: "Tổ phó",
		Letterhead: meeting.Letterhead{Superior: "Trường THCS Cầu Vồng", Number: "05", Symbol: "BB-TSĐ"},
		Form:       meeting.Form{Member: "thành viên", Called: "cuộc họp"},
	}
	h := newCase(t, info,
		[]string{"Hoa Thị Mai", "Hoa Văn Tùng", "Hoa Thị Cúc", "Hoa Văn Trúc"},
		"I. PHỔ BIẾN VĂN BẢN", "1. Kế hoạch số 11/KH-CV về học kỳ II", "2. Thông báo số 12/TB-CV về kiểm kê",
		"II. NHÌN LẠI THÁNG 12", "1. Chuyên môn", "2. Thi đua", "III. CÔNG VIỆC THÁNG 01", "1. Chuyên môn",
		"IV. THẢO LUẬN", "1. Buổi học ngoài lớp", "2. Bản đồ treo tường", "V. KẾT LUẬN, BIỂU QUYẾT")
	speak := func(id meeting.ID, speaker, note string) {
		h.now(meeting.SpeechQueued{NewSpeech: meeting.NewSpeech{ID: id, Speaker: speaker}},
			meeting.SpeechBegun{Speech: id}).
			now(meeting.SpeechEnded{Speech: id}, meeting.SpeechNoted{Speech: id, Note: note, Markup: true})
	}
	h.mark(meeting.Present, 1, 2, 3, 4).at(14, 15, meeting.ItemBegun{Item: h.m.NextItem().ID}).
		typeHere("- **Nội dung chính:** Mỗi khối có một buổi học ngoài lớp.", "- **Việc của tổ:** Chọn địa điểm.").
		next("- **Nội dung chính:** Kiểm kê đồ dùng dạy học trước kỳ nghỉ Tết.").
		next(markup.Paste(strings.Join([]string{
			"- Đã chấm và trả hết bài cuối học kỳ I. Phân công học kỳ II như sau:",
			"STT\tGiáo viên\tMôn, khối\tTiết/tuần\tGhi chú", "1\tHoa Thị Mai\tLịch sử 8, 9\t15\t",
			"2\tHoa Văn Trúc\tĐịa lí 6, 7\t17\tTừ tuần 20", "- Hai nhóm môn đã dự giờ của nhau 06 tiết.",
		}, "\n"))).
		next().now(meeting.DecisionMade{ID: "grade", Text: "04/04 thành viên xếp loại Tốt"}).
		next("- Nộp kế hoạch dạy học trước ngày 16/01.").next()
	speak("s1", "Thầy Hoa Văn Trúc", "Nên ra bến đò cũ để học sinh tập đo dòng chảy.")
	speak("s2", "Cô Hoa Thị Mai", "Đồng ý; giao thầy Trúc khảo sát bến đò trước ngày 20/01.")
	h.next()
	speak("s3", "Thầy Hoa Văn Tùng", "Có 09 tấm đã rách, đề nghị nhà trường mua mới.")
	h.next("- Chủ trì kết luận: tổ chức buổi học ở bến đò trong tháng 3.").
		vote("whole", "Thông qua phần đánh giá, phân công và kế hoạch nêu trên", 4, 0).
		at(15, 50, meeting.Closed{Draft: true}).
		reword("vote/whole",
			"- **Biểu quyết:** 04/04 thành viên (100%) tán thành phần đánh giá, phân công và kế hoạch.").
		now(meeting.SpeechAdded{NewSpeech: meeting.NewSpeech{ID: "late", Speaker: "Cô Hoa Thị Cúc"}, Item: "i9"},
			meeting.SpeechNoted{Speech: "late", Note: "Khối 6 còn nhỏ, mỗi lớp cần thêm hai phụ huynh.", Markup: true}).
		move("speech/s2", meeting.ItemSection("i9")).
		write(meeting.EndSection, "Thư ký đọc lại biên bản, không ai đề nghị sửa. Biên bản có 02 bản.").
		move("end/time", meeting.EndSection).
		checkCase("subject-group")
}
