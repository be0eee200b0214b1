package voting_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

func TestMover_KeepsOnlyListedFullStop(t *testing.T) {
	t.Parallel()
	for language, want := range map[meeting.Language][]string{
		meeting.Britain: {
			"Proposed by Gus Pike Jr., seconded by Cy Marsh.", "Proposed by Zoe Quill, seconded by Gus Pike Jr.",
		},
		meeting.America: {"Gus Pike Jr., seconded by Cy Marsh, moved", "Zoe Quill, seconded by Gus Pike Jr., moved"},
	} {
		addPeople := func(s *meeting.Setup) {
			s.Info.Locale.Language = language
			s.Units = []meeting.NewUnit{
				{ID: story.MemberID(1), Name: "Gus Pike Jr."}, {ID: story.MemberID(2), Name: "Cy Marsh"},
			}
		}
		agreed := func(id meeting.ID, mover, seconder string) meeting.Body {
			return meeting.ResultStated{
				ID: id, Question: "to mend gate " + string(id),
				Mover: mover, Seconder: seconder,
				Word: meeting.WordAgreed,
			}
		}
		h := storytest.PasteAgendaFor(t, lang.English, "board", addPeople, "1. Aa", "2. Bb").Begin(1)
		s := h.Record(agreed("a", "Gus Pike Jr.", "Cy Marsh"), agreed("b", "Zoe Quill.", "Gus Pike Jr.")).Open()
		s.WantMinutes(want...)
		storytest.WantNotInMinutes(s, "Jr..", "Jr,")
	}
}
