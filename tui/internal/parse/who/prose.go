package who

import (
	"slices"
	"strings"
	"sync"

	"thuky/meeting/roster"
)

// This file judges a name that other words follow, and which may therefore be the start of another name.

// placeWords returns the words with which the name of a branch goes on.
var placeWords = sync.OnceValue(func() phrases {
	return newPhrases("khu vực, huyện, xã, phường, quận, thành phố, tp, thị xã, thị trấn, tỉnh, số, cơ sở, " +
		"chi nhánh, phân hiệu, cấp")
})

// fitInProse returns the fit of h, which has been judged as if no other words followed it.
func (d *Directory) fitInProse(q *query, h hit) Fit {
	typed, rest := q.words[:h.typed], q.words[h.typed:]
	isWhole := h.rank == inFull && h.initials == 0
	switch {
	case h.fit <= Similar, h.entry.IsOutsider && !isWhole:
		return None
	case len(rest) > 0 && (rest[0].key == "jr" || rest[0].key == "sr"):
		return None
	case isWhole:
		return h.fit
	case len(rest) > 0 && continuesName(rest, h.isPerson):
		return None
	case h.way == ByInitials:
		return sureIf(h.isPerson && typed[0].isCapitals && h.from == 0)
	case h.fit == Partial:
		return None
	case h.isPerson && (h.skipped > 0 || h.initials > 0): // not "A hall" for Ann Hall
		return min(h.fit, sureIf(typed[len(typed)-1].hasCapital()))
	case h.isPerson && h.titleLength == 0 && startsWithLongTerm(q.words): // "Chi bộ" is not Chi
		return None
	case h.by == ByOffice && runsOn(rest) && (roster.IsOffice(rest[0].folded) || startsWithLongTerm(rest)):
		return None // "Kế toán trưởng", "Chủ tịch công đoàn"
	case h.isPerson, h.by == ByOffice:
		return h.fit
	case d.isVietnamese && runsOn(rest) && h.endsWhole && !endsPartOfName(h.words, h.to):
		return None // "Sở Tài nguyên" is not Sở Tài chính
	}
	return fitOfOrganisationInProse(typed, h)
}

// fitOfOrganisationInProse returns the fit of a part of the name of an organisation. "Tổ chức hội nghị" starts
// with a verb, and not with Vụ Tổ chức cán bộ.
func fitOfOrganisationInProse(typed []word, h hit) Fit {
	// An ordinary phrase, such as "Bảo hiểm xã hội", has no capital after its first word.
	isName := h.initials > 0 || slices.ContainsFunc(typed[1:], word.hasCapital) ||
		(len(typed) > 2 && startsWithTerm(typed))

	switch {
	case typed[len(typed)-1].isSmall, typed[len(typed)-1].isLetter():
		return None
	case !h.lacksStart() && isName:
		return Sure
	case len(typed) > 1 || typed[0].isCapitals:
		return Likely
	}
	return None
}

// lacksStart reports whether h leaves out the first words of a name, apart from one such as "Trường".
func (h hit) lacksStart() bool {
	filler := fillers().lengthAtStart(h.words)
	return h.from > filler && (filler == 0 || h.titleLength == 0)
}

// endsPartOfName reports whether the listed words[:end] stop between two parts of a name. Only the first syllable
// of a Vietnamese word has a capital, so "Kho bạc" ends a part of "Kho bạc Nhà nước", but "Kho" does not.
// Nor does "Sở Công" end one of "Sở Công Thương".
func endsPartOfName(words []word, end int) bool {
	if end == len(words) {
		return true
	}

	last, next := words[end-1], words[end]
	if place := end + placeWords().lengthAtStart(words[end:]); place > end {
		return place == len(words) || words[place].hasCapital() || words[place].isNumber() // not "xã hội"
	}
	followsAbbreviation := last.isCapitals && !next.isCapitals
	startsWord := next.hasCapital() && (followsAbbreviation || !last.hasCapital())
	return startsWord || next.isSmall || next.isAfterMark()
}

// mayGoOn reports whether only their meaning tells if the words after h belong to its name.
func (d *Directory) mayGoOn(q *query, h hit) bool {
	typed, rest := q.words[:h.typed], q.words[h.typed:]
	switch {
	case len(rest) > 0 && rest[0].gap == "-": // "Ann Reed-Holt"
		return true
	case !runsOn(rest), h.by == ByOffice:
		return false
	case h.isPerson && rest[0].hasCapital(): // "Lê Thị Mai Anh", but not "Lê Thị Mai Tổ trưởng"
		return !rest[0].isCapitals && !startsWithOffice(rest)
	case h.isPerson: // "Bảo vệ" starts like "Bảo viết", and "Ben from the shop" need not be Ben Holt
		isOneWord := h.length() == 1 && h.initials == 0
		return isOneWord && (d.isVietnamese || rest[0].key == "from" || rest[0].key == "of")
	case formsAnotherOrganisation(typed, rest[0]), generalisesName(rest):
		return true
	case h.rank == inFull:
		return startsWithBranch(rest)
	case rest[0].isSmall: // "Thanh tra các sở"
		return true
	case h.lacksStart(): // "Khoa học tự nhiên" and "UBND tỉnh", but not "Lê Lợi" or "TCCB"
		return h.initials == 0 && (len(typed) == 1 || slices.ContainsFunc(typed, lacksCapital))
	}
	return isOnlyKind(typed) || h.lacksNameOfSchool()
}

// formsAnotherOrganisation reports whether typed ends in a word for a place, whose meaning next changes.
// "Tỉnh ủy" is the province's party committee, and "tỉnh bạn" is another province.
func formsAnotherOrganisation(typed []word, next word) bool {
	endsInPlace := placeWords().lengthAtStart(typed[len(typed)-1:]) > 0
	return endsInPlace && slices.Contains([]string{"ủy", "uỷ", "uy", "đoàn", "doan", "đội", "bạn"}, next.folded)
}

// generalisesName reports whether rest extends the name before it to all such organisations, as in
// "Sở Tư pháp nào chưa nộp" and "Sở Tư pháp các tỉnh".
func generalisesName(rest []word) bool {
	return rest[0].key == "nao" || (rest[0].key == "cac" && placeWords().lengthAtStart(rest[1:]) > 0)
}

// lacksNameOfSchool reports whether h stops before the proper name of a school. "Trường THPT" may go on as
// "Trường THPT chuyên".
func (h hit) lacksNameOfSchool() bool {
	const longest = 3 // "Trường Mầm non"
	return h.words[0].key == "truong" && h.to <= longest && h.to < len(h.words) && h.words[h.to].hasCapital()
}

// isOnlyKind reports whether typed says only which kind of organisation is meant, and perhaps where.
// "Thanh tra" may go on as "Thanh tra nhân dân", and "VP tỉnh" as "VP tỉnh ủy".
func isOnlyKind(typed []word) bool {
	if last := len(typed) - 1; last > 0 && placeWords().lengthAtStart(typed[last:]) > 0 {
		typed = typed[:last]
	}
	return (len(typed) == 1 && len(typed[0].key) <= 2) || (len(typed) == 2 && startsWithLongTerm(typed))
}

// startsWithBranch reports whether rest may make a branch of the name before it, as "Đông", "2" and "cơ sở 2" do.
func startsWithBranch(rest []word) bool {
	rest = rest[placeWords().lengthAtStart(rest):]
	if !runsOn(rest) {
		return false
	}

	isDate := len(rest) > 1 && rest[1].isNumber() && rest[1].isAfterMark()
	return rest[0].hasCapital() || (rest[0].isNumber() && !isDate)
}

// runsOn reports whether rest follows a name without any mark or conjunction.
func runsOn(rest []word) bool {
	return len(rest) > 0 && !rest[0].isAfterMark() && !rest[0].isConjunction()
}

func sureIf(isTrue bool) Fit {
	if isTrue {
		return Sure
	}
	return None
}

// continuesName reports whether rest, which follows a part of a name, makes it another name.
func continuesName(rest []word, isPerson bool) bool {
	next := rest[0]
	switch {
	case next.isAfterMark() && next.gap != "-":
		return false
	case next.hasCapital(), next.gap == "-":
		return true
	}
	return !isPerson && (placeWords().lengthAtStart(rest) > 0 || next.isNumber())
}

// firstTwo returns the first two of words, or the only one, in lower case.
func firstTwo(words []word) string {
	if len(words) < 2 || words[1].isAfterMark() {
		return strings.ToLower(words[0].text)
	}
	return strings.ToLower(words[0].text + " " + words[1].text)
}

// startsWithTerm reports whether words start with a term for an office or an organisation.
func startsWithTerm(words []word) bool {
	return titleAtStart(words, false).length == 0 && roster.NamesParty(firstTwo(words))
}

// startsWithLongTerm is like startsWithTerm for a term of two words. A single word may also start a verb, as
// "tổ" does in "tổ chức".
func startsWithLongTerm(words []word) bool {
	return startsWithTerm(words) && !startsWithTerm(words[:1])
}

func startsWithOffice(words []word) bool {
	return startsWithTerm(words) && roster.IsOffice(firstTwo(words))
}
