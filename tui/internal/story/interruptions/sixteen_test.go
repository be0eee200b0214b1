package interruptions_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/teadriver"
)

// A secretary handles interruptions, and counts the command keys that they take.
type secretary struct {
	*story.Story
	lang lang.Lang
	keys int
}

// handle searches the menu, and then presses keys. Anything but the name of a key is typed.
func (s *secretary) handle(search lang.Text, keys ...string) {
	s.T.Helper()
	for _, key := range append([]string{"f2", search[s.lang]}, keys...) {
		if _, isCommand := teadriver.NamedKeys[key]; isCommand {
			s.keys++
		}
		s.Press(key)
	}
}

func TestInterruptions_SixteenTakeFewKeys(t *testing.T) {
	t.Parallel()
	for _, l := range []lang.Lang{lang.English, lang.Vietnamese} {
		for view, isMirrored := range map[string]bool{"alone": false, "mirrored": true} {
			t.Run(l.String()+"/"+view, func(t *testing.T) {
				t.Parallel()
				s := &secretary{lang: l}
				if isMirrored {
					s.Story = story.OpenMirrored(t, clubAt(fieldItem), inLanguage(l))
					s.WantStrip()
				} else {
					s.Story = story.OpenIn(t, l, clubAt(fieldItem))
				}

				s.interruptWriting()
				s.interruptNominations()
				s.interruptCount()
				t.Logf("%d command keys", s.keys)
				s.Assert(s.keys <= 65, "the tasks take %d command keys", s.keys)
			})
		}
	}
}

// interruptWriting handles eight interruptions, each in the middle of a sentence.
func (s *secretary) interruptWriting() {
	s.Press("The field")
	s.handle(lang.Text{"mới đến", "arrived"}, "enter", "greta", "enter")
	wantStatus(s.Story, "Greta Lind", meeting.Present)

	s.Press(" was")
	s.handle(lang.Text{"có phép", "apologies"}, "enter", "jon", "enter", "enter")
	wantStatus(s.Story, "Jon Wick", meeting.Excused)

	s.Press(" mown")
	s.handle(lang.Text{"thêm khách", "guest"}, "enter", "Kim Ash", "f4")
	s.Assert(len(s.M().Guests) == 1 && s.M().Guests[0].Person.Name == "Kim Ash", "the guests are %v", s.M().Guests)

	s.Press(" twice")
	s.handle(lang.Text{"lợi ích", "interest"}, "enter", "farid", "enter", "f4")
	s.Assert(s.M().Interest(story.ItemID(fieldItem), memberID("Farid Noor")) != nil, "no interest is declared")

	s.Press(" in")
	s.handle(lang.Text{"thêm mục", "new item"}, "enter", "Car park", "f4")
	s.Assert(slices.ContainsFunc(s.M().Items, func(it *meeting.Item) bool { return it.Name == "Car park" }),
		"no new item")

	s.Press(" May.")
	s.handle(lang.Text{"làm trước", "take now"}, "enter", "insur", "enter")
	s.wantText(fieldItem, "The field was mown twice in May.")

	s.Press("Quotes were")
	s.handle(lang.Text{"hoãn mục", "postpone"}, "enter", "news", "enter", "enter", "f4")
	s.Assert(s.M().Item(story.ItemID(newsletterItem)).Disposal == meeting.ItemPostponed, "the item is not postponed")

	s.Press(" sought")
	s.handle(lang.Text{"họp kín", "closed session"}, "enter", "f4")
	s.Assert(s.M().InClosedSession(), "the session is not closed")

	s.Press(" at once.", "esc")
	s.wantText(insuranceItem, "Quotes were sought at once.")
}

func (s *secretary) wantText(item int, want string) {
	s.T.Helper()
	m := s.M()
	got := m.ItemText(m.Item(story.ItemID(item)))
	s.Assert(strings.TrimSpace(got) == want, "item %d has %q, want %q", item, got, want)
}

// interruptNominations handles five interruptions in a half-typed name, and a late nominee.
func (s *secretary) interruptNominations() {
	s.Find(lang.Text{"làm trước", "take now"}[s.lang])
	s.Press("treas", "enter", "f4", "cleo", "enter", "edith", "enter", "hu")

	s.handle(lang.Text{"ra về", "leaves"}, "enter", "dev", "enter")
	wantStatus(s.Story, "Dev Shah", meeting.Left)
	wantHalfTypedName(s.Story)

	s.handle(lang.Text{"vào lại", "comes back"}, "enter", "dev", "enter")
	wantStatus(s.Story, "Dev Shah", meeting.Present)
	wantHalfTypedName(s.Story)

	s.handle(lang.Text{"đi thay", "substitute"}, "enter", "iris", "enter", "enter", "Lena Fox", "f4")
	s.Assert(s.M().Unit(memberID("Iris Bell")).Substitute.Name == "Lena Fox", "there is no substitute")
	wantHalfTypedName(s.Story)

	s.handle(lang.Text{"chuyển quyền", "hand over"}, "enter", "greta", "f4")
	s.Assert(strings.Contains(s.M().Presiding(), "Greta Lind"), "%s presides", s.M().Presiding())
	wantHalfTypedName(s.Story)

	s.handle(lang.Text{"rút tên", "withdraw"}, "enter", "edith", "enter", "enter")
	wantHalfTypedName(s.Story)
	s.Press("go", "enter", "f4")
	s.wantCandidates("Cleo Vane", "Hugo Lund")

	s.handle(lang.Text{"đề cử bổ sung", "late nominee"}, "enter", "f4", "farid", "enter", "f4")
	s.wantCandidates("Cleo Vane", "Hugo Lund", "Farid Noor")
}

func (s *secretary) wantCandidates(want ...string) {
	s.T.Helper()
	m := s.M()
	got := meeting.Names(m.Candidates(m.Elections[0]))
	s.Assert(m.Elections[0].Closed && slices.Equal(got, want), "the list has %q, want the closed list %q", got, want)
}

// interruptCount handles two interruptions, each with a mark on the ballot paper.
func (s *secretary) interruptCount() {
	for presses := 0; len(s.M().Rounds) == 0 || s.M().Rounds[0].Issued == nil; presses++ {
		s.Assert(presses < 6, "the count does not begin")
		s.Press("f4")
		if s.App.Controls().Dialog() != nil {
			s.Press("9", "f4")
		}
	}

	s.Press("1")
	s.handle(lang.Text{"giải lao", "break"}, "enter", "10", "f4")
	s.wantPaperRecorded(1)

	s.Press("2")
	keys := []string{"enter", "hugo", "enter", "Hugo Land", "f4"}
	if s.lang == lang.English { // the check of spelling comes first
		keys = slices.Insert(keys, 0, "down")
	}
	s.handle(lang.Text{"sai tên", "spelling"}, keys...)
	s.Assert(s.M().Unit(memberID("Hugo Lund")).Name == "Hugo Land", "the name is not corrected")
	s.wantPaperRecorded(2)
}

// wantPaperRecorded records the ballot paper on screen, and fails unless it is for the candidate with
// the given number.
func (s *secretary) wantPaperRecorded(candidate int) {
	s.T.Helper()
	s.Assert(s.App.Controls().Screen() == ui.VoteScreen && s.App.Controls().Dialog() == nil, "the count is gone")
	papers := s.Press("f4").M().Rounds[0].Papers
	s.Assert(len(papers) > 0, "no ballot paper is recorded")
	s.Assert(slices.Index(papers[len(papers)-1].Marks, tally.Agree) == candidate-1, "the papers are %v", papers)
}
