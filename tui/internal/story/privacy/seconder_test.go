package privacy_test

import (
	"fmt"
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

func TestSeconder_OfConfidentialNominationIsNowherePublic(t *testing.T) {
	t.Parallel()
	for name, votingItem := range map[string]int{"closed vote": 2, "public vote": 3} {
		t.Run(name, func(t *testing.T) {
			h := storytest.PasteAgenda(t, lang.English, "annual", "1. Welcome", "2. Election of Treasurer", "3. Roof")
			election := h.Election(1).ID
			h.Record(meeting.ConfidentialitySet{Item: h.M.Items[1].ID, Confidential: true}).Begin(1, 2).Nominate(1)
			nominee := h.M.Election(election).Nominees[0].ID
			h.Record(meeting.NomineeSeconderSet{Election: election, Nominee: nominee, Seconder: "Una Zqx"})
			wantNoMarkerOnSlides(h.Open())

			if votingItem != 2 {
				h.Begin(votingItem)
			}
			h.Elect(1)
			wantNoMarkerOnSlides(h.Open())

			s := h.Record(meeting.Closed{Draft: true}).Open()
			s.Assert(storytest.HasMarker(storytest.RecordText(s)), "the record lacks the seconder")
			wantMarkerOnlyInConfidentialDocuments(t, s.M())
			storytest.CreateNext(s, lang.English, "")
			next := storytest.LastMeeting(s)
			s.Assert(next.Phase() == meeting.Planned, "there is no next meeting")
			for _, step := range next.Trail() {
				s.Assert(!storytest.HasMarker(fmt.Sprint(step.Body)), "the next meeting has %v", step.Body)
			}
		})
	}
}

func wantNoMarkerOnSlides(s *story.Story) {
	s.T.Helper()
	s.UseOneScreen()
	storytest.PressWatched(s, "esc 4 down up 5 7 1")
}

func wantMarkerOnlyInConfidentialDocuments(t *testing.T, m *meeting.Meeting) {
	t.Helper()
	for _, kind := range paper.Kinds() {
		if !strings.Contains(kind.Name, "confidential") && storytest.HasMarker(fmt.Sprint(kind.Build(m))) {
			t.Errorf("the seconder is printed in %q", kind.Name)
		}
	}

	var data strings.Builder
	fixture.Must(t, export.JSON(&data, m))
	if storytest.HasMarker(data.String()) {
		t.Error("the JSON export has the seconder")
	}
}
