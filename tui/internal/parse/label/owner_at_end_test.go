package label_test

import (
	"strings"
	"testing"

	"thuky/tui/internal/parse/label"
)

func TestRead_TakesParagraphThatEndsWithOwnerAsAction(t *testing.T) {
	for line, want := range map[string]string{
		"The gate is to be mended. Action: Clerk":          "Clerk",
		"It leaks. Action: Cllr Reed and Clerk":            "Ann Reed, Clerk",
		"It leaks. Action: Clerk/Cllr Reed":                "Clerk, Ann Reed",
		"Who has the key? ACTION: Ann and Dev.":            "Ann Reed, Dev Shah",
		"Sue Lamb saw the hole. Action: Dev Shah":          "Dev Shah",
		"The road shuts by 15 January. Action: Treasurer":  "Treasurer",
		"Highways: the sign has fallen. Action: Ann Reed":  "Ann Reed",
		"Sue Lamb said that it leaks. Action: Ring Bob":    "",
		"Either of them may fetch the ladder. Action: Tom": "",
	} {
		got := label.Read(line)
		if got != (label.Line{Kind: label.Action, Words: line}) || label.InnerLabels(line) != nil {
			t.Errorf("%q is read as %+v, with labels at %v", line, got, label.InnerLabels(line))
		}

		owners, due := strings.Join(label.Owners(english, line), ", "), label.Due(english.Info.Locale, line, meetingDay)
		if owners != want || due != "" {
			t.Errorf("%q has the owners %q and the deadline %q, want %q and none", line, owners, due, want)
		}
	}
}

func TestRead_TakesNoOtherParagraphAsAction(t *testing.T) {
	for _, line := range []string{
		"The gate is broken. Action: ring the smith",
		"The gate is mended. Action: None",
		"Resolved: to mend the gate. Action: Clerk",
		"It is broken. Resolved: to mend it. Action: Clerk",
		"They threaten legal action: Elm Farm",
		"> It is broken. Action: Clerk",
		`\It is broken. Action: Clerk`,
	} {
		if got := label.Read(line); got.Kind == label.Action {
			t.Errorf("%q is read as %+v", line, got)
		}
	}
}

func TestReadAll_KeepsListedDecisionThatEndsWithOwner(t *testing.T) {
	if got := label.ReadAll([]string{"Resolved:", "- To mend the gate. Action: Clerk"})[1]; got.Kind != label.Decision {
		t.Errorf("the item is read as %+v", got)
	}
}

func TestDue_ReadsDeadlineAfterOwner(t *testing.T) {
	const line = "The road shuts by 15 January. Action: Ann Reed (by 15 February 2031)"
	if due := label.Due(english.Info.Locale, line, meetingDay); due != "2031-02-15" {
		t.Errorf("the deadline is %q", due)
	}
}
