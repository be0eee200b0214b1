package console_test

import (
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// secondWinsBothAwards returns a meeting in which the second member narrowly wins the first award, and
// then wins the one that draws on it.
func secondWinsBothAwards(t *testing.T) *story.Story {
	t.Helper()
	s := story.OpenIn(t, lang.English, story.Counting(5, 5, 3, "aa-", "aa-", "a-a", "a-a", "aa-")).Press("f4", "enter")
	bodies := []meeting.Body{
		meeting.NominationsClosed{Election: story.GovernmentAward},
		meeting.RoundOpened{ID: "r2", Election: story.GovernmentAward},
		meeting.PapersIssued{Round: "r2", Issued: 5},
	}
	for range 5 {
		bodies = append(bodies, meeting.PaperSealed{Round: "r2", Marks: story.Marks("-a")})
	}
	s.Backend.Record(t, story.MeetingID, s.Clock, bodies...)
	s.Restart(withEnglishScreens)
	s.Press("f4", "enter").Restart(withEnglishScreens)
	return s
}

// wantProposalWarning fails the test unless exporting the proposal gives one warning, which names member.
func wantProposalWarning(t *testing.T, m *meeting.Meeting, member string) {
	t.Helper()
	var warnings []string
	office := export.Office{OnWarning: func(err error) { warnings = append(warnings, err.Error()) }}
	_, _, err := office.Meeting(m, t.TempDir(), []string{"proposal"}, []string{"md"}, nil)
	if err != nil || len(warnings) != 1 || !strings.Contains(warnings[0], member) {
		t.Errorf("the export returns %v, and warns %q", err, warnings)
	}
}

func TestCorrection_NamesWinnerWhoLosesFirstAward(t *testing.T) {
	t.Parallel()
	s, loser := secondWinsBothAwards(t), story.MemberNames[1]
	s.Show(ui.VoteScreen).Press("home", "ctrl+k", "a ballot paper", "enter", "5", "enter", "1", "3", "enter")
	s.Want(text.MisfitKeep[lang.English])
	s.WantWrapped(text.NoLongerQualifies.In(lang.English, loser, "Cờ thi đua Chính phủ", "Cờ thi đua Ngành"))
	s.Press("enter", "enter", reasonGiven, "enter")
	wantProposalWarning(t, s.M(), loser)
}

func TestDecline_NamesWinnerWhoLosesFirstAward(t *testing.T) {
	t.Parallel()
	s, loser := secondWinsBothAwards(t), story.MemberNames[1]
	s.Choose(text.Decline.With("Cờ thi đua Ngành")).Answer(text.DeclineWho, loser).Press("tab", "right", "ctrl+s")
	s.WantMessage(text.NoLongerQualifies.In(lang.English, loser, "Cờ thi đua Chính phủ", "Cờ thi đua Ngành"))
	s.WantMinutes(loser + " xin không nhận.")
	wantProposalWarning(t, s.M(), loser)
}
