package workspace

import "thuky/meeting"

// IsConsoleCovered reports whether this terminal shows a slide instead of the console.
func (w *Workspace) IsConsoleCovered() bool {
	return w.IsOpen() && w.Room.CoversConsole(w.Dialogs.Top())
}

// IsVisibleToRoom reports whether the audience is assumed to see this terminal.
// That is the case if a projector mirrors it, and whenever it shows the room
// view.
func (w *Workspace) IsVisibleToRoom() bool { return w.Room.IsMirrored() || w.IsConsoleCovered() }

// VisibleMeeting returns the open meeting as this device may show
// it. On an assistant's device, the confidential parts are removed.
func (w *Workspace) VisibleMeeting() *meeting.Meeting {
	if w.IsDevice() && w.IsOpen() && w.Meeting().HasClosedSession() {
		return w.PublicMeeting()
	}
	return w.Meeting()
}

// PublicMeeting returns the public view of the open meeting, or nil if none is open. It
// computes that view once for each change of the record.
func (w *Workspace) PublicMeeting() *meeting.Meeting {
	if w.Meeting() == nil {
		return nil
	}
	return w.public.Of(w.Meeting(), (*meeting.Meeting).Public)
}
