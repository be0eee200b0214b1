package procedure_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// threeElections returns a meeting at the first of three items, each of which has an election with
// two candidates.
func threeElections(t *testing.T, l lang.Lang) *storytest.Sitting {
	t.Helper()
	agenda := lang.Text{
		"1. Bầu Thủ quỹ|2. Bầu Kế toán|3. Bầu Phó Chủ tịch",
		"1. Election of Treasurer|2. Election of Auditor|3. Election of Vice-Chair",
	}
	h := storytest.PasteAgenda(t, l, lang.Text{"dai-hoi", "annual"}[l], strings.Split(agenda[l], "|")...)
	return h.Begin(1).Nominate(1, 2, 3)
}

// electByHands holds the election whose start form F4 opens by a show of hands.
func electByHands(s *story.Story) {
	s.T.Helper()
	s.Press("f4").Answer(text.MethodLabel, "show of hands").Press("f4", "9", "enter", "3", "f4").Declare()
}

func TestTellers_AreAskedForAtFirstSecretBallot(t *testing.T) {
	t.Parallel()
	s := threeElections(t, lang.Vietnamese).Open().Skip()
	electByHands(s)
	s.Press("f4")
	storytest.WantStep(s, lang.English, text.DueTellers)

	s.Skip().Press("f4", "f4")
	s.EnterPapers(strings.Split("111111111222", "")...)
	s.Press("f4").Declare().Press("f4")
	s.Assert(s.M().RunningItem().ID == s.M().Items[2].ID, "the third item is not running")
	s.Assert(!strings.Contains(s.Footer(), text.DueTellers[lang.English]), "she is asked again after the first ballot")
}

func TestTellers_EnglishStartFormAsksAtFirstSecretBallotOnly(t *testing.T) {
	t.Parallel()
	label := text.Roles[meeting.HeadTeller]
	for _, teller := range []string{"", "Zed Quillon"} {
		s := threeElections(t, lang.English).Open()
		electByHands(s)
		s.Press("f4", "f4").Answer(text.MethodLabel, "secret ballot, enter").Want(label[lang.English])
		if teller != "" {
			s.Answer(label, teller)
		}
		s.Press("f4").EnterPapers(strings.Split("111111111222", "")...)
		s.Press("f4").Declare().Press("f4", "f4").Want("● secret ballot")

		s.WantNot(label[lang.English])
		isMinuted := strings.Contains(minutesUnder(s.M(), 2), "Zed Quillon")
		s.Assert(isMinuted == (teller != ""), "the minutes are %s", minutesUnder(s.M(), 2))
	}
}

func TestTellers_OptionalFieldCostsMotionNoKey(t *testing.T) {
	t.Parallel()
	s := storytest.PasteAgenda(t, lang.English, "annual", "1. Boats").Begin(1).Open()
	s.Press("f5", "To sell the boat", "f4", "f4", "ballot", "enter").Want(text.Roles[meeting.HeadTeller][lang.English])

	m := s.Press("12", "enter").M()
	s.Assert(m.Rounds[0].Issued != nil, "Enter has not started the count")
}

func TestTellers_SentenceInMotionsFormIsMinuted(t *testing.T) {
	t.Parallel()
	const sentence = "Tổ kiểm phiếu đã thu phiếu."
	s := storytest.PasteAgenda(t, lang.Vietnamese, "dai-hoi", "1. Mua sắm").Begin(1).Open()
	s.Press("f5", "Mua máy in", "f4", "f4", "phiếu kín", "enter", "12", "enter", sentence, "enter")

	tellers := s.Press("Lê Văn Ổi", "enter").M().With(meeting.HeadTeller)
	s.Assert(len(tellers) == 1 && tellers[0].Person.Name == "Lê Văn Ổi", "the tellers are %v", tellers)
	storytest.WantText(t, s.ItemText(0), sentence)
}

func TestTellers_AreMinutedAtFirstSecretBallot(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, l lang.Lang) {
		teller := meeting.Officer{ID: "teller", Role: meeting.Teller, Person: meeting.Person{Name: "Zed Quillon"}}
		s := threeElections(t, l).Record(meeting.OfficerAdded{Officer: teller}).Open()
		electByHands(s)
		storytest.WantInDocument(t, paper.Minutes(s.M()), "Zed Quillon")
		storytest.WantText(t, minutesUnder(s.M(), 1), "!Zed Quillon")

		h := (&storytest.Sitting{T: t, M: s.M()}).Copy().Begin(2)
		h.Elect(2)
		h.Begin(3).Elect(3)
		storytest.WantText(t, minutesUnder(h.M, 2), "Zed Quillon")
		if minutes := storytest.PlainText(paper.Minutes(h.M)); strings.Count(minutes, "Zed Quillon") != 1 {
			t.Errorf("the teller is not named once in %s", minutes)
		}
	})
}
