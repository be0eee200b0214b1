package paper_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/internal/papertest"
	"thuky/meeting/seeded"
)

// enteredTexts returns, in lower case and longest first, the texts of the record that contain words among others.
func enteredTexts(m *meeting.Meeting, words string) (texts []string) {
	for _, s := range m.Trail() {
		raw, _ := meeting.EncodeBody(s.Body)
		for _, text := range regexp.MustCompile(`"|\\n`).Split(strings.ToLower(string(raw)), -1) {
			text = strings.Trim(text, ". ")
			if strings.Contains(text, words) && text != words {
				texts = append(texts, text)
			}
		}
	}
	slices.SortFunc(texts, func(a, b string) int { return len(b) - len(a) })
	return texts
}

func TestTerm_ReachesGeneratedSentencesOfEveryDocument(t *testing.T) {
	t.Parallel()
	vietnamese, english := []string{"hội nghị", "tổ trưởng", "chủ tọa"}, []string{"meeting", "teller", "quorum"}
	for _, c := range seeded.Sample([]struct {
		m     *meeting.Meeting
		words []string
	}{
		{papertest.EventfulCouncil(t, meeting.Vietnam).M, vietnamese},
		{papertest.ClosedCouncil(t).M, vietnamese},
		{papertest.ClosedStaffMeeting(t).M, vietnamese},
		{papertest.ClosedClub(t).M, english},
		{papertest.ClosedFederation(t).M, english},
		{papertest.ClosedAmericanBoard(t).M, english},
	}) {
		for _, old := range c.words {
			with, entered := *c.m, enteredTexts(c.m, old)
			with.HouseStyle.Terms = []meeting.Term{{Old: old, New: "xyz"}}
			whole := regexp.MustCompile(`.{0,40}(^|\PL)` + old + `(\PL|$).{0,40}`)
			for _, kind := range paper.Kinds() {
				documents := kind.Build(&with)
				if !slices.Equal(papertest.FileNames(documents), papertest.FileNames(kind.Build(c.m))) {
					t.Errorf("the term for %q renames %q", old, papertest.FileNames(documents))
				}
				for _, d := range documents {
					d.File = ""
					text := strings.ToLower(strings.ReplaceAll(papertest.DumpDocument(d), "\u00a0", " "))
					for _, own := range entered {
						text = strings.ReplaceAll(text, own, "")
					}
					if left := whole.FindAllString(text, -1); left != nil {
						t.Errorf("%s still has %q", kind.Name, left)
					}
				}
			}
		}
	}
}
