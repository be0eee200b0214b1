package papertest

import (
	"strings"
	"testing"
	"time"

	"golang.org/x/text/unicode/norm"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/tally"
)

// Meeting drives a meeting in a test, and checks its minutes.
type Meeting struct {
	T   *testing.T
	M   *meeting.Meeting
	Day time.Time // midnight in the meeting's time zone

	AfterEvent     func(*Meeting)  // if not nil, called after every event
	ProofreadLines map[string]bool // lines that proofreadEnglish has already checked
}

// NewMeeting returns a Vietnamese conference of five members that has not
// begun. It has four items, and one award with two seats. Each change edits its
// setup.
func NewMeeting(t *testing.T, change ...func(*meeting.Setup)) *Meeting {
	t.Helper()
	rule := meeting.Rule{Method: meeting.SecretPapers, Rule: tally.Default(tally.Members)}
	rule.Quota, rule.Marks = 2, 2

	s := meeting.Setup{
		Info: meeting.Info{
			Title:        "Hội nghị tổng kết năm 2024",
			Organisation: "Cụm thi đua số 5",
			Year:         2024,
			Start:        Time(8, 0),
			Head:         "Trưởng Cụm",
			Deputy:       "Phó Trưởng Cụm",
			Quorum:       tally.Fraction{Num: 2, Den: 3},
			Letterhead:   meeting.Letterhead{Symbol: "BB-CTĐ5"},
		},
		Items: []meeting.NewItem{
			{ID: "roll", Name: "Điểm danh", Type: meeting.RollCall},
			{ID: "talk", Name: "Thảo luận", Type: meeting.Discussion},
			{ID: "vote", Name: "Bỏ phiếu", Type: meeting.Balloting},
			{ID: "rest", Name: "Việc khác", Type: meeting.Other},
		},
		Elections: []meeting.NewElection{{ID: "flag", Name: "Cờ thi đua", Rule: rule}},
		Officers: []meeting.Officer{
			{ID: "teller", Role: meeting.Teller, Person: meeting.Person{Office: "Đại diện Sở E"}},
		},
	}
	for _, id := range []meeting.ID{"a", "b", "c", "d", "e"} {
		s.Units = append(s.Units, meeting.NewUnit{
			ID: id, Name: "Sở " + strings.ToUpper(string(id)),
			Representative: meeting.Person{Honorific: "bà", Name: "Lê " + strings.ToUpper(string(id))},
		})
	}
	for _, f := range change {
		f(&s)
	}

	h := &Meeting{t, &meeting.Meeting{}, Time(0, 0), nil, nil}
	h.At(7, 0, meeting.Created{Setup: s})
	return h
}

// CallRoll marks all five members present, and runs the roll call until 8:05.
func (h *Meeting) CallRoll() *Meeting {
	return h.At(7, 55, meeting.UnitsMarked{Units: []meeting.ID{"a", "b", "c", "d", "e"}, Status: meeting.Present}).
		At(8, 0, meeting.ItemBegun{Item: "roll"}).At(8, 5, meeting.ItemFinished{Item: "roll"})
}

// NominateFour nominates four members and closes the list.
func (h *Meeting) NominateFour() *Meeting {
	for i, u := range []meeting.ID{"a", "b", "c", "d"} {
		h.At(8, 10, meeting.Nominated{
			Election: "flag",
			ID:       meeting.ID("n-" + string(u)), Unit: u, By: []string{"", "Sở E", "", ""}[i],
		})
	}
	return h.At(8, 11, meeting.NominationsClosed{Election: "flag"})
}

// EnterBallots opens a round on the award and enters the given ballot papers.
func (h *Meeting) EnterBallots(hour int, id meeting.ID, papers ...string) *Meeting {
	h.At(hour, 0, meeting.RoundOpened{ID: id, Election: "flag"}, meeting.PapersIssued{Round: id, Issued: len(papers)})
	for _, p := range papers {
		h.At(hour, 10, meeting.PaperSealed{Round: id, Marks: h.ParseMarks(p)})
	}
	return h
}

// ParseMarks parses the marks of a ballot paper, such as "1100".
func (h *Meeting) ParseMarks(s string) tally.Marks {
	h.T.Helper()
	var marks tally.Marks
	if err := marks.UnmarshalText([]byte(s)); err != nil {
		h.T.Fatal(err)
	}
	return marks
}

// Declare declares the result of a round at the given time.
func (h *Meeting) Declare(hour, min int, id meeting.ID, reason string) *Meeting {
	h.T.Helper()
	b, err := h.M.Declare(h.M.Round(id), reason)
	if err != nil {
		h.T.Fatal(err)
	}
	return h.At(hour, min, b)
}

// At records the events at the given time of the meeting's day.
func (h *Meeting) At(hour, min int, bodies ...meeting.Body) *Meeting {
	h.T.Helper()
	at := h.Day.Add(time.Duration(hour)*time.Hour + time.Duration(min)*time.Minute)
	for _, b := range bodies {
		e, err := h.M.Decide(b, at, at, "secretary")
		if err == nil {
			err = h.M.Apply(e)
		}
		if err != nil {
			h.T.Fatalf("%s: %v", b.Kind(), err)
		}
		if _, created := b.(meeting.Created); created {
			h.T.Cleanup(h.checkAllLayouts)
			h.T.Cleanup(h.checkConciseMinutes)
		}
		if h.AfterEvent != nil {
			h.AfterEvent(h)
		}
	}
	return h
}

// Time returns a time on the day of the conference of [NewMeeting].
func Time(hour, min int) time.Time { return time.Date(2024, 12, 5, hour, min, 0, 0, meeting.Zone) }

// WantMinutes checks that the minutes are in NFC and contain each string in
// want, in order.
func (h *Meeting) WantMinutes(want ...string) *Meeting {
	h.T.Helper()
	d := paper.Minutes(h.M)
	if !norm.NFC.IsNormalString(strings.Join(BodyLines(d), "\n")) {
		h.T.Error("the text is not in NFC")
	}
	WantInOrder(h.T, d, want...)
	return h
}

// WantNotInMinutes checks that the minutes contain none of words.
func (h *Meeting) WantNotInMinutes(words ...string) *Meeting {
	h.T.Helper()
	text := strings.Join(BodyLines(paper.Minutes(h.M)), "\n")
	for _, s := range words {
		if strings.Contains(text, s) {
			h.T.Errorf("unexpected %q in\n%s", s, text)
		}
	}
	return h
}

// MustParseMarks is like [Meeting.ParseMarks], for a test without a meeting.
func MustParseMarks(t *testing.T, s string) tally.Marks {
	t.Helper()
	return (&Meeting{T: t}).ParseMarks(s)
}
