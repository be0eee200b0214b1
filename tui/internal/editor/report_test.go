package editor

import (
	"slices"
	"testing"

	"pgregory.net/rapid"

	"thuky/meeting"
	"thuky/meeting/paper"
)

var reportLines = []string{"Báo cáo một năm", "Cả ba đơn vị đăng ký đúng hạn.", "Kinh phí còn thiếu."}

// sessionWithReport returns a session whose second item has reportLines as an annex, between any
// paragraphs above and below. The first and third items have one paragraph each.
func sessionWithReport(t *testing.T, above, below []string) *session {
	s, edit := newSession(t), meeting.MinutesEdited{}
	write := func(key meeting.EntryKey, lines ...string) []meeting.EntryKey {
		if len(lines) == 0 {
			return nil
		}
		wording := meeting.EntryWording{Lines: lines}
		edit.Entries = append(edit.Entries, meeting.EntryEdit{Key: key, EntryWording: wording})
		return []meeting.EntryKey{key}
	}
	second := slices.Concat(write(meeting.TypedTextKey("above"), above...),
		write(meeting.AnnexedReportKey("report"), reportLines...), write(meeting.TypedTextKey("below"), below...))
	edit.Orders = []meeting.SectionOrder{
		{Section: meeting.ItemSection("one"), Keys: write(meeting.TypedTextKey("first"), "Đã nhận tài liệu.")},
		{Section: meeting.ItemSection("two"), Keys: second},
		{Section: meeting.ItemSection("three"), Keys: write(meeting.TypedTextKey("last"), "Không ai góp ý.")},
	}

	s.record(meeting.ItemBegun{Item: "two"}, meeting.ItemBegun{Item: "three"}, edit)
	s.Load(paper.MinutesSections(s.m), s.m.Head().Seq)
	return s
}

// goToEndOf puts the cursor at the end of the row with the given text.
func (s *session) goToEndOf(line string) {
	s.placeCursor(s.endOfRow(slices.IndexFunc(s.rows, func(r row) bool { return r.text == line })))
}

// wantAnnexed saves the minutes, and checks the lines of their annexed report.
func (s *session) wantAnnexed(t rapid.TB, want ...string) {
	t.Helper()
	s.checkStructure()
	s.save()

	var got []string
	for _, r := range s.rows {
		if r.key.IsAnnexedReport() && r.text != "" {
			got = append(got, r.text)
		}
	}
	if !slices.Equal(got, want) {
		t.Fatalf("the annex has %q, want %q, among %q", got, want, s.ownWords())
	}
}

func TestAnnexedReport_TakesNoParagraphFromAnotherItem(t *testing.T) {
	rapid.Check(t, func(r *rapid.T) {
		above := []string{"Cụm phó trình bày."}[:rapid.IntRange(0, 1).Draw(r, "above")]
		below := []string{"Hội nghị đã nghe."}[:rapid.IntRange(0, 1).Draw(r, "below")]
		s := sessionWithReport(t, above, below)
		paragraphs := slices.Concat(above, below, []string{"Đã nhận tài liệu.", "Không ai góp ý."})
		keyToReport := map[meeting.SectionID]string{
			meeting.ItemSection("one"): "ctrl+down", meeting.ItemSection("three"): "ctrl+up",
		}

		for range 10 {
			s.goToEndOf(rapid.SampledFrom(paragraphs).Draw(r, "paragraph"))
			switch key := keyToReport[s.cursorRow().section]; {
			case key == "":
				s.MoveEntryTo(meeting.ItemSection(rapid.SampledFrom([]meeting.ID{"one", "three"}).Draw(r, "item")))
			case rapid.Bool().Draw(r, "by menu"):
				s.MoveEntryTo(meeting.ItemSection("two"))
			default:
				s.press(key)
			}
			s.wantAnnexed(r, reportLines...)
		}
	})
}

func TestAnnexedReport_TakesNoTextTypedAtHeading(t *testing.T) {
	s := sessionWithReport(t, nil, nil)
	s.placeCursor(s.endOfRow(s.firstRowOfSection(meeting.ItemSection("two"))))
	s.press("enter", "Cụm phó trình bày.")
	s.wantAnnexed(t, reportLines...)

	if !slices.Contains(s.ownWords(), string(meeting.ItemSection("two"))+": Cụm phó trình bày.") {
		t.Errorf("the sentence is not under its item: %q", s.ownWords())
	}
}

func TestAnnexedReport_SurvivesDeletingBlankLineAbove(t *testing.T) {
	s := sessionWithReport(t, nil, nil)
	s.placeCursor(s.endOfRow(s.firstRowOfSection(meeting.ItemSection("two"))))
	s.press("enter", "delete")
	s.wantAnnexed(t, reportLines...)
}

func TestAnnexedReport_TakesParagraphMovedWithinItem(t *testing.T) {
	s := sessionWithReport(t, nil, nil)
	s.goToEndOf(reportLines[2])
	s.press("enter", "Hội thao đã xong.", "ctrl+up")
	s.wantAnnexed(t, reportLines[0], reportLines[1], "Hội thao đã xong.", reportLines[2])
}

func TestAnnexedReport_RegainsParagraphMovedTooFar(t *testing.T) {
	s := sessionWithReport(t, nil, nil)
	s.goToEndOf(reportLines[1])
	s.press("ctrl+up", "ctrl+up", "ctrl+down", "ctrl+down")
	s.wantAnnexed(t, reportLines...)
}

func TestAnnexedReport_MovesWholeToAnotherItem(t *testing.T) {
	s := sessionWithReport(t, []string{"Cụm phó trình bày."}, []string{"Hội nghị đã nghe."})
	s.goToEndOf(reportLines[1])
	s.MoveEntryTo(meeting.ItemSection("three"))
	s.wantAnnexed(t, reportLines...)

	if got := s.SectionOf(meeting.AnnexedReportKey("report")); got != meeting.ItemSection("three") {
		t.Errorf("the report is in %q", got)
	}
}
