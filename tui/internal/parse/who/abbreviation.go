package who

import (
	"slices"
	"strings"

	"thuky/meeting/name"
)

// An Abbreviation is a part of a line that abbreviates the name of a listed organisation.
type Abbreviation struct {
	Start, End int // in bytes
	InFull     string
}

// Abbreviations returns the places in line where the name of an organisation can be written out, in order.
// Each has the first word of that name with its capital, and every other word or its initial. So "Vụ PLQT"
// counts, but "TTB" and "nhiệm vụ PLQT" do not. Nothing counts in a quotation or a document's number.
func (d *Directory) Abbreviations(line string) (found []Abbreviation) {
	for _, m := range d.Mentions(line) {
		e := m.Only(Sure)
		if e == nil || !e.IsOrganisation || !m.IsWhole {
			continue
		}

		a := Abbreviation{End: m.End, InFull: name.Bare(e.Name)}
		listed, typed := split(a.InFull), split(line[m.Start:m.End])
		kind := slices.IndexFunc(typed, func(w word) bool { return listed != nil && w.text == listed[0].text })
		if kind < 0 || !hasOwnInitials(typed[kind+1:], listed) {
			continue
		}

		a.Start = m.Start + typed[kind].start // after any word such as "tập thể"
		if a.isPlainTextIn(line) {
			found = append(found, a)
		}
	}
	return found
}

// hasOwnInitials reports whether typed has a word in capitals, such as "GDĐT", that listed lacks.
func hasOwnInitials(typed, listed []word) bool {
	return slices.ContainsFunc(typed, func(t word) bool {
		return t.isCapitals && !slices.ContainsFunc(listed, func(l word) bool { return l.key == t.key })
	})
}

// isPlainTextIn reports whether a can be replaced without changing a quotation, a document's number
// such as "12/KH-Sở GDĐT", or emphasis.
func (a Abbreviation) isPlainTextIn(line string) bool {
	before, after := line[:a.Start], line[a.End:]
	isOpen := func(opening, closing string) bool {
		return strings.LastIndex(before, opening) > strings.LastIndex(before, closing)
	}
	isQuoted := isOpen("“", "”") || isOpen("‘", "’") || strings.Count(before, `"`)%2 == 1

	joined := before[strings.LastIndex(before, " ")+1:]
	isInNumber := strings.Contains(joined, "/") || strings.HasPrefix(after, "/")
	return !isQuoted && !isInNumber && !strings.ContainsAny(line[a.Start:a.End], "*_()|,;:")
}
