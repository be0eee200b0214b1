package paper_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/internal/papertest"
	"thuky/meeting/phrase"
)

// minutesOfReview returns the minutes of a board that reviews one earlier action.
func minutesOfReview(t *testing.T, isTicked bool, settings ...meeting.Body) paper.Document {
	t.Helper()
	start := time.Date(2026, time.May, 5, 14, 0, 0, 0, time.UTC)
	setup := meeting.TemplateOf("board", meeting.EnglishTemplates()).For("Kite Club").Setup(2026, start, nil)
	setup.Items = []meeting.NewItem{{ID: "review", Name: "Matters arising", Type: meeting.FollowUp}}
	carried := meeting.FollowUpsCarried{FollowUps: []meeting.CarriedFollowUp{
		{ID: "string", Text: "Buy string", Origin: "April meeting", Done: isTicked},
	}}
	bodies := meeting.NewMeetingEvents(setup, meeting.ConciseMinutes, append(settings, carried)...)

	events, err := meeting.Begin(append(bodies, meeting.ItemBegun{Item: "review"}), start, meeting.SecretarySeat)
	if err != nil {
		t.Fatal(err)
	}
	m, err := meeting.Fold(events)
	if err != nil {
		t.Fatal(err)
	}
	return paper.Minutes(m)
}

func TestMinutes_CountEarlierActionsIfAllAreTicked(t *testing.T) {
	papertest.CheckGolden(t, "english/earlier-actions", minutesOfReview(t, true))
}

func TestMinutes_OwnSentenceCountsNoUntickedAction(t *testing.T) {
	const sentence = "Chores of {hội nghị}: {số}, with {số xong} done and {số chưa xong} left."
	own := meeting.PhrasesSet{Phrases: phrase.Set{"minutes.followed-up": sentence}}
	for _, isTicked := range []bool{false, true} {
		if got := fmt.Sprint(minutesOfReview(t, isTicked, own)); strings.Contains(got, "Chores") != isTicked {
			t.Errorf("ticked: %t, but the minutes are %s", isTicked, got)
		}
	}
}
