package vote

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/tally"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
)

// sheetField proposes the sheet as its ballot opens; a title may be voted on alone all the same.
func sheetField(c *ui.Context, t *meeting.Title, sheet []*meeting.Title) dialog.Field {
	var names []string
	for _, o := range sheet {
		names = append(names, o.Name)
	}
	choices := []string{c.T(text.CombinedPaperHeading, len(sheet)), c.T(text.CombinedPaperAlone, t.Name)}
	return dialog.Field{
		Label:   text.CombinedPaperLabel,
		Choices: choices,
		Value:   choices[0],
		Notes:   []string{strings.Join(names, "; "), ""},
	}
}

// sheetOpened opens the ballot on all titles of a sheet.
func sheetOpened(c *ui.Context, sheet []*meeting.Title) meeting.RoundOpened {
	body := meeting.RoundOpened{ID: c.NewID(), Title: sheet[0].ID}
	for _, t := range sheet[1:] {
		body.With = append(body.With, meeting.RoundOpened{ID: c.NewID(), Title: t.ID})
	}
	return body
}

// ruleAt says how a line of a paper is decided: on a sheet, by the rule of its title.
func ruleAt(c *ui.Context, r *meeting.Round, line int) widget.Passage {
	for _, part := range r.Parts() {
		if line -= len(part.Candidates); line < 0 && part != r {
			return widget.NewPassage(widget.Faint.Span(part.Subject + ": " +
				text.FormatRuleShort(c, part.Method, part.Rule) + "."))
		}
	}
	return rule(c, r)
}

// spoiledPart names a title for which a sheet would not count, and why: rather one that is marked wrongly than one not marked yet.
func spoiledPart(c *ui.Context, r *meeting.Round, p meeting.Paper) (said string) {
	for part, marks := range r.Split(p.Marks) {
		if why := part.Invalid(meeting.Paper{Marks: marks}); why != "" && (said == "" || why != tally.ReasonBlank) {
			said = part.Subject + ": " + text.InvalidPaperReason(c.Lang, why)
		}
	}
	return said
}
