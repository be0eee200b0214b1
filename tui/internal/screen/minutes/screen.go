package minutes

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/request"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
)

// Screen is the minutes screen. It previews the current minutes, and every
// other document, as they would be exported.
type Screen struct {
	from  int // may lie behind the last page, which is shown then
	kind  int // of the papers there are
	doc   int // of that kind's documents; below 0: the last one
	drawn drawn
}

// drawn is a page kept until the record or the room for it changes: a large meeting's takes longer than a key may.
type drawn struct {
	head      meeting.Hash
	frame     widget.Frame
	asked     int // the kind that was turned to
	kind, doc int // what there is of it
	docs      []paper.Document
	lines     []string
	high      int // of which so many are seen at once
}

// Refresh does nothing, because the screen has no cursor.
func (*Screen) Refresh(*ui.Context) {}

// look makes what is drawn, where something has changed. A kind of which there is no document now gives way to the
// minutes, which are always there.
func (s *Screen) look(c *ui.Context) {
	d := &s.drawn
	kinds := paper.Kinds()
	if head := c.Meeting.Head().Hash; d.docs == nil || d.head != head || d.asked != s.kind {
		d.head, d.asked, d.kind, d.lines = head, s.kind, s.kind, nil
		if d.docs = kinds[d.kind].Build(c.Meeting); len(d.docs) == 0 {
			d.kind, d.docs = 0, kinds[0].Build(c.Meeting)
		}
		if d.kind == 0 && c.Meeting.Finishing() { // they are read as a draft; what is exported is to be signed
			d.docs[0].Draft = true
		}
	}
	doc := s.doc
	if doc < 0 || doc >= len(d.docs) {
		doc = len(d.docs) - 1
	}
	if d.doc != doc {
		d.doc, d.lines = doc, nil
	}
}

// in are the lines of the document in the room there is.
func (d *drawn) in(f widget.Frame) []string {
	if d.high, f.H = f.H-1, 0; d.lines == nil || d.frame != f {
		d.frame, d.lines = f, page(f.WithSize(f.W-2, 0), d.docs[d.doc])
	}
	return d.lines
}

// turn goes to the document after the one shown, or before it; after the last come the minutes again.
func (s *Screen) turn(c *ui.Context, by int) {
	s.look(c)
	s.from, s.kind = 0, s.drawn.kind
	if to := s.drawn.doc + by; to >= 0 && to < len(s.drawn.docs) {
		s.doc = to
		return
	}
	kinds := paper.Kinds()
	for {
		s.kind = (s.kind + by + len(kinds)) % len(kinds)
		if s.kind == 0 || len(kinds[s.kind].Build(c.Meeting)) > 0 && OffersDocument(c.Meeting, kinds[s.kind]) {
			break
		}
	}
	s.doc = 0
	if by < 0 {
		s.doc = -1
	}
}

// OffersDocument reports whether documents of type k are relevant to m. English
// meetings and meetings of persons rarely have awards, a pledge or scores, so
// those documents are offered only if they have content.
func OffersDocument(m *meeting.Meeting, k paper.Kind) bool {
	rare := []paper.Lack{paper.NoProposed, paper.NoPledge, paper.NoRegister}
	switch {
	case k.Lack == paper.NoCongress:
		return m.Info.Form.Congress()
	case m.Info.Locale.Lang() == lang.Vietnamese && !m.Info.Form.Persons:
		return true
	case k.Name == "scores":
		return len(m.Ranking()) > 0
	}
	return !slices.Contains(rare, k.Lack) || len(k.Build(m)) > 0
}

// Actions returns the actions that scroll, switch and export documents.
func (s *Screen) Actions(c *ui.Context) []ui.Action {
	step := func(key string, name lang.Text, by int) ui.Action {
		return ui.Action{Keys: []string{key}, Name: name, HideFromHelp: true, Do: func() request.Request {
			s.from = max(0, s.first()+by)
			return nil
		}}
	}
	page := max(1, c.H-5)
	turn := func(key string, name lang.Text, by int) ui.Action {
		return ui.Action{Keys: []string{key}, Name: name, Do: func() request.Request { s.turn(c, by); return nil }}
	}
	return []ui.Action{
		{Keys: []string{"enter"}, Name: text.ExportName, Do: func() request.Request { return ui.ExportDocuments{} }},
		turn("right", text.DocumentNext, 1), turn("left", text.DocumentPrevious, -1),
		step("up", text.Up, -1), step("down", text.Down, 1), step("pgup", text.PageUp, -page),
		step("pgdown", text.PageDown, page),
		step("space", text.PageDown, page), step("home", text.First, -1<<20), step("end", text.Last, 1<<20),
	}
}

// first is the first line that is shown.
func (s *Screen) first() int {
	if s.drawn.lines == nil { // the keys were faster than the screen
		return s.from
	}
	return min(s.from, max(0, len(s.drawn.lines)-s.drawn.high))
}

// Page returns the visible part of the selected document.
func (s *Screen) Page(c *ui.Context) widget.Page {
	s.look(c)
	d := &s.drawn
	label := c.T(text.DocumentNames[paper.Kinds()[d.kind].Name])
	switch doc := d.docs[d.doc]; {
	case doc.Blank:
		label += " · " + c.T(text.DocumentNamesBlank)
	case doc.Draft:
		label += " · " + c.T(text.MinutesDraft)
	case d.kind == 0:
		label += " · " + c.T(text.MinutesFinal)
	}
	if len(d.docs) > 1 {
		label += c.T(text.DocumentPosition, d.doc+1, len(d.docs))
	}
	p := widget.Page{
		Tabs:         []string{label, ""},
		MinListWidth: 78,
		BodyHeight:   c.H,
		DrawBody: func(f widget.Frame) (shown []string) {
			lines := d.in(f)
			from, to := s.first(), min(len(lines), s.first()+d.high)
			for _, l := range lines[from:to] {
				shown = append(shown, " "+l)
			}
			return append(shown, widget.DividerRight(f, c.T(text.LinesOf, from+1, to, len(lines))))
		},
	}
	lacks := widget.Passage{Title: c.T(text.StillMissing), WideOnly: true}
	var said []string
	for _, x := range Omissions(c) {
		said = append(said, x.Description)
		lacks.Lines = append(lacks.Lines, widget.Warning.Span("! "+x.Description))
	}
	if len(lacks.Lines) > 0 {
		p.Summary.Outcome = widget.Warning.Span(widget.Truncate("! "+strings.Join(said, ", "),
			max(20, 68-widget.Width(label))))
	}
	code := widget.Faint.Span(c.T(text.Fingerprint, c.Meeting.Head().Seq, c.Meeting.Head().Hash.Fingerprint()))
	p.Detail = []widget.Passage{lacks, {Lines: []widget.Span{code}, WideOnly: true}}
	return p
}
