package menu

import (
	"strings"
)

// plainSubject returns the words for which cmd is the plain command: its label and its first
// synonym. It returns "" if cmd is a rarer command, or cannot run.
func (m *Menu) plainSubject(cmd command) string {
	if cmd.refusal != nil || (!cmd.ShowsScreen && !cmd.Command.IsEveryday) {
		return ""
	}
	synonym, _, _ := strings.Cut(cmd.Command.Synonyms[m.c.Lang], ",")
	return cmd.label + " " + synonym
}
