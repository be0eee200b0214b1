package typing_test

import (
	"strings"
	"testing"

	"thuky/meeting/lang"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestMark_NamesOrOffersOwnerOfSeveralSentences(t *testing.T) {
	t.Parallel()
	s := pastePage(t, "# Hedge")
	s.Press("Alma Reed said it was uncut. Cleo to chase the farmer", "ctrl+d").Want("To accept Cleo Marsh")
	s.Press("Dev to send the accounts. They are late.", "ctrl+d").Want("Owner: Dev Stone · Paragraph marked")
	wantOwners(s, "", "Dev Stone")
}

func TestActionForm_OffersParagraphAbove(t *testing.T) {
	t.Parallel()
	s := pastePage(t, "# Money")
	s.Press("Cleo to send the accounts by 31 Jan", "enter", "ctrl+d").Want("→ Cleo to send")
	s.Press("right", "f4")
	wantOwners(s, "Cleo Marsh")
	s.Assert(strings.HasSuffix(savedPage(s).Actions[0].Due, "01-31"), "the due date is lost")
	s.Assert(strings.Count(printedPage(s), "send the accounts") == 1, "%s", printedPage(s))

	wantOwners(s.Press("ctrl+z"))
	s.Press("ctrl+d", "Buy stamps", "f4")
	printed := printedPage(s)
	s.Assert(strings.Contains(printed, "send the accounts") && strings.Contains(printed, "Buy stamps"), "%s", printed)
}

func TestActionForm_MarksNoOtherParagraph(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, story.Begun(5, 5)).Press("Ada welcomed everybody.", "enter", "f4")
	s.Press("The hall needs booking.", "enter", "ctrl+d", "right", "Cy Marsh").Find("undo")
	s.Press("f4").Want(text.ParagraphLeft[lang.English])
	s.Assert(len(s.M().Actions) == 0, "the actions are %+v", s.M().Actions)
}

func TestActionForm_OffersNoHiddenParagraph(t *testing.T) {
	t.Parallel()
	for _, s := range []*story.Story{
		story.OpenMirrored(t, storytest.AtReport()),
		story.Open(t, append(storytest.AtReport(), storytest.SecondItemHidden)),
	} {
		s.Press("Gửi báo cáo về Cụm", "enter", "ctrl+d").WantNot("→ Gửi")
		s.Assert(len(s.Press("right", "f4").M().Actions) == 0, "the paragraph was offered")
	}
}

func TestOwnersList_ChangesTypedLinesAsOneStep(t *testing.T) {
	t.Parallel()
	s := pastePage(t, "# Roof", "Action: Dev rings the roofer.", "Action: Well done, all.")
	s.Press("f8", "enter")
	for range 4 {
		if !strings.Contains(s.Footer(), "without an owner") {
			s.Press("f4").Skip()
		}
	}

	s.Press("f4", "space", "down", "-", "enter")
	wantOwners(s, "Dev Stone")
	s.Assert(strings.Contains(printedPage(s), "Well done, all."), "%s", printedPage(s))
	wantOwners(s.Press("ctrl+z"), "", "")
}
