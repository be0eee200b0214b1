package preview

import (
	"cmp"
	"slices"
	"strings"

	"github.com/charmbracelet/x/ansi"

	"thuky/meeting"
	"thuky/meeting/markup"
	"thuky/meeting/name"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/minutes"
	"thuky/meeting/search"
	"thuky/meeting/slice"
	"thuky/tui/internal/minutebook"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// Meeting returns the preview of m: its details, any warnings, and its minutes. It focuses
// on the passage that was found, which may be zero.
func Meeting(f widget.Frame, m *meeting.Meeting, found search.Finding, warnings ...string) widget.Preview {
	s, info := newSheet(f, m, m.Info.Title), m.Info
	s.say(widget.Faint, ui.JoinParts(text.FormatDateWithWeekday(f.Lang, info.Locale, m.HeldStart()), info.Place))
	if m.Head().Seq == 0 { // only its summary has been read
		return s.Preview
	}
	s.say(widget.Faint, ui.JoinParts(info.KnownOrganisation(), s.T(text.MemberCount, m.Members())))
	for _, warning := range warnings {
		s.say(widget.Warning, warning)
	}
	s.gap()
	s.addOfficers(m)
	s.addAttendance(m)
	for _, section := range paper.MinutesSections(m) {
		s.addSection(m, section, found)
	}
	return s.Preview
}

// Item returns the preview of the minutes of one agenda item of m. It is empty if m has no
// such item.
func Item(f widget.Frame, m *meeting.Meeting, item meeting.ID) widget.Preview {
	s := newSheet(f, m, ui.OrZero(m.Item(item)).Name)
	for _, section := range paper.MinutesSections(m) {
		if section.ID == meeting.ItemSection(item) {
			s.addSection(m, section, search.Finding{})
		}
	}
	return s.Preview
}

// Decision returns the preview of a decision: its words, any corrections of its meeting's
// minutes, and the item under which it was made.
func Decision(f widget.Frame, p *minutebook.Passage) widget.Preview {
	m := p.In.View
	s := newSheet(f, m, m.Info.Title)
	s.say(widget.Strong, markup.CapitaliseFirstWord(p.Text))
	if p.Outcome == search.StruckOut {
		s.say(widget.Warning, "! "+s.T(text.Outcomes[p.Outcome]))
	}
	for _, correction := range Corrections(f, p.In) {
		s.gap()
		s.say(widget.Warning, correction)
	}
	s.gap()
	s.Lines = append(s.Lines, Item(f, m, m.Decision(p.ID).Item).Lines...)
	return s.Preview
}

// Corrections returns a sentence for each correction of the minutes of m.
func Corrections(f widget.Frame, m *minutebook.Meeting) []string {
	return slice.Map(m.Corrections, func(p *minutebook.Passage) string {
		if p.In == m {
			return f.T(text.BookCorrected, p.Text)
		}
		return f.T(text.BookAtApproval, strings.TrimSpace(When(f, p.In, true)), p.Text)
	})
}

func (s *sheet) addOfficers(m *meeting.Meeting) {
	officers := func(role meeting.Role) string {
		return strings.Join(slice.Map(m.With(role), func(o meeting.Officer) string { return o.Person.Called() }), ", ")
	}
	s.fact(text.NotesChair, officers(meeting.Chair))
	s.fact(text.Roles[meeting.Secretary], officers(meeting.Secretary))
}

func (s *sheet) addAttendance(m *meeting.Meeting) {
	names := map[meeting.Status][]string{}
	for _, u := range m.Units {
		names[u.Status] = append(names[u.Status], u.Name)
	}
	for _, status := range []meeting.Status{meeting.Present, meeting.Left, meeting.Excused, meeting.Absent} {
		s.fact(text.Statuses[status], strings.Join(names[status], ", "))
	}
}

// addSection adds what the minutes print in a section, below the heading of its item.
func (s *sheet) addSection(m *meeting.Meeting, section paper.Section, found search.Finding) {
	isPrinted := slices.ContainsFunc(section.Entries, func(e minutes.Entry) bool { return e.Printed != nil })
	if m.HasOpenAgenda() && !m.ClosedAt.IsZero() && !isPrinted { // a heading that was not reached
		return
	}
	s.gap()
	if it := section.Item; it != nil && !it.Untitled {
		if it.ID == found.ID {
			s.Focus = len(s.Lines)
		}
		s.heading(name.Normalize(it.Heading()))
	}
	s.addEntries(m, section, found)
}

// addEntries adds the entries of a section. Of the head, it adds only typed prose, because
// the preview has its own details.
func (s *sheet) addEntries(m *meeting.Meeting, section paper.Section, found search.Finding) {
	for _, e := range section.Entries {
		isFound, tag := isEntryOf(m, e.Key, found), s.tagOf(e.Key)
		needsRemarks := e.States.More && (isFound || section.ID != meeting.HeadSection || e.States.Count.Partial)
		listsPeople := len(e.States.People) > 0 && !needsRemarks
		isDetail := listsPeople || (section.ID == meeting.HeadSection && e.Kind != minutes.TextEntry)
		if isDetail || e.Locked || (section.Item != nil && e.Kind == minutes.HeadingEntry) {
			continue
		}
		for i, block := range e.Printed {
			from := len(s.Lines)
			s.addBlock(block, tag)
			if isFound && (i == 0 || name.Match(ansi.Strip(strings.Join(s.Lines[from:], " ")), found.Name)) {
				s.Focus = from
			}
			tag = ""
		}
	}
}

// isEntryOf reports whether the entry of m with the given key reports what was found.
func isEntryOf(m *meeting.Meeting, key meeting.EntryKey, found search.Finding) bool {
	if e := m.Election(found.Election); e != nil && m.LastRound(e) != nil {
		return key == meeting.VoteKey(m.LastRound(e).ID)
	}
	return key == found.Entry || key == meeting.SpeechKey(found.ID) || key == meeting.DecisionKey(found.ID)
}

// tagOf returns the word that marks an action or a decision, if there is space for it.
func (s *sheet) tagOf(key meeting.EntryKey) string {
	const minWidth = 50
	switch {
	case s.W < minWidth:
	case key.ActionID() != "":
		return s.Theme.Key.Bold(false).Render(s.T(text.TagAction))
	case key.DecisionID() != "":
		return s.Theme.Key.Bold(false).Render(s.T(text.TagDecision))
	}
	return ""
}

func (s *sheet) addBlock(block document.Block, tag string) {
	plain := func(runs []document.Run) widget.Span { return widget.Plain.Span(document.RunsText(runs)) }
	switch b := block.(type) {
	case document.Heading:
		s.say(widget.Strong, b.Text)
	case document.Paragraph:
		s.add(widget.Line{Text: plain(b.Runs), Tag: tag})
	case document.Item:
		marker := strings.Repeat("  ", max(0, b.Level-1)) + cmp.Or(b.Marker, "•") + " "
		s.add(widget.Line{Label: s.Theme.Dim.Render(marker), Text: plain(b.Runs), Tag: tag})
	case document.Table:
		s.say(widget.Faint, ui.JoinParts(slice.Map(b.Columns, func(c document.Column) string { return c.Title })...))
		for _, row := range b.Rows {
			s.say(widget.Plain, strings.Join(row, " · "))
		}
	}
}
