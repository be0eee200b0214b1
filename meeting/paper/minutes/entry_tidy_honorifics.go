package minutes

import (
	"maps"
	"strings"
	"unicode"
	"unicode/utf8"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/markup"
	"thuky/meeting/name"
	"thuky/meeting/paper/prose"
)

// nameStartPattern matches the text before a place where a Vietnamese sentence
// names someone in full: at the start of a line, or in a list of names such
// as "gồm ông An; bà Bình".
var nameStartPattern = lazy.Regexp(`(?:^(?:- )?\\?|gồm |; )`)

// printedHonorifics holds the honorifics that documents give to the officers,
// guests and representatives of a meeting.
type printedHonorifics struct {
	byName map[string]string // keyed by full name; a value may be empty
	// replacesTyped is true if the house style overrides a typed honorific.
	replacesTyped bool
}

// honorificsInDocuments returns the honorifics that the documents of m print. It
// leaves out names of one word, which could be ordinary words, and namesakes
// with different honorifics. The result is empty for a meeting in English.
func honorificsInDocuments(m *meeting.Meeting) printedHonorifics {
	if m.Info.Locale.Lang() != lang.Vietnamese {
		return printedHonorifics{}
	}
	honorifics, ambiguous := map[string]string{}, map[string]bool{}
	for _, participant := range m.PeopleNamedInFull() {
		p := m.PersonAsNamedInDocuments(participant)
		if known, ok := honorifics[p.Name]; ok && known != p.Honorific {
			ambiguous[p.Name] = true
		}
		honorifics[p.Name] = p.Honorific
	}
	maps.DeleteFunc(honorifics, func(fullName, honorific string) bool {
		isUnknown := honorific == "" && m.HouseStyle.Address != meeting.NoHonorific
		return isUnknown || ambiguous[fullName] || !strings.Contains(fullName, " ")
	})
	return printedHonorifics{byName: honorifics, replacesTyped: m.HouseStyle.Address != meeting.AsEntered}
}

// applyToLine returns line with the honorific that documents print before each
// full name. Stored text, such as the motion that elects the tellers, otherwise
// keeps the honorifics that were known when it was written. A heading, a
// quotation or a table row stays as it is.
func (h printedHonorifics) applyToLine(line string) string {
	if len(h.byName) == 0 || !isParagraphOrListItem(line) {
		return line
	}
	var out strings.Builder
	copied := 0
	for _, at := range nameStartPattern().FindAllStringIndex(line, -1) {
		typed, rest := name.VietnameseHonorifics.Cut(line[at[1]:])
		start, nameStart := at[1], len(line)-len(rest)
		honorific, ok := h.forNameAtStartOf(rest)
		if !ok || strings.EqualFold(typed, honorific) || (typed != "" && !h.replacesTyped) {
			continue
		}
		if startsLine := strings.Trim(line[:start], `- \`) == ""; startsLine {
			honorific = prose.UpperFirst(honorific)
		}
		out.WriteString(line[copied:start] + strings.TrimPrefix(honorific+" ", " "))
		copied = nameStart
	}
	return out.String() + line[copied:]
}

// forNameAtStartOf returns the honorific for the name with which text starts,
// and reports whether that name is known. The name is the leading run of
// capitalised words, so a longer name does not match a shorter one.
func (h printedHonorifics) forNameAtStartOf(text string) (honorific string, known bool) {
	var words []string
	for word := range strings.SplitSeq(text, " ") {
		if initial, _ := utf8.DecodeRuneInString(word); !unicode.IsUpper(initial) {
			break
		}
		bare := strings.TrimRight(word, ",;:.”")
		words = append(words, bare)
		if bare != word {
			break
		}
	}
	honorific, known = h.byName[strings.Join(words, " ")]
	return honorific, known
}

// isParagraphOrListItem reports whether a line of markup is a paragraph or an item
// of a list.
func isParagraphOrListItem(line string) bool {
	blocks := markup.Parse([]string{line})
	return len(blocks) == 1 && (blocks[0].Kind == markup.Paragraph || blocks[0].Kind == markup.ListItem)
}
