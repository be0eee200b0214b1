package label

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/parse/who"
)

// apologyPhrases lists the phrases that report an absence, in the form that name.Fold returns.
var apologyPhrases = strings.Split("apology,apologies,excused,regrets,absent,absence,unable to attend,"+
	"vắng,xin phép,nghỉ ốm,nghỉ phép,đi công tác,không dự", ",")

// MentionedInApologies returns the members of m whom the minutes mention in a typed sentence about
// apologies or absence. Such words mark nobody, because the member may have brought the apologies.
func MentionedInApologies(m *meeting.Meeting) (members []meeting.ID) {
	list := who.Members(m)
	list.ByAttendee = true
	directory := who.New(list)

	for _, line := range linesAboutApologies(m) {
		for _, mention := range directory.Mentions(line) {
			for _, e := range mention.Entries {
				if mention.Fit >= who.Possible && !slices.Contains(members, e.Member) {
					members = append(members, e.Member)
				}
			}
		}
	}
	return members
}

// linesAboutApologies returns the typed lines of m that mention apologies, or are under an item that does.
func linesAboutApologies(m *meeting.Meeting) []string {
	lines := slices.DeleteFunc(typedLines(m), func(line string) bool { return !mentionsApologies(line) })
	for _, it := range m.Items {
		if strings.HasPrefix(name.Fold(it.Name), "apologies") && !strings.Contains(name.Fold(it.Name), " and ") {
			lines = append(lines, strings.Split(m.ItemText(it), "\n")...)
		}
	}
	return lines
}

func mentionsApologies(s string) bool {
	return hasPhrase(phrasesOfAttendees.Replace(name.Fold(s)), apologyPhrases)
}

// typedLines returns the lines that the secretary has typed in the minutes of m.
func typedLines(m *meeting.Meeting) (lines []string) {
	sections := []meeting.SectionID{meeting.HeadSection, meeting.OtherSection}
	for _, it := range m.Items {
		sections = append(sections, meeting.ItemSection(it.ID))
	}
	for _, section := range sections {
		for _, text := range m.TypedTextsInSection(section) {
			lines = append(lines, text.Lines...)
		}
	}
	return lines
}
