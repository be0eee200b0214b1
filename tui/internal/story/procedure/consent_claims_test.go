package procedure_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/story/storytest"
)

func TestConsentVote_SpaceChangesTick(t *testing.T) {
	t.Parallel()
	b := planConsentBoard(t, lang.English).putConsent()
	storytest.FocusField(b.Story, "Item 2.2")
	b.Press("space")
	b.enterResult("carried")

	b.wantDecided("Items covered: Hall lease.", "Hall lease; To")
}

func TestConsentVote_ExportSaysThatRewordingQuotesSecret(t *testing.T) {
	t.Parallel()
	b := planBoard(t, lang.English, usualPeople,
		"1. Pond", "2. Consent agenda", "2.1 Hall lease", "2.2 Personnel", "2.2.1 Quillon severance", "3. Roof")
	b.SelectItem(1).Press("f5", "ctrl+a", "enter")
	b.begin(0)
	b.putConsent().enterResult("carried")
	b.retypeInMinutes("Items ", "covered", "taken")
	b.WantMinutes("Items taken", "Quillon")

	b.record(meeting.ConfidentialitySet{Item: b.item(3).ID, Confidential: true})
	b.wantDecided("Items covered: Hall lease; Personnel.", "Quillon")

	b.close()
	b.Press("f7")
	followStepsTo(b.Story, "Your wording is not printed")
}
