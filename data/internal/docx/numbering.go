package docx

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"thuky/meeting/markup"
)

const (
	listLevels   = 9
	maxNumber    = 1 << 20
	maxLevelText = 200 // bytes
)

// A level defines the number or bullet for one nesting level of a Word list.
type level struct {
	start     int
	format    string // such as "decimal", "lowerRoman" or "bullet"
	text      string // the marker, with %1 for the number on the first level, and so on
	style     string // ID of the paragraph style that selects this level
	legal     bool   // all its numbers are decimal
	restart   int    // it restarts after an item on one of this many first levels
	paragraph paragraphFormat
}

func parseListLevel(e *element) *level {
	l := &level{
		start:     parseClampedInt(e.childValue("start"), 0, maxNumber),
		format:    e.childValue("numFmt"),
		text:      e.childValue("lvlText"),
		style:     e.childValue("pStyle"),
		legal:     e.child("isLgl").isPropertyEnabled(),
		restart:   listLevels,
		paragraph: paragraphFormatOf(e.child("pPr")),
	}
	if restart := e.childValue("lvlRestart"); restart != "" {
		l.restart = parseClampedInt(restart, 0, listLevels)
	}
	if bullet, ok := symbolBullets[l.text]; ok && e.child("rPr").child("rFonts").attr("ascii") == "Symbol" {
		l.text = bullet
	}
	if len(l.text) > maxLevelText {
		l.text = ""
	}
	return l
}

// symbolBullets maps the bullets of the font Symbol to Unicode. LibreOffice saves
// ordinary bullets as these characters.
var symbolBullets = map[string]string{"\uf02a": "*", "\uf02b": "+", "\uf02d": "–", "\uf0b7": "•"}

func parseListLevelIndex(s string) int { return parseClampedInt(s, 0, listLevels-1) }

// A numberingDefinition describes how Word numbers the items of a list
// (w:abstractNum). It also tracks the number reached at each nesting level. If
// two lists share a definition, the second continues the numbering of the
// first.
type numberingDefinition struct {
	levels    [listLevels]*level
	styleLink string // ID of the style whose list has the real definition
	numbers   [listLevels]int
	begun     [listLevels]bool
}

// A list is a numbered or bulleted list in Word (w:num), to which paragraphs
// refer. It names a shared numbering definition, and may override its levels.
type list struct {
	definitionID string
	overrides    [listLevels]*level
	restarts     map[int]int // by level: the number of its first item in this list
}

// numbering computes the automatic list numbers of a Word document, paragraph
// by paragraph.
type numbering struct {
	definitions map[string]*numberingDefinition
	lists       map[string]*list
}

func readNumbering(a *archive, xmlFileName string, styles styles) numbering {
	n := numbering{map[string]*numberingDefinition{}, map[string]*list{}}
	a.readXMLFile(xmlFileName, func() {
		for e := range a.children() {
			switch e.name {
			case "abstractNum":
				n.definitions[e.attr("abstractNumId")] = parseNumberingDefinition(a.readDescendants(e))
			case "num":
				n.lists[e.attr("numId")] = parseList(a.readDescendants(e))
			}
		}
	})
	for _, l := range n.lists {
		if s := n.definitions[l.definitionID]; s != nil && s.styleLink != "" {
			if linked := n.lists[styles.styleWithInheritance(s.styleLink).paragraph.list]; linked != nil {
				l.definitionID = linked.definitionID
			}
		}
	}
	delete(n.lists, "")
	delete(n.lists, "0") // which switches off the numbering of a style
	return n
}

func parseNumberingDefinition(e *element) *numberingDefinition {
	s := &numberingDefinition{styleLink: e.childValue("numStyleLink")}
	for _, child := range e.children {
		if child.name == "lvl" {
			s.levels[parseListLevelIndex(child.attr("ilvl"))] = parseListLevel(child)
		}
	}
	return s
}

func parseList(e *element) *list {
	l := &list{definitionID: e.childValue("abstractNumId"), restarts: map[int]int{}}
	for _, override := range e.children {
		at := parseListLevelIndex(override.attr("ilvl"))
		if definition := override.child("lvl"); definition != nil {
			l.overrides[at] = parseListLevel(definition)
		}
		if start := override.childValue("startOverride"); start != "" {
			l.restarts[at] = parseClampedInt(start, 0, maxNumber)
		}
	}
	return l
}

// nextListMarker advances the list numbering for a paragraph with the given format and
// style. It returns the paragraph's number or bullet, its nesting level, and
// the definition of that level. The definition is nil if the paragraph is not
// in a list.
func (n numbering) nextListMarker(f paragraphFormat, styleID string) (marker string, depth int, l *level) {
	list := n.lists[f.list]
	if list == nil || n.definitions[list.definitionID] == nil {
		return "", 0, nil
	}
	s, depth := n.definitions[list.definitionID], parseListLevelIndex(f.level)
	var levels [listLevels]*level
	for i := range levels {
		levels[i] = cmp.Or(list.overrides[i], s.levels[i], &level{})
		if f.level == "" && styleID != "" && levels[i].style == styleID {
			depth = i
		}
	}
	s.advanceCounters(levels, depth)
	if start, ok := list.restarts[depth]; ok {
		s.numbers[depth] = start
		delete(list.restarts, depth)
	}
	return s.currentMarker(levels, depth), depth, levels[depth]
}

// advanceCounters updates the list's numbering for a new item at the nesting
// level depth. That level goes up by one, or takes its starting number if this
// is its first item. An outer level with no item yet also takes its starting
// number. Deeper levels restart, unless their settings say otherwise.
func (s *numberingDefinition) advanceCounters(levels [listLevels]*level, depth int) {
	for i, l := range levels {
		switch {
		case i > depth:
			s.begun[i] = s.begun[i] && depth >= l.restart
		case !s.begun[i]:
			s.numbers[i], s.begun[i] = l.start, true
		case i == depth:
			s.numbers[i]++
		}
	}
}

// currentMarker returns the number or bullet, such as "2.1", of the latest list item
// at the given nesting level.
func (s *numberingDefinition) currentMarker(levels [listLevels]*level, depth int) string {
	marker := levels[depth].text
	for i, l := range levels {
		format := l.format
		if levels[depth].legal {
			format = "decimal"
		}
		if placeholder := "%" + strconv.Itoa(i+1); strings.Contains(marker, placeholder) {
			marker = strings.ReplaceAll(marker, placeholder, formatNumber(s.numbers[i], format))
		}
	}
	return marker
}

// formatNumber returns n in one of Word's number formats. Unknown formats, and
// numbers that a format cannot show, are decimal.
func formatNumber(n int, format string) string {
	const alphabet, mostLetters, mostRoman = 26, 780, 3999
	text := strconv.Itoa(n)
	switch {
	case format == "none":
		return ""
	case format == "decimalZero":
		return fmt.Sprintf("%02d", n)
	case n < 1:
	case strings.HasSuffix(format, "Letter") && n <= mostLetters: // z is followed by aa and bb
		text = strings.Repeat(string(rune('a'+(n-1)%alphabet)), (n-1)/alphabet+1)
	case strings.HasSuffix(format, "Roman") && n <= mostRoman:
		text = markup.RomanNumeral(n)
	}
	if strings.HasPrefix(format, "upper") {
		return strings.ToUpper(text)
	}
	return text
}
