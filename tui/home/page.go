package home

import (
	"slices"
	"strings"
	"time"

	"github.com/charmbracelet/x/ansi"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/hall"
	"thuky/tui/screen"
	"thuky/tui/text"
	"thuky/tui/widget"
)

// Page says with which meeting one goes on, and what that still lacks.
func (l *List) Page(c *screen.Context) widget.Page {
	p := widget.Page{Head: []widget.Passage{l.banner(c)}, List: l.table(c.Frame)}
	if l.Demo {
		p.Head = append(p.Head, widget.Told(widget.Lacks.Say(c.T(text.HomeInDemo))))
	}
	var offers []widget.Row
	for _, o := range l.offers(c) {
		offers = append(offers, widget.Row{Cells: []string{o.sign + " " + text.Capital(c.T(o.name))}})
	}
	p.Pinned = widget.Listed([]widget.Column{{}}, offers, 0)
	if len(l.shown) == 0 {
		p.Detail = []widget.Passage{widget.Told(widget.Plain.Say(c.T(text.HomeEmpty)))}
		return p
	}
	p.Pinned.Title, p.Below = strings.ToUpper(c.T(text.HomeOr)), 1+min(1, len(l.lacks))
	if l.at < len(l.shown) {
		p.Name, p.Detail = l.shown[l.at].Title, l.detail(c.Frame, l.shown[l.at])
	}
	return p
}

// banner is the program's name, as large as the meetings leave room for, and what it is for where there is room beside that.
func (l *List) banner(c *screen.Context) widget.Passage {
	const others, beside, measure = 14, 36, 76 // lines, and cells
	large := func(w int) []string {
		return widget.Styled(c.Theme.Title, hall.Large(c.Inner(w, min(7, c.H-others)), c.T(text.Program)))
	}
	said := widget.Told(widget.Strong.Say(c.T(text.HomeTitle)), widget.Plain.Say(c.T(text.HomeMotto)))
	if said.Figure = large(min(c.W, measure) - beside); len(said.Figure) > 0 {
		return said
	}
	if alone := large(min(c.W, measure) - beside/2); len(alone) > 0 { // the dots of a console are twice as wide
		return widget.Passage{Figure: alone}
	}
	return widget.Told(widget.Strong.Say(c.T(text.Program) + " · " + c.T(text.HomeTitle)))
}

// own is a frame in a meeting's words, and by its clock.
func own(f widget.Frame, s meeting.Summary) widget.Frame {
	f.Locale, f.Form = s.Locale, s.Form
	return f
}

// table has the meetings: when each is, and how far.
func (l *List) table(f widget.Frame) widget.Table {
	var rows []widget.Row
	wide := 4
	for _, s := range l.shown {
		f := own(f, s)
		title, when, state := s.Title, text.DayOf(s), f.T(text.States[string(s.State)])
		if l.today(s) && s.State == meeting.Planned {
			if when = f.T(text.HomeToday, f.Hour(s.Start)); s.Start.After(l.now()) {
				state = f.T(text.HomeIn, screen.Length(f, s.Start.Sub(l.now()).Round(time.Minute)))
			}
		}
		if last, alike := l.lasts[s.ID]; alike { // first, since a title is cut short
			title = last[f.Lang] + " · " + title
		}
		wide = max(wide, ansi.StringWidth(when))
		rows = append(rows, widget.Row{Cells: []string{title, when, state}, Dim: s.State == meeting.Ended})
	}
	t := widget.Listed([]widget.Column{{}, {Width: wide}, {Width: 17, Right: true}}, rows, l.at)
	t.Title = strings.ToUpper(f.T(text.HomeYours))
	return t
}

// detail says whose a meeting is, and of today's what it lacks.
func (l *List) detail(f widget.Frame, s meeting.Summary) []widget.Passage {
	f = own(f, s)
	facts := []string{name.Clean(s.Cluster), f.T(text.HomeUnits, s.Units)}
	about := widget.Told(widget.Faint.Say(strings.Join(slices.DeleteFunc(facts, func(s string) bool { return s == "" }), " · ")))
	if last, alike := l.lasts[s.ID]; alike {
		about.Lines = append(about.Lines, widget.Plain.Say(f.T(text.RecordedLast, last[f.Lang])))
	}
	dues, today := l.lacks[s.ID]
	if !today {
		return []widget.Passage{about}
	}
	lacks := widget.Good.Say(f.T(text.HomeReady))
	if len(dues) > 0 {
		lacks = widget.Lacks.Say("! " + screen.Unprepared(f, dues))
	}
	return []widget.Passage{about, widget.Told(lacks)}
}
