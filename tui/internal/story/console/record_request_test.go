package console_test

import (
	"testing"
	"time"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// withOneAndSeveral runs test with a request that opens the meeting, alone and between other events.
func withOneAndSeveral(t *testing.T, test func(*testing.T, ui.Record)) {
	opening := meeting.ItemBegun{Item: story.Conference(5).Items[0].ID}
	excuse := func(member int) meeting.Body {
		return meeting.UnitsMarked{Units: []meeting.ID{story.MemberID(member)}, Status: meeting.Excused}
	}

	t.Run("one", func(t *testing.T) { test(t, ui.RecordOf(opening)) })
	t.Run("several", func(t *testing.T) { test(t, ui.RecordOf(excuse(1), opening, excuse(2))) })
}

func TestRecord_AsksAboutProjectorBeforeOpening(t *testing.T) {
	withOneAndSeveral(t, func(t *testing.T, r ui.Record) {
		s := story.Open(t, story.Created(5))
		delete(s.Backend.Drafts, story.MeetingID+"/introduced")
		s.Restart()

		s.WantNoEvents(func() { s.Send(r) })
		s.WantText(text.ProjectorAsk)

		s.Press("enter")
		s.Assert(len(s.M().Trail()) == 1+len(r.Bodies), "the record has %d events", len(s.M().Trail()))
	})
}

func TestRecord_AsksForTimeOfOpeningInWriteUp(t *testing.T) {
	withOneAndSeveral(t, func(t *testing.T, r ui.Record) {
		s := story.Open(t, story.Created(5))
		s.Advance(48 * time.Hour)
		year, month, day := s.M().Info.Start.In(meeting.Zone).Date()
		midnight := time.Date(year, month, day, 0, 0, 0, 0, meeting.Zone)
		s.Send(ui.RecordOf(meeting.EnteredAfterMeeting{From: midnight.UTC()}))

		s.Send(r)
		s.WantText(text.WriteUpOpened)

		s.Fill("19h30")
		trail := s.M().Trail()
		given, ok := trail[len(trail)-1].Body.(meeting.EventTimeEntered)
		s.Assert(ok && trail[given.Seq-1].Body.Kind() == meeting.ItemBegun{}.Kind(), "the time given is %+v", given)
	})
}

func TestRecord_KeepsDevice(t *testing.T) {
	for _, papers := range []int{1, 2} {
		s := story.Open(t, story.Counting(5, 5, 2, "a-", "a-"))
		vote := s.M().Rounds[0].ID
		s.Send(ui.RecordOf(meeting.RecountBegun{Round: vote, Teller: "Ann Ash"}))

		r := ui.Record{Device: meeting.TellerSeat}
		for range papers {
			r.Bodies = append(r.Bodies, meeting.PaperRecounted{Round: vote, Marks: story.Marks("a-")})
		}
		s.Send(r)

		trail := s.M().Trail()
		for _, step := range trail[len(trail)-papers:] {
			s.Assert(step.Event.Seat == meeting.TellerSeat, "%s comes from %q", step.Event.Kind, step.Event.Seat)
		}
	}
}
