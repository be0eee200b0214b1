package home

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// searchAction returns the action that searches all meetings.
func (l *List) searchAction() ui.Action {
	act := ui.Action{Keys: []string{"ctrl+f", ui.AnyLetter}, Name: text.SearchName, DoKey: l.openSearch}
	act.Do = func() request.Request { return l.openSearch("") }
	if len(l.Meetings) == 0 {
		act.DisabledReason = ui.FixedReason(text.ErrNoMeetings)
	}
	return act
}

// openSearch returns a request that opens the search dialog immediately and
// loads the meetings into it in the background, newest first. If the
// pressed key is a letter, it becomes the first letter of the query.
func (l *List) openSearch(key string) request.Request {
	newest := slices.Clone(l.Meetings)
	slices.SortStableFunc(newest, func(a, b meeting.Summary) int { return b.Start.Compare(a.Start) })
	s := &searchDialog{total: len(newest), query: dialog.NewSearchInput()}
	if ui.IsLetter(key) {
		s.query.Update(tea.PasteMsg{Content: ui.TypedLetter(key)})
	}
	return request.Batch{ui.OpenDialog{Dialog: s}, request.Background(s.loadRemainingMeetings(l.records, newest))}
}

// loadRemainingMeetings returns a command that loads the first of the remaining
// meetings and then continues with the rest. Loading one at a time lets the
// dialog show progress.
func (s *searchDialog) loadRemainingMeetings(records Records, remaining []meeting.Summary) tea.Cmd {
	if len(remaining) == 0 {
		return nil
	}
	return func() tea.Msg {
		m, err := LoadMeeting(records, remaining[0].ID)
		if err != nil {
			m = nil // The list marks it as unreadable, and opening it explains why.
		}
		return ui.Reply{Dialog: s, Do: func(c *ui.Context) request.Request {
			if m != nil && c.VisibleToRoom {
				m = m.Public()
			}
			s.addMeeting(remaining[0].ID, m)
			return request.Background(s.loadRemainingMeetings(records, remaining[1:]))
		}}
	}
}

// searchDialog searches the members, nominations, decisions, people, agendas
// and minutes of all meetings. It is usable while the meetings are still loading.
type searchDialog struct {
	total      int              // the number of meetings to load
	unreadable int              // the number that failed to load
	meetings   []*loadedMeeting // newest first
	results    []searchResult   // everything that can be found
	shown      []int            // indexes of the results that match the query
	query      *dialog.SearchInput
	cursor     int // an index into shown
	dateWidth  int // the width of the longest date of the meetings
}

// A loadedMeeting is a meeting that the search has read.
type loadedMeeting struct {
	id   string
	m    *meeting.Meeting
	date string // the day on which m was held, in its locale
}

// A searchResult is a search hit, such as a member or a decision, together with
// its meeting.
type searchResult struct {
	meeting.Finding
	source    *loadedMeeting
	searchKey string // name.Search of the row's text in both languages
}

// addMeeting makes the contents of m searchable, keeping the cursor on the same
// result. A nil m counts as an unreadable meeting.
func (s *searchDialog) addMeeting(id string, m *meeting.Meeting) {
	if m == nil {
		s.unreadable++
		return
	}
	loaded := &loadedMeeting{id, m, text.FormatDate(m.Info.Locale, m.Info.Start)}
	s.dateWidth = max(s.dateWidth, widget.Width(loaded.date))
	s.meetings = append(s.meetings, loaded)
	for _, f := range findings(m) {
		result := searchResult{Finding: f, source: loaded}
		words := result.description() + " " + strconv.Itoa(m.Info.Year)
		for _, lang := range []lang.Lang{lang.Vietnamese, lang.English} {
			words += " " + result.outcome(widget.Frame{Lang: lang})
		}
		result.searchKey = name.Search(words)
		s.results = append(s.results, result)
	}
	selected := -1
	if s.cursor > 0 {
		selected = s.shown[s.cursor]
	}
	s.filter()
	s.cursor = max(0, slices.Index(s.shown, selected))
}

// findings returns what a search can find in m. In a public view, typed text
// counts only if the public minutes have its entry.
func findings(m *meeting.Meeting) []meeting.Finding {
	if !m.IsRedacted() {
		return m.Findings()
	}
	sections := paper.MinutesSections(m)
	return slices.DeleteFunc(m.Findings(), func(f meeting.Finding) bool {
		_, entry := paper.FindEntry(sections, f.Entry)
		return f.Kind == meeting.FoundText && entry == nil
	})
}

// filter lists the results that match the query, best first, and moves the
// cursor to the top. Equal matches stay in the order in which they were loaded.
func (s *searchDialog) filter() {
	s.shown, s.cursor = s.shown[:0], 0
	query := name.Search(s.query.Value())
	ranks := make([]int, len(s.results))
	for i, f := range s.results {
		ranks[i] = f.Rank(query)
		// A match in the row's other words ranks below every match of the finding.
		if ranks[i] < 0 && matchesWordPrefixes(f.searchKey, query) {
			ranks[i] = 1 << 10
		}
		if ranks[i] >= 0 {
			s.shown = append(s.shown, i)
		}
	}
	slices.SortStableFunc(s.shown, func(a, b int) int { return ranks[a] - ranks[b] })
}

// matchesWordPrefixes reports whether every word in the query is the start of
// some word in the text. Both strings must have been normalised by
// [name.Search].
func matchesWordPrefixes(text, query string) bool {
	for _, word := range strings.Fields(query) {
		if !strings.Contains(" "+text, " "+word) {
			return false
		}
	}
	return true
}

// Update implements [dialog.Dialog].
func (s *searchDialog) Update(f widget.Frame, msg tea.Msg) (bool, request.Request) {
	key, ok := msg.(tea.KeyPressMsg)
	if !ok {
		s.query.Update(msg)
		s.filter()
		return false, nil
	}
	page := max(1, f.H-8)
	moveTo := func(at int) { s.cursor = min(max(0, at), max(0, len(s.shown)-1)) }
	switch key.String() {
	case "esc":
		return true, nil
	case "enter":
		return false, s.openSelected(f)
	case "up":
		moveTo(s.cursor - 1)
	case "down":
		moveTo(s.cursor + 1)
	case "pgup":
		moveTo(s.cursor - page)
	case "pgdown":
		moveTo(s.cursor + page)
	default:
		s.query.Update(msg)
		s.filter()
	}
	return false, nil
}

// selected returns the result under the cursor. It reports false if nothing
// matches.
func (s *searchDialog) selected() (searchResult, bool) {
	if len(s.shown) == 0 {
		return searchResult{}, false
	}
	return s.results[s.shown[s.cursor]], true
}

// openSelected returns a request that opens the meeting of the selected result.
// For a member, it opens the member's history over the search instead.
func (s *searchDialog) openSelected(f widget.Frame) request.Request {
	result, ok := s.selected()
	switch {
	case !ok:
		return nil
	case result.Kind == meeting.FoundUnit:
		return ui.OpenDialog{Dialog: memberHistoryDialog(f, s, result.Name)}
	}
	return OpenMeeting{ID: result.source.id, Origin: s, Found: result.Finding}
}

// Keys implements [dialog.Dialog].
func (s *searchDialog) Keys() (next dialog.Key, all []dialog.Key) {
	next = dialog.Key{Name: "enter", Description: text.HomeOpen}
	if result, ok := s.selected(); ok && result.Kind == meeting.FoundUnit {
		next.Description = text.KeyYears
	}
	return next, []dialog.Key{next, dialog.CloseKey, dialog.MoveKey}
}

// View implements [dialog.Dialog]. It draws the query, a row for each match and
// the details of the selected one.
func (s *searchDialog) View(f widget.Frame) (string, *tea.Cursor) {
	box := f.WithSize(min(130, f.W-2), f.H)
	inner := box.WithSize(box.W-4, box.H-2)
	input, cursor := s.query.View(inner.WithSize(inner.W-2, 1))
	lines, detail := []string{f.Theme.Key.Render("› ") + input, s.statusLine(inner), ""}, s.detailLines(inner)
	height := max(1, inner.H-len(lines)-len(detail))
	list := widget.Table{
		Columns: []widget.Column{{Width: s.dateWidth}, {}, {Width: max(18, inner.W/5)}},
		Len:     len(s.shown),
		Row:     func(i int) widget.Row { return s.results[s.shown[i]].row(f) },
		Cursor:  s.cursor,
	}.Draw(inner.WithSize(inner.W, height))
	if cursor != nil {
		cursor.X, cursor.Y = cursor.X+4, cursor.Y+1
	}
	lines = slices.Concat(lines, list, make([]string, height-len(list)), detail)
	return widget.Box(box, f.T(text.SearchName), lines), cursor
}

// statusLine returns the loading progress, or the number of matches once
// loading has finished.
func (s *searchDialog) statusLine(f widget.Frame) string {
	if done := len(s.meetings) + s.unreadable; done < s.total {
		return f.Theme.Warn.Render(f.T(text.SearchReading, done+1, s.total))
	}
	line := f.Theme.Dim.Render(f.T(text.SearchCount, len(s.shown), len(s.meetings)))
	if s.unreadable > 0 {
		line += f.Theme.Warn.Render(" · " + f.T(text.SearchUnread, s.unreadable))
	}
	return line
}

func (r searchResult) row(f widget.Frame) widget.Row {
	return widget.Row{Cells: []string{r.source.date, r.description(), r.outcome(f)}}
}

// detailLines returns the lines below the search results. They give up to two
// lines of the selected result's text, which may not fit in its row, and the
// title and organisation of its meeting. If the query is empty or nothing matches,
// they say what can be searched.
func (s *searchDialog) detailLines(f widget.Frame) []string {
	result, ok := s.selected()
	if !ok || s.query.Value() == "" {
		return append([]string{""}, widget.StyleLines(f.Theme.Dim, widget.Wrap(f.T(text.SearchHint), f.W))...)
	}
	lines := append([]string{""}, widget.StyleLines(f.Theme.Text, widget.FirstLines(result.description(), f.W, 2))...)
	info := result.source.m.Info
	source := name.Normalize(ui.JoinParts(info.Title, info.Organisation()))
	return append(lines, f.Theme.Dim.Render(widget.Fit(source, f.W)))
}

// description returns the main text of the result. A decision is worded as in
// the documents.
func (r searchResult) description() string {
	words := strings.TrimRight(r.Name, ".")
	if d := r.source.m.Decision(r.ID); r.Kind == meeting.FoundDecision && d != nil {
		words = paper.DecisionText(r.source.m, d)
	}
	sep := " · "
	if r.Kind == meeting.FoundSpeech {
		sep = ": "
	}
	showsAbout := r.Kind != meeting.FoundDecision && r.Kind != meeting.FoundHead
	if about := name.Normalize(r.About); about != "" && showsAbout {
		words += sep + about
	}
	return name.Normalize(text.PlainTextOnOneLine(words))
}

// outcome returns the text of the result's last column, such as the outcome of
// a vote, an attendance status or a role.
func (r searchResult) outcome(f widget.Frame) string {
	f = f.ForMeeting(r.source.m)
	switch r.Kind {
	case meeting.FoundHead:
		return r.About + " " + strconv.Itoa(r.Year)
	case meeting.FoundItem:
		return f.T(text.SearchItem)
	case meeting.FoundText:
		return f.T(text.SearchText)
	case meeting.FoundUnit:
		return f.T(text.Statuses[meeting.Status(r.Outcome)])
	}
	if role, ok := text.Roles[meeting.Role(r.Outcome)]; ok {
		return f.T(role)
	}
	return cmp.Or(r.Level, outcomeLabel(f, r.Outcome, r.Verb))
}

// outcomeLabel returns the label for an outcome. A winner of a recommendation that
// has its own verb is labelled with that verb.
func outcomeLabel(f widget.Frame, outcome meeting.Outcome, verb string) string {
	if outcome == meeting.Proposed && verb != "" {
		return verb
	}
	return f.T(text.Outcomes[outcome])
}
