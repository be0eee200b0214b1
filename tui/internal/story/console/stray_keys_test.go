package console_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/slice"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// withTwoOfEverything returns a meeting with at least two rows in each list of
// decisions, actions, criteria and entries.
func withTwoOfEverything() []meeting.Body {
	withPledge := story.WithSetup(story.Begun(5, 5), func(s *meeting.Setup) { s.Items[1].Type = meeting.Pledging })
	return append(story.WithScores(withPledge),
		meeting.DecisionMade{ID: "d1", Text: "Mua bàn"}, meeting.DecisionMade{ID: "d2", Text: "Sửa mái"},
		meeting.ActionGiven{ID: "a1", Text: "Gửi thư"},
		meeting.ActionGiven{ID: "a2", Text: "Lập quỹ"},
	)
}

// isPicking reports whether a picker is open.
func isPicking(s *story.Story) bool {
	_, ok := s.App.Controls().Dialog().(*dialog.Pick)
	return ok
}

func TestSearch_OpensPickerAndRecordsNothing(t *testing.T) {
	const slip = "Xu 2 - yz + 7" // each key after the letters is a command on some list
	full := withTwoOfEverything()
	noElections := story.WithSetup(story.Begun(5, 5), func(s *meeting.Setup) { s.Elections = nil })
	for name, list := range map[string]struct {
		bodies []meeting.Body
		reach  string
	}{
		"members":            {full, "2"},
		"no members":         {story.WithSetup(story.Created(5), func(s *meeting.Setup) { s.Units = nil }), "2"},
		"guests":             {full, "2 right"},
		"officers":           {full, "2 left"},
		"speakers":           {story.SpeakersQueued(), "3"},
		"no speakers":        {full, "3"},
		"open nominations":   {storytest.OpenNominations(2), "4"},
		"closed nominations": {story.Nominated(5, 5, 2), "4 ctrl+f"},
		"no elections":       {noElections, "4 ctrl+f"},
		"votes":              {story.Nominated(5, 5, 2), "5 ctrl+f"},
		"decisions":          {full, "6 ctrl+f"},
		"pledge":             {full, "6 right ctrl+f"},
		"actions":            {full, "6 left ctrl+f"},
		"ranking":            {full, "8 ctrl+f"},
		"criteria":           {full, "8 right ctrl+f"},
		"register":           {full, "8 left ctrl+f"},
	} {
		t.Run(name, func(t *testing.T) {
			s := story.Open(t, list.bodies).Press(story.Keys(list.reach)...)
			step := s.App.Controls().NextStep()
			s.WantNoEvents(func() { s.Type(slip) })
			s.Assert(isPicking(s), "no picker is open")
			s.Want("› " + slip)
			s.Press("esc", "esc")
			s.Assert(s.App.Controls().Dialog() == nil && s.App.Controls().NextStep() == step,
				"the slip has changed the next step")
		})
	}
}

// An input method turns "dd" into "đ" by deleting the first letter.
func TestLetter_PickerStaysOpenIfEmptied(t *testing.T) {
	s := story.Open(t, storytest.OpenNominations(2)).Show(ui.NominationsScreen).Press("d", "backspace", "đơn 1")
	s.Want("› đơn 1")
}

func TestSearch_SelectsRow(t *testing.T) {
	for reach, row := range map[string]string{"6": "Mua bàn", "6 left": "Gửi thư"} {
		s := story.Open(t, withTwoOfEverything()).Press(story.Keys(reach)...).Press("end")
		s.WantNoEvents(func() { s.Press("ctrl+f", row, "enter") })
		s.WantMenuAsksAbout(text.RowEdit, row)
	}
}

func TestSearch_SaysWhyNameCannotBeAdded(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.Nominated(5, 5, 2)).Show(ui.NominationsScreen)
	s.WantNoEvents(func() { s.Press("ctrl+f", "Zed Quill", "enter") })
	s.Assert(showsText(s, text.Explain(lang.English, meeting.ErrNominationsClosed)), "the reason is missing")
}

func TestLetter_IsIgnoredByOpenVote(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 3)).Show(ui.VoteScreen).Press("enter")
	s.WantNoEvents(func() { s.Press("x") })
	s.Assert(s.App.Controls().Dialog() == nil, "a dialog has interrupted the count")
}

func TestLetter_SearchesFromStartScreen(t *testing.T) {
	s := story.Open(t, story.Created(5), story.StartAtHome).Press("Xu 2")
	s.Want("› Xu 2")
}

func TestNominate_IsAlikeWithPlusNextStepAndLetter(t *testing.T) {
	var screens []string
	for _, opener := range [][]string{{story.Sign("+")}, {"f4"}, nil} {
		s := story.Open(t, storytest.OpenNominations(1)).Show(ui.NominationsScreen).Press(opener...)
		units := s.M().Units
		s.Press(units[1].Name, "enter", "enter", units[2].Name, "enter", "enter")
		s.Sign("+").Press(units[3].Name, "enter", "enter") // + is harmless if the picker is open already
		s.Assert(isPicking(s) && len(storytest.NomineeIDs(s)) == 4, "%v: the picker has not taken every name", opener)
		s.Press("f4")
		s.Want("danh sách đã chốt")
		screens = append(screens, s.Footer())
	}
	if len(slices.Compact(screens)) != 1 {
		t.Errorf("the footers differ:\n%s", strings.Join(screens, "\n"))
	}
}

func TestQuickEnter_KeepsNextNameOutOfForm(t *testing.T) {
	for _, pause := range []time.Duration{0, 60 * time.Millisecond, 150 * time.Millisecond, 240 * time.Millisecond} {
		enterTwice := func(s *story.Story) {
			for range 2 {
				s.Advance(pause)
				s.Program.Press("enter")
			}
		}
		s := story.Open(t, storytest.OpenNominations(1)).Show(ui.NominationsScreen)
		for _, u := range s.M().Units[1:3] {
			s.Type(u.Name)
			enterTwice(s)
		}
		want := []meeting.ID{s.M().Units[0].ID, s.M().Units[1].ID, s.M().Units[2].ID}
		s.Assert(slices.Equal(storytest.NomineeIDs(s), want), "after %v, the nominees are %v", pause,
			storytest.NomineeIDs(s))
	}
}

func TestQuickNextStep_WaitsForSlowSave(t *testing.T) {
	s := story.Open(t, storytest.OpenNominations(1)).Show(ui.NominationsScreen).Press("f4")
	units := s.M().Units
	s.HoldCommands()
	for _, u := range units[1:4] {
		s.Type(u.Name)
		s.Advance(200 * time.Millisecond)
		s.Program.Press("f4")
	}
	s.ReleaseCommands()
	s.Assert(isPicking(s) && len(storytest.NomineeIDs(s)) == 4, "the nominees are %v", storytest.NomineeIDs(s))
}

// A third Enter would otherwise choose the first member in the reopened picker.
func TestExtraEnter_ChoosesNobodyUnseen(t *testing.T) {
	for _, pause := range []time.Duration{120 * time.Millisecond, time.Second} {
		s := story.Open(t, storytest.OpenNominations(1)).Show(ui.NominationsScreen)
		s.Type(s.M().Units[3].Name)
		for range 3 {
			s.Advance(pause)
			s.Program.Press("enter")
		}
		s.Assert(isPicking(s) && len(storytest.NomineeIDs(s)) == 2, "after %v, the third Enter has chosen a member",
			pause)
	}
}

func TestRemovalKeys_ActOnRowThatMenuSelects(t *testing.T) {
	full := withTwoOfEverything()
	for name, list := range map[string]struct {
		bodies     []meeting.Body
		reach, key string
		rows       func(*meeting.Meeting) []string // the rows that have not been removed
	}{
		"agenda": {story.Created(5), "1", "delete", func(m *meeting.Meeting) []string {
			return slice.Map(m.Items, func(it *meeting.Item) string { return it.Name })
		}},
		"members": {story.Created(5), "2", "delete", func(m *meeting.Meeting) []string {
			return slice.Map(m.Units, func(u *meeting.Unit) string { return u.Name })
		}},
		"officers": {story.Created(5), "2 left", "-", func(m *meeting.Meeting) []string {
			return slice.Map(m.With(m.Roles()...), func(o meeting.Officer) string { return o.Person.Called() })
		}},
		"nominees": {storytest.OpenNominations(3), "4", "delete", func(m *meeting.Meeting) []string {
			return slice.Map(m.Elections[0].Nominees, m.NomineeName)
		}},
		"actions": {full, "6 left", "-", func(m *meeting.Meeting) []string {
			return slice.Map(m.Actions, func(a *meeting.Action) string { return a.Text })
		}},
		"criteria": {story.WithScores(story.Begun(5, 5))[:4], "8 right", "-", func(m *meeting.Meeting) []string {
			return slice.Map(m.Criteria, func(c meeting.Criterion) string { return c.Name })
		}},
	} {
		t.Run(name, func(t *testing.T) {
			s := story.Open(t, list.bodies).Press(story.Keys(list.reach)...).Press("home", "down")
			before := list.rows(s.M())
			s.WantMenuAsksAbout(text.RowRemove, before[1])
			s.Press(story.Keys(list.key)...)
			after := list.rows(s.M())
			s.Assert(slices.Equal(after, slices.Delete(before, 1, 2)), "the remaining rows are %q", after)
		})
	}
}

func TestConfirmation_FooterNamesYesKeyAfterStrayKey(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, story.Counting(2, 2, 2, "a-", "a-")).Show(ui.VoteScreen)
	s.Press("enter", "1", "enter", "enter") // one ballot paper too many
	s.Assert(strings.Contains(s.KeyHints(), "Ctrl+Y"), "the keys are %q", s.KeyHints())
}
