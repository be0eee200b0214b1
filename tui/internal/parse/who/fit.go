package who

import (
	"slices"
	"strings"
)

// A Fit rates how far a [Match] can be trusted.
type Fit int

// The fits, worst first.
const (
	None     Fit = iota
	Similar      // the words are a misspelling or another name, as "Lê Văn Dung" is for Lê Văn Dũng
	Related      // the title suggests somebody else, as in "Mrs Holt" for Ben Holt
	Possible     // the title may mean somebody else, as in "Mr Holt"
	Likely       // "chị Hà" is probably the listed Hà, but the secretary must confirm it
	Partial      // the words are a search that fits, as "Diana Fro" is
	Sure         // a whole name, an abbreviation, or a given name or surname
)

// A Way is the means by which typed words match an entry, such as its name or its office.
type Way int

// The ways of finding an entry.
const (
	ByName     Way = iota
	BySurname      // an English surname without a title, which may be an ordinary word, as in "Lake to be dredged"
	ByInitials     // nothing but the initials of a person, or two letters
	ByOffice
	ByTypo
)

// A rank orders the hits for one line, best first.
type rank int

const (
	exactly    rank = iota // the name as it is listed
	inFull                 // every word of the name
	asCalled               // a given name, a surname, an office, or a phrase from the name of an organisation
	loosely                // words from different parts of the name of an organisation
	asPhrase               // the start of some neighbouring words
	scattered              // any other search
	asInitials             // initials that may be the start of a word instead
)

// A hit is a spelling that matches the first words of a line.
type hit struct {
	*spelling
	cover
	titleLength int // the words before those of the cover

	rank rank
	fit  Fit
	way  Way

	mayGoOn bool // see [Match.MayGoOn]
}

func (h hit) length() int { return h.titleLength + h.typed }

func (h hit) as(r rank, f Fit) hit {
	h.rank, h.fit = r, f
	return h
}

// judge returns h with its rank and fit. q is the query that it covers.
func (d *Directory) judge(q *query, h hit) hit {
	h.way = h.by
	switch {
	case h.by == ByOffice:
		return judgeOffice(h)
	case h.isPerson:
		h = d.judgePerson(q, h)
	case q.title.length > 0: // "đ/c Bình" is not the province of Thái Bình
		return h.as(scattered, None)
	default:
		h = judgeOrganisation(q, h)
	}

	if h.entry.IsOutsider && h.rank > inFull { // it must not replace a newcomer's name
		h.fit = min(h.fit, Possible)
	}
	return h
}

func judgeOffice(h hit) hit {
	switch {
	case !h.spans(h.spelling):
		return h.as(scattered, None)
	case h.initials == 0:
		return h.as(asCalled, Sure)
	case len(h.words) > 1: // "PHT"
		return h.as(asInitials, Likely)
	}
	return h.as(scattered, None)
}

func judgeOrganisation(q *query, h hit) hit {
	if h.typed == 1 && h.initials == 1 {
		return judgeInitialsOfOrganisation(q.words[0], h)
	}

	startsInsideWord := !h.startsWhole && h.from > 0 && !h.words[h.from].hasCapital() // "TH" for "Đào tạo huyện"
	switch {
	case h.spans(h.spelling):
		return h.as(inFull, Sure)
	case h.cut > 0 && cutsAbbreviation(q.words[:h.typed], h.words):
		return h.as(scattered, Similar)
	case h.cut > 0 || h.isLiteral:
		return h.asSearch()
	case h.skipped > 0, startsInsideWord:
		return h.as(loosely, Sure)
	}
	return h.as(asCalled, Sure)
}

// cutsAbbreviation reports whether a finished word of typed is an abbreviation that only starts a listed
// one. "TH Lê Lợi" is not THCS Lê Lợi.
func cutsAbbreviation(typed, listed []word) bool {
	return slices.ContainsFunc(typed[:len(typed)-1], func(short word) bool {
		return short.isCapitals && slices.ContainsFunc(listed, func(w word) bool {
			return w.isCapitals && short.starts(w.term) && !short.is(w.term)
		})
	})
}

// judgeInitialsOfOrganisation judges the single typed word, which h takes for initials.
func judgeInitialsOfOrganisation(typed word, h hit) hit {
	const tooShort = 2
	switch isShort := len(typed.key) <= tooShort; {
	case typed.isLetter():
		return h.asSearch()
	case isShort && !typed.isCapitals && h.to < len(h.words): // two letters stand for a place at the end
		return h.as(scattered, None)
	case isShort:
		h.way = ByInitials
		return h.as(asInitials, Partial)
	case !typed.isCapitals:
		return h.as(asInitials, Sure)
	case h.spans(h.spelling):
		return h.as(inFull, Sure)
	}
	return h.as(asCalled, Sure)
}

func (h hit) asSearch() hit {
	if h.skipped > 0 {
		return h.as(scattered, Partial)
	}
	return h.as(asPhrase, Partial)
}

func (d *Directory) judgePerson(q *query, h hit) hit {
	hasTitle := q.title.length > 0
	if d.mayBeAnotherVietnameseName(q, h) {
		if hasTitle {
			return h.as(asCalled, Related)
		}
		return h.as(asCalled, Similar)
	}

	switch isWhole := h.spans(h.spelling); {
	case isWhole && h.initials == 0 && q.isJunior:
		return h.as(inFull, Related)
	case isWhole && h.initials == 0:
		return h.as(inFull, Sure)
	case h.typed == 1 && h.initials == 1 && !q.words[0].isLetter(): // "HR" need not be Helen Ross
		h.way = ByInitials
		return judgeInitialsOfPerson(q, h)
	case h.isLiteral && h.cut > 0 && titleAtStart(q.words, d.isVietnamese).length > 0: // "Mr" does not start "Mrs"
		return h.as(scattered, None)
	case !h.isLiteral && d.isHowPersonIsCalled(q, h):
		if !d.isVietnamese && !hasTitle && h.typed == 1 && h.from > 0 {
			h.way = BySurname
		}
		return h.as(asCalled, q.title.fitOf(h.spelling, q.lastOfTitle))
	case hasTitle: // "co du" is not Dũng
		return h.as(scattered, None)
	}
	return h.asSearch()
}

// judgeInitialsOfPerson judges the single typed word, which h takes for initials.
func judgeInitialsOfPerson(q *query, h hit) hit {
	switch {
	case h.to < len(h.words), q.title.length > 0:
		return h.as(scattered, None)
	case lacksVowel(q.words[0]):
		return h.as(asInitials, Partial)
	}
	return h.as(asInitials, Likely) // "OK" may be a word, and not Owen King
}

// isHowPersonIsCalled reports whether h has the given name or the surname by which its person is called.
func (d *Directory) isHowPersonIsCalled(q *query, h hit) bool {
	hasTitle, hasEnd := q.title.length > 0, h.to == len(h.words) && h.endsWhole
	switch {
	case d.isVietnamese:
		return hasEnd && h.cut == 0
	case hasEnd: // "Cllr Di Frost" is Diana Frost
		return h.cut == 0 || hasTitle
	case h.from > 0 || !h.startsWhole || h.cut > 0:
		return false
	}
	return !hasTitle || q.title.fit == Sure || h.typed > 1 // "Mr Allen" is not Allen Birch
}

// mayBeAnotherVietnameseName reports whether the typed words are a name of their own, although they are a
// search that finds the person of h.
func (d *Directory) mayBeAnotherVietnameseName(q *query, h hit) bool {
	const usualLength = 3 // words
	if !d.isVietnamese || h.initials > 0 || h.isLiteral {
		return false
	}

	// In a line with accents, "Lê Văn Dung" is not Lê Văn Dũng. "Pham Thu Hà" is still Phạm Thu Hà.
	typed := q.words[:h.typed]
	given, listed := typed[len(typed)-1], h.words[len(h.words)-1]
	if q.hasAccents && given.key == listed.key && !given.hasAccents() && listed.hasAccents() {
		return true
	}

	// "Nguyễn Thị Hương" is not Nguyễn Thị Thanh Hương, and "Lê Văn An" is not Lê Văn Anh.
	isNameShaped := len(typed) >= usualLength && !slices.ContainsFunc(typed, lacksCapital)
	isEndOfName := h.to == len(h.words) && (h.isContiguous() || h.lacksOnlyThi(typed))
	return isNameShaped && !isEndOfName && !slices.ContainsFunc(typed, lacksVowel)
}

// lacksOnlyThi reports whether typed leaves out the middle name Thị of h, and no other word. Women often do so.
func (h hit) lacksOnlyThi(typed []word) bool {
	lacksOneWord := h.from == 0 && h.skipped == 1 && h.cut == 0
	return lacksOneWord && h.words[1].key == "thi" && typed[1].key != "thi"
}

// lacksVowel reports whether w is short for a word, as "Ng" is for Nguyễn.
func lacksVowel(w word) bool { return !strings.ContainsAny(w.key, "aeiouy") }

func lacksCapital(w word) bool { return !w.hasCapital() }
