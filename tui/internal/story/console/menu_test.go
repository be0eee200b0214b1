package console_test

import (
	"cmp"
	"slices"
	"strings"
	"testing"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/seeded"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// inEveryState calls check with a story for each of a range of states, with no dialog open.
func inEveryState(t *testing.T, check func(s *story.Story, l lang.Lang)) {
	t.Helper()
	t.Parallel()
	for _, l := range seeded.Sample([]lang.Lang{lang.Vietnamese, lang.English}) {
		for _, s := range []*story.Story{
			story.OpenIn(t, l, nil), story.OpenIn(t, l, storytest.ClosedPage(), story.StartAtHome),
			story.OpenIn(t, l, story.Created(5)), storytest.TypeOnEmptyPage(t, l, "Abc."),
			story.OpenIn(t, l, story.Counting(5, 5, 3)).Show(ui.VoteScreen).Press("enter"),
			story.OpenIn(t, l, append(story.Begun(5, 5), meeting.Closed{Draft: true}, meeting.MinutesSigned{})),
		} {
			check(s, l)
		}
		for _, v := range seeded.Sample(story.Scenarios()) {
			if s := v.Open(t, l); s.App.Controls().Dialog() == nil {
				check(s, l)
			}
		}
	}
}

func TestMenu_OpensOnThirteenRowsAndListsEachCommandOnce(t *testing.T) {
	inEveryState(t, func(s *story.Story, _ lang.Lang) {
		firstPage, listed := s.Press("f2").Listed(), map[string]int{}
		s.Assert(len(firstPage) <= 13, "the menu opens on %d rows", len(firstPage))
		for _, row := range firstPage {
			if strings.HasSuffix(row, "›") {
				for _, label := range s.Press("enter").Listed() {
					listed[label]++
				}
				s.Press("esc")
			}
			s.Press("down")
		}
		for _, e := range s.App.Controls().Menu() {
			want := 0
			if e.Enabled && e.Parent == "" {
				want = 1
			}
			s.Assert(listed[e.Label] == want, "%q is in %d groups", e.Label, listed[e.Label])
		}
	})
}

func TestMenu_GroupDoesNotDependOnScreen(t *testing.T) {
	s, groups := story.Open(t, withTwoOfEverything()), map[string]string{}
	for _, key := range story.Keys("1 2 3 4 5 6 7 a") {
		for _, e := range s.Press(key).App.Controls().Menu() {
			earlier := cmp.Or(groups[e.Label], e.Group)
			s.Assert(earlier == e.Group, "%q moved from %s to %s", e.Label, earlier, e.Group)
			groups[e.Label] = e.Group
		}
	}
}

func TestMenu_SaysWhyCommandIsUnavailable(t *testing.T) {
	s := story.Open(t, story.Created(5))
	s.WantNoEvents(func() { s.Choose(text.CloseMeetingName) })
	s.WantError(meeting.ErrNotRunning)
	story.Open(t, nil).Press("f2", "de cu").WantText(text.MenuNeedsMeeting)
}

func TestMenu_SearchesAllGroupsFromOne(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.Created(5)).Press("f2")
	s.ChooseRow("Projector ›")
	s.Press("add guest", "enter").Want("─ Add guest")
}

func TestMenu_FindsEverydayWordsInEveryState(t *testing.T) {
	fixture.OutsideSample(t)
	inEveryState(t, func(s *story.Story, l lang.Lang) {
		s.Press("f2")
		for typed, commands := range map[lang.Text][]lang.Text{
			{"đề cử", "nominate"}:               {text.Nominate.Label},
			{"gửi chương trình", "send agenda"}: {text.ExportName.Label},
			{"gộp", "merge"}:                    {text.InfoName.Label},
			{"tìm kiếm", "search"}:              {text.SearchName.Label},
			{"bàn giao", "hand over"}:           {text.HandOverName.Label, text.ChairHand.Label},
		} {
			found := append(s.Press("ctrl+u", typed[l]).Listed(), "nothing")[0]
			isFound := func(name lang.Text) bool { return strings.EqualFold(found, s.App.Controls().Frame().T(name)) }
			if !slices.ContainsFunc(commands, isFound) {
				t.Errorf("%q finds %q", typed[l], found)
			}
		}
	})
}

func TestMenu_SendsAgendaAndSearchesFromMeeting(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.Created(5))
	s.Press("f2", "send agenda", "enter", "enter")
	s.Assert(s.Backend.ExportArgs[0] == "programme", "exported %q", s.Backend.ExportArgs)
	s.Press("esc").Choose(text.SearchName).Press("thanh tra").WantRow("▸", "Thanh tra Bộ")
}

func TestFooter_OffersOnlyTaughtKeysAndCutsNothing(t *testing.T) {
	taught := strings.Fields("enter esc + space ctrl+z ctrl+k ctrl+d ctrl+n f5 shift+f5 f7 f9 tab left right a…z")
	inEveryState(t, func(s *story.Story, _ lang.Lang) {
		controls := s.App.Controls()
		for _, width := range []int{60, 80, 140} {
			s.Resize(width, 24)
			s.Assert(!strings.Contains(s.NextStepLine(), "…"), "the footer cuts a phrase")
		}
		if controls.Screen() == ui.VoteScreen && len(s.M().OpenRounds()) > 0 {
			return
		}
		for _, key := range controls.Keys() {
			quitsFromStart := key == "ctrl+q" && strings.HasPrefix(s.Screen(), " thuky")
			switchesVote := key == "ctrl+x" && controls.Screen() == ui.AttendanceScreen // the menu does not offer it
			s.Assert(slices.Contains(taught, key) || quitsFromStart || switchesVote, "the footer offers %s", key)
		}
	})
}

func TestHelp_StartsWithTaughtKeysAndThoseOfCount(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.Counting(5, 5, 3))
	s.Resize(100, 50)
	s.Show(ui.AgendaScreen).Press("f1").WantRow("Ctrl+K", "decision")
	s.WantNot("Ctrl+E", "Ctrl+X", "F5")
	s.Press("esc", story.Show(ui.VoteScreen), "enter", "f1").WantRow("Ctrl+X", "nvalid")
	s.WantNot("Ctrl+O", "F5")
}

func TestMenu_AsksInsteadOfActingOnHiddenRow(t *testing.T) {
	s := storytest.TypeOnEmptyPage(t, lang.English, "Action: Ann to paint", "Action: Bob to sweep", "")
	s.Choose(text.ActionFinish).Want("Which one?")
	s.Press("sweep", "enter")
	actions := storytest.LastMeeting(s).Actions
	s.Assert(!actions[0].Done && actions[1].Done, "the wrong action is done")
}
