package attendance

import (
	"thuky/meeting"
	"thuky/meeting/capital"
	"thuky/meeting/roster"
	"thuky/tui/internal/parse/who"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// This file takes one teller after another.

func isTeller(o meeting.Officer) bool {
	return o.Role == meeting.HeadTeller || o.Role == meeting.Teller
}

// AddsOneTeller reports whether req appoints a teller, and records nothing else.
func AddsOneTeller(req request.Request) bool {
	added, _ := ui.FirstRecordedBy[meeting.OfficerAdded](req)
	return isTeller(added.Officer) && len(ui.RecordedBy(req)) == 1
}

// NextTellerForm returns the form for a further teller, which follows the saved events. If they appointed
// a teller, a line that is only a position, such as "Town Clerk", becomes that person's.
func NextTellerForm(c *ui.Context, saved []meeting.Body) *dialog.Form {
	var last lastTeller
	if len(saved) == 1 {
		added, _ := saved[0].(meeting.OfficerAdded)
		last = lastTeller{added.Officer, c.Meeting}
	}

	next := meeting.Officer{ID: c.NewID(), Role: meeting.Teller}
	return officerForm(c, text.OfficerAdd, next, last, func(o meeting.Officer) meeting.Body {
		if o.Person.Office != "" || !last.mayHavePosition(o.Person.Name) {
			return meeting.OfficerAdded{Officer: o}
		}
		changed := last.Officer
		changed.Person.Office = o.Person.Name
		return meeting.OfficerChanged{Officer: changed}
	})
}

// A lastTeller is the teller whom the secretary has just named.
type lastTeller struct {
	meeting.Officer
	m *meeting.Meeting
}

// mayHavePosition reports whether typed is a position, and no name. It reports false for the zero value.
func (t lastTeller) mayHavePosition(typed string) bool {
	if t.ID == "" || !roster.IsOffice(capital.First(typed)) || roster.IsPersonName(typed) {
		return false
	}
	_, post := who.CutPost(typed)                   // "Zoe Quill, Treasurer"
	_, isListed := t.m.FindParticipantByName(typed) // "Lee Mayor"
	return post == "" && !isListed
}
