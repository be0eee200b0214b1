package procedure_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/tally"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// The screens and the documents each define this text.
func TestForOrAgainstRule_PrintsAsOnScreen(t *testing.T) {
	t.Parallel()
	for _, l := range []meeting.Language{"", meeting.Britain} {
		m := storytest.BuildMeeting(t, story.WithSetup(story.Nominated(5, 5, 1), func(s *meeting.Setup) {
			s.Info.Locale.Language, s.Info.Settings.Persons = meeting.Britain, true
			s.Elections[0].Rule.Threshold = tally.Fraction{Den: 1} // the most votes win
		}))
		storytest.TryToRecord(m,
			meeting.RoundOpened{ID: "r1", Election: story.MinistryAward}.By(m, meeting.SecretPapers))
		if !m.Rounds[0].IsForOrAgainst() {
			t.Fatal("the vote is not for or against")
		}

		storytest.CountAndDeclare(m, m.Rounds[0])
		m.Info.Locale.Language = l // only an English meeting opens such a vote
		storytest.WantDocument(t, paper.KindNamed("full-record").Build(m), text.ForOrAgainstRule[l.Lang()])
	}
}

// Package meeting adds the suffix to an item's name, and package text must remove the same words.
func TestCarriedOverSuffix_IsLeftOutOfApproval(t *testing.T) {
	t.Parallel()
	for l, item := range map[meeting.Language]string{
		"": "Thông qua biên bản ngày 03/3/2020", meeting.Britain: "Minutes of 3 March 2020",
	} {
		unreached := meeting.ItemInserted{ID: "late", Name: item, Type: meeting.LastTime}
		h := openingWith(t, l, "Pumps").Begin(1).Record(unreached, meeting.Closed{Draft: true})
		next := meetingFollowing(t, h.M)
		at := slices.IndexFunc(next.Items, func(it *meeting.Item) bool { return strings.HasPrefix(it.Name, item+" (") })
		if at < 0 {
			t.Fatalf("%q is not carried over", item)
		}

		got := text.MinutesApproved(next.Info.Locale, next.Items[at].Name)
		want := text.MinutesApproved(next.Info.Locale, item)
		if got != want || !strings.Contains(got, "2020") {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
