package agendatext

import (
	"slices"
	"strings"
	"time"
	"unicode"

	"thuky/meeting/lazy"
	"thuky/meeting/name"
	"thuky/tui/internal/parse/letterhead"
)

// A summons has two dates: that of the meeting, and the earlier day on which it was signed.

// signerWords holds the words of a signature, in the form of name.Search.
var signerWords = []string{"clerk", "secretary", "proper officer", "signed", "thu ky", "nguoi ky", "ngay ky"}

// isSignature reports whether line signs the document, as "Ivy Stone, Clerk  5 May 2030" does.
func isSignature(line string) bool {
	return name.HasPhrase(name.Search, line, signerWords...) && !announcesMeeting(line)
}

// announcesMeeting reports whether line has a time of day, or a word for a meeting.
func announcesMeeting(line string) bool {
	return anyTimeOfDay().MatchString(line) || namesMeeting(line)
}

// isDayOfSigning reports whether above[i] belongs to a signature. So does
// a line such as "Date: 5 May 2030" directly below one, unless both are labelled details.
func isDayOfSigning(above []string, i int) bool {
	if isSignature(above[i]) {
		return true
	}
	if i == 0 || !isSignature(above[i-1]) || slices.ContainsFunc(above[i:], announcesMeeting) {
		return false
	}

	label, _, isLabelled := strings.Cut(above[i-1], ":")
	return !isLabelled || name.Search(label) == "signed"
}

// A head holds the lines above the first item, and the range of those that make the title.
type head struct {
	lines                []string
	titleStart, titleEnd int
}

// A statedDate is the first date of a head. It may be that of the meeting, or of the letter that calls it.
type statedDate struct {
	text                 string
	isLabelled, isSigned bool
}

// These patterns match text converted by name.Search.
var (
	letterOpening = lazy.Regexp(`^(?:dear|notice|kinh gui|thong bao|giay moi)\b|\b(?:you are|kinh moi)\b`)
	formalSummons = lazy.Regexp(`\b(?:hereby|summoned)\b`)
)

// laterAnnouncement returns the index of the line that calls this meeting for a later day than stated, or -1
// if there is none. isInDoubt is true if a line has a later day, and may be about this meeting or another event.
func (d *Draft) laterAnnouncement(h head, stated statedDate) (at int, isInDoubt bool) {
	later := d.linesWithLaterDay(h.lines, stated.text)
	if later == nil {
		return -1, false
	}

	title := h.wordsOfTitle(later)
	for _, i := range later {
		if !d.onlyGivesStart(h.lines[i]) && !eventIn(h.lines[i]).isNamedIn(title) {
			continue
		}

		// Below "Date: 5 May", "The meeting on 20 May" is this one only in a letter.
		isCalled := stated.isSigned || h.opensLikeLetter() || formalSummons().MatchString(name.Search(h.lines[i]))
		if stated.isLabelled && !isCalled && eventIn(h.lines[i]).isUnnamed() {
			return -1, true
		}
		return i, false
	}

	first := h.lines[later[0]]
	event, isSummons := eventIn(first), formalSummons().MatchString(name.Search(first))
	isUntitled := h.isUntitled(later)
	isDatedBelow := isUntitled && h.precedes(later[0], stated.text)
	isLetter := stated.isSigned || isSummons || isDatedBelow || h.opensLikeLetter()

	switch {
	case !isLetter && stated.isLabelled:
		return -1, slices.ContainsFunc(later, func(i int) bool { return h.mayCallThisMeeting(i, later, title) })
	case !isLetter: // "The AGM is on 5 May" leaves the date alone, but "Huế, ngày 1 tháng 5" may date the document
		isAnother := event.isOtherKindThan(title) || slices.Contains(event.words, "next")
		return -1, !isAnother || letterhead.Town(stated.text) != ""
	case event.kind == "":
		return -1, true
	case isUntitled, isSummons:
		return later[0], false
	case stated.isLabelled, event.isOtherKindThan(title):
		return -1, true
	}
	return later[0], false // "Dear all, our spring meeting is on 5 May"
}

// mayCallThisMeeting reports whether the line with the index at may be about the meeting that h is for, although
// it lacks that meeting's exact name. See [head.wordsOfTitle] for except and title.
func (h head) mayCallThisMeeting(at int, except []int, title []string) bool {
	line := h.lines[at]
	if at > 0 && startsWith(line, unicode.IsLower) { // "The AGM will be" above "held on 5 May at 7 pm"
		line = h.lines[at-1] + " " + line
	}

	e := eventIn(line)
	switch {
	case e.kind == "": // "Spring fair on 5 May at 2 pm", unlike "It will be held on 5 May at 7 pm"
		return strings.HasPrefix(line, "It ")
	case h.isUntitled(except):
		return true
	case e.isOtherKindThan(title), slices.Contains(e.words, "next"):
		return false
	}

	// "The 45th AGM" is below "Kite Club AGM", or "The 45th Annual Meeting" below "Annual Meeting".
	own := eventIn(h.lines[h.titleStart]).words
	isShared := func(word string) bool { return slices.Contains(own, word) }
	return !anyMeeting().MatchString(e.kind) || slices.ContainsFunc(e.words, isShared)
}

// isUntitled reports whether h does not say which meeting it is for, as "Notice of meeting" does not. The
// lines with the given indexes are no title.
func (h head) isUntitled(except []int) bool {
	hasTitle := h.titleStart < h.titleEnd && !slices.Contains(except, h.titleStart)
	return !hasTitle || eventIn(documentName().ReplaceAllString(h.lines[h.titleStart], "")).isUnnamed()
}

func (h head) opensLikeLetter() bool {
	return slices.ContainsFunc(h.lines, func(line string) bool {
		return letterOpening().MatchString(name.Search(line))
	})
}

// precedes reports whether the line with the index at is above the first line that has the given words.
func (h head) precedes(at int, words string) bool {
	return at < slices.IndexFunc(h.lines, func(line string) bool { return strings.Contains(line, words) })
}

// linesWithLaterDay returns the indexes of the lines that announce something for a later day than the
// one in dated. It returns nil if dated has a time too, because that date is the meeting's own.
func (d *Draft) linesWithLaterDay(lines []string, dated string) (later []int) {
	day, _ := d.findDate(dated, time.Time{})
	if day.IsZero() || anyTimeOfDay().MatchString(dated) {
		return nil
	}

	for i, line := range lines {
		isNext := strings.HasPrefix(strings.TrimPrefix(name.Search(line), "date of "), "next meeting")
		if !announcesMeeting(line) || isNext || citesDocument().MatchString(line) {
			continue
		}
		if announced, _ := d.findDate(line, time.Time{}); announced.After(day) {
			later = append(later, i)
		}
	}
	return later
}

// wordsOfTitle returns the words of the title and of the lines above it, which name the organisation.
// It leaves out the lines with the given indexes.
func (h head) wordsOfTitle(except []int) (words []string) {
	for i, line := range h.lines[:h.titleEnd] {
		if !slices.Contains(except, i) {
			words = append(words, strings.Fields(search(line))...)
		}
	}
	spaced := strings.Join(words, " ")
	if strings.Contains(spaced, "annual general") || strings.Contains(spaced, "annual meeting") {
		return append(words, "agm")
	}
	if slices.Contains(words, "agm") {
		return append(words, "annual", "general")
	}
	return words
}
