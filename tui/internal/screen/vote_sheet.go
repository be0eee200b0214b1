package screen

import (
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/tally"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// sheetChoice asks which titles stand on one ballot paper. It has no key, and is not there where fewer than two could.
func (c *Context) sheetChoice() []Action {
	titles := slices.DeleteFunc(slices.Clone(c.M.Titles), func(t *meeting.Title) bool { return !c.M.MayShare(t) })
	if len(titles) < 2 || c.M.Phase() == meeting.Ended {
		return nil
	}
	return []Action{open(nil, text.SheetChoose, nil, func() dialog.Dialog {
		group, chosen := dialog.Group{Name: text.SheetWhich}, slices.ContainsFunc(titles, func(t *meeting.Title) bool {
			return t.Shared
		})
		for _, t := range titles {
			group.Items, group.On = append(group.Items, t.Name), append(group.On, t.Shared || !chosen)
		}
		return dialog.NewChecks(text.Capital(c.T(text.SheetChoose)), []dialog.Group{group},
			func(ticked []dialog.Group) tea.Msg {
				return c.share(titles, ticked[0].On)
			})
	})}
}

// share records which titles are on the sheet: one alone is on none.
func (c *Context) share(titles []*meeting.Title, on []bool) tea.Msg {
	n := len(slices.DeleteFunc(slices.Clone(on), func(ticked bool) bool { return !ticked }))
	said := Tell{Text: c.T(text.SheetHead, n) + "."}
	if n < 2 {
		said.Text = text.Capital(c.T(text.SheetOrOwn[false])) + "."
	}
	var bodies []meeting.Body
	for i, t := range titles {
		changed := t.NewTitle
		if changed.Shared = on[i] && n > 1; changed.Shared != t.Shared {
			bodies = append(bodies, meeting.TitleChanged{NewTitle: changed})
		}
	}
	if bodies == nil {
		return said
	}
	return RecordAll{Bodies: bodies, Then: said}
}

// sheetField proposes the sheet as its ballot opens; a title may be voted on alone all the same.
func (c *Context) sheetField(t *meeting.Title, sheet []*meeting.Title) dialog.Field {
	var names []string
	for _, o := range sheet {
		names = append(names, o.Name)
	}
	choices := []string{c.T(text.SheetHead, len(sheet)), c.T(text.SheetAlone, t.Name)}
	return dialog.Field{
		Label: text.SheetLabel, Choices: choices, Value: choices[0], Notes: []string{strings.Join(names, "; "), ""},
	}
}

// sheetOpened opens the ballot on all titles of a sheet.
func (c *Context) sheetOpened(sheet []*meeting.Title) meeting.RoundOpened {
	body := meeting.RoundOpened{ID: c.NewID(), Title: sheet[0].ID}
	for _, t := range sheet[1:] {
		body.With = append(body.With, meeting.RoundOpened{ID: c.NewID(), Title: t.ID})
	}
	return body
}

// ruleAt says how a line of a paper is decided: on a sheet, by the rule of its title.
func (c *Context) ruleAt(r *meeting.Round, line int) widget.Passage {
	for _, part := range r.Parts() {
		if line -= len(part.Candidates); line < 0 && part != r {
			return widget.Told(widget.Faint.Say(part.Subject + ": " + text.RuleShort(c, part.Method, part.Rule) + "."))
		}
	}
	return c.rule(r)
}

// spoiledPart names a title for which a sheet would not count, and why: rather one that is marked wrongly than one not marked yet.
func (c *Context) spoiledPart(r *meeting.Round, p meeting.Paper) (said string) {
	for part, marks := range r.Split(p.Marks) {
		if why := part.Invalid(meeting.Paper{Marks: marks}); why != "" && (said == "" || why != tally.ReasonBlank) {
			said = part.Subject + ": " + text.Reasoned(c.Lang, why)
		}
	}
	return said
}
