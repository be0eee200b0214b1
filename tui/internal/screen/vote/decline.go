package vote

import (
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/screen/nominations"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// declines are for each office that somebody was elected to. They have no key, since that is rare: F2 finds them, the last one first.
func declines(c *ui.Context) (all []ui.Action) {
	for _, t := range slices.Backward(c.Meeting.Titles) {
		if t.Office != meeting.Award && len(c.Meeting.Winners(t)) > 0 {
			all = append(all, nominations.DeclineAction(c, nil, c.Literal(text.Decline, t.Name), t, ""))
		}
	}
	return all
}

// contenders is how many stand in the next round of a title: the line for nobody is none of them.
func contenders(t *meeting.Title, next meeting.Next) int {
	return len((&meeting.Round{Title: t.ID, Candidates: next.Candidates}).Standing())
}

// warned are the lines of a question before these names are declared elected, with who holds an office already above them.
func warned(c *ui.Context, r *meeting.Round, names []string, lines ...string) []string {
	elected := slices.DeleteFunc(slices.Clone(r.Candidates), func(x meeting.Candidate) bool {
		return !slices.Contains(names, x.Name)
	})
	if held := nominations.OfficeHolderWarning(c, c.Meeting.Title(r.Title), elected...); held != "" {
		return append([]string{held, ""}, lines...)
	}
	return lines
}
