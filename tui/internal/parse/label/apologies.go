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

	var mentions []who.Match
	for _, line := range typedLines(m) {
		mentions = append(mentions, absenteesIn(line, directory)...)
	}
	for _, it := range m.Items {
		heading := name.Fold(it.Name)
		if strings.HasPrefix(heading, "apologies") && !strings.Contains(heading, " and ") {
			for line := range strings.Lines(m.ItemText(it)) {
				mentions = append(mentions, absenteesIn("Apologies: "+line, directory)...)
			}
		}
	}

	for _, mention := range mentions {
		for _, e := range mention.Entries {
			if !slices.Contains(members, e.Member) {
				members = append(members, e.Member)
			}
		}
	}
	return members
}

// denialPhrases say that nobody is absent.
var denialPhrases = strings.Split("no apologies,apologies none,none absent,nobody absent,vắng không,vắng mặt không,"+
	"không vắng,không ai vắng,không có ai vắng", ",")

// deniesAbsence reports whether line says that nobody is absent, and mentions no other absence.
func deniesAbsence(line string) bool {
	if name.HasPhrase(name.Letters, line, "không lý do", "không có lý do", "không phép") { // "vắng không phép"
		return false
	}

	rest := " " + name.Letters(line) + " "
	for _, phrase := range denialPhrases {
		rest = strings.ReplaceAll(rest, " "+phrase+" ", " ")
	}
	return !mentionsApologies(rest)
}

// absenteesIn returns the mentions in line that may be of absent people. They follow the words about
// absence, or come shortly before them. In "Di took the chair in the absence of Ada", that is only Ada.
func absenteesIn(line string, directory *who.Directory) []who.Match {
	if !mentionsApologies(line) || deniesAbsence(line) {
		return nil
	}

	mentions := slices.DeleteFunc(directory.Mentions(line), func(m who.Match) bool {
		return m.By == who.ByOffice && line[m.Start:m.End] == strings.ToLower(line[m.Start:m.End]) // "took the chair"
	})
	if first := directory.Leading(line); first.End > 0 && startsWithAbsence(line[first.End:]) {
		mentions = slices.Insert(mentions, 0, first) // Mentions leaves out the bare name in "Cường vắng"
	}

	firstAfter := slices.IndexFunc(mentions, func(m who.Match) bool { return mentionsApologies(line[:m.Start]) })
	if firstAfter < 0 {
		firstAfter = len(mentions)
	}
	if firstAfter > 0 && !leadsToApologies(line[mentions[firstAfter-1].End:]) {
		mentions = mentions[firstAfter:]
	}
	return slices.DeleteFunc(mentions, func(m who.Match) bool { return !mayBeMember(m, line) })
}

// startsWithAbsence reports whether s starts like "vắng" or "xin phép vắng", unlike "xin phép phát biểu".
func startsWithAbsence(s string) bool {
	s, _ = cutPhrase(s, []string{"xin phép"})
	return startsWithPhrase(s, apologyPhrases...)
}

// mayBeMember reports whether the mention m in line is worth a question. "Mrs Green" may be the listed
// Green, but not in "Mrs Green, a resident".
func mayBeMember(m who.Match, line string) bool {
	if m.Fit != who.Related {
		return m.Fit >= who.Possible
	}

	title, _ := name.EnglishHonorifics.Cut(line[m.Start:])
	description, hasComma := strings.CutPrefix(line[m.End:], ", ")
	isDescribed := hasComma && !name.IsCapitalised(description) && !startsWithPhrase(description, conjunctions...)
	return title != "" && !isDescribed
}

// leadsToApologies reports whether words about absence come early in s, as in "have sent their apologies".
func leadsToApologies(s string) bool {
	const mostWordsBefore = 3
	words := strings.Fields(s)
	rest := strings.Join(words[min(mostWordsBefore+1, len(words)):], " ")
	early := strings.Join(words[:min(mostWordsBefore+1, len(words))], " ")
	return mentionsApologies(early) || (mentionsApologies(s) && !mentionsApologies(rest))
}

func mentionsApologies(s string) bool {
	return name.HasPhrase(name.Letters, phrasesOfAttendees.Replace(name.Fold(s)), apologyPhrases...)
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
