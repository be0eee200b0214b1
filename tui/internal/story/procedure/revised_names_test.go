package procedure_test

import (
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/agendaedit"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
)

// wantVotesOn fails the test unless the agenda of s votes on the given elections or offers.
func wantVotesOn(s *story.Story, want ...string) {
	s.T.Helper()
	var got []string
	for _, p := range s.M().Plan() {
		if p.Type == meeting.Balloting {
			got = append(got, agendaedit.ElectionName(s.M(), p))
		}
	}
	s.Assert(slices.Equal(got, want), "the votes are on %q, want %q", got, want)
}

func TestElection_TakesNameOfRevisedHeadingAndKeepsRule(t *testing.T) {
	t.Parallel()
	twoThirds := tally.Fraction{Num: 2, Den: 3}
	for _, c := range []struct {
		l              lang.Lang
		old, now, want string
	}{
		{lang.English, "Election of Secretary", "Election of Secretary/Treasurer", "Secretary/Treasurer"},
		{lang.English, "Election of the Treasurer", "Election of the Secretary", "Secretary"},
		{lang.Vietnamese, "Bình xét 02 Bằng khen", "Bình xét 02 Bằng khen của Thủ tướng", "Bằng khen của Thủ tướng"},
		{lang.Vietnamese, "Bình xét 02 Bằng khen của Bộ", "Bình xét 02 Bằng khen của Tỉnh", "Bằng khen của Tỉnh"},
		{
			lang.Vietnamese, "Xét tặng 02 Bằng khen",
			"Hội nghị bỏ phiếu suy tôn 02 Bằng khen của Chủ tịch Ủy ban nhân dân tỉnh Mây",
			"Bằng khen của Chủ tịch Ủy ban nhân dân tỉnh Mây",
		},
	} {
		t.Run(c.want, func(t *testing.T) {
			t.Parallel()
			h := planned(t, c.l, c.old)
			own := h.Election(1).NewElection
			own.Rule.Threshold = twoThirds
			h.Record(meeting.ElectionChanged{NewElection: own})

			pasted, edited := previewRevised(h.Open(), c.now), h.Open()
			pasted.WantRow("Vote", c.want[:min(len(c.want), 9)])
			pasted.Press("f4")
			board{edited, c.l}.renameInForm(1, c.now)

			for _, s := range []*story.Story{pasted, edited} {
				wantVotesOn(s, c.want)
				s.Assert(s.M().Election(own.ID).Rule.Threshold == twoThirds, "the rule is lost")
				wantVotesOn(s.Press("ctrl+z"), own.Name)
			}
		})
	}
}

func TestElection_WithNomineesDoesNotBecomeAnotherOffice(t *testing.T) {
	t.Parallel()
	b := board{planned(t, lang.English, "Election of the Treasurer").Begin(1).Nominate(1).Open(), lang.English}
	b.renameInForm(1, "Election of the Secretary")
	wantVotesOn(b.Story, "Treasurer")
}

func TestOffer_TakesNameOfRevisedHeading(t *testing.T) {
	t.Parallel()
	s := previewRevised(planned(t, lang.English, "Roof").Open(), "Election of trustees").Press("home", "f4")
	board{s, lang.English}.renameInForm(1, "Election of trustees of the pond")
	wantVotesOn(s, "Trustees of the pond")
}

func TestAgenda_LongerNameBesideShorterIsAnotherElection(t *testing.T) {
	t.Parallel()
	s := planned(t, lang.Vietnamese, "Bình xét 02 Bằng khen").Open().GoTo(ui.AgendaScreen)
	s.Press("end", "+", "Bình xét 01 Bằng khen của Thủ tướng", "f4")
	wantVotesOn(s, "Bằng khen", "Bằng khen của Thủ tướng")
}

func TestElection_KeepsOfficeUnderLongerName(t *testing.T) {
	t.Parallel()
	s := previewRevised(planned(t, lang.English, "Election of the Chair").Open(), "Election of the Chair of the Club")
	was := s.M().Election(s.M().Plan()[0].Election).Office

	wantVotesOn(s.Press("home", "f4"), "Chair of the Club")
	now := s.M().Election(s.M().Plan()[0].Election).Office
	s.Assert(now == was, "the office changes from %v to %v", was, now)
}
