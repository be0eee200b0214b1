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

// Watch is the clock of a story: it stands until the story sets it on.
type Watch struct{ Passed time.Duration }

// Now is what it says.
func (w *Watch) Now() time.Time { return Start.Add(w.Passed) }

// Wait sets it on by seconds.
func (w *Watch) Wait(seconds int) { w.Moment(time.Duration(seconds) * time.Second) }

// WaitMinutes sets it on by minutes.
func (w *Watch) WaitMinutes(n int) { w.Wait(60 * n) }

// Moment sets it on by less than a second, or as long as one likes.
func (w *Watch) Moment(d time.Duration) { w.Passed += d }

// Start is when the meeting of the fixture is planned to begin.
var Start = time.Date(2020, 12, 18, 14, 0, 0, 0, meeting.Zone)

// ID is under which the desk keeps it.
const ID = "2020-thu"

// UnitNames are what the units of the conference are called.
var UnitNames = []string{
	"Văn phòng Bộ", "Vụ Tổ chức cán bộ", "Vụ Hợp tác quốc tế", "Thanh tra Bộ", "Cục Công nghệ thông tin",
	"Vụ Pháp luật hình sự - hành chính", "Vụ Pháp luật dân sự - kinh tế", "Vụ Các vấn đề chung về xây dựng pháp luật",
	"Cục Kế hoạch - Tài chính", "Vụ Pháp luật quốc tế", "Cục Công tác phía Nam", "Vụ Thi đua - Khen thưởng",
	"Văn phòng Đảng - Đoàn thể",
}

// The identities of the fixture's titles.
const (
	Ministry   meeting.ID = "t-nganh"
	Government meeting.ID = "t-chinh-phu"
)

// Unit is a unit of the conference, counted from one.
func Unit(i int) meeting.ID { return meeting.ID("u" + strconv.Itoa(i)) }

// Item is an item of its agenda.
func Item(i int) meeting.ID { return meeting.ID("i" + strconv.Itoa(i)) }

// Conference sets up a meeting of n units, its people known by their offices: two titles by secret ballot, paper by
// paper, the second drawn from the winners of the first.
func Conference(n int) meeting.Created {
	office := func(s string) meeting.Person { return meeting.Person{Office: s} }
	rule := meeting.Rule{Method: meeting.SecretPapers, Rule: tally.Default(tally.Members)}
	rule.Quota, rule.Marks = 2, 2
	second := rule
	second.Quota, second.Marks = 1, 1
	s := meeting.Setup{
		Info: meeting.Info{
			Title:   "Hội nghị tổng kết thi đua năm 2020",
			Cluster: "Cụm thi đua số 1",
			Year:    2020,
			Start:   Start,
			Place:   "Hội trường",
			City:    "Hà Nội",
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
			{ID: Item(1), Name: "Ổn định tổ chức, điểm danh", Part: meeting.RollCall, Who: "Thư ký", Minutes: 10},
			{ID: Item(2), Name: "Báo cáo tổng kết", Part: meeting.Report, Who: "Trưởng Cụm", Minutes: 20},
			{ID: Item(3), Name: "Thảo luận", Part: meeting.Discussion, Who: "Các đơn vị", Minutes: 30},
			{ID: Item(4), Name: "Bỏ phiếu", Part: meeting.Balloting, Who: "Tổ kiểm phiếu", Minutes: 30},
			{ID: Item(5), Name: "Bế mạc", Part: meeting.Closing, Who: "Chủ trì", Minutes: 5},
		},
		Titles: []meeting.NewTitle{
			{ID: Ministry, Name: "Cờ thi đua Ngành", Rule: rule},
			{ID: Government, Name: "Cờ thi đua Chính phủ", Rule: second, From: Ministry},
		},
	}
	for i, name := range UnitNames[:n] {
		s.Units = append(s.Units,
			meeting.NewUnit{ID: Unit(i + 1), Name: name, Representative: office("Đại diện " + name)})
	}
	return meeting.Created{Setup: s}
}

// Created has nothing behind it but that the conference was set up.
func Created(n int) []meeting.Body { return []meeting.Body{Conference(n)} }

// With is what has happened at a meeting that was set up otherwise.
func With(bodies []meeting.Body, change func(*meeting.Setup)) []meeting.Body {
	created := bodies[0].(meeting.Created) //nolint:forcetypeassert // the first is always the set-up
	change(&created.Setup)
	return append([]meeting.Body{created}, bodies[1:]...)
}

// Begun is where the first item runs and the first of the units are there.
func Begun(n, present int) []meeting.Body {
	var there []meeting.ID
	for i := range present {
		there = append(there, Unit(i+1))
	}
	return append(Created(n), meeting.ItemBegun{Item: Item(1)},
		meeting.UnitsMarked{Units: there, Status: meeting.Present})
}

// Nominated is where the first units stand for the ministry's flag, and the list is closed.
func Nominated(n, present, nominees int) []meeting.Body {
	out := append(Begun(n, present), meeting.ItemBegun{Item: Item(4)})
	for i := range nominees {
		id := meeting.ID("x" + strconv.Itoa(i+1))
		out = append(out, meeting.Nominated{Title: Ministry, NewNominee: meeting.NewNominee{ID: id, Unit: Unit(i + 1)}})
	}
	return append(out, meeting.NominationsClosed{Title: Ministry})
}

// Counting is where a round is open, and these papers have been entered, each a string of "a", "d" and "-" in ballot order.
func Counting(n, present, nominees int, papers ...string) []meeting.Body {
	out := append(Nominated(n, present, nominees), meeting.RoundOpened{ID: "r1", Title: Ministry},
		meeting.PapersIssued{Round: "r1", Issued: present})
	for _, p := range papers {
		out = append(out, meeting.PaperSealed{Round: "r1", Marks: Marks(p)})
	}
	return out
}

// Marks are those of a paper: "a" is in favour, "d" against, "b" both, "-" neither.
func Marks(s string) tally.Marks {
	var out tally.Marks
	for _, c := range s {
		out = append(out,
			map[rune]tally.Mark{'a': tally.Agree, 'd': tally.Disagree, '-': tally.None, 'b': tally.BothBoxes}[c])
	}
	return out
}

// Scored adds criteria with scores of the first five units, and a register in which one line is struck out.
func Scored(bodies []meeting.Body) []meeting.Body {
	points := func(p meeting.Points) *meeting.Points { return &p }
	var scores meeting.ScoresEntered
	for i, p := range []meeting.Points{5900, 5950, 5900, 5725, 5800} {
		scores.Scores = append(scores.Scores,
			meeting.Score{Unit: Unit(i + 1), Criterion: "c1", Stage: meeting.SelfScored, Points: points(6000)},
			meeting.Score{Unit: Unit(i + 1), Criterion: "c1", Stage: meeting.CrossChecked, Points: points(p)},
			meeting.Score{Unit: Unit(i + 1), Criterion: "c2", Stage: meeting.SelfScored, Points: points(3800)})
	}
	scores.Scores = append(scores.Scores,
		meeting.Score{Unit: Unit(2), Criterion: "c4", Stage: meeting.CrossChecked, Points: points(50)})
	return append(bodies[:len(bodies):len(bodies)],
		meeting.CriteriaSet{Criteria: []meeting.Criterion{
			{ID: "c1", Name: "Thực hiện nhiệm vụ chính trị, chuyên môn", Max: 6000},
			{ID: "c2", Name: "Xây dựng Đảng, chính quyền, đoàn thể", Max: 4000},
			{ID: "c3", Name: "Sáng kiến, mô hình mới", Kind: meeting.Bonus, Max: 500},
			{ID: "c4", Name: "Chậm báo cáo", Kind: meeting.Penalty},
		}},
		scores,
		meeting.Registered{Registrations: []meeting.NewRegistration{
			{ID: "g-1", Title: Ministry, Unit: Unit(1)},
			{ID: "g-2", Title: Ministry, Unit: Unit(2)},
			{ID: "g-3", Title: Ministry, Unit: Unit(4), Name: "Phòng Tổng hợp"},
			{ID: "g-4", Title: Government, Unit: Unit(3)},
		}},
		meeting.RegistrationRuled{Registration: "g-2", Struck: true, Reason: "chậm nộp báo cáo quá 30 ngày"})
}

// List is a list of units as it is read from a file.
func List(lines ...[]string) roster.Roster {
	sheet := roster.Sheet{Name: "Sheet1"}
	for i, cells := range lines {
		sheet.Lines = append(sheet.Lines, roster.Line{Number: i + 1, Cells: cells})
	}
	r, err := roster.Find([]roster.Sheet{sheet}, "")
	if err != nil && !errors.Is(err, roster.ErrNoHeader) && !errors.Is(err, roster.ErrNoRows) {
		panic(err) // a fault of the test
	}
	return r
}

// Head is that of a list of units.
var Head = []string{"STT", "Đơn vị", "Người đại diện", "Chức vụ", "Điện thoại", "Tổng điểm"}

// fileLines are lists of units by where people keep them: of two units one is wrong in it, and a new one.
var fileLines = map[string][][]string{
	"/nhà/Danh sách đơn vị 2020.xlsx": {
		Head,
		{"1", "Văn phòng Bộ", "ông Nguyễn Văn An", "Chánh Văn phòng", "024 1080", "97,5"},
		{"2", "Thanh tra Bộ", "bà Lê Thị Bình", "Chánh Thanh tra", "gọi sau", "96"},
		{"3", "Vụ Tổ chức cán bộ", "ông Trần Văn Cường", "Vụ trưởng", "", "chín mươi"},
		{"4", "Báo Pháp luật Việt Nam", "bà Đỗ Thị Dung", "Tổng Biên tập", "0912 345 678", "95,25"},
		{"", "Tổng cộng", "", "", "", "386"},
	},
	"/nhà/tải về/danh-sach-cu.csv": {Head, {"1", "Văn phòng Bộ", "", "", "", ""}},
}

// someFiles are those lists as they are read, unless a story has its own.
func someFiles() map[string]roster.Roster { return maps.Clone(readFiles()) }

var readFiles = sync.OnceValue(func() map[string]roster.Roster {
	out := map[string]roster.Roster{}
	for path, lines := range fileLines {
		out[path] = List(lines...)
	}
	return out
})

// SixUnits is a cluster of six at which four fifths of the members decide: one flag by secret ballot for which three
// stand, and one commendation by roll call on which a unit does not vote on itself.
func SixUnits() []meeting.Body {
	flag := Conference(6).Titles[0]
	flag.Rule.Threshold, flag.Rule.Strict = tally.Fraction{Num: 4, Den: 5}, false
	flag.Rule.Quota, flag.Rule.Marks = 1, 2
	open := meeting.NewTitle{ID: "t-open", Name: "Tập thể Lao động tiên tiến", Rule: flag.Rule}
	open.Rule.Method, open.Rule.Recuse, open.Rule.Marks = meeting.RollCallVote, true, 0
	return append(Nominated(6, 6, 3), meeting.TitleChanged{NewTitle: flag}, meeting.TitleAdded{NewTitle: open},
		meeting.Nominated{Title: "t-open", NewNominee: meeting.NewNominee{ID: "y1", Unit: Unit(1)}},
		meeting.NominationsClosed{Title: "t-open"})
}

// GiaoBan is a staff meeting of four persons as its kind has it, before it begins.
func GiaoBan(tb testing.TB) []meeting.Body {
	tb.Helper()
	n := 0
	id := func() meeting.ID { n++; return meeting.ID(fmt.Sprintf("t-%d", n)) }
	for _, kind := range meeting.Templates() {
		if kind.Key != "giao-ban-thang" {
			continue
		}
		set := kind.For("Sở Ngoại vụ").Setup(2020, Start, id)
		set.Info.Title, set.Info.Start, set.Info.Place = "Họp giao ban tháng 12", Start, "Phòng họp tầng 2"
		for _, p := range []meeting.Person{
			{Honorific: "ông", Name: "Trần Văn An", Office: "Giám đốc"},
			{Honorific: "bà", Name: "Nguyễn Thị Hạnh", Office: "Trưởng phòng Tổ chức"},
			{Honorific: "ông", Name: "Lê Văn Bình", Office: "Trưởng phòng Kế hoạch"},
			{Honorific: "bà", Name: "Hồ Thị Giang", Office: "Chuyên viên"},
		} {
			set.Units = append(set.Units, meeting.NewUnit{
				ID: id(), Name: p.Name, Representative: meeting.Person{Honorific: p.Honorific, Office: p.Office},
			})
		}
		set.Officers = []meeting.Officer{
			{
				ID:     id(),
				Role:   meeting.Chair,
				Person: meeting.Person{Honorific: "ông", Name: "Trần Văn An", Office: "Giám đốc"},
			},
		}
		return []meeting.Body{meeting.Created{Setup: set}}
	}
	tb.Fatal("there is no staff meeting")
	return nil
}

// Queued is where two units are in the queue for five minutes and for one.
func Queued() []meeting.Body {
	return append(Begun(5, 5),
		meeting.ItemBegun{Item: Item(3)},
		meeting.SpeechQueued{
			NewSpeech: meeting.NewSpeech{
				ID: "s1", Unit: Unit(1), Speaker: "Văn phòng Bộ", Topic: "Phong trào chuyên đề", Seconds: 300,
			},
		},
		meeting.SpeechQueued{
			NewSpeech: meeting.NewSpeech{ID: "s2", Unit: Unit(2), Speaker: "Vụ Tổ chức cán bộ", Seconds: 60},
		})
}

// Honoured is where a deputy minister, who is a guest, is to speak; his topic and a limit stand in the queue.
func Honoured() []meeting.Body {
	return append(Begun(5, 5),
		meeting.GuestAdded{
			Guest: meeting.Guest{
				ID:     "g3",
				Person: meeting.Person{Honorific: "đồng chí", Name: "Phan Chí Hiếu", Office: "Thứ trưởng Bộ Tư pháp"},
			},
		},
		meeting.ItemBegun{Item: Item(3)},
		meeting.SpeechQueued{
			NewSpeech: meeting.NewSpeech{
				ID:      "s1",
				Speaker: "đồng chí Phan Chí Hiếu, Thứ trưởng Bộ Tư pháp",
				Topic:   "Phát biểu chỉ đạo",
				Seconds: 300,
			},
		})
}

// Ruled is a meeting of five at which three stand for the ministry's flag under a rule changed so.
func Ruled(change func(*meeting.Rule)) []meeting.Body {
	title := Conference(5).Titles[0]
	title.Rule.Quota, title.Rule.Marks = 1, 2
	change(&title.Rule)
	return append(Nominated(5, 5, 3), meeting.TitleChanged{NewTitle: title})
}

// Tied is a counted round at which the first two of three have four votes each for one seat.
func Tied(t testing.TB) []meeting.Body {
	t.Helper()
	bodies := append(Ruled(func(*meeting.Rule) {}), meeting.RoundOpened{ID: "r1", Title: Ministry},
		meeting.PapersIssued{Round: "r1", Issued: 5})
	for _, p := range []string{"aa-", "aa-", "aa-", "aa-", "--a"} {
		bodies = append(bodies, meeting.PaperSealed{Round: "r1", Marks: Marks(p)})
	}
	return bodies
}

// Committee is a British one of five persons, of whom the first are there.
func Committee(present int) []meeting.Body {
	return With(Begun(5, present), func(s *meeting.Setup) {
		s.Info.Form.Persons, s.Info.Locale = true, meeting.Locale{Language: meeting.Britain}
		for i, called := range []string{
			"Ruth Pemberton", "Priya Nair", "Peter Ashdown", "Helen Carter", "Joan Whitby",
		} {
			s.Units[i].Name, s.Units[i].Representative = called, meeting.Person{}
		}
	})
}
