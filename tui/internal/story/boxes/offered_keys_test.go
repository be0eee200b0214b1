package boxes_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/seeded"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// offersKey reports whether the dialog of s offers the named key.
func offersKey(s *story.Story, key string) bool {
	_, all := s.App.Controls().Dialog().Keys()
	return slices.ContainsFunc(all, func(k dialog.Key) bool { return k.Name == key })
}

func TestPicker_OffersEnterOnlyIfItChooses(t *testing.T) {
	t.Parallel()
	for _, typed := range seeded.Sample([]string{
		"Tandy", "", "cyril", "Zoe Quill", "Dianna Frost", "Jane Tandy", "zoe quill", "Flora Wren", "77", "AB",
		"Gus volunteered", "Tandy volunteered", "Cllr Tandy", "Gus and Cyril",
	}) {
		for _, moves := range [][]string{nil, {"down"}} {
			t.Run(typed+" "+strings.Join(moves, ""), func(t *testing.T) {
				s := typeLines(atNomineePicker(t, "club"), "flora")
				s.Type(typed)
				isOffered := offersKey(s.Press(moves...), "enter")
				isInDoubt := offersKey(s, dialog.WriteKey) // Enter still takes a reading that she has moved to
				s.Assert(isOffered || !strings.Contains(s.Screen(), "(Enter)"), "the footer names Enter")

				hasChosen := len(nominees(s.Press("enter").M())) > 1
				s.Assert(isOffered == hasChosen || (isInDoubt && !isOffered), "Enter is offered: %t", isOffered)
			})
		}
	}
}

func TestPicker_MarksNoNamesakeUntilOneIsChosen(t *testing.T) {
	t.Parallel()
	s := atNomineePicker(t, "club").Press("Tandy")
	s.Want("Several names match")
	s.WantNot("▸ Peter", "▸ June")
	wantNominees(s.Press("enter", "enter", "f4", "ctrl+y"), "")

	s.Press("down").Want("▸ Peter Tandy", "(Enter)")
	wantNominees(s.Press("enter"), "@Peter Tandy")
}

func TestPicker_OffersYesKeyOnlyWithItsQuestion(t *testing.T) {
	t.Parallel()
	s := atNomineePicker(t, "club").Press("Dianna Frost")
	s.Assert(!offersKey(s, dialog.YesKey), "Ctrl+Y is offered before the question")

	s.Press("enter").Want("Ctrl+Y Diana Frost")
	s.Assert(offersKey(s, dialog.YesKey), "Ctrl+Y is not offered")
	wantNominees(s.Press("ctrl+y"), "@Diana Frost")
}

func TestNomineePicker_QuestionNamesNominee(t *testing.T) {
	t.Parallel()
	for typed, want := range map[string]string{
		"Diana Frost standing again": "Ctrl+Y Diana Frost",
		"Imogen Sallow volunteered":  "New name: “Imogen Sallow”",
	} {
		typeLines(atNomineePicker(t, "club"), typed).WantWrapped(want)
	}
}

func TestAction_ConfirmationNamesOwner(t *testing.T) {
	t.Parallel()
	for typed, want := range map[string]string{
		"Action: Diana to pay the bill.":         "Owner: Diana Frost",
		"Action: Diana and Zoe to pay the bill.": "no owner",
	} {
		typeLines(atNomineePicker(t, "club"), typed).Want(want)
	}

	typeLines(newSitting(t, "club", debateItem).open(), "Action: Diana to pay by Friday.").Want("Diana Frost · due")
}

func TestAction_MirroredConfirmationNamesOnlyMembers(t *testing.T) {
	t.Parallel()
	s := newSitting(t, "club", electionItem).open()
	s.UseOneScreen()
	typeLines(s.Press("f4"), "Action: Diana and Mrs Holt to pay the bill.").Want("Owner: Diana Frost, …")
	s.WantNot("Mrs Holt")
}

func TestAction_MirroredConfirmationNamesNobodyDuringConfidentialItem(t *testing.T) {
	t.Parallel()
	h := newSitting(t, "club", electionItem)
	h.Record(meeting.ConfidentialitySet{Item: h.M.Items[1].ID, Confidential: true})
	s := h.open()
	s.UseOneScreen()

	typeLines(s.Press("f4"), "Action: Diana to pay the bill.").WantNot("Frost", "Owner")
	s.Assert(len(s.M().Actions) == 1, "the action was not recorded")
}

func TestAction_MirroredEditorNamesOnlyMembers(t *testing.T) {
	t.Parallel()
	s := newSitting(t, "club", debateItem).open()
	s.UseOneScreen()

	typeLines(s, "Action: Diana and Mrs Holt to pay the bill.").WantStrip("Owner: Diana Frost, …")
	s.WantNot("Mrs Holt")
	typeLines(s, "Action: Zoe to ring the bank.").WantStrip("✓ written · no owner")
	typeLines(s, "The roof leaks.").WantNot("owner", "Owner")
}

func TestAction_MirroredEditorNamesNobodyDuringConfidentialItem(t *testing.T) {
	t.Parallel()
	h := newSitting(t, "club", debateItem)
	h.Record(meeting.ConfidentialitySet{Item: h.M.RunningItem().ID, Confidential: true})
	s := h.open()
	s.UseOneScreen()

	typeLines(s, "Action: Diana to pay the bill.").WantNot("Frost", "Owner")
	s.Assert(len(s.Press("esc").M().Actions) == 1, "the action was not recorded")
}

// wantNoOfferOfEnter fails if the screen names Enter or highlights a button, or if Enter or F4 records anything.
func wantNoOfferOfEnter(s *story.Story) {
	s.T.Helper()
	s.WantNot("Enter", "F4")
	s.WantNoEvents(func() { s.Press("enter", "f4") })
}

func TestTickList_OffersEnterOnlyIfItIsAccepted(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, storytest.OpenNominations(3)).Show(ui.NominationsScreen)
	s.Find("name the winners")
	wantNoOfferOfEnter(s.Press("space", "space"))
	s.Want("! Tick at least one.")

	s.Press("ctrl+a").Want("You can tick at most 2")
	wantNoOfferOfEnter(s)
	s.Press("space").Want("F4  Continue (Enter)")
}

func TestQuestion_OffersNoAnswerBehindStrayLine(t *testing.T) {
	t.Parallel()
	s := typeLines(atResult(t, "club"), "9 3").Press("12")
	s.Want("Declare the result?", "[ Esc Clear the line ]")
	wantNoOfferOfEnter(s)

	s.Press("esc").Want("F4  Declare the result (Enter)")
	s.Assert(s.Press("enter").M().Rounds[0].State == meeting.Declared, "Enter does not declare")
}

func TestHistory_OffersEnterOnlyWithRow(t *testing.T) {
	t.Parallel()
	wantNoOfferOfEnter(storytest.InCommittee(t).Press("f3", "quokka"))
}

func TestPreview_OffersEnterOnlyWithSomethingToSave(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, story.Created(2)).Show(ui.AgendaScreen)
	s.Paste("1. Roof\n2. Gate")
	wantNoOfferOfEnter(s.Press("home", "-", "down", "-"))
	s.Press("+").Want("(Enter)")
	s.Paste(strings.Repeat("1. Gate\n", 600))
	wantNoOfferOfEnter(s)

	s = story.OpenIn(t, lang.English, story.Created(1)).Show(ui.AttendanceScreen)
	s.SetRosterFile("/list.xlsx", story.Roster([]string{"Đơn vị"}, story.MemberNames[:1]))
	s.Press("ctrl+o", "enter").Want(story.Truncate(text.RosterNothing[lang.English], 20))
	wantNoOfferOfEnter(s)
}
