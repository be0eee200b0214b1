package papertest_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper/internal/papertest"
	"thuky/meeting/paper/minutes"
)

func TestWarnings_AcceptDetailsOfMeeting(t *testing.T) {
	h := papertest.NewMeeting(t, func(s *meeting.Setup) { s.Info.Place = "Phòng họp tầng 2" }).CallRoll().
		At(16, 0, meeting.Closed{Draft: true})
	for line, want := range map[string]minutes.Warning{
		"Kết thúc lúc 16 giờ 00 phút, tại tầng 2.": minutes.NoWarning,
		"Họp định kỳ tháng 12 năm 2024":            minutes.NoWarning,
		"Ngày 05 tháng 12, đến 16h.":               minutes.NoWarning,
		"On 5 December 2024, until 4 p.m.":         minutes.NoWarning,
		"Kết thúc lúc 16 giờ 30.":                  minutes.FiguresDiffer,
		"Họp định kỳ tháng 11":                     minutes.FiguresDiffer,
		"Có 16 người.":                             minutes.FiguresDiffer,
	} {
		if got := h.Reword("head/chairs", line).Entry("head/chairs").Warning; got != want {
			t.Errorf("%q has warning %d, want %d", line, got, want)
		}
	}
}

func TestWarnings_IgnoreWidthOfStoredHeaderRule(t *testing.T) {
	narrowRule := func(line string) string {
		if strings.HasPrefix(line, "|---|") {
			return "|---|"
		}
		return line
	}
	h := papertest.NewMeeting(t).CallRoll().Concise()
	h.Now(meeting.DecisionMade{ID: "costs", Text: "Chi:\n| Khoản | Tiền |\n|---|\n| Đèn | 30 |"})
	listed := meeting.DecisionKey("costs")
	rewordedFrom(h, listed, narrowRule).WantWarning(listed, minutes.NoWarning)

	h = papertest.NewMeeting(t).CallRoll().NominateFour().At(8, 30, meeting.ItemBegun{Item: "vote"})
	h.EnterBallots(9, "r", "1100", "1100", "1100", "1100", "1010").Declare(9, 30, "r", "")
	vote := meeting.VoteKey(h.M.Rounds[0].ID)
	rewordedFrom(h, vote, narrowRule).WantWarning(vote, minutes.NoWarning).Concise().WantWarning(vote,
		minutes.StyleChanged)
}

func TestWarnings_IgnoreAddedHonorific(t *testing.T) {
	heads := meeting.Heads{ID: "h", Year: 2025, Head: meeting.Person{Name: "Lê A", Office: "Giám đốc Sở A"}}
	key := meeting.DecisionKey(heads.ID)
	for stored, want := range map[string]minutes.Warning{"": minutes.NoWarning, "ông": minutes.RecordChanged} {
		h := papertest.NewMeeting(t, func(s *meeting.Setup) {
			s.Units[0].Representative.Office, s.Units[0].Representative.Honorific = "Giám đốc", stored
		}).CallRoll().Now(meeting.HeadsAnnounced{Heads: heads})
		member := h.M.Units[0].NewUnit
		member.Representative.Honorific = "bà"
		h.Reword(key, "Lời của thư ký.").Now(meeting.UnitChanged{NewUnit: member}).WantWarning(key, want)
	}
}

// rewordedFrom records a rewording of the entry with the given key, as a version
// of the program would have stored it whose generated lines differed by change.
func rewordedFrom(h *papertest.Meeting, key meeting.EntryKey, change func(line string) string) *papertest.Meeting {
	h.T.Helper()
	now := h.Entry(key).GeneratedLines
	was := make([]string, len(now))
	for i, line := range now {
		was[i] = change(line)
	}
	if slices.Equal(was, now) {
		h.T.Fatalf("nothing to change in %q", now)
	}
	wording := meeting.EntryWording{Lines: []string{"Lời của thư ký."}, Was: was}
	return h.Now(meeting.MinutesEdited{Entries: []meeting.EntryEdit{{Key: key, EntryWording: wording}}})
}

func TestWarnings_AfterNewTermFlagOnlyPassagesWhoseFactsChanged(t *testing.T) {
	h := clubAtAccounts(t)
	for _, id := range []meeting.ID{"paint", "oars", "roof"} {
		h.Vote(id, "That the club pay for the "+string(id), 4, 1).Reword(meeting.VoteKey(id), "Agreed.")
	}
	before := h.Entry("vote/paint").GeneratedLines

	style := h.M.HouseStyle
	style.Terms = []meeting.Term{{Old: "members", New: "rowers"}, {Old: "motion", New: "proposal"}}
	h.Now(meeting.HouseStyleSet{HouseStyle: style}).Now(meeting.RoundVoided{Round: "oars", Reason: "Miscounted"})
	if slices.Equal(h.Entry("vote/paint").GeneratedLines, before) {
		t.Fatalf("the terms do not change %q", before)
	}

	h.WantWarning("vote/paint", minutes.NoWarning).WantWarning("vote/oars", minutes.RecordChanged).
		WantWarning("vote/roof", minutes.NoWarning)
}

func TestWarnings_FlagRewordingOfTextThatHadJustChanged(t *testing.T) {
	const vote = "vote/spend"
	h := clubAtAccounts(t).Vote("spend", "That £1,500 be spent", 4, 1)
	read := meeting.EntryWording{Lines: []string{"Agreed."}, Was: h.Entry(vote).GeneratedLines}

	h.Now(meeting.RoundVoided{Round: "spend", Reason: "Miscounted"})
	h.Now(meeting.MinutesEdited{Entries: []meeting.EntryEdit{{Key: vote, EntryWording: read}}})
	h.WantWarning(vote, minutes.RecordChanged)
}
