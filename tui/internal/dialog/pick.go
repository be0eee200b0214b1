package dialog

import (
	"slices"
	"strings"

	"thuky/tui/internal/request"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting/name"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// Option is one thing to choose.
type Option struct {
	Label  string
	Also   string          // other words it is found by, which are not shown
	Detail string          // at the right, such as the key that does the same
	Note   string          // what else is to be known of it, said while the cursor is on it
	Why    string          // why it cannot be chosen now; empty when it can
	After  bool            // stands behind all others that match, and is asked about, unless it was called by its name
	Out    request.Request // what choosing it means
}

// Pick chooses one of many, found by typing without diacritics.
type Pick struct {
	title   string
	options []Option
	own     int                          // how many of them there are but for a text that is nearly one
	labels  func() []string              // of the options, as name.Search gives them
	others  func() []string              // with their other words
	free    func(string) request.Request // for a text that is none of the options; may be nil
	filter  *lineInput
	shown   []int
	cursor  int
	why     string
	members bool   // they are the options: a text that is none of them is asked about
	doubted string // the text that was asked about
	private bool
	moved   bool // the cursor, by hand
}

// NewPick makes a list to choose from. free, if not nil, makes something of a text that is none of the options.
func NewPick(title string, options []Option, free func(string) request.Request) *Pick {
	p := &Pick{title: title, options: slices.Clip(options), own: len(options), free: free, filter: newLine("")}
	p.labels = searchedOnce(len(options), func(i int) string { return options[i].Label })
	p.others = searchedOnce(len(options), func(i int) string { return options[i].words() })
	p.filter.focus(true)
	p.find()
	return p
}

// OfMembers has a text asked about that names none of the members, who are the options.
func (p *Pick) OfMembers() *Pick {
	p.members = p.own > 0
	return p
}

// Typed begins with what was typed before it was open.
func (p *Pick) Typed(letters string) *Pick {
	p.filter.set(letters)
	p.find()
	return p
}

// FromPossible puts the cursor on the first option that can be chosen.
func (p *Pick) FromPossible() *Pick {
	p.cursor = max(0, slices.IndexFunc(p.options, func(o Option) bool { return o.Why == "" }))
	return p
}

// StartAt puts the cursor on the option with the given index.
func (p *Pick) StartAt(index int) *Pick {
	p.cursor = index
	return p
}

// find keeps the options that match what was typed, the nearest first.
func (p *Pick) find() {
	defer p.order()
	p.shown, p.cursor, p.options = p.shown[:0], 0, p.options[:p.own]
	typed := p.filter.value()
	if p.free != nil && strings.ContainsAny(typed, `/\`) { // a path, which is none of the names of files
		return
	}
	if typed == "" {
		for i := range p.options {
			p.shown = append(p.shown, i)
		}
		return
	}
	var byRank [name.Scattered + 1][]int
	worst := name.Scattered
	if p.free != nil { // letters found anywhere in a name are no reason to take that for a text of its own
		worst--
	}
	query, others := name.Search(typed), p.others()
	for i, label := range p.labels() {
		r := name.RankSearched(label, query)
		if also := name.RankSearched(others[i], query); (r < 0 || r == name.Scattered) && also >= 0 && also < name.Scattered {
			r = name.Scattered - 1
		}
		if r >= 0 && r <= worst {
			byRank[r] = append(byRank[r], i)
		}
	}
	p.shown = append(p.shown, slices.Concat(byRank[:]...)...)
	if p.free != nil {
		p.nearly(typed, query)
	}
}

// nearly offers the text as it stands where no option is called so, and below it what it may be a slip of the fingers for: of a whole name,
// or of its marks.
func (p *Pick) nearly(typed, query string) {
	if len(p.shown) == 0 {
		for i, label := range p.labels() {
			if name.Slipped(label, query) {
				p.shown = append(p.shown, i)
			}
		}
	} else if marked := name.Marked(typed); slices.ContainsFunc(p.shown, func(i int) bool { return marked(p.options[i].words()) }) {
		return
	}
	if len(p.shown) > 0 {
		p.options = append(p.options, Option{Label: "“" + typed + "”", Out: p.free(typed)})
		p.shown = slices.Insert(p.shown, 0, len(p.options)-1)
	}
}

// order puts who is called as was typed before all others, what has other marks behind them, and at the end what is to stand there.
func (p *Pick) order() {
	typed := p.filter.value()
	query, marked, places := name.Search(typed), name.Marked(typed), make(map[int]int, len(p.shown))
	for _, i := range p.shown {
		switch o := p.options[i]; {
		case i >= p.own, name.Equal(o.Label, typed):
			places[i] = 0
		case !marked(o.words()):
			places[i] = 2
		case o.After && !o.called(query):
			places[i] = 3
		default:
			places[i] = 1
		}
	}
	slices.SortStableFunc(p.shown, func(a, b int) int { return places[a] - places[b] })
}

// called reports whether a text, as name.Search gives it, is what an option is called, or most of that. What stands behind a colon is what
// it is about.
func (o Option) called(query string) bool {
	called, _, _ := strings.Cut(o.Label, ": ")
	called = name.Search(called)
	return strings.Contains(" "+called, " "+query) && 2*len(query) >= len(called)
}

// words are all that an option is found by.
func (o Option) words() string { return o.Label + " " + o.Also }

// Private makes the whole list one that is not for everybody's eyes.
func (p *Pick) Private() *Pick {
	p.private = true
	return p
}

// Discreet reports whether the list is private, or something is being written that is none of its options: nobody else is
// to read that.
func (p *Pick) Discreet() bool {
	return p.private || p.filter.value() != "" && (len(p.shown) == 0 || len(p.options) > p.own)
}

// Update finds and chooses.
func (p *Pick) Update(f widget.Frame, msg tea.Msg) (bool, request.Request) {
	key, ok := msg.(tea.KeyPressMsg)
	if !ok {
		p.filter.update(msg)
		p.find()
		return false, nil
	}
	p.why = ""
	page := max(1, f.H-7)
	switch key.String() {
	case "esc":
		return true, nil
	case "up":
		p.step(-1)
	case "down":
		p.step(1)
	case "pgup":
		p.step(-page)
	case "pgdown":
		p.step(page)
	case "enter":
		if typed, why := p.filter.value(), p.doubt(f); why != "" && p.doubted != typed { // said once
			p.doubted, p.why = typed, why
			return false, nil
		}
		return p.choose()
	default:
		p.filter.update(msg)
		p.find()
	}
	return false, nil
}

// doubt is what speaks against a text that is none of the options, where that is what Enter would take.
func (p *Pick) doubt(f widget.Frame) string {
	switch typed := p.filter.value(); {
	case len(p.options) > p.own && p.cursor == 0:
		return f.T(text.PickNearly, p.options[p.shown[1]].Label)
	case p.members && len(p.shown) == 0 && typed != "":
		return f.T(text.PickStranger)
	case typed != "" && len(p.shown) > 0 && p.cursor == 0:
		if o := p.options[p.shown[0]]; o.After && o.Why == "" && !o.called(name.Search(typed)) {
			return f.T(text.PickAfter, o.Label)
		}
	}
	return ""
}

func (p *Pick) step(by int) {
	p.cursor, p.moved = min(max(0, p.cursor+by), max(0, len(p.shown)-1)), true
}

func (p *Pick) choose() (bool, request.Request) {
	if len(p.shown) == 0 {
		if typed := p.filter.value(); p.free != nil && typed != "" {
			return true, p.free(typed)
		}
		return false, nil
	}
	o := p.options[p.shown[p.cursor]]
	if o.Why != "" {
		p.why = o.Why
		return false, nil
	}
	return true, o.Out
}

// row draws an option in w cells: its name has what its own detail leaves, which takes half at the most.
func (o Option) row(w int) widget.Row {
	detail := widget.Truncate(o.Detail, max(w/2, w-widget.Width(o.Label)-2))
	return widget.Row{Cells: []string{widget.JoinLeftRight(o.Label, detail, w)}, Dim: o.Why != ""}
}

// Keys has the key for what comes next take only what was looked for, and is in no doubt: the first row is nobody's choice. From a list of
// members it goes on without one.
func (p *Pick) Keys() (next Key, all []Key) {
	choose := Key{"enter", text.KeyChoose}
	switch sought := p.filter.value() != "" || p.moved; {
	case sought && p.doubt(widget.Frame{}) == "":
		next = choose
	case p.members && !sought:
		next = Key{"esc", text.KeyNobody}
	default:
		next = Key{Does: text.PickFirst}
	}
	return next, []Key{choose, Cancel, Move}
}

// View draws the text typed, the options that match, and what is to be known of the one under the cursor.
func (p *Pick) View(f widget.Frame) (string, *tea.Cursor) {
	const most = 30 // lines: more are scrolled
	notes := 1
	if slices.ContainsFunc(p.options, func(o Option) bool { return o.Note != "" || o.Why != "" }) {
		notes = 2
	}
	f = boxed(f, 84, min(most, max(1, len(p.options))+5+notes))
	inner := f.WithSize(f.W-4, f.H-5-notes)
	count := f.T(text.PickType)
	if len(p.shown) > inner.H && (p.moved || p.filter.value() != "") {
		count = f.T(text.PickCount, p.cursor+1, len(p.shown))
	} else if p.filter.value() != "" {
		count = ""
	}
	input, cursor := p.filter.view(inner.WithSize(inner.W-2-widget.Width(count)-1, 1))
	row := func(i int) widget.Row { return p.options[p.shown[i]].row(inner.W - 3) }
	list := widget.Table{Columns: []widget.Column{{}}, Len: len(p.shown), Row: row, Cursor: p.cursor}.Draw(inner)
	said := widget.Faint.Span(f.T(text.PickNone))
	switch {
	case p.why != "":
		said = widget.Bad.Span("! " + p.why)
	case len(p.shown) > 0 && p.options[p.shown[p.cursor]].Why != "":
		said = widget.Warning.Span("· " + p.options[p.shown[p.cursor]].Why)
	case len(p.shown) > 0:
		said = widget.Plain.Span(p.options[p.shown[p.cursor]].Note)
	case p.free != nil && p.filter.value() != "":
		said.Text = f.T(text.PickFree)
	}
	lines := []string{widget.JoinLeftRight(f.Theme.Key.Render("› ")+input[0], f.Theme.Dim.Render(count), inner.W), ""}
	lines = append(append(lines, list...), make([]string, max(0, inner.H-len(list))+1)...)
	if cursor != nil {
		cursor.X, cursor.Y = cursor.X+4, cursor.Y+1
	}
	return widget.Box(f, p.title,
		append(lines, widget.StyleLines(f.Style(said.Tone), widget.FirstLines(said.Text, inner.W, notes))...)), cursor
}
