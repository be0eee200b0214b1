package paper

import (
	"cmp"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/text/unicode/norm"

	"thuky/meeting"
	"thuky/meeting/tally"
)

// testMeeting drives a meeting in a test, and checks its minutes.
type testMeeting struct {
	t   *testing.T
	m   *meeting.Meeting
	day time.Time // midnight in the meeting's time zone

	afterEvent     func(*testMeeting) // if not nil, called after every event
	proofreadLines map[string]bool    // lines that proofreadEnglish has already checked
}

// newTestMeeting returns a Vietnamese conference of five members that has not
// begun. It has four items, and one award with two seats. Each change edits its
// setup.
func newTestMeeting(t *testing.T, change ...func(*meeting.Setup)) *testMeeting {
	t.Helper()
	rule := meeting.Rule{Method: meeting.SecretPapers, Rule: tally.Default(tally.Members)}
	rule.Quota, rule.Marks = 2, 2
	s := meeting.Setup{
		Info: meeting.Info{
			Title:      "Hội nghị tổng kết năm 2024",
			Cluster:    "Cụm thi đua số 5",
			Year:       2024,
			Start:      testTime(8, 0),
			Head:       "Trưởng Cụm",
			Deputy:     "Phó Trưởng Cụm",
			Quorum:     tally.Fraction{Num: 2, Den: 3},
			Letterhead: meeting.Letterhead{Symbol: "BB-CTĐ5"},
		},
		Items: []meeting.NewItem{
			{ID: "roll", Name: "Điểm danh", Part: meeting.RollCall},
			{ID: "talk", Name: "Thảo luận", Part: meeting.Discussion},
			{ID: "vote", Name: "Bỏ phiếu", Part: meeting.Balloting},
			{ID: "rest", Name: "Việc khác", Part: meeting.Other},
		},
		Titles: []meeting.NewTitle{{ID: "flag", Name: "Cờ thi đua", Rule: rule}},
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
	h := &testMeeting{t, &meeting.Meeting{}, testTime(0, 0), nil, nil}
	h.at(7, 0, meeting.Created{Setup: s})
	return h
}

// callRoll marks all five members present, and runs the roll call until 8:05.
func (h *testMeeting) callRoll() *testMeeting {
	return h.at(7, 55, meeting.UnitsMarked{Units: []meeting.ID{"a", "b", "c", "d", "e"}, Status: meeting.Present}).
		at(8, 0, meeting.ItemBegun{Item: "roll"}).at(8, 5, meeting.ItemFinished{Item: "roll"})
}

// nominateFour nominates four members and closes the list.
func (h *testMeeting) nominateFour() *testMeeting {
	for i, u := range []meeting.ID{"a", "b", "c", "d"} {
		h.at(8, 10, meeting.Nominated{
			Title: "flag",
			NewNominee: meeting.NewNominee{
				ID: meeting.ID("n-" + string(u)), Unit: u, By: []string{"", "Sở E", "", ""}[i],
			},
		})
	}
	return h.at(8, 11, meeting.NominationsClosed{Title: "flag"})
}

// enterBallots opens a round on the award and enters the given ballot papers.
func (h *testMeeting) enterBallots(hour int, id meeting.ID, papers ...string) *testMeeting {
	h.at(hour, 0, meeting.RoundOpened{ID: id, Title: "flag"}, meeting.PapersIssued{Round: id, Issued: len(papers)})
	for _, p := range papers {
		h.at(hour, 10, meeting.PaperSealed{Round: id, Marks: h.parseMarks(p)})
	}
	return h
}

func (h *testMeeting) parseMarks(s string) tally.Marks {
	h.t.Helper()
	var marks tally.Marks
	if err := marks.UnmarshalText([]byte(s)); err != nil {
		h.t.Fatal(err)
	}
	return marks
}

func (h *testMeeting) declare(hour, min int, id meeting.ID, reason string) *testMeeting {
	h.t.Helper()
	b, err := h.m.Declare(h.m.Round(id), reason)
	if err != nil {
		h.t.Fatal(err)
	}
	return h.at(hour, min, b)
}

// at records the events at the given time of the meeting's day.
func (h *testMeeting) at(hour, min int, bodies ...meeting.Body) *testMeeting {
	h.t.Helper()
	at := h.day.Add(time.Duration(hour)*time.Hour + time.Duration(min)*time.Minute)
	for _, b := range bodies {
		e, err := h.m.Decide(b, at, at, "secretary")
		if err == nil {
			err = h.m.Apply(e)
		}
		if err != nil {
			h.t.Fatalf("%s: %v", b.Kind(), err)
		}
		if _, created := b.(meeting.Created); created {
			h.t.Cleanup(h.checkAllLayouts)
			h.t.Cleanup(h.checkConciseMinutes)
		}
		if h.afterEvent != nil {
			h.afterEvent(h)
		}
	}
	return h
}

func testTime(hour, min int) time.Time { return time.Date(2024, 12, 5, hour, min, 0, 0, meeting.Zone) }

// wantMinutes checks that the minutes are in NFC and contain each string in
// want, in order.
func (h *testMeeting) wantMinutes(want ...string) *testMeeting {
	h.t.Helper()
	text := strings.Join(bodyLines(Minutes(h.m)), "\n")
	if !norm.NFC.IsNormalString(text) {
		h.t.Error("the text is not in NFC")
	}
	rest := text
	for _, s := range want {
		_, after, ok := strings.Cut(rest, s)
		if !ok {
			h.t.Fatalf("%q is missing or out of order in\n%s", s, text)
		}
		rest = after
	}
	return h
}

func (h *testMeeting) wantNotInMinutes(words ...string) *testMeeting {
	h.t.Helper()
	text := strings.Join(bodyLines(Minutes(h.m)), "\n")
	for _, s := range words {
		if strings.Contains(text, s) {
			h.t.Errorf("unexpected %q in\n%s", s, text)
		}
	}
	return h
}

// bodyLines returns the text of d's body, with a line for each block or table
// row.
func bodyLines(d Document) []string {
	var out []string
	join := func(runs []Run) string {
		var b strings.Builder
		for _, r := range runs {
			b.WriteString(r.Text)
		}
		return b.String()
	}
	for _, b := range d.Body {
		switch b := b.(type) {
		case Heading:
			out = append(out, strings.Repeat("#", b.Level)+" "+b.Text)
		case Paragraph:
			out = append(out, map[bool]string{true: "> "}[b.Quote]+join(b.Runs))
		case Item:
			out = append(out, strings.Repeat("  ", max(0, b.Level-1))+cmp.Or(b.Marker, "-")+" "+join(b.Runs))
		case Table:
			for _, row := range b.Rows {
				out = append(out, strings.Join(row, " | "))
			}
		case Plate:
			out = append(out, b.Name+" / "+b.Below)
		case Sheet:
			out = append(out, bodyLines(Document{Body: b.Paper})...)
		}
	}
	return slices.DeleteFunc(out, func(s string) bool { return s == "" })
}

func mustParseMarks(t *testing.T, s string) tally.Marks {
	t.Helper()
	return (&testMeeting{t: t}).parseMarks(s)
}

var update = flag.Bool("update", false, "rewrite the golden files")

// checkGolden compares d with the golden file testdata/name.txt, and checks its
// page layout.
func checkGolden(t *testing.T, name string, d Document) {
	t.Helper()
	checkGoldenText(t, name, dumpDocument(d))
	checkLayout(t, d)
}

func checkGoldenText(t *testing.T, name, got string) {
	t.Helper()
	testsWithGolden.Store(t, true)
	path := filepath.Join("testdata", name+".txt")
	if *update {
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(got), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(path)
	if err != nil {
		t.Fatalf("%v (go test -update writes it)", err)
	}
	if got != strings.ReplaceAll(string(want), "\r\n", "\n") {
		t.Errorf("%s differs:\n%s", path, got)
	}
}

// dumpDocument returns all the text and layout options of d, with a line for
// each block or table row.
func dumpDocument(d Document) string {
	out := []string{"file: " + d.File}
	for _, f := range []struct {
		set  bool
		word string
	}{
		{d.Draft, DraftMark.In(d.Lang)},
		{d.Landscape, "(landscape)"},
		{d.Unpaged, "(no page numbers)"},
		{d.Letter, "(Letter)"},
	} {
		if f.set {
			out = append(out, f.word)
		}
	}
	h := d.Letterhead
	out = append(out, h.Superior, h.Agency, h.Number, h.PlaceDate, d.Heading)
	out = append(append(out, d.Subject...), d.Notice)
	var blocks []Block
	for n, b := range d.Body {
		if s, ok := b.(Sheet); !ok {
			blocks = append(blocks, b)
		} else if n == 0 {
			blocks = append(append(blocks, s), s.Paper...)
		} else {
			blocks = append(blocks, Sheet{s.Across, s.Down, nil}) // omit the repeated content
		}
	}
	for _, b := range blocks {
		switch b := b.(type) {
		case Table:
			var heads []string
			for _, c := range b.Columns {
				heads = append(heads, c.Title)
			}
			out = append(out, b.Caption, "[ "+strings.Join(heads, " | ")+" ]"+strings.Repeat("^", int(b.Tall)))
			out = append(out, bodyLines(Document{Body: []Block{b}})...)
		case Sheet:
			out = append(out, fmt.Sprintf("=== sheet: %d x %d ===", b.Across, b.Down))
		case Break:
			out = append(out, "=== new page ===")
		default:
			out = append(out, bodyLines(Document{Body: []Block{b}})...)
		}
	}
	for _, s := range d.Signatures {
		out = append(out, "sign: "+strings.Join([]string{s.Office, s.Hint, s.Name}, " / "))
	}
	for _, r := range d.Receivers {
		out = append(out, "to: "+r)
	}
	for _, a := range d.Annexes {
		out = append(out, "=== annex: "+a.Title+" ===")
		out = append(out, strings.Split(dumpDocument(Document{Body: a.Body}), "\n")[1:]...)
	}
	var b strings.Builder
	for _, s := range out {
		if s != "" {
			b.WriteString(strings.TrimRight(s, " ") + "\n")
		}
	}
	return b.String()
}
