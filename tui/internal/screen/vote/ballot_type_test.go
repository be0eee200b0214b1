package vote_test

import (
	"fmt"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// useLevels changes a rule so that its ballot paper has three levels.
func useLevels(r *meeting.Rule) { r.Rule = levelsOnTest.Apply(r.Rule) }

// issued returns the events that open the vote and issue n ballot papers.
func issued(n int) []meeting.Body {
	return []meeting.Body{
		meeting.RoundOpened{ID: "r1", Title: story.MinistryAward}, meeting.PapersIssued{Round: "r1", Issued: n},
	}
}

// wantInDocuments fails the test unless the documents contain each text. Table
// rows appear as "[cell cell …]".
func wantInDocuments(t *testing.T, documents []paper.Document, texts ...string) {
	t.Helper()
	all := fmt.Sprint(documents)
	for _, want := range texts {
		if !strings.Contains(all, want) {
			t.Errorf("the documents lack %q\n%s", want, all)
		}
	}
}

// openStation starts a device with the given role on the meeting of s.
func openStation(s *story.Story, role string) *story.Story {
	station := tui.Station{Role: role, Name: "Lan", ReconnectCode: "12345678"}
	device := &story.Story{T: s.T, Backend: s.Backend, Clock: s.Clock}
	device.Run(tui.NewStationBackend(s.Backend, station),
		tui.Options{MeetingID: story.MeetingID, Station: &station, Now: s.Now, Theme: "dark"})
	return device
}

func TestBallotType_WorksFromRuleToDocuments(t *testing.T) {
	s := story.Open(t, story.Nominated(5, 5, 3)).Press("4")
	s.Find("cách ghi phiếu")
	s.Press("right", "right", "ctrl+s")
	s.Assert(levelsOnTest.Matches(s.M().Titles[0].Rule.Rule), "the rule is %+v", s.M().Titles[0].Rule)
	wantInDocuments(t, paper.Ballots(s.M())[:1], "Mỗi dòng chọn một mức.", "hai tên mức cao", "{Cao ", "{Thấp ")
	wantInDocuments(t, paper.TallySheets(s.M())[:1], "Mỗi mức được chọn thì gạch một ô vuông.", "[  Vừa □")
	wantInDocuments(t, paper.BlankCounts(s.M())[:1], "tên để trống tính mức vừa", "{Vừa ")

	s.IssuePapers("5")
	enterAndCorrectLevels(s)
	recountLevelsOnDevice(s)

	s.Press("enter", "enter")
	s.Assert(s.M().Rounds[0].State == meeting.Declared, "the result was not declared")
	names := meeting.Names(s.M().Rounds[0].Candidates)
	s.WantRow("Cao", "Vừa", "Thấp")
	s.WantRow("Xem xét lại", "0", "1", "3")
	s.WantRoom("result", "✓ "+names[0]+": Giữ chức 3 · 1 · 0", "Cao · Vừa · Thấp")

	rows := []string{"[1 " + names[0] + " 3 1 0 60% Giữ chức]", "[3 " + names[2] + " 0 1 3 0% Xem xét lại]"}
	wantInDocuments(t, []paper.Document{paper.Minutes(s.M())}, rows...)
	wantInDocuments(t, paper.Counts(s.M()), append(rows, "hai tên mức cao", "lần thứ nhất Vừa, lần thứ hai Thấp")...)
	wantInDocuments(t, paper.Logs(s.M()),
		append(rows, "L1 là mức cao", "[1 L1 L2 L3 ", "trước ghi Vừa, sửa thành Thấp")...)
}

// enterAndCorrectLevels enters five ballot papers and corrects the second.
func enterAndCorrectLevels(s *story.Story) {
	s.Want("gõ mức của từng tên")
	s.Press("1", "2", "3").Want("hợp lệ, các mức 123", "[1]", "[3]")
	s.Press("enter", "1", "enter") // the other names are implied
	s.Press("1", "1").Want("hai tên mức cao")
	s.Press("enter", "enter").Want("Phiếu số 4 toàn mức vừa?")
	s.EnterPapers("213", "122")
	s.Press("pgup", "pgup", "pgup", "pgup", "down", "down", "3", "enter")
	s.Fill("đọc nhầm")
	picture, _ := s.App.RoomPicture()
	s.Assert(picture.State == "counting" && picture.Rows[2].Value == "0 · 1 · 3", "the slide is\n%s", picture)
}

// recountLevelsOnDevice counts the papers again on a teller's device, misreads
// the last one, and settles the difference on the secretary's screen.
func recountLevelsOnDevice(s *story.Story) {
	teller := openStation(s, meeting.TellerSeat)
	teller.Press("enter", "down", "enter") // the papers are numbered
	teller.EnterPapers("123", "123", "11", "213", "123")
	teller.Press("enter")

	s.Restart()
	s.Press("5", "enter").Want("Lần một: 122", "Lần hai: 123")
	s.Press("enter")
	s.Fill("đã xem lại phiếu")
	s.Press("ctrl+r")
}

func TestBallotType_AppearsInStrip(t *testing.T) {
	s := story.OpenMirrored(t, append(story.WithRule(useLevels), issued(5)...)).Press("5", "enter")
	s.WantStrip("Các mức", "gõ mức của từng tên")
	s.Press("2", "1").WantStrip("› 21.", "hợp lệ, các mức 212")
	s.Press("enter").WantStrip("212 ✓")
	s.EnterPapers("123", "123", "123", "123")
	s.Declare()
	s.WantRow("Xem xét lại", "0 · 1 · 4")
}

func TestBallotType_TakesTellersTotals(t *testing.T) {
	byTotals := func(r *meeting.Rule) { useLevels(r); r.Method = meeting.SecretTotals }
	s := story.Open(t, append(story.InEnglish(t, story.WithRule(byTotals)), issued(5)...))
	s.Press("5", "enter", "enter")
	s.WantNot(text.BlankPapers[lang.Vietnamese])
	s.Want("Số phiếu cao, vừa và thấp.")
	s.Fill("5", "0", story.Keep, "4 1 0", "1 4 0", "0 1 4")
	s.Declare()
	wantInDocuments(t, []paper.Document{paper.Minutes(s.M())}, "{High ", " 4 1 0 80% Stays]", " 0 1 4 0% Review]")
}

func TestBallotType_TakesListOfCandidateNumbers(t *testing.T) {
	title := story.Conference(13).Titles[0]
	title.Rule.Rule = ranksOnTest.Apply(title.Rule.Rule)
	s := story.Open(t, append(story.Nominated(13, 13, 12), meeting.TitleChanged{NewTitle: title}))
	s.IssuePapers("13")
	s.Press("1", "2", "1", "space", "2").Want("[1]", "[2]", "[3]")
	s.Press("enter")
	marks := s.M().Rounds[0].Papers[0].Marks
	s.Assert(marks[11] == high && marks[0] == medium && marks[1] == low, "12, 1, 2 were entered as %v", marks)
}

func TestBallotType_ShowsStages(t *testing.T) {
	inStages := func(r *meeting.Rule) { r.Rule = stagedOnTest.Apply(r.Rule) }
	s := story.Open(t, append(story.WithRule(inStages), issued(3)...)).Press("5", "enter")
	s.EnterPapers("123", "123", "213")
	s.Declare()
	s.Want("Định mức là 3", "Không ai bị loại.")
	s.WantNot("Cần ")
	s.Press("right", "right").Want("Vòng 2/2: mức vừa", "Cộng mức vừa.", "+2")
	s.WantRoom("result", "Vụ Tổ chức cán bộ 3 (+2)", "Vòng 2/2: mức vừa")
	s.Press("right").Want("Định mức là 3")
	wantInDocuments(t, paper.Counts(s.M()),
		"kiểm hai vòng, cần trên", "Định mức là 3.", "{Vòng 2: mức vừa ", " 1 3 (+2)]", "Cộng mức vừa.",
		"Không ai bị loại.")
}
