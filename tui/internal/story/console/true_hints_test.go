package console_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

func TestMenu_ArrivalFindsMarkPresent(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, append(story.Committee(4), meeting.ItemBegun{Item: story.ItemID(2)}))
	s.Press("f2", "arriv").Want("▸ Mark present")
	s.Press("al").Want("▸ Mark present")
}

func TestNomineePicker_OffersToAddAnother(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, storytest.OpenNominations(0)).Show(ui.NominationsScreen).Sign("+")
	s.Press("thanh tra", "enter").Want("To add another")
	s.WantNot("Nothing is selected")
}

func TestExportedDocuments_OfferOnlyOpenAndClose(t *testing.T) {
	t.Parallel()
	s := storytest.InCommittee(t).Press("f7", "enter")
	s.Want("Documents exported", "Open", "Close")
	s.WantNot("Cancel", "Skip")
}

func TestQuestion_DoesNotOfferEnterAfterSentence(t *testing.T) {
	t.Parallel()
	s := storytest.InCommittee(t, meeting.ItemBegun{Item: story.ItemID(2)})
	s.Press("f5", "That wicks be ordered", "f4", "f4", "3 1 1", "f4").Want("Declare the result?", "(Enter)")

	s.Press("The chair thanked the tellers.")
	for range 3 {
		s.Press("enter").Want("Declare the result?")
		s.WantNot("(Enter)", "Press Enter to confirm")
	}
	s.Assert(s.Press("f4").M().Rounds[0].Carried(), "F4 does not declare the result")
}
