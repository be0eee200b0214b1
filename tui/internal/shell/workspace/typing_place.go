package workspace

import (
	"cmp"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/minutes"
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
	place := w.decidePlace(c)
	if motion := w.debatedMotion(c.Meeting); motion != nil && place.Entry == meeting.VoteKey(motion.ID) {
		place.Entry = endOfDebate(c, motion, place.Section)
	}
	return place
}

// SectionForTyping returns the section of [Workspace.PlaceForTyping]. It does not build the minutes to
// find the end of a debate, which is too slow for every frame of a large poll.
func (w *Workspace) SectionForTyping(c *ui.Context) meeting.SectionID {
	return w.decidePlace(c).Section
}

// decidePlace is like [Workspace.PlaceForTyping], but its entry for a debate is the motion itself.
func (w *Workspace) decidePlace(c *ui.Context) ui.EditMinutes {
	shown := w.placeOnScreen(c)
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
	if motion := w.debatedMotion(m); motion != nil {
		return ui.EditMinutes{Section: sectionOfMotion(c, motion), Entry: meeting.VoteKey(motion.ID)}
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

// debatedMotion returns the open motion that the Vote screen shows, or nil if there is none. An amendment
// counts as its motion.
func (w *Workspace) debatedMotion(m *meeting.Meeting) *meeting.Round {
	r := w.ShownVote(m)
	if r == nil || w.EditorScreen() != nil {
		return nil
	}
	if motion := cmp.Or(m.Round(r.Amends), r); motion.IsMotion() && motion.State == meeting.Open {
		return motion
	}
	return nil
}

// sectionOfMotion returns the section of the minutes that has the debate on motion.
func sectionOfMotion(c *ui.Context, motion *meeting.Round) meeting.SectionID {
	key := meeting.VoteKey(motion.ID)
	if item := c.Meeting.VotedUnder(motion); item != "" {
		return cmp.Or(c.Meeting.SectionOf(key), meeting.ItemSection(item))
	}
	section, _ := minutes.FindEntry(c.Entries(), key)
	return cmp.Or(ui.OrZero(section).ID, meeting.OtherSection)
}

// endOfDebate returns the last passage between motion and the next motion of the section with the given ID.
// It returns "" if that section does not report motion.
func endOfDebate(c *ui.Context, motion *meeting.Round, id meeting.SectionID) (end meeting.EntryKey) {
	section, last := minutes.FindEntry(c.Entries(), meeting.VoteKey(motion.ID))
	if section == nil || section.ID != id {
		return ""
	}

	at := slices.IndexFunc(section.Entries, func(e minutes.Entry) bool { return e.Key == last.Key })
	for _, e := range section.Entries[at:] {
		reportsOtherVote := func(other *meeting.Round) bool {
			isOwn := other == motion || other.Amends == motion.ID
			return !isOwn && (e.Key == meeting.VoteKey(other.ID) || e.Key == meeting.MotionKey(other.ID))
		}
		if slices.ContainsFunc(c.Meeting.Rounds, reportsOtherVote) {
			break
		}
		end = e.Key
	}
	return end
}

// isConfidentialPlace reports whether text at place is kept out of the public minutes.
func isConfidentialPlace(m *meeting.Meeting, place ui.EditMinutes) bool {
	return m.OutermostConfidentialItem(place.Section.AgendaItemID()) != nil
}

// SpeechForTyping returns the speech whose note takes typed text instead of the minutes, or nil.
// A public speech takes no text that [Workspace.PlaceForTyping] would keep confidential.
func (w *Workspace) SpeechForTyping(c *ui.Context) *meeting.Speech {
	if w.ShowsEditor() {
		return nil
	}

	speech := speakers.SpeechToNote(c)
	if speech == nil || !isConfidentialPlace(c.Meeting, w.PlaceForTyping(c)) {
		return speech
	}
	if w.IsDevice() || c.Meeting.Secrets().IsConfidential(speech.ID) {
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

// NameOfPlaceForTyping returns the name of the place that takes a line from outside the editor, such as
// "item 3".
func (w *Workspace) NameOfPlaceForTyping(c *ui.Context) string {
	return w.NameOfSection(c, w.SectionForTyping(c))
}

// NameOfSection is like [Workspace.NameOfPlaceForTyping] for text in the given section.
func (w *Workspace) NameOfSection(c *ui.Context, section meeting.SectionID) string {
	place := ui.EditMinutes{Section: section}
	it := c.Meeting.Item(place.Section.AgendaItemID())
	switch {
	case isConfidentialPlace(c.Meeting, place):
		return c.T(text.TypingConfidential)
	case w.SpeechForTyping(c) != nil:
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
	if w.IsDevice() {
		return meeting.ErrSeat
	}
	return c.CheckMinutesEditable()
}

// IsTypingConfidential reports whether text that is started outside the editor would be confidential.
func (w *Workspace) IsTypingConfidential(c *ui.Context) bool {
	return isConfidentialPlace(c.Meeting, ui.EditMinutes{Section: w.SectionForTyping(c)})
}
