package polling

import (
	"strings"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/paper/document"
	"thuky/meeting/tally"
)

func TestWrappedLineCount(t *testing.T) {
	for _, c := range []struct {
		text    string
		letters int
		want    int
	}{
		{"", 10, 1},
		{"một hai ba", 10, 1},
		{"một hai ba", 9, 2},
		{"một hai ba", 3, 3},
		{"dàidàidàidài", 5, 3},
		{"a dàidàidàidài", 5, 4},
		{"x", 0, 1},
	} {
		if got := wrappedLineCount(c.text, c.letters); got != c.want {
			t.Errorf("%q in lines of %d letters: %d, want %d", c.text, c.letters, got, c.want)
		}
	}
}

// TestBallotPaper_PrintedPages checks that there are full pages for all members
// and one spare, that more candidates mean fewer ballot papers per page, and
// that all pages are cut alike.
func TestBallotPaper_PrintedPages(t *testing.T) {
	last, seen := 4, map[int]bool{}
	for _, count := range []int{1, 2, 4, 8, 9, 14, 40} {
		s := ballotPaper{writer: newWriter(meetingOfFive(t)), final: true}
		s.election = s.M.Elections[0]
		s.rule = s.election.Rule.Rule
		for i := range count {
			s.names = append(s.names, meeting.Candidate{Name: strings.Repeat("Sở ", 1+i%3), Unit: "a"})
		}
		g := s.choosePageGrid()
		perSheet := g.across * g.down
		seen[perSheet] = true
		if perSheet > last || perSheet < 1 || g.rowHeight < 1 {
			t.Errorf("%d names: %d to a sheet, after %d", count, perSheet, last)
		}
		last = perSheet
		sheets := (len(s.M.Units)+perSheet-1)/perSheet + 1
		cut, tables, breaks := 0, 0, 0
		for _, b := range s.printedPages() {
			switch b := b.(type) {
			case document.Sheet:
				cut++
				if b.Across != g.across || b.Down != g.down || len(b.Paper) != 2 {
					t.Errorf("%d names: a sheet of %d by %d, the grid is %+v", count, b.Across, b.Down, g)
				}
			case document.Table:
				tables++
			case document.Break:
				breaks++
			}
		}
		valid := cut == sheets && tables+breaks == 0
		if perSheet == 1 {
			valid = tables == 2*sheets && breaks == sheets-1 && cut == 0
		}
		if !valid {
			t.Errorf("%d names: %d sheets to cut, %d tables, %d new pages; %d sheets of %d", count, cut, tables, breaks,
				sheets, perSheet)
		}
	}
	if !seen[4] || !seen[2] || !seen[1] {
		t.Errorf("got layouts %v, want 4, 2 and 1 per page", seen)
	}
}

// meetingOfFive returns a Vietnamese conference of five members, with one award
// of two seats.
func meetingOfFive(t *testing.T) *meeting.Meeting {
	t.Helper()
	rule := meeting.Rule{Method: meeting.SecretPapers, Rule: tally.Default(tally.Members)}
	rule.Quota, rule.Marks = 2, 2
	start := time.Date(2024, 12, 5, 8, 0, 0, 0, meeting.Zone)
	setup := meeting.Setup{
		Info: meeting.Info{
			Title: "Hội nghị tổng kết năm 2024", Organisation: "Cụm thi đua số 5", Year: 2024, Start: start,
			Head: "Trưởng Cụm", Deputy: "Phó Trưởng Cụm", Quorum: tally.Fraction{Num: 2, Den: 3},
		},
		Items:     []meeting.NewItem{{ID: "vote", Name: "Bỏ phiếu", Type: meeting.Balloting}},
		Elections: []meeting.NewElection{{ID: "flag", Name: "Cờ thi đua", Rule: rule}},
	}
	for _, id := range []meeting.ID{"a", "b", "c", "d", "e"} {
		setup.Units = append(setup.Units, meeting.NewUnit{ID: id, Name: "Sở " + string(id)})
	}
	m := &meeting.Meeting{}
	e, err := m.Decide(meeting.Created{Setup: setup}, start, start, "secretary")
	if err == nil {
		err = m.Apply(e)
	}
	if err != nil {
		t.Fatal(err)
	}
	return m
}
