package boxes_test

import (
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/seeded"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// The items of the meeting in these tests.
const (
	earlierItem = 1
	runningItem = 2
	laterItem   = 3
)

// A position is where the secretary is when she adds something.
type position struct {
	name         string
	confidential int // the number of a confidential item, or 0
	cursor       int // the item in which she opens the editor, or 0
	types        bool
	leaves       bool     // she then shows another screen
	then         []string // further keys
}

var positions = []position{
	{name: "on the agenda"},
	{name: "typing under the running item", cursor: runningItem, types: true},
	{name: "correcting an earlier item", cursor: earlierItem, types: true},
	{name: "looking at a later item", cursor: laterItem},
	{name: "typing under a later item", cursor: laterItem, types: true},
	{name: "after typing under a later item", cursor: laterItem, types: true, then: []string{"esc"}},
	{name: "on another screen", cursor: laterItem, types: true, leaves: true},
	{name: "typing under a confidential item", confidential: laterItem, cursor: laterItem, types: true},
	{name: "typing in a closed session", confidential: runningItem, cursor: runningItem, types: true},
	{name: "typing outside a closed session", confidential: runningItem, cursor: laterItem, types: true},
}

// isAhead reports whether the secretary at p has just typed under a public item that has not begun.
func (p position) isAhead() bool {
	return p.cursor == laterItem && p.types && p.confidential == 0 && !p.leaves
}

func (p position) open(t *testing.T) *story.Story {
	t.Helper()
	h := newSitting(t, "club", debateItem)
	if p.confidential != 0 {
		h.Record(meeting.ConfidentialitySet{Item: h.M.Items[p.confidential-1].ID, Confidential: true})
	}

	s := h.open().GoTo(ui.AgendaScreen)
	s.Resize(120, 40)
	if p.cursor != 0 {
		s.SelectItem(p.cursor - 1).Press("space")
	}
	if p.types {
		typeLines(s, "The planks are rotten.")
	}
	if p.leaves {
		s.GoTo(ui.DecisionsScreen)
	}
	return s.Press(p.then...)
}

// atEveryPosition runs check for a sample of the ways of adding something, at each position.
func atEveryPosition(t *testing.T, ways map[string]func(*story.Story), check func(*story.Story, position, func())) {
	t.Helper()
	n := 0
	for _, name := range slices.Sorted(maps.Keys(ways)) {
		for _, p := range positions {
			n++
			if !seeded.InSample(n) {
				continue
			}
			t.Run(name+" "+p.name, func(t *testing.T) {
				s := p.open(t)
				check(s, p, func() { ways[name](s) })
			})
		}
	}
}

var writtenPattern = regexp.MustCompile(`Written in (?:item (\d)|the confidential)`)

func TestRemark_GoesUnderItemThatScreenNames(t *testing.T) {
	t.Parallel()
	const remark = "Quokka offered his brushes."
	ways := map[string]func(*story.Story){
		"new motion":  func(s *story.Story) { s.Press("f5", "Xyz", "f5") },
		"open motion": func(s *story.Story) { openMotion(s).Press("f4") },
		"closing":     func(s *story.Story) { s.Press("f8") },
		"export":      func(s *story.Story) { s.Press("f7") },
		"head count":  func(s *story.Story) { s.Choose(text.HeadCountName) },
	}
	atEveryPosition(t, ways, func(s *story.Story, p position, open func()) {
		open()
		named := writtenPattern.FindStringSubmatch(typeLines(s, remark).Screen())
		s.Assert(named != nil, "the screen names no place")

		item := p.confidential
		if named[1] != "" {
			item, _ = strconv.Atoi(named[1])
		}
		s.Assert(slices.Contains(ui.NonBlankLines(s.ItemText(item-1)), remark), "the remark is not under item %d", item)
		s.Assert(p.confidential != runningItem || item == runningItem, "a remark of a closed session is public")
	})
}

// openMotion opens the debate on a new motion. If the screen asks for its item, it chooses the first.
func openMotion(s *story.Story) *story.Story {
	s.Press("f5", "Xyz", "f4")
	if shows(s, text.AskWhichItem) {
		s.Press("down", "enter")
	}
	return s
}

// businessWays holds the ways of adding a motion or an election. Each leaves its form ready for F4.
var businessWays = map[string]func(*story.Story){
	"motion":             func(s *story.Story) { s.Press("f5", "Xyz") },
	"motion from menu":   func(s *story.Story) { s.Choose(text.MotionOpen).Press("Xyz") },
	"agreed motion":      func(s *story.Story) { s.Press("f5", "Xyz", "f5", "agreed") },
	"counted motion":     func(s *story.Story) { s.Press("f5", "Xyz", "f5", "9 3") },
	"recorded vote":      func(s *story.Story) { typeLines(s.Press("f2"), "recorded vote").Press("Xyz") },
	"election":           func(s *story.Story) { s.Press("shift+f5", "Xyz") },
	"election from menu": func(s *story.Story) { s.Choose(text.ElectionAdd).Press("Xyz") },
}

var namedItemPattern = regexp.MustCompile(`(?:Under item |goes under “|Item +(?:. )?)(\d)`)

// itemOfBusiness returns the number of the item that has the only motion or election "Xyz", or 0.
func itemOfBusiness(m *meeting.Meeting) int {
	var item meeting.ID
	for _, r := range m.Rounds {
		item = r.Item
	}
	for _, e := range m.Elections {
		if e.Name == "Xyz" {
			item = m.ItemForElection(e.ID)
		}
	}
	return 1 + slices.Index(m.Items, m.Item(item))
}

func TestBusiness_GoesUnderItemThatScreenNames(t *testing.T) {
	t.Parallel()
	atEveryPosition(t, businessWays, func(s *story.Story, p position, fill func()) {
		fill()
		want := runningItem
		if named := namedItemPattern.FindStringSubmatch(s.Screen()); named != nil {
			want, _ = strconv.Atoi(named[1])
		}

		s.Press("f4")
		s.Assert(shows(s, text.AskWhichItem) == p.isAhead(), "whether the item is asked for is not %t", p.isAhead())
		if p.isAhead() {
			s.Assert(itemOfBusiness(s.Press("enter").M()) == 0, "a doubled Enter has chosen an item")
			s.Press("down", "enter")
			want = laterItem
		}
		if strings.Contains(s.Screen(), "Declare the result?") {
			s.Press("enter")
		}

		m := s.M()
		s.Assert(itemOfBusiness(m) == want, "it is under item %d, not %d", itemOfBusiness(m), want)
		s.Assert(m.RunningItem() == m.Items[want-1], "item %d is not running", want)
	})
}

// typingAhead is the position at which new business asks for its item.
var typingAhead = position{cursor: laterItem, types: true}

func TestItemQuestion_KeepsFormAndBlindRemark(t *testing.T) {
	t.Parallel()
	s := typingAhead.open(t).Press("f5", "Xyz", "f5", "9 3", "f4")
	typeLines(s, "Quokka offered his brushes.").Want("Written in item 2", "Which item?")
	s.Assert(s.ItemText(1) == "Quokka offered his brushes.", "the text is %q", s.ItemText(1))

	s.Press("esc").Want("Xyz", "9 3")
	s.Press("f4", "down", "down", "enter")
	s.Assert(itemOfBusiness(s.M()) == runningItem, "the second answer is not the running item")
}

func TestItemQuestion_KeepsDebateWithItsMotion(t *testing.T) {
	t.Parallel()
	const debate = "Quokka doubted the cost."
	for item, answer := range map[int][]string{laterItem: {"down", "enter"}, runningItem: {"down", "down", "enter"}} {
		s := typeLines(newSitting(t, "club", debateItem).open(), "The roof leaks.").Press("esc").GoTo(ui.AgendaScreen)
		typeLines(s.SelectItem(laterItem-1).Press("space"), "The planks are rotten.").Press("f5", "Xyz", "f4")
		typeLines(s, debate, "Action: Cyril to get a quote.").Press(answer...)

		m := s.M()
		s.Assert(itemOfBusiness(m) == item, "the motion is under item %d", itemOfBusiness(m))
		s.Assert(strings.Contains(s.ItemText(item-1), debate), "item %d has %q", item, s.ItemText(item-1))
		s.Assert(strings.Contains(storytest.TextUnder(m, paper.Minutes(m), item), "a quote"), "the action is elsewhere")
		s.Assert(strings.HasPrefix(s.ItemText(runningItem-1), "The roof leaks."), "earlier text has moved")
		s.Assert(strings.Count(s.MinutesText(), debate) == 1, "the debate is printed twice")
	}
}

func TestRemark_FollowsMotionThatF7Moves(t *testing.T) {
	t.Parallel()
	s := position{cursor: laterItem}.open(t).Press("f5", "Xyz", "f7", "f5")
	typeLines(s, "Quokka doubted the cost.").Press("f4")
	s.Assert(s.ItemText(itemOfBusiness(s.M())-1) == "Quokka doubted the cost.", "the debate is parted from its motion")
}

func TestItemQuestion_IsUndoneWithItsAnswer(t *testing.T) {
	t.Parallel()
	for _, key := range []string{"f5", "shift+f5"} {
		s := typingAhead.open(t).Press(key, "Xyz", "f4", "down", "enter", "ctrl+z")
		m := s.M()
		s.Assert(itemOfBusiness(m) == 0 && m.RunningItem() == m.Items[1], "one undo does not reverse %s", key)
	}
}

func TestItemQuestion_IsNotAskedAfterF7(t *testing.T) {
	t.Parallel()
	s := typingAhead.open(t).Press("f5", "Xyz", "f7", "f7", "f4")
	s.Assert(itemOfBusiness(s.M()) == runningItem, "the motion is not under the item that she chose")
}

func TestItemQuestion_LeadsOnToResultOfElection(t *testing.T) {
	t.Parallel()
	s := typingAhead.open(t).Press("shift+f5", "Xyz", "f5", "down", "enter")
	typeLines(s, "unanimous", "cyril").Press("f4").Declare()
	s.Assert(s.M().Rounds[0].Item == s.M().Items[2].ID, "the election is not under the later item")
}

func TestItemQuestion_AppliesMajorityOfChosenItem(t *testing.T) {
	t.Parallel()
	h := storytest.PasteAgenda(t, lang.English, "annual", "1. Roof", "2. Bylaws (two-thirds vote required)")
	s := h.Begin(1).Open().GoTo(ui.AgendaScreen).SelectItem(1).Press("space")
	typeLines(s, "Alma read the change.").Press("f5", "Xyz", "f4", "down", "enter")
	s.Assert(s.M().Rounds[0].Rule.Threshold.String() == "2/3", "the rule is %+v", s.M().Rounds[0].Rule)
}
