package interruptions_test

import (
	"slices"
	"strconv"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/story"
)

func TestMenu_OffersCommandThatOnlyMiddleRowAllows(t *testing.T) {
	for _, size := range []int{13, 250} {
		events := story.WithSetup(clubAt(fieldItem)[:2], func(s *meeting.Setup) {
			for i := len(s.Units) + 1; i <= size; i++ {
				s.Units = append(s.Units, meeting.NewUnit{ID: story.MemberID(i), Name: "Flyer " + strconv.Itoa(i)})
			}
		})
		for _, i := range []int{1, 2, 3, 4, 5, size - 3, size - 2, size - 1, size} { // a speaker cannot be removed
			speech := meeting.NewSpeech{ID: "s" + story.MemberID(i), Unit: story.MemberID(i), Speaker: "Speaker"}
			events = append(events, meeting.SpeechQueued{NewSpeech: speech})
		}

		s := story.OpenIn(t, lang.English, events)
		s.Find("remove member")
		s.Assert(asksForRow(s) && slices.Contains(s.Listed(), "Hugo Lund"), "none of %d members can be removed", size)
	}
}

func TestMenu_FindsLateArrival(t *testing.T) {
	for _, search := range []string{"late", "came late"} {
		s := openClub(t, fieldItem).Press("f2", search, "enter", "greta", "enter")
		wantStatus(s, "Greta Lind", meeting.Present)
	}
}
