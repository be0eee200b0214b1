package factedit

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/ledger/revise"
)

// A Change is a printed value, and the words that the secretary has in its place.
type Change struct{ Was, Now string }

func (c Change) String() string { return "“" + c.Was + "” → “" + c.Now + "”" }

// Apply returns value as c leaves it.
func (c Change) Apply(value string) string {
	if value == c.Was {
		return c.Now
	}
	return value
}

// Changes returns the printed values that the secretary has replaced. It returns nil if anything between
// the values is different too, or if a value is empty or has gained a clause.
func (r Rewording) Changes() (changes []Change) {
	for _, c := range r.readBlanks() {
		switch {
		case c.Was == c.Now, slices.Contains(changes, c):
		case c.keepsShape(), slices.Contains(revise.NamesOf(r.M).All(), c.Now):
			changes = append(changes, c)
		default:
			return nil
		}
	}
	return changes
}

// readBlanks takes each value in the generated passage for a blank, and returns what the typed passage
// has in each. It returns nil unless the text between the blanks is the same.
func (r Rewording) readBlanks() (blanks []Change) {
	const maxValues = 200 // matching is quadratic
	was := joined(r.Generated)
	values := printedIn(was, simpleValues(r.M))
	if len(values) == 0 || len(values) > maxValues {
		return nil
	}

	for i, v := range values {
		values[i] = regexp.QuoteMeta(v)
	}
	pattern, end := "^", 0
	for _, at := range regexp.MustCompile(strings.Join(values, "|")).FindAllStringIndex(was, -1) {
		value := was[at[0]:at[1]]
		pattern += regexp.QuoteMeta(was[end:at[0]]) + "(" + regexp.QuoteMeta(value) + "|.+?)"
		end, blanks = at[1], append(blanks, Change{Was: value})
	}

	match := regexp.MustCompile(pattern + regexp.QuoteMeta(was[end:]) + "$").FindStringSubmatch(joined(r.Typed))
	if match == nil {
		return nil
	}
	for i := range blanks {
		blanks[i].Now = match[i+1]
	}
	return blanks
}

// keepsShape reports whether c changes more than capitals, and adds no punctuation but commas, hyphens
// and apostrophes. "Old Hall (upstairs)" has gained a remark.
func (c Change) keepsShape() bool {
	isGained := func(r rune) bool {
		isMark := !unicode.In(r, unicode.L, unicode.N, unicode.M) && !strings.ContainsRune(" ,-'’", r)
		return isMark && strings.Count(c.Now, string(r)) > strings.Count(c.Was, string(r))
	}
	isTrimmed := c.Now == strings.Trim(c.Now, " ,-")
	return isTrimmed && !strings.EqualFold(c.Was, c.Now) && !strings.ContainsFunc(c.Now, isGained)
}

// mayAddSomebody reports whether c may hold a further person or a remark, and not only a new value.
func (c Change) mayAddSomebody() bool {
	switch {
	case strings.HasPrefix(c.Now, c.Was+" "): // "Treasurer elect"
		return true
	case name.MayAddSomebody(c.Was, c.Now): // "Treasurer, Ben"
		return true
	case name.IsCapitalised(c.Was) != name.IsCapitalised(c.Now): // "the Treasurer"
		return true
	}
	return len(strings.Fields(c.Now)) > len(strings.Fields(c.Was))+1
}

// isPlace reports whether c gives a place that other sentences can use. "At Red Barn" and "Red Barn by
// kind permission" do not.
func (c Change) isPlace() bool {
	was := words(c.Was)
	if len(was) == 0 || c.Now != name.Capitalise(c.Now) {
		return false
	}

	first, _, _ := strings.Cut(c.Now, ",")
	isIntroduced := slices.Index(words(first), was[0]) > 0
	return !isIntroduced && len(words(c.Now)) <= len(was)+2
}

// IsRespelling reports whether c changes only the accents or one letter of one name in m, and gives a
// name that nobody has.
func (c Change) IsRespelling(m *meeting.Meeting) bool {
	names := revise.NamesOf(m)
	if !slices.Contains(names.All(), c.Was) || names.HasNamesakes(c.Was) {
		return false
	}

	isTaken := func(other string) bool { return other != c.Was && name.Search(other) == name.Search(c.Now) }
	return name.IsRespelling(c.Was, c.Now) && !c.mayAddSomebody() && !slices.ContainsFunc(names.All(), isTaken)
}
