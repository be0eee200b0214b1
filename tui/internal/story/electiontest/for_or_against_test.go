package electiontest

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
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

const forOrAgainstRule = "more votes for than against"

// A slate is an election that the most votes win, with one seat for each candidate.
type slate struct {
	contest
	papers []string // for each voter present, a sign for each candidate: + for, - against or . neither
}

// newSlate returns a British slate with the given ballot papers and equal votes.
func newSlate(papers ...string) slate {
	seats := len(papers[0])
	rule := meeting.Rule{Method: meeting.SecretPapers, Rule: tally.Default(tally.Valid)}.WithSeats(seats)
	rule.Threshold = tally.Fraction{Den: 1}
	return slate{
		papers: papers,
		rule:   rule, rivals: members[:seats], weights: slices.Repeat([]int{1}, voters),
		choices: make([][]string, len(papers)),
	}
}

// drawSlate returns a slate of up to three names. Four seeds in a row have both kinds of English,
// with and without weights.
func drawSlate(seed uint64) slate {
	random := rand.New(rand.NewPCG(seed, 2))
	papers := make([]string, voters-1)
	for name := range 1 + seed%3 {
		signs := "+-."
		if name == 0 { // no ballot paper is blank
			signs = "+-"
		}
		for voter := range papers {
			papers[voter] += string(signs[random.IntN(len(signs))])
		}
	}

	c := newSlate(papers...)
	c.language, c.rule.Weighted = []meeting.Language{meeting.Britain, meeting.America}[seed/2%2], seed%2 == 1
	for voter := range papers {
		if c.rule.Weighted {
			c.weights[voter] += random.IntN(40)
		}
	}
	return c
}

// sum returns the votes of those who gave the sign to the candidate with the given index.
func (c slate) sum(candidate int, sign byte) (votes int) {
	for voter, signs := range c.papers {
		if signs[candidate] == sign {
			votes += c.weights[voter]
		}
	}
	return votes
}

// figures returns the votes for and against a candidate, as they are typed.
func (c slate) figures(candidate int) string {
	return fmt.Sprint(c.sum(candidate, '+'), c.sum(candidate, '-'))
}

func (c slate) ways() []way {
	ways := []way{
		{"papers", meeting.SecretPapers, c.typePapers},
		{"totals", meeting.SecretTotals, c.typeFigures},
		{"roll call", meeting.RollCallVote, c.callRoll},
	}
	if !c.rule.Weighted {
		return append(ways, way{"hands", meeting.ShowOfHands, c.typeFigures})
	}
	return append(ways, way{"cards", meeting.ShowOfHands, c.typeCards},
		way{"poll totals", meeting.ShowOfHands, c.typePollTotals})
}

func (c slate) typePapers(_ contest, s secretary) {
	for voter, signs := range c.papers {
		if c.rule.Weighted {
			s.line(strconv.Itoa(voter + 1))
		}

		typed := ""
		for i, sign := range signs {
			if sign != '.' {
				typed += strconv.Itoa(i+1) + strings.Trim(string(sign), "+") + " "
			}
		}
		s.line(strings.TrimSpace(typed))
		s.wantNoShare()
	}
}

func (c slate) typeFigures(_ contest, s secretary) {
	for i, candidate := range c.rivals {
		s.Answer(lang.Same(candidate), c.figures(i))
	}
	s.press("f4")
}

func (c slate) callRoll(_ contest, s secretary) {
	for i := range c.rivals {
		s.press("enter") // starts the call, or goes to the next name
		for _, signs := range c.papers {
			if signs[i] == '.' {
				s.press("space")
			} else {
				s.line(signs[i : i+1])
			}
		}
		s.wantNoShare()
	}
}

func (c slate) typeCards(_ contest, s secretary) {
	for i := range c.rivals {
		if i > 0 {
			s.press("right")
		}
		for voter, signs := range c.papers {
			s.line(strconv.Itoa(voter+1) + strings.ReplaceAll(signs[i:i+1], ".", " "))
		}
		s.wantNoShare()
	}
}

func (c slate) typePollTotals(_ contest, s secretary) {
	for i := range c.rivals {
		if i > 0 {
			s.press("right")
		}
		s.Press("ctrl+k").Type(c.figures(i) + " " + strconv.Itoa(c.sum(i, '.')))
		s.press("f4")
	}
}

// slide returns the text of the room view.
func (s secretary) slide() string {
	picture, _ := s.App.RoomPicture()
	return picture.String()
}

// revealResult shows the room each winner and then the table, and returns the text of the last slide.
func (s secretary) revealResult() string {
	for strings.Contains(s.KeyHints(), "Enter reveal") {
		s.press("enter")
		s.wantNoShare()
	}
	if len(s.lastRound().Winners()) > 0 {
		s.Choose(text.ReadTable)
	}
	return s.slide()
}

// wantNoShare fails the test if the console or the slide has a share, a pass mark or another rule.
func (s secretary) wantNoShare() {
	s.T.Helper()
	s.wantNoShareIn("the console", s.Screen())
	s.wantNoShareIn("the slide", s.slide())
}

func (s secretary) wantNoShareIn(where, content string) {
	s.T.Helper()
	for line := range strings.Lines(strings.ToLower(strings.ReplaceAll(content, "needed "+forOrAgainstRule, ""))) {
		if strings.Contains(line, "quorum") || strings.Contains(line, "present") { // attendance has shares
			continue
		}
		for _, words := range []string{"%", "needed", "pass mark", "half", "most votes"} {
			if strings.Contains(line, words) {
				s.T.Errorf("%s has %q: %s", where, words, line)
			}
		}
	}
}

// electionDocuments returns the text of the documents that report an election of m, or prepare its count.
func electionDocuments(m *meeting.Meeting) (texts []string) {
	for _, kind := range paper.Kinds() {
		for _, d := range kind.Build(m) {
			if content := storytest.PlainText(d); strings.Contains(content, "Committee") {
				texts = append(texts, content)
			}
		}
	}
	return texts
}

func TestSlate_NameWinsWithMoreVotesForThanAgainst(t *testing.T) {
	for seed := range story.Repeats(12, 120) {
		c := drawSlate(seed)
		for _, w := range c.ways() {
			t.Run(fmt.Sprint(seed, " ", w.name), func(t *testing.T) {
				t.Parallel()
				s := c.started(t, w.method)
				s.wantNoShare()
				w.enter(c.contest, s)
				s.wantNoShare()
				s.declare(0)

				c.checkResult(s, s.revealResult())
				for _, screen := range []int{ui.VoteScreen, ui.NominationsScreen} {
					s.Show(screen)
					s.wantNoShare()
				}
				for _, content := range electionDocuments(s.M()) {
					s.wantNoShareIn(story.Truncate(content, 80), content)
				}
			})
		}
	}
}

// checkResult fails the test unless the declared result has the winners of c, and shows the votes against.
func (c slate) checkResult(s secretary, slide string) {
	s.T.Helper()
	minutes := storytest.PlainText(paper.Minutes(s.M()))
	for i, candidate := range c.rivals {
		inFavour, against := c.sum(i, '+'), c.sum(i, '-')
		won := slices.Contains(s.lastRound().Winners(), candidate)
		s.Assert(won == (inFavour > against), "%s has %s, and won is %t", candidate, c.figures(i), won)
		if against == 0 {
			continue
		}

		figures := fmt.Sprintf("%d for, %d against", inFavour, against)
		s.Want(figures)
		s.Assert(strings.Contains(slide, figures), "the slide lacks %q:\n%s", figures, slide)
		isPrinted := slices.ContainsFunc(strings.Split(minutes, "\n"), func(line string) bool {
			return strings.Contains(line, candidate) && strings.Contains(line, strconv.Itoa(against))
		})
		s.Assert(isPrinted, "the minutes lack %q:\n%s", figures, minutes)
	}
}

func TestSlate_UnmarkedNameIsNoVoteAgainst(t *testing.T) {
	c := newSlate("+++", "++.", "+..", "+..", "+..")
	s := c.started(t, meeting.SecretPapers)
	c.typePapers(c.contest, s)
	s.wantDeclared(members[:3]...)
	s.wantNoShare()
}

func TestSlate_FirstPaperGivesNoTick(t *testing.T) {
	s := newSlate("+", "-", "-").started(t, meeting.SecretPapers)
	s.line("1")
	s.Assert(!strings.Contains(s.LineWith(members[0]), "✓"), "one paper of three is shown as enough")
}

func TestSlate_LosesWithEqualVotes(t *testing.T) {
	s := newSlate("+").started(t, meeting.ShowOfHands)
	s.line("2 2")
	s.wantDeclared()
}

func TestSlate_F4DoesNotElectRejectedNameUnopposed(t *testing.T) {
	s := newSlate("+").started(t, meeting.ShowOfHands)
	s.line("1 4")
	s.wantDeclared()

	s.Show(ui.NominationsScreen).Choose(text.NominationsReopen)
	s.pressF4Until("a second round", func() bool { return len(s.M().Rounds) > 1 }) // nobody else stands
	s.Assert(s.lastRound().State == meeting.Open, "F4 does not lead to a vote")
}

func TestSlate_HintSaysHowToEnterVoteAgainst(t *testing.T) {
	s := newSlate("+", "-").started(t, meeting.SecretPapers)
	s.UseOneScreen()
	s.WantStrip("- if against")
}

func TestSlate_RemainingPapersMayBeAgainst(t *testing.T) {
	s := newSlate("+", "-", "-", "-", "-").started(t, meeting.SecretTotals)
	s.Answer(lang.Same(members[0]), "1").Press("f4")
	s.Answer(text.UnexplainedWere, s.label(text.UnexplainedAgainst)).Press("f4")
	s.wantDeclared()
}

func TestSlate_RuleWithSourceKeepsPlurality(t *testing.T) {
	c := newSlate("+")
	c.rule.Source = "Rule 12"
	s := c.started(t, meeting.ShowOfHands)
	s.line("1 4")
	s.wantDeclared(members[0])
}

func TestSlate_FormsAndSlidesGiveRuleBeforeVote(t *testing.T) {
	c := newSlate("+")
	s := c.open(t)
	checkForms := func() {
		t.Helper()
		storytest.WantDocument(t, paper.Ballots(s.M()), "Against")
		storytest.WantText(t, storytest.PlainText(paper.KindNamed("blank-count").Build(s.M())[0]),
			forOrAgainstRule, "Against", "!Needed", "!Share", "!%")
	}
	checkForms()

	s.Choose(text.NominationsReopen).Press("esc") // the forms may be printed the day before
	checkForms()
	s.wantNoShare()

	c.start(s, meeting.SecretPapers)
	checkForms()
	storytest.WantText(t, s.slide(), forOrAgainstRule)
}
