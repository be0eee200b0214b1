package tui_test

import (
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/story"
)

// preparedAgenda opens a planned English meeting whose second item has a note
// and a motion.
func preparedAgenda(t *testing.T) *story.Story {
	t.Helper()
	motion := meeting.Submission{ID: "m1", Question: "That the fee be raised", Rule: meeting.MotionRule()}
	return story.OpenIn(t, lang.English, append(story.Committee(5)[:1],
		meeting.AgendaPlanned{Items: []meeting.NewItem{
			{ID: "a", Name: "Profit | loss", Part: meeting.Report, Minutes: 5},
			{ID: "b", Name: "General business", Part: meeting.Discussion, Minutes: 10},
		}},
		meeting.ItemNoted{Item: "b", Note: "Prepared note"},
		meeting.MotionSubmitted{Item: "b", Submission: motion}))
}

func TestPastedAgenda_RewordedItemKeepsNoteAndMotion(t *testing.T) {
	for _, reworded := range []string{"General business 2027", "Genral business", "Business"} {
		s := preparedAgenda(t)
		s.Paste("5 | Profit | loss |\n5 | Welcome\n10 | " + reworded)
		s.Press("f4")
		items := s.M().Items
		s.Assert(len(items) == 3 && items[0].Name == "Profit | loss", "the first item is %q", items[0].Name)
		it := items[2]
		s.Assert(it.Name == reworded && it.Note == "Prepared note" && len(it.Submissions) == 1, "the item is %+v", it)
	}
}

func TestPastedAgenda_AsksBeforeDroppingNoteAndMotion(t *testing.T) {
	s := preparedAgenda(t)
	s.WantNoEvents(func() {
		s.Paste("5 | Profit | loss |\n10 | Private business")
		s.Press("f4")
		s.Want("“General business” will be removed with its note.", "That the fee be")
		s.Press("esc")
		s.WantRow("Private business", "10 min")
	})
	s.Press("f4", "enter")
	it := s.M().Items[1]
	s.Assert(it.Name == "Private business" && it.Note == "" && it.Submissions == nil, "the item is %+v", it)
}

func TestAgenda_DelAsksBeforeDroppingNote(t *testing.T) {
	s := preparedAgenda(t)
	s.WantNoEvents(func() { s.Press("down", "delete") })
	s.Want("will be removed with its note")
	s.Press("enter")
	s.Assert(len(s.M().Items) == 1, "the item was not removed")
}

func TestAgenda_InsertedItemsKeepTheirOrder(t *testing.T) {
	s := inCommittee(t).Press("+", "Sale of the pavilion", "f4", "+", "Parking permits", "f4")
	items := s.M().Items
	s.Assert(items[1].Number == "1a" && items[2].Number == "1b" && items[2].Name == "Parking permits", "1b is not last")
}

func TestNominations_DelRemovesOnlyTheSelectedNominee(t *testing.T) {
	open := story.Nominated(5, 5, 3)
	s := story.Open(t, open[:len(open)-1]).Press("4", "home", "down")
	s.Want("Del xóa: Vụ Tổ chức cán bộ")
	s.Press("delete")
	m := s.M()
	nominees := m.Title(story.MinistryAward).Nominees
	s.Assert(len(m.Titles) == 2 && len(nominees) == 2 && nominees[1].Unit == story.MemberID(3), "the list is %+v",
		nominees)
	s.Press("space", "7")
	s.Resize(109, 250)
	s.WantNot("xin rút", "- Vụ Tổ chức cán bộ")

	s.Press("4")
	s.WantRefused("delete", meeting.ErrNominationsClosed, m.Title(story.MinistryAward).Name)
	s.Press("ctrl+z", "ctrl+z")
	s.Assert(len(s.M().Title(story.MinistryAward).Nominees) == 3, "undo did not restore the nominee")
}

func TestNextStep_SavesMirroredNoteWithoutShowingIt(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	s.UseOneScreen()
	s.Press("space", "bí mật", "f4")
	s.WantNot("bí mật")
	s.Assert(s.ItemText(0) == "bí mật", "the note is %q", s.ItemText(0))

	for _, keys := range [][]string{{"esc", "space", "f4"}, {"esc", "7", "f4"}, {"f3", "f4"}} {
		s.Press(keys...)
		s.WantNot("bí mật", "Bí mật")
	}
}

func TestNextStep_StaysOnUnfinishedAttendance(t *testing.T) {
	apology := meeting.UnitsMarked{Units: []meeting.ID{story.MemberID(1)}, Status: meeting.Excused}
	s := story.OpenIn(t, lang.English, append(story.Committee(5)[:2], apology)).Press("2")
	s.WantNoEvents(func() {
		for _, keys := range [][]string{{"f4", "f4", "f4", "esc"}, {"f4", "esc"}} {
			s.Want("Mark the 4 remaining members")
			s.Press(keys...)
		}
		s.Press("f4")
		s.Want("Mark 4 members present", "Priya Nair")
	})
	s.Press("enter")
	m := s.M()
	s.Assert(m.Present() == 4 && m.Counted(meeting.Excused) == 1, "%d are present", m.Present())
	s.Want("Start item 2")
}

func TestNextMeeting_CarriesDeferredItems(t *testing.T) {
	insert := func(id meeting.ID, name string) meeting.Body {
		return meeting.ItemInserted{NewItem: meeting.NewItem{ID: id, Name: name, Part: meeting.Other, Minutes: 10}}
	}
	motion := meeting.Submission{ID: "m1", Question: "That the pavilion be sold", Rule: meeting.MotionRule()}
	s := inCommittee(t, insert("a", "Pavilion"), insert("b", "Parking"), insert("c", "Raffle"),
		meeting.MotionSubmitted{Item: "a", Submission: motion},
		meeting.ItemSkipped{Item: "a", Reason: "Deferred"}, meeting.ItemBegun{Item: "c"}, meeting.Closed{})
	s.Find("next meeting")
	s.Press("ctrl+s")
	s.Resize(160, 40)
	s.Want("Carried over: Pavilion; Parking.")
	motions := map[string]int{}
	for _, it := range s.Backend.Replay(t, s.MeetingIDs()[1]).Items {
		motions[it.Name] = len(it.Submissions)
	}
	_, parking := motions["Parking (carried over)"]
	_, raffle := motions["Raffle (carried over)"]
	s.Assert(motions["Pavilion (carried over)"] == 1 && parking && !raffle, "the motions per item are %v", motions)
}

func TestRetime_CrossesMidnight(t *testing.T) {
	for _, typed := range []string{"23:59", "11.59 pm", "23:59 18/12/2020", "18/12 23:59"} {
		s := story.Open(t, story.Begun(5, 5), func(o *tui.Options) { o.Lang = lang.English })
		s.Elapsed = 10 * time.Hour // from 14:00 to midnight
		s.Press("down", "enter", "ctrl+t", "enter", typed, "f4")
		began, want := s.M().Items[1].Spans[0].From, story.StartTime.Add(10*time.Hour-time.Minute)
		s.Assert(began.Equal(want), "%q set the time to %v", typed, began)
	}
}

func TestNextStep_SavesNoteUnderRoomViewWithoutShowingIt(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Press("f9", "space", "bí mật", "f4")
	s.WantNot("bí mật")
	s.Assert(s.ItemText(0) == "bí mật", "the note is %q", s.ItemText(0))
}

func TestItemForm_PastedCellDoesNotReplaceAgenda(t *testing.T) {
	s := preparedAgenda(t).Press("down", "ctrl+e", "tab")
	s.Paste("Cleo Marsh\n")
	s.Press("f4")
	items := s.M().Items
	s.Assert(len(items) == 2 && items[1].Who == "Cleo Marsh", "the agenda has %d items", len(items))
}

func TestWindowsConsole_AgendaIsPastedOnTheScreen(t *testing.T) {
	s := onWindowsConsole(t, story.Created(5))
	sendBurst(s, "Welcome and apologies\rAny other business\r")
	s.WantRow("Welcome and apologies", "10 phút")
	s.WantRow("Any other business", "10 phút")
}
