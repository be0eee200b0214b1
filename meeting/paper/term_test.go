package paper_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/internal/papertest"
	"thuky/meeting/paper/internal/prose"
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
	vietnamese := []string{"đơn vị", "hội nghị", "tổ trưởng", "chủ tọa"}
	english := []string{"members", "meeting", "teller", "quorum"}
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

func TestTerms_ApplyInOnePass(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		terms          []string // old and new words, in turn
		template, want string
	}{
		{[]string{"đơn vị", "cơ quan, đơn vị"}, "Đơn vị và cơ quan, đơn vị", "Cơ quan, đơn vị và cơ quan, đơn vị"},
		{[]string{"đơn vị", "thành viên"}, "08 đơn vị thành viên", "08 thành viên"},
		{[]string{"chủ trì", "chủ tọa"}, "Chủ trì (chủ tọa)", "Chủ tọa"},
		{[]string{"teller", "head teller"}, "HEAD TELLER and teller", "HEAD TELLER and head teller"},
		{[]string{"members", "voting members", "member", "voting member"}, "%d member(s)", "%d voting member(s)"},
		{[]string{"members", "societies"}, "%d member(s)", "%d societies"},
		{[]string{"members", "clubs", "clubs", "teams"}, "Members: %d member(s)", "Teams: %d team(s)"},
		{[]string{"meeting", "sitting", "sitting", "meeting"}, "The meeting", "The meeting"},
		{[]string{"hội nghị", "đại hội", "chủ trì đại hội", "chủ tịch"}, "CHỦ TRÌ HỘI NGHỊ", "CHỦ TỊCH"},
		{[]string{"meeting", "club"}, "{meeting} “meeting” meetings", "{meeting} “meeting” meetings"},
	} {
		var m meeting.Meeting
		for pair := range slices.Chunk(c.terms, 2) {
			m.HouseStyle.Terms = append(m.HouseStyle.Terms, meeting.Term{Old: pair[0], New: pair[1]})
		}
		f := prose.NewFormatter(&m)

		if once := f.WithTerms(c.template); once != c.want || f.WithTerms(once) != once {
			t.Errorf("%q turn %q into %q and then %q, want %q", c.terms, c.template, once, f.WithTerms(once), c.want)
		}
	}
}
