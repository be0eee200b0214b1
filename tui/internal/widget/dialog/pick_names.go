package dialog

import (
	"cmp"
	"strings"
	"unicode"

	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// ForNames declares that the options are members, and that any other name may be typed. If no
// option matches, the picker completes the names of field as a form would. It returns p.
func (p *Pick) ForNames(field Field) *Pick {
	field.KnownNames, field.MemberCount = field.KnownNames[field.MemberCount:], 0
	p.listsMembers, p.otherNames = true, newNameMatcher(field)
	return p
}

// offerOtherNames lists the other names that the typed text may mean, if it matches no option. It
// reports whether there are any. The text itself comes first unless its match is certain.
func (p *Pick) offerOtherNames(typed string) bool {
	if !p.listsMembers || len(p.shown) > 0 {
		return false
	}
	for _, i := range p.otherNames.candidates(typed) {
		p.offerName(p.otherNames.known[i])
	}
	if len(p.shown) > 0 && !p.otherNames.match(typed).certain {
		isFullName := strings.Contains(typed, " ") && p.mayBeName(typed)
		p.isNearMiss = len(p.shown) > 1 || !isFullName
		p.offerFirst(typed)
	}
	return len(p.shown) > 0
}

// offerName adds a row for a name that is not among the options, unless it is empty.
func (p *Pick) offerName(known string) {
	if known != "" {
		p.shown, p.ranks[len(p.options)] = append(p.shown, len(p.options)), keywordRank
		p.options = append(p.options, Option{Label: known, Result: p.freeText(known)})
	}
}

// mayBeName reports whether typed may be a new name, and not a figure, a stray sentence or
// a search in lower case that found nobody.
func (p *Pick) mayBeName(typed string) bool {
	isInitial := func(r rune) bool { return unicode.IsLetter(r) && !unicode.IsLower(r) }
	return strings.ContainsFunc(typed, isInitial) && !p.isStraySentence(typed)
}

// isStraySentence reports whether typed was probably meant for the minutes. The name of an
// organisation may have words in lower case too, but then has a further capital.
func (p *Pick) isStraySentence(typed string) bool {
	_, rest, _ := strings.Cut(typed, " ")
	return isSentence(typed) && (p.openedByLetter || endsSentence(typed) || rest == strings.ToLower(rest))
}

// replaceRefusedName clears a name that has just been refused, if msg starts the next one. A space
// continues the name instead, and a sentence is never discarded.
func (p *Pick) replaceRefusedName(msg tea.Msg) {
	key, _ := msg.(tea.KeyPressMsg)
	startsName := p.listsMembers && insertsText(msg) && key.Text != " "
	if p.isRefused && startsName && !endsSentence(p.filter.value()) {
		p.filter.setValue("")
	}
	p.isRefused = false
}

// unlistedNameHint returns the hint for filter text that matches nobody.
func (p *Pick) unlistedNameHint(f widget.Frame) string {
	return cmp.Or(p.warning(f), f.T(text.NewName))
}
