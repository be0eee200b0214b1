package who

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/roster"
)

// CutRank divides text such as "Đại tá Lê Văn Ổi" into a military rank and a name. It returns "", text
// if text has another form.
func CutRank(text string) (rank, called string) {
	words := split(text)
	n := militaryRanks().lengthAtStart(words)
	if n == 0 || n == len(words) || !roster.IsPersonName(text[words[n].start:]) {
		return "", text
	}
	return text[:words[n-1].end], text[words[n].start:]
}

// LackingHonorific is like [meeting.Meeting.PeopleLackingHonorific], but a rank before a name does for an honorific.
func LackingHonorific(m *meeting.Meeting) []meeting.Person {
	return slices.DeleteFunc(m.PeopleLackingHonorific(), func(p meeting.Person) bool {
		rank, _ := CutRank(p.Name)
		return rank != ""
	})
}
