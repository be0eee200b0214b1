package meeting

import (
	"slices"
	"strings"

	"thuky/meeting/capital"
	"thuky/meeting/internal/givenname"
	"thuky/meeting/name"
)

// This file words a motion that is proposed from a heading such as "Approval of Minutes - December 7".
// The record stores the result, so replay does not depend on these rules.

// endingMarks replaces each sign that starts an ending of a heading with a line break.
var endingMarks = strings.NewReplacer(" - ", "\n", " – ", "\n", " — ", "\n", "—", "\n", ": ", "\n", " (", "\n")

// asSentence returns motion, which was proposed from the item's name, without a presenter, and with any
// date as a part of the sentence. It returns motion unchanged if the name has it word for word.
func (n NewItem) asSentence(motion string, members []*Unit) string {
	at := strings.LastIndex(motion, " be ")
	if at < len("That ") || !strings.HasPrefix(motion, "That ") || strings.Contains(n.Name, motion[1:]) {
		return motion
	}

	subject, verb := motion[len("That "):at], motion[at:]
	parts := strings.Split(endingMarks.Replace(subject), "\n")
	last := parts[len(parts)-1]
	isAboutPerson := verb == " be appointed" || hasPhrase(parts[0], strings.Fields(personalMatters))
	if len(parts) > 1 && !isAboutPerson && isPresenter(strings.TrimSuffix(last, ")"), members) {
		subject, parts = strings.TrimRight(strings.TrimSuffix(subject, last), " -–—:("), parts[:len(parts)-1]
	}

	// "January - March accounts" is a period, and has no ending.
	if len(parts) == 2 && hasDate(parts[1]) && !hasDate(parts[0]) && !strings.Contains(subject, ") ") {
		subject = withDate(parts[0], strings.TrimSuffix(parts[1], ")"))
	}
	return "That " + subject + verb
}

// personalMatters lists the subjects after which a name is the person concerned, as in "Resignation - Ann Reed".
const personalMatters = "resignation retirement appointment nomination option member members membership " +
	"application candidate hire hiring employment promotion salary pay leave expenses reimbursement award " +
	"scholarship contract agreement payment request waiver signatory grant donation loan lease refund claim " +
	"permit licence license variance appeal honorarium allowance stipend bonus job appraisal training travel"

// presenterTitles lists the words that mark a presenter, as in "Town Clerk" and "presented by Ann Reed".
const presenterTitles = "mr mrs ms dr cllr councillor chair chairman president secretary treasurer clerk " +
	"manager director presenter presented"

// isPresenter reports whether ending, the end of a heading, is one of members, an office or a likely name.
func isPresenter(ending string, members []*Unit) bool {
	words := strings.Fields(ending)
	if len(words) == 0 || len(words) > 4 {
		return false
	}

	isMember := slices.ContainsFunc(members, func(u *Unit) bool { return name.Equal(u.Name, ending) })
	isName := len(words) == 2 && givenname.IsCommon(words[0])
	outerWords := words[0] + " " + words[len(words)-1]
	hasTitle := hasPhrase(outerWords, strings.Fields(presenterTitles)) && !strings.ContainsAny(ending, "'’")
	isPerson := capital.StartsEach(words) && (isName || hasTitle)
	return isMember || words[0] == "presented" || isPerson
}

// hasDate reports whether s has an English month, or a date in figures such as 7/12/2026.
func hasDate(s string) bool {
	const months = "january february march april may june july august september october november december " +
		"jan feb mar apr jun jul aug sep sept oct nov dec"
	return hasPhrase(s, strings.Fields(months)) || strings.Count(s, "/") == 2
}

// withDate returns subject with its date, as in "the minutes of December 7" and "Accounts (March 2026)".
func withDate(subject, date string) string {
	words := strings.Fields(subject)
	if len(words) == 0 || !strings.EqualFold(words[len(words)-1], "minutes") {
		return subject + " (" + date + ")"
	}

	words = words[:len(words)-1]
	if len(words) > 0 && strings.EqualFold(words[0], "the") {
		words = words[1:]
	}
	return strings.Join(slices.Concat([]string{"the"}, words, []string{"minutes of", date}), " ")
}
