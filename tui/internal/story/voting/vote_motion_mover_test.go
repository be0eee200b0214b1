package voting_test

import (
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/minutes"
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

func TestActionList_KeepsOnlyListedFullStop(t *testing.T) {
	t.Parallel()
	addMember := func(s *meeting.Setup) { s.Units = []meeting.NewUnit{{ID: story.MemberID(1), Name: "Gus Pike Jr."}} }
	h := storytest.PasteAgendaFor(t, lang.English, "board", addMember, "1. Aa", "2. Bb").Begin(1)
	s := h.Record(meeting.ActionGiven{ID: "a", Text: "Mend the gate", Owner: "Gus Pike Jr."},
		meeting.ActionGiven{ID: "b", Text: "Paint the gate", Owner: "Zoe Quill."}).Open()

	var cells []string
	meeting.VisitTexts(minutes.FollowUps(s.M()), func(text string) { cells = append(cells, text) })
	if !slices.Contains(cells, "Gus Pike Jr.") || !slices.Contains(cells, "Zoe Quill") {
		t.Errorf("the action list has %q", cells)
	}
}

func TestRollCall_EndsListedFullStopOnce(t *testing.T) {
	t.Parallel()
	member := meeting.NewUnit{ID: story.MemberID(1), Name: "Gus Pike Jr."}
	addMember := func(s *meeting.Setup) { s.Units = []meeting.NewUnit{member} }
	rule := meeting.MotionRule()
	rule.Method = meeting.RollCallVote
	h := storytest.PasteAgendaFor(t, lang.English, "board", addMember, "1. Aa", "2. Bb").Begin(1)
	h.Record(meeting.RoundOpened{ID: "r1", Question: "to mend the gate", Rule: &rule},
		meeting.VoteCast{Round: "r1", Unit: member.ID, Marks: story.Marks("a")})
	declared, err := h.M.Declare(h.M.Round("r1"), "")
	if err != nil {
		t.Fatal(err)
	}

	s := h.Record(declared).Open()
	s.WantMinutes("For: Gus Pike Jr.")
	storytest.WantNotInMinutes(s, "Jr..")
}
