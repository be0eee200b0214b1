package voting_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestPaperEntry_TenNamesTakeOnlyPrintedNumbers(t *testing.T) {
	s := story.Open(t, story.Counting(10, 10, 10)).Show(ui.VoteScreen).Press("enter")
	for _, refused := range []string{"0", "1 0", "235", "2 11"} {
		s.WantNoEvents(func() { typeLines(s, refused) })
		s.WantMessage(text.NumbersNeedSpaces[lang.Vietnamese])
		s.Press("esc")
	}

	papers := typeLines(s, "10", "2 3 10", "2,10", "05").M().Round("r1").Papers
	s.Assert(len(papers) == 4, "%d ballot papers were recorded", len(papers))
	for i, want := range []string{"ddddddddda", "daadddddda", "daddddddda", "ddddaddddd"} {
		s.Assert(slices.Equal(papers[i].Marks, story.Marks(want)), "ballot paper %d is %v", i+1, papers[i].Marks)
	}
}

func TestPaperEntry_SignBetweenNumbersIsRefused(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 4)).Show(ui.VoteScreen).Press("enter")
	for _, refused := range []string{"2-3-4", "1.2.3", "1.2.3.", "2 - 3", "1/2", "=2-3", "1, 2, 3."} {
		s.WantNoEvents(func() { typeLines(s, refused) })
		s.WantMessage(text.SignBetweenNumbers[lang.Vietnamese])
		s.Press("esc")
	}

	typeLines(s, "1+2", "2- 3", "12-3-", "1 3.")
	wantPapers(s, s.M().Round("r1").Papers, "aadd", "ddad", "addd", "ad-d")

	s.WantNoEvents(func() { typeLines(s.Press("pgup"), "1+2") }) // there, + changes a mark
}

// randomNumbers returns a line of numbers for a ballot paper with so many names. It may have slips: numbers
// that run together, repeat, or are not on the paper.
func randomNumbers(random *rand.Rand, names int) (typed string) {
	for _, i := range random.Perm(names)[:1+random.IntN(min(names, 5))] {
		number := strconv.Itoa(i + 1)
		switch random.IntN(16) {
		case 0:
			number = strconv.Itoa(random.IntN(names + 4))
		case 1:
			number = "0" + number
		}
		typed += number + []string{" ", " ", " ", ",", ", ", ""}[random.IntN(6)]
	}
	return strings.TrimRight(typed, ", ")
}

// numbersAsRead returns the numbers that a person reads in typed, for a ballot paper with so many names. It
// returns nil if one of them is not on that paper.
func numbersAsRead(typed string, names int) (numbers []int) {
	pattern := `\d+`
	if names < 10 {
		pattern = `\b0+[1-9]\b|\d`
	}
	for _, digits := range regexp.MustCompile(pattern).FindAllString(typed, -1) {
		number, _ := strconv.Atoi(digits)
		if number < 1 || number > names {
			return nil
		}
		numbers = append(numbers, number)
	}
	return numbers
}

// A typedPaper is a line for a ballot paper, and the marks that it means.
type typedPaper struct {
	line  string
	marks tally.Marks // nil if the line must be refused

	mayBeRefused bool
}

// randomPaperByNumbers returns a line that lists the marked names of r.
func randomPaperByNumbers(random *rand.Rand, r *meeting.Round, l lang.Lang) typedPaper {
	names := len(r.Candidates)
	p, keys := typedPaper{line: randomNumbers(random, names)}, ballot.KeysForElectionPaper(l, r.Rule)
	numbers := numbersAsRead(p.line, names)
	repeats := len(slices.Compact(slices.Sorted(slices.Values(numbers)))) < len(numbers)
	if numbers == nil || (keys.NoRepeats && repeats) {
		return p
	}

	typed, others := tally.Agree, keys.Untyped
	if keys.Rest == tally.Agree { // the typed names are struck out
		typed, others = tally.Disagree, tally.Agree
	}
	p.marks = slices.Repeat(tally.Marks{others}, names)
	for i, number := range numbers {
		p.marks[number-1] = typed
		if keys.NoRepeats {
			p.marks[number-1] = tally.MarkForGradeOrRank(i + 1)
		}
	}
	return p
}

// randomPaperWithSigns returns a line whose numbers are separated by a sign, which may also end it. The line
// must be refused, or mark the same names as with spaces.
func randomPaperWithSigns(random *rand.Rand, r *meeting.Round, l lang.Lang) typedPaper {
	p := randomPaperByNumbers(random, r, l)
	numbers := strings.FieldsFunc(p.line, func(r rune) bool { return r == ' ' || r == ',' })
	if len(numbers) < 2 {
		return p
	}

	separators := []string{"-", ".", " - ", " . ", "--", "/", "*", "+"}
	p.line, p.mayBeRefused = strings.Join(numbers, separators[random.IntN(len(separators))]), true
	if random.IntN(3) == 0 && !strings.Contains(p.line, "+") {
		p.line += "."
	}
	return p
}

// randomGradedPaper returns a line with a grade for each name of r, and sometimes a grade too many.
func randomGradedPaper(random *rand.Rand, r *meeting.Round) (p typedPaper) {
	keys, choices := r.BallotType().KeysForTypingPaper().Keys, r.Choices()
	for range r.Candidates {
		i := random.IntN(2)
		p.line, p.marks = p.line+keys[i].Keys[0], append(p.marks, choices[i].Mark)
	}
	if random.IntN(3) == 0 {
		return typedPaper{line: p.line + "1"}
	}
	return p
}

// atLongPaper returns a story at the first ballot paper of the given type, in an election among so many names.
func atLongPaper(t *testing.T, paperType *ballot.Definition, names int, l lang.Lang) *story.Story {
	t.Helper()
	bodies := story.WithSetup(story.Begun(12, 12), func(s *meeting.Setup) {
		s.Elections = s.Elections[:1]
		s.Elections[0].Rule.Rule = paperType.ConvertRuleToThisBallotType(l, s.Elections[0].Rule.WithQuota(1))
	})
	for i := range names {
		nominee := meeting.NewNominee{ID: meeting.ID(fmt.Sprint("x", i)), Name: fmt.Sprint("Kite ", i+1)}
		bodies = append(bodies, meeting.Nominated{Election: story.MinistryAward, NewNominee: nominee})
	}
	bodies = append(bodies, meeting.NominationsClosed{Election: story.MinistryAward},
		meeting.ItemBegun{Item: story.ItemID(4)})
	bodies = append(bodies, issued(12)...)
	if l == lang.English {
		bodies = story.InEnglish(t, bodies)
	}
	return story.Open(t, bodies).Show(ui.VoteScreen).Press("enter")
}

func TestPaperEntry_LineIsRefusedOrMarksNumbersAsRead(t *testing.T) {
	t.Parallel()
	const fewestNames, mostNames = 2, 60
	sizes := []int{10, 12, 9, mostNames, fewestNames, 11} // the sample has the borders
	for names := fewestNames; names <= mostNames; names++ {
		sizes = append(sizes, names)
	}

	for seed, names := range sizes[:story.Repeats(uint64(len(sizes)), uint64(len(sizes)))] {
		for i, paperType := range ballot.Definitions() {
			t.Run(fmt.Sprintf("%d names, type %d", names, i), func(t *testing.T) {
				random, l := rand.New(rand.NewPCG(uint64(seed), uint64(i))), bothLanguages[seed%2]
				s := atLongPaper(t, paperType, names, l)
				for range 8 {
					checkRandomPaper(s, random, l)
				}
			})
		}
	}
}

// checkRandomPaper types a random line on the ballot paper of s, and fails unless it has exactly its meaning.
func checkRandomPaper(s *story.Story, random *rand.Rand, l lang.Lang) {
	s.T.Helper()
	r := s.M().Round("r1")
	var p typedPaper
	switch keys := r.BallotType().KeysForTypingPaper(); {
	case keys.InOrder:
		p = randomGradedPaper(random, r)
	case keys.Amounts: // votes are typed in a form, so numbers mark nothing
		p.line = randomNumbers(random, len(r.Candidates))
	case random.IntN(2) == 0:
		p = randomPaperWithSigns(random, r, l)
	default:
		p = randomPaperByNumbers(random, r, l)
	}

	before := len(r.Papers)
	s.Type(p.line)
	added := s.Press("enter").M().Round("r1").Papers[before:]
	if p.marks == nil || (p.mayBeRefused && len(added) == 0) {
		s.Assert(len(added) == 0 && s.App.Controls().Refusal() != "", "%q is not refused, and gives %v", p.line, added)
		s.Press("esc")
		return
	}
	s.Assert(len(added) == 1 && slices.Equal(added[0].Marks, p.marks), "%q gives %v, want %v", p.line, added, p.marks)
}
