package home

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"thuky/tui/internal/request"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
)

// searchAction looks for something in all meetings at once.
func (l *List) searchAction() ui.Action {
	act := ui.Action{Keys: []string{"ctrl+f"}, Name: text.SearchName, Do: l.search}
	if len(l.Meetings) == 0 {
		act.DisabledReason = ui.FixedReason(text.ErrNoMeetings)
	}
	return act
}

// search opens the dialog at once and reads the meetings into it meanwhile, the newest year first.
func (l *List) search() request.Request {
	newest := slices.Clone(l.Meetings)
	slices.SortStableFunc(newest, func(a, b meeting.Summary) int { return cmp.Compare(b.Year, a.Year) })
	s := &search{all: len(newest), find: dialog.NewLine()}
	return request.Batch{ui.OpenDialog{Dialog: s}, request.Background(s.read(l.records, newest))}
}

// read reads the first of these meetings; the next one follows when that is there, so that the dialog shows how far it is.
func (s *search) read(from Records, left []meeting.Summary) tea.Cmd {
	if len(left) == 0 {
		return nil
	}
	return func() tea.Msg {
		m, err := Fold(from, left[0].ID)
		if err != nil {
			m = nil // the list of meetings says which; opening it says why
		}
		return ui.Reply{Dialog: s, Do: func(*ui.Context) request.Request {
			s.add(left[0].ID, m)
			return request.Background(s.read(from, left[1:]))
		}}
	}
}

// search finds something in all meetings: units, who was proposed for what, decisions, people. It is there before they
// have been read, and shows how far that is.
type search struct {
	all      int         // meetings there are
	unread   int         // that cannot be read
	meetings []*archived // the newest first
	found    []found
	shown    []int // of what was found, what answers the query
	find     *dialog.Line
	at       int
}

// archived is a meeting that has been read.
type archived struct {
	id string
	m  *meeting.Meeting
}

// found is a finding and its meeting.
type found struct {
	meeting.Finding
	in   *archived
	said string // what its row says, in both languages, as name.Search gives it
}

// add adds a meeting, nil for one that cannot be read. The row under the cursor stays there.
func (s *search) add(id string, m *meeting.Meeting) {
	if m == nil {
		s.unread++
		return
	}
	in := &archived{id, m}
	s.meetings = append(s.meetings, in)
	for _, f := range m.Findings() {
		x := found{Finding: f, in: in}
		said := x.what() + " " + strconv.Itoa(m.Info.Year)
		for _, lang := range []lang.Lang{lang.Vietnamese, lang.English} {
			said += " " + x.result(widget.Frame{Lang: lang})
		}
		x.said = name.Search(said)
		s.found = append(s.found, x)
	}
	under := -1
	if s.at > 0 {
		under = s.shown[s.at]
	}
	s.filter()
	s.at = max(0, slices.Index(s.shown, under))
}

// filter finds what answers the query, the best first; equals stand by meeting, in the order they were read.
func (s *search) filter() {
	s.shown, s.at = s.shown[:0], 0
	query := name.Search(s.find.Value())
	ranks := make([]int, len(s.found))
	for i, f := range s.found {
		ranks[i] = f.Rank(query)
		if ranks[i] < 0 { // the words of its row count too, after all that is found by what it is
			if says(f.said, query) {
				ranks[i] = 1 << 10
			}
		}
		if ranks[i] >= 0 {
			s.shown = append(s.shown, i)
		}
	}
	slices.SortStableFunc(s.shown, func(a, b int) int { return ranks[a] - ranks[b] })
}

// says reports whether every word of a query begins one of a text's, both as name.Search gives them.
func says(text, query string) bool {
	for _, word := range strings.Fields(query) {
		if !strings.Contains(" "+text, " "+word) {
			return false
		}
	}
	return true
}

// Update finds, moves, and opens what is under the cursor.
func (s *search) Update(f widget.Frame, msg tea.Msg) (bool, request.Request) {
	key, ok := msg.(tea.KeyPressMsg)
	if !ok {
		s.find.Update(msg)
		s.filter()
		return false, nil
	}
	page := max(1, f.H-8)
	to := func(at int) { s.at = min(max(0, at), max(0, len(s.shown)-1)) }
	switch key.String() {
	case "esc":
		return true, nil
	case "enter":
		return false, s.choose(f)
	case "up":
		to(s.at - 1)
	case "down":
		to(s.at + 1)
	case "pgup":
		to(s.at - page)
	case "pgdown":
		to(s.at + page)
	default:
		s.find.Update(msg)
		s.filter()
	}
	return false, nil
}

// under is what the cursor is on; false where nothing is found.
func (s *search) under() (found, bool) {
	if len(s.shown) == 0 {
		return found{}, false
	}
	return s.found[s.shown[s.at]], true
}

// choose opens the meeting of what is under the cursor, and of a unit its history; the search stays open under that.
func (s *search) choose(f widget.Frame) request.Request {
	x, ok := s.under()
	switch {
	case !ok:
		return nil
	case x.Kind == meeting.FoundUnit:
		return ui.OpenDialog{Dialog: unitDialog(f, s, x.Name)}
	}
	return Open{ID: x.in.id, Over: s, Found: x.Finding}
}

// Keys open what is under the cursor.
func (s *search) Keys() (next dialog.Key, all []dialog.Key) {
	next = dialog.Key{Name: "enter", Does: text.HomeOpen}
	if x, ok := s.under(); ok && x.Kind == meeting.FoundUnit {
		next.Does = text.KeyYears
	}
	return next, []dialog.Key{next, dialog.Close, dialog.Move}
}

// View draws what answers the query, a row each, and the whole of what is under the cursor.
func (s *search) View(f widget.Frame) (string, *tea.Cursor) {
	box := f.WithSize(min(130, f.W-2), f.H)
	in := box.WithSize(box.W-4, box.H-2)
	input, cursor := s.find.View(in.WithSize(in.W-2, 1))
	lines, detail := []string{f.Theme.Key.Render("› ") + input, s.state(in), ""}, s.detail(in)
	room := max(1, in.H-len(lines)-len(detail))
	list := widget.Table{
		Columns: []widget.Column{{Width: 4}, {Width: max(16, in.W/5)}, {}, {Width: max(18, in.W/5)}},
		Len:     len(s.shown), Row: func(i int) widget.Row { return s.row(f, s.found[s.shown[i]]) }, Cursor: s.at,
	}.Draw(in.WithSize(in.W, room))
	if cursor != nil {
		cursor.X, cursor.Y = cursor.X+4, cursor.Y+1
	}
	return widget.Box(box, f.T(text.SearchName), slices.Concat(lines, list, make([]string, room-len(list)), detail)), cursor
}

// state says how many were found, or how far the reading is.
func (s *search) state(f widget.Frame) string {
	if done := len(s.meetings) + s.unread; done < s.all {
		return f.Theme.Warn.Render(f.T(text.SearchReading, done+1, s.all))
	}
	line := f.Theme.Dim.Render(f.T(text.SearchCount, len(s.shown), len(s.meetings)))
	if s.unread > 0 {
		line += f.Theme.Warn.Render(" · " + f.T(text.SearchUnread, s.unread))
	}
	return line
}

func (s *search) row(f widget.Frame, x found) widget.Row {
	return widget.Row{
		Cells: []string{strconv.Itoa(x.in.m.Info.Year), name.Normalize(x.in.m.Info.Cluster), x.what(), x.result(f)},
	}
}

// detail is the whole of what the row under the cursor cuts, in two lines, and its meeting; while nothing has been typed,
// and where nothing is found, what there is to be found.
func (s *search) detail(f widget.Frame) []string {
	x, ok := s.under()
	if !ok || s.find.Value() == "" {
		return append([]string{""}, widget.StyleLines(f.Theme.Dim, widget.Wrap(f.T(text.SearchHint), f.W))...)
	}
	words := append([]string{""}, widget.StyleLines(f.Theme.Text, widget.FirstLines(x.what(), f.W, 2))...)
	return append(words, f.Theme.Dim.Render(widget.Fit(name.Normalize(x.in.m.Info.Title)+" · "+x.result(f), f.W)))
}

// what says what was found: a decision as the papers do.
func (x found) what() string {
	words := strings.TrimRight(x.Name, ".")
	if d := x.in.m.Decision(x.ID); x.Kind == meeting.FoundDecision && d != nil {
		words = paper.DecisionText(x.in.m, d)
	}
	sep := " · "
	if x.Kind == meeting.FoundSpeech {
		sep = ": "
	}
	if about := name.Normalize(x.About); about != "" && x.Kind != meeting.FoundDecision && x.Kind != meeting.FoundHead {
		words += sep + about
	}
	return name.Normalize(words)
}

// result says what became of it.
func (x found) result(f widget.Frame) string {
	f = f.ForMeeting(x.in.m)
	switch x.Kind {
	case meeting.FoundHead:
		return x.About + " " + strconv.Itoa(x.Year)
	case meeting.FoundUnit:
		return f.T(text.Statuses[meeting.Status(x.Outcome)])
	}
	if role, ok := text.Roles[meeting.Role(x.Outcome)]; ok {
		return f.T(role)
	}
	return f.T(text.Outcomes[x.Outcome])
}
