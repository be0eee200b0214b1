package prose

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
)

// BlankField marks a value to fill in by hand.
const BlankField = "……"

// blankLine is a dotted line, nearly as wide as the page, to write on by hand.
var blankLine = strings.Repeat(BlankField, 14)

// JoinSemicolons joins clauses or Vietnamese names with semicolons. Commas
// would be ambiguous, because the names of organisations contain them.
func JoinSemicolons(parts []string) string { return strings.Join(parts, "; ") }

// AsSentence returns s with a final full stop, which replaces any trailing
// comma. It adds none if s already ends with punctuation, even inside quotation
// marks, or with a web or email address, which a full stop would change.
func AsSentence(s string) string {
	s = strings.TrimRight(strings.TrimSpace(s), ", ")
	if s == "" {
		return s
	}
	punctuated := strings.ContainsAny(s[len(s)-1:], ":;") || endsSentence(s)
	if punctuated || endsWithAddress(s) {
		return s
	}
	return s + "."
}

// closingQuotes holds the marks that end a quotation.
const closingQuotes = `”’"'»`

// endsSentence reports whether s ends with a full stop or a similar mark, which
// may be inside quotation marks.
func endsSentence(s string) bool {
	last, _ := utf8.DecodeLastRuneInString(strings.TrimRight(s, closingQuotes))
	return strings.ContainsRune(".!?…", last)
}

// endsWithAddress reports whether s ends with a web or email address.
func endsWithAddress(s string) bool {
	return addressPattern().MatchString(s[strings.LastIndexAny(s, " \t\n\f\r")+1:])
}

// addressPattern matches a word that is a web or email address.
var addressPattern = lazy.Regexp(`^(?:\S*(?:://|@)\S+|(?:[\w-]+\.)+[a-z]{2,}(?:/\S*)?)$`)

// finishedTextPattern matches text whose last sentence has ended, possibly
// inside brackets or quotation marks, or that continues on the next line after
// "and" or "or".
var finishedTextPattern = lazy.Regexp(`[.!?…][)”"]?$|[;,] (?:and|or|và|hoặc)$`)

// PunctuateTypedSentence returns the user's text s with a capital and a full stop. Text
// that is already punctuated is returned unchanged.
func PunctuateTypedSentence(s string) string {
	if finishedTextPattern().MatchString(s) || endsSentence(s) {
		return s
	}
	return AsSentence(UpperFirst(s))
}

// PunctuateTypedListItem returns the user's list item s with a full stop, unless it is
// already punctuated. It leaves the first letter as typed.
func PunctuateTypedListItem(s string) string {
	if finishedTextPattern().MatchString(s) {
		return s
	}
	return AsSentence(s)
}

// AsClause removes surrounding spaces and trailing punctuation from s, so that
// it fits inside a sentence. It keeps three dots, which mean "and so on".
func AsClause(s string) string {
	s = strings.TrimSpace(s)
	clause := strings.TrimRight(s, ".;,: ")
	if dots := strings.Index(s[len(clause):], "..."); dots >= 0 && clause != "" {
		return s[:len(clause)+dots+len("...")]
	}
	return clause
}

// AsName is like AsClause, but for a name. It keeps the full stop of a final
// initial, as in "Ann B."
func AsName(s string) string {
	clause := AsClause(s)
	if endsWithInitial(clause) && strings.HasPrefix(strings.TrimSpace(s), clause+".") {
		return clause + "."
	}
	return clause
}

// AsListedName is like [AsName], but keeps the full stop of a person who is listed with one, as "Gus Pike Jr." is.
func (w *Writer) AsListedName(s string) string {
	if _, isListed := w.M.FindParticipantByName(s); isListed {
		return s
	}
	return AsName(s)
}

// endsWithInitial reports whether s ends with a capital letter that stands alone.
func endsWithInitial(s string) bool {
	last, size := utf8.DecodeLastRuneInString(s)
	before, _ := utf8.DecodeLastRuneInString(s[:len(s)-size])
	return unicode.IsUpper(last) && !unicode.IsLetter(before) && !unicode.IsDigit(before)
}

// ReasonClause returns the reason s as a clause. It returns "" if s ends with a
// colon, because the user then left a prompt unfinished.
func ReasonClause(s string) string {
	if strings.HasSuffix(strings.TrimRight(s, " .;,"), ":") {
		return ""
	}
	return AsClause(s)
}

// ListLetterPattern matches a line that starts with a list label: "a) …", "đ.
// …", "ii) …".
var ListLetterPattern = lazy.Regexp(`^(?:\pL|[ivx]+)[.)/] `)

// lowerCaseWordPattern matches text that starts with an ordinary lower-case
// word or a pair such as "move/copy", unlike "iPhone", "e-Office", "km/h" or an
// address.
var lowerCaseWordPattern = lazy.Regexp(`^[\p{Ll}\p{M}]+(?:/[\p{Ll}\p{M}]{2,})*[.,:;!?…]*(?:\s|$)`)

// UpperFirst capitalises the first letter of s, unless s starts with a list
// label or a word with its own capitalisation, such as "iPhone".
func UpperFirst(s string) string {
	if !lowerCaseWordPattern().MatchString(s) || ListLetterPattern().MatchString(s) {
		return s
	}
	return name.Capitalise(s)
}

// LowerFirst converts the first letter of s to lower case.
func LowerFirst(s string) string {
	r, n := utf8.DecodeRuneInString(s)
	if n == 0 {
		return s
	}
	return string(unicode.ToLower(r)) + s[n:]
}

// LowerHonorific lowers a leading Vietnamese honorific, such as "Ông", so that
// the person can be named inside a sentence.
func LowerHonorific(person string) string {
	honorific, _ := name.VietnameseHonorifics.Cut(person)
	if honorific != "" && strings.HasPrefix(person, UpperFirst(honorific)+" ") {
		return LowerFirst(person)
	}
	return person
}

// TextOrBlankField returns s as one line, or BlankField if s is empty.
func TextOrBlankField(s string) string {
	s = name.Normalize(s)
	if s == "" {
		return BlankField
	}
	return s
}

// MeetingName returns a meeting's Vietnamese title for use inside a sentence. A
// staff meeting is named for its activity, as in "Họp giao ban", so its title
// follows the noun "cuộc họp".
func (s Formatter) MeetingName(title string) string {
	const noun = "cuộc họp"
	title = AsClause(name.Normalize(title))
	if s.MeetingType.IsStaffMeeting && !name.Equal(title, noun) {
		own := s.WithTerms(noun)
		return own + " " + WithoutRepeat(own, WithoutRepeat(noun, title))
	}
	return title
}

// WithCommaAfterOffice appends a comma to a name that is followed by a job
// title, as in "Ann Lee, Treasurer,", so that the sentence can continue. It
// returns a name without a title unchanged.
func WithCommaAfterOffice(person string) string {
	if strings.Contains(person, ",") {
		return person + ","
	}
	return person
}

// WithoutRepeat returns the user's text for printing directly after the words in
// lead. If text starts with the words that end lead, in any case, it leaves them
// out, so that they are printed once. It never leaves out the whole text.
func WithoutRepeat(lead, text string) string {
	last, words := strings.Fields(lead), strings.Split(text, " ")
	for n := min(len(last), len(words)-1); n > 0; n-- {
		if slices.EqualFunc(last[len(last)-n:], words[:n], strings.EqualFold) {
			return strings.Join(words[n:], " ")
		}
	}
	return text
}

// CutOpeningWords returns the first of the lower-case phrases with which text starts, in any case, and the
// text that follows it. It matches only whole words, and returns "" and text if none matches.
func CutOpeningWords(text string, phrases ...string) (phrase, rest string) {
	for _, phrase := range phrases {
		if len(text) < len(phrase) || !strings.EqualFold(text[:len(phrase)], phrase) {
			continue
		}
		if rest := text[len(phrase):]; rest == "" || strings.ContainsAny(rest[:1], " ,;:") {
			return phrase, rest
		}
	}
	return "", text
}

// JoinClauses joins those of the clauses that are not empty, with semicolons.
func JoinClauses(clauses ...string) string {
	return JoinSemicolons(slices.DeleteFunc(clauses, func(clause string) bool { return clause == "" }))
}

// JoinSentences joins those of the sentences that are not empty, with spaces.
func JoinSentences(sentences ...string) string {
	return strings.Join(slices.DeleteFunc(sentences, func(s string) bool { return s == "" }), " ")
}

// JoinWithAnd joins parts with commas, and with "and" before the last.
func JoinWithAnd(l lang.Lang, parts []string) string {
	last := len(parts) - 1
	if last < 1 {
		return strings.Join(parts, "")
	}
	return strings.Join(parts[:last], ", ") + lang.Text{" và ", " and "}.In(l) + parts[last]
}

// SentenceWithReason returns statement as a sentence, followed by the reason if
// there is one.
func (s Formatter) SentenceWithReason(statement, reason string) string {
	reason = ReasonClause(reason)
	if reason == "" {
		return statement + "."
	}
	return s.Localise(lang.Text{"%s. Lý do: %s.", "%s. Reason: %s."}, statement, reason)
}

// SpacedWords returns the folded words of text with a space before and after each, so
// that a search for a name finds only whole words.
func SpacedWords(text string) string {
	isBreak := func(r rune) bool { return !unicode.In(r, unicode.Letter, unicode.Number, unicode.Mark) }
	return " " + strings.Join(strings.FieldsFunc(name.Fold(text), isBreak), " ") + " "
}
