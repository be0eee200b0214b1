package workspace

import (
	"cmp"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/speakers"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
)

// PlaceForTyping returns the place in the minutes for text that the secretary starts outside the
// editor. The text is confidential if that place is.
//
// While a meeting follows its agenda, the place is the end of the current item, or the debate on
// the motion that is shown. The place is never public during a confidential item. It is also
// confidential if the secretary has selected a confidential item, or a confidential vote is shown.
func (w *Workspace) PlaceForTyping(c *ui.Context) ui.EditMinutes {
	return w.placeForTypingFrom(c, w.placeOnScreen(c))
}

// SectionForTyping returns the section of [Workspace.PlaceForTyping]. It does not build the minutes to
// find the end of a debate, which is too slow for every frame of a large poll.
func (w *Workspace) SectionForTyping(c *ui.Context) meeting.SectionID {
	m, r := c.Meeting, w.ShownVote(c.Meeting)
	if r == nil || w.EditorScreen() != nil {
		return w.PlaceForTyping(c).Section
	}
	motion := cmp.Or(m.Round(r.Amends), r)
	if !motion.IsMotion() || motion.State != meeting.Open || m.VotedUnder(motion) == "" {
		return w.PlaceForTyping(c).Section
	}
	key := meeting.VoteKey(motion.ID)
	section := cmp.Or(m.SectionOf(key), meeting.ItemSection(m.VotedUnder(motion)))
	return w.placeForTypingFrom(c, ui.EditMinutes{Section: section, Entry: key}).Section
}

// placeForTypingFrom is like [Workspace.PlaceForTyping], given the place that the screen shows.
func (w *Workspace) placeForTypingFrom(c *ui.Context, shown ui.EditMinutes) ui.EditMinutes {
	m, current := c.Meeting, c.Meeting.CurrentItem()
	if m.Phase() != meeting.Running || m.HasOpenAgenda() || current == nil {
		return shown
	}
	business := ui.EditMinutes{Section: meeting.ItemSection(current.ID)}
	isChosen := shown.Entry != "" || (m.IsEnteredAfterMeeting() && w.EditorScreen() != nil)
	isSecret, inConfidentialItem := isConfidentialPlace(m, shown), m.InClosedSession()
	isProgramsChoice := w.Shows(ui.AgendaScreen) && w.Agenda.IsOnCurrent(m)
	switch {
	case inConfidentialItem && !isSecret:
		return business
	case isChosen, isSecret && !inConfidentialItem && !isProgramsChoice:
		return shown
	}
	return business
}

// placeOnScreen returns the place in the minutes at which the current screen points. It has an
// entry if that is an open motion, or a passage to which the secretary has scrolled.
func (w *Workspace) placeOnScreen(c *ui.Context) ui.EditMinutes {
	m := c.Meeting
	if screen := w.EditorScreen(); screen != nil {
		return screen.EditTarget(c)
	}
	r := w.ShownVote(m)
	if r == nil {
		return ui.EditMinutes{Section: w.Editor.CurrentSection(m)}
	}
	if debate, ok := endOfDebate(c, r); ok {
		return debate
	}
	item := m.VotedUnder(r)
	if m.HasOpenAgenda() {
		item = cmp.Or(ui.OrZero(m.RunningItem()).ID, item)
	}
	if item == "" {
		return ui.EditMinutes{Section: w.Editor.CurrentSection(m)}
	}
	return ui.EditMinutes{Section: meeting.ItemSection(item)}
}

// endOfDebate returns the last passage between the motion r and the next motion of its section.
// An amendment counts as its motion. It reports false if r is an election, or has been decided.
func endOfDebate(c *ui.Context, r *meeting.Round) (_ ui.EditMinutes, ok bool) {
	motion := cmp.Or(c.Meeting.Round(r.Amends), r)
	if !motion.IsMotion() || motion.State != meeting.Open {
		return ui.EditMinutes{}, false
	}
	section, last := paper.FindEntry(c.Entries(), meeting.VoteKey(motion.ID))
	if section == nil {
		return ui.EditMinutes{}, false
	}
	at := slices.IndexFunc(section.Entries, func(e paper.Entry) bool { return e.Key == last.Key })
	place := ui.EditMinutes{Section: section.ID}
	for _, e := range section.Entries[at:] {
		reportsOtherVote := func(other *meeting.Round) bool {
			isOwn := other == motion || other.Amends == motion.ID
			return !isOwn && (e.Key == meeting.VoteKey(other.ID) || e.Key == meeting.MotionKey(other.ID))
		}
		if slices.ContainsFunc(c.Meeting.Rounds, reportsOtherVote) {
			break
		}
		place.Entry = e.Key
	}
	return place, true
}

// isConfidentialPlace reports whether text at place is kept out of the public minutes.
func isConfidentialPlace(m *meeting.Meeting, place ui.EditMinutes) bool {
	return m.OutermostConfidentialItem(place.Section.AgendaItemID()) != nil
}

// SpeechForTyping returns the speech whose note takes typed text instead of the minutes, or nil.
// A public speech takes no text that [Workspace.PlaceForTyping] would keep confidential.
func (w *Workspace) SpeechForTyping(c *ui.Context) *meeting.Speech {
	speech := speakers.SpeechToNote(c)
	if speech == nil || !isConfidentialPlace(c.Meeting, w.PlaceForTyping(c)) {
		return speech
	}
	if w.IsStation() || c.Meeting.Secrets().IsConfidential(speech.ID) {
		return speech
	}
	return nil
}

// showEditorAtPlaceForTyping shows the editor at [Workspace.PlaceForTyping]. A cursor that the secretary
// left in that section stays where it is, unless a motion is being debated.
func (w *Workspace) showEditorAtPlaceForTyping() {
	c := w.Context()
	place := w.PlaceForTyping(c)
	if !w.Editor.IsEditing() {
		w.StartEditingMinutes(place)
		return
	}
	w.Switch(w.editing.home, "")
	isThere := c.Meeting.HasOpenAgenda() || w.Editor.SectionAtCursor() == place.Section
	if !isThere || place.Entry != "" {
		w.Editor.StartEditing(c, place)
	}
}

// NameOfPlaceForTyping returns the name of the place that takes the next paragraph, such as "item 3".
func (w *Workspace) NameOfPlaceForTyping(c *ui.Context) string {
	place := ui.EditMinutes{Section: w.SectionForTyping(c)}
	if w.ShowsEditor() {
		place = ui.EditMinutes{Section: w.Editor.SectionAtCursor()}
	}
	it := c.Meeting.Item(place.Section.AgendaItemID())
	switch {
	case isConfidentialPlace(c.Meeting, place):
		return c.T(text.TypingConfidential)
	case !w.ShowsEditor() && w.SpeechForTyping(c) != nil:
		return c.T(text.TypingSpeech)
	case it != nil && c.Meeting.AwaitsDirections(it):
		return c.T(text.TypingDirections)
	case it == nil || text.ItemNumber(c.Meeting, it) == "":
		return c.T(text.TypingMinutes)
	}
	return c.T(text.TypingItem, text.ItemNumber(c.Meeting, it))
}

// WritesLettersOutsideMeeting reports whether a letter starts a paragraph although this device is not
// taking the minutes. An assistant may note a speech, and a vote may be discussed after the close.
func (w *Workspace) WritesLettersOutsideMeeting(c *ui.Context) bool {
	switch {
	case w.Correction != nil:
		return false
	case w.EditorScreen() != nil, w.ShownVote(c.Meeting) != nil:
		return w.CheckTypingHasPlace(c) == nil
	}
	lists := []int{ui.SpeakersScreen, ui.VoteScreen, ui.DecisionsScreen}
	return speakers.SpeechToNote(c) != nil && slices.Contains(lists, w.Index)
}

// PasteStartsParagraph reports whether msg, which arrives while no dialog or editor is open, is a paste
// for the minutes or for the note on a speech.
func (w *Workspace) PasteStartsParagraph(msg tea.Msg) bool {
	if paste, _ := msg.(tea.PasteMsg); strings.TrimSpace(paste.Content) == "" || !w.IsOpen() {
		return false
	}
	if !w.IsTakingMinutes() {
		return w.EditorScreen() == nil && w.WritesLettersOutsideMeeting(w.Context())
	}
	return !w.Shows(ui.ScoresScreen) && !w.Shows(ui.AttendanceScreen)
}

// CheckTypingHasPlace returns the reason why this device can write neither the minutes nor the note
// on a speech, or nil if it can.
func (w *Workspace) CheckTypingHasPlace(c *ui.Context) error {
	switch {
	case w.Correction != nil:
		return lang.Errorf(nil, text.CorrectingBlocks)
	case w.SpeechForTyping(c) != nil:
		return nil
	}
	return w.CheckMinutesWritable(c)
}

// CheckMinutesWritable returns the reason why this device cannot write in the
// minutes, or nil if it can.
func (w *Workspace) CheckMinutesWritable(c *ui.Context) error {
	if w.IsStation() {
		return meeting.ErrSeat
	}
	return c.CheckMinutesEditable()
}

// IsTypingConfidential reports whether text that is started outside the editor would be confidential.
func (w *Workspace) IsTypingConfidential(c *ui.Context) bool {
	return isConfidentialPlace(c.Meeting, ui.EditMinutes{Section: w.SectionForTyping(c)})
}
