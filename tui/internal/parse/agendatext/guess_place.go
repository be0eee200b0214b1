package agendatext

import (
	"slices"
	"strings"
	"unicode"

	"thuky/meeting"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
	"thuky/tui/internal/parse/dates"
)

// The weights of the guesses at a place.
const (
	besideStart   = iota + 1 // a name beside the date or the time
	addressLine              // "12 Mill Lane", which may be the sender's
	venueLine                // "Elm Hall"
	placeInProse             // "We meet in Elm Hall"
	placeOfStart             // "7 pm, Elm Hall"
	placeCalledTo            // "will be held in Elm Hall"
	labelledPlace            // "Meeting place: Elm Hall"
)

// These patterns match text converted by name.Search.
var (
	anyPlaceLabel = lazy.Regexp(`^(?:dia diem|noi hop|(?:(?:meeting|physical|in person) )?` +
		`(?:place|venue|location|where|address|room)\b)[a-z ]{0,20}$`)
	building = lazy.Regexp(`^(?:nha (?:van hoa|khach|hang)|khach san|trung tam hoi nghi|van phong)\b|` +
		`\b(?:hall|rooms?|boardroom|chambers?|cent(?:re|er)|clubhouse|pavilion|auditorium|building|offices?|hotel|inn|` +
		`cafe|cafeteria|restaurant|theat(?:re|er)|gym|lounge|annex|campus|courthouse|house|library)\b`)
	online = lazy.Regexp(
		`\b(?:zoom|(?:microsoft|ms) teams|google meet|webex|online|virtual(?:ly)?|remote(?:ly)?|teleconference|truc tuyen)\b`)
	onlineMeeting = lazy.Regexp(`^(?:virtual|online|remote|zoom) meeting$`)
	meetingVerb   = lazy.Regexp(`\b(?:meet|meets|meeting|agm|gather|held|convenes?|hop|hoi nghi|dai hoi)\b`)
)

var (
	streetAddress = lazy.Regexp(`(?i)^\d[\w-]*,? (?:\S+ ){1,4}(?:street|st|road|rd|avenue|ave|lane|ln|way|drive|dr|` +
		`boulevard|blvd|highway|hwy|parkway|pkwy|place|plaza|square|court|circle)\b`)
	placeWord = lazy.Regexp(`(?i)(?:^| )(?:at|in|via|on|tại) (?:the )?`)
	// placeEnd matches the words after a place in a sentence.
	placeEnd = lazy.Regexp(`(?i)[;!]| (?:on|from|commencing|starting|beginning|to|for the|when|where|with|which) |` +
		` for (?-i:\p{Ll})| (?:vào|lúc|để) | (?:at|ngày) \d+(?:[:./]\d| ?[ap]\.?m)|` +
		`,? (?:mon|tues|wednes|thurs|fri|satur|sun)day,? (?:the |\d|\pL+ \d)`)
	// fullStop matches a stop that follows no abbreviation, unlike that in "St. Elm" or "40 N. Elm Ave.".
	fullStop = lazy.Regexp(`(?:\pL{4}|\d|\))(\.) `)
)

// Places guesses where the meeting is held.
func (h Head) Places(locale meeting.Locale) []Guess[string] {
	var guesses []Guess[string]
	cells := splitAtLabels(h.cells())
	for _, p := range labelledValues(cells, anyPlaceLabel) {
		guesses = append(guesses, p.guess(strings.TrimRight(p.text, ".;"), labelledPlace))
	}

	for _, p := range h.passages() {
		weight := placeInProse
		if p.matches(summonsVerb) {
			weight = placeCalledTo
		}
		if place := p.introducedPlace(); place != "" && !p.isAboutOtherDay() {
			guesses = append(guesses, p.guess(place, weight))
		}
	}

	for i, p := range cells {
		if heading := partBreak().Split(p.text, 2)[0]; onlineMeeting().MatchString(name.Search(heading)) {
			p.text = heading // "Virtual Meeting - see the website"
		}
		if place := dates.FindPlace(locale, p.text); place != "" && !p.isAboutOtherDay() {
			guesses = append(guesses, p.guess(place, placeOfStart))
		} else if weight := p.weighAsPlace(i > 0 && hasStart(cells[i-1].text)); weight > 0 && i > 0 {
			guesses = append(guesses, p.guess(strings.TrimRight(p.text, ",.;"), weight))
		} else if place := p.afterStart(locale); place != "" {
			guesses = append(guesses, p.guess(place, besideStart))
		}
	}
	return likeliestNames(guesses, besideStart)
}

// splitAtLabels divides each of cells into its details, as [cutDetail] does.
func splitAtLabels(cells []passage) (details []passage) {
	for _, cell := range cells {
		for detail, rest := cutDetail(cell.text); detail != ""; detail, rest = cutDetail(rest) {
			details = append(details, passage{detail, cell.lines})
		}
	}
	return details
}

// cutDetail divides a line such as "Place: Library, Date: 5 May" before its next label. rest is empty if it has none.
func cutDetail(line string) (detail, rest string) {
	for i, r := range line {
		detail, rest = line[:i], line[i:]
		endsDetail := r == ' ' && strings.ContainsAny(detail, ":0123456789")
		if endsDetail && strings.Contains(rest, ":") && isLabelledDetail(rest) {
			return strings.TrimRight(detail, ",;|-– "), strings.TrimLeft(rest, ",;|-– ")
		}
	}
	return line, ""
}

// remarkWords start the words after a time that name no place, in the form of name.Search.
var remarkWords = strings.Fields(`after all apologies approx before bring du everyone finish followed following for
	members please prompt promptly sharp start tba tbc tbd tea to until with`)

// afterStart returns the words that follow the date and the time in a line such as "5 May | The Swan" or
// "5 May, 3 pm, the workshop". It returns "" if they are a remark, or are not set off.
func (p passage) afterStart(locale meeting.Locale) string {
	const longest = 8 // words

	start, rest := dates.CutAfterStart(locale, p.text)
	place := strings.Trim(rest, ",;.-–—|•·@ ")
	first, afterFirst, _ := strings.Cut(place, " ")
	isIntroduced := first == "at" || first == "in"
	if isIntroduced {
		place = afterFirst
	}

	words, searched := strings.Fields(place), name.Search(place)
	isSetOff := isIntroduced || first == "the" || strings.HasSuffix(start, ",") || !strings.HasPrefix(rest, first)
	switch opening, _, _ := strings.Cut(searched, " "); {
	case !isSetOff, searched == "", len(words) > longest, namesMeeting(place), isCaptioned(place), hasStart(place):
		return ""
	case len(words) > 1 && name.AreCapitalised(words) && first != "All" && !p.isProse(): // not "All Welcome"
		return place
	case !anyTimeOfDay().MatchString(start), p.isAboutOtherDay(), p.matches(otherTime), place[0] == '(':
		return ""
	case slices.Contains(remarkWords, opening), notPlace().MatchString(strings.TrimPrefix(searched, "the ")):
		return ""
	}
	return name.Capitalise(place)
}

// hasStart reports whether line has a date or a time of day.
func hasStart(line string) bool { return anyTimeOfDay().MatchString(line) || dates.HasDate(line) }

var partBreak = lazy.Regexp(`, | [-–—|•·@] `)

// introducedPlace returns the place after "at", "in" or "tại" in a passage about the meeting, or "".
func (p passage) introducedPlace() string {
	isAboutMeeting := p.matches(meetingVerb) || p.matches(summonsVerb) || hasStart(p.text)
	for _, at := range placeWord().FindAllStringIndex(p.text, -1) {
		word, place := name.Search(p.text[at[0]:at[1]]), p.text[at[1]:]
		if stop := fullStop().FindStringSubmatchIndex(place); stop != nil {
			place = place[:stop[2]]
		}
		place = before(place, placeEnd)
		if !strings.Contains(place, "(") {
			place = strings.TrimRight(place, ")")
		}

		if (isAboutMeeting || at[0] == 0) && mayFollow(word, place) {
			return name.Capitalise(place)
		}
	}
	return ""
}

// mayFollow reports whether place may be the name of one after the given preposition.
func mayFollow(preposition, place string) bool {
	const longest = 20 // words

	words := strings.Fields(place)
	if len(words) == 0 || len(words) > longest {
		return false
	}
	opening := passage{text: strings.Join(words[:min(len(words), 3)], " ")}

	switch {
	case preposition == "tai":
		return true
	case strings.HasPrefix(preposition, "on"), strings.HasPrefix(preposition, "via"):
		return online().MatchString(name.Search(words[0])) || (opening.matches(online) && name.IsCapitalised(place))
	case streetAddress().MatchString(place):
		return true
	case hasStart(opening.text), opening.matches(meetingVerb) && !opening.matches(building):
		return false
	}
	return opening.matches(building) || (name.IsCapitalised(place) && !notPlace().MatchString(name.Search(place)))
}

// notPlace matches the words after "in" or "at" that name no place, as converted by name.Search.
var notPlace = lazy.Regexp(
	`^(?:person|accordance|compliance|attendance|order|public|least|latest|noon|writing|advance)\b`)

// weighAsPlace returns the weight of all of p as the place of the meeting, or 0 if it is something else.
// followsStart is true if the line above has a date or a time.
func (p passage) weighAsPlace(followsStart bool) int {
	const longest = 16 // words

	isHeading := p.matches(meetingWord) && !p.matches(online) && !dates.NamesVenue(p.text)
	switch {
	case p.isProse(), isCaptioned(p.text), startsWith(p.text, unicode.IsLower), len(strings.Fields(p.text)) > longest:
		return 0
	case streetAddress().MatchString(p.text):
		return addressLine
	case isHeading, hasStart(p.text), len(officersIn(p)) > 0:
		return 0
	case dates.NamesVenue(p.text), p.matches(building), p.matches(online):
		return venueLine
	case !followsStart, p.matches(peopleHeading):
		return 0
	case len(strings.Fields(p.text)) > 1 && !strings.ContainsAny(p.text[len(p.text)-1:], ".,!?"): // "The Swan"
		return besideStart
	}
	return 0
}
