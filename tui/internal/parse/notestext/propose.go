package notestext

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/markup"
	"thuky/meeting/name"
	"thuky/tui/internal/parse/dates"
	"thuky/tui/internal/parse/label"
	"thuky/tui/internal/parse/numbering"
)

// maxHeadingWords is the length of the longest line that is proposed as a heading.
const maxHeadingWords = 16

// Read proposes a role for each line of content, which is in the markup of the minutes but
// may have deeper headings. A date without a year is counted back from now.
func Read(content string, locale meeting.Locale, now time.Time) *Draft {
	d := &Draft{Lines: splitLines(content)}
	findDate := func(l Line) dates.Start { return dates.FindStart(locale, l.Words(), now) }
	d.completeAttendanceLabels()
	d.proposeLabels()
	d.proposeTables()
	issued := d.leaveOutOfficialFrame()
	d.proposeTitle(findDate)
	d.proposeDate(findDate)
	for _, propose := range []func(){d.proposeHeadings, d.proposeNumberedLines, d.proposeBoldLines} {
		if d.firstItem() == len(d.Lines) {
			propose()
		}
	}
	d.proposeDetails(findDate)
	d.Day = cmp.Or(d.Day, findDate(issued).Date)
	for i, l := range d.Lines {
		isNumbered := strings.TrimLeft(l.Words(), "0123456789") != l.Words()
		d.Lines[i].MayBeItem = l.MayBeItem || (l.Role == Text && l.isBold() && isNumbered)
	}
	return d
}

// firstItem returns the index of the first item, or the number of lines if there is none.
func (d *Draft) firstItem() int {
	if at := slices.IndexFunc(d.Lines, func(l Line) bool { return l.Role == Item }); at >= 0 {
		return at
	}
	return len(d.Lines)
}

// labelKind returns the kind of the label that is all of l, with or without a colon.
func (l Line) labelKind() label.Kind {
	read := label.Read(strings.TrimSuffix(l.Words(), ":") + ":")
	if read.Words != "" || read.Kind >= label.Item {
		return label.Text
	}
	return read.Kind
}

func isAttendance(kind label.Kind) bool { return kind == label.Present || kind == label.Away }

func (l Line) isBold() bool {
	inner, found := strings.CutPrefix(strings.TrimSuffix(l.Source, ":"), "**")
	return found && strings.Index(inner, "**") == len(inner)-len("**")
}

func isShort(s string) bool { return len(strings.Fields(s)) <= maxHeadingWords }

// completeAttendanceLabels rewrites "Present - Ann", and "Present" above names that are not
// in a list, in a form that the page reads.
func (d *Draft) completeAttendanceLabels() {
	for i := 0; i < len(d.Lines); i++ {
		l := &d.Lines[i]
		before, names, found := strings.Cut(strings.Replace(l.Source, " – ", " - ", 1), " - ")
		if found && l.depth == 0 && !l.isListed() && isAttendance(Line{Source: before}.labelKind()) {
			l.Source = strings.TrimSuffix(before, ":") + ": " + names
		}
		if !isAttendance(l.labelKind()) || label.IsListItem(l.Words()) {
			continue
		}
		d.joinWrappedNames(i + 1)
		end := i + 1
		for end < len(d.Lines) && d.Lines[end].mayHoldNames() && (end == i+1 || !d.Lines[end].afterGap) {
			end++
		}
		if end == i+2 {
			l.Source, l.depth = strings.TrimSuffix(l.Words(), ":")+": "+d.Lines[i+1].Source, 0
			d.Lines = slices.Delete(d.Lines, i+1, end)
			continue
		}
		for j := i + 1; j < end; j++ {
			d.Lines[j].Source = "- " + d.Lines[j].Source
		}
	}
}

// joinWrappedNames appends the following lines to the line at index while its list of names
// is unfinished.
func (d *Draft) joinWrappedNames(index int) {
	for index+1 < len(d.Lines) && d.Lines[index].mayHoldNames() && d.Lines[index+1].mayHoldNames() {
		l := &d.Lines[index]
		if !strings.HasSuffix(l.Source, ",") && !strings.HasSuffix(l.Source, " and") {
			return
		}
		l.Source += " " + d.Lines[index+1].Source
		d.Lines = slices.Delete(d.Lines, index+1, index+2)
	}
}

// mayHoldNames reports whether l is a plain paragraph in which most words have capitals.
func (l Line) mayHoldNames() bool {
	words := strings.Fields(l.Source)
	capitalised := slices.DeleteFunc(slices.Clone(words), func(w string) bool { return w == strings.ToLower(w) })
	isPlain := l.depth == 0 && !l.isListed() && !l.isRow() && !l.isBold()
	isLabelled := strings.Contains(l.Source, ":") || l.labelKind() != label.Text || label.IsPrivate(l.Source)
	hasCapitals := len(words) > 1 && 2*len(capitalised) > len(words) && l.Source != strings.ToUpper(l.Source)
	return isPlain && !isLabelled && hasCapitals
}

// proposeLabels gives roles to the labelled lines, and to the list below a label. Such a
// label may be a heading, and needs no colon.
func (d *Draft) proposeLabels() {
	var written []string
	places := make([]int, len(d.Lines)) // the index of each line in written
	for i, l := range d.Lines {
		kind := l.labelKind()
		if l.afterGap {
			written = append(written, "")
		}
		hasList := i+1 < len(d.Lines) && d.Lines[i+1].isListed() && label.Detail(d.Lines[i+1].Source) == ""
		if (kind.IsFact() || isAttendance(kind)) && hasList {
			l.Source, d.Lines[i+1].afterGap = strings.TrimSuffix(l.Words(), ":")+":", false
		} else if l.depth > 0 {
			l.Source = "# " + l.Source
		}
		places[i], written = len(written), append(written, l.Source)
	}
	read := label.ReadAll(append(written, ""))
	for i, at := range places {
		switch l, line := &d.Lines[i], read[at]; {
		case line.Words != "", line.Kind == label.Private:
			l.Role = labelRoles[line.Kind]
		case line.Kind != label.Text && !line.None && !line.Kind.IsFact() && read[at+1].Listed:
			l.Role = Label
		}
	}
}

// proposeTables makes an action of each row that has a task, in a table with an owner's column.
func (d *Draft) proposeTables() {
	for i := 0; i < len(d.Lines); i++ {
		if !d.Lines[i].isRow() {
			continue
		}
		rows := d.Lines[i:d.endOfTable(i)]
		i += len(rows) - 1
		table, ok := actionTable(rows)
		for j := 1; ok && table.Owner != label.NoColumn && j < len(rows); j++ {
			if table.Rows[j][table.Task] != "" {
				rows[0].Role, rows[j].Role = Label, Action
			}
		}
	}
}

// namesDocument reports whether l has a word for the minutes, and is no sentence.
func (l Line) namesDocument() bool {
	words := name.Fold(l.Words())
	isAtEnd := func(word string) bool { return strings.HasPrefix(words, word) || strings.HasSuffix(words, word) }
	isName := isAtEnd("minutes") || strings.HasPrefix(words, "biên bản") ||
		strings.Contains(words, "meeting minutes") || strings.Contains(words, "meeting notes")
	return isName && (!strings.HasSuffix(words, ".") || strings.Contains(words, " held "))
}

// proposeTitle finds the title: a first heading that outranks all others, or the first
// few lines if they end with the name of the document.
func (d *Draft) proposeTitle(findDate func(Line) dates.Start) {
	const mostLines = 3
	first := slices.IndexFunc(d.Lines, Line.isPrinted)
	if first < 0 {
		return
	}

	last := -1
	for i := first; i < min(first+mostLines, len(d.Lines)) && d.Lines[i].canBeInHead(); i++ {
		l, below := d.Lines[i], d.Lines[i+1:]
		followsTitle := i > first && last == i-1
		isOutsideItems := i == first || followsTitle || d.Lines[first].depth == 0
		switch {
		case l.namesDocument() && !l.hasPeerIn(below) && isOutsideItems, // "Minutes", perhaps below the club's name
			i == first && l.standsOutAsTitle(below, findDate),
			followsTitle && d.Lines[last].leavesTitleOpen():
			last = i
			d.SetRole(first, last, Title)
		case !isShort(l.Source), strings.HasSuffix(l.Source, "."):
			return
		}
	}
}

// standsOutAsTitle reports whether l, the first line, is a heading or a bold line that heads the whole
// document and not its first item.
func (l Line) standsOutAsTitle(below []Line, findDate func(Line) dates.Start) bool {
	switch {
	case l.depth == 0 && !l.isBold():
		return false
	case findDate(l).Date != "": // "# Committee, 3 May 2026"
		return true
	case len(below) > 0 && (below[0].Role == Present || below[0].Role == Label): // above "Present: Ann, Ben"
		return true
	}

	// "# Committee" outranks "## Budget".
	hasHeadings := slices.ContainsFunc(below, func(b Line) bool { return b.depth > 0 })
	return hasHeadings && !l.hasPeerIn(below)
}

// hasPeerIn reports whether lines has a heading that ranks at least as high as l.
func (l Line) hasPeerIn(lines []Line) bool {
	return slices.ContainsFunc(lines, func(b Line) bool { return b.depth > 0 && b.depth <= l.depth })
}

// leavesTitleOpen reports whether the title must continue below l.
func (l Line) leavesTitleOpen() bool {
	words := name.Fold(l.Words())
	return words == "biên bản" || strings.HasSuffix(words, " of") || strings.HasSuffix(words, " of the")
}

// canBeInHead reports whether l is free to be the title or the date.
func (l Line) canBeInHead() bool {
	number, _ := numbering.CutHeading(l.Words())
	isPlain := !l.isRow() && !l.isListed() && number == ""
	return l.Role == Text && isPlain && label.HeadDetail(l.Source) == "" && l.labelKind() == label.Text
}

// proposeDate finds a date with a year in the title, or in the line that follows it. Without
// a title, that line must have little else.
func (d *Draft) proposeDate(findDate func(Line) dates.Start) {
	const fewWords = 2
	mostWords := fewWords
	for i, l := range d.Lines {
		if !l.isPrinted() {
			continue
		}
		found := findDate(l)
		year, _, _ := strings.Cut(found.Date, "-")
		isDated := d.Day == "" && year != "" && strings.Contains(l.Source, year)
		if l.Role != Title {
			if isDated && l.canBeInHead() && len(found.Rest) <= mostWords {
				d.Day, d.Lines[i].Role = found.Date, Date
			}
			return
		}
		mostWords = maxHeadingWords
		if isDated {
			d.Day = found.Date
		}
	}
}

// proposeDetails marks the labelled date, time and place above the first item. Below it,
// "Chair:" names a speaker.
func (d *Draft) proposeDetails(findDate func(Line) dates.Start) {
	firstItem := d.firstItem()
	for i, l := range d.Lines {
		switch kind, detail := label.Read(l.Source).Kind, label.HeadDetail(l.Source); {
		case i > firstItem && l.Role == Detail && (kind == label.Chair || kind == label.Secretary):
			d.Lines[i].Role = Text
		case i < firstItem && l.Role == Text && detail != "":
			d.Lines[i].Role = Detail
			if d.Day == "" && detail != meeting.PlaceDetail {
				d.Day = findDate(l).Date
			}
		}
	}
}

// holdsBusiness reports whether l is a heading above all the items, such as "Agenda".
func (l Line) holdsBusiness() bool {
	_, words := numbering.CutHeading(strings.TrimSuffix(l.Words(), ":"))
	return slices.Contains([]string{
		"agenda", "agenda items", "minutes", "meeting minutes", "notes", "meeting notes", "discussion", "topics",
		"content", "nội dung", "nội dung cuộc họp",
	}, name.Fold(words))
}

// proposeHeadings makes an item of each heading that is not within another item.
func (d *Draft) proposeHeadings() {
	itemDepth := 0 // of the current item; 0 if there is none
	subDepth := 0  // of its last sub-heading that is not nested
	for i, l := range d.Lines {
		if l.depth == 0 || l.Role != Text {
			continue
		}
		below := d.Lines[i+1:]
		next := slices.IndexFunc(below, func(b Line) bool { return b.depth > 0 })
		switch {
		case itemDepth > 0 && subDepth > 0 && l.depth > subDepth:
			d.Lines[i].Role, d.Lines[i].nesting = Subheading, l.depth-subDepth
		case itemDepth > 0 && l.depth > itemDepth:
			d.Lines[i].Role, subDepth = Subheading, l.depth
		case l.labelKind() == label.Present && !label.IsListItem(l.Source),
			l.holdsBusiness() && next >= 0 && below[next].depth > l.depth:
			d.Lines[i].Role, itemDepth = Subheading, 0
		default:
			d.Lines[i].Role, itemDepth, subDepth = Item, l.depth, 0
		}
	}
}

// A serial is the number of a line.
type serial struct {
	style string // the same for all numbers of a series
	value int
}

// serial returns the number that starts l, such as "4.", "IV." or "24/117". Its value is 0
// if there is none.
func (l Line) serial() serial {
	number, _ := numbering.CutHeading(l.Words())
	number = strings.TrimRight(number, ".)/:")
	if value := markup.RomanValue(number); value > 0 {
		return serial{"I", value}
	}
	at := strings.LastIndexByte(number, '/') + 1
	value, _ := strconv.Atoi(number[at:]) // 0 for "a" or "6.1"
	return serial{number[:at], value}
}

// A series holds the indexes of lines with consecutive numbers.
type series []int

func (s series) span() int { return s[len(s)-1] - s[0] }

// widestSeries returns the series that spans most lines, or nil if none has two.
func (d *Draft) widestSeries() (widest series) {
	waiting := map[serial][]series{} // by the number that would continue them
	for i, l := range d.Lines {
		number := l.serial()
		isCovered := l.Role != Text && label.Read(l.Source).Kind == label.Text
		if number.value == 0 || isCovered || l.holdsBusiness() {
			continue
		}
		var s series
		for open := waiting[number]; len(open) > 0 && s == nil; open = waiting[number] {
			s, waiting[number] = open[len(open)-1], open[:len(open)-1]
			if isEndedList := s.span() == len(s)-1 && s[len(s)-1] < i-1; isEndedList && len(open) > 1 && len(s) > 1 {
				s = nil
			}
		}
		s = append(s, i)
		number.value++
		waiting[number] = append(waiting[number], s)
		if len(s) > 1 && (widest == nil || s.span() > widest.span()) {
			widest = s
		}
	}
	return widest
}

// proposeNumberedLines makes items of the short lines of the widest series, unless that is
// merely the list after a colon.
func (d *Draft) proposeNumberedLines() {
	s := d.widestSeries()
	if s == nil {
		return
	}
	above := d.Lines[max(0, s[0]-1)]
	if s.span() == len(s)-1 && label.OpensList(above.Source) && !above.holdsBusiness() {
		return
	}
	for _, i := range slices.Backward(s) {
		switch heading, _ := label.CutHeading(d.Lines[i].Source); {
		case d.Lines[i].Role != Text, label.HeadDetail(d.Lines[i].Source) != "":
		case isShort(heading):
			d.SetRole(i, i, Item)
		default:
			d.Lines[i].MayBeItem = true
		}
	}
}

// proposeBoldLines makes an item of each short line that is all in bold type.
func (d *Draft) proposeBoldLines() {
	for i, l := range d.Lines {
		isHeading := l.isBold() && isShort(l.Source) && !strings.HasSuffix(l.Words(), ".")
		if isHeading && l.Role == Text && label.Read(l.Source).Kind == label.Text && label.HeadDetail(l.Source) == "" {
			d.Lines[i].Role = Item
		}
	}
}
