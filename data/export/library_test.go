package export_test

import (
	"io"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"thuky/data/export"
	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/tally"
)

// hasType compiles only if its argument is assignable to T.
func hasType[T any](T) {}

// This function uses every Go name that library.md and its examples show, with its
// type. A change that stops it from compiling breaks a compatibility promise.
func _(m *meeting.Meeting, count *tally.Count, v tally.Verdict, e meeting.Event, d paper.Document) {
	// Counting ballot papers.
	hasType[func(tally.Base) tally.Rule](tally.Default)
	hasType[func(string, tally.Rule, tally.Heads, []string) (*tally.Count, error)](tally.New)
	hasType[func(string, tally.Rule, tally.Heads, []string, tally.Totals) (tally.Verdict, error)](tally.OfTotals)
	hasType[func(tally.Paper) (string, error)](count.Add)
	hasType[func() tally.Verdict](count.Verdict)
	_ = []tally.Base{tally.Returned, tally.Cast}
	_ = tally.Rule{Quota: 2, Marks: 2, Weighted: true, Paper: tally.Cumulative}
	_ = tally.Rule{Threshold: tally.Fraction{Num: 3, Den: 4}, Strict: false}
	_ = tally.Heads{Issued: new(5)}
	_ = tally.Paper{Serial: "1", Marks: tally.Marks{tally.Agree, tally.None}, Votes: 1, Amounts: []tally.Weight{1}}
	_ = tally.Totals{Returned: 1, Valid: 1, Names: []tally.Votes{{Agree: 1, Disagree: 0, None: 0}}}
	_, _, _ = v.Status, v.Elected, v.Votes
	n := v.Names[0]
	_, _, _, _, _ = n.Name, n.Agree, n.Base, n.Needed, n.Passes
	_ = []error{tally.ErrRule, tally.ErrNames, tally.ErrPaper, tally.ErrTotals}

	// Keeping a meeting record.
	hasType[func([]meeting.Body, time.Time, string) ([]meeting.Event, error)](meeting.Begin)
	hasType[func([]meeting.Event) (*meeting.Meeting, error)](meeting.Fold)
	hasType[func(meeting.Body, time.Time, time.Time, string) (meeting.Event, error)](m.Decide)
	hasType[func(meeting.Event) error](m.Apply)
	hasType[func(meeting.Body, time.Time) error](m.Check)
	hasType[func(meeting.ID) *meeting.Round](m.Round)
	hasType[func(*meeting.Round, string) (meeting.RoundDeclared, error)](m.Declare)
	hasType[func(*meeting.Meeting, meeting.Method) meeting.RoundOpened](meeting.RoundOpened{}.By)
	hasType[func(time.Time, *time.Location) meeting.Info](meeting.Info{}.WithStart)
	hasType[func(string) meeting.Info](meeting.Info{}.WithTitle)
	hasType[func(int) string](meeting.Info{}.YearName)
	hasType[func() []byte](e.Encode)
	hasType[string](meeting.SecretarySeat)
	hasType[error](meeting.ErrUnitsFixed)
	_, _, _ = e.Seq, e.Kind, m.Round("motion").Verdict.Names
	setup := meeting.EnglishTemplates()[0].Setup(2026, time.Time{}, func() meeting.ID { return "id" })
	setup.Units = []meeting.NewUnit{{ID: "ann", Name: "Ann"}}
	_ = []meeting.Body{
		meeting.Created{Setup: setup},
		meeting.UnitsMarked{Units: []meeting.ID{"ann"}, Status: meeting.Present},
		meeting.UnitRemoved{Unit: "ann"},
		meeting.ItemBegun{Item: setup.Items[0].ID},
		meeting.RoundOpened{ID: "motion", Question: "That it be so", Rule: new(meeting.MotionRule())},
		meeting.TotalsEntered{Round: "motion", Totals: tally.Totals{}},
		meeting.MinutesSigned{},
		meeting.MinutesStyleSet{},
	}

	// Editing the minutes.
	hasType[func([]paper.Section, []paper.SectionState) (meeting.MinutesEdited, bool)](paper.DiffMinutes)
	hasType[func(*meeting.Meeting) []meeting.Body](paper.Sign)

	// Writing documents.
	type progress = func(paper string, done, total int)
	hasType[func(*meeting.Meeting, string, []string, []string, progress) ([]string, []paper.Kind, error)](
		export.Office{}.Meeting)
	hasType[func(io.Writer, paper.Document) error](export.PDF)
	hasType[func(paper.Document) []string](export.Pages)
	hasType[func(paper.Document) error](export.CheckGlyphs)
	hasType[error](&export.GlyphError{})
	hasType[time.Time](d.Recorded)
}

// TestLibrary_EveryNameInManualIsUsed checks that the function above keeps up with
// the names that library.md quotes.
func TestLibrary_EveryNameInManualIsUsed(t *testing.T) {
	page, err := os.ReadFile("../../tui/docs/developing/library.md")
	if err != nil {
		t.Fatal(err)
	}
	source, err := os.ReadFile("library_test.go")
	if err != nil {
		t.Fatal(err)
	}

	quoted := regexp.MustCompile("`\\*?((?:\\w+\\.)*[A-Z]\\w*)`").FindAllStringSubmatch(string(page), -1)
	if len(quoted) == 0 {
		t.Fatal("library.md quotes no Go names")
	}
	for _, match := range quoted {
		if strings.HasPrefix(match[1], "errors.") {
			continue
		}
		for name := range strings.SplitSeq(match[1], ".") {
			if !regexp.MustCompile(`\b` + name + `\b`).Match(source) {
				t.Errorf("library.md shows %s, which this file does not use", match[1])
			}
		}
	}
}
