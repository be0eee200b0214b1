package voting_test

import (
	"strings"
	"testing"

	"thuky/meeting/lang"
	"thuky/tui/internal/text"
)

func TestAmendment_IsMinutedAsTyped(t *testing.T) {
	t.Parallel()
	for keys, resolution := range map[string]string{
		"":                          "That a shed be built.",
		"up enter":                  "That a shed be built.",
		"up right { in May.} enter": "That a shed be built in May.",
	} {
		s := withAmendmentForm(t)
		perform(s, "{To add a date.} enter {cleo} enter {dev} enter {12 8} f4 enter f4")
		s.WantRow(text.FinalWords[lang.English], "That a shed be built")
		perform(s, keys+" {15 5} f4 enter")
		result := "RESOLVED: " + resolution + " Carried as amended, 15 for"
		if resolution == "That a shed be built." { // the words are above
			result = "The motion was carried as amended, 15 for"
		}
		wantInMinutes(s, "MOTION: That a shed be built. Proposed by Alma",
			"AMENDMENT: To add a date. Proposed by Cleo Vane, seconded by Dev Marsh. Carried, 12 for",
			result)
	}
}

func TestAmendment_MayGiveOnlyNewText(t *testing.T) {
	t.Parallel()
	s := withAmendmentForm(t)
	perform(s, "up right {, with a door} f5 {12 8} f4 enter")
	wantInMinutes(s, "AMENDMENT: That the motion read “That a shed be built, with a door”. Carried")
	perform(s, "f4 {15 5} f4 enter")
	wantInMinutes(s, "AMENDMENT: That the motion read as below.", "RESOLVED: That a shed be built, with a door.")
}

func TestAmendment_WithoutNewTextShowsRoomNoOldWords(t *testing.T) {
	t.Parallel()
	s := withAmendmentForm(t)
	perform(s, "{To add a date.} f5 {12 8} f4 enter")
	p, _ := s.App.RoomPicture()
	s.Assert(strings.Contains(p.String(), "Carried") && !strings.Contains(p.String(), "as it now reads"),
		"the room view shows\n%s", p)
}

func TestFinalWords_InventNoAmendment(t *testing.T) {
	t.Parallel()
	s := inClub(t, moveMotion+"f4 f4 {15 5}").Answer(text.FinalWords, "That a hut be built")
	perform(s, "f4 enter")
	wantInMinutes(s, "MOTION: That a shed be built. Proposed by", "RESOLVED: That a hut be built. Carried, 15 for")
	wantNotPrinted(s, "mend")
	s.Assert(s.M().Alterations() == nil, "verify lists %+v", s.M().Alterations())
}

func TestFinalWords_RefuseResult(t *testing.T) {
	t.Parallel()
	s := withAmendmentForm(t)
	perform(s, "{To add a date.} f5 + f4 f4 f4 up {carried} enter +")
	s.WantNoEvents(func() { s.Press("enter") })
	s.WantWrapped("not its result")
}

func TestAmendment_OfUndoneMotionKeepsWords(t *testing.T) {
	s := inClub(t, moveMotion+"f4 f5 {Add a gutter}")
	s.Find("undo")
	s.Assert(len(s.M().Rounds) == 0, "the motion has not been undone")
	s.Press("ctrl+e").Want("▸ Motion", "Add a gutter")
}
