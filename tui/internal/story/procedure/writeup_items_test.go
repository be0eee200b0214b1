package procedure_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// openWriteUp starts the program on the write-up of a meeting with the given events.
func openWriteUp(t *testing.T, bodies []meeting.Body) *story.Story {
	t.Helper()
	start := meeting.EventToMarkEnteredAfterMeeting(bodies[0].(meeting.Created).Info)
	return openYearsLater(t, slices.Insert(bodies, 1, meeting.Body(start)))
}

// sectionsOfMinutes returns the agenda items in the order of the minutes, and the
// keys of all entries that have generated text.
func sectionsOfMinutes(m *meeting.Meeting) (items []*meeting.Item, keys []meeting.EntryKey) {
	for _, section := range paper.MinutesSections(m) {
		if section.Item != nil {
			items = append(items, section.Item)
		}
		for _, e := range section.Entries {
			if len(e.Generated) > 0 {
				keys = append(keys, e.Key)
			}
		}
	}
	return items, keys
}

func TestWriteUp_ClosingAsksWhichItemsTookPlace(t *testing.T) {
	t.Parallel()
	s := openWriteUp(t, append(story.Begun(5, 5), meeting.ItemBegun{Item: story.ItemID(4)}))
	s.WantNoEvents(func() {
		s.Press("f8")
		s.WantText(text.WriteUpItemsAsk)
		s.Press("space", "enter", "esc")
	})
	s.Press("f8", "space", "enter", "enter")
	s.WantText(text.WriteUpClosed)
	s.Fill("23:00")
	s.Press("ctrl+z")
	m := s.M()
	s.Assert(m.Phase() == meeting.Ended, "the meeting is not closed")
	ticked := slices.IndexFunc(m.Items, func(it *meeting.Item) bool {
		return it.State() == meeting.ItemDone && m.ItemFirstStartTime(it).IsZero()
	})
	s.Assert(ticked > 0 && m.NextItem() != nil, "the ticked item is %d", ticked)
	items, keys := sectionsOfMinutes(m)
	s.Assert(slices.Equal(items, m.Items), "the ticked item has left its place on the agenda")
	for _, key := range keys {
		s.Assert(key != "other/not-reached" && !strings.HasPrefix(string(key), "order/"), "the minutes have %s", key)
	}
}

func TestWriteUp_MovesAwardFromRollCallToVoting(t *testing.T) {
	t.Parallel()
	s := openWriteUp(t, append(story.Begun(5, 5),
		meeting.Nominated{
			Election: story.MinistryAward, ID: "n", Unit: story.MemberID(1),
		},
		meeting.NominationsClosed{Election: story.MinistryAward},
		meeting.ResultStated{ID: "r", Election: story.MinistryAward, Winners: []meeting.ID{"n"}}))
	s.Press("f8", "enter", "enter", "enter")
	m := s.M()
	s.Assert(m.Phase() == meeting.Ended && len(m.Rounds) == 1, "the meeting is not closed with one result")
	s.Assert(m.Item(m.VotedUnder(m.Rounds[0])).Type == meeting.Balloting, "the award is not under the voting")
}

func TestWriteUp_PassesElectionWithoutReminder(t *testing.T) {
	t.Parallel()
	s := openWriteUp(t, append(story.Begun(5, 5), meeting.ItemBegun{Item: story.ItemID(4)}))
	s.Assert(strings.Contains(s.NextStepLine(), "Đề cử "), "F4 offers %s", s.NextStepLine())
	s.Press("f4", "f4")
	s.Assert(!strings.Contains(s.NextStepLine(), "Đề cử "), "F4 offers %s", s.NextStepLine())
}

func TestWriteUp_AsksAboutMembersWhoAreNotListed(t *testing.T) {
	t.Parallel()
	s := openWriteUp(t, story.WithSetup(story.Begun(5, 0)[:2], func(s *meeting.Setup) {
		s.Info.Settings.Persons = true
	}))
	s.Show(ui.AttendanceScreen).Press("ctrl+a")
	s.WantText(text.WriteUpMembersTip)
	s.Press("f8", "enter")
	s.WantNot("coi 5 người")
	s.Press("esc", "f5", "Mua loa", "f5", "5 0 0", "enter")
	s.Declare()
	s.Press("f8", "enter")
	s.Want("coi 5 người có mặt là toàn bộ")
}

func TestMenu_FindsMemberWithoutVote(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Begun(5, 5))
	s.Find("khong bieu quyet")
	s.WantText(text.EveryMember)
	s.Press("down", "down", "enter", "tab", "right", "ctrl+s")
	s.WantMinutes("Cùng có mặt, không biểu quyết")
}

func TestWriteUp_SaysNothingOfSeatsLeftByStatedResult(t *testing.T) {
	t.Parallel()
	for _, writtenUp := range []bool{false, true} {
		bodies := append(story.Nominated(5, 5, 1),
			meeting.ResultStated{ID: "r", Election: story.MinistryAward, Winners: []meeting.ID{"x1"}})
		open := openYearsLater
		if writtenUp {
			open = openWriteUp
		}
		_, e := minutes.FindEntry(paper.MinutesSections(open(t, bodies).M()), meeting.VoteKey("r"))
		if got := fmt.Sprint(e.Generated); strings.Contains(got, "01 chỉ tiêu") == writtenUp {
			t.Errorf("written up: %t; the minutes say %s", writtenUp, got)
		}
	}
}

func TestNewMeeting_TakesYearFromDate(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, nil).Press("enter", "annual general", "enter", "f4")
	s.WantNot("Year")
	s.Fill("Kite Club", story.Keep, "3 March 2021, 19:00")
	info := storytest.LastMeeting(s).Info
	s.Assert(info.Year == 2021 && info.Title == "Annual General Meeting 2021", "%q is about %d", info.Title, info.Year)
}

func TestWriteUp_NextDateKeepsTickedItems(t *testing.T) {
	t.Parallel()
	s := openWriteUp(t, append(halfYearly(), meeting.ItemBegun{Item: story.ItemID(4)}))
	s.Press("f8", "space", "enter", "10/12", "enter", "enter")
	s.WantText(text.WriteUpClosed)
	s.Assert(s.M().Item(story.ItemID(2)).State() == meeting.ItemDone, "the ticked item did not take place")
}
