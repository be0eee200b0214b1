package letters

import (
	"slices"
	"strings"
	"sync"
)

// The accents of a font melt together at these sizes. These are drawn by hand: a small and a large form of each, row after row.
var accents = map[rune][2]string{
	'\u0300':   {"###.. ..###", "#####.... ..####... ...####.. .....####"}, // grave
	'\u0301':   {"..### ###..", "....##### ...####.. .####.... ####....."}, // acute
	circumflex: {".####. ##..##", "....####.... ..########.. .####..####. ###......###"},
	tilde:      {".###..## ##..###.", ".#####....## ########.### ###.######## ##....#####."},
	'\u0304':   {"######", "########## ##########"},                                      // macron
	'\u0306':   {"##..## .####.", "###......### ####....#### .##########. ...######..."}, // breve
	'\u0307':   {"##", "#### ####"},                                                      // dot above
	'\u0308':   {"##..##", "####..#### ####..####"},                                      // diaeresis
	hook:       {"####. ..### .##..", ".######.. ###..#### .....#### ...####.. ...##...."},
	'\u030a':   {".####. ##..## .####.", "..####.. ##....## ##....## ..####.."},          // ring
	'\u030b':   {".##..## ##..##.", "..####..#### .###...###.. ###...###..."},            // double acute
	'\u030c':   {"##..## ..##..", "###......### .####..####. ..########.. ....####...."}, // caron
	dotBelow:   {"##", "#### ####"},
	commaBelow: {".## ##.", "..#### ####.."},
	cedilla:    {".## ##.", "..#### ####.."},
	ogonek:     {"##. .##", "####.. ..####"},
}

const (
	circumflex, tilde, hook, horn         = '\u0302', '\u0303', '\u0309', '\u031b'
	dotBelow, commaBelow, cedilla, ogonek = '\u0323', '\u0326', '\u0327', '\u0328'
)

// horned are the letters that the table has with their horn.
var horned = map[rune]rune{'o': 'ơ', 'u': 'ư', 'O': 'Ơ', 'U': 'Ư'}

func hangs(mark rune) bool { return mark >= dotBelow }

// accented is a letter with its accents, each a dot above it. The second stands right of a circumflex, as Vietnamese type has it, but a
// tilde above that.
func (s Size) accented(base rune, marks []rune) (letter []shape, g glyph, ok bool) {
	if base == 'i' && slices.ContainsFunc(marks, func(m rune) bool { return !hangs(m) }) {
		base = 'ı'
	}
	g, ok = s.glyphs[base]
	under := g.width // a horn is no part of what an accent stands over
	if len(marks) > 0 && marks[0] == horn {
		g, ok = s.glyphs[horned[base]]
		marks = marks[1:]
	}
	form := min(1, s.X/s.times/9) // large from an x of nine dots on
	letter = []shape{g.shape}
	top, hat := g.y, (*shape)(nil)
	for _, mark := range marks {
		forms, known := accentShapes()[mark]
		if !known {
			return nil, g, false
		}
		a := forms[form]
		a.x, a.y = (under-a.width)/2, top-1-len(a.rows)
		switch {
		case mark == ogonek:
			a.x, a.y = under-a.width, 0
		case mark == cedilla:
			a.y = 0
		case hangs(mark) && base == 'y': // beside its tail
			a.x, a.y = under-a.width+1, 1
		case hangs(mark):
			a.y = 1
		case hat != nil && mark == hook:
			a.x, a.y = hat.x+hat.width+1, hat.y-1-2*form
		case hat != nil && mark != tilde:
			a.x, a.y = hat.x+hat.width+1, hat.y-1-form
		default:
			top = a.y
		}
		if letter = append(letter, a); mark == circumflex {
			hat = &a
		}
	}
	return letter, g, ok
}

// drawn reads a shape as it is written above.
func drawn(rows string) (s shape) {
	for row := range strings.FieldsSeq(rows) {
		var dots uint64
		for x := range row {
			if row[x] == '#' {
				dots |= 1 << x
			}
		}
		s.width, s.rows = len(row), append(s.rows, dots)
	}
	return s
}

// accentShapes are the accents in dots: a text is set in many sizes before one is chosen.
var accentShapes = sync.OnceValue(func() map[rune][]shape {
	all := map[rune][]shape{}
	for mark, forms := range accents {
		for _, rows := range forms {
			all[mark] = append(all[mark], drawn(rows))
		}
	}
	return all
})
