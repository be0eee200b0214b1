package export

import (
	"strings"

	"thuky/meeting/markup"
	"thuky/meeting/paper"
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

	start, next int        // the numbers of the first item and of the next
	layout      itemLayout // of the first item, which gives the level its indents
	latest      string     // the marker of the latest item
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
func (l *wordList) add(r markerReading, layout itemLayout) bool {
	style := l.styleWithin(r.markerStyle)
	if l.levels[r.depth] == nil {
		l.levels[r.depth] = &wordLevel{markerStyle: style, start: r.number, next: r.number, layout: layout}
	}
	level := l.levels[r.depth]
	if level.markerStyle != style || level.next != r.number {
		return false
	}
	if r.counts() {
		level.next++
	}
	level.latest = strings.TrimSpace(layout.marker)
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

// maxWordLists limits the lists in one file, because thousands of ballot papers
// could otherwise have one each.
const maxWordLists = 2000

// place returns the list for the next item of the document. It returns nil if
// the item's marker must be written as text.
func (lists *wordLists) place(it paper.Item, layout itemLayout) *wordList {
	depth := listItemLevel(it) - 1
	clear(lists.open[depth:])
	readings := markerReadings(it, layout)
	addTo := func(l *wordList, r markerReading) bool {
		if l == nil || !l.add(r, layout) {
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
	if readings != nil && len(lists.all) < maxWordLists {
		l := &wordList{id: len(lists.all) + 1}
		lists.all = append(lists.all, l)
		addTo(l, readings[0])
	}
	return lists.open[depth]
}

// writeItem writes a list item. If keepNext is true, it stays on the same page
// as the next block.
func (x *docxWriter) writeItem(it paper.Item, keepNext bool) {
	layout := x.page.typography.layOutListItem(it)
	p := paragraphProps{style: styleItem, keepNext: keepNext, indents: &layout}
	list := x.lists.place(it, layout)
	if list == nil {
		x.writeParagraph(p, append([]paper.Run{{Text: layout.markerWithSpace()}}, it.Runs...)...)
		return
	}
	p.list, p.depth = list.id, listItemLevel(it)-1
	if first := list.levels[p.depth].layout; first.left == layout.left && first.firstLine == layout.firstLine {
		p.indents = nil
	}
	x.writeParagraph(p, it.Runs...)
}

// writeNumbering writes the definitions of the lists. It must be called after
// writeDocument, which collects them.
func (x *docxWriter) writeNumbering() {
	x.writeRaw(`<w:numbering ` + wordNamespace + ">\n")
	for _, list := range x.lists.all {
		x.writeRawf(`<w:abstractNum w:abstractNumId="%d"><w:nsid w:val="%08X"/>`, list.id, list.id)
		x.writeRaw(`<w:multiLevelType w:val="multilevel"/>` + "\n")
		for depth, level := range list.levels {
			if level == nil { // a bullet, for an item that is indented in Word
				it := paper.Item{Level: depth + 1}
				layout := x.page.typography.layOutListItem(it)
				level = &wordLevel{markerStyle: markerReadings(it, layout)[0].markerStyle, layout: layout}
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
func (x *docxWriter) writeListLevel(level *wordLevel) {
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
