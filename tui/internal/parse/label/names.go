package label

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"thuky/meeting"
	"thuky/meeting/markup"
	"thuky/meeting/name"
	"thuky/meeting/roster"
)

// A listPart is the text for one person in a list of names.
type listPart struct {
	text string
	// isApart is set if the line's label may not apply to the part, because the part
	// contradicts it, or follows another label or sentence.
	isApart bool
}

// splitNames splits the people of a line that states the given detail.
func splitNames(line string, detail meeting.Detail) (parts []listPart) {
	read := Read(columnsToCommas(line))
	list, later := cutSentence(read.Words)
	list = separateAtHonorifics(list)
	splitsAtComma := read.Kind != Text && detail.IsAttendance() && !strings.Contains(list, ";")
	if first, _, _ := strings.Cut(list, ","); withoutPluralTitle(first) != first {
		splitsAtComma = !strings.Contains(list, ";")
	}
	hasEnded := false
	for _, text := range splitList(list, splitsAtComma) {
		beforeRemark, _, _ := strings.Cut(dashesToCommas.Replace(withoutPluralTitle(text)), "(")
		beforeRemark, _, _ = strings.Cut(beforeRemark, ",")
		_, beforeRemark = anyHonorific.Cut(beforeRemark)
		turns := contradicts(detail, beforeRemark)
		if last := len(parts) - 1; turns && last >= 0 && sharesVerb(list, parts[last].text, text) {
			parts[last].isApart = true
		}
		hasEnded = hasEnded || turns || strings.Contains(beforeRemark, ":")
		cameLate := detail != meeting.PresentDetail && detail.IsAttendance() && saysLate(text)
		parts = append(parts, listPart{text, hasEnded || cameLate || contradicts(detail, text)})
	}
	if later != "" {
		parts = append(parts, listPart{later, true})
	}
	return parts
}

// separateAtHonorifics puts a comma before each English honorific that follows a name with
// its own, as in "Cllr Ann Lee (Chair) Cllr Bob Day". A Vietnamese one may be part of a name.
func separateAtHonorifics(list string) string {
	words, depth, named := strings.Fields(list), 0, false
	isHonorific := func(word string) bool {
		honorific, _ := name.EnglishHonorifics.Cut(word)
		return honorific != ""
	}
	endsName := func(word string) bool { return !isHonorific(word) && (isName(word) || strings.HasSuffix(word, ")")) }
	for i, word := range words {
		hasName := i+1 < len(words) && words[i+1][0] != '('
		switch {
		case depth > 0:
		case isHonorific(word) && named && endsName(words[i-1]) && hasName:
			words[i-1] += ","
		case isHonorific(word):
			named = true
		}
		depth += strings.Count(word, "(") - strings.Count(word, ")")
		if depth == 0 && (strings.TrimRight(word, ",;") != word || slices.Contains(conjunctions, word)) {
			named = false
		}
	}
	return strings.Join(words, " ")
}

// contradicts reports whether s says the opposite of the attendance that detail states.
func contradicts(detail meeting.Detail, s string) bool {
	if detail == meeting.PresentDetail {
		return saysAway(s)
	}
	return detail.IsAttendance() && name.HasPhrase(name.Letters, s, presentPhrases...) && !saysAway(s)
}

// sharesVerb reports whether the words after the name in second may also describe first, the
// part of list before it, as in "Tom and Mark sent apologies".
func sharesVerb(list, first, second string) bool {
	_, person := anyHonorific.Cut(second)
	given, _, _ := strings.Cut(person, " ")
	joins := func(word string) bool { return strings.Contains(list, first+" "+word+" "+second) }
	return isName(given) && slices.ContainsFunc(conjunctions, joins)
}

// columnsToCommas puts a comma wherever a tab or a wide gap separates two names.
func columnsToCommas(line string) string {
	marker, list := markup.CutMarker(strings.TrimSpace(line))
	joined := ""
	for cell := range strings.SplitSeq(strings.ReplaceAll(list, "   ", "\t"), "\t") {
		cell = strings.TrimSpace(cell)
		if cell == "" {
			continue
		}
		if joined != "" && strings.TrimRight(joined, ",;:*-–") == joined && !strings.ContainsAny(cell[:1], "(-") {
			joined += ","
		}
		joined += " " + cell
	}
	return string(marker) + joined
}

// cutSentence splits s after its first sentence. A full stop after an initial or another
// short word, as in "J. Roy" and "St. John", ends no sentence unless a label follows. Nor does
// one after a title that starts a name, as in "Capt. Jo Ash".
func cutSentence(s string) (first, rest string) {
	const longestAbbreviation = 3
	words, depth := strings.Fields(s), 0
	for i, word := range words {
		depth += strings.Count(word, "(") - strings.Count(word, ")")
		stem, hasStop := strings.CutSuffix(word, ".")
		if !hasStop || depth > 0 {
			continue
		}
		rest = strings.Join(words[i+1:], " ")
		next, _, _ := strings.Cut(rest, " ")
		honorific, _ := anyHonorific.Cut(strings.TrimSuffix(stem, "s"))
		isShort := utf8.RuneCountInString(stem) <= longestAbbreviation || strings.Contains(stem, ".")
		startsName := i == 0 || strings.TrimRight(words[i-1], ",;") != words[i-1] ||
			slices.Contains(conjunctions, words[i-1])
		isTitle := honorific != "" || (startsName && startsWithName(rest))
		if (!isShort && !isTitle) || Read(rest).Kind != Text || strings.HasSuffix(next, ":") {
			return strings.Join(words[:i+1], " "), rest
		}
	}
	return s, ""
}

// startsWithName reports whether the first part of list is written like a person's name.
func startsWithName(list string) bool {
	parts := splitList(list, true)
	if len(parts) == 0 {
		return false
	}
	p, _ := readPerson(parts[0])
	return isName(p.Name)
}

// splitList splits a list of people at semicolons, at "and" and perhaps at commas,
// outside brackets. If commas do not split the list, they introduce offices.
func splitList(list string, splitsAtComma bool) (parts []string) {
	depth, part := 0, ""
	for word := range strings.FieldsSeq(strings.NewReplacer(",", ", ", ";", "; ").Replace(list)) {
		depth += strings.Count(word, "(") - strings.Count(word, ")")
		inOffice := strings.Contains(part, ",") || strings.Contains(part, " - ")
		joins := slices.Contains([]string{"and", "và", "&"}, word) && !inOffice && depth <= 0
		ends := strings.HasSuffix(word, ";") || (splitsAtComma && strings.HasSuffix(word, ","))
		if !joins {
			part += " " + word
		}
		if joins || (ends && depth <= 0) {
			parts, part = append(parts, part), ""
		}
	}
	parts = append(parts, part)
	for i := range parts {
		parts[i] = strings.Trim(parts[i], " ,;.")
	}
	return slices.DeleteFunc(parts, func(part string) bool { return part == "" })
}

// These phrases say whether someone attended. They are as name.Fold returns them.
var (
	awayPhrases = strings.Split("absent,apology,apologies,excused,regrets,away,unable,except,not,cannot,ill,sick,"+
		"unwell,leave,on holiday,on vacation,no show,vắng,nghỉ,ốm,phép,trừ,bận,đi công tác,đi học,đi họp,nằm viện,"+
		"không dự,không tham dự,không đến,không có mặt,không thể", ",")
	mannerPhrases = strings.Split("late,lateness,early,left,leave,arrived,joined,item,part,online,remote,remotely,"+
		"video,phone,zoom,teams,in person,voting,minutes,guest,muộn,về sớm,trực tuyến,thay", ",")
	presentPhrases = strings.Split("present,in attendance,attendees,có mặt", ",")
)

// phrasesOfAttendees removes the phrases that have one of awayPhrases and still describe
// someone who came: a late arrival or early departure, a retired member, or a licensing office.
var phrasesOfAttendees = strings.NewReplacer(
	"not voting", "", "to leave", "", "called away", "", "apologies for lateness", "",
	"phép về sớm", "", "phép đến muộn", "", "đi họp thay", "", "nghỉ hưu", "", "cấp phép", "", "giấy phép", "",
)

// saysAway reports whether s has one of awayPhrases, outside phrasesOfAttendees.
func saysAway(s string) bool {
	return name.HasPhrase(name.Letters, phrasesOfAttendees.Replace(name.Fold(s)), awayPhrases...)
}

// saysLate reports whether s says that someone came late, and so was not away.
func saysLate(s string) bool {
	isInText := func(phrase string) bool { return strings.Contains(name.Fold(s), phrase) }
	return slices.ContainsFunc([]string{"lateness", "late arrival", "arrived late", "đến muộn"}, isInText)
}

// withoutPluralTitle removes a plural title that heads a list, such as "Councillors" or
// "các ông", from the first person, s. An honorific stays, in the singular.
func withoutPluralTitle(s string) string {
	hasHonorific := func(person string) bool { return roster.Person(person).Honorific != "" }
	first, rest, _ := strings.Cut(strings.TrimSpace(s), " ")
	singular, endsInS := strings.CutSuffix(strings.TrimRight(first, ".:"), "s")
	switch {
	case name.Fold(first) == "các" && hasHonorific(rest):
		return rest
	case !endsInS || hasHonorific(s):
	case hasHonorific(singular + " " + rest):
		return singular + " " + rest
	case roster.IsOffice(singular) && isName(rest) && !roster.IsOffice(rest):
		return rest
	}
	return s
}

var dashesToCommas = strings.NewReplacer(" - ", ", ", " – ", ", ")

// withoutNickname returns s without the brackets between a given name and a surname.
func withoutNickname(s string) string {
	before, rest, _ := strings.Cut(s, "(")
	_, after, _ := strings.Cut(rest, ") ")
	_, given := anyHonorific.Cut(before)
	if len(strings.Fields(given)) > 2 || !name.IsCapitalised(after) || roster.IsOffice(after) {
		return s
	}
	return before + after
}

// readPerson reads an honorific, a name and an office, and then a remark in brackets.
func readPerson(s string) (_ meeting.Person, remark string) {
	s, remark, _ = strings.Cut(withoutNickname(s), "(")
	s = dashesToCommas.Replace(withoutPluralTitle(s))
	if !strings.Contains(s, ",") {
		s += "," // otherwise "Ann de Wit" would be read as an office
	}
	p := roster.Person(s)
	honorific, rest := (name.OfficeHonorifics | name.KinshipHonorifics).Cut(p.Name)
	mayBeGivenName := strings.HasPrefix(p.Name, "Anh ") || strings.HasPrefix(p.Name, "Em ")
	if p.Honorific == "" && rest != "" && !mayBeGivenName {
		p.Honorific, p.Name = honorific, rest
	}
	return p, name.Normalize(strings.TrimSuffix(remark, ")"))
}

// notNames are words that a list of people may have in capitals, and that no name has.
var notNames = strings.Fields("all everyone everybody none nil nobody others various tbc tba tbd unknown " +
	"welcome welcomed hello thanks thank morning afternoon evening yes noted agreed vacant " +
	"members public staff guests residents present absent apologies received the of for from by via không đủ vắng")

// isName reports whether s is written like one person's name: a few words of letters,
// which have capitals apart from short ones in the middle, as in "Ann de Wit". Unlike
// [name.AreCapitalised], it also refuses capitalised words that minutes use beside names.
func isName(s string) bool {
	const mostCapitals, longestParticle = 5, 5
	words, capitals := strings.Fields(s), 0
	for i, word := range words {
		switch isOuter := i == 0 || i == len(words)-1; {
		case word == "The" && !isOuter, word == "Đủ" && i > 1: // Nguyen The Anh, Lê Văn Đủ
			capitals++
		case slices.Contains(notNames, name.Fold(word)), strings.ContainsAny(word, "0123456789/:@=|?!<>[]"):
			return false
		case strings.ContainsFunc(word, unicode.IsUpper):
			capitals++
		case isOuter || len(word) > longestParticle:
			return false
		}
	}
	return capitals > 0 && capitals <= mostCapitals && len(words) <= mostCapitals+1
}
