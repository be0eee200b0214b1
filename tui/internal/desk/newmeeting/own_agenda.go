package newmeeting

import (
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/parse/agendatext"
	"thuky/tui/internal/screen/agenda"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// userSuppliedAgenda holds the agenda that the user has pasted or imported into
// the form for a new meeting. It has no items until the user accepts the
// preview.
type userSuppliedAgenda struct{ accepted agendatext.Agenda }

// pasteOrImportAgendaControl returns the part of the new-meeting form that lets
// the user paste or import an agenda. It stores the accepted agenda in o.
func (o *userSuppliedAgenda) pasteOrImportAgendaControl(c *ui.Context, plan Plan) dialog.Attachment {
	preview := agenda.PreviewOpener(plan.proposedMeeting(c), func(a agendatext.Agenda) (request.Request, error) {
		return request.Batch{request.Call(func() { o.accepted = a }), ui.Notify{Text: c.T(text.AgendaChosen)}}, nil
	})
	return dialog.Attachment{Label: text.AgendaImport, Choose: preview, OnPaste: func(content string) request.Request {
		open, err := preview(content, lang.Text{})
		if err != nil {
			return dialog.PasteRejected{Reason: err}
		}
		return open
	}}
}

// proposedMeeting returns the meeting that p would create if the user changed nothing. It
// returns nil if the form has yet to make that meeting valid.
func (p Plan) proposedMeeting(c *ui.Context) *meeting.Meeting {
	bodies := meeting.NewMeetingEvents(p.Setup(p.Organisation, c.Now.Year()), meeting.ConciseMinutes, p.Settings...)
	events, err := meeting.Begin(bodies, c.Now, meeting.SecretarySeat)
	if err != nil {
		return nil
	}
	m, _ := meeting.Fold(events) // Begin has checked them
	return m
}

// appendAgendaEvents adds the events that record the user's own agenda, if any,
// to the request that creates a meeting. It returns an error if the events
// already in create are invalid.
func (o *userSuppliedAgenda) appendAgendaEvents(c *ui.Context, create *ui.CreateMeeting) error {
	events, err := meeting.Begin(create.Bodies, c.Now, meeting.SecretarySeat)
	if err != nil || len(o.accepted.Items) == 0 {
		return err
	}
	m, err := meeting.Fold(events)
	if err != nil {
		return err
	}
	bodies, _ := agenda.PayloadsToReplaceAgenda(m, o.accepted, c.NewID)
	create.Bodies = append(create.Bodies, bodies...)
	return nil
}

// An AgendaFile is the text of an agenda that waits for a meeting type. The type's elections
// are needed to show the business of each item.
type AgendaFile struct {
	Content string
	Dropped lang.Text // a sentence about anything that was lost in reading the file
}

// Start returns a request that previews f as the agenda of plan, and then opens the plan's
// form. If f is empty, the form opens at once.
func (f AgendaFile) Start(plan Plan) request.Request {
	if f.Content == "" {
		return Start{plan}
	}
	return ui.WithContext(func(c *ui.Context) request.Request {
		preview := agenda.PreviewOpener(plan.proposedMeeting(c), func(a agendatext.Agenda) (request.Request, error) {
			plan.Agenda = a
			return Start{plan}, nil
		})
		open, err := preview(f.Content, f.Dropped)
		if err != nil {
			return request.Error{Err: err}
		}
		return open
	})
}
