package procedure_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/slice"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/widget/dialog"
)

// nextMeetingRoutes holds the ways from the start screen to the last preview of a pasted agenda.
var nextMeetingRoutes = map[string]func(b board, agenda string){
	"scheduled": func(b board, agenda string) { b.Press("f4").Paste(agenda) },
	"from its type": func(b board, agenda string) {
		b.Press("+", "board", "enter").Paste(agenda)
		b.Press("f4", "f4")
	},
}

// previewNext takes a route to the meeting after the board's, which must have closed.
func (b board) previewNext(route func(board, string), agenda string) {
	b.T.Helper()
	b.Restart(onBoard, story.StartAtHome)
	route(b, agenda)
}

// acceptNext accepts the open preview and any form that follows it, and returns the new meeting.
func (b board) acceptNext() *meeting.Meeting {
	b.T.Helper()
	b.Press("f4")
	if len(b.MeetingIDs()) == 1 && dialog.FormIn(b.App.Controls().Dialog()) != nil {
		b.Press("ctrl+u", "15/1/2021", "f4")
	}
	b.Assert(len(b.MeetingIDs()) == 2, "no meeting was created")
	return storytest.LastMeeting(b.Story)
}

func (b board) finishNext(route func(board, string), agenda string) *meeting.Meeting {
	b.T.Helper()
	b.previewNext(route, agenda)
	return b.acceptNext()
}

// scheduleNext creates the meeting after the board's with the same agenda, and returns to the board's.
func (b board) scheduleNext() *meeting.Meeting {
	b.T.Helper()
	next := b.finishNext(func(b board, _ string) { b.Press("f4", "f4") }, "")
	b.Restart(onBoard)
	return next
}

// openNext opens the meeting that scheduleNext created, which brings it up to date, and returns it.
func (b board) openNext() *meeting.Meeting {
	b.T.Helper()
	b.Restart(onBoard, func(o *tui.Options) { o.MeetingID = b.MeetingIDs()[1] })
	return storytest.LastMeeting(b.Story)
}

func (b board) makeConfidential(index int) {
	b.T.Helper()
	b.record(meeting.ConfidentialitySet{Item: b.item(index).ID, Confidential: true})
}

// agendaOf returns a line for each item of m, with all that the next meeting inherits about it.
func agendaOf(m *meeting.Meeting) (lines string) {
	for _, it := range m.Items {
		_, isConfidential := m.ClosedSession(it.ID)
		submitted := slice.Map(it.Submissions, func(s *meeting.Submission) string { return s.Question })
		lines += fmt.Sprintln(it.Level, it.Name, it.Slot.Lines, m.PlannedMotions(it), submitted,
			m.SharesParentsVote(it), isConfidential)
	}
	return lines
}

// copyOf returns the meeting that follows last if the secretary keeps its agenda.
func copyOf(t *testing.T, last *meeting.Meeting) *meeting.Meeting {
	t.Helper()
	ids := 0
	next, err := meeting.Inheritance{Last: last}.Copy(meeting.CopyOptions{NewID: func() meeting.ID {
		ids++
		return meeting.ID(fmt.Sprint("next", ids))
	}})
	if err != nil {
		t.Fatal(err)
	}
	return storytest.BuildMeeting(t, next.Bodies)
}

func TestNextMeeting_KeepsRewordedItemConfidentialByBothRoutes(t *testing.T) {
	for route, schedule := range nextMeetingRoutes {
		t.Run(route, func(t *testing.T) {
			t.Parallel()
			b := planBoard(t, lang.English, usualPeople, "1. Welcome", "2. Staff matter", "3. Lawsuit")
			b.makeConfidential(1)
			b.makeConfidential(2)
			b.begin(1)
			b.close()

			b.previewNext(schedule, "1. Welcome\n2. Roof\n3. Staff matters")
			b.Want("Staff matters [confidential]", "not found here: Lawsuit")
			next := b.acceptNext()
			b.Assert(next.OutermostConfidentialItem(next.Items[2].ID) != nil, "the item is public")
		})
	}
}

func TestNextMeeting_FromItsTypeKeepsChangesInFirstPreview(t *testing.T) {
	t.Parallel()
	b := planBoard(t, lang.English, usualPeople, "1. Welcome", "2. Pond")
	b.record(meeting.ItemSetAside{Item: b.item(1).ID, Disposal: meeting.ItemPostponed})
	b.begin(0)
	b.close()

	next := b.finishNext(func(b board, agenda string) {
		b.Press("+", "board", "enter").Paste(agenda)
		b.Press("end", "f5", "f4", "f4")
	}, "1. Welcome\n2. Roof\n3. Gate")
	b.Assert(next.Items[1].Name == "Pond" && len(next.Plan()) == 1 && next.Proposed(next.Items[3]) == "Gate",
		"the agenda is\n%s", agendaOf(next))
}

func TestNextMeeting_HasItemUnderItsFinalName(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, l lang.Lang) {
		b := planBoard(t, l, usualPeople, "1. Pond", "2. Zed Quorn", "3. Roof")
		waiting := meeting.Submission{ID: "slates", Question: "Renew the slates", Rule: meeting.MotionRule()}
		b.record(meeting.MotionSubmitted{Item: b.item(2).ID, Submission: waiting})
		b.begin(1)
		b.makeConfidential(1)
		b.renameInForm(1, "Staff matter")
		b.renameInForm(2, "Hall repairs")
		b.close()

		next := copyOf(t, b.M())
		b.Assert(!strings.Contains(textOf(next), "Quorn"), "the next meeting has the old heading")
		hasMotion := func(it *meeting.Item) bool { return it.Name == "Hall repairs" && len(next.Waiting(it)) == 1 }
		b.Assert(slices.ContainsFunc(next.Items, hasMotion), "the agenda is\n%s", agendaOf(next))
	})
}
