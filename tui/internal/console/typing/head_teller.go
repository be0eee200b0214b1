package typing

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// A line that waits at the head teller's prompt keeps that role, so that later names are ordinary tellers. If
// the secretary types its name again, that line takes the role. If she discards it, the first teller does.

// keepHeadRole reserves the head teller's role for the line of f, which is about to wait, if it was typed for
// that role.
func (l *Line) keepHeadRole(c Context, f focus) {
	if roleIn(c, f) == meeting.HeadTeller && lacksHeadTeller(c) && proposeRole(c, f, meeting.Teller) {
		l.headLine = f.Text
	}
}

// followHeadRole passes the reserved role to the line that should have it before msg, the named key, acts. If
// msg discards that line, it returns the request that handles msg instead. Otherwise it returns nil.
func (l *Line) followHeadRole(c Context, f focus, msg tea.Msg, key string) request.Request {
	if l.headLine == "" || !lacksHeadTeller(c) {
		l.headLine = ""
		return nil
	}
	if role := roleIn(c, f); role != meeting.HeadTeller && role != meeting.Teller {
		return nil
	}

	if slices.Contains(l.waiting, l.headLine) {
		answers := f.Text != "" && (f.isAnsweredBy(key) || key == dialog.YesKey)
		if answers && dialog.FormIn(f.dialog).IsSamePerson(l.headLine, f.Text) {
			l.headLine = ""
			proposeRole(c, f, meeting.HeadTeller)
		}
		return nil
	}

	switch {
	case !proposeRole(c, f, meeting.HeadTeller): // the secretary chooses the role herself
		l.headLine = ""
	case key == "esc" && f.Text != "":
		dialog.ClearLine(f.dialog)
		return request.Batch{l.giveUpHeadRole(c, f)}
	case key == WriteKey, f.Text == "" && (f.isAnsweredBy(key) || key == "esc" || key == dialog.SkipKey):
		return request.Batch{Retype{[]tea.Msg{msg}}, l.giveUpHeadRole(c, f)}
	}
	return nil
}

// giveUpHeadRole ends the reservation, and returns the request that makes the first teller the head. It returns
// nil if there is no teller yet. The next name in f is then the head.
func (l *Line) giveUpHeadRole(c Context, f focus) request.Request {
	l.headLine = ""
	tellers := c.Meeting.With(meeting.Teller)
	if len(tellers) == 0 || !lacksHeadTeller(c) {
		return nil
	}

	proposeRole(c, f, meeting.Teller)
	head := tellers[0]
	head.Role = meeting.HeadTeller
	return ui.RecordOf(meeting.OfficerChanged{Officer: head})
}

func lacksHeadTeller(c Context) bool { return len(c.Meeting.With(meeting.HeadTeller)) == 0 }

// roleIn returns the role to which the form of f appoints, or "" if f has no such form.
func roleIn(c Context, f focus) meeting.Role {
	if option := dialog.FormIn(f.dialog).ChosenOption(text.Role); option >= 0 {
		return c.Meeting.Roles()[option]
	}
	return ""
}

// proposeRole makes the form of f appoint to role. It reports false if the secretary has chosen a role herself.
func proposeRole(c Context, f focus, role meeting.Role) bool {
	return dialog.FormIn(f.dialog).ProposeOption(text.Role, slices.Index(c.Meeting.Roles(), role))
}
