package minutes

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/entrykey"
	"thuky/meeting/lang"
	"thuky/meeting/paper/prose"
)

// minutesEntriesForPresenter returns the line that names the agenda's lead for a report or a Vietnamese
// opening. It does not say who spoke, because the agenda is only a plan. There is no line unless the
// agenda names one person, and the secretary's text does not.
func (w *writer) minutesEntriesForPresenter(it *meeting.Item) []Entry {
	key, who := meeting.EntryKey(entrykey.Presenter+"/"+it.ID), w.PresenterOf(it)
	isPresented := it.Type == meeting.Report || (it.Type == meeting.Opening && w.IsVietnamese())
	isReported := len(it.Spans) > 0 && !w.omitsConfidentialItem(it)
	if !w.concise || !isPresented || !isReported || who.Name == "" {
		return nil
	}
	isSpeaker := func(s *meeting.Speech) bool { return strings.Contains(w.speakerName(s), who.Name) }
	isNamed := strings.Contains(w.wordsUnder(it.ID, nil), prose.SpacedWords(who.Name)) ||
		slices.ContainsFunc(w.speechesDuringItem(it.ID), isSpeaker)
	if isNamed && !w.isTypedOver(key) {
		return nil
	}
	return []Entry{w.newMinutesEntry(key, entrySource{placement: placeWithHeading}, func() {
		called := w.calledBelowHead(who)
		w.WriteParagraph(w.Localise(lang.Text{"Phụ trách nội dung: %s.", "Lead: %s."},
			w.ChooseByLanguage(prose.UpperFirst(called), called)))
	})}
}

// calledBelowHead returns p as the business of the minutes names them. Concise minutes give the
// office only of someone whom their head does not name.
func (w *writer) calledBelowHead(p meeting.Person) string {
	if w.isNamedInHead(p.Name) {
		return p.Called()
	}
	return p.String()
}

// nameBelowHead is like calledBelowHead for a typed name.
func (w *writer) nameBelowHead(typed string) string {
	if p, known := w.M.FindParticipantByName(typed); known && w.isNamedInHead(p.Name) {
		return w.ShortNameForSentence(p.Name)
	}
	return w.NameForSentence(typed)
}

// isNamedInHead reports whether the head of concise minutes gives the person's name and office.
func (w *writer) isNamedInHead(fullName string) bool {
	if !w.concise || w.M.HasOpenAgenda() || fullName == "" {
		return false
	}
	isOfficer := func(o meeting.Officer) bool { return o.Person.Name == fullName }
	isGuest := func(g meeting.Guest) bool { return g.Person.Name == fullName }
	isMember := func(u *meeting.Unit) bool { return prose.HasAttended(u) && u.Attendee().Name == fullName }
	namesMembers := w.Settings.Persons && w.namesAttendeesInHead()
	return slices.ContainsFunc(w.M.OfficersAttending(meeting.Chair, meeting.Secretary), isOfficer) ||
		slices.ContainsFunc(w.M.GuestsAttending(), isGuest) ||
		(namesMembers && slices.ContainsFunc(w.M.Units, isMember))
}
