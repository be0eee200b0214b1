package voting_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// A voteUnderShare is a meeting of twelve whose first item has one vote, and a share in its heading.
type voteUnderShare struct {
	l            lang.Lang
	key, heading string // the heading has a verb for the share
	isMotion     bool
	usual        int // the votes of twelve that the usual rule needs
}

var votesUnderShares = []voteUnderShare{
	{lang.English, "annual", "Rule changes (%s majority required)", true, 7},
	{lang.English, "annual", "Playground grant (%s required)", true, 7},
	{lang.English, "annual", "Sale of %s of the orchard", true, 7},
	{lang.Vietnamese, "hop-chung", "Kế hoạch giải ngân (phải đạt %s)", true, 7},
	{lang.English, "annual", "Election of Treasurer (%s majority needed)", false, 7},
	{lang.English, "annual", "Election of Treasurer (the rules speak of %s)", false, 7},
	{lang.Vietnamese, "hoi-dong", "Bình xét Giấy khen (từ %s số phiếu trở lên)", false, 7},
	{lang.Vietnamese, "year-end", "Bình xét 01 Giấy khen (hoàn thành từ %s nhiệm vụ)", false, 7},
}

// count holds the vote under the given share, and stops at the key that leads to its declaration.
// All twelve vote, and inFavour of them for the motion or the only candidate.
func (v voteUnderShare) count(t *testing.T, share string, inFavour int) *story.Story {
	t.Helper()
	h := storytest.PasteAgenda(t, v.l, v.key, "1. "+fmt.Sprintf(v.heading, share), "2. Kites").Begin(1)
	if v.isMotion {
		s := h.Open()
		return moveAndCount(s, "Strings", fmt.Sprint(inFavour, 12-inFavour))
	}

	return countOnlyCandidate(h, inFavour)
}

// countOnlyCandidate is like [voteUnderShare.count] for the first election of h.
func countOnlyCandidate(h *storytest.Sitting, inFavour int) *story.Story {
	election := h.M.Elections[0].ID
	h.Record(meeting.Nominated{Election: election, ID: "n1", Unit: story.MemberID(1)},
		meeting.NominationsClosed{Election: election})
	h.Record(meeting.RoundOpened{ID: "r1", Election: election}.By(h.M, meeting.ShowOfHands))
	votes := []tally.Votes{{Agree: inFavour, Disagree: 12 - inFavour}}
	h.Record(meeting.TotalsEntered{Round: "r1", Totals: tally.Totals{Returned: 12, Valid: 12, Names: votes}})
	return h.Open().GoTo(ui.VoteScreen).Press("f4")
}

func TestShare_IsAskedExactlyIfTheRulesDisagree(t *testing.T) {
	shares := map[string]int{"2/3": 8, "75%": 9, "90%": 11, "three-quarters": 9}
	names := []string{"2/3", "75%", "90%", "three-quarters"}
	random := rand.New(rand.NewPCG(1, 2))
	for i := range story.Repeats(16, 400) {
		v, share := votesUnderShares[int(i)%len(votesUnderShares)], names[random.IntN(len(names))]
		inFavour := 5 + random.IntN(8)
		t.Run(fmt.Sprintf(v.heading+" %d", share, inFavour), func(t *testing.T) {
			s := v.count(t, share, inFavour)
			byAgenda, byUsual := inFavour >= shares[share], inFavour >= v.usual

			passes := byUsual
			if byAgenda != byUsual {
				for range 6 {
					s.Press([]string{"enter", "f4", "ctrl+y"}[random.IntN(3)])
				}
				s.Assert(s.M().Rounds[0].State == meeting.Open, "the result was declared without a choice")

				key := "ctrl+u"
				if random.IntN(2) == 0 {
					key, passes = "ctrl+t", byAgenda
				}
				s.Press(key)
			} else if strings.Contains(s.Screen(), "is only a sample") { // that has its own test
				s.Press("ctrl+u")
			}

			r := s.Press("enter").M().Rounds[0]
			s.Assert(r.State == meeting.Declared, "Enter did not declare the result")
			s.Assert(r.Verdict.Names[0].Passes == passes, "the verdict is %+v under %+v", r.Verdict, r.Rule)
		})
	}
}

func TestShare_QuestionShowsBothOutcomes(t *testing.T) {
	s := votesUnderShares[1].count(t, "75%", 7)
	s.Want("Which majority applies?", "Playground grant (75% required)", "Ctrl+T", "Ctrl+U")
	s.WantNot("By the agenda", "by the agenda") // the share may be one of money
	s.Assert(strings.Contains(s.LineWith("If that is the rule"), "lost"), "the agenda's outcome is missing")
	s.Assert(strings.Contains(s.LineWith("As usual"), "carried"), "the usual outcome is missing")

	s.Press("ctrl+u", "esc", "ctrl+z", "f4").Want("Which majority applies?")
}

func TestShare_OfAllMembersIsAlsoOfferedOfVotesCast(t *testing.T) {
	s := underHeading(t, "Amend rule 12 (needs a two-thirds show of hands)")
	s.UseOneScreen()
	s.Resize(68, 18)
	s.Press("f5", "That rule 12 be amended", "f4", "7 2", "f4").Want("Ctrl+O", "7 of 12 in favour")
	s.WantNoEvents(func() { s.Press("enter") })

	m := s.Press("ctrl+o").Declare().M()
	storytest.WantText(t, storytest.PlainText(paper.Minutes(m)), "Carried", "two-thirds of 9")
}

func TestShare_OfSampleIsAskedIfItDecides(t *testing.T) {
	council := storytest.PasteAgenda(t, lang.Vietnamese, "hoi-dong", "1. Bình xét Giấy khen", "2. Kites").Begin(1)
	for key, passes := range map[string]bool{"ctrl+t": false, "ctrl+u": true} {
		s := countOnlyCandidate(council.Copy(), 8).Press("enter", "f4")
		s.Want("Which majority applies?", "By the sample", "only a sample")
		r := s.Press(key, "enter").M().Rounds[0]
		s.Assert(r.State == meeting.Declared && r.Verdict.Names[0].Passes == passes, "%s gives %+v", key, r.Verdict)
	}
	countOnlyCandidate(council.Copy(), 10).Want("Declare the result?")

	sourced := meeting.ElectionChanged{NewElection: council.M.Elections[0].NewElection}
	sourced.Rule.Source = "Quy chế số 9"
	countOnlyCandidate(council.Record(sourced), 8).Want("Declare the result?")
}

func TestShare_IsPrintedOnlyIfChosen(t *testing.T) {
	plan := votesUnderShares[3]
	storytest.WantNotInMinutes(plan.count(t, "95%", 12).Press("enter"), "95/100", "Cần")
	storytest.WantNotInMinutes(plan.count(t, "95%", 10).Press("ctrl+u", "enter"), "95/100", "không thông qua")
	plan.count(t, "95%", 10).Press("ctrl+t", "enter").WantMinutes("không thông qua")
}

func TestShare_IsNotAskedIfSecretaryGaveTheRule(t *testing.T) {
	s := storytest.PasteAgenda(t, lang.English, "annual", "1. Grant (75% required)", "2. Kites").Begin(1).Open()
	s.Press("f5").Answer(text.Question, "Strings").Answer(text.MajorityLabel, "2/3").Answer(text.StatedWord, "8 4")
	s.Assert(s.Press("f4", "enter").M().Rounds[0].Carried(), "her own majority did not carry the motion")
}

func TestShare_IsNotAskedIfSecretaryGaveRuleOfElection(t *testing.T) {
	usual := storytest.PasteAgenda(t, lang.English, "annual", "1. Election of Treasurer", "2. Kites").
		M.Elections[0].Rule
	h := storytest.PasteAgenda(t, lang.English, "annual", "1. Election of Treasurer (two-thirds majority)", "2. Kites")
	changed := meeting.ElectionChanged{NewElection: h.M.Elections[0].NewElection}
	changed.Rule = usual

	s := countSevenToFive(h.Record(changed), false).Open().GoTo(ui.VoteScreen).Press("f4", "enter")
	s.Assert(s.M().Rounds[0].State == meeting.Declared, "Enter did not declare the result")
}

func TestShare_ResultAcceptsOutcomeOfEitherRule(t *testing.T) {
	for heading, typed := range map[string]string{
		"Grant (75% required)": "lost 7-5", "Rule 4 (two-thirds vote required)": "carried 7-5",
	} {
		s := storytest.PasteAgenda(t, lang.English, "annual", "1. "+heading, "2. Kites").Begin(1).Open()
		moveAndCount(s, "Strings", typed).Want("Which majority applies?")
	}
}

func TestShare_OneThatDoesNotMatterHidesNoOther(t *testing.T) {
	agenda := []string{"1. Rule changes (three-quarters vote required)", "   a. Grant (60% required)", "2. Kites"}
	s := moveAndCount(storytest.PasteAgenda(t, lang.English, "annual", agenda...).Begin(2).Open(), "Strings", "8 4")
	s.Want("Which majority applies?", "The agenda says “Rule changes (three-quarters vote required)”")
}

// countSealedBallot returns a meeting whose secret ballot for Treasurer has 7 votes against 5.
func countSealedBallot(t *testing.T, isSealed bool) *storytest.Sitting {
	t.Helper()
	h := storytest.PasteAgenda(t, lang.English, "annual", "1. Election of Treasurer (two-thirds majority)", "2. Kites")
	return countSevenToFive(h, isSealed)
}

// countSevenToFive counts a secret ballot between two candidates for the first election of h.
func countSevenToFive(h *storytest.Sitting, isSealed bool) *storytest.Sitting {
	election := h.Begin(1).M.Elections[0].ID
	for i, id := range []meeting.ID{"n1", "n2"} {
		nominee := meeting.NewNominee{ID: id, Unit: story.MemberID(i + 1)}
		h.Record(meeting.Nominated{Election: election, NewNominee: nominee})
	}

	opened := meeting.RoundOpened{
		ID: "r1", Election: election,
	}.By(h.Record(meeting.NominationsClosed{Election: election}).M,
		meeting.SecretPapers)
	opened.Rule.Sealed = isSealed
	h.Record(opened, meeting.PapersIssued{Round: "r1", Issued: 12})
	for i := range 12 {
		marks := tally.Marks{tally.Agree, tally.None}
		if i >= 7 {
			slices.Reverse(marks)
		}
		h.Record(meeting.PaperSealed{Round: "r1", Marks: marks})
	}
	return h
}

func TestShare_QuestionRevealsNoHiddenResult(t *testing.T) {
	h := countSealedBallot(t, true)
	s := h.Open().GoTo(ui.VoteScreen).Press("f4")
	s.Want("Which majority applies?", "By the agenda", "As usual")
	s.WantNot("winner", "lected", h.M.Units[0].Name)

	s = countSealedBallot(t, false).Open().GoTo(ui.VoteScreen)
	s.UseOneScreen()
	s.Press("f4").Want("0 winners", "1 winner")
	s.Assert(!strings.Contains(s.Strip(), h.M.Units[0].Name), "the strip names the winner")
}

func TestShare_ChoiceHoldsForLaterRounds(t *testing.T) {
	m := countSealedBallot(t, false).Open().GoTo(ui.VoteScreen).Press("f4", "ctrl+u", "enter").M()
	if rule := m.Elections[0].Rule; len(m.Winners(m.Elections[0])) != 1 || rule.Threshold.Num == 2 {
		t.Errorf("the election has the rule %+v, and the winners %v", rule, m.Winners(m.Elections[0]))
	}
}

func TestShare_IsAskedWhenFiguresAreCorrected(t *testing.T) {
	s := votesUnderShares[0].count(t, "two-thirds", 12).Press("enter", "ctrl+k")
	s.ChooseRow(s.App.Controls().Frame().T(text.WrongFigures))
	s.Press("ctrl+u").Type("7 5")
	s.Press("f4").Want("Which majority applies?")

	r := s.Press("ctrl+u", "enter").M().Rounds[0]
	s.Assert(r.Carried() && r.Verdict.Names[0].Agree == 7, "the verdict is %+v", r.Verdict)
}

func TestShare_IsAskedAfterHeadingIsReworded(t *testing.T) {
	for heading, want := range map[string]string{
		"Election of Treasurer":                           "the agenda said “Election of Treasurer (two-thirds",
		"Election of Treasurer (three-quarters majority)": "The agenda says “Election of Treasurer (three-quarters",
	} {
		h := countSealedBallot(t, false)
		item := h.M.Items[0].NewItem
		item.Name = heading
		s := h.Record(meeting.ItemChanged{NewItem: item}).Open().GoTo(ui.VoteScreen)

		s.Press("f4").Want("Which majority applies?", want)
		m := s.Press("ctrl+u", "enter").M()
		s.Assert(len(m.Winners(m.Elections[0])) == 1, "the usual majority elected nobody")
	}
}
