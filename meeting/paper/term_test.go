package paper_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/internal/papertest"
	"thuky/meeting/paper/prose"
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
			with.Signing = time.Time{} // signed documents keep their words
			unsigned := with
			with.HouseStyle.Terms = []meeting.Term{{Old: old, New: "xyz"}}
			whole := regexp.MustCompile(`.{0,40}(^|\PL)` + old + `(\PL|$).{0,40}`)
			for _, kind := range paper.Kinds() {
				documents := kind.Build(&with)
				if !slices.Equal(papertest.FileNames(documents), papertest.FileNames(kind.Build(&unsigned))) {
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
		{[]string{"đơn vị", "thành viên", "thành viên", "ủy viên"}, "08 đơn vị thành viên", "08 ủy viên"},
		{[]string{"chủ trì", "chủ tọa"}, "Chủ trì (chủ tọa)", "Chủ tọa"},
		{[]string{"teller", "head teller"}, "HEAD TELLER and teller", "HEAD TELLER and head teller"},
		{[]string{"members", "voting members", "member", "voting member"}, "%d member(s)", "%d voting member(s)"},
		{[]string{"members", "societies"}, "%d member(s)", "%d society(s)"},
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

func TestTerm_AgreesWithNumber(t *testing.T) {
	t.Parallel()
	for plural, singular := range map[string]string{
		"societies": "society", "parishes": "parish", "clubs": "club", "houses": "house", "staff": "staff",
	} {
		m := *papertest.NewFederation(t).M
		m.HouseStyle.Terms = []meeting.Term{{Old: "members", New: plural}}
		w := prose.NewWriter(&m)

		for n, want := range map[int]string{1: "1 " + singular, 21: "21 " + plural} {
			filled := w.FillTemplate(w.WithTerms("{số} member(s)"), "số", w.FormatCount(n))
			if got := w.FormatMemberCount(n); got != want || filled != want {
				t.Errorf("got %q and %q, want %q", got, filled, want)
			}
		}
	}
}

func TestTerm_LeavesAmendmentInNoteOnCorrection(t *testing.T) {
	t.Parallel()
	const words = "Thêm “kịp thời” cho các đơn vị"
	h := papertest.MeetingReadyToVote(t).
		MoveMotion(9, 10, "m", "Mua ấm", meeting.Motion{}).
		MoveMotion(9, 11, "n", words, meeting.Motion{Amends: "m"}).CountHands(9, 12, "n", 3, 1, 0).
		Now(meeting.CountReopened{Round: "n", Reason: "đếm nhầm"}).CountHands(9, 14, "n", 4, 0, 0).
		CountHands(9, 15, "m", 4, 0, 0)

	m := *h.M
	m.HouseStyle.Terms = []meeting.Term{{Old: "đơn vị", New: "cơ quan"}}
	papertest.WantInDocument(t, paper.Minutes(&m), "về đề nghị sửa đổi “"+words+"” đã được sửa")
}
