package console_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/data/export"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/seeded"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
)

// A mistake is a wrong entry, and the keys that correct it.
type mistake struct {
	name   string
	make   func(*entries)
	find   string // the digit of a screen, and the keys that select the wrong thing there
	answer string // to the question what is wrong
	keys   string // from that answer to the preview; | separates them
	note   bool   // a declared result changes
}

func mistakesIn(right entries) []mistake {
	withPaper := func(marks string) func(*entries) {
		return func(e *entries) { e.papers = slices.Replace(slices.Clone(e.papers), 4, 5, marks) }
	}
	const firstBallot, secondBallot = "5|ctrl+f|Ngành|enter", "5|ctrl+f|Chính phủ|enter"
	return []mistake{
		{"paper", withPaper("a--a"), firstBallot, "a ballot paper", "5|enter|13/|enter", true},
		{"invalid paper", withPaper("a-aa"), firstBallot, "a ballot paper", "5|enter|13/|enter", true},
		{
			"total", func(e *entries) { e.runnerUp = 2 }, secondBallot, "the figures",
			fmt.Sprintf("up|%d %d|ctrl+s", right.runnerUp, 6-right.runnerUp), true,
		},
		{
			"hands", func(e *entries) { e.inFavour = 1 }, "5|ctrl+f|desks|enter", "the figures",
			fmt.Sprintf("%d %d 0|enter", right.inFavour, 6-right.inFavour), true,
		},
		{
			"outcome", func(e *entries) { e.outcome = meeting.WordLost }, "5|ctrl+f|chairs|enter", "the outcome",
			"=|f4", true,
		},
		{"extra vote", func(e *entries) { e.extraMotion = true }, "5|ctrl+f|lamps|enter", "strike", "", true},
		{"seats", func(e *entries) { e.seats = 3 }, firstBallot, "seats", "2|f4", true},
		{
			"pass mark", func(e *entries) { e.passMark = tally.Fraction{Num: 3, Den: 7} }, firstBallot,
			"pass mark", ">1/2|f4", true,
		},
		{"nominee", func(e *entries) { e.lastNominee = 5 }, "4|end", "someone else", "thanh tra|enter", false},
		{
			"attendance", func(e *entries) { e.absent = 6 }, "2|end", "from the start",
			"apologies|enter|up|space|f4", false,
		},
		{"member's name", func(e *entries) { e.firstMember = "Phòng Mấy" }, "2|home", "name", "Phòng Mây|f4", false},
		{
			"namesake", func(e *entries) { e.delegate = namesake }, "2|home|down|down", "name",
			"tab|tab|Nguyễn Văn Dũng|f4", false,
		},
		{
			"award's name", func(e *entries) { e.award = "Giấy khen Ngành" }, firstBallot, "name of the election",
			"Cờ thi đua Ngành|f4", false,
		},
		{"score", func(e *entries) { e.score = 100 }, "8", "verified scores", "9|f4", false},
		{"next head", func(e *entries) { e.nextHead = "Trần Thị Thứ" }, "6|end", "heads", "Trần Thị Thử|f4", false},
		{"extra speech", func(e *entries) { e.extraSpeech = true }, "3|end", "strike", "", false},
		{"time", func(e *entries) { e.openingDelay = 4 * time.Minute }, "1|home", "its time", "14:00|enter", false},
		{
			"clock", func(e *entries) { e.clockError = -25 * time.Hour }, "7", "clock",
			"18/12/2020 14:00|enter", false,
		},
	}
}

func (x mistake) isAboutTime() bool { return x.name == "time" || x.name == "clock" }

func splitKeys(keys string) []string {
	return strings.FieldsFunc(keys, func(r rune) bool { return r == '|' })
}

// preview corrects x as far as the preview, and returns the number of command keys that this took.
func (x mistake) preview(s *story.Story) (commandKeys int) {
	s.T.Helper()
	find := splitKeys(x.find)
	s.Press(story.Keys(find[0])...).Press(find[1:]...)
	before := s.Presses
	s.WantNoEvents(func() {
		s.Press("f2", "correct this", "enter", x.answer, "enter")
		for _, key := range splitKeys(x.keys) {
			if len(key) == 1 {
				s.Type(key)
			} else {
				s.Press(key)
			}
		}
	})
	s.Want("What will change")
	return s.Presses - before
}

const reasonGiven = "Zq slip"

// correct corrects x and saves the correction, with at most ten command keys.
func (x mistake) correct(s *story.Story) {
	s.T.Helper()
	keys := x.preview(s) + 1
	s.Press("enter")
	if x.note && s.App.Controls().Dialog() != nil { // a slip needs no reason
		s.Press(reasonGiven, "enter")
		keys++
	}
	s.Want("Corrected.")
	s.Assert(keys <= 10, "the correction took %d command keys", keys)
}

// slipNote matches the note on a correction that kept the outcome.
var slipNote = regexp.MustCompile(`.*(The outcome did not change|Kết quả chung không thay đổi).*`)

// The documents of a corrected meeting may differ from the right ones in only these ways.
var allowedDifference = regexp.MustCompile(strings.Join([]string{
	`.*` + reasonGiven + `.*`, // the note on a changed result
	slipNote.String(),
	`.*(the result for .* was corrected|kết quả về .* đã được đính chính)\.\n`, // on a renamed winner
	`.*(was first recorded as|lúc đầu được ghi là|was corrected after the vote|đã được sửa sau khi công bố).*`,
	`(?m:^(Corrections|Đính chính:?)$)`,                   // its heading, if the vote is gone
	` \((declared at|công bố lúc) .*?\)`,                  // nobody declared the corrected figures
	`\d+ (events, code|sự kiện, mã đối chiếu) [0-9a-f ]+`, // the record's length and fingerprint
}, "|"))

func plainText(d paper.Document) string { return strings.ReplaceAll(export.Text(d), "\u00a0", " ") }

// linesOfDocuments returns the lines of every document of m, apart from the allowed differences.
func linesOfDocuments(m *meeting.Meeting) (lines []string) {
	for _, kind := range paper.Kinds() {
		for _, d := range kind.Build(m) {
			for line := range strings.Lines(allowedDifference.ReplaceAllString(plainText(d), "")) {
				line = strings.TrimSpace(line)
				if line != "" {
					lines = append(lines, kind.Name+": "+line)
				}
			}
		}
	}
	return lines
}

func wantDocumentsOf(t *testing.T, s *story.Story, e entries) {
	t.Helper()
	m, err := meeting.Fold(e.events(t))
	s.Assert(err == nil, "%v", err)
	wantSameDocuments(t, s.M(), m)
}

func wantSameDocuments(t *testing.T, corrected, right *meeting.Meeting) {
	t.Helper()
	got, want := append(linesOfDocuments(corrected), "the end"), append(linesOfDocuments(right), "the end")
	for i := range min(len(got), len(want)) {
		if got[i] != want[i] {
			t.Fatalf("the documents have\n%s\ninstead of\n%s", got[i], want[i])
		}
	}
}

func TestMistakes_CorrectedMeetingHasTheRightDocuments(t *testing.T) {
	t.Parallel()
	for seed := range story.Repeats(8, 100) {
		for i, named := range mistakesIn(entries{}) {
			if !seeded.InSample(i) {
				continue
			}
			t.Run(fmt.Sprint(named.name, "/seed=", seed), func(t *testing.T) {
				t.Parallel()
				random := rand.New(rand.NewPCG(seed, uint64(i)))
				right := rightEntries(random)
				right.writtenUp = random.IntN(3) == 0 && !named.isAboutTime()
				x, wrong := mistakesIn(right)[i], right
				x.make(&wrong)
				s := wrong.open(t)
				if random.IntN(3) == 0 {
					x.preview(s)
					s.Restart(withEnglishScreens)
					s.Want("A correction was left unfinished.")
					s.Press("enter").Show(ui.AgendaScreen)
				}
				x.correct(s)
				if random.IntN(3) == 0 {
					s.Press("ctrl+z")
					s.Assert(s.M().Head().Kind != meeting.Revised{}.Kind(), "Ctrl+Z did nothing")
					wantDocumentsOf(t, s, wrong)
					s.Press("ctrl+y")
				}
				wantDocumentsOf(t, s, right)
				wantNote(s, x.note)
			})
		}
	}
}

// wantNote checks whether a change is noted with any reason that it needs, which is as secret as its vote.
func wantNote(s *story.Story, want bool) {
	s.T.Helper()
	m, printedIn := s.M(), []string{}
	for _, kind := range paper.Kinds() {
		hasReason := func(d paper.Document) bool { return strings.Contains(export.Text(d), reasonGiven) }
		if slices.ContainsFunc(kind.Build(m), hasReason) {
			printedIn = append(printedIn, kind.Name)
		}
	}

	needsReason := func(c meeting.ResultChange) bool { return c.ChangesOutcome() || m.Secrets().HasItem(c.Vote().Item) }
	if want && !slices.ContainsFunc(m.ResultChanges(), needsReason) {
		full := plainText(paper.KindNamed("full-record").Build(m)[0])
		s.Assert(slipNote.MatchString(full), "the full record hides the slip")
		want = false
	}
	s.Assert(want == (len(printedIn) > 0), "the reason is printed in %q", printedIn)
	if want && m.Secrets().HasItem(m.ResultChanges()[0].Vote().Item) {
		s.Assert(slices.Equal(printedIn, []string{paper.ConfidentialKind}), "a secret reason is in %q", printedIn)
	}
}

func TestMistakes_AllInOneMeeting(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	for _, writtenUp := range []bool{false, true} {
		correctAllMistakes(t, writtenUp)
	}
}

func correctAllMistakes(t *testing.T, writtenUp bool) {
	t.Helper()
	right := plainEntries()
	right.closed, right.writtenUp = true, writtenUp
	wrong, mistakes := right, mistakesIn(right)[1:] // the first two spoil the same paper
	mistakes = slices.DeleteFunc(mistakes, func(x mistake) bool {
		return x.name == "time" || (writtenUp && x.isAboutTime())
	})
	for _, x := range mistakes {
		x.make(&wrong)
	}
	s := wrong.open(t)
	for _, x := range slices.Backward(mistakes) {
		x.correct(s.Show(ui.AgendaScreen))
	}
	wantDocumentsOf(t, s, right)
	s.Press("f3").Want("correction of earlier entries")
}

func TestMistakes_LaterVotesStayWithTheirCandidatesIfRankingChanges(t *testing.T) {
	t.Parallel()
	e := plainEntries()
	e.papers[5] = "-aa-"
	invalidPaper := mistakesIn(e)[1]
	invalidPaper.make(&e)
	s := e.open(t)
	s.Assert(s.M().Round("r1").Winners()[0] != e.firstMember, "the mistake did not change the ranking")
	before := s.M().Round("r2").Winners()
	invalidPaper.correct(s)
	after := s.M().Round("r2").Winners()
	s.Assert(len(before) == 1 && slices.Equal(before, after), "the second award went from %q to %q", before, after)
}
