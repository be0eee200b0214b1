package minutes

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/markup"
	"thuky/meeting/name"
	"thuky/meeting/paper/attendance"
)

// A Warning tells the secretary that a passage of the minutes may not match the
// meeting's recorded events. Signed minutes have no warnings.
type Warning int

// The warnings about an entry.
const (
	NoWarning Warning = iota
	// RecordChanged means that an entry's generated text has changed since the
	// secretary reworded it. Her words are still printed.
	RecordChanged
	// FiguresDiffer means that the secretary's words have a number in digits
	// that is neither in the generated text nor among the counts of the vote.
	// Her words are still printed. Swapped figures are not detected.
	FiguresDiffer
	// RecordGone means that a reworded entry no longer exists, for example
	// because its event was undone. The secretary's words are kept but not
	// printed.
	RecordGone
	// VoteOmitted means that the secretary left a vote out of the minutes. Only
	// [RestoreGeneratedWording] ends this warning.
	VoteOmitted
	// StyleChanged means that the secretary reworded an entry in the other style
	// of minutes, whose text or numbering differs. Her words are still printed.
	StyleChanged
	// AttendanceRepeated means that a typed line about attendance is printed beside
	// the generated attendance, which it may contradict.
	AttendanceRepeated
)

// EntriesWithWarnings returns, in order, the passages of the minutes that have
// a [Warning]. A warning means that the passage may disagree with the meeting
// record.
func EntriesWithWarnings(sections []Section) (warned []Entry) {
	for _, s := range sections {
		for _, e := range s.Entries {
			if e.Warning != NoWarning {
				warned = append(warned, e)
			}
		}
	}
	return warned
}

// KeepSecretaryWording returns the event payload that keeps the secretary's own
// wording of the passage e. It dismisses the warning that her wording may
// disagree with the meeting record. She is warned again if the facts behind the
// passage change later.
func KeepSecretaryWording(e Entry) meeting.MinutesEdited {
	wording := meeting.EntryWording{Lines: e.Lines, Omit: e.Omit, Was: e.linesBeforeRewording(), Confirmed: true}
	return meeting.MinutesEdited{Entries: []meeting.EntryEdit{{Key: e.Key, EntryWording: wording}}}
}

// linesBeforeRewording returns the text of the passage e before the secretary
// edited it. For a generated passage, this is the generated text. For an agenda
// item's note, it is the saved note. Any other typed passage gives nil. The
// caller stores the result in EntryWording.Was.
func (e *Entry) linesBeforeRewording() []string {
	if e.Kind == TextEntry {
		return e.note
	}
	return e.GeneratedLines
}

// warnIfEditsDisagreeWithRecord returns a warning if the secretary's edits make
// the passage e disagree with the meeting record, and otherwise NoWarning.
// e.GeneratedLines must be set.
//
// ignoredPhrases matches text with digits that any passage may contain without
// a warning, such as the meeting's date.
func (e *Entry) warnIfEditsDisagreeWithRecord(ignoredPhrases *regexp.Regexp) Warning {
	was := e.wording.Was
	switch {
	case e.Omit && e.round != nil && !e.repeats:
		return VoteOmitted
	case e.Omit || len(e.Lines) == 0 || e.isUneditedNote():
	case e.agreement == agrees && !e.hasLostItsSourceEvent():
	case e.agreement == disagrees && e.isPrinted() && !e.wording.Confirmed:
		return RecordChanged
	case e.Kind == TextEntry:
		if len(e.note) > 0 && len(was) > 0 && !slices.Equal(was, e.note) {
			return RecordChanged
		}
	case e.hasLostItsSourceEvent():
		return RecordGone
	case e.Fact != meeting.Fact{}: // the secretary's words are the recorded decision or action
	case e.generatedWordsMatch(e.Lines): // the record has caught up
	case e.wasRewordedBeforeMinutesStyleChanged(): // warnsOnlyOfStyle relies on the order of these cases
		return StyleChanged
	case !e.generatedWordsMatch(was):
		return RecordChanged
	case !e.wording.Confirmed && e.hasNumberNotInRecord(ignoredPhrases):
		return FiguresDiffer
	}
	return NoWarning
}

// generatedWordsMatch reports whether lines match the text that the program now
// generates for e, a passage of the minutes. It ignores markup, and honorifics
// that the program has learnt since, because those change no fact.
//
// The wording of an assigned action can depend on the other actions listed with
// it, so those alternative wordings match too.
func (e *Entry) generatedWordsMatch(lines []string) bool {
	was := e.wordsWithoutMarkup(lines)
	same := func(now []string) bool { return isSameButForAddedHonorifics(was, e.wordsWithoutMarkup(now)) }
	return same(e.GeneratedLines) || slices.ContainsFunc(e.otherWordings, same)
}

// cutHonorificBeforeName is like [name.Honorifics.Cut] for a Vietnamese honorific that a
// capital letter follows.
func cutHonorificBeforeName(text string) (honorific, rest string) {
	honorific, rest = name.VietnameseHonorifics.Cut(text)
	if initial, _ := utf8.DecodeRuneInString(rest); !unicode.IsUpper(initial) {
		return "", text
	}
	return honorific, rest
}

// isSameButForAddedHonorifics reports whether the text now equals was, apart from
// honorifics before names that have none in was, or that became "đồng chí", which
// suits anyone.
func isSameButForAddedHonorifics(was, now string) bool {
	for isWordStart := true; was != now; {
		if added, rest := cutHonorificBeforeName(now); added != "" && isWordStart {
			if old, oldRest := cutHonorificBeforeName(was); old == added || added == "đồng chí" {
				was = oldRest
			}
			now = rest
		}
		next, size := utf8.DecodeRuneInString(now)
		if size == 0 || !strings.HasPrefix(was, now[:size]) {
			return false
		}
		was, now, isWordStart = was[size:], now[size:], !unicode.IsLetter(next)
	}
	return true
}

// withoutHeaderRules returns lines of markup without the rules below the headers
// of tables. Stored lines may have a rule of one cell, whatever the table's width.
func withoutHeaderRules(lines []string) []string {
	return slices.DeleteFunc(slices.Clone(lines), markup.IsHeaderRule)
}

// wordsWithoutMarkup returns only the words of the given lines, so that two
// versions of an entry can be compared. It ignores markup, so a speech does not
// count as changed when it becomes a list item.
func (e *Entry) wordsWithoutMarkup(lines []string) string {
	// The number of a heading or of a decision is not a mere list marker.
	if e.Kind != HeadingEntry && !strings.HasPrefix(string(e.Key), string(meeting.DecisionListEntryKey(""))) {
		lines = markup.PlainLines(lines)
	}
	words := strings.Join(withoutHeaderRules(lines), " ")
	return strings.ReplaceAll(words, endMark, ".") // the mark depends on what follows e
}

// figurePattern matches a number with its separators: "7", "1,500.20", "7.30".
var figurePattern = lazy.Regexp(`\d+(?:[.,]\d+)*`)

var separatorRemover = strings.NewReplacer(".", "", ",", "")

// withoutSeparatorsOrLeadingZeros returns a written number without its
// separators and leading zeros.
func withoutSeparatorsOrLeadingZeros(figure string) string {
	return strings.TrimLeft(separatorRemover.Replace(figure), "0")
}

// hasNumberNotInRecord reports whether the secretary's wording of the passage e
// contains a number that the meeting record does not have for that passage. It
// ignores the numbering of list items, and any text that matches
// ignoredPhrases, which may be nil.
func (e *Entry) hasNumberNotInRecord(ignoredPhrases *regexp.Regexp) bool {
	known := map[string]bool{}
	earlier := slices.Concat(e.otherWordings...)
	record := strings.Join(slices.Concat(e.GeneratedLines, earlier, voteCountsAsText(e.round)), " ")
	for _, figure := range figurePattern().FindAllString(record, -1) {
		known[withoutSeparatorsOrLeadingZeros(figure)] = true
		for part := range strings.FieldsFuncSeq(figure, func(r rune) bool { return r == '.' || r == ',' }) {
			known[withoutSeparatorsOrLeadingZeros(part)] = true // the secretary may write 7.30 as 7:30
		}
	}
	for _, figure := range extractPMTimesAs24Hour(record) {
		known[withoutSeparatorsOrLeadingZeros(figure)] = true
	}
	words := strings.Join(splitIntoLowerCaseWords(markup.PlainLines(e.Lines)...), " ")
	if ignoredPhrases != nil {
		words = ignoredPhrases.ReplaceAllString(words, " ")
	}
	hers := figurePattern().FindAllString(words, -1)
	return slices.ContainsFunc(hers, func(figure string) bool {
		return !known[withoutSeparatorsOrLeadingZeros(figure)]
	})
}

// afternoonPattern matches the hour and minutes of "7.12 pm" or "7:12 p.m.".
var afternoonPattern = lazy.Regexp(`\b(\d\d?)[.:](\d\d) (?:pm\b|p\.m\.)`)

// extractPMTimesAs24Hour converts the afternoon times in a text to the 24-hour
// forms that the secretary might write instead. For "7.12 pm", it returns "19"
// and "19.12".
func extractPMTimesAs24Hour(text string) (figures []string) {
	for _, match := range afternoonPattern().FindAllStringSubmatch(text, -1) {
		hour, _ := strconv.Atoi(match[1]) // the pattern matches only digits
		hours := strconv.Itoa(hour%12 + 12)
		figures = append(figures, hours, hours+"."+match[2])
	}
	return figures
}

// voteCountsAsText returns the numbers that were counted in the vote r, as text. r
// may be nil.
func voteCountsAsText(r *meeting.Round) (figures []string) {
	if r == nil {
		return nil
	}
	if r.Stated != nil && r.Stated.Assent == meeting.Unanimous {
		figures = append(figures, "100")
	}

	v := r.Verdict
	counts := []int{r.Members, attendance.TotalMembers(r), r.Present, r.Voters(), v.Returned, v.Valid}
	if r.Method.Secret() {
		counts = append(counts, v.Invalid, v.Blank)
	}
	for _, n := range v.Names {
		for _, votes := range []int{n.Agree, n.Disagree, n.None, n.Base, n.Needed} {
			figures = append(figures, r.FormatVotes(lang.English, votes)) // the comparison ignores separators
		}
		share := n.ShareUnder(r.Rule)
		figures = append(figures, string(share), share.Trimmed())
	}
	for _, count := range counts {
		figures = append(figures, strconv.Itoa(count))
	}
	return figures
}
