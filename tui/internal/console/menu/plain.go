package menu

import (
	"slices"
	"strings"

	"thuky/meeting/lang"
	"thuky/tui/internal/text"
)

// plainCommands are the everyday commands. A search for a word of their names lists them before
// the rarer commands that share it: "vote" means a motion sooner than votes by proxy.
var plainCommands = []lang.Text{
	text.MotionOpen, text.RoundOpen, text.ResultEnter, text.AmendmentOpen, text.TitleAdd, text.Nominate,
	text.ItemInsert, text.UnitAdd, text.GuestAdd, text.SpeechAdd, text.DecisionAdd, text.DirectiveAdd,
	text.ItemNote, text.ExportName, text.CloseMeetingName,
}

// plainSubject returns the words for which cmd is the plain command: its label and its first
// synonym. It returns "" if cmd is a rarer command, or cannot run.
func (m *Menu) plainSubject(cmd command) string {
	if cmd.refusal != nil || (!cmd.ShowsScreen && !slices.Contains(plainCommands, cmd.Name)) {
		return ""
	}
	synonym, _, _ := strings.Cut(text.Synonyms[cmd.Name][m.c.Lang], ",")
	return cmd.label + " " + synonym
}
