package procedure_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// itemsInDoubt returns the numbers of the items of m that ask about a vote in their headings.
func itemsInDoubt(m *meeting.Meeting) (numbers []int) {
	for _, p := range m.Plan() {
		if p.IsDoubt {
			numbers = append(numbers, 1+slices.Index(m.Items, m.Item(p.Item)))
		}
	}
	return numbers
}

func TestAgenda_AsksAboutAwardThatCannotBePlanned(t *testing.T) {
	t.Parallel()
	for agenda, want := range map[string][]int{
		"1. Bình xét đề nghị UBND tỉnh tặng 01 Cờ thi đua và Chủ tịch UBND tỉnh tặng 03 Bằng khen": {1},

		"1. Bầu Chủ tịch Hội đồng Thi đua|2. Bình xét Bằng khen của Chủ tịch UBND tỉnh": nil,

		"1. Bình xét tập thể đề nghị tặng Bằng khen|2. Bình xét cá nhân đề nghị tặng Bằng khen|" +
			"3. Bình xét Giấy khen|4. Bình xét Giấy khen": {2, 4},

		"1. Bình xét Cờ thi đua|2. Bỏ phiếu đề nghị Bộ trưởng tặng Cờ thi đua|" +
			"3. Suy tôn đơn vị đề nghị Bộ trưởng Bộ Mây tặng Cờ thi đua|" +
			"4. Chọn đơn vị đề nghị Chính phủ tặng Cờ thi đua": {4},

		"1. Bình xét đề nghị Bộ tặng Cờ thi đua; đề nghị Chính phủ tặng Cờ thi đua": {1},
	} {
		m := storytest.PasteAgenda(t, lang.Vietnamese, "year-end", strings.Split(agenda, "|")...).M
		if got := itemsInDoubt(m); !slices.Equal(got, want) {
			t.Errorf("%q asks under the items %v, want %v", agenda, got, want)
		}
		for _, election := range m.Elections {
			if meeting.ReadsAsOfficeAndAward(election.Name) {
				t.Errorf("%q is planned unasked", election.Name)
			}
		}
	}
}

func TestAgenda_LaterStepsOfAwardAskNothingAndKeepTheirMotions(t *testing.T) {
	t.Parallel()
	m := storytest.PasteAgenda(t, lang.Vietnamese, "year-end",
		"1. Thảo luận, suy tôn đơn vị đề nghị tặng Cờ thi đua", "2. Tiến hành bỏ phiếu đề nghị Bộ tặng Cờ thi đua",
		"3. Thông qua biên bản bình xét Cờ thi đua", "4. Phát biểu của đơn vị được suy tôn Cờ thi đua").M
	if itemsInDoubt(m) != nil || len(m.Elections) != 1 || m.Proposed(m.Items[2]) == "" {
		t.Errorf("the plan is %+v", m.Plan())
	}
}

func TestAgenda_AddedItemAsksAboutSecondAwardOfOneName(t *testing.T) {
	t.Parallel()
	s := storytest.PasteAgenda(t, lang.Vietnamese, "year-end", "1. Bình xét tập thể đề nghị tặng Bằng khen").Open()
	s.GoTo(ui.AgendaScreen).SelectItem(0).Choose(text.ItemInsert).Press("Bình xét cá nhân đề nghị tặng Bằng khen", "f4")
	s.Assert(slices.Equal(itemsInDoubt(s.M()), []int{2}), "the plan is %+v", s.M().Plan())
}

// threeFlags returns a meeting whose second and third items each ask about another flag.
func threeFlags(t *testing.T) *storytest.Sitting {
	t.Helper()
	return storytest.PasteAgenda(t, lang.Vietnamese, "year-end", "1. Bình xét đề nghị Bộ tặng Cờ thi đua",
		"2. Bình xét đề nghị Chính phủ tặng Cờ thi đua", "3. Bình xét đề nghị UBND tỉnh tặng Cờ thi đua")
}

// skipUntil skips the steps of F4 until it offers one that contains the words.
func skipUntil(s *story.Story, words string) {
	s.T.Helper()
	for steps := 0; !strings.Contains(s.App.Controls().NextStep(), words); steps++ {
		s.Assert(steps < 12, "F4 never offers %q", words)
		s.Skip()
	}
}

func TestDoubtfulVote_AnswerCannotTakeVoteOfAnotherItem(t *testing.T) {
	t.Parallel()
	h := threeFlags(t)
	s := h.Open()
	skipUntil(s, "List the elections: Bình xét đề nghị Chính phủ")
	s.WantNoEvents(func() {
		s.Press("f4", "Cờ thi đua", "f4").WantWrapped("Another item votes on “Cờ thi đua”.")
	})

	s.Press(" của Chính phủ").WantWrapped("Line 1 is an award.")
	m := s.Press("f4").M()
	s.Assert(m.ItemForElection(h.Election(1).ID) == m.Items[0].ID, "the first flag has moved")
	s.Assert(m.BusinessUnder(m.Items[1])[0].Offer == "Cờ thi đua của Chính phủ", "the plan is %+v", m.Plan())
	s.Assert(slices.Equal(itemsInDoubt(m), []int{3}), "the plan is %+v", m.Plan())
}

func TestDoubtfulVote_EachItemIsAskedAndSkippedAlone(t *testing.T) {
	t.Parallel()
	s := threeFlags(t).Open()
	skipUntil(s, "List the elections: Bình xét đề nghị Chính phủ")
	storytest.WantText(t, s.Skip().App.Controls().NextStep(), "List the elections: Bình xét đề nghị UBND")
	s.Restart(func(o *tui.Options) { o.Lang = lang.English })
	skipUntil(s, "List the elections: Bình xét đề nghị Chính phủ")

	s = threeFlags(t).Begin(3).Open()
	skipUntil(s, "List the elections")
	s.Press("f4").Want("Elections under “Bình xét đề nghị UBND")
}

func TestDoubtfulVote_ShowsEndOfLongHeading(t *testing.T) {
	t.Parallel()
	const heading = "Bình xét đề nghị UBND tỉnh tặng 01 Cờ thi đua và Chủ tịch UBND tỉnh tặng 03 Bằng khen"
	s := storytest.PasteAgenda(t, lang.Vietnamese, "year-end", "1. "+heading).Open()
	skipUntil(s, "List the elections")
	s.Resize(80, 24)
	s.Press("f4").WantWrapped("The item is “" + heading + "”")
}

func TestDoubtfulVote_NeedsAnswerAndAcceptsOffice(t *testing.T) {
	t.Parallel()
	const office = "Chủ tịch Hội đồng xét tặng danh hiệu"
	s := storytest.PasteAgenda(t, lang.Vietnamese, "year-end", "1. Bầu Thủ quỹ và "+office).Open()
	skipUntil(s, "List the elections")
	s.WantNoEvents(func() { s.Press("f4", "f4").WantWrapped("Type the missing office or award.") })

	s.Press(office).WantWrapped("Line 2 is an office.")
	m := s.Press("f4").M()
	last := m.Elections[len(m.Elections)-1]
	s.Assert(last.Name == office && !last.IsAward() && itemsInDoubt(m) == nil, "the plan is %+v", m.Plan())
}

func TestDoubtfulVote_HidesHeadingPastedUnderConfidentialItem(t *testing.T) {
	t.Parallel()
	h := storytest.PasteAgenda(t, lang.Vietnamese, "year-end", "1. Khai mạc", "2. Công tác cán bộ")
	s := h.Record(meeting.ConfidentialitySet{Item: h.M.Items[1].ID, Confidential: true}).Open()
	s.Backend.Settings["one-screen"] = []byte("on")
	s.Restart()

	s.Show(ui.AgendaScreen).SelectItem(0)
	s.Paste("1. Khai mạc\n2. Công tác cán bộ\n2.1. Bình xét zqx đề nghị Chủ tịch UBND tỉnh tặng Bằng khen\n3. Bế mạc")
	storytest.PressWatched(s, "end up up shift+f5 f9")
	s.Press("ctrl+r").Want("zqx")
}
