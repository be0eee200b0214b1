package paper_test

import (
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/internal/papertest"
)

func TestMinutes_CountEarlierActionsIfAllAreTicked(t *testing.T) {
	start := time.Date(2026, time.May, 5, 14, 0, 0, 0, time.UTC)
	setup := meeting.TemplateOf("board", meeting.EnglishTemplates()).For("Kite Club").Setup(2026, start, nil)
	setup.Items = []meeting.NewItem{{ID: "review", Name: "Matters arising", Part: meeting.FollowUp}}
	carried := meeting.FollowUpsCarried{FollowUps: []meeting.CarriedFollowUp{
		{NewDirective: meeting.NewDirective{ID: "string", Text: "Buy string"}, Origin: "April meeting", Done: true},
	}}
	bodies := meeting.NewMeetingEvents(setup, meeting.ConciseMinutes, carried)

	events, err := meeting.Begin(append(bodies, meeting.ItemBegun{Item: "review"}), start, meeting.SecretarySeat)
	if err != nil {
		t.Fatal(err)
	}
	m, err := meeting.Fold(events)
	if err != nil {
		t.Fatal(err)
	}
	papertest.CheckGolden(t, "english/earlier-actions", paper.Minutes(m))
}
