package agendatext

import (
	"cmp"
	"slices"
	"strings"
	"time"
	"unicode"

	"thuky/meeting/lazy"
	"thuky/meeting/name"
	"thuky/meeting/roster"
	"thuky/tui/internal/parse/dates"
	"thuky/tui/internal/parse/letterhead"
)

// The weights of the guesses at an organisation.
const (
	commonBody   = iota + 1 // "Board of Trustees"
	bodyInProse             // "The City of Elm welcomes you"
	firstHeading            // "Kite Flyers", at the top
	namedBody               // "Elm Parish Council"
	calledBody              // "a meeting of Elm Parish Council"
)

// organisationLabel matches text converted by name.Search.
var organisationLabel = lazy.Regexp(`^(?:(?:name of )?(?:organi[sz]ation|group|club|company|body|team)(?: name)?|` +
	`co quan|ten don vi)$`)

// Organisations guesses the organisation that meets. A name stays in capitals unless another line spells it.
func (h Head) Organisations() []Guess[string] {
	var guesses []Guess[string]
	for _, p := range labelledValues(h.cells(), organisationLabel) {
		guesses = append(guesses, p.guess(p.text, calledBody))
	}
	if isVietnamese(strings.Join(h, " ")) {
		guesses = append(guesses, h.vietnameseOrganisations()...)
	} else {
		guesses = append(guesses, h.englishOrganisations()...)
	}

	return Respell(likeliestNames(guesses, firstHeading), h)
}

// Superiors guesses the parent body of organisation from the names in a Vietnamese letterhead. Those above
// organisation count, the nearest first. If organisation is empty, the likeliest is assumed.
func (h Head) Superiors(organisation string) (guesses []Guess[string]) {
	if !isVietnamese(strings.Join(h, " ")) {
		return nil
	}
	if likely := h.Organisations(); organisation == "" && likely != nil {
		organisation = likely[0].Value
	}

	issuers, _ := cutIssuers(h.passages())
	for i, p := range slices.Backward(issuers) {
		if namesOrganisation(p.text, organisation, i > 0) {
			issuers = issuers[:i]
			break
		}
	}

	for _, p := range slices.Backward(issuers) {
		guesses = append(guesses, p.guess(p.text, namedBody))
	}
	return guesses
}

// namesOrganisation reports whether issuer, a name in a letterhead, is that of organisation, which may be
// longer. A council such as "Hội đồng Trường Mây" uses the letterhead of "TRƯỜNG MÂY", if that has a parent.
func namesOrganisation(issuer, organisation string, hasParent bool) bool {
	own, listed := name.Search(organisation), name.Search(issuer)
	isItsCouncil := strings.HasPrefix(own, "hoi dong ") && strings.HasSuffix(own, " "+listed)
	return own == listed || (hasParent && (isItsCouncil || strings.HasPrefix(own, listed+" ")))
}

// Respell replaces each name in capitals with its spelling in one of lines, if there is one. It returns names.
func Respell(names []Guess[string], lines []string) []Guess[string] {
	for i, g := range names {
		if capitalsOnly(g.Value) {
			names[i].Value = cmp.Or(letterhead.Spelling(g.Value, lines), g.Value)
		}
	}
	return names
}

// EndsInCapitals reports whether the last two words of called are in capitals, as those of a letterhead are. One
// such word may be an abbreviation.
func EndsInCapitals(called string) bool {
	words := strings.Fields(called)
	return len(words) > 1 && capitalsOnly(strings.Join(words[len(words)-2:], " ")) &&
		strings.ContainsFunc(words[len(words)-2], unicode.IsLetter)
}

// The words of English names, in the form of name.Search.
var (
	// wholeBodies end the name of an organisation, and organs that of a part of one.
	wholeBodies = strings.Fields(`academy alliance association authority charity church club coalition college
		company coop cooperative corporation council district federation foundation guild inc institute league library
		limited llc ltd network organisation organization partnership plc pta pto school society trust union
		university`)
	organs = strings.Fields(`agency board borough branch cabinet chapter city commission commissioners committee
		county department directors forum friends government group panel parish senate subcommittee supervisors
		team town township trustees village wg`)
	// commonWords do not tell one organisation from another.
	commonWords = strings.Fields(`advisory community education executive finance full governing governors
		homeowners joint management neighborhood neighbourhood owners parent planning residents steering student
		teacher working zoning`)
	// breakWords are no part of a name, even in a heading.
	breakWords = strings.Fields(`a agenda agendas agm an annual are at be by call chair chairman chairperson
		clerk closed councillor councillors councilmember date dear details draft egm emergency every
		extraordinary final for from general given hearing held hereby in is its location mayor meeting meetings
		member members membership minutes monthly next notice officer on ordinary our page papers please president
		proposed quarterly regular revised secretary session special standing tentative that this time to
		treasurer video we weekly welcome will workshop you monday tuesday wednesday thursday friday saturday
		sunday today tonight tomorrow`)
	// legalForms may follow a comma within a name.
	legalForms = strings.Fields("cic corp inc incorporated limited llc llp ltd plc")
	shortDays  = strings.Fields("mon tue tues wed weds thu thur thurs fri sat")
)

var (
	// nameBreaks matches the punctuation, numbers and dates that end an English name.
	nameBreaks = lazy.Regexp(`(?i)[,;:()|•·!?"“”]|\s[-–—]\s|\.$|` +
		`\b(?:(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*\.? \d\S*|` +
		`\d+(?:st|nd|rd|th)? (?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*|\d+[-/:.]\w\S*|\d{4}|[ap]\.?m|` +
		`(?:district|ward) \d+)\b`)
	// These match the words before a name.
	afterMeetingOf = lazy.Regexp(`(?i)\b(?:meeting|agm|session)(?: \d{4})? (?:of|for) (?:the )?$`)
	afterAtOrIn    = lazy.Regexp(`(?i)\b(?:at|in) (?:the )?$`)
)

// englishOrganisations returns a guess for each proper name in h that may be an organisation's.
func (h Head) englishOrganisations() (guesses []Guess[string]) {
	const topLines = 3

	passages := h.passages()
	for i, p := range passages {
		caption, _ := cutCaption(p.text)
		if isLabelledDetail(p.text) || len(officersIn(p)) > 0 || (caption != "" && !p.namesBody()) {
			continue
		}

		for _, called := range properNames(p.text) {
			weight := p.weighName(called)
			switch {
			case weight == commonBody && i > 0 && strings.HasPrefix(p.text, called) && passages[i-1].isBareName():
				wrapped := passages[i-1].joinedTo(passage{called, p.lines}) // "ELM HILL" above "PARISH COUNCIL"
				guesses = append(guesses, wrapped.guess(withoutOrgan(wrapped.text), namedBody))
			case weight == firstHeading && (i >= topLines || strings.HasSuffix(p.text, ":")):
			case weight > 0:
				guesses = append(guesses, p.guess(withoutOrgan(called), weight))
			}
		}
	}
	return guesses
}

// weighName returns the weight of called, a proper name in p, as the organisation that meets. It
// returns 0 if called is something else.
func (p passage) weighName(called string) int {
	lead, _, _ := strings.Cut(p.text, called)
	words := strings.Fields(name.Search(called))
	isBody, isProper := slices.ContainsFunc(words, isBodyWord), slices.ContainsFunc(words, isProperWord)
	isCalled := afterMeetingOf().MatchString(lead)

	switch {
	case afterAtOrIn().MatchString(lead), streetAddress().MatchString(called):
		return 0
	case dates.NamesVenue(called) && !strings.HasSuffix(name.Search(called), "library"):
		return 0
	case !isProper && isBody && len(words) > 1:
		return commonBody
	case !isProper:
		return 0
	case isCalled && isBody:
		return calledBody
	case isCalled, isBody && p.isProse():
		return bodyInProse
	case isBody:
		return namedBody
	case p.isProse() && (lead != "" || !capitalsOnly(called)): // unlike "ELNA will meet"
		return 0
	case called != p.text && !p.matches(meetingWord) && !documentName().MatchString(p.text): // "All welcome"
		return 0
	case dates.HasDate(lead), anyTimeOfDay().MatchString(lead): // a place follows those
		return 0
	}
	return firstHeading
}

func isBodyWord(word string) bool {
	return slices.Contains(wholeBodies, word) || slices.Contains(organs, word)
}

// isProperWord reports whether word may tell one organisation from another.
func isProperWord(word string) bool {
	isCommon := isBodyWord(word) || slices.Contains(commonWords, word) || slices.Contains(linkWords, word)
	return !isCommon && startsWith(word, unicode.IsLetter)
}

// namesBody reports whether p has a word for an organisation.
func (p passage) namesBody() bool {
	return slices.ContainsFunc(strings.Fields(name.Search(p.text)), isBodyWord)
}

// isBareName reports whether p is a proper name and nothing else, without a word for an organisation.
func (p passage) isBareName() bool {
	return slices.Equal(properNames(p.text), []string{p.text}) && p.weighName(p.text) == firstHeading
}

// properNames returns the runs of words with capitals in an English text.
func properNames(text string) (names []string) {
	isLink := func(word string) bool { return slices.Contains(linkWords, strings.ToLower(word)) }
	for _, phrase := range splitAtNameBreaks(text) {
		var run []string
		for _, word := range append(strings.Fields(phrase), "") {
			isInName := strings.ContainsFunc(word, unicode.IsUpper) || startsWith(word, unicode.IsDigit) || isLink(word)
			if isInName && !slices.Contains(breakWords, name.Search(word)) {
				if run != nil || !isLink(word) {
					run = append(run, word)
				}
				continue
			}

			for len(run) > 0 && (isLink(run[len(run)-1]) || endsWithDayOrMonth(run)) {
				run = run[:len(run)-1]
			}
			if len(run) > 0 {
				names = append(names, strings.Join(run, " "))
			}
			run = nil
		}
	}
	return names
}

// splitAtNameBreaks splits text at its nameBreaks, except for the comma and the stop in "Elm Club, Inc.".
func splitAtNameBreaks(text string) (phrases []string) {
	start := 0
	for _, at := range nameBreaks().FindAllStringIndex(text, -1) {
		mark := text[at[0]:at[1]]
		next, _, _ := strings.Cut(name.Search(text[at[1]:]), " ")
		last := name.Search(text[strings.LastIndex(text[:at[0]], " ")+1 : at[0]])
		isAbbreviated := slices.Contains([]string{"co", "corp", "inc", "ltd"}, last)
		isInName := (mark == "," && slices.Contains(legalForms, next)) || (mark == "." && isAbbreviated)
		if !isInName {
			phrases, start = append(phrases, text[start:at[0]]), at[1]
		}
	}
	return append(phrases, text[start:])
}

// endsWithDayOrMonth reports whether the last of words is part of a date, as in "Thu." and "Elm Club May". In
// "Cape May" and "Rising Sun", it is part of a name.
func endsWithDayOrMonth(words []string) bool {
	last := name.Search(words[len(words)-1])
	_, longErr := time.Parse("January", last)
	_, shortErr := time.Parse("Jan", last)
	mayBeDate := longErr == nil || shortErr == nil || last == "sept" || last == "sun"
	endsName := len(words) == 1 || isBodyWord(name.Search(words[len(words)-2]))
	return slices.Contains(shortDays, last) || (mayBeDate && endsName)
}

// governingOrgans are no part of any name, in the form of name.Search.
var governingOrgans = []string{
	"board of directors", "board of governors", "board of management", "board of trustees", "executive board",
	"executive committee", "management committee",
}

// withoutOrgan returns "Elm Water District" for "Elm Water District Board of Directors". It returns
// any other name unchanged, such as "Borough Council of Elm".
func withoutOrgan(called string) string {
	words := strings.Fields(called)
	if slices.Contains(wholeBodies, name.Search(words[len(words)-1])) {
		return called
	}

	for i := len(words) - 2; i >= 0; i-- {
		last, next := strings.ReplaceAll(name.Search(words[i]), " ", ""), name.Search(words[i+1]) // "Co-op"
		isOrgan := slices.Contains([]string{"board", "committee", "office"}, next) || slices.Contains(commonWords, next)
		governs := slices.Contains(governingOrgans, name.Search(strings.Join(words[i+1:], " ")))
		endsBody := i > 0 && slices.Contains(wholeBodies, last) && isOrgan
		if endsBody || (governs && !slices.Contains(commonWords, last)) {
			return strings.Join(words[:i+1], " ")
		}
	}
	return called
}

var (
	// vietnameseBody matches the start of an organisation's name within a title or a sentence.
	vietnameseBody = lazy.Regexp(`(?i)(?:^| )((?:cụm|khối) thi đua|hội đồng|đảng (?:bộ|ủy|uỷ)|` +
		`chi (?:bộ|đoàn|hội|đội)|(?:công|liên) đoàn|(?:tổng )?công ty|hợp tác xã|câu lạc bộ|` +
		`(?:ủy|uỷ) ban|ubnd|hđnd|bệnh viện|(?-i:Trường|TRƯỜNG|Hội|HỘI|Ban|Sở|Cụm|Khối)) `)
	// falseBody matches the words that only look like the start of such a name.
	falseBody = lazy.Regexp(`(?i)đại hội(?: đồng)?|hội (?:nghị|thảo|trường)|giao ban|(?:cụm|khối) (?:trưởng|phó)`)
	// vietnameseNameEnd matches the words after such a name.
	vietnameseNameEnd = lazy.Regexp(`(?i)[,;(]| (?:lần thứ|nhiệm kỳ|năm (?:học|\d)|kh(?:óa|oá) |tháng \d|quý [IV\d]|` +
		`\d+ tháng|trân trọng|kính mời|tổ chức (?:hội|đại|họp)|thông báo|ngày \d|thường niên)`)
	// clusterName matches text converted by name.Search.
	clusterName = lazy.Regexp(`^(?:cum|khoi) thi dua .`)
)

// vietnameseOrganisations returns the names in the letterhead of h, and in its other lines. A cluster
// comes first, because the letterhead may be that of the member who hosts it.
func (h Head) vietnameseOrganisations() (guesses []Guess[string]) {
	issuers, rest := cutIssuers(h.passages())
	for i, p := range slices.Backward(issuers) { // a superior is above the name
		if i > 0 && strings.HasPrefix(name.Search(p.text), "ban ") { // "BAN CHẤP HÀNH" acts for the name above it
			guesses = append(guesses, p.guess(p.text, commonBody))
		} else {
			guesses = append(guesses, p.guess(p.text, namedBody))
		}
	}

	for _, p := range rest {
		if called := bodyNamedIn(p.text); called != "" {
			guesses = append(guesses, p.guess(called, bodyInProse))
		}
	}

	for i, g := range guesses {
		if clusterName().MatchString(name.Search(g.Value)) {
			guesses[i].weight = calledBody
		}
	}
	return guesses
}

// cutIssuers returns the names with which a Vietnamese head starts, and the passages from its title on.
func cutIssuers(passages []passage) (issuers, rest []passage) {
	isTitle := func(p passage) bool {
		return documentName().MatchString(p.text) || p.matches(meetingWord) || isLabelledDetail(p.text)
	}
	title := slices.IndexFunc(passages, isTitle)
	if title < 0 {
		title = len(passages)
	}

	for _, p := range passages[:title] {
		p.text = issuerLine(p.text)
		last := len(issuers) - 1
		switch {
		case p.text == "":
		case letterhead.EndsNames(p.text), dates.HasDate(p.text):
			return issuers, passages[title:]
		case last >= 0 && continuesIssuer(issuers[last].text, p.text):
			issuers[last] = issuers[last].joinedTo(p)
		case capitalsOnly(p.text), roster.NamesParty(p.text) && !looksLikeParagraph(p.text):
			issuers = append(issuers, p)
		}
	}
	return issuers, passages[title:]
}

// continuesIssuer reports whether line is the rest of the name above it in a letterhead. "CĐCS TRƯỜNG
// GIÓ" is not, because it has the word for another organisation.
func continuesIssuer(above, line string) bool {
	isAlike := capitalsOnly(above) == capitalsOnly(line)
	return isAlike && !letterhead.StartsName(above, line) && !vietnameseBody().MatchString(line)
}

// bodyNamedIn returns the organisation in a Vietnamese title or invitation, or "" if there is none.
func bodyNamedIn(line string) string {
	if caption, _ := cutCaption(line); caption != "" || dates.NamesVenue(line) {
		return ""
	}
	line, _, _ = strings.Cut(letterhead.BeforeMotto(line), " tại ")

	line = falseBody().ReplaceAllString(line, ",")
	at := vietnameseBody().FindStringSubmatchIndex(line)
	if at == nil {
		return ""
	}
	called := before(line[at[2]:], vietnameseNameEnd)
	if len(called) <= at[3]-at[2] {
		return ""
	}
	return name.Capitalise(called)
}
