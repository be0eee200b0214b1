package typing_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/entrykey"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/tui/internal/screen/minutes"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestEditedResult_IsMarkedAndShownAtExport(t *testing.T) {
	t.Parallel()
	s := openClosedMeeting(t, "township-board", lang.English)
	s.Press("ctrl+f", "report” was adopted", "esc", "ctrl+w", "rejected", "down", "down", "down")
	s.WantRow("was rejected", "!│")
	s.Want("The record says:")
	s.Press("ctrl+f", "To approve the claims", "esc", "ctrl+a", "ctrl+a", "ctrl+x", "esc")
	s.Press("f7", "to sign", "enter")
	s.WantWrapped("You wrote: The motion “To accept the clerk's report” was rejected")
	s.WantWrapped("The record says: The motion “To accept the clerk's report” was adopted")
	s.Want(text.EntryYouLeftOut[lang.English])
	s.Assert(len(s.Backend.Exported) == 0, "the minutes were exported unseen")
	s.Press("enter")
	s.Assert(len(s.Backend.Exported) > 0 && len(s.M().Alterations()) == 2, "alterations: %v", s.M().Alterations())
}

func TestEditedElectionHeading_IsShownAtExport(t *testing.T) {
	t.Parallel()
	k := reviser{s: openClosedMeeting(t, "party-congress", lang.Vietnamese)}
	k.at("b) Bầu Phó Bí thư", "end", " lâm thời", "esc", "f7", "enter")
	k.s.WantText(text.EditedResultsTitle)
	k.s.Want("b) Bầu Phó Bí thư chi bộ lâm thời")
	k.s.Assert(len(k.s.Backend.Exported) == 0, "the minutes were exported unseen")
}

func TestEditedConfidentialResult_IsShownOnlyWithConfidentialMinutes(t *testing.T) {
	t.Parallel()
	s := openClosedMeeting(t, "township-board", lang.English)
	s.Press("ctrl+f", "report” was adopted", "esc", "ctrl+w", "rejected").Choose(text.ConfidentialName).Press("ctrl+s")
	s.Press("f7", paper.Title(paper.ConfidentialKind)[lang.English], "enter")
	s.WantWrapped("You wrote: The motion “To accept the clerk's report” was rejected")
	s.Assert(len(s.Backend.Exported) == 0, "the minutes were exported unseen")
	s.Press("esc", "f7", "to sign", "enter").WantNot("You wrote")
	s.Assert(len(s.Backend.Exported) > 0, "the public minutes were not exported")
}

func TestRenamedWinner_ReprintsNoEditedResult(t *testing.T) {
	t.Parallel()
	k := reviser{s: openClosedMeeting(t, "party-congress", lang.Vietnamese)}
	k.at("Trúng cử Chi ủy", "Kết quả: ")
	k.replaceAll("Phí Văn Giả", "Phùng Quang Thật")
	k.press("Ghi nhầm tên", "enter")
	wantPrinted(t, k.s, 1, "Trúng cử Chi ủy", "lúc đầu được ghi là “Phí Văn Giả”",
		"| :---: | --- | :---: | :---: |\n| 1 | Trần Thị Mẫu - Bí thư | 15 | 93,75% |\n| 2")
}

func TestRewordedElection_KeepsOnlyItsResultShaded(t *testing.T) {
	t.Parallel()
	counted := story.Counting(5, 5, 3, "aa-", "aa-", "aa-", "aa-", "aa-")
	s := story.OpenIn(t, lang.English, story.InEnglish(t, counted))
	s.Press("f4", "enter").Show(ui.MinutesScreen)
	roles := func() (roles []document.Role) {
		for _, b := range paper.Minutes(s.M()).Body {
			roles = append(roles, document.RoleOf(b))
		}
		return roles
	}
	before := roles()
	s.Press("ctrl+f", "following were", "esc", " duly", "esc").WantMinutes("following were duly")
	s.Assert(slices.Contains(before, document.DecisionRole) && slices.Equal(roles(), before), "roles: %v", roles())
}

func TestEditedResults_IgnoreOnlyCaseAndPunctuation(t *testing.T) {
	t.Parallel()
	c := newEditingCase(t, vietnameseCase)
	c.record(meeting.EditToListDecisions())
	for _, key := range []meeting.EntryKey{"vote/m", entrykey.DecisionsListing} {
		e := meeting.EntryEdit{
			Key: key,
			Was: entryOf(c.M(), key).GeneratedLines,
		}
		for with, differs := range map[string]bool{"500, TRIỆU": false, "500 triều": true, "5,00 triệu": true} {
			e.Lines = strings.Split(strings.Replace(strings.Join(e.Was, "\n"), "500 triệu", with, 1), "\n")
			m := c.with(meeting.MinutesEdited{Entries: []meeting.EntryEdit{e}})
			c.Assert((minutes.EditedResults(c.lang, m, []string{"news"}) != nil) == differs, "%s with %q", key, with)
		}
	}
}
