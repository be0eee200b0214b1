package home

import (
	"cmp"
	"errors"
	"slices"

	"thuky/tui/internal/request"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/screen/newmeeting"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// New offers the kinds of meeting there are, to begin one of.
func (l *List) New() tea.Cmd {
	return func() tea.Msg {
		kinds, err := l.Kinds()
		return ui.Reply{
			Do: func(c *ui.Context) request.Request {
				return request.Batch{ui.OpenDialog{Dialog: kinds(c)}, request.Error{Err: err}}
			},
		}
	}
}

// Kinds reads what is offered; the error is of what could not be, without which the others are.
func (l *List) Kinds() (offer func(*ui.Context) dialog.Dialog, err error) {
	own, err := l.records.Agendas()
	earlier, unread := l.records.Setting(newmeeting.LegacyDraftKey)
	return func(c *ui.Context) dialog.Dialog { return l.kinds(c, own, earlier) }, errors.Join(err, unread)
}

// kinds are those of the office's own and the standard ones, those in the language of the console first. Where one was asked for, that is
// begun at once.
func (l *List) kinds(c *ui.Context, own []meeting.Template, earlier []byte) dialog.Dialog {
	kinds := meeting.AllTemplates(c.Lang, own, c.Now)
	if at := slices.IndexFunc(kinds, func(t meeting.Template) bool { return t.Key == l.Kind }); at >= 0 {
		l.Kind = "" // the next one is chosen again
		return l.Begin(c, l.ofKind(c, kinds[at]))
	}
	for _, language := range meeting.Languages() { // English as it is spoken elsewhere
		for _, t := range meeting.TemplatesOf(language, own) {
			if !slices.ContainsFunc(kinds, func(k meeting.Template) bool { return k.Key == t.Key && k.Language == t.Language }) {
				kinds = append(kinds, t)
			}
		}
	}
	var options []dialog.Option
	if b, half := newmeeting.FromLegacyDraft(c, earlier, own); half {
		records, made := l.records, b.Then
		b.Then = request.Batch{
			made, request.Try(func() error { return records.SaveSetting(newmeeting.LegacyDraftKey, nil) }),
		}
		options = append(options, dialog.Option{Label: c.T(text.HomeGoOn), Out: newmeeting.Start{Plan: b}})
	}
	for _, t := range kinds {
		option := dialog.Option{
			Label: t.In(c.Lang.String()),
			After: t.Language.Lang() != c.Lang,
			Out:   newmeeting.Start{Plan: l.ofKind(c, t)},
		}
		if t.Language != kinds[0].Language {
			option.Detail = text.Languages[cmp.Or(t.Language, meeting.Vietnam)]
		}
		options = append(options, option)
	}
	return dialog.NewPick(c.T(text.MeetingTypePick), options, nil)
}

func (l *List) ofKind(c *ui.Context, t meeting.Template) newmeeting.Plan {
	return newmeeting.FromTemplate(t, l.Meetings, c.Now, c.NewID)
}

// Begin asks who meets, when and where. A second meeting of the same body about the same year is asked about.
func (l *List) Begin(c *ui.Context, b newmeeting.Plan) dialog.Dialog {
	return newmeeting.Form(c.Frame, b, c.Now, func(m ui.CreateMeeting) request.Request {
		twin := meeting.SameYear(m.Bodies[0].(meeting.Created).Info, l.Meetings)
		if twin == nil {
			return m
		}
		lines := []string{
			c.T(text.AfterTwin, text.MeetingPeriod(*twin), twin.Title, c.T(text.States[string(twin.State)])),
		}
		return ui.OpenDialog{
			Dialog: dialog.NewConfirm(c.Clock, c.T(text.AfterTwinTitle), lines, c.T(text.AfterTwinYes), m),
		}
	})
}
