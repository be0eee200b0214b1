package ballot

import (
	"slices"

	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// KeysForElectionPaper returns the keys and prompts for typing in the ballot
// paper of an election or award, as it is printed in the language l. Pass the
// rule of each vote on the paper; there must be at least one.
//
// If the paper has a "for" box and an "against" box beside each name, voters are
// told to mark one of them. The names that are not typed are then against; see
// [Entry.Untyped]. For any other paper, the result is that of
// [Type.KeysForTypingPaper].
func KeysForElectionPaper(l lang.Lang, rules ...tally.Rule) Entry {
	hasAgainstBox := func(r tally.Rule) bool {
		boxes, ok := TypeForRule(r).(tickBoxPaper)
		return ok && !boxes.omitsAgainstBox(l)
	}
	entry := TypeForRule(rules[0]).KeysForTypingPaper()
	if !slices.ContainsFunc(rules, hasAgainstBox) {
		return entry
	}

	entry.Untyped, entry.ByNumber, entry.Remind = tally.Disagree, toggleForAndAgainst, true
	entry.Keys = []Key{
		{Keys: []string{"space", "+"}, Name: inFavourLabel, Edit: toggleForAndAgainst},
		{Keys: []string{"."}, Name: lang.Text{"để trống", "blank"}, Edit: HandlerThatSetsMark(tally.None)},
		{
			Keys: []string{"/"}, Name: lang.Text{"các tên còn lại để trống", "all other names blank"},
			Edit: clearAgainst, Rare: true,
		},
		{
			Keys: []string{"-"}, Name: againstLabel, Short: againstShort, Edit: HandlerThatSetsMark(tally.Disagree),
			Rare: true,
		},
		{Keys: []string{"*"}, Name: bothBoxesLabel, Edit: toggleBothAndAgainst, Rare: true},
	}

	entry.Hint = lang.Text{
		"gõ số tên đồng ý; tên khác là không đồng ý", "type the numbers marked For; others are Against",
	}
	entry.Prompt = lang.Text{
		"Phiếu số %d: gõ số các tên đồng ý, rồi Enter. Tên khác là không đồng ý.",
		"Ballot paper %d: type the numbers marked for, then Enter. The rest are against.",
	}
	entry.PromptMany = lang.Text{
		"Phiếu số %d: gõ số các tên đồng ý, cách nhau bằng Space, rồi Enter. Tên khác là không đồng ý.",
		"Ballot paper %d: type the numbers marked for, with spaces, then Enter. The rest are against.",
	}
	entry.AskUnmarked = lang.Text{
		"Phiếu số %d không đánh dấu tên nào. Ghi là phiếu trắng? Nếu phiếu không đồng ý tất cả, nhấn Ctrl+A.",
		"Ballot paper %d has no marks. Record it as blank? If it is against every name, press Ctrl+A.",
	}
	return entry
}

// toggleForAndAgainst is like toggleForOrSuggestMarks, but guesses "against" if
// the other lines do not show what an unticked line means.
func toggleForAndAgainst(marks tally.Marks, line int) []Alternative {
	alternatives := toggleForOrSuggestMarks(marks, line)
	if alternatives != nil {
		marks[line] = tally.Disagree
	}
	return alternatives
}

// toggleBothAndAgainst marks both boxes of a line or, if they are marked already,
// only "against".
func toggleBothAndAgainst(marks tally.Marks, line int) []Alternative {
	if marks[line] == tally.BothBoxes {
		marks[line] = tally.Disagree
	} else {
		marks[line] = tally.BothBoxes
	}
	return nil
}

// clearAgainst makes every line that is marked "against" blank, whichever line is
// selected.
func clearAgainst(marks tally.Marks, _ int) []Alternative {
	for i, mark := range marks {
		if mark == tally.Disagree {
			marks[i] = tally.None
		}
	}
	return nil
}
