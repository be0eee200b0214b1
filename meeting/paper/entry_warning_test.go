package paper

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/tally"
)

func TestEntry_KnowsDecimalVotes(t *testing.T) {
	r := &meeting.Round{
		Rule: tally.Rule{Weighted: true}, Weighting: meeting.Weighting{Measure: meeting.FloorArea, Decimals: 2},
		Verdict: tally.Verdict{Names: []tally.NameResult{{Agree: 13670, Base: 20000}}},
	}
	for line, want := range map[string]bool{
		"Carried with 136.7 of 200 votes.": false,
		"Có 136,7 phiếu tán thành.":        false,
		"Carried with 13670 votes.":        true,
	} {
		e := &Entry{EntryState: EntryState{Lines: []string{line}}, entrySource: entrySource{round: r}}
		if got := e.hasNumberNotInRecord(nil); got != want {
			t.Errorf("hasNumberNotInRecord(%q) = %t, want %t", line, got, want)
		}
	}
}

func TestWarnings_AcceptDetailsOfMeeting(t *testing.T) {
	h := newTestMeeting(t, func(s *meeting.Setup) { s.Info.Place = "Phòng họp tầng 2" }).callRoll().
		at(16, 0, meeting.Closed{Draft: true})
	for line, want := range map[string]Warning{
		"Kết thúc lúc 16 giờ 00 phút, tại tầng 2.": NoWarning,
		"Họp định kỳ tháng 12 năm 2024":            NoWarning,
		"Ngày 05 tháng 12, đến 16h.":               NoWarning,
		"On 5 December 2024, until 4 p.m.":         NoWarning,
		"Kết thúc lúc 16 giờ 30.":                  FiguresDiffer,
		"Họp định kỳ tháng 11":                     FiguresDiffer,
		"Có 16 người.":                             FiguresDiffer,
	} {
		if got := h.reword("head/chairs", line).entry("head/chairs").Warning; got != want {
			t.Errorf("%q has warning %d, want %d", line, got, want)
		}
	}
}

// rewordedFrom records a rewording of the entry with the given key, as a version
// of the program would have stored it whose generated lines differed by change.
func (h *testMeeting) rewordedFrom(key meeting.EntryKey, change func(line string) string) *testMeeting {
	h.t.Helper()
	now := h.entry(key).GeneratedLines
	was := make([]string, len(now))
	for i, line := range now {
		was[i] = change(line)
	}
	if slices.Equal(was, now) {
		h.t.Fatalf("nothing to change in %q", now)
	}
	return h.now(newWordingEdit(key, meeting.EntryWording{Lines: []string{"Lời của thư ký."}, Was: was}))
}

func TestWarnings_IgnoreWidthOfStoredHeaderRule(t *testing.T) {
	narrowRule := func(line string) string {
		if strings.HasPrefix(line, "|---|") {
			return "|---|"
		}
		return line
	}
	h := newTestMeeting(t).callRoll().concise()
	h.now(meeting.DecisionMade{ID: "costs", Text: "Chi:\n| Khoản | Tiền |\n|---|\n| Đèn | 30 |"})
	listed := meeting.DecisionListEntryKey("costs")
	h.rewordedFrom(listed, narrowRule).wantWarning(listed, NoWarning)

	h = newTestMeeting(t).callRoll().nominateFour().at(8, 30, meeting.ItemBegun{Item: "vote"})
	h.enterBallots(9, "r", "1100", "1100", "1100", "1100", "1010").declare(9, 30, "r", "")
	vote := meeting.VoteKey(h.m.Rounds[0].ID)
	h.rewordedFrom(vote, narrowRule).wantWarning(vote, NoWarning).concise().wantWarning(vote, StyleChanged)
}

func TestWarnings_IgnoreAddedHonorific(t *testing.T) {
	heads := meeting.Heads{ID: "h", Year: 2025, Head: meeting.Person{Name: "Lê A", Office: "Giám đốc Sở A"}}
	key := meeting.DecisionKey(heads.ID)
	for stored, want := range map[string]Warning{"Lê A": NoWarning, "ông Lê A": RecordChanged, "Lê B": RecordChanged} {
		h := newTestMeeting(t, func(s *meeting.Setup) { s.Units[0].Representative.Office = "Giám đốc" }).callRoll()
		h.now(meeting.HeadsAnnounced{Heads: heads})
		h.rewordedFrom(key, func(line string) string { return strings.Replace(line, "bà Lê A", stored, 1) })
		h.wantWarning(key, want)
	}
}
