package dialog

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/slice"
	"thuky/tui/internal/parse/line"
	"thuky/tui/internal/parse/who"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// A box for names records a sure name at once. This file says which lines are sure, and reads the others for
// a [NameQuestion].

// AsNameBox sets the [Traits.NameBox] of p, and returns p. Call it after [Pick.ForNames].
func (p *Pick) AsNameBox(box meeting.NameBox) *Pick {
	p.names.box = box
	return p
}

func (fm *Form) focusedNameBox() meeting.NameBox {
	if box := fm.fields[fm.focus].Names.Box; box != nil {
		return box(fm.values())
	}
	return meeting.NameBox{}
}

// HasChosenRow reports whether d is a picker in which the secretary has moved to a row.
func HasChosenRow(d Dialog) bool {
	p, ok := d.(*Pick)
	return ok && p.moved && len(p.shown) > 0
}

// IsSureName reports whether the box d knows who is meant by its line l. It then records that name, or gives
// the reason why it cannot. If isEnter is false, the key leads on to the details of the name.
func IsSureName(d Dialog, l Line, isEnter bool) bool {
	if p, ok := d.(*Pick); ok {
		switch {
		case HasChosenRow(p), !isEnter && p.isDoubtfulName():
			return true
		case p.isInDoubt(), isEnter && fitsAfterTitle(p.names.directory.Find(l.Text)):
			return false
		case isEnter && line.Read(l.Text, l.Focus) == line.NewName && p.names.directory.HasFurtherPerson(l.Text):
			return false
		}
		isRefused := p.SelectedRow() >= 0 && len(p.names.match.Entries) <= 1 && p.findsListed() &&
			p.options[p.shown[p.cursor]].DisabledReason != ""
		return isRefused || (p.enterChooses() && line.Read(l.Text, l.Focus) != line.Text)
	}

	fm, reading := FormIn(d), line.Read(l.Text, l.Focus)
	matcher := fm.matchers[fm.focus]
	m := matcher.directory.Find(l.Text)
	isDoubtful := matcher.match(l.Text).likely != "" || fitsAfterTitle(m) ||
		(m.Fit < who.Partial && matcher.directory.HasFurtherPerson(l.Text))
	isName := reading == line.Answer || reading == line.NewName
	return isName && !l.IsInDoubt && !isDoubtful && fm.nameWarning(fm.focus, l.Text) == nil
}

// fitsAfterTitle reports whether m is a title and a part of a listed name, as "bà Tuyết" and "Mr Pike" are.
func fitsAfterTitle(m who.Match) bool {
	mayFit := (m.Fit == who.Possible || m.Fit == who.Likely) && m.Entries[0].IsInMeeting
	return m.Near != nil || (mayFit && m.HasTitle && !m.IsWhole)
}

// NameReadings holds the ways in which a picker could record a line.
type NameReadings struct {
	Rows   []Option // those for listed people come first
	Guess  string   // the label of the row that [YesKey] takes, or ""
	Sure   string   // the label of the row that Enter would record without a question, or ""
	Prompt string   // see [Reading.Prompt]
	// IsOnlyNames is true if the line seems to hold nothing else.
	IsOnlyNames bool
	IsOneName   bool // all of the line fits a listed name
	// Parts holds each name of a line that lists several, unless the picker reads such lists itself.
	Parts []string
}

// ReadNames returns the readings of typed. It leaves the filter text of p undefined.
func (p *Pick) ReadNames(f widget.Frame, typed string) (r NameReadings) {
	SetLine(p, typed)
	r.Prompt, r.IsOnlyNames = p.reading.Prompt, p.holdsOnlyNames()
	if l, _ := p.line(); IsSureName(p, l, true) && len(p.shown) > 0 {
		r.Sure = p.options[p.shown[p.cursor]].Label
	}

	m := p.names.directory.Find(typed)
	r.IsOneName, r.Parts = m.Fit != who.None || p.findsListed(), p.namesListedIn(typed)
	if fitsAfterTitle(m) && m.Near == nil {
		r.Guess = cmp.Or(m.Only(who.Possible), &who.Entry{}).Name
	} else if len(p.shown) > 0 && !p.mustChoose() {
		if !p.enterChooses() || p.isInDoubt() {
			p.selectTypedName(f)
		}
		r.Guess = p.options[p.shown[p.cursor]].Label
	}

	if p.typedRow < 0 {
		p.offerLast(typed)
	}
	rows, isQuoted := p.readingRows(f, typed), p.reading.Choices == nil
	r.Rows = slices.DeleteFunc(slices.Clone(rows), func(o Option) bool { return o.IsNewName })
	if len(r.Rows) == 0 {
		r.Rows = p.withRowsOf(f, nil, slices.Concat(m.Entries, m.Holders, m.Near), typed)
	}
	if isMisspelt := m.By == who.ByTypo || m.Fit == who.Similar || m.Near != nil; isMisspelt && len(r.Rows) == 1 {
		r.Prompt = f.T(text.PickNearly, r.Rows[0].Label)
		if r.Guess == r.Rows[0].Label {
			r.Prompt = f.T(text.NameMayBeMisspelt, r.Guess)
		}
	}
	if len(r.Rows) == 0 {
		r.Rows = p.rowsForWordsOf(f, typed)
		if isQuoted && r.Rows != nil && !r.IsOnlyNames { // "Bảo đề nghị sửa mái" is hardly a new name
			r.Guess = ""
		}
	}
	if r.IsOneName { // "Katherine Boyle" is as near to Catherine Boyle as to Katherine Doyle
		r.Rows = p.withRowsOf(f, r.Rows, p.names.directory.Resembling(typed), typed)
	}
	r.Rows = append(r.Rows, slices.DeleteFunc(rows, func(o Option) bool { return !o.IsNewName })...)
	return r
}

// HoldsOnlyNames reports whether the line of d seems to be nothing but names. If d is no picker, it cannot tell.
func HoldsOnlyNames(d Dialog) (holds, isKnown bool) {
	p, ok := d.(*Pick)
	return ok && p.holdsOnlyNames(), ok
}

func (p *Pick) holdsOnlyNames() bool {
	isAttempt := p.findsListed() || p.names.question != noQuestion || p.reading.IsAttempt
	return isAttempt || p.names.directory.IsOnlyNames(p.filter.value())
}

// namesListedIn returns the names in typed if it is a list of them that p cannot read. Otherwise it returns nil.
func (p *Pick) namesListedIn(typed string) (names []string) {
	parts := p.names.directory.Split(typed)
	_, post := who.CutPost(typed)
	if len(parts) < 2 || post != "" || p.reading.Choices != nil || !p.names.directory.IsOnlyNames(typed) {
		return nil
	}
	return slice.Map(parts, func(m who.Match) string { return strings.TrimSpace(typed[m.Start:m.End]) })
}

// readingRows returns the first listed rows of p, and those for its filter text. typed gives their further facts.
func (p *Pick) readingRows(f widget.Frame, typed string) (rows []Option) {
	const mostListed = 8
	for row, i := range p.shown {
		o, isTyped := p.options[i], p.typedRow >= 0 && i >= p.typedRow
		if isTyped && o.PublicLabel == "" {
			o.PublicLabel, o.IsNewName = f.T(text.NewNameOfWords, len(strings.Fields(typed))), true
		}
		if row >= mostListed && !isTyped {
			continue
		}
		if p.names.addFacts != nil {
			o.Result = p.names.addFacts(typed, o.Result)
		}
		rows = append(rows, o)
	}
	return rows
}

// rowsForWordsOf returns the rows of the people whom single words of typed name, as in "Lộc làm trưởng ban".
func (p *Pick) rowsForWordsOf(f widget.Frame, typed string) (rows []Option) {
	for word := range strings.FieldsSeq(typed) {
		word = strings.Trim(word, ",;:()")
		if !name.IsCapitalised(word) || !line.HasWord(word) {
			continue
		}
		if m := p.names.directory.FindWords(word); m.Fit >= who.Sure && !m.Entries[0].IsOrganisation {
			rows = p.withRowsOf(f, rows, m.Entries, typed)
		}
	}
	return rows
}

// RowsResembling returns the rows of the people whom the new name called may stand for. It leaves the filter text
// of p undefined.
func (p *Pick) RowsResembling(f widget.Frame, called string) []Option {
	return p.withRowsOf(f, nil, p.names.directory.Resembling(called), called)
}

// MostNamesakes is the number of people that a question offers for one doubtful name.
const MostNamesakes = 4

// withRowsOf returns rows with a row for each of the first few namesakes. typed gives their further facts.
func (p *Pick) withRowsOf(f widget.Frame, rows []Option, namesakes []*who.Entry, typed string) []Option {
	for _, e := range namesakes[:min(len(namesakes), MostNamesakes)] {
		if !slices.ContainsFunc(rows, func(o Option) bool { return o.Label == e.Name }) {
			SetLine(p, e.Name)
			rows = append(rows, p.readingRows(f, typed)[0])
		}
	}
	return rows
}

// ProposeOption chooses the option with the given index in the field with the given label. It does nothing
// if there is no such field, if the user has been to it, or if fm is nil.
func (fm *Form) ProposeOption(label lang.Text, option int) {
	if fm == nil {
		return
	}
	at := slices.IndexFunc(fm.fields, func(fd Field) bool { return fd.Label == label && fd.Choice.Options != nil })
	if at >= 0 && !fm.visited[at] {
		fm.chosen[at], fm.fields[at].Value = option, fm.fields[at].Choice.Options[option]
	}
}
