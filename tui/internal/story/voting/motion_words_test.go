package voting_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/seeded"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/nominations"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// motionSitting returns a [debateSitting] in which a motion has been moved.
func motionSitting(t *testing.T, l lang.Lang) *storytest.Sitting {
	t.Helper()
	question := lang.Text{"Mua máy in", "That a tent be bought"}[l]
	return debateSitting(t, l).Record(meeting.RoundOpened{ID: "r1", Question: question, Rule: story.HandsRule()})
}

// wantHands fails the test unless the motion has the given hands for, against and abstaining.
func wantHands(s *story.Story, want string) {
	s.T.Helper()
	r := lastRound(s)
	s.Assert(r.Totals != nil, "no hands are recorded, want %s", want)
	v := r.Totals.Names[0]
	s.Assert(fmt.Sprint(v.Agree, v.Disagree, v.None) == want, "the hands are %+v, want %s", v, want)
}

// wantNoResult fails the test if the motion has figures or an outcome.
func wantNoResult(s *story.Story) {
	s.T.Helper()
	r := lastRound(s)
	s.Assert(r.State == meeting.Open && !r.Counted(), "the motion is %s, with %+v", r.State, r.Totals)
}

func TestResult_ReadsWordedCounts(t *testing.T) {
	t.Parallel()
	h := motionSitting(t, lang.English)
	for _, c := range seeded.Sample([][2]string{
		{"7 for, 5 against", "7 5 0"},
		{"Carried, 9 in favour, 2 against and 1 abstention.", "9 2 1"},
		{"Against: 7, for: 5", "5 7 0"},
		{"Lost 5-7", "5 7 0"},
		{"12 votes for, none against", "12 0 0"},
		{"Tán thành 9, không tán thành 2, không có ý kiến 1", "9 2 1"},
		{"10/12 đại biểu đồng ý, 02 không đồng ý", "10 2 0"},
	}) {
		s := typeLines(atVotes(t, h), c[0])
		wantHands(s, c[1])
		wantTyped(s)
	}
}

func TestResult_ReadsPrintedSidesInAnyOrder(t *testing.T) {
	t.Parallel()
	for _, l := range bothLanguages {
		h := motionSitting(t, l)
		for seed := range story.Repeats(8, 40) {
			random := rand.New(rand.NewPCG(seed, 0))
			figures := fmt.Sprint(1+random.IntN(7), 1+random.IntN(3), random.IntN(3))
			sides := printedSides(typeLines(atVotes(t, h), figures).Declare())
			random.Shuffle(len(sides), func(i, j int) { sides[i], sides[j] = sides[j], sides[i] })

			wantHands(typeLines(atVotes(t, h), strings.Join(sides, ", ")), figures)
		}
	}
}

// printedSides returns the phrases in which the minutes give the hands on the motion of a [motionSitting].
func printedSides(s *story.Story) (sides []string) {
	s.T.Helper()
	_, report, _ := strings.Cut(documentText(s.M(), "minutes"), s.M().Items[1].Name)
	report = report[strings.IndexAny(report, "0123456789"):]
	report, _, _ = strings.Cut(report, ". ")
	return strings.Split(strings.ReplaceAll(report, "; ", ", "), ", ")
}

func TestResult_RefusesContradictedCount(t *testing.T) {
	h := motionSitting(t, lang.English)
	for _, typed := range seeded.Sample([]string{
		"Lost 7-5", "Carried, 5 for, 7 against", "7/9 for, 2 against", "7 for, 2 against, 1 not voting",
	}) {
		s := atVotes(t, h)
		s.WantNoEvents(func() { typeLines(s, typed) })
		wantFormRefused(s)
	}
}

func TestResult_BlindSentenceIsMinutedWholeAndUnseen(t *testing.T) {
	t.Parallel()
	h := motionSitting(t, lang.English)
	for _, lines := range seeded.Sample([][]string{
		{"Amendment lost 2-5."},
		{"For: 3", "Against: 4"},
		{"Staff poll on the warden was 4 for, 1 against"},
		{"5 for, 1 against was the vote last year."},
		{"Có 2 ý kiến không đồng ý, đề nghị xem lại giá"},
		{"3 chưa đồng ý, 2 đồng ý."},
		{"Carried 5-2, Ben against"},
		{"Approved £500."},
		{"Approved £5 and £2."},
		{"Agreed £900, £200"},
		{"Agreed, 6:00."},
		{"Agreed, 6-8."},
		{"Noted 5/12."},
		{"Agreed."},
		{"7/12 đại biểu."},
		{"7 for, 5 against?"},
		{"- 5 for, 1 against"},
	}) {
		s := openSitting(t, h)
		s.UseOneScreen()
		s.Press("f4")
		for _, line := range lines {
			s.Type(line)
			s.WantNot(line)
			s.Press("enter").WantNot(line)
		}

		wantNoResult(s.Press("enter", "f4"))
		wantTyped(s, lines...)
	}
}

func TestResult_UnknownWordsDecideNothingUntilOutcomeIsChosen(t *testing.T) {
	t.Parallel()
	h := motionSitting(t, lang.English)
	states := []meeting.RoundState{meeting.Declared, meeting.Declared, meeting.NoDecision, meeting.PutOff}
	for row, words := range []string{"Subject to a survey", "Shouted down.", "Not seconded", "Deferred for quotes"} {
		s := atVotes(t, h).Press(words, "f6", "enter", "f4")
		wantNoResult(s)

		for range row + 1 {
			s.Press("down")
		}
		s.Press("enter").Declare()
		s.Assert(lastRound(s).State == states[row], "after %q, the motion is %s", words, lastRound(s).State)
		storytest.WantText(t, strings.ToLower(documentText(s.M(), "minutes")), strings.ToLower(words))
		returns := strings.Contains(nextAgenda(s), "tent")
		s.Assert(returns == (states[row] == meeting.PutOff), "after %q, the next agenda is\n%s", words, nextAgenda(s))
	}
}

// withMajority enters a vote of seven to five on the motion of h, with typed as its majority.
func withMajority(t *testing.T, h *storytest.Sitting, typed string) *story.Story {
	t.Helper()
	return atVotes(t, h).Press("7 5").Answer(text.MajorityLabel, typed).Press("f4")
}

// wantShare fails the test unless the motion is counted, and needs the share of want.
func wantShare(s *story.Story, want tally.Rule) {
	s.T.Helper()
	wantHands(s, "7 5 0")
	got := lastRound(s).Rule
	isSame := got.Threshold.Num*want.Threshold.Den == want.Threshold.Num*got.Threshold.Den && got.Strict == want.Strict
	s.Assert(isSame, "the rule is %+v, want %+v", got, want)
}

func TestMajority_ReadsTwoThirdsInWords(t *testing.T) {
	t.Parallel()
	h := motionSitting(t, lang.Vietnamese)
	for _, typed := range seeded.Sample([]string{
		"từ 2/3 trở lên", "ít nhất hai phần ba", "two-thirds majority", "at least 2/3", "≥ 2/3",
	}) {
		s := withMajority(t, h, typed)
		wantShare(s, tally.Rule{Threshold: tally.Fraction{Num: 2, Den: 3}})
		wantWinners(s.Declare())
		wantTyped(s)
	}
}

func TestMajority_TotalSetsOutOf(t *testing.T) {
	s := withMajority(t, motionSitting(t, lang.English), "two thirds of the votes cast")
	s.Assert(lastRound(s).Rule.Base == tally.Cast, "the rule is %+v", lastRound(s).Rule)
}

func TestMajority_ReadsItsOwnFormat(t *testing.T) {
	t.Parallel()
	for _, l := range bothLanguages {
		h := motionSitting(t, l)
		for seed := range story.Repeats(12, 60) {
			random := rand.New(rand.NewPCG(seed, 0))
			den := []int64{2, 3, 4, 5, 10, 100, 1000}[random.IntN(7)]
			rule := tally.Rule{Threshold: tally.Fraction{Num: 1 + random.Int64N(den-1), Den: den}, Strict: seed%2 == 0}
			typed := nominations.FormatMajority(openSitting(t, h).App.Controls().Frame(), rule)
			wantShare(withMajority(t, h, typed), rule)
		}
	}
}

func TestMajority_UnreadShareIsRefusedAndUnseen(t *testing.T) {
	t.Parallel()
	h := motionSitting(t, lang.English)
	for _, typed := range seeded.Sample([]string{
		"Needs 2/3 under the bylaws", "The bylaws ask for 75% of us", "The bylaws ask for two-thirds of us",
		"At least 8 votes under the bylaws", "2 out of 3", "50%",
		"minimum of 8", "từ 8 người trở lên", "ít nhất 8 ý kiến đồng ý",
		"Needs a minimum of 8", "We need at least 8 in favour", "Phải có ít nhất 8 người đồng ý",
		"từ 8 thành viên trở lên", "8 đại biểu chính thức trở lên", "Phải được 8 đồng chí trở lên đồng ý",
	}) {
		s := openSitting(t, h)
		s.UseOneScreen()
		s.Press("f4", "7 5").Answer(text.MajorityLabel, typed).WantNot("bylaws")
		s.WantNoEvents(func() { s.Press("enter", "f4", "f4") })
		wantFormRefused(s)
		s.WantNot("bylaws")
	}
}

func TestMajority_OnlySentenceWithoutFigureIsMinuted(t *testing.T) {
	for remark, stays := range map[string]bool{
		"Ben owes his fees.": false, "Mái nhà bị dột.": false,
		"Ben wanted at least 3 quotes": true, "Half of us must agree.": true, "what the rules say": true,
		"Mỗi tổ cử ít nhất 2 người": true, "Groups of 10 or more get a discount": true,
	} {
		s := atVotes(t, motionSitting(t, lang.English)).Answer(text.MajorityLabel, remark).Press("enter")
		if stays {
			wantTyped(s)
			s.Press("shift+tab", "ctrl+n")
		}
		wantTyped(s, remark)
	}
}

func TestMajority_RefusedShareOutlastsBlindSentence(t *testing.T) {
	s := withMajority(t, motionSitting(t, lang.English), "Needs 2/3 under the bylaws")
	wantTyped(typeLines(s, "Ben objected."), "Ben objected.")
	wantNoResult(s.Press("f4"))
}
