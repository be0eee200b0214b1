package home

import (
	"cmp"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/markup"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// notesPreview is a dialog that lists the items, people, decisions and actions in
// notes, and asks whether to open the notes as a page.
type notesPreview struct {
	*dialog.Reader

	accept, back request.Request
}

// newNotesPreview returns the preview of page. Esc closes it with the request back.
func newNotesPreview(c *ui.Context, page notesPage, back request.Request) *notesPreview {
	info := page.m.Info
	title := ui.JoinParts(c.T(text.NotesTitle), text.FormatDateWithWeekday(c.Lang, info.Locale, info.Start))
	return &notesPreview{dialog.NewReader(title, page.lines), page.create, back}
}

// Update implements [dialog.Dialog].
func (p *notesPreview) Update(f widget.Frame, msg tea.Msg) (done bool, _ request.Request) {
	switch key, _ := msg.(tea.KeyPressMsg); key.String() {
	case "enter", "ctrl+s":
		return true, p.accept
	case "esc":
		return true, p.back
	}
	p.Reader.Update(f, msg) // scrolls
	return false, nil
}

// Keys implements [dialog.Dialog].
func (*notesPreview) Keys() (next dialog.Key, all []dialog.Key) {
	accept := dialog.Key{Name: "enter", Description: text.NotesOpen}
	return accept, []dialog.Key{accept, {Name: "esc", Description: text.NotesRedate}}
}

// lines returns the text of the preview: the counts, the people, and then each item
// with its decisions and actions.
func (p notesPage) lines(f widget.Frame) []string {
	m := p.m
	titled := slices.DeleteFunc(slices.Clone(m.Items), func(it *meeting.Item) bool { return it.Untitled })
	counts := f.T(text.NotesCounts, len(titled), len(m.Units), len(m.Decisions), len(m.Directives), p.privateNotes)
	lines := toneLines(f, widget.Strong, counts)
	lines = append(lines, toneLines(f, widget.Warning, p.dropped[f.Lang])...)
	lines = append(lines, p.detailLines(f)...)
	for _, it := range m.Items {
		if !it.Untitled {
			lines = append(lines, toneLines(f, widget.Strong, it.Heading())...)
		}
		lines = append(lines, p.factLines(f, it.ID)...)
	}
	lines = append(lines, p.factLines(f, "")...)
	return append(lines, toneLines(f, widget.Faint, f.T(text.NotesRest))...)
}

// detailLines returns the lines for the people and the next date.
func (p notesPage) detailLines(f widget.Frame) []string {
	var present, away []string
	for _, u := range p.m.Units {
		if u.Status == meeting.Present {
			present = append(present, u.Name)
		} else if u.Status != meeting.Unmarked {
			away = append(away, u.Name)
		}
	}
	officers := func(role meeting.Role) string {
		var names []string
		for _, o := range p.m.With(role) {
			names = append(names, o.Person.Name)
		}
		return strings.Join(names, ", ")
	}
	next := p.m.NextDate
	return slices.Concat(
		labelledLines(f, text.NotesPresent, strings.Join(present, ", ")),
		labelledLines(f, text.NotesAway, strings.Join(away, ", ")),
		labelledLines(f, text.NotesChair, officers(meeting.Chair)),
		labelledLines(f, text.NotesSecretary, officers(meeting.Secretary)),
		labelledLines(f, text.NotesNextDate, text.FormatISODate(p.m.Info.Locale, next.Date)+" "+next.Time+next.Words))
}

// factLines returns the lines for the decisions and actions of an item, or for those
// outside every item if item is empty.
func (p notesPage) factLines(f widget.Frame, item meeting.ID) (lines []string) {
	for _, d := range p.m.Decisions {
		if d.Item == item {
			lines = append(lines, labelledLines(f, text.NotesDecision, withoutEmphasis(d.Text))...)
		}
	}
	for _, d := range p.m.Directives {
		if d.Item != item {
			continue
		}
		parts := []string{withoutEmphasis(d.Text), cmp.Or(d.Owner, f.T(text.LineNoOwner))}
		if d.Due != "" {
			parts = append(parts, f.T(text.LineDue, text.FormatISODate(p.m.Info.Locale, d.Due)))
		}
		lines = append(lines, labelledLines(f, text.NotesAction, ui.JoinParts(parts...))...)
	}
	return lines
}

func withoutEmphasis(line string) string { return markup.Text(markup.ParseInline(line)) }

// toneLines wraps s to the frame and styles it. It returns nil if s is empty.
func toneLines(f widget.Frame, tone widget.Tone, s string) []string {
	if s == "" {
		return nil
	}
	return widget.StyleLines(f.Style(tone), widget.Wrap(s, f.W))
}

// labelledLines wraps value beside its label. It returns nil if value is blank.
func labelledLines(f widget.Frame, label lang.Text, value string) []string {
	const labelWidth = 14
	lines := toneLines(f.WithSize(max(1, f.W-labelWidth), f.H), widget.Plain, strings.TrimSpace(value))
	margin := " " + f.T(label)
	for i, line := range lines {
		lines[i] = f.RenderTone(widget.Faint, widget.Fit(margin, labelWidth)) + line
		margin = ""
	}
	return lines
}
