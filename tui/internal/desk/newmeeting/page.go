package newmeeting

import (
	"time"

	"thuky/meeting"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
)

// Page returns the request that creates a meeting with no agenda, members or quorum,
// opens it, and puts the cursor on its empty page. Its documents are in the given
// language.
func Page(c *ui.Context, language meeting.Language) ui.CreateMeeting {
	return page(c, language, c.Now, false)
}

// WrittenUpPage is like [Page] for a meeting that took place on the given day, which
// may be today. The meeting is a write-up, so it has no times of day.
func WrittenUpPage(c *ui.Context, language meeting.Language, day time.Time) ui.CreateMeeting {
	const noon = 12 // exists on every day, unlike midnight, and is never shown
	return page(c, language, time.Date(day.Year(), day.Month(), day.Day(), noon, 0, 0, 0, c.Now.Location()), true)
}

// page returns the request of [Page] or [WrittenUpPage] for a meeting that begins at start.
func page(c *ui.Context, language meeting.Language, start time.Time, isWriteUp bool) ui.CreateMeeting {
	template := meeting.Template{
		Language: language, Quorum: tally.Fraction{Den: 1},
		Settings: meeting.Settings{Persons: true, Every: meeting.Monthly},
	}
	s, item := template.Setup(start.Year(), start, c.NewID), c.NewID()
	s.Info.Start, s.Info.Locale = meeting.StartIn(start, language, start.Location())
	s.Info.Receiver = nil
	s.Info = s.Info.WithOpenAgendaTerms()
	bodies := meeting.NewMeetingEvents(s, meeting.ConciseMinutes,
		meeting.HouseStyleSet{Masthead: meeting.PlainMasthead},
		meeting.AgendaLeftOpen{Item: item, AsTyped: true})
	if isWriteUp {
		bodies = append(bodies, meeting.EventToMarkEnteredAfterMeeting(s.Info))
	}
	return ui.CreateMeeting{
		Bodies: append(bodies, meeting.ItemBegun{Item: item}),
		Then:   ui.EditMinutes{Section: meeting.ItemSection(item)},
	}
}
