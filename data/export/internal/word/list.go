package word

import (
	"slices"
	"strconv"
	"strings"

	"thuky/data/export/internal/layout"
	"thuky/meeting/markup"
	"thuky/meeting/paper/document"
)

// Word numbers the items of a list itself, but every marker must print as it was
// typed. An item therefore continues a list only if Word's next marker there is
// the typed one. Otherwise it starts a new list at its own number.

// A wordList is a list that Word numbers automatically.
type wordList struct {
	id     int                         // from 1
	levels [markup.MaxLevel]*wordLevel // nil until an item uses the level
}

// A wordLevel is one level of a wordList.
type wordLevel struct {
	markerStyle

	start, next int             // the numbers of the first item and of the next
	layout      layout.ListItem // of the first item, which gives the level its indents
	latest      string          // the marker of the latest item
}

// styleWithin returns s as a level of the list l. If the marker repeats that of
// its parent item, as "8.1" does below "8.", it then follows the parent's number.
func (l *wordList) styleWithin(s markerStyle) markerStyle {
	if s.depth == 0 || l.levels[s.depth-1] == nil {
		return s
	}
	parent := l.levels[s.depth-1]
	if rest, found := strings.CutPrefix(s.text, strings.TrimSuffix(parent.latest, ".")+"."); found {
		s.text = strings.TrimSuffix(parent.text, ".") + "." + rest
	}
	return s
}

// add appends an item to l if Word would print its marker there, and reports
// whether it did.
func (l *wordList) add(r markerReading, indents layout.ListItem) bool {
	style := l.styleWithin(r.markerStyle)
	if l.levels[r.depth] == nil {
		l.levels[r.depth] = &wordLevel{markerStyle: style, start: r.number, next: r.number, layout: indents}
	}
	level := l.levels[r.depth]
	if level.markerStyle != style || level.next != r.number {
		return false
	}
	if r.counts() {
		level.next++
	}
	level.latest = strings.TrimSpace(indents.Marker)
	for _, deeper := range l.levels[r.depth+1:] {
		if deeper != nil {
			deeper.next = deeper.start
		}
	}
	return true
}

// wordLists divides the list items of a document among Word's lists.
type wordLists struct {
	all     []*wordList
	open    [markup.MaxLevel]*wordList // the lists of the latest item and of its parents, by depth
	byStyle map[markerStyle]*wordList  // the latest list with each style of marker
}

// MaxWordLists limits the lists in one file, because thousands of ballot papers
// could otherwise have one each.
const MaxWordLists = 2000

// place returns the list for the next item of the document. It returns nil if
// the item's marker must be written as text.
func (lists *wordLists) place(it document.Item, indents layout.ListItem) *wordList {
	depth := layout.ListItemLevel(it) - 1
	clear(lists.open[depth:])
	readings := markerReadings(it, indents)
	addTo := func(l *wordList, r markerReading) bool {
		if l == nil || !l.add(r, indents) {
			return false
		}
		lists.open[depth], lists.byStyle[r.markerStyle] = l, l
		return true
	}
	for _, r := range readings {
		continuesParent := depth > 0 && addTo(lists.open[depth-1], r)
		if continuesParent || addTo(lists.byStyle[r.markerStyle], r) {
			return lists.open[depth]
		}
	}
	if readings != nil && len(lists.all) < MaxWordLists {
		l := &wordList{id: len(lists.all) + 1}
		lists.all = append(lists.all, l)
		addTo(l, readings[0])
	}
	return lists.open[depth]
}

// writeItem writes a list item. If KeepNext is true, it stays on the same page
// as the next block.
func (x *writer) writeItem(it document.Item, keepNext bool) {
	indents := x.page.Typography.LayOutListItem(it)
	p := paragraphProps{style: x.page.Typography.StyleOf(it), keepNext: keepNext, indents: &indents}
	list := x.lists.place(it, indents)
	if list == nil {
		x.writeParagraph(p, append([]document.Run{{Text: indents.MarkerWithSpace()}}, it.Runs...)...)
		return
	}
	p.list, p.depth = list.id, layout.ListItemLevel(it)-1
	if first := list.levels[p.depth].layout; first.Left == indents.Left && first.FirstLine == indents.FirstLine {
		p.indents = nil
	}
	x.writeParagraph(p, it.Runs...)
}

// writeNumbering writes the definitions of the lists. It must be called after
// writeDocument, which collects them.
func (x *writer) writeNumbering() {
	x.writeRaw(`<w:numbering ` + wordNamespace + ">\n")
	for _, list := range x.lists.all {
		x.writeRawf(`<w:abstractNum w:abstractNumId="%d"><w:nsid w:val="%08X"/>`, list.id, list.id)
		x.writeRaw(`<w:multiLevelType w:val="multilevel"/>` + "\n")
		for depth, level := range list.levels {
			if level == nil { // a bullet, for an item that is indented in Word
				it := document.Item{Level: depth + 1}
				indents := x.page.Typography.LayOutListItem(it)
				level = &wordLevel{markerStyle: markerReadings(it, indents)[0].markerStyle, layout: indents}
			}
			x.writeListLevel(level)
		}
		x.writeRaw("</w:abstractNum>\n")
	}
	for _, list := range x.lists.all {
		x.writeRawf(`<w:num w:numId="%d"><w:abstractNumId w:val="%[1]d"/></w:num>`+"\n", list.id)
	}
	x.writeRaw(`</w:numbering>`)
}

// writeListLevel writes a level of a list in schema order (CT_Lvl). It names the
// font, because a word processor would otherwise choose a symbol font for bullets.
func (x *writer) writeListLevel(level *wordLevel) {
	x.writeRawf(`<w:lvl w:ilvl="%d"><w:start w:val="%d"/><w:numFmt w:val="%s"/>`,
		level.depth, level.start, level.format)
	if !level.tabbed {
		x.writeRaw(`<w:suff w:val="space"/>`)
	}
	x.writeRaw(`<w:lvlText w:val="`)
	x.writeEscaped(level.text)
	x.writeRaw(`"/><w:lvlJc w:val="left"/><w:pPr>`)
	x.writeItemIndents(level.layout)
	x.writeRaw(`</w:pPr><w:rPr>` + documentFonts + "</w:rPr></w:lvl>\n")
}

// A markerStyle tells Word how to print the markers of one level of a list.
type markerStyle struct {
	depth  int    // the level of nesting, from 0
	format string // value of w:numFmt, such as "lowerLetter"
	text   string // the marker, with %1 for the number at depth 0, and so on
	tabbed bool   // a tab follows the marker instead of a space
}

// A markerReading is a style and a number from which Word prints a marker. The
// number is 0 if the style does not count.
type markerReading struct {
	markerStyle

	number int
}

// counts reports whether the markers of s change from one item to the next.
func (s markerStyle) counts() bool { return strings.Contains(s.text, "%") }

// markerReadings returns the ways in which Word can print exactly the marker of
// a list item, the most likely first. For example, "i)" is the first Roman
// numeral or the ninth letter. The result is nil if Word cannot hold the marker.
func markerReadings(it document.Item, l layout.ListItem) (readings []markerReading) {
	const maxMarkerBytes = 60
	marker := strings.TrimSpace(l.Marker)
	if strings.Contains(marker, "%") || len(marker) > maxMarkerBytes {
		return nil
	}
	fixed := markerStyle{layout.ListItemLevel(it) - 1, "decimal", marker, !strings.HasSuffix(l.Marker, " ")}
	if layout.IsBulletItem(it) {
		fixed.format = "bullet"
		return []markerReading{{markerStyle: fixed}}
	}
	end := len(strings.TrimRight(marker, ".)/"))
	start := strings.LastIndexAny(marker[:end], "(. ") + 1
	for _, n := range labelNumbers(marker[start:end]) {
		style := fixed
		style.format, style.text = n.format, marker[:start]+"%"+strconv.Itoa(style.depth+1)+marker[end:]
		readings = append(readings, markerReading{style, n.value})
	}
	if readings == nil { // Word does not count in such labels as "đ"
		return []markerReading{{markerStyle: fixed}}
	}
	return readings
}

// A wordNumber is a number in one of Word's formats.
type wordNumber struct {
	format string
	value  int
}

// labelNumbers returns the numbers that Word prints as label, the most likely
// first.
func labelNumbers(label string) (numbers []wordNumber) {
	const maxNumber = 9999
	n, _ := strconv.Atoi(label)
	switch {
	case n < 0 || n > maxNumber:
		return nil
	case label == strconv.Itoa(n):
		return []wordNumber{{"decimal", n}}
	case label == "0"+strconv.Itoa(n) && n < 10:
		return []wordNumber{{"decimalZero", n}}
	}
	letters, letterCase := strings.ToLower(label), "lower"
	if label != letters {
		letterCase = "upper"
	}
	if label != letters && label != strings.ToUpper(letters) {
		return nil
	}
	if len(letters) == 1 && letters >= "a" && letters <= "z" {
		numbers = append(numbers, wordNumber{letterCase + "Letter", int(letters[0]-'a') + 1})
	}
	if value := 1 + slices.Index(romanNumerals, letters); value > 0 {
		numbers = append(numbers, wordNumber{letterCase + "Roman", value})
	}
	if letters == "i" {
		slices.Reverse(numbers)
	}
	return numbers
}

// romanNumerals has the numerals that need no letter above x.
var romanNumerals = markup.RomanNumerals(39)
