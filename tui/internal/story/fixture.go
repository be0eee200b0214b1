package story

import (
	"errors"
	"fmt"
	"maps"
	"strconv"
	"sync"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/roster"
	"thuky/meeting/tally"
)

// StartTime is the planned start of the [Conference], and the time at which
// every Clock starts.
var StartTime = time.Date(2020, 12, 18, 14, 0, 0, 0, meeting.Zone)

// MeetingID is the ID of a test's meeting in the Backend.
const MeetingID = "2020-thu"

// MemberNames lists the names of the members of the [Conference], in order.
var MemberNames = []string{
	"Văn phòng Bộ", "Vụ Tổ chức cán bộ", "Vụ Hợp tác quốc tế", "Thanh tra Bộ", "Cục Công nghệ thông tin",
	"Vụ Pháp luật hình sự - hành chính", "Vụ Pháp luật dân sự - kinh tế", "Vụ Các vấn đề chung về xây dựng pháp luật",
	"Cục Kế hoạch - Tài chính", "Vụ Pháp luật quốc tế", "Cục Công tác phía Nam", "Vụ Thi đua - Khen thưởng",
	"Văn phòng Đảng - Đoàn thể",
}

// The IDs of the two awards that the [Conference] votes on.
const (
	MinistryAward   meeting.ID = "t-nganh"
	GovernmentAward meeting.ID = "t-chinh-phu"
)

// MemberID returns the ID of the ith member of the [Conference], counting from
// 1.
func MemberID(i int) meeting.ID { return meeting.ID("u" + strconv.Itoa(i)) }

// ItemID returns the ID of the ith agenda item of the [Conference], counting
// from 1.
func ItemID(i int) meeting.ID { return meeting.ID("i" + strconv.Itoa(i)) }

// Conference returns the event that creates the standard test meeting: a
// Vietnamese conference of n members, at most 13, with five agenda items.
// People have job titles but no names. There are two awards, each decided by a
// secret ballot that is entered paper by paper. The winners of the first are
// the candidates for the second.
func Conference(n int) meeting.Created {
	office := func(s string) meeting.Person { return meeting.Person{Office: s} }
	rule := meeting.Rule{Method: meeting.SecretPapers, Rule: tally.Default(tally.Members)}
	rule.Quota, rule.Marks = 2, 2
	second := rule
	second.Quota, second.Marks = 1, 1

	s := meeting.Setup{
		Info: meeting.Info{
			Title:        "Hội nghị tổng kết thi đua năm 2020",
			Organisation: "Cụm thi đua số 1",
			Year:         2020,
			Start:        StartTime,
			Place:        "Hội trường",
			City:         "Hà Nội",
			Letterhead: meeting.Letterhead{
				Superior: "BỘ TƯ PHÁP",
				Agency:   "CỤM THI ĐUA SỐ 1",
				Symbol:   "BB-CTĐ1",
				Receiver: []string{"Như thành phần dự", "Lưu: VT"},
			},
			Quorum: tally.Fraction{Num: 2, Den: 3},
			Head:   "Trưởng Cụm",
			Deputy: "Phó Trưởng Cụm",
			Pledge: "Các đơn vị thi đua hoàn thành nhiệm vụ.",
		},
		Guests: []meeting.Guest{
			{ID: "g1", Person: office("Lãnh đạo Bộ Tư pháp")},
			{ID: "g2", Person: office("Đại diện Ban Thi đua Trung ương")},
		},
		Officers: []meeting.Officer{
			{ID: "o1", Role: meeting.Chair, Person: office("Đại diện Vụ Pháp luật quốc tế")},
			{ID: "o2", Role: meeting.HeadTeller, Person: office("Đại diện Thanh tra Bộ")},
		},
		Items: []meeting.NewItem{
			{ID: ItemID(1), Name: "Ổn định tổ chức, điểm danh", Type: meeting.RollCall, Who: "Thư ký", Minutes: 10},
			{ID: ItemID(2), Name: "Báo cáo tổng kết", Type: meeting.Report, Who: "Trưởng Cụm", Minutes: 20},
			{ID: ItemID(3), Name: "Thảo luận", Type: meeting.Discussion, Who: "Các đơn vị", Minutes: 30},
			{ID: ItemID(4), Name: "Bỏ phiếu", Type: meeting.Balloting, Who: "Tổ kiểm phiếu", Minutes: 30},
			{ID: ItemID(5), Name: "Bế mạc", Type: meeting.Closing, Who: "Chủ trì", Minutes: 5},
		},
		Elections: []meeting.NewElection{
			{ID: MinistryAward, Name: "Cờ thi đua Ngành", Rule: rule},
			{ID: GovernmentAward, Name: "Cờ thi đua Chính phủ", Rule: second, From: MinistryAward},
		},
	}

	for i, name := range MemberNames[:n] {
		s.Units = append(s.Units,
			meeting.NewUnit{ID: MemberID(i + 1), Name: name, Representative: office("Đại diện " + name)})
	}
	return meeting.Created{Setup: s}
}

// Created returns the events of a [Conference] of n members that has not begun.
func Created(n int) []meeting.Body { return []meeting.Body{Conference(n)} }

// WithSetup returns a copy of the events after calling the given function to
// edit the meeting's set-up. Slices in the set-up are shared with the original.
func WithSetup(bodies []meeting.Body, change func(*meeting.Setup)) []meeting.Body {
	created := bodies[0].(meeting.Created) //nolint:forcetypeassert // the first is always the set-up
	change(&created.Setup)
	return append([]meeting.Body{created}, bodies[1:]...)
}

// Begun returns the events of a [Conference] of n members whose first agenda
// item is running. The parameter "present" is how many members, counting from
// the first, are marked as present.
func Begun(n, present int) []meeting.Body {
	var attendees []meeting.ID
	for i := range present {
		attendees = append(attendees, MemberID(i+1))
	}
	return append(Created(n), meeting.ItemBegun{Item: ItemID(1)},
		meeting.UnitsMarked{Units: attendees, Status: meeting.Present})
}

// Nominated returns the events of [Begun], continued to the agenda item for
// voting, with nominations closed. The parameter "nominees" is how many
// members, counting from the first, are candidates for [MinistryAward].
func Nominated(n, present, nominees int) []meeting.Body {
	out := append(Begun(n, present), meeting.ItemBegun{Item: ItemID(4)})
	for i := range nominees {
		id := meeting.ID("x" + strconv.Itoa(i+1))
		out = append(out, meeting.Nominated{
			Election: MinistryAward, ID: id, Unit: MemberID(i + 1),
		})
	}
	return append(out, meeting.NominationsClosed{Election: MinistryAward})
}

// Counting extends [Nominated] with an open vote, "r1", in which each member
// present was issued a ballot paper. The given papers, in the notation of
// [Marks], have been entered.
func Counting(n, present, nominees int, papers ...string) []meeting.Body {
	out := append(Nominated(n, present, nominees), meeting.RoundOpened{ID: "r1", Election: MinistryAward},
		meeting.PapersIssued{Round: "r1", Issued: present})
	for _, p := range papers {
		out = append(out, meeting.PaperSealed{Round: "r1", Marks: Marks(p)})
	}
	return out
}

// Marks parses the marks of a ballot paper, one letter for each candidate: "a"
// for agree, "d" for disagree, "b" for both boxes and "-" for neither.
func Marks(s string) tally.Marks {
	var out tally.Marks
	for _, c := range s {
		out = append(out,
			map[rune]tally.Mark{'a': tally.Agree, 'd': tally.Disagree, '-': tally.None, 'b': tally.BothBoxes}[c])
	}
	return out
}

// WithScores returns the given events followed by four scoring criteria, scores
// for the first five members, and four entries for awards. The entry "g-2" is
// struck out.
func WithScores(bodies []meeting.Body) []meeting.Body {
	points := func(p meeting.Points) *meeting.Points { return &p }
	var scores meeting.ScoresEntered
	for i, p := range []meeting.Points{5900, 5950, 5900, 5725, 5800} {
		scores.Scores = append(scores.Scores,
			meeting.Score{Unit: MemberID(i + 1), Criterion: "c1", Stage: meeting.SelfScored, Points: points(6000)},
			meeting.Score{Unit: MemberID(i + 1), Criterion: "c1", Stage: meeting.CrossChecked, Points: points(p)},
			meeting.Score{Unit: MemberID(i + 1), Criterion: "c2", Stage: meeting.SelfScored, Points: points(3800)})
	}
	scores.Scores = append(scores.Scores,
		meeting.Score{Unit: MemberID(2), Criterion: "c4", Stage: meeting.CrossChecked, Points: points(50)})
	return append(bodies[:len(bodies):len(bodies)],
		meeting.CriteriaSet{Criteria: []meeting.Criterion{
			{ID: "c1", Name: "Thực hiện nhiệm vụ chính trị, chuyên môn", Max: 6000},
			{ID: "c2", Name: "Xây dựng Đảng, chính quyền, đoàn thể", Max: 4000},
			{ID: "c3", Name: "Sáng kiến, mô hình mới", Kind: meeting.Bonus, Max: 500},
			{ID: "c4", Name: "Chậm báo cáo", Kind: meeting.Penalty},
		}},
		scores,
		meeting.Registered{Registrations: []meeting.NewRegistration{
			{ID: "g-1", Election: MinistryAward, Unit: MemberID(1)},
			{ID: "g-2", Election: MinistryAward, Unit: MemberID(2)},
			{ID: "g-3", Election: MinistryAward, Unit: MemberID(4), Name: "Phòng Tổng hợp"},
			{ID: "g-4", Election: GovernmentAward, Unit: MemberID(3)},
		}},
		meeting.RegistrationRuled{Registration: "g-2", Struck: true, Reason: "chậm nộp báo cáo quá 30 ngày"})
}

// Roster returns the member list that a spreadsheet with these rows would be
// imported as.
func Roster(lines ...[]string) roster.Roster {
	sheet := roster.Sheet{Name: "Sheet1"}
	for i, cells := range lines {
		sheet.Lines = append(sheet.Lines, roster.Line{Number: i + 1, Cells: cells})
	}
	r, err := roster.Find([]roster.Sheet{sheet}, "")
	if err != nil && !errors.Is(err, roster.ErrNoHeader) && !errors.Is(err, roster.ErrNoRows) {
		panic(err) // a bug in the test
	}
	return r
}

// RosterHeader is the header row of a Vietnamese member list.
var RosterHeader = []string{"STT", "Đơn vị", "Người đại diện", "Chức vụ", "Điện thoại", "Tổng điểm"}

// rosterRows holds the rows of the sample member lists, by path. In the first
// list, two members have an invalid cell each, and one member is not in the
// [Conference].
var rosterRows = map[string][][]string{
	"/nhà/Danh sách đơn vị 2020.xlsx": {
		RosterHeader,
		{"1", "Văn phòng Bộ", "ông Nguyễn Văn An", "Chánh Văn phòng", "024 1080", "97,5"},
		{"2", "Thanh tra Bộ", "bà Lê Thị Bình", "Chánh Thanh tra", "gọi sau", "96"},
		{"3", "Vụ Tổ chức cán bộ", "ông Trần Văn Cường", "Vụ trưởng", "", "chín mươi"},
		{"4", "Báo Pháp luật Việt Nam", "bà Đỗ Thị Dung", "Tổng Biên tập", "0912 345 678", "95,25"},
		{"", "Tổng cộng", "", "", "", "386"},
	},
	"/nhà/tải về/danh-sach-cu.csv": {RosterHeader, {"1", "Văn phòng Bộ", "", "", "", ""}},
}

// sampleRosters returns the default value of Backend.Rosters, as a new map.
func sampleRosters() map[string]roster.Roster { return maps.Clone(parsedRosters()) }

// parsedRosters parses rosterRows once for all tests.
var parsedRosters = sync.OnceValue(func() map[string]roster.Roster {
	out := map[string]roster.Roster{}
	for path, lines := range rosterRows {
		out[path] = Roster(lines...)
	}
	return out
})

// SixMembers returns the events of a conference of six, at which a candidate
// needs the votes of four fifths of the members. One award has three candidates
// and a secret ballot. Another has one candidate and a roll call, in which the
// candidate may not vote.
func SixMembers() []meeting.Body {
	secret := Conference(6).Elections[0]
	secret.Rule.Threshold, secret.Rule.Strict = tally.Fraction{Num: 4, Den: 5}, false
	secret.Rule.Quota, secret.Rule.Marks = 1, 2
	rollCall := meeting.NewElection{ID: "t-open", Name: "Tập thể Lao động tiên tiến", Rule: secret.Rule}
	rollCall.Rule.Method, rollCall.Rule.Recuse, rollCall.Rule.Marks = meeting.RollCallVote, true, 0
	return append(Nominated(6, 6, 3), meeting.ElectionChanged{NewElection: secret},
		meeting.ElectionAdded{NewElection: rollCall},
		meeting.Nominated{Election: "t-open", ID: "y1", Unit: MemberID(1)},
		meeting.NominationsClosed{Election: "t-open"})
}

// StaffMeeting returns the events of a monthly staff meeting of four people,
// created from its standard meeting type. The meeting has not begun.
func StaffMeeting(tb testing.TB) []meeting.Body {
	tb.Helper()
	n := 0
	id := func() meeting.ID { n++; return meeting.ID(fmt.Sprintf("t-%d", n)) }

	for _, template := range meeting.Templates() {
		if template.Key != "giao-ban-thang" {
			continue
		}

		setup := template.For("Sở Ngoại vụ").Setup(2020, StartTime, id)
		setup.Info.Title, setup.Info.Start, setup.Info.Place = "Họp giao ban tháng 12", StartTime, "Phòng họp tầng 2"
		for _, p := range []meeting.Person{
			{Honorific: "ông", Name: "Trần Văn An", Office: "Giám đốc"},
			{Honorific: "bà", Name: "Nguyễn Thị Hạnh", Office: "Trưởng phòng Tổ chức"},
			{Honorific: "ông", Name: "Lê Văn Bình", Office: "Trưởng phòng Kế hoạch"},
			{Honorific: "bà", Name: "Hồ Thị Giang", Office: "Chuyên viên"},
		} {
			setup.Units = append(setup.Units, meeting.NewUnit{
				ID: id(), Name: p.Name, Representative: meeting.Person{Honorific: p.Honorific, Office: p.Office},
			})
		}

		setup.Officers = []meeting.Officer{
			{
				ID:     id(),
				Role:   meeting.Chair,
				Person: meeting.Person{Honorific: "ông", Name: "Trần Văn An", Office: "Giám đốc"},
			},
		}
		return []meeting.Body{meeting.Created{Setup: setup}}
	}

	tb.Fatal("the meeting type giao-ban-thang does not exist")
	return nil
}

// SpeakersQueued returns the events of a conference at its discussion item. Two
// members are waiting to speak, for five minutes and for one.
func SpeakersQueued() []meeting.Body {
	return append(Begun(5, 5),
		meeting.ItemBegun{Item: ItemID(3)},
		meeting.SpeechQueued{
			ID: "s1", Unit: MemberID(1), Speaker: "Văn phòng Bộ", Topic: "Phong trào chuyên đề", Seconds: 300,
		},
		meeting.SpeechQueued{
			ID: "s2", Unit: MemberID(2), Speaker: "Vụ Tổ chức cán bộ", Seconds: 60,
		})
}

// GuestQueued returns the events of a conference at its discussion item. A
// guest, who is a deputy minister, is waiting to speak, with a topic and a time
// limit.
func GuestQueued() []meeting.Body {
	return append(Begun(5, 5),
		meeting.GuestAdded{
			ID:     "g3",
			Person: meeting.Person{Honorific: "đồng chí", Name: "Phan Chí Hiếu", Office: "Thứ trưởng Bộ Tư pháp"},
		},
		meeting.ItemBegun{Item: ItemID(3)},
		meeting.SpeechQueued{
			ID:      "s1",
			Speaker: "đồng chí Phan Chí Hiếu, Thứ trưởng Bộ Tư pháp",
			Topic:   "Phát biểu chỉ đạo",
			Seconds: 300,
		})
}

// WithRule returns the events of a conference of five, with three candidates
// for the single seat of [MinistryAward]. The change function edits the voting
// rule.
func WithRule(change func(*meeting.Rule)) []meeting.Body {
	election := Conference(5).Elections[0]
	election.Rule.Quota, election.Rule.Marks = 1, 2
	change(&election.Rule)
	return append(Nominated(5, 5, 3), meeting.ElectionChanged{NewElection: election})
}

// Tied returns the events of a ballot that is counted but not declared. The
// first two of three candidates have four votes each, and there is one seat.
func Tied(t testing.TB) []meeting.Body {
	t.Helper()
	bodies := append(WithRule(func(*meeting.Rule) {}), meeting.RoundOpened{ID: "r1", Election: MinistryAward},
		meeting.PapersIssued{Round: "r1", Issued: 5})
	for _, p := range []string{"aa-", "aa-", "aa-", "aa-", "--a"} {
		bodies = append(bodies, meeting.PaperSealed{Round: "r1", Marks: Marks(p)})
	}
	return bodies
}

// Introducing returns the events of a [Conference] that has reached the agenda
// item in which guests are introduced. The first of its two guests is a deputy
// minister.
func Introducing() []meeting.Body {
	begun := WithSetup(Begun(5, 5), func(s *meeting.Setup) {
		s.Guests[0].Person = meeting.Person{
			Honorific: "đồng chí", Name: "Phan Chí Hiếu", Office: "Thứ trưởng Bộ Tư pháp",
		}
	})
	opening := meeting.NewItem{ID: "i9", Name: "Tuyên bố lý do, giới thiệu đại biểu", Type: meeting.Opening, Minutes: 5}
	return append(begun, meeting.ItemInserted{NewItem: opening}, meeting.ItemBegun{Item: opening.ID})
}

// Committee is like [Begun], but for a British committee of five people.
func Committee(present int) []meeting.Body {
	return WithSetup(Begun(5, present), func(s *meeting.Setup) {
		s.Info.Settings.Persons, s.Info.Locale = true, meeting.Locale{Language: meeting.Britain}
		for i, name := range []string{
			"Ruth Pemberton", "Priya Nair", "Peter Ashdown", "Helen Carter", "Joan Whitby",
		} {
			s.Units[i].Name, s.Units[i].Representative = name, meeting.Person{}
		}
	})
}
