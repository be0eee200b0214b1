package procedure_test

import (
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// preparedAgenda opens a planned English meeting whose second item has a note
// and a motion.
func preparedAgenda(t *testing.T) *story.Story {
	t.Helper()
	motion := meeting.Submission{ID: "m1", Question: "That the fee be raised", Rule: meeting.MotionRule()}
	return story.OpenIn(t, lang.English, append(story.Committee(5)[:1],
		meeting.AgendaPlanned{Items: []meeting.NewItem{
			{ID: "a", Name: "Profit | loss", Type: meeting.Report, Minutes: 5},
			{ID: "b", Name: "General business", Type: meeting.Discussion, Minutes: 10},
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
	s.Press("f4", "ctrl+y")
	it := s.M().Items[1]
	s.Assert(it.Name == "Private business" && it.Note == "" && it.Submissions == nil, "the item is %+v", it)
}

func TestAgenda_DelAsksBeforeDroppingNote(t *testing.T) {
	s := preparedAgenda(t)
	s.WantNoEvents(func() { s.Press("down", "delete") })
	s.Want("will be removed with its note")
	s.Press("ctrl+y")
	s.Assert(len(s.M().Items) == 1, "the item was not removed")
}

func TestAgenda_InsertedItemsKeepTheirOrder(t *testing.T) {
	s := storytest.InCommittee(t).Sign("+").Press("Sale of the pavilion", "f4").Sign("+").Press("Parking permits", "f4")
	items := s.M().Items
	s.Assert(items[1].Number == "1a" && items[2].Number == "1b" && items[2].Name == "Parking permits", "1b is not last")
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

func TestItemForm_PastedCellDoesNotReplaceAgenda(t *testing.T) {
	s := preparedAgenda(t).Press("down", "ctrl+e", "tab")
	s.Paste("Cleo Marsh\n")
	s.Press("f4")
	items := s.M().Items
	s.Assert(len(items) == 2 && items[1].Who == "Cleo Marsh", "the agenda has %d items", len(items))
}

func TestWindowsConsole_AgendaIsPastedOnTheScreen(t *testing.T) {
	s := storytest.OnWindowsConsole(t, story.Created(5))
	storytest.SendBurst(s, "Welcome and apologies\rAny other business\r")
	s.Want("Welcome and apologies", "Any other business", "2 mục")
}
