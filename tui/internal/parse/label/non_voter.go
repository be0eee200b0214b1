package label

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/roster"
)

// markBreaks ends each clause of a cell with a semicolon, as in "Clerk (observer)" and "II. Khách mời".
var markBreaks = strings.NewReplacer("(", ";", ")", ";", "[", ";", "]", ";", ".", ";", " - ", ";", "–", ";", "—", ";")

// NonVoterMark returns the phrase with which a cell or heading says outright that somebody is a guest or has
// no vote, as "Đại biểu khách mời" and "Clerk (observer)" do. It returns "" if there is none. Unlike
// [roster.NonVoterPhrase], it ignores a phrase among other words, as in "Đón tiếp khách mời" and "Sĩ quan dự bị".
func NonVoterMark(cell string) string {
	for clause := range strings.SplitSeq(markBreaks.Replace(cell), ";") {
		clause = strings.TrimRight(clause, ": ")
		clause = clause[strings.LastIndex(clause, ":")+1:] // "Guest: Ann Lee" is about somebody else

		// A duty may precede a word for guests, as in "Đón tiếp đại biểu, khách mời".
		isDuty := func(part string) bool { return !roster.IsOffice(strings.TrimSpace(part)) }
		parts := strings.Split(postJoiners.Replace(clause), ",")
		for i, part := range parts {
			phrase := WholeNonVoterMark(part)
			if phrase != "" && (!namesGuests(phrase) || !slices.ContainsFunc(parts[:i], isDuty)) {
				return phrase
			}
		}
	}

	// No job has "non-voting" in its name.
	phrase := roster.NonVoterPhrase(cell)
	if strings.Contains(phrase, "vot") || strings.Contains(phrase, "biểu quyết") {
		return phrase
	}
	return ""
}

// WholeNonVoterMark is like [NonVoterMark], but s must have nothing else except words such as "member".
func WholeNonVoterMark(s string) string {
	const maxWords = 10
	words := strings.Fields(name.Letters(s))
	if len(words) > maxWords || strings.ContainsAny(s, "+0123456789") { // "2 guests" come with a member
		return ""
	}

	for from := range words {
		for to := len(words); to > from; to-- {
			if rest := slices.Concat(words[:from], words[to:]); len(rest) > 0 && !areQualifiers(rest) {
				continue
			}

			phrase := strings.Join(words[from:to], " ")
			if roster.IsNonVoterPhrase(phrase) || namesGuests(phrase) {
				return phrase
			}
		}
	}
	return ""
}

// namesGuests reports whether phrase is a name for the group of guests, or its singular.
func namesGuests(phrase string) bool {
	isGuests := func(s string) bool { return meeting.Group{Name: s}.RoleOrProposal() == meeting.GuestsGroup }
	return isGuests(phrase) || isGuests(phrase+"s")
}
